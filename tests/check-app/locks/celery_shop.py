"""Each request enqueues a purchase, which takes a lock. ../schema.sh creates the tables.

Usage: python celery_shop.py, or celery -A celery_shop worker
"""

import os
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg
import redis
from celery import Celery

app = Celery(broker=os.environ["REDIS_URL"])
store = redis.Redis.from_url(os.environ["REDIS_URL"])


@app.task(name="sell")
def sell(row_lock):
    with store.lock("product:1", timeout=30), psycopg.connect(os.environ["DATABASE_URL"]) as db:
        [stock] = db.execute("SELECT stock FROM products WHERE id = 2" + row_lock).fetchone()
        db.execute("UPDATE products SET stock = %s WHERE id = 2", [stock - 1])


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        sell.delay(" FOR UPDATE" if self.path.startswith("/for_update") else "")
        self.send_response(202)
        self.end_headers()


if __name__ == "__main__":
    HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
