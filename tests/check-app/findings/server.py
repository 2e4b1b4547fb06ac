"""Handlers, named by the path, whose findings are easy to explain wrongly."""

import os
import sys
import time
import traceback
import urllib.request
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg
import pymysql
import redis

SCHEMA = """
CREATE TABLE accounts (id int PRIMARY KEY, balance int, views int);
CREATE TABLE totals (buyer int PRIMARY KEY, total int);
CREATE TABLE settings (name varchar(20) PRIMARY KEY, value int);
CREATE TABLE invoices (number int, buyer int PRIMARY KEY);
CREATE TABLE tags (id serial PRIMARY KEY, name varchar(20) UNIQUE);
CREATE TABLE posts (id int PRIMARY KEY, state varchar(20), version int);
CREATE TABLE admins (id int PRIMARY KEY);
CREATE TABLE sessions (id int PRIMARY KEY, agent varchar(20));
CREATE TABLE retry_log (id serial PRIMARY KEY);
CREATE TABLE outbox (id serial PRIMARY KEY, sent_by varchar(20));
INSERT INTO accounts VALUES (1, 100, 0), (2, 100, 0);
INSERT INTO settings VALUES ('invoice', 41), ('currency', 1);
INSERT INTO invoices VALUES (41, 9);
INSERT INTO posts VALUES (1, 'paid', 1);
INSERT INTO admins VALUES (1), (2);
INSERT INTO sessions VALUES (1, 'login'), (2, 'login')"""
BUYER = int(os.environ["BUYER"])


def connect(**options):
    if os.environ["DB_CONNECTION"] != "mysql":
        return psycopg.connect(os.environ["DATABASE_URL"], autocommit=True, **options)
    names = {"host": "HOST", "user": "USER", "password": "PASSWORD", "database": "NAME"}
    login = {key: os.environ[f"DB_{name}"] for key, name in names.items()}
    return pymysql.connect(port=int(os.environ["DB_PORT"]), autocommit=True, **login)


def one(db, sql, *values):
    db.execute(sql, values or None)
    return (db.fetchone() or [None])[0]


@contextmanager
def transaction(db):
    db.execute("BEGIN")
    try:
        yield
    except BaseException:
        db.execute("ROLLBACK")
        raise
    db.execute("COMMIT")


def count(db):
    db.execute("UPDATE accounts SET views = views + 1 WHERE id = 1")


def view(db):
    views = one(db, "SELECT views FROM accounts WHERE id = 1")
    db.execute("UPDATE accounts SET views = %s WHERE id = 1", [views + 1])


def withdraw(db):
    with transaction(db):
        balance = one(db, "SELECT balance FROM accounts WHERE id = 1")
        db.execute("UPDATE accounts SET balance = %s WHERE id = 1", [balance - 30])


def withdraw_and_log(db):
    withdraw(db)
    db.execute("INSERT INTO outbox DEFAULT VALUES")


def renewed_session(db):
    """Correct, but renews its session from the fourth run on, as if that had grown old."""
    with open(os.environ["REQUEST_LOG"]) as log:
        is_old = len(log.readlines()) > 6
    if is_old:
        db.execute("UPDATE sessions SET agent = 'renewed' WHERE id = 1")
    transfer(db)


def view_and_more(db):
    """The variable GROWN names a race that the code gains."""
    view(db)
    if name := os.environ.get("GROWN"):
        globals()[name](db)


def view_by_setting(db):
    """Another race in the column of `view`."""
    if one(db, "SELECT value FROM settings WHERE name = 'currency'") == 1:
        db.execute("UPDATE settings SET value = 2 WHERE name = 'currency'")
        count(db)


def transfer(db):
    db.execute("UPDATE accounts SET balance = balance - 10 WHERE id = 1")
    db.execute("UPDATE accounts SET balance = balance + 10 WHERE id = 2")


def total(db):
    balances = [one(db, "SELECT balance FROM accounts WHERE id = %s", id) for id in (1, 2)]
    db.execute("INSERT INTO totals VALUES (%s, %s)", [BUYER, sum(balances)])


def old_snapshot(db):
    with transaction(db):
        if not one(db, "SELECT id FROM tags WHERE name = 'sql'"):
            db.execute("INSERT INTO tags (name) VALUES ('sql') ON DUPLICATE KEY UPDATE id = id")
            int(one(db, "SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name"))


def find_or_create(db):
    with transaction(db):
        if not one(db, "SELECT id FROM tags WHERE name = 'sql'"):
            db.execute("INSERT INTO tags (name) VALUES ('sql')")


def error_and_session(db):
    try:
        find_or_create(db)
    finally:
        db.execute("UPDATE sessions SET agent = 'browser' WHERE id = %s", [BUYER])


def error_and_leftover(db):
    db.execute("INSERT INTO totals VALUES (%s, 0)", [BUYER])
    find_or_create(db)


def two_reads(db):
    db.execute("SELECT name, value FROM settings ORDER BY name DESC")
    number = dict(db.fetchall())["invoice"] + 1
    one(db, "SELECT value FROM settings WHERE name = 'invoice'")
    db.execute("UPDATE settings SET value = %s WHERE name = 'invoice'", [number])


def two_pauses(db):
    """The flag stops every schedule with one pause. No lock on the second read helps."""
    if one(db, "SELECT version FROM posts WHERE id = 1") != 1:
        return 409
    db.execute("UPDATE posts SET version = 2 WHERE id = 1")
    number = one(db, "SELECT value + 1 FROM settings WHERE name = 'invoice'")
    with transaction(db):
        one(db, "SELECT value FROM settings WHERE name = 'invoice'")
        db.execute("UPDATE settings SET value = %s WHERE name = 'invoice'", [number])
    db.execute("UPDATE posts SET version = 1 WHERE id = 1")


def gap_lock(db):
    with transaction(db):
        if not one(db, "SELECT buyer FROM totals WHERE buyer = %s FOR UPDATE", BUYER):
            db.execute("INSERT INTO totals VALUES (%s, 0)", [BUYER])


def late_number(db):
    with transaction(db):
        last = one(db, "SELECT max(id) FROM admins")
        db.execute("INSERT INTO admins VALUES (%s)", [last + 1])


def quote(db):
    cache = redis.Redis.from_url(os.environ["REDIS_URL"])
    price = cache.get("price")
    if price is None:
        price = one(db, "SELECT balance FROM accounts WHERE id = 1")
        cache.set("price", price)
    db.execute("INSERT INTO totals VALUES (%s, %s)", [BUYER, int(price)])


def reprice(db):
    db.execute("UPDATE accounts SET balance = 150 WHERE id = 1")
    redis.Redis.from_url(os.environ["REDIS_URL"]).delete("price")


def close_order(db, state, table):
    if one(db, "SELECT state FROM posts WHERE id = 1") != "paid":
        return 409
    db.execute("UPDATE posts SET state = %s WHERE id = 1", [state])
    db.execute(f"INSERT INTO {table} DEFAULT VALUES")


def deliver(db):
    return close_order(db, "shipped", "outbox")


def cancel(db):
    return close_order(db, "cancelled", "retry_log")


def stamped_row(db):
    if not one(db, "SELECT buyer FROM totals WHERE buyer = 1"):
        db.execute("INSERT INTO totals VALUES (1, %s)", [int(time.time())])


def unlike(db):
    one(db, "SELECT * FROM accounts WHERE id = 1")
    with transaction(db):
        if one(db, "SELECT id FROM posts WHERE id = 1"):
            db.execute("DELETE FROM posts WHERE id = 1")
            db.execute("UPDATE accounts SET views = views - 1 WHERE id = 1")


def waited_read(db):
    with transaction(db):
        last = one(db, "SELECT number FROM invoices ORDER BY number DESC LIMIT 1 FOR UPDATE")
        db.execute("INSERT INTO invoices VALUES (%s, %s)", [last + 1, BUYER])


def logged_retry(db):
    while True:
        views = one(db, "SELECT views FROM accounts WHERE id = 1")
        db.execute("UPDATE accounts SET views = %s WHERE id = 1 AND views = %s", [views + 1, views])
        if db.rowcount:
            return
        db.execute("INSERT INTO retry_log DEFAULT VALUES")


def double_delete(db):
    if not one(db, "SELECT id FROM posts WHERE id = 1"):
        return 404
    db.execute("DELETE FROM posts WHERE id = 1")


def change_state(db, state):
    if one(db, "SELECT state FROM posts WHERE id = 1") != "paid":
        return 409
    db.execute("UPDATE posts SET state = %s WHERE id = 1 AND state = 'paid'", [state])
    urllib.request.urlopen(f"{os.environ['STUB_URL']}/{state}", b"").close()


def refund(db):
    return change_state(db, "refunded")


def ship(db):
    return change_state(db, "shipped")


def lookup(db):
    if one(db, "SELECT state FROM posts WHERE id = 1") != "paid":
        return 409
    urllib.request.urlopen(f"{os.environ['STUB_URL']}/v1/customers/cus_A1b2").close()
    db.execute("UPDATE posts SET state = 'shipped' WHERE id = 1 AND state = 'paid'")
    return 200 if db.rowcount else 409


def retried_deadlock(db):
    while True:
        try:
            with transaction(db):
                if not one(db, "SELECT id FROM admins WHERE id <> %s FOR UPDATE", BUYER):
                    return 422
                db.execute("DELETE FROM admins WHERE id = %s", [BUYER])
                return 200
        except psycopg.errors.DeadlockDetected:
            pass


def enqueue(db):
    db.execute("INSERT INTO outbox DEFAULT VALUES")


def work(db):
    while True:
        with transaction(db):
            job = one(
                db, "SELECT id FROM outbox WHERE sent_by IS NULL LIMIT 1 FOR UPDATE SKIP LOCKED"
            )
            if job:
                name = f"relay-{os.getpid()}"
                db.execute("UPDATE outbox SET sent_by = %s WHERE id = %s", [name, job])
        time.sleep(0 if job else 0.05)


def session_user(db):
    db.execute("SELECT set_config('app.id', %s, false)", [str(BUYER)])
    pay_out(db)


def startup_user(_):
    with connect(options=f"-c app.id={BUYER}") as connection:
        pay_out(connection.cursor())


def pay_out(db):
    """Only a setting names the user, and only user 2 can lose the other one's write."""
    user = "current_setting('app.id')::int"
    db.execute(f"UPDATE accounts SET balance = balance + 5 WHERE id = {user} + 1")
    with transaction(db):
        db.execute(f"INSERT INTO totals SELECT id, balance FROM accounts WHERE id = {user}")
        db.execute(f"UPDATE accounts SET balance = 0 WHERE id = {user}")


def receipt(db):
    """Correct: a second run adds no row, although each first run gets another id."""
    with transaction(db):
        db.execute("UPDATE posts SET state = 'sent' WHERE id = 1 AND state = 'paid'")
        if db.rowcount:
            db.execute("INSERT INTO tags (name) VALUES ('receipt')")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        with open(os.environ.get("REQUEST_LOG", os.devnull), "a") as log:
            print(self.path, file=log)
        try:
            with closing(connect()) as connection:
                status = globals()[self.path[1:].split("?")[0]](connection.cursor()) or 200
        except (psycopg.Error, pymysql.Error, TypeError):
            traceback.print_exc()
            status = 500
        self.send_response(status)
        self.end_headers()


if sys.argv[1] == "setup":
    cursor = connect().cursor()
    for statement in SCHEMA.split(";"):
        cursor.execute(statement)
elif sys.argv[1] == "worker":
    work(connect().cursor())
else:
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
