"""Stores the secrets of a request in a row that it loses an update of, and in a session."""

import base64
import json
import os
import re
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        [key] = re.findall('apiKey: "(.*?)"', body["query"])
        print("received", key, body["smtp_password"], flush=True)
        url = os.environ["DATABASE_URL"]
        with psycopg.connect(url, autocommit=True, cursor_factory=psycopg.ClientCursor) as db:
            [(version, _)] = db.execute("SELECT version, mailer FROM admin").fetchall()
            db.execute(
                "UPDATE admin SET version = %s, password = %s, mailer = %s",
                [version + 1, body["password"], f"{body['smtp_password']} {key}"],
            )
            if version == 0:
                session = base64.b64encode(b"user=ann;remember=5Vb8Nc3Xs6;language=en;theme=dark")
                db.execute(
                    "INSERT INTO admin_log VALUES (%s, %s)", [f"changed it to {key}", session.decode()]
                )
                urllib.request.urlopen(f"{os.environ['STUB_URL']}/hooks", b"client_secret=9Tk4Pm1Qw7")
        self.send_response(204)
        self.end_headers()


HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
