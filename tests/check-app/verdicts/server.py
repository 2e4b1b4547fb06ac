"""Handlers for the edges of the verdicts. `/NAME/ARGUMENT` calls NAME(db, ARGUMENT)."""

import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg
import redis

free_ids = []
limited_requests = []


def one(db, query, *values):
    row = db.execute(query, values).fetchone()
    return row and row[0]


def restock(db):
    db.execute("UPDATE products SET stock = stock + 1 WHERE id = 1")
    return 200, "ok"


def buy(db, product="1", _file=None):
    if one(db, "SELECT stock FROM products WHERE id = %s", product) < 1:
        return 409, "sold out"
    db.execute("UPDATE products SET stock = stock - 1 WHERE id = %s", [product])
    return 200, "ok"


def optimistic(db):
    version = one(db, "SELECT version FROM products WHERE id = 1")
    update = "UPDATE products SET version = version + 1 WHERE id = 1 AND version = %s"
    return (200, "ok") if db.execute(update, [version]).rowcount else (409, "conflict")


def use_token(db, grant=None):
    if not one(db, "SELECT name FROM tokens WHERE name = 'ann'"):
        return 401, "no such token"
    db.execute("DELETE FROM tokens WHERE name = 'ann'")
    return 204, "", "user=ann" if grant else "user=gone; Max-Age=0"


def add_tag(db, status="400"):
    try:
        if not one(db, "SELECT id FROM tags WHERE name = 'new'"):
            db.execute("INSERT INTO tags (name) VALUES ('new')")
    except psycopg.Error as error:
        return int(status), str(error)
    return 200, "ok"


def count_tags(db, buyer, order="given"):
    names = ["tea", "milk"] if buyer == "1" else ["milk", "tea"]
    with db.transaction():
        if order == "locked":
            db.execute("SELECT FROM products WHERE id = 1 FOR UPDATE")
        db.execute(
            "INSERT INTO tags (name, uses) VALUES (%s, 1), (%s, 1)"
            " ON CONFLICT (name) DO UPDATE SET uses = tags.uses + 1",
            sorted(names) if order == "sorted" else names,
        )
    return 200, "ok"


def graphql(db, name):
    status, text, *_ = globals()[name](db)
    if status < 400:
        return 200, json.dumps({"data": {name: True}})
    return 200, json.dumps({"data": {name: None}, "errors": [{"message": text}]})


def rpc(db, name):
    status, text, *_ = globals()[name](db)
    member = {"result": True} if status < 400 else {"error": {"code": 1, "message": text}}
    return 200, json.dumps({"jsonrpc": "2.0", "id": 1} | member)


def promote(db, release):
    if other := one(db, "SELECT id FROM releases WHERE is_live AND id <> %s", release):
        db.execute("UPDATE releases SET is_live = %s WHERE id = %s", [False, other])
    db.execute("UPDATE releases SET is_live = %s WHERE id = %s", [True, release])
    return 200, "ok"


def add_to_cart(db):
    cart = one(db, "SELECT data FROM checkout_sessions WHERE id = 1")
    db.execute("UPDATE checkout_sessions SET data = %s WHERE id = 1", [f"{cart} book"])
    return 200, "ok"


def score(_db, key):
    cache = redis.from_url(os.environ["REDIS_URL"])
    cache.set(f"{key}:42", int(cache.get(f"{key}:42") or 0) + 1)
    return 200, "ok"


def hit(_db):
    redis.from_url(os.environ["REDIS_URL"]).incr("hits")
    return 200, "ok"


def order(db):
    """Takes its ids in blocks, as Hibernate does."""
    if not free_ids:
        end = one(db, "UPDATE id_blocks SET next_id = next_id + 500 RETURNING next_id")
        free_ids.extend(range(end - 500, end))
    try:
        db.execute("INSERT INTO orders (id) VALUES (%s)", [free_ids.pop(0)])
    except psycopg.Error:
        return 500, "error"
    return 200, "ok"


def limited(db):
    limited_requests.append(None)
    return (429, "too many requests") if len(limited_requests) > 4 else restock(db)


def create_tenant(db):
    db.execute("CREATE TABLE wallets AS SELECT 0 AS balance")
    return 200, "ok"


def deposit(db):
    db.execute("UPDATE wallets SET balance = balance + 1")
    return 200, "ok"


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        name, *arguments = self.path[1:].split("/")
        with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
            status, text, *cookies = globals()[name](db, *arguments)
        self.send_response(status)
        for cookie in cookies:
            self.send_header("Set-Cookie", cookie)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        self.do_POST()


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
