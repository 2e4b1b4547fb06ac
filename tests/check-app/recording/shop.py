"""A shop to record. SESSIONS says where it keeps its sessions."""

import base64
import email
import hashlib
import hmac
import json
import os
import secrets
import sys
import threading
import time
import traceback
import urllib.parse
import urllib.request
from contextlib import closing, contextmanager
from http.cookies import SimpleCookie
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

SCHEMA = """
CREATE TABLE products (id int PRIMARY KEY, stock int);
CREATE TABLE users (name varchar(20) PRIMARY KEY, reserved int);
CREATE TABLE sessions (token varchar(64) PRIMARY KEY, name varchar(20));
CREATE TABLE orders (id serial PRIMARY KEY, name varchar(20));
CREATE TABLE order_lines (order_id {id}, units int,
    FOREIGN KEY (order_id) REFERENCES orders (id) ON DELETE CASCADE);
CREATE TABLE counters (name varchar(20) PRIMARY KEY, value int);
CREATE TABLE audit (id serial PRIMARY KEY, password text, cookie text, header text);
CREATE TABLE uploads (name varchar(64) PRIMARY KEY, size int);
INSERT INTO products VALUES (1, 5), (2, 1);
INSERT INTO users VALUES ('buyer1', 0), ('buyer2', 0);
INSERT INTO counters VALUES ('mails', 0), ('likes', 0), ('stalls', 0), ('removals', 0)"""
PAGE = """<!doctype html><title>Shop</title><link rel="stylesheet" href="/shop.css">
<p id="events"></p><p id="socket"></p>
<form method="post" action="/order" enctype="multipart/form-data">
<input type="hidden" name="csrf" value="{csrf}"><input type="file" name="design">
<button>Order</button></form><p>{stock} in stock</p>
<script>
const show = (id) => (event) => document.getElementById(id).textContent = event.data;
new EventSource("/events").onmessage = show("events");
new WebSocket(`ws://${{location.host}}/socket`).onmessage = show("socket");
</script>"""
LOGIN_PAGE = """<!doctype html><title>Login</title><form method="post" action="/login">
<input name="name"><input name="password" type="password"><button>Log in</button></form>"""
LIKE = {
    "parameters": [
        {"name": "n", "in": "query", "required": True, "schema": {"enum": ["1", "2"]}},
    ],
    "responses": {"200": {"description": "Counted"}},
}
OPENAPI = {
    "openapi": "3.0.3",
    "info": {"title": "Shop", "version": "1"},
    "paths": {"/like": {"post": LIKE}},
}
IS_MYSQL = os.environ["DB_CONNECTION"] == "mysql"
SESSIONS = os.environ.get("SESSIONS", "database")
MEDIA = Path("media")
# A scenario fixes the race by editing this line.
LOCK = ""

memory = {}
sold = threading.Event()
local = threading.local()


def connect():
    if not IS_MYSQL:
        import psycopg

        return psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
    import pymysql

    names = {"host": "HOST", "user": "USER", "password": "PASSWORD", "database": "NAME"}
    login = {key: os.environ[f"DB_{name}"] for key, name in names.items()}
    return pymysql.connect(port=int(os.environ["DB_PORT"]), autocommit=True, **login)


def cache():
    import redis

    return redis.from_url(os.environ["REDIS_URL"], decode_responses=True, socket_timeout=None)


def sql(statement, *values):
    """Returns the first value of the result, if there is one."""
    if not hasattr(local, "db"):
        local.db = connect()
    with closing(local.db.cursor()) as cursor:
        cursor.execute(statement, values or None)
        return ((cursor.description and cursor.fetchone()) or [None])[0]


@contextmanager
def transaction():
    sql("BEGIN")
    try:
        yield
    except BaseException:
        sql("ROLLBACK")
        raise
    sql("COMMIT")


def count(name):
    value = sql("SELECT value FROM counters WHERE name = %s", name)
    sql("UPDATE counters SET value = %s WHERE name = %s", value + 1, name)


def announce(pending):
    while not pending.read_text():
        time.sleep(0.02)
    sql("INSERT INTO audit (header) VALUES ('announced')")
    sql("UPDATE counters SET value = value + 1")
    pending.unlink()


def encode(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def signed(text):
    return f"{text}.{encode(hmac.digest(b'key', text.encode(), 'sha256'))}"


def open_session(name):
    token = secrets.token_hex(16)
    claims = encode(json.dumps({"sub": name, "jti": token, "exp": time.time() + 3600}).encode())
    match SESSIONS:
        case "database":
            sql("INSERT INTO sessions VALUES (%s, %s)", token, name)
        case "redis":
            cache().set(f"session:{token}", name, ex=3600)
        case "memory":
            memory[token] = name
        case "cookie":
            return signed(claims)
        case "jwt":
            return signed(encode(b'{"alg":"HS256","typ":"JWT"}') + f".{claims}")
    return token


def find_user(token):
    match SESSIONS:
        case "database":
            return sql("SELECT name FROM sessions WHERE token = %s", token)
        case "redis":
            return cache().get(f"session:{token}")
        case "memory":
            return memory.get(token)
    text = token.rpartition(".")[0]
    if signed(text) != token:
        return None
    claims = json.loads(base64.urlsafe_b64decode(text.split(".")[-1] + "=="))
    return claims["sub"] if claims["exp"] > time.time() else None


class Shop(BaseHTTPRequestHandler):
    """`POST /orders/1/cancel` calls `post_cancel("1")`."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def dispatch(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        *parents, name = urllib.parse.urlsplit(self.path).path.split("/")
        handler = getattr(self, f"{self.command.lower()}_{name.replace('.', '_')}", None)
        cookie = SimpleCookie(self.headers.get("Cookie", "")).get("session")
        bearer = self.headers.get("Authorization", "").removeprefix("Bearer ")
        self.token = bearer if SESSIONS == "jwt" else cookie and cookie.value
        try:
            if handler is None:
                return self.reply(404)
            self.user = self.token and find_user(self.token)
            if self.command == "POST" and not self.user and name not in ("login", "like"):
                return self.reply(401)
            if status := handler(*parents[2:]):
                self.reply(status)
        except Exception:  # noqa: BLE001
            traceback.print_exc()
            self.reply(500)

    def __getattr__(self, name):
        if name.startswith("do_"):
            return self.dispatch
        raise AttributeError(name)

    def finish(self):
        if db := local.__dict__.pop("db", None):
            db.close()
        super().finish()

    def log_message(self, *_):
        pass

    def head(self, status, headers):
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()

    def reply(self, status, text="", **headers):
        self.head(status, {"Content_Length": len(text), "Content_Type": "text/html", **headers})
        self.wfile.write(text.encode())

    def form(self):
        return dict(urllib.parse.parse_qsl(self.body.decode()))

    def keep_open(self, data):
        self.wfile.write(data)
        self.close_connection = True
        self.rfile.read()

    def get_(self):
        if not self.user:
            return self.reply(200, LOGIN_PAGE)
        stock = sql("SELECT stock FROM products WHERE id = 1")
        self.reply(200, PAGE.format(csrf=self.csrf_token(), stock=stock))

    def csrf_token(self):
        return signed(self.token)[-32:]

    def get_shop_css(self):
        self.reply(200, "p { margin: 1em }", Content_Type="text/css")

    def get_openapi_json(self):
        self.reply(200, json.dumps(OPENAPI), Content_Type="application/json")

    def get_events(self):
        self.head(200, {"Content_Type": "text/event-stream"})
        self.keep_open(b"data: stream open\n\n")

    def get_socket(self):
        key = self.headers["Sec-WebSocket-Key"] + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
        accept = base64.b64encode(hashlib.sha1(key.encode()).digest()).decode()
        headers = {"Upgrade": "websocket", "Connection": "Upgrade", "Sec_WebSocket_Accept": accept}
        self.head(101, headers)
        self.keep_open(b"\x81\x0bsocket open")

    def get_poll(self):
        Path("polling").touch()
        sold.wait()
        return 200

    def post_login(self):
        token = open_session(self.form()["name"])
        if SESSIONS == "jwt":
            return self.reply(200, token)
        self.reply(303, Location="/", Set_Cookie=f"session={token}; HttpOnly")

    def post_buy(self):
        with transaction():
            stock = sql(f"SELECT stock FROM products WHERE id = 1{LOCK}")
            sql("UPDATE products SET stock = %s WHERE id = 1", stock - 1)
            sql("INSERT INTO orders (name) VALUES (%s)", self.user)
        sold.set()
        return 201

    def post_order(self):
        head = f"Content-Type: {self.headers['Content-Type']}\r\n\r\n".encode()
        csrf, design = email.message_from_bytes(head + self.body).get_payload()
        is_same_origin = self.headers["Origin"] == os.environ["APP_URL"]
        if csrf.get_payload() != self.csrf_token() or not is_same_origin:
            return 403
        if design.get_payload(decode=True) != bytes(range(256)) * 400:
            return 422
        self.post_buy()
        self.reply(303, Location="/")

    def post_orders(self):
        with transaction():
            sql("INSERT INTO orders (name) VALUES (%s)", self.user)
            order = sql("SELECT last_insert_id()" if IS_MYSQL else "SELECT lastval()")
            sql("INSERT INTO order_lines VALUES (%s, 2)", order)
        self.reply(201, str(order))

    def post_cancel(self, order):
        units = sql("SELECT units FROM order_lines WHERE order_id = %s", int(order))
        if units is None:
            return 404
        sql("DELETE FROM orders WHERE id = %s", int(order))
        sql("UPDATE products SET stock = stock + %s WHERE id = 1", units)
        return 200

    def post_restock(self):
        sql("UPDATE products SET stock = stock + 10 WHERE id = 1")
        return 200

    def post_take(self):
        """Safe against itself, but its lock does not keep a restock out."""
        with transaction():
            sql("SELECT name FROM users WHERE name = %s FOR UPDATE", self.user)
            stock = sql("SELECT stock FROM products WHERE id = 1")
            sql("UPDATE products SET stock = %s WHERE id = 1", stock - 1)
        return 200

    def post_reserve(self):
        """Safe against a double click, but not against another buyer."""
        with transaction():
            sql("SELECT name FROM users WHERE name = %s FOR UPDATE", self.user)
            if sql("SELECT stock FROM products WHERE id = 2") < 1:
                return 409
            sql("UPDATE products SET stock = stock - 1 WHERE id = 2")
            sql("UPDATE users SET reserved = reserved + 1 WHERE name = %s", self.user)
        return 200

    def post_like(self):
        count("likes")
        return 200

    def post_mail(self):
        cache().rpush("jobs", "mails")
        return 202

    def post_later(self):
        self.reply(202, Connection="close")
        time.sleep(0.6)
        count("mails")

    def post_defer(self):
        self.reply(200, Connection="close")
        while not Path("start").exists():
            time.sleep(0.02)
        count("mails")
        Path("done").touch()

    def post_announce(self):
        """Leaves work that runs only when the other process gets a request, however long that takes."""
        own = Path(f"pending-{os.getpid()}")
        for other in set(Path().glob("pending-*")) - {own}:
            other.write_text("start")
            deadline = time.monotonic() + 1
            while other.exists() and time.monotonic() < deadline:
                time.sleep(0.02)
        stock = sql("SELECT stock FROM products WHERE id = 1")
        sql("UPDATE products SET stock = %s WHERE id = 1", stock + 1)
        if not own.exists():
            own.touch()
            threading.Thread(target=announce, args=[own], daemon=True).start()
        return 200

    def post_hang(self):
        threading.Event().wait()

    def post_checkout(self):
        url, headers = f"{os.environ['APP_URL']}/buy", {"Cookie": self.headers["Cookie"]}
        with urllib.request.urlopen(urllib.request.Request(url, b"", headers)) as response:
            return response.status

    def post_stall(self):
        """Hangs in the first schedule that interleaves it, so that the sweep cannot end."""
        before = sql("SELECT value FROM counters WHERE name = 'stalls'")
        after = sql("UPDATE counters SET value = value + 1 WHERE name = 'stalls' RETURNING value")
        if after != before + 1:
            Path("stalled").touch()
            threading.Event().wait()
        return 200

    def post_remove(self):
        """Succeeds only with the files that it had in the recording."""
        if sorted(os.listdir(MEDIA)) != ["new.txt", "old.txt"]:
            return 404
        count("removals")
        (MEDIA / "old.txt").unlink(missing_ok=True)
        return 200

    def post_add(self):
        (MEDIA / "new.txt").write_text("new")
        return 201

    def post_upload(self):
        name = secrets.token_hex(16)
        (MEDIA / name).write_bytes(self.body)
        sql("INSERT INTO uploads VALUES (%s, %s)", name, len(self.body))
        return 201

    def post_audit(self):
        """Puts the secrets into rows, statements, an error and the log."""
        values = self.form()["password"], self.token, self.headers["Authorization"]
        print("audit", *values, file=sys.stderr)
        if sql("SELECT count(*) FROM audit WHERE password = %s", values[0]):
            return 409
        sql("INSERT INTO audit (password, cookie, header) VALUES (%s, %s, %s)", *values)
        return 201

    def post_claim(self):
        password = self.form()["password"]
        if sql("SELECT size FROM uploads WHERE name = %s", password):
            return 409
        sql("INSERT INTO uploads VALUES (%s, 1)", password)
        return 201


match sys.argv[1]:
    case "setup":
        for statement in SCHEMA.format(id="bigint unsigned" if IS_MYSQL else "int").split(";"):
            sql(statement)
    case "serve":
        ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Shop).serve_forever()
    case "work":
        queue = cache()
        while True:
            count(queue.blpop("jobs")[1])
