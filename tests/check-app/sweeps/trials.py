"""Races with different fixes, on either database. Each start adds a line to the file $STARTS."""

import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import psycopg
import pymysql

env = os.environ
if env["DATABASE_URL"].startswith("mysql"):
    db = pymysql.connect(
        host=env["DB_HOST"],
        port=int(env["DB_PORT"]),
        user=env["DB_USERNAME"],
        password=env["DB_PASSWORD"],
        database=env["DB_NAME"],
    )
else:
    db = psycopg.connect(env["DATABASE_URL"], prepare_threshold=0)
cursor = db.cursor()


def book():
    cursor.execute("SELECT count(*) FROM bookings WHERE day > %s", [0])
    if cursor.fetchone()[0] > 0:
        return 409
    cursor.execute("INSERT INTO bookings VALUES (1)")
    return 204


def count():
    cursor.execute("SELECT n FROM counters WHERE id = %s", [1])
    cursor.execute("UPDATE counters SET n = %s WHERE id = 1", [cursor.fetchone()[0] + 1])
    return 204


def join():
    cursor.execute("CREATE TABLE IF NOT EXISTS members (team int)")
    db.commit()
    cursor.execute("SELECT 1 FROM members WHERE team = 1")
    if not cursor.fetchone():
        cursor.execute("INSERT INTO members VALUES (1)")
    return 204


def append():
    cursor.execute("SELECT place FROM cards WHERE deck = 1 ORDER BY place DESC LIMIT 1")
    cursor.execute("INSERT INTO cards VALUES (1, %s)", [(cursor.fetchone() or [0])[0] + 1])
    return 204


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        try:
            status = globals()[self.path[1:]]()
            db.commit()
        except (psycopg.Error, pymysql.Error):
            db.rollback()
            status = 409
        self.send_response(status)
        self.end_headers()


if sys.argv[1:] == ["setup"]:
    cursor.execute("CREATE TABLE members (team int)")
    cursor.execute("CREATE TABLE cards (deck int, place int)")
    cursor.execute("CREATE TABLE bookings (day int)")
    cursor.execute("CREATE TABLE counters (id int PRIMARY KEY, n int)")
    cursor.execute("INSERT INTO counters VALUES (1, 0)")
    db.commit()
else:
    with Path(env["STARTS"]).open("a") as starts:
        print(os.getpid(), file=starts)
    HTTPServer(("127.0.0.1", int(env["PORT"])), Handler).serve_forever()
