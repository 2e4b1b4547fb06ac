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
EXTEND = """if redis.call('GET', KEYS[1]) == ARGV[1] then
    return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end"""
RENEWAL_SECONDS = 0.3
LIMIT = 3
STREAM = None
TIMEOUT_SECONDS = None


class ReplyError(ConnectionError):
    pass


def connect() -> socket.socket:
    connection = socket.socket()
    connection.settimeout(TIMEOUT_SECONDS)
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
    if not line:
        raise ConnectionError
    if line[0] == "-":
        raise ReplyError(line)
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
        while renew and not select.select([connection], [], [], RENEWAL_SECONDS)[0]:
            renew()
        connection.recv(1024)


def work(renew: Callable[[], object] | None = None) -> None:
    call("read", renew)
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


def releases_twice() -> None:
    if acquire():
        work()
        redis("DEL", "stock")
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


def no_key() -> None:
    redis("GET", "stock")
    work()


def wait_until_free() -> None:
    while redis("EXISTS", "stock") == "1":
        time.sleep(0.05)


def waiter_never_locks() -> None:
    if not acquire():
        wait_until_free()
    work()
    release()


def waiter_skips_nx() -> None:
    if not acquire():
        wait_until_free()
        redis("SET", "stock", TOKEN, "PX", TTL_MS)
    work()
    release()


def takes_over_in_three_commands() -> None:
    value = f"{time.time() + TTL_MS / 1000}:{TOKEN}"
    if redis("SETNX", "stock", value) == "0":
        old = redis("GET", "stock")
        if old is None or float(old.split(":")[0]) > time.time():
            return
        redis("DEL", "stock")
        if redis("SETNX", "stock", value) == "0":
            return
    work()
    release(value)


def deletes_keys_without_ttl() -> None:
    """PTTL is also negative if there is no key."""
    if acquire():
        work()
        release()
    elif int(redis("PTTL", "stock")) < 0:
        redis("DEL", "stock")


def loser_overwrites() -> None:
    if redis("SET", "stock", TOKEN, "GET", "PX", TTL_MS) is None:
        work()
        release()


def loser_overwrites_before_del() -> None:
    if redis("SET", "stock", f"host:{TOKEN}", "GET", "PX", TTL_MS) is None:
        work()
        redis("DEL", "stock")


def takes_over_with_getset() -> None:
    deadline = time.time_ns() // 1000 + TTL_MS * 1000
    if redis("SETNX", "stock", deadline) == "0":
        old = redis("GET", "stock")
        if old is None or int(old) > time.time_ns() // 1000:
            return
        if redis("GETSET", "stock", deadline) != old:
            return
    work()
    redis("DEL", "stock")


def ranks_by_own_clock() -> None:
    take = """redis.call('ZADD', KEYS[1], ARGV[2], ARGV[1])
        if redis.call('ZRANK', KEYS[1], ARGV[1]) > 0 then
            redis.call('ZREM', KEYS[1], ARGV[1]) return 0 end
        return redis.call('PEXPIRE', KEYS[1], ARGV[3])"""
    if redis("EVAL", take, 1, "stock", TOKEN, time.time(), TTL_MS) == "1":
        work()
        redis("ZREM", "stock", TOKEN)


def renews_in_seconds() -> None:
    extend = EXTEND.replace("PEXPIRE", "EXPIRE")
    if acquire():
        work(lambda: redis("EVAL", extend, 1, "stock", TOKEN, TTL_MS))
        release()


def keeps_connection_after_timeout() -> None:
    with connect() as connection:

        def send_line(line: str) -> bytes:
            connection.sendall(f"{line}\r\n".encode())
            return connection.recv(5)

        send_line(f"AUTH {os.environ['REDIS_PASSWORD']}")
        connection.settimeout(1)
        with contextlib.suppress(TimeoutError):
            send_line("SELECT 0")
        if send_line(f"SET stock {TOKEN} NX PX {TTL_MS}") == b"+OK\r\n":
            work()
            release()


def renews_without_owner() -> None:
    if acquire():
        work(lambda: redis("PEXPIRE", "stock", TTL_MS))
        release()


def renewal_steals() -> None:
    if acquire():
        work(lambda: redis("SET", "stock", TOKEN, "XX", "PX", TTL_MS))
        release()


def renewal_drops_ttl() -> None:
    beat = """if redis.call('GET', KEYS[1]) == ARGV[1] then
        return redis.call('SET', KEYS[1], ARGV[1]) end"""
    if acquire():
        work(lambda: redis("EVAL", beat, 1, "stock", TOKEN))
        release()


def fails_open_on_timeout() -> None:
    global TIMEOUT_SECONDS
    TIMEOUT_SECONDS = 1
    try:
        if not acquire():
            return
    except TimeoutError:
        return work()
    work()
    release()


def fails_open_on_error_reply() -> None:
    with contextlib.suppress(ReplyError):
        if not acquire():
            return
    work()
    release()


def releases_before_write() -> None:
    if acquire():
        call("read")
        release()
        call("write")


def reads_before_acquire() -> None:
    call("read")
    if acquire():
        call("write")
        release()


def token_after_acquire() -> None:
    if acquire():
        call(f"read?token={redis('INCR', 'fence')}")
        call("write")
        release()


def hash_never_expires() -> None:
    if redis("HSETNX", "locks", "getReport", TOKEN) == "1":
        work()
        redis("HDEL", "locks", "getReport")


def waiters_share_token() -> None:
    token = TOKEN
    while not acquire(token):
        token = "retry"
        time.sleep(0.05)
    work()
    release(token)


def waiter_sets_no_ttl() -> None:
    if not acquire():
        while redis("SET", "stock", TOKEN, "NX") != "OK":
            time.sleep(0.05)
    work()
    release()


# Semaphores with two permits, and one mistake each.


def set_semaphore(expire: str, free: tuple[str, ...] = ("SREM", "stock", TOKEN)) -> None:
    take = f"""if redis.call('SCARD', KEYS[1]) >= 2 then return 0 end
        redis.call('SADD', KEYS[1], ARGV[1])
        if {expire} then redis.call('PEXPIRE', KEYS[1], ARGV[2]) end
        return 1"""
    if redis("EVAL", take, 1, "stock", TOKEN, TTL_MS) == "1":
        work()
        redis(*free)


def first_holder_sets_ttl() -> None:
    set_semaphore("redis.call('PTTL', KEYS[1]) < 0")


def every_holder_sets_ttl() -> None:
    set_semaphore("true")


def releases_all_permits() -> None:
    set_semaphore("true", ("DEL", "stock"))


def reads_clock_before_waiting() -> None:
    take = """local time = redis.call('TIME')
        redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', time[1] + time[2] / 1e6)
        if redis.call('ZCARD', KEYS[1]) >= 2 then return 0 end
        redis.call('ZADD', KEYS[1], ARGV[2], ARGV[1])
        return redis.call('PEXPIRE', KEYS[1], ARGV[3])"""
    deadline = time.time() + TTL_MS / 1000
    while redis("EVAL", take, 1, "stock", TOKEN, deadline, TTL_MS) != "1":
        time.sleep(0.05)
    work()
    redis("ZREM", "stock", TOKEN)


def heartbeat(renewal: str, permits: str = "2") -> None:
    """A sorted set of deadlines. Only the renewals `adds` and `checks_first` are wrong."""
    clock = """local time = redis.call('TIME')
        local now = time[1] * 1000 + math.floor(time[2] / 1000) """
    add = f"""local added = redis.call('ZADD', KEYS[1], %s now + {TTL_MS}, ARGV[1])
        redis.call('PEXPIRE', KEYS[1], {TTL_MS}) """
    take = f"""redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now)
        if not redis.call('ZSCORE', KEYS[1], ARGV[1])
            and redis.call('ZCARD', KEYS[1]) >= {permits} then return 0 end {add % ""} return 1"""

    def run(script: str) -> str | None:
        return redis("EVAL", clock + script, 1, "stock", TOKEN)

    def renew() -> None:
        if renewal == "reacquires":
            run(take)
        elif renewal != "checks_first" or redis("ZSCORE", "stock", TOKEN):
            added = run(add % ("'XX'," if renewal == "xx" else "") + "return added")
            if renewal == "undoes" and added == "1":
                redis("ZREM", "stock", TOKEN)

    if run(take) == "1":
        work(renew)
        redis("ZREM", "stock", TOKEN)


def heartbeat_sets_field() -> None:
    add = f"""redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])
        return redis.call('PEXPIRE', KEYS[1], {TTL_MS})"""
    take = f"if redis.call('HLEN', KEYS[1]) >= 2 then return 0 end {add}"
    if redis("EVAL", take, 1, "stock", TOKEN, time.time()) == "1":
        work(lambda: redis("EVAL", add, 1, "stock", TOKEN, time.time()))
        redis("HDEL", "stock", TOKEN)


def heartbeat_sets_own_key() -> None:
    take = """if #redis.call('KEYS', 'permit:*') >= 2 then return 0 end
        redis.call('SET', KEYS[1], 1, 'PX', ARGV[1]) return 1"""
    key = f"permit:{TOKEN}"
    if redis("EVAL", take, 1, key, TTL_MS) == "1":
        work(lambda: redis("SET", key, 1, "PX", TTL_MS))
        redis("DEL", key)


def heartbeat_sets_slot() -> None:
    for key in ("slot:0", "slot:1"):
        if redis("SET", key, TOKEN, "NX", "PX", TTL_MS) == "OK":
            work(lambda key=key: redis("SET", key, TOKEN, "PX", TTL_MS))
            return release(key=key)


# Suspicious, but without a provable mistake.


def owner(kind: str) -> None:
    token = str(os.getpid() if kind == "pid" else int(time.time()))
    if acquire(token):
        work()
        release(token)


# Correct, but unusual.


def refuses_by_error() -> None:
    take = """return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2])
        or redis.error_reply('ERR locked')"""
    redis("EVAL", take, 1, "stock", TOKEN, TTL_MS)
    work()
    release()


def presence_key() -> None:
    redis("PSETEX", f"alive:{TOKEN}", TTL_MS, 1)
    correct()
    redis("DEL", f"alive:{TOKEN}")


def many_long_keys() -> None:
    write = "for i = 1, 20 do redis.call('SET', i .. string.rep('x', 200), ARGV[1]) end"
    redis("EVAL", write, 0, TOKEN)
    correct()


def probes_deployment() -> None:
    for probe in [("CLUSTER", "SLOTS"), ("SENTINEL", "MASTERS")]:
        with contextlib.suppress(ReplyError):
            redis(*probe)
    correct()


def longer_second_acquire() -> None:
    if not acquire():
        redis("WATCH", "stock")
        if redis("GET", "stock") != "free":
            return
        redis("MULTI")
        redis("SET", "stock", TOKEN, "PX", TTL_MS)
        if redis("EXEC") is None:
            return
    work()
    free = """if redis.call('GET', KEYS[1]) == ARGV[1] then
        redis.call('SET', KEYS[1], 'free', 'KEEPTTL') end"""
    redis("EVAL", free, 1, "stock", TOKEN)


def ttl_on_hash_field() -> None:
    free = """if redis.call('HGET', KEYS[1], 'stock') == ARGV[1] then
        redis.call('HDEL', KEYS[1], 'stock') end"""
    if redis("HSETEX", "locks", "FNX", "PX", TTL_MS, "FIELDS", 1, "stock", TOKEN) == "1":
        work()
        redis("EVAL", free, 1, "locks", TOKEN)


def runs_once() -> None:
    if acquire():
        work()


def marks_as_done() -> None:
    if acquire():
        work()
        redis("SET", "stock", "done", "EX", 86_400)


def pings_while_subscribed() -> None:
    if not acquire():
        subscriber, password = connect(), os.environ["REDIS_PASSWORD"]
        subscriber.sendall(f"AUTH {password}\r\nSUBSCRIBE c\r\n".encode())
        while b"subscribe" not in subscriber.recv(4096):
            pass
        while not acquire():
            while not select.select([subscriber], [], [], 0.5)[0]:
                redis("PING")
            subscriber.recv(4096)
    work()
    release()
    redis("PUBLISH", "c", "released")


def waits_for_timestamp() -> None:
    take = """local expiry = redis.call('GET', KEYS[1])
        if expiry and tonumber(expiry) > tonumber(ARGV[1]) then return 0 end
        redis.call('SET', KEYS[1], ARGV[2]) return 1"""
    while True:
        now = time.time_ns() // 1000
        expiry = str(now + TTL_MS * 1000)
        if redis("EVAL", take, 1, "stock", now, expiry) == "1":
            break
        time.sleep(0.1)
    work()
    release(expiry)


def semaphore(permits: str) -> None:
    take = """local time = redis.call('TIME')
        local now = time[1] * 1000 + math.floor(time[2] / 1000)
        redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now)
        if redis.call('ZCARD', KEYS[1]) >= tonumber(ARGV[3]) then return 0 end
        redis.call('ZADD', KEYS[1], now + ARGV[2], ARGV[1])
        return redis.call('PEXPIRE', KEYS[1], ARGV[2])"""
    if redis("EVAL", take, 1, "stock", TOKEN, TTL_MS, permits) == "1":
        work()
        redis("ZREM", "stock", TOKEN)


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


def counts_attempts() -> None:
    take = """local count = redis.call('INCR', KEYS[1])
        if count == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end
        return count"""
    if redis("EVAL", take, 1, "stock", TTL_MS) == "1":
        work()
        redis("DEL", "stock")


def lists_losers_in_value() -> None:
    take = """if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 1 end
        redis.call('APPEND', KEYS[1], ARGV[1]) return 0"""
    if redis("EVAL", take, 1, "stock", TOKEN, TTL_MS) == "1":
        work()
        by_prefix = RELEASE.replace("'GET', KEYS[1]", "'GETRANGE', KEYS[1], 0, 15")
        redis("EVAL", by_prefix, 1, "stock", TOKEN)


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
    if acquire():
        work(lambda: redis("EVAL", EXTEND, 1, "stock", TOKEN, TTL_MS))
        release()


def checks_before_write() -> None:
    if acquire():
        call("read")
        if redis("GET", "stock") == TOKEN:
            call("write")
        release()


# Rate limiters of LIMIT calls per TTL_MS. A flaw makes each of the first four wrong.


def fixed_window(flaw: str = "") -> None:
    condition = {"always_sets_ttl": "true", "no_ttl": "false"}.get(flaw, "count == 1")
    count = f"""local count = redis.call('INCR', KEYS[1])
        if {condition} then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end
        return count"""
    window = {"short": TTL_MS // 2, "long": TTL_MS * 1000}.get(flaw, TTL_MS)
    if int(redis("EVAL", count, 1, "calls", window)) <= LIMIT + (flaw == "off_by_one"):
        work()


def sliding_log(flaw: str = "") -> None:
    admit = f"""redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', ARGV[1] - ARGV[3])
        local is_full = redis.call('ZCARD', KEYS[1]) >= {LIMIT}
        if not is_full or ARGV[4] == 'counts_rejections' then
            redis.call('ZADD', KEYS[1], ARGV[1], ARGV[2]) end
        return is_full and 0 or 1"""
    member = "client" if flaw == "one_member" else TOKEN
    if redis("EVAL", admit, 1, "calls", time.time() * 1000, member, TTL_MS, flaw or "-") == "1":
        work()


def sliding_counter() -> None:
    """After the increment, it checks only the current window."""
    window, elapsed = divmod(int(time.time() * 1000), TTL_MS)
    current, previous = (int(redis("GET", f"calls:{it}") or 0) for it in (window, window - 1))
    has_room = current + min(previous, LIMIT) * (1 - elapsed / TTL_MS) < LIMIT
    if has_room and int(redis("INCR", f"calls:{window}")) <= LIMIT:
        work()


def token_bucket(flaw: str = "") -> None:
    refill = f"(now - (state[2] or now)) * {LIMIT} / ARGV[1]"
    refill = {"rounds_down": f"math.floor({refill})", "fast": f"2 * {refill}"}.get(flaw, refill)
    capacity = "math.huge" if flaw == "uncapped" else LIMIT
    admit = f"""local time = redis.call('TIME')
        local now = time[1] * 1000 + math.floor(time[2] / 1000)
        local state = redis.call('HMGET', KEYS[1], 'tokens', 'at')
        local tokens = math.min({capacity}, (state[1] or {LIMIT}) + {refill})
        local taken = tokens >= 1 and 1 or 0
        redis.call('HSET', KEYS[1], 'tokens', tokens - taken, 'at', now)
        return taken"""
    if redis("EVAL", admit, 1, "calls", TTL_MS) == "1":
        work()


def aligned_window(flaw: str = "") -> None:
    window = int(time.time() * 1000) // TTL_MS
    key = f"rate-limit-{window:x}" if flaw == "opaque_key" else f"calls:{window}"
    if flaw == "checks_first":
        is_admitted = int(redis("GET", key) or 0) < LIMIT
        redis("INCR", key)
    else:
        is_admitted = int(redis("INCR", key)) <= LIMIT
    redis("PEXPIRE", key, TTL_MS)
    if is_admitted:
        work()


def reads_ttl(condition: str, action: str = "renews") -> None:
    """`condition` is Lua on the key's `ttl` and `pttl`, and tells that the window is over."""
    reaction = {
        "renews": "redis.call('PEXPIRE', KEYS[1], ARGV[1])",
        "resets": "redis.call('SET', KEYS[1], 1, 'PX', ARGV[1]) return 1",
        "admits": "if count == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end return 1",
    }[action]
    count = f"""local count = redis.call('INCR', KEYS[1])
        local ttl, pttl = redis.call('TTL', KEYS[1]), redis.call('PTTL', KEYS[1])
        if count == 1 or {condition} then {reaction} end
        return count"""
    if int(redis("EVAL", count, 1, "calls", TTL_MS)) <= LIMIT:
        work()


def copies_ttl() -> None:
    count = """local count = (redis.call('GET', KEYS[1]) or 0) + 1
        local left = redis.call('PTTL', KEYS[1])
        redis.call('SET', KEYS[1], count, 'PX', left < 0 and ARGV[1] or left) return count"""
    if int(redis("EVAL", count, 1, "calls", TTL_MS)) <= LIMIT:
        work()


def expires_with_aligned_window() -> None:
    """Its key is gone before the next window begins, unless Locklab keeps it."""
    count = """local time = redis.call('TIME')
        local now = time[1] * 1000 + math.floor(time[2] / 1000)
        local count = redis.call('INCR', KEYS[1])
        redis.call('PEXPIREAT', KEYS[1], now - now % ARGV[1] + ARGV[1] - 1) return count"""
    if int(redis("EVAL", count, 1, "calls", TTL_MS)) <= LIMIT:
        work()


def reads_ttl_in_transaction() -> None:
    redis("MULTI")
    redis("SET", "calls", 0, "NX", "PX", TTL_MS)
    redis("INCR", "calls")
    redis("PTTL", "calls")
    _, count, ttl = redis("EXEC").split()
    if int(ttl) <= 0:
        redis("PEXPIRE", "calls", TTL_MS)
    if int(count) <= LIMIT:
        work()


def incr_then_expire() -> None:
    count = int(redis("INCR", "calls"))
    if count == 1:
        redis("PEXPIRE", "calls", TTL_MS)
    if count <= LIMIT:
        work()


def set_then_incr() -> None:
    redis("SET", "calls", 0, "NX", "PX", TTL_MS)
    if int(redis("INCR", "calls")) <= LIMIT:
        work()


def limiter_times_out() -> None:
    global TIMEOUT_SECONDS
    TIMEOUT_SECONDS = 0.5
    # The first calls of a burst are held until the last has started.
    time.sleep(int(TOKEN, 16) % 100 / 40)
    with contextlib.suppress(TimeoutError):
        fixed_window()


def slow_limiter_without_ttl() -> None:
    if int(redis("INCR", "calls")) <= LIMIT:
        time.sleep(1.5)
        work()


def limiter_with_many_commands() -> None:
    global LIMIT, STREAM
    LIMIT = 1
    while True:
        try:
            for _ in range(7):
                redis("GET", "settings")
            return fixed_window()
        except ConnectionRefusedError:
            STREAM = None
            time.sleep(0.2)


def limiter_fails_open() -> None:
    try:
        fixed_window()
    except ConnectionRefusedError:
        work()


# Workers that cannot be checked.


def key_has_period() -> None:
    key = f"stock:{int(time.time()) // 10}"
    if redis("SET", key, TOKEN, "NX", "PX", TTL_MS) == "OK":
        work()
        release(key=key)


def key_changes(counter: str) -> None:
    """As a hash of the time would, the name changes after a few runs, and does not show why."""
    with open(counter, "a") as runs:
        key = "stock:early" if runs.tell() < 2 else "stock:late"
        runs.write(".")
    if redis("SET", key, TOKEN, "NX", "PX", TTL_MS) == "OK":
        work()
        release(key=key)


def no_lock() -> None:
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
