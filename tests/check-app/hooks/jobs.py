"""The bonus of shop.py as a task of Celery."""

import os

from celery import Celery
from shop import bonus

app = Celery(broker=os.environ["REDIS_URL"])
task = app.task(bonus)
