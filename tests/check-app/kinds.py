"""Small programs on PostgreSQL, one for each kind of harm. cases.tsv says which are correct.

Usage: kinds.py setup | worker VARIANT | VARIANT
"""

import json
import os
import smtplib
import sys
import time
import uuid

import psycopg

BUYER = int(os.environ["BUYER"])
SCHEMA = """
CREATE TABLE meta (name text PRIMARY KEY, value text);
INSERT INTO meta VALUES ('seen', '0'), ('views', '0'), ('state', 'open'), ('price', '100');
CREATE TABLE plans (id int PRIMARY KEY, ends timestamptz, data jsonb);
INSERT INTO plans VALUES (1, now(), '{"credits": 0}');
CREATE TABLE orders (id serial PRIMARY KEY, buyer int, token text);
CREATE TABLE lines (id serial PRIMARY KEY, order_id int, buyer int);
CREATE TABLE tags (name text PRIMARY KEY);
CREATE TABLE users (id serial PRIMARY KEY, login text);
CREATE TABLE events (id text PRIMARY KEY);
CREATE TABLE jobs (id serial PRIMARY KEY, is_done bool DEFAULT false);
CREATE TABLE counters (id int PRIMARY KEY, n int);
INSERT INTO counters VALUES (1, 0), (2, 0);
CREATE TABLE seats (buyer int);
CREATE FUNCTION one_seat() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF EXISTS (SELECT FROM seats) THEN RAISE 'taken'; END IF; RETURN NEW; END $$;
CREATE TRIGGER one_seat BEFORE INSERT ON seats FOR EACH ROW EXECUTE FUNCTION one_seat();
CREATE PROCEDURE bump() LANGUAGE plpgsql AS $$ BEGIN
  UPDATE counters SET n = n + 1 WHERE id = 1; COMMIT; END $$;
"""

db = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)


def one(sql, *values):
    row = db.execute(sql, values or None).fetchone()
    return row and row[0]


def count(counter=1):
    return one("UPDATE counters SET n = n + 1 WHERE id = %s RETURNING n", counter)


def beside_a_time():
    db.execute("UPDATE meta SET value = clock_timestamp() WHERE name = 'seen'")
    views = int(one("SELECT value FROM meta WHERE name = 'views'"))
    db.execute("UPDATE meta SET value = %s WHERE name = 'views'", [views + 1])


def inside_json():
    credits = one("SELECT data FROM plans WHERE id = 1")["credits"]
    data = json.dumps({"credits": credits + 1, "updated": time.time()})
    db.execute("UPDATE plans SET data = %s WHERE id = 1", [data])


def lost_extension():
    ends = one("SELECT greatest(ends, now()) + interval '30 days' FROM plans WHERE id = 1")
    db.execute("UPDATE plans SET ends = %s WHERE id = 1", [ends])


def place_order(read_back):
    insert = "INSERT INTO orders (buyer, token) VALUES (%s, %s) RETURNING id"
    order = one(insert, BUYER, uuid.uuid4().hex)
    if read_back:
        order = one("SELECT max(id) FROM orders")
    db.execute("INSERT INTO lines (order_id, buyer) VALUES (%s, %s)", [order, BUYER])
    print("order", order)


def wrong_parent():
    place_order(read_back=True)


def crossing_ids():
    place_order(read_back=False)


def late_race():
    for _ in range(160):
        one("SELECT value FROM meta WHERE name = 'price'")
    db.execute("UPDATE counters SET n = %s WHERE id = 1", [one("SELECT max(n) FROM counters") + 1])
    db.execute("UPDATE meta SET value = 1 WHERE name = 'seen'")


def two_races():
    inside_json()
    beside_a_time()


def duplicate_key():
    if not one("SELECT 1 FROM tags WHERE name = 'new'"):
        db.execute("INSERT INTO tags VALUES ('new')")


def same_number():
    count()
    print("ticket", one("SELECT n FROM counters WHERE id = 1"))


def connect_redis():
    import redis

    return redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=None)


def stale_cache():
    cache = connect_redis()
    if BUYER == 2:
        db.execute("UPDATE meta SET value = 200 WHERE name = 'price'")
        cache.set("price", 200)
    elif not cache.get("price"):
        cache.set("price", one("SELECT value FROM meta WHERE name = 'price'"))


def last_writer():
    db.execute("UPDATE meta SET value = %s WHERE name = 'state'", [("paid", "placed")[BUYER - 1]])


def double_mail():
    if one("SELECT value FROM meta WHERE name = 'state'") == "open":
        with smtplib.SMTP("127.0.0.1", int(os.environ["STUB_SMTP_PORT"]), "localhost") as mail:
            mail.sendmail("shop@example.com", "ann@example.com", "Subject: Receipt\n\nThank you")
        db.execute("UPDATE meta SET value = 'sent' WHERE name = 'state'")


def mail_under_lock():
    with db.transaction():
        db.execute("SELECT FROM meta WHERE name = 'state' FOR UPDATE")
        double_mail()


def trigger():
    try:
        db.execute("INSERT INTO seats VALUES (%s)", [BUYER])
    except psycopg.errors.RaiseException:
        sys.exit("taken")


def procedure():
    db.execute("CALL bump()")


def try_lock():
    with db.transaction():
        if one("SELECT pg_try_advisory_xact_lock(1)"):
            count()


def any_order():
    with db.transaction():
        for name in {"first", "second"}:  # noqa: PLC0208 (the order must vary)
            count(1 if name == "first" else 2)


def is_new_event():
    return one("INSERT INTO events VALUES ('paid') ON CONFLICT DO NOTHING RETURNING id")


def webhook_apart():
    if is_new_event():
        count()


def webhook_together():
    with db.transaction():
        webhook_apart()


def migrate(lock=""):
    with db.transaction():
        db.execute(lock)
        if not one("SELECT to_regclass('roles')"):
            db.execute("CREATE TABLE roles (name text)")


def migrate_locked():
    migrate("SELECT pg_advisory_xact_lock(1)")


def enqueue():
    db.execute("INSERT INTO jobs DEFAULT VALUES")


def worker(variant):
    lock = "FOR UPDATE SKIP LOCKED" if variant == "fixed" else ""
    while True:
        with db.transaction():
            job = one(f"SELECT id FROM jobs WHERE NOT is_done ORDER BY id LIMIT 1 {lock}")
            if job:
                count()
                db.execute("UPDATE jobs SET is_done = true WHERE id = %s", [job])
        time.sleep(0.05)


def new_order():
    return one("INSERT INTO orders (buyer) VALUES (%s) RETURNING id", BUYER)


def job_before_commit():
    with db.transaction():
        connect_redis().lpush("jobs", new_order())


def job_after_commit():
    connect_redis().lpush("jobs", new_order())


def redis_worker():
    queue = connect_redis()
    while True:
        job = queue.brpop("jobs", timeout=2)
        if job and one("SELECT id FROM orders WHERE id = %s", int(job[1])):
            count()


# The tests apply each kind of verified fix to the source of one of these three.


def stale_row():
    with db.transaction():
        n = one("SELECT n FROM counters WHERE id = 2")
        db.execute("UPDATE counters SET n = %s WHERE id = 2", [n + 1])


def missing_row():
    if one("SELECT id FROM users WHERE login = 'ann'"):
        sys.exit("taken")
    try:
        db.execute("INSERT INTO users (login) VALUES ('ann')")
    except psycopg.errors.UniqueViolation:
        sys.exit("taken")


def write_skew():
    try:
        with db.transaction():
            if one("SELECT sum(n) FROM counters") > 0:
                sys.exit("limit reached")
            count(BUYER)
    except psycopg.errors.SerializationFailure:
        sys.exit("try again")


if sys.argv[1] == "setup":
    db.execute(SCHEMA)
else:
    globals()[sys.argv[1]](*sys.argv[2:])
