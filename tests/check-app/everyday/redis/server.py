"""Everyday endpoints in FastAPI, with Redis as the only store.

All are correct, except for the twins named `broken_…`.
"""

import json
import os
import secrets
import sys
from contextlib import contextmanager
from urllib.request import urlopen

from fastapi import FastAPI, HTTPException, Response
from redis import Redis

app = FastAPI()
store = Redis.from_url(os.environ["REDIS_URL"], decode_responses=True, socket_timeout=None)
CODES = ["QWHTZK", "MBXRPA", "LJDNVE", "TKCYGU", "HSFWOB", "ZPEMRI"]
ACQUIRE = "return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'EX', 600)"
RELEASE = "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1])"


@app.post("/batch_list")
def batch_list():
    count = 0
    while name := store.lpop("signups"):
        store.sadd("members", name)
        count += 1
    return {"processed": count}


@app.post("/batch_due")
def batch_due():
    names = []
    for name in store.zrangebyscore("reminders", 0, 10):
        if store.zrem("reminders", name):
            store.hincrby("reminded", name)
            names.append(name)
    return names


@app.post("/import_set")
def import_set():
    return {"added": sum(store.sadd("members", name) for name in ["ann", "bob"])}


@app.post("/upsert_hash")
def upsert_hash():
    return {"created": store.hset("profile:ann", mapping={"city": "Oslo", "plan": "pro"}) > 0}


@app.post("/toggle_watch")
def toggle_watch():
    def toggle(pipe):
        follows = pipe.sismember("followers", "ann")
        pipe.multi()
        (pipe.srem if follows else pipe.sadd)("followers", "ann")
        return {"follows": not follows}

    return store.transaction(toggle, "followers", value_from_callable=True)


@app.post("/cache_hash")
def cache_hash():
    rates = store.hgetall("rates")
    cached = bool(rates)
    if not cached:
        rates = json.load(urlopen(f"{os.environ['STUB_URL']}/rates"))
        store.hset("rates", mapping=rates)
        store.expire("rates", 600)
    store.rpush("quotes", rates["eur"])
    return {"eur": int(rates["eur"]), "cached": cached}


@app.post("/cache_ranking")
def cache_ranking():
    if text := store.get("ranking"):
        store.expire("ranking", 600)
        return {"top": json.loads(text), "cache": "hit"}
    top = store.zrevrange("reminders", 0, 1)
    store.set("ranking", json.dumps(top), ex=600)
    return {"top": top, "cache": "miss"}


@app.post("/counter_window")
def counter_window():
    count = store.incr("requests:ann")
    if count == 1:
        store.expire("requests:ann", 600)
    if count > 1:
        raise HTTPException(429)
    return {"searches": store.incr("searches")}


@app.post("/session_token")
def session_token(response: Response):
    token = secrets.token_hex(16)
    store.hset(f"session:{token}", "user", "ann")
    store.expire(f"session:{token}", 600)
    response.set_cookie("session", token)
    return {"user": "ann"}


@app.post("/idempotent_payment")
def idempotent_payment():
    if not store.set("payment:1", "pending", nx=True, ex=600):
        if (result := store.get("payment:1")) == "pending":
            raise HTTPException(409)
        return json.loads(result)
    result = {"balance": store.incrby("balance", 5)}
    store.set("payment:1", json.dumps(result), ex=600)
    return result


@app.post("/random_voucher")
def random_voucher():
    code = store.spop("vouchers")
    store.set(f"voucher:{code}", "ann")
    return {"code": code}


@app.post("/random_banner")
def random_banner():
    banner = store.zrandmember("banners")
    store.incr(f"impressions:{banner}")
    return {"banner": banner}


@contextmanager
def lease():
    """A rival ends the holder's lease at once, which stands for waiting until it expires."""
    token = secrets.token_hex(16)
    reply = {}
    while not store.eval(ACQUIRE, 1, "lock", token):
        store.pexpire("lock", 0)
    yield reply
    reply["released"] = bool(store.eval(RELEASE, 1, "lock", token))


@app.post("/lock_script")
def lock_script():
    with lease() as reply:
        store.rpush("orders", "ann")
    return reply


@app.post("/broken_batch")
def broken_batch():
    names = store.lrange("signups", 0, -1)
    for name in names:
        store.set(f"member:{name}", "active")
        store.lrem("signups", 1, name)
    return {"processed": len(names)}


@app.post("/broken_guard")
def broken_guard():
    admitted = not store.get("ticket")
    if admitted:
        urlopen(f"{os.environ['STUB_URL']}/tickets").close()
        store.set("ticket", "admitted", ex=600)
    store.incr("scans")
    return {"admitted": admitted}


@app.post("/broken_lock_script")
def broken_lock_script():
    with lease() as reply:
        store.set("balance", int(store.get("balance") or 0) + 1)
    return reply


@app.post("/broken_voucher")
def broken_voucher():
    if not (code := store.srandmember("last_voucher")):
        raise HTTPException(409)
    store.srem("last_voucher", code)
    store.incr(f"voucher:{code}")
    return {"code": code}


if sys.argv[1:] == ["setup"]:
    store.rpush("signups", "ann", "bob", "eve")
    store.zadd("reminders", {"ann": 1, "bob": 2, "eve": 99})
    store.sadd("vouchers", *CODES)
    store.zadd("banners", dict.fromkeys(CODES, 1))
    store.sadd("last_voucher", CODES[0])
