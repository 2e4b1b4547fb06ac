"""A lost update whose errors are swallowed, for Gunicorn, uvicorn and Celery."""

import contextlib
import os
import sys
import threading

import psycopg

URL = os.environ["DATABASE_URL"]
assert sys.modules["sitecustomize"].IS_OWN
threading.Thread(target=lambda: threading.Event().wait(), daemon=True).start()


@contextlib.contextmanager
def logged():
    outcome = os.getpid()
    try:
        yield
    except Exception:  # noqa: BLE001
        outcome = "error"
    with open(os.environ["OUTCOMES"], "a") as log:
        print(outcome, file=log)


def bonus():
    with logged(), psycopg.connect(URL, autocommit=True) as db:
        [n] = db.execute("SELECT n FROM counters").fetchone()  # read
        db.execute("UPDATE counters SET n = %s", [n + 1])  # write


async def async_bonus():
    with logged():
        async with await psycopg.AsyncConnection.connect(URL, autocommit=True) as db:
            rows = await db.execute("SELECT n FROM counters")  # read
            [n] = await rows.fetchone()
            await db.execute("UPDATE counters SET n = %s", [n + 1])  # write


def cached_bonus():
    import redis

    cache = redis.Redis.from_url(os.environ["REDIS_URL"])
    with logged(), psycopg.connect(URL, autocommit=True) as db:
        if not cache.get("paid"):  # read
            db.execute("UPDATE counters SET n = n + 1")  # write
            cache.set("paid", 1)  # write


def wsgi(environ, start_response):
    if environ["PATH_INFO"] == "/job":
        from jobs import task

        task.delay()
    elif environ["REQUEST_METHOD"] == "POST":
        globals()[environ["PATH_INFO"][1:]]()
    start_response("200 OK", [("Content-Length", "0")])
    return []


async def asgi(scope, _receive, send):
    if scope["method"] == "POST":
        await async_bonus()
    await send({"type": "http.response.start", "status": 200})
    await send({"type": "http.response.body"})


if __name__ == "__main__":
    from wsgiref.simple_server import make_server

    make_server("127.0.0.1", int(os.environ["PORT"]), wsgi).serve_forever()
