"""Races on an SQL database. With `fixed`, a handler follows the advice that Locklab gives for it."""

import os
import urllib.request
from contextlib import contextmanager
from functools import cache

import psycopg
import pymysql
import redis

BUYER = int(os.environ["BUYER"])
IS_MYSQL = os.environ["DB_CONNECTION"] == "mysql"
LOCK = "SELECT id FROM items WHERE id = 1 FOR UPDATE"
SCHEMA = """
CREATE TABLE items (id int PRIMARY KEY, stock int, updated_at timestamp NULL);
CREATE TABLE counters (id int PRIMARY KEY, n int);
CREATE TABLE orders (id serial PRIMARY KEY, n int);
CREATE TABLE tags (name varchar(20) PRIMARY KEY, n int);
CREATE TABLE quotas (id serial PRIMARY KEY, team int, used int);
INSERT INTO items VALUES (1, 1, NULL);
INSERT INTO counters VALUES (1, 0), (2, 0)"""
store = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=None)


@cache
def cursor():
    if not IS_MYSQL:
        return psycopg.connect(os.environ["DATABASE_URL"], autocommit=True).cursor()
    names = {"host": "HOST", "user": "USER", "password": "PASSWORD", "database": "NAME"}
    login = {key: os.environ[f"DB_{name}"] for key, name in names.items()}
    return pymysql.connect(port=int(os.environ["DB_PORT"]), autocommit=True, **login).cursor()


def sql(text):
    """Returns the first value, or else the number of changed rows."""
    db = cursor()
    db.execute(text)
    return (db.fetchone() or [None])[0] if db.description else db.rowcount


@contextmanager
def transaction(is_wanted=True, level="", first=""):
    if not is_wanted:
        yield
        return
    sql(f"BEGIN ISOLATION LEVEL {level}" if level else "BEGIN")
    try:
        if first:
            sql(first)
        yield
    except BaseException:
        sql("ROLLBACK")
        raise
    sql("COMMIT")


def serializable(work, retries=True):
    while True:
        try:
            with transaction(level="SERIALIZABLE"):
                return work()
        except psycopg.errors.SerializationFailure:
            if not retries:
                raise


def call(method="POST", body="cents=5", headers=None):
    url = os.environ["STUB_URL"] + "/payments"
    request = urllib.request.Request(url, body.encode(), headers or {}, method=method)
    urllib.request.urlopen(request).close()


def setup():
    for statement in SCHEMA.split(";"):
        sql(statement)
    store.set("seats", 5, ex=3600)


def stock(lock=""):
    return sql("SELECT stock FROM items WHERE id = 1" + (lock and " FOR UPDATE"))


def take():
    return sql("UPDATE items SET stock = stock - 1 WHERE id = 1 AND stock > 0") > 0


def order(n=1):
    return sql(f"INSERT INTO orders (n) VALUES ({n})") > 0


def increment(counter=1):
    return sql(f"UPDATE counters SET n = n + 1 WHERE id = {counter} RETURNING n")


def tag(lock=""):
    return sql("SELECT n FROM tags WHERE name = 'new'" + (lock and " FOR UPDATE"))


def insert_tag(clause=""):
    return sql(f"INSERT INTO tags VALUES ('new', 1) {clause}") > 0


def claim_tag():
    try:
        return insert_tag()
    except (psycopg.IntegrityError, pymysql.IntegrityError):
        return False


def timestamp(fixed=""):
    with transaction(fixed):
        sell = "UPDATE items SET stock = stock - 1, updated_at = now() WHERE id = 1"
        return stock(fixed) > 0 and sql(sell)


def outer_join(fixed=""):
    with transaction(fixed, first=LOCK):
        read = "SELECT stock FROM items LEFT JOIN orders ON n = items.id WHERE items.id = 1"
        left = sql(read)
        return left > 0 and sql(f"UPDATE items SET stock = {left - 1} WHERE id = 1")


def second_lookup(fixed=""):
    find = "SELECT id FROM items WHERE stock = 1"
    with transaction(fixed):
        if not sql(find + (fixed and " FOR UPDATE")):
            return False
        return sql(f"UPDATE items SET stock = 0 WHERE id = {sql(find):d} AND stock = 1") > 0


def call_first(fixed=""):
    if not stock() or (fixed and not take()):
        return False
    call()
    return bool(fixed) or take()


def order_first(fixed=""):
    try:
        with transaction(fixed):
            if not (stock() and order() and take()):
                raise LookupError
    except LookupError:
        return False
    return True


def two_writes(fixed=""):
    with transaction(fixed):
        sql(f"UPDATE items SET stock = {increment()} WHERE id = 1")


def upsert(fixed=""):
    value = "tags.n + 1" if fixed else (tag() or 0) + 1
    return insert_tag(f"ON CONFLICT (name) DO UPDATE SET n = {value}")


def gap_refusal(fixed=""):
    with transaction():
        return claim_tag() if fixed else not tag("lock") and insert_tag()


def find_or_create(fixed=""):
    ignore = "ON DUPLICATE KEY UPDATE name = name" if IS_MYSQL else "ON CONFLICT DO NOTHING"
    with transaction():
        if not tag():
            insert_tag(fixed and ignore)
        return tag(fixed if IS_MYSQL else "")


def sign_up(fixed=""):
    return not tag() and (claim_tag() if fixed else insert_tag())


def call_once(fixed=""):
    if tag() or (fixed and not claim_tag()):
        return
    call()
    if not fixed:
        insert_tag("ON CONFLICT DO NOTHING")


def repeated_call(fixed=""):
    stock()
    call(headers=fixed and {"Idempotency-Key": "order-1"})


def next_number(fixed=""):
    return order(increment() if fixed else sql("SELECT coalesce(max(n), 0) + 1 FROM orders"))


def read_back(fixed=""):
    sql(f"UPDATE counters SET n = {fixed and 'LAST_INSERT_ID'}(n + 1) WHERE id = 1")
    return order(cursor().lastrowid if fixed else sql("SELECT n FROM counters WHERE id = 1"))


def limit(fixed=""):
    with transaction(fixed, first=LOCK):
        return sql("SELECT count(*) FROM orders") < 1 and order()


def total(fixed=""):
    with transaction(fixed, first=LOCK):
        order()
        sql(f"UPDATE items SET stock = {sql('SELECT count(*) FROM orders')} WHERE id = 1")


def short_lease(fixed=""):
    if fixed:
        return limit(fixed)
    # The rival's retries outlast the TTL, and the release then raises an error.
    with store.lock("lock", timeout=2, sleep=1):
        return limit()


def old_snapshot(fixed=""):
    level = "READ COMMITTED" if fixed else "REPEATABLE READ"
    with transaction(level=level, first="SELECT pg_advisory_xact_lock(1)"):
        return limit()


def not_exists(fixed=""):
    insert = "INSERT INTO orders (n) SELECT 1 WHERE NOT EXISTS (SELECT FROM orders)"
    return (serializable(lambda: sql(insert)) if fixed else sql(insert)) > 0


def read_skew(fixed=""):
    with transaction(fixed, level="REPEATABLE READ"):
        if BUYER == 1:
            return increment(1) + increment(2)
        return order(sum(sql(f"SELECT n FROM counters WHERE id = {it}") for it in (1, 2)))


def stale_cache(fixed=""):
    if BUYER == 1 and store.get("stock"):
        return
    with transaction(fixed, first=LOCK):
        if BUYER == 1:
            store.set("stock", stock(), ex=3600)
        else:
            sql("UPDATE items SET stock = 7 WHERE id = 1")
            store.delete("stock")


def overtaken_call(fixed=""):
    with transaction(fixed, first=LOCK):
        call("PUT", f"count={increment()}")


def busy_lock(fixed=""):
    if tag():
        return True
    lock = store.lock("lock", timeout=60)
    if not lock.acquire(blocking=False):
        if fixed:
            return False
        raise TimeoutError
    if not tag():
        insert_tag()
    lock.release()
    return True


def aborted_transfer(fixed=""):
    transfer = sql("INSERT INTO orders (n) VALUES (0) RETURNING id")
    serializable(increment, retries=fixed)
    sql(f"UPDATE orders SET n = 1 WHERE id = {transfer}")


def expiring_stock():
    """The key has a TTL, but is no cache."""
    store.set("seats", int(store.get("seats")) - 1, ex=3600)
    return order()


def constant_column():
    """The limit is exceeded, but no update is lost."""
    if not stock():
        return False
    return sql("UPDATE items SET stock = stock - 1, updated_at = NULL WHERE id = 1")


def allowance():
    """One read begins two races, with different fixes."""
    used = sql("SELECT used FROM quotas WHERE team = 7 LIMIT 1")
    if used is None:
        used = sql("INSERT INTO quotas (team, used) VALUES (7, 0) RETURNING used")
    return used < 2 and sql("UPDATE quotas SET used = used + 1 WHERE team = 7")


def graphql():
    """Like Graphene, it reports an exception with only its message."""
    try:
        if not stock():
            raise LookupError("Sold out.")
        return {"data": {"claim": 1 / take()}}
    except (LookupError, ZeroDivisionError) as error:
        return {"data": {"claim": None}, "errors": [{"message": str(error)}]}
