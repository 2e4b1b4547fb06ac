"""Logs in, and takes the steps in its arguments: a path to post to, or a function's name."""

import os
import sys
import time
import urllib.parse
from http.client import HTTPConnection
from pathlib import Path

ADDRESS = os.environ.get("SHOP_ADDRESS") or os.environ["APP_URL"].removeprefix("http://")
FORM = {"name": f"buyer{os.environ['BUYER']}", "password": "hunter/2 correct+horse"}

connection = HTTPConnection(ADDRESS)
headers = {"Authorization": "Bearer b3arer-0f-the-client"}


def send(method, path, body=None):
    connection.request(method, path, body, headers)
    response = connection.getresponse()
    text = response.read().decode()
    assert response.status < 400 or response.status == 409, (path, response.status)
    return response, text


def post(path):
    return send("POST", path, urllib.parse.urlencode(FORM))


def await_file(name):
    while not Path(name).exists():
        time.sleep(0.02)


def login():
    response, text = post("/login")
    if cookie := response.getheader("Set-Cookie"):
        headers["Cookie"] = cookie.split(";")[0]
        Path("cookie").write_text(headers["Cookie"].removeprefix("session="))
    else:
        headers["Authorization"] = f"Bearer {text}"


def order_and_cancel():
    order = post("/orders")[1]
    post(f"/orders/{order}/cancel")


def buy_beside_poll():
    poll = HTTPConnection(ADDRESS)
    poll.request("GET", "/poll")
    await_file("polling")
    post("/buy")
    assert poll.getresponse().status == 200


def defer():
    """The work of the first request starts once the second has ended."""
    post("/defer")
    send("GET", "/")
    Path("start").touch()
    await_file("done")


def bulk(requests):
    """Every tenth request uploads 400 kB. Each has a token of its own, as with CSRF tokens."""
    for number in range(int(requests) - 1):
        headers["X-CSRF-Token"] = os.urandom(32).hex()
        if number % 10 == 0:
            send("POST", "/upload", os.urandom(400_000))
        elif number % 10 == 1:
            post("/restock")
        else:
            send("GET", "/")


def fail():
    sys.exit(f"the journey broke with {FORM} and {headers}")


def hang():
    time.sleep(3600)


login()
for step in sys.argv[1:]:
    if step.startswith("/"):
        post(step)
    else:
        name, *arguments = step.split("=")
        globals()[name](*arguments)
