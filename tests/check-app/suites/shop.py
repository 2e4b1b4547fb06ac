"""A shop on either database, and a test suite that manages that database.

`shop.py serve` is the application, and `shop.py STEP...` the suite. A step is a function below:
with a slash before its name it runs as a request, and otherwise directly.
"""

import os
import subprocess
import sys
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, HTTPServer
from itertools import cycle
from threading import Timer
from urllib.request import urlopen

IS_MYSQL = os.environ["DB_CONNECTION"] == "mysql"
NAME = os.environ["DB_NAME"]
ID = "id int AUTO_INCREMENT PRIMARY KEY" if IS_MYSQL else "id serial PRIMARY KEY"


def sql(*statements, database=NAME):
    """Returns the rows of the last statement."""
    login = {key: os.environ[f"DB_{key.upper()}"] for key in ("host", "user", "password")}
    login |= {"port": int(os.environ["DB_PORT"]), "autocommit": True}
    if IS_MYSQL:
        import pymysql

        connection = pymysql.connect(database=database, ssl_disabled=True, **login)
    else:
        import psycopg

        connection = psycopg.connect(dbname=database or "postgres", **login)
    with connection, connection.cursor() as cursor:
        for statement in statements:
            cursor.execute(statement)
        return cursor.description and cursor.fetchall()


def connect():
    sql("SELECT 1")


def migrate():
    sql(
        f"CREATE TABLE products ({ID}, stock int, likes int DEFAULT 0)",
        f"CREATE TABLE orders ({ID}, product int,"
        " FOREIGN KEY (product) REFERENCES products (id) ON DELETE CASCADE)",
        "CREATE TABLE notes (text text)",
        "CREATE VIEW offers AS SELECT id FROM products",
    )


def rename_column():
    sql("ALTER TABLE products RENAME COLUMN likes TO stars", "UPDATE products SET stars = 1")


def drop_tables():
    sql("DROP VIEW offers", "DROP TABLE notes, orders, products")


def recreate_database():
    sql(f"DROP DATABASE {NAME}", f"CREATE DATABASE {NAME}", database=None)


def dump():
    command = "mariadb-dump -h$DB_HOST -P$DB_PORT -u$DB_USER $DB_NAME" if IS_MYSQL else "pg_dump"
    subprocess.run(f"{command} >dump.sql && ! grep locklab_undo dump.sql", shell=True, check=True)


def load_dump():
    command = "mariadb -u$DB_USER $DB_NAME" if IS_MYSQL else "psql -Xq -v ON_ERROR_STOP=1"
    subprocess.run(f"{command} <dump.sql", shell=True, check=True)


def seed():
    sql("INSERT INTO products (stock) VALUES (5)", "INSERT INTO orders (product) VALUES (1), (1)")


def seed_without_triggers():
    """As the fixtures of Rails do."""
    sql("ALTER TABLE products DISABLE TRIGGER ALL")
    seed()
    sql("ALTER TABLE products ENABLE TRIGGER ALL")


def seed_under_table_lock():
    """As the output of mysqldump does."""
    sql("LOCK TABLES products WRITE", "INSERT INTO products VALUES (1, 7, 0)", "UNLOCK TABLES")


def seed_many():
    digits = " UNION ".join(f"SELECT {digit}" for digit in range(60))
    sql(f"INSERT INTO orders (product) WITH d AS ({digits}) SELECT 1 FROM d a, d b, d c")


def truncate():
    if IS_MYSQL:
        sql("SET foreign_key_checks = 0", "TRUNCATE orders", "TRUNCATE products")
    else:
        sql("TRUNCATE orders, products RESTART IDENTITY")


def truncate_dynamically():
    sql(
        "SET foreign_key_checks = 0, @sql = CONCAT('TRUNCATE ', 'products')",
        "PREPARE cleanup FROM @sql",
        "EXECUTE cleanup",
    )


def empty_every_table():
    """As Respawn does, in every schema. It keeps the sequences, so the seed names its id."""
    tables = sql(
        "SELECT table_schema, table_name FROM information_schema.tables"
        " WHERE table_type = 'BASE TABLE' AND table_schema NOT IN"
        " ('pg_catalog', 'information_schema', 'mysql', 'sys', 'performance_schema')"
        " ORDER BY table_name DESC"
    )
    sql(*(f"DELETE FROM {schema}.{table}" for schema, table in tables))
    sql("INSERT INTO products VALUES (1, 7, 0)")


def end_other_sessions():
    if IS_MYSQL:
        query = f"SELECT id FROM information_schema.processlist WHERE db = '{NAME}'"
        for [session] in sql(query, database=None):
            # It may have just ended.
            with suppress(Exception):
                sql(f"KILL {session}", database=None)
    else:
        query = f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{NAME}'"
        sql(query, database=None)


def create_routines():
    sql(
        "CREATE MATERIALIZED VIEW sales AS SELECT count(*) FROM orders",
        "CREATE FUNCTION tally() RETURNS void LANGUAGE sql AS 'REFRESH MATERIALIZED VIEW sales'",
        "CREATE FUNCTION on_note() RETURNS trigger LANGUAGE plpgsql"
        " AS 'BEGIN PERFORM tally(); RETURN NULL; END'",
        "CREATE TRIGGER on_note AFTER INSERT ON notes EXECUTE FUNCTION on_note()",
    )


def note():
    sql("INSERT INTO notes VALUES ('sold')")


def add(column, amount):
    [[value]] = sql(f"SELECT {column} FROM products WHERE id = 1")
    sql(f"UPDATE products SET {column} = {value + amount} WHERE id = 1")


def buy():
    add("stock", -1)
    sql("INSERT INTO orders (product) SELECT id FROM offers")


def create_sequence():
    sql("CREATE OR REPLACE SEQUENCE ids START WITH 10 NOCACHE")


def order_from_sequence():
    sql("INSERT INTO orders SELECT NEXTVAL(ids), 1 FROM seq_1_to_200")


def buy_from_sequence():
    add("stock", -1)
    sql("INSERT INTO orders VALUES (NEXTVAL(ids), 1)")


def buy_while_few_are_sold():
    if sql("SELECT * FROM sales") == [(2,)]:
        buy()


def reset():
    sql("DELETE FROM orders", "DELETE FROM products", "INSERT INTO products VALUES (1, 7, 0)")


def replace_notes(text):
    sql("DELETE FROM orders", "DELETE FROM notes", f"INSERT INTO notes VALUES ('{text}')")


def put_notes():
    urlopen(f"{os.environ['APP_URL']}/replace_notes", b"soups").close()


def add_stock():
    sql("UPDATE products SET stock = stock + 1")


def import_scan():
    sql("INSERT INTO notes VALUES (repeat('a', 17 << 20))")
    like()


def like():
    add("likes", 1)


def star():
    add("stars", 1)


expiring_caches = cycle(["id", "stock", "likes"])


def restock():
    """Renews another cache each time, and has work after its response that changes nothing."""
    sql(f"SELECT {next(expiring_caches)} FROM products", "UPDATE products SET stock = stock + 1")
    Timer(0.05, sql, ["UPDATE orders SET product = 1"]).start()


def order_by_fixed_id():
    sql("INSERT INTO products (stock) VALUES (1)", "INSERT INTO orders (product) VALUES (2)")


def create_folder():
    os.mkdir("invoices")
    note()


def upload_eight():
    for route in "abcdefgh":
        urlopen(f"{os.environ['APP_URL']}/{route}/store", route.encode() * (40 << 20)).close()


def store(text):
    sql(f"INSERT INTO notes VALUES ('{text}')")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        status = 500
        try:
            body = self.rfile.read(int(self.headers["Content-Length"])).decode()
            globals()[self.path.rsplit("/")[-1]](*body.split())
            status = 204
        finally:
            self.send_response(status)
            self.end_headers()


def serve():
    HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()


for step in sys.argv[1:]:
    if step.startswith("/"):
        urlopen(os.environ["APP_URL"] + step, b"").close()
    else:
        globals()[step]()
