# pip install redis; locklab check -- python3 worker.py
import os
from urllib.request import urlopen

import redis

client = redis.Redis.from_url(os.environ["REDIS_URL"])
lock = client.lock("stock", timeout=2)  # replace with your own lock
if lock.acquire(blocking=False):
    try:
        urlopen(os.environ["LOCKLAB"] + "/read").close()  # stands for your work
        urlopen(os.environ["LOCKLAB"] + "/write").close()
    finally:
        lock.release()
