"""Races that are easy to name or to explain wrongly.

The last word of a GraphQL document, or else of the path, selects the handler.
"""

import os
import re
import smtplib
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from psycopg import Connection, connect
from psycopg.errors import UniqueViolation


def one(db: Connection, query: str) -> Any:
    row = db.execute(query).fetchone()
    return row and row[0]


def register(db: Connection) -> int:
    if one(db, "SELECT 1 FROM users WHERE name = 'ann'"):
        return 400
    db.execute("INSERT INTO users VALUES ('ann')")
    return 201


def send(db: Connection) -> int:
    """The session guards the email. The race in `register` comes after it."""
    if one(db, "SELECT vars FROM session WHERE id = 1") == "draft":
        with smtplib.SMTP("127.0.0.1", int(os.environ["STUB_SMTP_PORT"]), "localhost") as mail:
            mail.sendmail("a@example.test", "b@example.test", "Subject: Hello\r\n\r\nHello.")
        with suppress(UniqueViolation):
            register(db)
        db.execute("UPDATE session SET vars = 'sent' WHERE id = 1")
    return 200


def invoice(db: Connection) -> int:
    """The retry only takes the next number, and does not repeat the check."""
    with db.transaction():
        if one(db, "SELECT 1 FROM invoices WHERE order_id = 1"):
            return 400
        for _ in range(3):
            number = one(db, "SELECT coalesce(max(number), 0) + 1 FROM invoices")
            with suppress(UniqueViolation), db.transaction():
                db.execute("INSERT INTO invoices (order_id, number) VALUES (1, %s)", [number])
                return 201
    return 400


def shelve(db: Connection) -> int:
    if one(db, "SELECT is_closed FROM shelves WHERE id = 1"):
        return 404
    db.execute("UPDATE books SET shelf = 1 WHERE title = 'Emma'")
    return 200


def close(db: Connection) -> int:
    db.execute("DELETE FROM books WHERE shelf = 1")
    db.execute("UPDATE shelves SET is_closed = true WHERE id = 1")
    return 200


def reward(db: Connection) -> int:
    """The first insert changes no row in any run."""
    with db.transaction():
        if one(db, "SELECT total FROM counters WHERE name = 'likes'"):
            return 409
        db.execute("INSERT INTO counters VALUES ('likes', 0, 0) ON CONFLICT DO NOTHING")
        db.execute("INSERT INTO invoices (order_id) VALUES (2)")
    return 200


def like(db: Connection) -> int:
    """The first like has a statement that the later ones lack."""
    total = one(db, "SELECT total FROM counters WHERE name = 'likes'")
    db.execute("UPDATE counters SET total = %s WHERE name = 'likes'", [total + 1])
    if not total:
        db.execute("DELETE FROM invoices WHERE order_id = 2")
    return 200


def touch(db: Connection) -> int:
    touched = one(db, "SELECT touched FROM counters WHERE name = 'likes'")
    db.execute("UPDATE counters SET touched = %s WHERE name = 'likes'", [touched + 1])
    return 200


def set_closed(db: Connection, is_closed: bool) -> int:
    """No write depends on a read."""
    one(db, "SELECT is_closed FROM shelves WHERE id = 1")
    one(db, "SELECT shelf FROM books WHERE title = 'Emma'")
    db.execute("UPDATE books SET shelf = %s WHERE title = 'Emma'", [3 if is_closed else 4])
    db.execute("UPDATE shelves SET is_closed = %s WHERE id = 1", [is_closed])
    return 200


def disable(db: Connection) -> int:
    return set_closed(db, True)


def enable(db: Connection) -> int:
    return set_closed(db, False)


def discard(db: Connection) -> int:
    """The check reads the counter, and the `DELETE` of no row decides nothing."""
    if one(db, "SELECT touched FROM counters"):
        return 404
    with db.transaction():
        db.execute("DELETE FROM books WHERE title = 'Emma'")
        db.execute("UPDATE counters SET touched = touched + 1 WHERE name = 'likes'")
        db.execute("INSERT INTO invoices (order_id) VALUES (3)")
    return 200


def move(db: Connection) -> int:
    """The update needs the guard, although only the insert leaves a difference."""
    if one(db, "SELECT shelf FROM books WHERE title = 'Emma'") != 2:
        return 409
    db.execute("UPDATE books SET shelf = 1 WHERE title = 'Emma'")
    db.execute("INSERT INTO invoices (order_id) VALUES (4)")
    one(db, "SELECT count(*) FROM invoices WHERE order_id = 4")
    return 200


def shift(db: Connection) -> int:
    with db.transaction():
        db.execute("UPDATE counters SET total = total + 1 WHERE name = 'likes'")
        db.execute("UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'")
    return 200


def shift_all(db: Connection) -> int:
    """No value shows that it locks the rows of `shift`."""
    with db.transaction():
        db.execute("UPDATE books SET shelf = shelf + 1 WHERE title LIKE 'E%'")
        db.execute("UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'")
    return 200


def add_book(db: Connection) -> int:
    if ("Persuasion",) in db.execute("SELECT title FROM books").fetchall():
        return 400
    db.execute("INSERT INTO books VALUES ('Persuasion', 2)")
    return 201


def recount(db: Connection) -> int:
    """It saves the whole row, as an ORM does. The total comes from the second read."""
    touched = one(db, "SELECT touched, total FROM counters WHERE name = 'likes'")
    db.execute("INSERT INTO invoices (order_id) VALUES (5)")
    total = one(db, "SELECT count(*) FROM invoices WHERE order_id = 5")
    db.execute(
        "UPDATE counters SET total = %s, touched = %s WHERE name = 'likes'", [total, touched]
    )
    return 200


def reset_total(db: Connection) -> int:
    """It writes `touched` back, and its read cannot take a plain `FOR UPDATE`."""
    touched = one(db, "SELECT touched FROM counters LEFT JOIN users USING (name)")
    db.execute("UPDATE counters SET total = 9, touched = %s WHERE name = 'likes'", [touched])
    return 200


def sync(db: Connection) -> int:
    one(db, "SELECT ensure_invoice(6)")
    return 200


def export(db: Connection) -> int:
    """It has the race of `sync`, which is inside the routine."""
    one(db, "SELECT ensure_invoice(7) AS id")
    return 200


def summarize(db: Connection) -> str:
    """Any write between the two reads tears the reply."""
    db.execute("UPDATE counters SET touched = touched + 1 WHERE name = 'likes'")
    total = one(db, "SELECT total FROM counters WHERE name = 'likes'")
    return f"{total} {one(db, 'SELECT shelf FROM books')}"


def relocate(db: Connection) -> int:
    """The list of invoices is stale too, but decides nothing."""
    shelf = one(db, "SELECT shelf FROM books WHERE title = 'Emma'")
    one(db, "SELECT id FROM invoices WHERE order_id = 8")
    if shelf == 2:
        db.execute("UPDATE books SET shelf = 1 WHERE title = 'Emma'")
        db.execute("INSERT INTO invoices (order_id) VALUES (8)")
    return 200


def add_line(db: Connection) -> int:
    """One at a time, the second request finds its invoice through the session."""
    invoice = one(db, "SELECT vars FROM session WHERE id = 1")
    if invoice == "draft":
        invoice = one(db, "SELECT id FROM invoices WHERE order_id = 9")
        invoice = invoice or one(db, "INSERT INTO invoices (order_id) VALUES (9) RETURNING id")
        db.execute("UPDATE session SET vars = %s WHERE id = 1", [invoice])
    one(db, "SELECT count(*) FROM invoices")
    return 200


def double(db: Connection) -> int:
    """It writes what it has read, but the read has computed that."""
    touched = one(db, "SELECT 2 * touched + 1 AS touched FROM counters WHERE name = 'likes'")
    db.execute("UPDATE counters SET total = 9, touched = %s WHERE name = 'likes'", [touched])
    return 200


def watch(db: Connection) -> int:
    """The list is stale too, but the count would still stop the insert."""
    numbers = db.execute("SELECT number FROM invoices WHERE order_id = 5").fetchall()
    count = "SELECT count(*) FROM invoices WHERE order_id = 5 AND number IS NULL"
    if (None,) not in numbers and not one(db, count):
        db.execute("INSERT INTO invoices (order_id, number) VALUES (5, NULL)")
    return 200


def watch_by_list(db: Connection) -> int:
    """An order may have many invoices, so a unique key on the condition would be wrong."""
    if (None,) not in db.execute("SELECT number FROM invoices WHERE order_id = 5").fetchall():
        db.execute("INSERT INTO invoices (order_id, number) VALUES (5, NULL)")
    return 200


def iterate(db: Connection) -> int:
    one(db, "SELECT shelf FROM books")
    with db.transaction(), db.cursor("books") as cursor:
        for _ in cursor.execute("SELECT title FROM books WHERE shelf = 2").fetchall():
            db.execute("UPDATE counters SET total = total + 1")
        db.execute("UPDATE books SET shelf = 1")
    return 200


def log_and_register(db: Connection) -> int:
    """Every order leaves the invoice, so a transaction would fix nothing."""
    db.execute("INSERT INTO invoices (order_id) VALUES (6)")
    register(db)
    return 200


def rename(db: Connection) -> int:
    """A correct get-or-create lies between the stale read and its write."""
    total = one(db, "SELECT total FROM counters WHERE name = 'likes'")
    with suppress(UniqueViolation):
        register(db)
    db.execute("UPDATE counters SET total = %s WHERE name = 'likes'", [total + 1])
    return 200


def vote(db: Connection) -> int:
    """The counter is stale too, but only the sum decides."""
    one(db, "SELECT * FROM counters")
    with db.transaction():
        if one(db, "SELECT sum(order_id) FROM invoices"):
            return 422
        db.execute("INSERT INTO invoices (order_id) VALUES (7)")
        db.execute("UPDATE counters SET total = total + 1")
    return 201


def lend(db: Connection) -> int:
    return 201 if db.execute("INSERT INTO loans (shelf) SELECT id FROM shelves").rowcount else 404


def cascade(db: Connection) -> int:
    """It misses a new loan, which the commit notices."""
    loans = db.execute("SELECT id FROM loans WHERE shelf = 1").fetchall()
    with db.transaction():
        db.execute("UPDATE loans SET shelf = NULL WHERE shelf = 9")
        for loan in loans:
            db.execute("DELETE FROM loans WHERE id = %s", loan)
        db.execute("DELETE FROM shelves WHERE id = 1")
    return 200


def show_after_touch(db: Connection) -> str:
    """Only the reply is stale: nothing is lost."""
    total = one(db, "SELECT total, touched FROM counters")
    db.execute("UPDATE counters SET total = total + 1, touched = 1")
    return str(total)


def deposit(db: Connection) -> int:
    with db.transaction():
        db.execute("UPDATE counters SET total = %s", [one(db, "SELECT total FROM counters") + 5])
    return 200


def withdraw(db: Connection) -> int:
    """It has the statements of `deposit`, but needs a fix of its own."""
    with db.transaction():
        db.execute("UPDATE counters SET total = %s", [one(db, "SELECT total FROM counters") - 2])
    return 200


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        name = re.findall(r"\w+", body if self.path == "/graphql" else self.path)[-1]
        with connect(os.environ["DATABASE_URL"], autocommit=True) as db:
            result = globals()[name](db)
        status, text = (200, result) if isinstance(result, str) else (result, "")
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
