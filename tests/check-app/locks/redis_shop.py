"""One purchase, with the stock in Redis. Usage: redis_shop.py VARIANT"""

import os
import sys
import uuid

import redis

IF_OWNER = "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end "
RELEASE = IF_OWNER + "return redis.call('del', KEYS[1])"
SELL = IF_OWNER + "return redis.call('incr', KEYS[2])"

variant = sys.argv[1]
store = redis.Redis.from_url(os.environ["REDIS_URL"])
token = uuid.uuid4().hex


def sell():
    if store.get("sold"):
        return False
    if variant == "unguarded":
        return store.incr("sold")
    return store.eval(SELL, 2, "lock", "sold", token)


if not store.set("lock", token, nx=True, ex=None if variant == "no_ttl" else 90):
    sys.exit(1)
has_sold = sell()
if variant == "plain_delete":
    store.delete("lock")
elif variant == "hang" and not store.exists("lock"):
    store.blpop("nothing")
elif has_sold or variant != "leak":
    store.eval(RELEASE, 1, "lock", token)
sys.exit(0 if has_sold else 1)
