"""A queue in a Redis list, whose job has a lost update unless it is `fixed`.

Usage: python list_queue.py SECONDS, for which a job sleeps before its write. Meanwhile, the
second thread waits at the queue.
"""

import os
import sys
import threading
import time

import redis

store = redis.Redis.from_url(os.environ["REDIS_URL"])


def work():
    while True:
        if job := store.brpop("jobs", 1):
            total = int(store.get("total") or 0)
            time.sleep(float(sys.argv[1]))
            if job[1] == b"fixed":
                store.incr("total")
            else:
                store.set("total", total + 1)


threading.Thread(target=work).start()
work()
