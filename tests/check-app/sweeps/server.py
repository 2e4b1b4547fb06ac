"""A shop for the tests of jobs, suspects and polls. `server.py work SECONDS` is its worker."""

import os
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg

db = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
oversold = []


def one(query):
    row = db.execute(query).fetchone()
    return row and row[0]


def count():
    value = one("SELECT n FROM counters")
    db.execute("UPDATE counters SET n = %s", [value + 1])


def note():
    db.execute("INSERT INTO notes DEFAULT VALUES")


def draft():
    db.execute("INSERT INTO drafts VALUES (1)")


def enqueue():
    with db.transaction():
        db.execute("INSERT INTO pending DEFAULT VALUES")


def hang_after_race():
    """No run ends after the first one with a race, so that one cannot be confirmed."""
    while oversold:
        time.sleep(1)
    if one("SELECT n FROM counters") < 1 and one("UPDATE counters SET n = n + 1 RETURNING n") > 1:
        oversold.append(True)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        globals()[self.path.rsplit("/")[-1]]()
        self.send_response(204)
        self.end_headers()


while sys.argv[1:2] == ["work"]:
    if one("DELETE FROM pending WHERE id = (SELECT min(id) FROM pending) RETURNING id"):
        count()
    else:
        time.sleep(float(sys.argv[2]))

# Locklab cannot read it.
db.execute("CREATE TEMPORARY TABLE drafts (n int)")
# The row differs between jobs, although they start from one seed.
db.execute("UPDATE counters SET started_by = %s", [os.getpid()])
HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
