"""Two lost updates of one row, whose key is a UUID. The argument names the driver."""

import asyncio
import importlib
import os
import sys
import uuid
from http.server import BaseHTTPRequestHandler, HTTPServer

URL = os.environ["DATABASE_URL"]
KEY = uuid.UUID("3f0c2a9e-6d1b-4c57-9a10-5b7e8d2c4f61")
IS_MYSQL = URL.startswith("mysql")
name = sys.argv[1].replace("setup", "pymysql" if IS_MYSQL else "psycopg")
driver = importlib.import_module(name)
run = asyncio.new_event_loop().run_until_complete

if name == "asyncpg":
    db = run(driver.connect(URL))
elif IS_MYSQL:
    login = {key: os.environ[f"DB_{key.upper()}"] for key in ["host", "user", "password"]}
    port, database = int(os.environ["DB_PORT"]), os.environ["DB_NAME"]
    db = driver.connect(**login, port=port, database=database, autocommit=True)
else:
    db = driver.connect(URL)
    db.autocommit = True
if name == "psycopg2":
    importlib.import_module("psycopg2.extras").register_uuid()


def execute(query):
    if name == "asyncpg":
        return run(db.fetchval(query.replace("%s", "$1"), KEY))
    cursor = db.cursor()
    cursor.execute(query, [KEY.bytes if IS_MYSQL else KEY])
    return cursor.description and cursor.fetchone()[0]


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        n = execute("SELECT n FROM counters WHERE id = %s")
        execute(f"UPDATE counters SET n = {n + 1 if self.path == '/add' else 2 * n} WHERE id = %s")
        self.send_response(204)
        self.end_headers()


if sys.argv[1] == "setup":
    key_type = "BINARY(16)" if IS_MYSQL else "uuid"
    db.cursor().execute(f"CREATE TABLE counters (id {key_type} PRIMARY KEY, n int)")
    execute("INSERT INTO counters VALUES (%s, 5)")
    sys.exit()
HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
