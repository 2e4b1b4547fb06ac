"""Programs that each provoke one gap or one excuse. The last segment of a path names the handler."""

import os
import random
import string
import sys
import threading
import time
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import psycopg

Reply = tuple[int, str] | None

ADD = "UPDATE counters SET n = n + 1 WHERE id = 1 RETURNING n"
READ = "SELECT n FROM counters WHERE id = 1"
STOCK = "SELECT stock FROM products WHERE id = 1"
TAKE = "UPDATE products SET stock = stock - 1 WHERE id = 1 AND stock > 0 RETURNING id"

local = threading.local()
has_overlapped = threading.Event()
is_logged_in = threading.Event()


@contextmanager
def connection() -> Iterator[None]:
    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as local.db:
        yield


def sql(statement: str, *values: object) -> Any:
    """Returns the first value of the result, if there is one."""
    cursor = local.db.execute(statement, values or None)
    return ((cursor.description and cursor.fetchone()) or [None])[0]


def sql_later(seconds: float, statement: str) -> None:
    threading.Timer(seconds, connection()(sql), [statement]).start()


def letters(count: int) -> str:
    return "".join(random.choices(string.ascii_lowercase, k=count))


def overlaps() -> bool:
    """Counts, and returns whether another request has counted meanwhile."""
    return bool(sql(READ) + 1 != sql(ADD))


def is_first_overlap() -> bool:
    """Stands in for a rare chance: it occurs in a schedule, and not in the replays."""
    is_first = overlaps() and not has_overlapped.is_set()
    if is_first:
        has_overlapped.set()
    return is_first


def count() -> None:
    sql(READ)
    sql(ADD)


def random_alias() -> None:
    """Its write has another text in every run."""
    sql(STOCK)
    sql(f"UPDATE products AS t_{letters(12)} SET stock = 0 WHERE id = 1")


def logged_error() -> None:
    try:
        if not sql("SELECT id FROM counters WHERE id = 2"):
            sql("INSERT INTO counters VALUES (2, 0)")
    except psycopg.errors.UniqueViolation:
        traceback.print_exc()


def early_response() -> None:
    sql(STOCK)
    sql_later(0.1, "UPDATE products SET stock = 0 WHERE id = 1")


def alike_rows() -> None:
    """Only the seats that refer to them tell the tickets apart."""
    sql(
        """WITH new AS (INSERT INTO tickets SELECT FROM generate_series(1, 10) RETURNING id)
        INSERT INTO seats (ticket_id, number) SELECT id, row_number() OVER () FROM new"""
    )
    sql("SELECT count(*) FROM seats")


def members_only() -> Reply:
    return count() if os.environ["BUYER"] == "1" else (200, "members only")


def rare_reply() -> Reply:
    return 200, "busy" if is_first_overlap() else "done"


def rare_value() -> None:
    prefix = "rare" if is_first_overlap() else "usual"
    sql("UPDATE users SET code = %s WHERE id = %s", f"{prefix}-{letters(5)}", os.environ["BUYER"])


def conflict_reply() -> Reply:
    """Optimistic locking that retries, and says so."""
    restock = "UPDATE products SET stock = stock + 1 WHERE id = 1 AND stock = %s RETURNING id"
    reply = "restocked"
    while not sql(restock, sql(STOCK)):
        reply = "restocked after a retry"
    return 200, reply


def other_refusal() -> Reply:
    if not sql(STOCK):
        return 410, "sold out"
    return checkout()


def add_to_cart() -> Reply:
    added = "INSERT INTO carts SELECT %s FROM products WHERE id = 1 AND stock > 0 RETURNING buyer"
    return None if sql(added, int(os.environ["BUYER"])) else (410, "sold out")


def checkout() -> Reply:
    return None if sql(TAKE) else (409, "another buyer was faster")


def enqueue() -> None:
    """The job of a request that has overlapped another one backs off."""
    sql("INSERT INTO jobs (run_at) VALUES (now() + %s::interval)", "2 s" if overlaps() else "0 s")


def log_in() -> None:
    is_logged_in.set()


def private_note() -> Reply:
    """Only the process that served the login accepts it."""
    return note() if is_logged_in.is_set() else (401, "log in")


def note() -> None:
    sql("INSERT INTO notes DEFAULT VALUES")


def note_and_count_later() -> None:
    note()
    sql_later(1, ADD)


def await_count() -> None:
    """In the state before `count`, it never responds, so that the time is up."""
    if not sql(READ):
        threading.Event().wait()
    sql(ADD)


@connection()
def poll() -> None:
    while True:
        sql("SELECT sum(n) FROM counters")
        time.sleep(0.1)


@connection()
def work() -> None:
    take = "DELETE FROM jobs WHERE id = (SELECT min(id) FROM jobs WHERE run_at <= now())"
    while True:
        if sql(f"{take} RETURNING id"):
            note()
        else:
            time.sleep(0.05)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        with connection():
            status, text = globals()[self.path.rpartition("/")[2]]() or (200, "")
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())


if "work" in sys.argv:
    work()
if "poll" in sys.argv:
    threading.Thread(target=poll, daemon=True).start()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
