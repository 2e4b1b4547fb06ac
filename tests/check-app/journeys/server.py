"""Requests whose refusals and pairs only a run can tell. The path selects the handler."""

import json
import os
import sys
import uuid
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.request import urlopen

import psycopg
from redis import Redis

db = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
store = Redis.from_url(os.environ["REDIS_URL"], socket_timeout=None)
ORDER = uuid.UUID("3f0c2a9e-6d1b-4c57-9a10-5b7e8d2c4f61")
REFUSALS = {
    "flag": {"success": False, "code": 0},
    "code": {"success": True, "code": 4001},
    "page": "<p>Please try again</p>",
}
SUCCESS = {"success": True, "code": 0}


def one(query, *values):
    row = db.execute(query, values).fetchone()
    return row and row[0]


def changed(query, *values):
    return db.execute(query, values).rowcount


def stock():
    return one("SELECT stock FROM products WHERE id = 1")


def refusal(style):
    extensions = {"code": "INTERNAL_SERVER_ERROR"}
    if style.endswith("Error"):
        extensions["stacktrace"] = [f"{style}: no"]
    return REFUSALS.get(style, {"errors": [{"message": "no", "extensions": extensions}]})


def buy(style):
    changed("INSERT INTO audit (event) VALUES ('buy')")
    if stock() < 1:
        return refusal(style)
    changed("UPDATE products SET stock = 0 WHERE id = 1")
    return SUCCESS


def restock(style):
    """Optimistic locking."""
    old = stock()
    update = "UPDATE products SET stock = %s WHERE id = 1 AND stock = %s"
    return SUCCESS if changed(update, old + 1, old) else refusal(style)


def create_cart():
    if one("SELECT id FROM carts"):
        return [{"error": "It exists"}]
    try:
        changed("INSERT INTO carts VALUES (1)")
    except psycopg.Error as error:
        return [{"error": str(error)}]
    return SUCCESS


def add_item():
    """The second request creates no cart, and has another reply, but is not refused."""
    changed("INSERT INTO carts VALUES (1) ON CONFLICT DO NOTHING")
    with db.transaction():
        one("SELECT id FROM carts FOR UPDATE")
        changed("INSERT INTO items DEFAULT VALUES")
        return {"count": one("SELECT count(*) FROM items")}


def toggle():
    with db.transaction():
        is_liked = not one("SELECT is_liked FROM products WHERE id = 1 FOR UPDATE")
        changed("UPDATE products SET is_liked = %s WHERE id = 1", is_liked)
        if is_liked:
            changed("INSERT INTO audit (event) VALUES ('like')")
    return {"liked": is_liked}


def ship():
    update = "UPDATE orders SET status = 'shipped' WHERE id = %s AND status = 'paid'"
    return 200 if changed(update, ORDER) else 409


def refund():
    if one("SELECT status FROM orders WHERE id = %s", ORDER) != "paid":
        return REFUSALS["flag"]
    changed("UPDATE orders SET status = 'refunded' WHERE id = %s", ORDER)
    return SUCCESS


def plan(kind):
    """A shift and a holiday exclude each other. Neither is read by a key."""
    is_holiday = kind == "holiday"
    if one("SELECT day FROM shifts WHERE day > 6 AND is_holiday <> %s", is_holiday):
        changed("INSERT INTO audit (event) VALUES ('clash')")
    else:
        changed("INSERT INTO shifts VALUES (7, %s)", is_holiday)
    return 200


def number(kind):
    """Both kinds share one series of numbers, which look like generated ids, but not one lock."""
    with db.transaction():
        one("SELECT pg_advisory_xact_lock(hashtext(%s))", kind)
        last = one("SELECT coalesce(max(number), 20310000) FROM documents")
        changed("INSERT INTO documents (number, kind) VALUES (%s, %s)", last + 1, kind)
    return 200


def seal():
    """The stale read comes after more steps than the graph connects, and leaves a salted hash."""
    for _ in range(760):
        one("SELECT 1 FROM carts")
    old = one("SELECT kind FROM documents WHERE id = 0")
    changed("UPDATE documents SET kind = md5(%s) WHERE id = 0", old + uuid.uuid4().hex)
    return 200


def deliver(name):
    changed("UPDATE products SET stock = stock + 1 WHERE id = %s", {"a": 1, "b": 2}[name])
    return 200


def send():
    message = str(one("INSERT INTO messages (status) VALUES ('new') RETURNING id"))
    store.lpush("queue", message)
    return message


def receipt(message):
    return 200 if changed("UPDATE messages SET status = 'read' WHERE id = %s", message) else 404


def announce(_name):
    if stock():
        urlopen(one("SELECT url FROM webhooks"), b"sold")
        changed("UPDATE products SET stock = 0 WHERE id = 1")
    return 200


def expiring():
    """A sequence, which no restore sets back, stands in for the age of a session."""
    if one("SELECT nextval('items_id_seq')") > 6:
        if not one("SELECT id FROM audit"):
            changed("INSERT INTO audit (event) VALUES ('guest')")
        return "<form>Please log in</form>"
    return restock("flag")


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


while sys.argv[1:] == ["work"]:
    job = store.brpop("queue")[1].decode()
    if one("SELECT status FROM messages WHERE id = %s", job) == "new":
        changed("UPDATE messages SET status = 'sent' WHERE id = %s", job)
HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
