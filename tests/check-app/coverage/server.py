"""A server without a framework, whose handlers are named by the path."""

import os
import sys
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg


def connect():
    return psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)


def grant_once(db):
    with db.transaction():
        db.execute("INSERT INTO turns VALUES ('payment')")
        db.execute("UPDATE counters SET n = n + 50 WHERE id = 1")


def hook_swallowing_errors(db):
    try:
        grant_once(db)
    except psycopg.Error:
        traceback.print_exc()


def hook(db):
    try:
        grant_once(db)
    except psycopg.errors.UniqueViolation:
        return


def hook_with_optional_write(db):
    hook(db)
    try:
        db.execute("UPDATE accounts SET plan = 'gold' WHERE id = 1")
    except psycopg.Error:
        traceback.print_exc()


def claim(db):
    print("connect_timeout=10", file=sys.stderr)
    if not db.execute("SELECT 1 FROM releases WHERE id = 1").fetchone():
        return 404
    [_] = db.execute("DELETE FROM releases WHERE id = 1 RETURNING id").fetchone()


def add_twice(db):
    for _ in range(2):
        db.execute("UPDATE counters SET n = n + 1 WHERE id = 1")


def lock_timeout(db):
    db.execute("SET lock_timeout = '1ms'")
    with db.transaction():
        add_twice(db)


def deadline(db):
    """Its transaction has a deadline, and the whole request takes longer than that."""
    time.sleep(2.1)
    with db.transaction():
        db.execute("SELECT n FROM counters WHERE id = 1")
        start = time.monotonic()
        db.execute("UPDATE counters SET n = n + 1 WHERE id = 1")
        if time.monotonic() - start > 2:
            raise RuntimeError("too slow")


def seat(db):
    try:
        db.execute("INSERT INTO seats VALUES (%s, false)", [os.environ["BUYER"]])
    except psycopg.errors.RaiseException:
        return 409


def enqueue_two(db):
    db.execute("INSERT INTO jobs (run_at) VALUES (now()), (now())")


def enqueue_now_and_later(db):
    db.execute("INSERT INTO jobs (run_at) VALUES (now()), (now() + interval '1 hour')")


def perform_job(_):
    with connect() as db:
        db.execute("SELECT n FROM counters WHERE id = 1")
        db.execute("UPDATE counters SET n = n + 1 WHERE id = 1")


def work(threads):
    """Takes all jobs that are due at once."""
    db = connect()
    while True:
        jobs = db.execute("DELETE FROM jobs WHERE run_at <= now() RETURNING id").fetchall()
        with ThreadPoolExecutor(threads) as pool:
            pool.map(perform_job, jobs)
        time.sleep(0.05)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            with connect() as db:
                status = globals()[self.path[1:]](db) or 200
        except (psycopg.Error, RuntimeError, TypeError):
            traceback.print_exc()
            status = 500
        self.send_response(status)
        self.end_headers()


if sys.argv[1:2] == ["worker"]:
    work(int(sys.argv[2]))
else:
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
