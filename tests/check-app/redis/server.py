"""An application whose only store is Redis. The path selects the handler."""

import json
import os
import sys
import uuid
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, HTTPServer

from redis import Redis, WatchError

password = None if os.environ.get("NO_PASSWORD") else os.environ["REDIS_PASSWORD"]
address = os.environ["REDIS_HOST"], int(os.environ["REDIS_PORT"])
store = Redis(*address, password=password, socket_timeout=None)


def buy():
    store.set("stock", int(store.get("stock")) - 1)
    return 200


def buy_by_script():
    """The script writes a key that it does not declare."""
    balance = int(store.hget("wallet:7", "balance"))
    store.eval("redis.call('HSET', 'wallet:7', 'balance', ARGV[1])", 0, balance - 1)
    return 200


def notify_once():
    if not store.sismember("notified", "ann"):
        store.xadd("emails", {"to": "ann", "id": str(uuid.uuid4())})
        store.sadd("notified", "ann")
    return 200


def try_lock():
    store.incr("attempts")
    if not store.set("lock", uuid.uuid4().hex, nx=True, ex=60):
        return 409
    buy()
    store.delete("lock")
    return 200


def watch():
    """Each attempt takes a new id."""
    while True:
        with store.pipeline() as pipe, suppress(WatchError):
            pipe.watch("stock")
            stock, order = int(pipe.get("stock")), store.incr("ids")
            pipe.multi()
            pipe.set("stock", stock - 1).hset(f"order:{order}", "left", stock - 1)
            pipe.rpush("orders", order).execute()
            return 200


def order():
    key = f"order:{uuid.uuid4()}"
    store.hset(key, "left", store.decr("stock"))
    store.rpush("orders", key)
    return 200


def enqueue():
    store.lpush("queue:default", "buy")
    return 202


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        name, *arguments = self.path[1:].split("/")
        result = globals()[name](*arguments)
        status, text = (result, "") if isinstance(result, int) else (200, json.dumps(result))
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())


if sys.argv[1:] == ["setup"]:
    store.set("stock", 5)
    store.hset("wallet:7", "balance", 9)
    sys.exit()
while sys.argv[1:] == ["work"]:
    store.brpop("queue:default")
    store.decr("stock")
    store.incr(f"queue:done:{os.getpid()}")
HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
