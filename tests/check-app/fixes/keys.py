"""Races with only Redis, and the fixes that Locklab advises. docs/redis-fixes.md shows some."""

import os
import urllib.request
from contextlib import suppress

import redis

BUYER = int(os.environ["BUYER"])
r = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=None)


def setup():
    r.mset({"stock": 1, "login": "light", "checking": 9, "savings": 9})


def buy():
    stock = int(r.get("stock"))
    if stock < 1:
        return False
    r.set("stock", stock - 1)
    return True


def buy_with_watch():
    def attempt(pipe):
        stock = int(pipe.get("stock"))
        if stock < 1:
            return False
        pipe.multi()
        pipe.set("stock", stock - 1)
        return True

    # Sends WATCH, and repeats the attempt until EXEC succeeds.
    return r.transaction(attempt, "stock", value_from_callable=True)


def buy_with_script():
    script = """
        if tonumber(redis.call('GET', KEYS[1])) < 1 then return 0 end
        redis.call('DECR', KEYS[1])
        return 1"""
    return r.eval(script, 1, "stock") == 1


def last_unit(fixed=""):
    return buy_with_watch() if fixed else buy()


def short_lease(fixed=""):
    if fixed:
        return buy_with_script()
    lock = r.lock("lock", timeout=2, sleep=1)
    with suppress(redis.exceptions.LockNotOwnedError), lock:
        is_sold = buy()
    return is_sold


def charge(fixed=""):
    is_sold = last_unit(fixed)
    if is_sold:
        urllib.request.urlopen(os.environ["STUB_URL"] + "/charges", b"cents=5").close()
    return is_sold


def check_and_write(key, check, write, fixed):
    def attempt(client):
        if not check(client):
            return False
        if fixed:
            client.multi()
        write(client)
        return True

    return r.transaction(attempt, key, value_from_callable=True) if fixed else attempt(r)


def deleted_key(fixed=""):
    if BUYER == 2:
        return r.delete("login")
    return check_and_write(
        "login", lambda it: it.get("login"), lambda it: it.set("login", "dark"), fixed
    )


def one_per_user(fixed=""):
    return check_and_write(
        "buyers",
        lambda it: not it.sismember("buyers", "ann"),
        lambda it: it.sadd("buyers", "ann"),
        fixed,
    )


def read_skew(fixed=""):
    keys = ["checking", "savings"]
    if BUYER == 2:
        total = "return redis.call('GET', KEYS[1]) + redis.call('GET', KEYS[2])"
        r.set("total", r.eval(total, 2, *keys) if fixed else sum(int(r.get(it)) for it in keys))
    elif fixed:
        r.eval("redis.call('DECR', KEYS[1]) return redis.call('INCR', KEYS[2])", 2, *keys)
    else:
        r.decr("checking")
        r.incr("savings")
