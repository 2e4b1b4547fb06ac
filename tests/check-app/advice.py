"""Transactions that go wrong in the database, each with the fix that Locklab advises.

Usage: advice.py setup | VARIANT [fixed]
"""

import os
import sys

import psycopg
import pymysql

IS_FIXED = sys.argv[2:] == ["fixed"]

if os.environ["DB_CONNECTION"] == "mysql":
    db = pymysql.connect(
        host=os.environ["DB_HOST"],
        port=int(os.environ["DB_PORT"]),
        user=os.environ["DB_USER"],
        password=os.environ["DB_PASSWORD"],
        database=os.environ["DB_NAME"],
    )
else:
    db = psycopg.connect(os.environ["DATABASE_URL"])
cursor = db.cursor()


def setup():
    cursor.execute("CREATE TABLE posts (id int PRIMARY KEY, likes int)")
    cursor.execute("CREATE TABLE likes (post int, FOREIGN KEY (post) REFERENCES posts (id))")
    cursor.execute("INSERT INTO posts VALUES (1, 0), (3, 9), (4, 9)")


def gap_lock():
    if IS_FIXED:
        cursor.execute("INSERT INTO posts VALUES (2, 0) ON DUPLICATE KEY UPDATE id = id")
    if not cursor.execute("SELECT id FROM posts WHERE id = 2 FOR UPDATE"):
        cursor.execute("INSERT INTO posts VALUES (2, 0)")


def lock_upgrade():
    if IS_FIXED:
        cursor.execute("SELECT id FROM posts WHERE id = 1 FOR UPDATE")
    cursor.execute("INSERT INTO likes VALUES (1)")
    cursor.execute("UPDATE posts SET likes = likes + 1 WHERE id = 1")


def replace_set():
    if IS_FIXED:
        cursor.execute("SELECT id FROM posts WHERE id = 1 FOR UPDATE")
    cursor.execute("DELETE FROM likes WHERE post = 1")
    cursor.execute("INSERT INTO likes VALUES (1)")


def guarded_order():
    buyer = int(os.environ["BUYER"])
    posts = [3, 4] if buyer == 1 or IS_FIXED else [4, 3]
    for post in posts:
        take = "UPDATE posts SET likes = likes - %s WHERE id = %s AND likes >= %s"
        cursor.execute(take, [buyer, post, buyer])


def different_keys():
    key = int(os.environ["BUYER"])
    cursor.execute("SELECT pg_advisory_xact_lock(%s)", [key])
    [likes] = cursor.execute("SELECT likes FROM posts WHERE id = 1").fetchone()
    cursor.execute("UPDATE posts SET likes = %s WHERE id = 1", [likes + 1])


def missing_retry():
    db.isolation_level = psycopg.IsolationLevel.REPEATABLE_READ
    while True:
        try:
            [likes] = cursor.execute("SELECT likes FROM posts WHERE id = 1").fetchone()
            cursor.execute("UPDATE posts SET likes = %s WHERE id = 1", [likes + 1])
            return
        except psycopg.errors.SerializationFailure:
            if not IS_FIXED:
                raise
            db.rollback()


globals()[sys.argv[1]]()
db.commit()
