"""Each request enqueues a bonus. Run `kinds.py setup` first.

Usage: python celery_shop.py, or celery -A celery_shop worker
"""

import os
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg
from celery import Celery

app = Celery(broker=os.environ["REDIS_URL"])


@app.task(name="bonus")
def bonus(variant):
    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
        [n] = db.execute("SELECT n FROM counters WHERE id = 1").fetchone()
        db.execute(f"UPDATE counters SET n = {'n' if variant == '/fixed' else n} + 50 WHERE id = 1")


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        bonus.delay(self.path.split("?")[0])
        self.send_response(200)
        self.end_headers()


if __name__ == "__main__":
    HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
