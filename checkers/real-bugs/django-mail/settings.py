"""Queues email with django-post-office or django-yubin, whichever is installed."""

import os
from importlib.util import find_spec

from common_settings import *

INSTALLED_APPS = ["django.contrib.auth", "django.contrib.contenttypes"]
if find_spec("post_office"):
    INSTALLED_APPS += ["post_office"]
    EMAIL_BACKEND = "post_office.EmailBackend"
    POST_OFFICE = {"CELERY_ENABLED": True}
else:
    INSTALLED_APPS += ["django_yubin"]
    EMAIL_BACKEND = "django_yubin.backends.QueuedEmailBackend"
TEMPLATES = [{"BACKEND": "django.template.backends.django.DjangoTemplates"}]
EMAIL_HOST = "127.0.0.1"
EMAIL_PORT = int(os.environ["STUB_SMTP_PORT"])
CELERY_BROKER_URL = os.environ["REDIS_URL"]
