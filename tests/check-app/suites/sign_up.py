"""A GraphQL sign-up whose loser is refused inside a 200, and leaves its team behind."""

import json
import os
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg


def sign_up(db):
    if db.execute("SELECT 1 FROM users WHERE name = 'ann'").fetchone():
        return False
    db.execute("INSERT INTO teams VALUES ('Personal')")
    return db.execute("INSERT INTO users VALUES ('ann') ON CONFLICT DO NOTHING").rowcount


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
            reply = {"data": {"signUp": 1}} if sign_up(db) else {"errors": [{"message": "Taken"}]}
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(reply).encode())


HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
