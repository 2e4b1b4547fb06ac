"""Handwritten locks, each with one mistake or one peculiarity: handwritten.py NAME.

Uses bare sockets, so that it needs no package and starts in a few milliseconds.
"""

import contextlib
import os
import select
import socket
import sys
import time
from collections.abc import Callable

TTL_MS = int(os.environ.get("TTL_MS", "2000"))
TOKEN = os.urandom(8).hex()
RELEASE = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end"
STREAM = None


def connect() -> socket.socket:
    connection = socket.socket()
    connection.connect((os.environ["REDIS_HOST"], int(os.environ["REDIS_PORT"])))
    return connection


def redis(*words: object) -> str | None:
    global STREAM
    if STREAM is None:
        STREAM = connect().makefile("rwb")
        redis("AUTH", os.environ["REDIS_PASSWORD"])
    arguments = "".join(f"${len(str(word))}\r\n{word}\r\n" for word in words)
    STREAM.write(f"*{len(words)}\r\n{arguments}".encode())
    STREAM.flush()
    return reply(STREAM.readline)


def reply(readline: Callable[[], bytes]) -> str | None:
    line = readline().decode().strip()
    if not line or line[0] == "-":
        raise ConnectionError(line)
    if line in ("$-1", "*-1"):
        return None
    if line[0] == "*":
        return " ".join(str(reply(readline)) for _ in range(int(line[1:])))
    return readline().decode().strip() if line[0] == "$" else line[1:]


def call(path: str, renew: Callable[[], object] | None = None) -> None:
    address, prefix = os.environ["LOCKLAB"].removeprefix("http://").split("/")
    host, port = address.split(":")
    with socket.socket() as connection:
        connection.connect((host, int(port)))
        connection.sendall(f"GET /{prefix}/{path} HTTP/1.0\r\n\r\n".encode())
        while renew and not select.select([connection], [], [], TTL_MS / 4000)[0]:
            renew()
        connection.recv(1024)


def work() -> None:
    call("read")
    call("write")


def acquire(token: str = TOKEN) -> bool:
    return redis("SET", "stock", token, "NX", "PX", TTL_MS) == "OK"


def release(token: str = TOKEN, key: str = "stock") -> None:
    redis("EVAL", RELEASE, 1, key, token)


def correct() -> None:
    if acquire():
        work()
        release()


# One mistake each.


def setnx_then_expire() -> None:
    if redis("SETNX", "stock", TOKEN) == "1":
        redis("PEXPIRE", "stock", TTL_MS)
        work()
        release()


def loser_extends() -> None:
    won = redis("SETNX", "stock", TOKEN) == "1"
    redis("PEXPIRE", "stock", TTL_MS)
    if won:
        work()
        release()


def del_without_owner() -> None:
    if acquire():
        work()
        redis("DEL", "stock")


def get_then_del() -> None:
    if acquire():
        work()
        if redis("GET", "stock") == TOKEN:
            redis("DEL", "stock")


def shared_owner() -> None:
    if acquire("locked"):
        work()
        release("locked")


def result_ignored() -> None:
    acquire()
    work()
    release()


def result_ignored_after_retries() -> None:
    for _ in range(25):
        if acquire():
            break
        time.sleep(0.1)
    work()
    release()


def fails_open() -> None:
    try:
        if not acquire():
            return
    except OSError:
        work()
        return
    work()
    release()


def fails_open_when_refused() -> None:
    global STREAM
    while True:
        try:
            if not acquire():
                return
            break
        except ConnectionRefusedError:
            work()
            return
        except OSError:
            STREAM = None
    work()
    release()


def exists_then_set() -> None:
    if redis("EXISTS", "stock") == "0":
        redis("SET", "stock", TOKEN, "PX", TTL_MS)
        work()
        release()


def loser_releases() -> None:
    if acquire():
        work()
        release()
    else:
        redis("DEL", "stock")


def releases_wrong_key() -> None:
    if acquire():
        work()
        release(key="lock:stock")


# Correct, but unusual.


def waits_forever() -> None:
    while not acquire():
        time.sleep(0.05)
    work()
    release()


def reconnects_forever() -> None:
    global STREAM
    while True:
        try:
            is_acquired = acquire()
            break
        except OSError:
            STREAM = None
            time.sleep(0.05)
    if is_acquired:
        work()
        release()


def spins() -> None:
    while not acquire():
        pass
    work()
    release()


def waits_for_message(protocol: str) -> None:
    redis("SELECT", 5)
    if not acquire():
        subscriber, password = connect(), os.environ["REDIS_PASSWORD"]
        subscriber.sendall(f"HELLO {protocol} AUTH default {password}\r\nSUBSCRIBE c\r\n".encode())
        while b"subscribe" not in subscriber.recv(4096):
            pass
        while not acquire():
            subscriber.recv(4096)
    work()
    release()
    redis("PUBLISH", "c", "released")


def watch_multi() -> None:
    if acquire():
        work()
        redis("WATCH", "stock")
        if redis("GET", "stock") == TOKEN:
            redis("MULTI")
            redis("DEL", "stock")
            redis("EXEC")


def waiters_repair_ttl() -> None:
    if redis("SETNX", "stock", TOKEN) == "1":
        redis("PEXPIRE", "stock", TTL_MS)
        work()
        release()
    elif redis("PTTL", "stock") == "-1":
        redis("PEXPIRE", "stock", TTL_MS)


def repairs_ttl_when_giving_up() -> None:
    for _ in range(8):
        if redis("SETNX", "stock", TOKEN) == "1":
            redis("PEXPIRE", "stock", TTL_MS)
            work()
            return release()
        time.sleep(0.05)
    if redis("PTTL", "stock") == "-1":
        redis("PEXPIRE", "stock", TTL_MS)


def timestamp_in_value() -> None:
    take = """local expiry = redis.call('GET', KEYS[1])
        if expiry and tonumber(expiry) > tonumber(ARGV[1]) then return 0 end
        redis.call('SET', KEYS[1], ARGV[2]) return 1"""
    now = time.time_ns() // 1000
    expiry = str(now + TTL_MS * 1000)
    if redis("EVAL", take, 1, "stock", now, expiry) == "1":
        work()
        release(expiry)


def fenced(replicated: bool = False) -> None:
    take = """if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then
        return redis.call('INCR', KEYS[2]) end"""
    if token := redis("EVAL", take, 2, "stock", "fence", TOKEN, TTL_MS):
        if not replicated or redis("WAIT", 1, 2000) != "0":
            call(f"read?token={token}")
            call("write")
        release()


def fenced_with_wait() -> None:
    fenced(replicated=True)


def renews() -> None:
    extend = """if redis.call('GET', KEYS[1]) == ARGV[1] then
        return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end"""
    if acquire():
        call("read", lambda: redis("EVAL", extend, 1, "stock", TOKEN, TTL_MS))
        call("write")
        release()


def checks_before_write() -> None:
    if acquire():
        call("read")
        if redis("GET", "stock") == TOKEN:
            call("write")
        release()


# Workers that cannot be checked.


def no_lock() -> None:
    work()


def no_key() -> None:
    redis("GET", "stock")
    work()


def never_writes() -> None:
    if acquire():
        call("read")


def reads_twice() -> None:
    correct()
    correct()


def http_timeout() -> None:
    if acquire():
        socket.setdefaulttimeout(0.3)
        with contextlib.suppress(TimeoutError):
            call("read")
        socket.setdefaulttimeout(None)
        call("write")
        release()


def http_timeout_after_retries() -> None:
    while not acquire():
        time.sleep(0.05)
    socket.setdefaulttimeout(1)
    with contextlib.suppress(TimeoutError):
        call("read")
    socket.setdefaulttimeout(None)
    call("write")
    release()


def never_expires() -> None:
    if redis("SETNX", "stock", TOKEN) == "1":
        work()
        redis("DEL", "stock")


def endless_script() -> None:
    acquire()
    password = os.environ["REDIS_PASSWORD"]
    other = connect()
    other.sendall(f'AUTH {password}\r\nEVAL "while true do end" 0\r\n'.encode())
    time.sleep(0.5)
    work()


def bad_token() -> None:
    acquire()
    call("read?token=abc")


def many_connections() -> None:
    connections = [connect() for _ in range(100)]
    connections[0].recv(1)


def many_keys() -> None:
    redis("EVAL", "for i = 1, 2000 do redis.call('SET', i, i) end", 0)


def send(*words: str) -> None:
    redis(*words)


def send_bytes(hexadecimal: str, repeat: str = "1") -> None:
    with connect() as connection:
        connection.sendall(bytes.fromhex(hexadecimal) * int(repeat))
        connection.recv(1024)


globals()[sys.argv[1]](*sys.argv[2:])
