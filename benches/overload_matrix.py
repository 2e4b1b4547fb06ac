"""Loads every strategy and retry policy with few and with many clients, and checks each cell.

A cell is a strategy, a policy, one product or one per client, and a number of clients. It fails if
a purchase is `unavailable`, a correct strategy oversells, a lock stays held, separate products show
contention, or no purchase succeeds soon afterwards. Speed is reported, and never fails a cell.
"""

import argparse
import json
import random
import resource
import select
import socket
import sys
import time
import urllib.error
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import asdict, dataclass
from itertools import groupby
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from overload import Metrics, drained, figure, get, print_table, serve

FEW, MANY = 64, 3_000
# Shorter than the default, so that waits also end at their deadline within a cell.
WAIT = "2s"
# The warm-up and the measurement.
SECONDS = {FEW: (0.5, 1.5), MANY: (1.5, 2.5)}
# Less than the default TTL, so that an expiry cannot hide a leaked lock.
RELEASE_SECONDS = 3
RECOVERY_SECONDS = 5
POLICIES = ["none", "jitter", "notify", "fifo"]
# The other policies differ from `jitter` only in their delays, so each runs with two strategies.
SAMPLED_POLICIES = ["fixed", "exponential", "decorrelated"] * 2
# The embedded server that a strategy needs, by a part of its name.
BACKENDS = {
    "redlock": "redlock",
    "etcd": "etcd",
    "zookeeper": "zookeeper",
    "postgres": "postgres",
    "layered": "postgres",
    "mysql": "mysql",
}


@dataclass(frozen=True)
class Cell:
    lock: str
    retry: str
    is_hot: bool
    clients: int

    def product(self, client: int) -> str:
        return "hot" if self.is_hot else f"p{client}"

    def path(self, client: int) -> str:
        query = f"lock={self.lock}&retry={self.retry}&wait={WAIT}"
        return f"/purchase?{query}&product={self.product(client)}"

    def __str__(self) -> str:
        products = "one product" if self.is_hot else "separate products"
        return f"{self.lock}, {self.retry}, {products}, {self.clients} clients"


@dataclass
class Result:
    sales_per_second: float
    failures: list[str]


def all_cells(locklab: str, rng: random.Random) -> Iterator[Cell]:
    with serve(locklab) as url:
        listed = json.loads(get(f"{url}/strategies"))
    policies: dict[str, list[str]] = {}
    for strategy in listed["strategies"] + listed["added"]:
        name = strategy["name"]
        if "acquire" in strategy["steps"] and name != "none":
            policies[name] = POLICIES.copy()
        else:
            policies[name] = ["none", "jitter"] if name.endswith("optimistic") else ["none"]
    retrying = [name for name, retries in policies.items() if "jitter" in retries]
    for name, retry in zip(rng.sample(retrying, len(retrying)), SAMPLED_POLICIES, strict=False):
        policies[name].append(retry)
    for name, retries in policies.items():
        for retry in retries:
            for is_hot in (True, False):
                yield from (Cell(name, retry, is_hot, clients) for clients in (FEW, MANY))


def load(url: str, cell: Cell) -> tuple[float, Counter[str]]:
    """Keeps every client busy, and then disconnects all at once, as wrk does.

    wrk itself cannot give each connection its own product. Returns the sales per second, and the
    number of responses with each outcome.
    """
    address = urlsplit(url)
    warm_up, seconds = SECONDS[cell.clients]
    outcomes: Counter[str] = Counter()
    sales = 0
    with ExitStack() as stack:
        poller = stack.enter_context(select.epoll())
        clients: dict[int, tuple[socket.socket, bytes, bytearray]] = {}
        for number in range(cell.clients):
            client = stack.enter_context(socket.create_connection((address.hostname, address.port)))
            request = f"GET {cell.path(number)} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode()
            clients[client.fileno()] = (client, request, bytearray())
            poller.register(client, select.EPOLLIN)
        for client, request, _ in clients.values():
            client.sendall(request)
        start = time.monotonic() + warm_up
        while (now := time.monotonic()) < start + seconds:
            for descriptor, _events in poller.poll(0.05, 64):
                client, request, response = clients[descriptor]
                received = client.recv(4096)
                if not received:
                    outcomes["closed"] += 1
                    poller.unregister(client)
                response += received
                # Every body is one line of JSON.
                if response.endswith(b"}\n"):
                    outcome = response.partition(b'"outcome":"')[2].partition(b'"')[0].decode()
                    outcomes[outcome or "rejected"] += 1
                    sales += outcome == "sold" and now >= start
                    response.clear()
                    client.sendall(request)
    return sales / seconds, outcomes


def holds_within(seconds: float, condition: Callable[[], bool]) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.05)
    return True


def get_json(url: str) -> Any:
    try:
        return json.loads(get(url))
    except urllib.error.HTTPError as error:
        return json.load(error)


def run(url: str, cell: Cell) -> Result:
    before = Metrics(url)
    sales_per_second, outcomes = load(url, cell)
    # One more client, because the purchases of the others may still be running.
    next_purchase = url + cell.path(cell.clients)
    has_recovered = holds_within(
        RECOVERY_SECONDS, lambda: get_json(next_purchase).get("outcome") == "sold"
    )
    after = drained(url)

    def increase(series: str) -> float:
        return after.total(series) - before.total(series)

    def is_released() -> bool:
        listing = get_json(f"{url}/locks")
        # The consumer of `queue` keeps its lease for a while.
        held = [lock for lock in listing["locks"] if lock["holder"] != "consumer"]
        return not held and not listing["unseen"]

    may_oversell = cell.lock == "none" and cell.is_hot
    counts = {
        "unavailable": increase(r'purchases_total\S*outcome="unavailable"'),
        "errors": increase(r'purchases_total\S*outcome="error"'),
        "closed connections": outcomes["closed"],
    }
    if not may_oversell:
        counts["lost updates"] = increase("lost_updates_total")
    failures = [f"{count:.0f} {name}" for name, count in counts.items() if count]
    contended = increase(r'lock_(?:attempts|acquisitions)_total\S*outcome="contended"')
    contended += increase(r'lock_purchases_total\S*contended="true"')
    if contended and not cell.is_hot:
        failures.append("contention on separate products")
    if not has_recovered:
        failures.append(f"no sale within {RECOVERY_SECONDS} s after the load")
    if not holds_within(RELEASE_SECONDS, is_released):
        failures.append("a lock stayed held")
    audit = get_json(f"{url}/audit?lock={cell.lock}&product={cell.product(0)}")
    if not may_oversell and audit.get("ok") is not True:
        failures.append(f"the audit failed: {audit}")
    return Result(sales_per_second, failures)


def run_strategy(locklab: str, lock: str, cells: list[Cell]) -> Iterator[tuple[Cell, Result]]:
    backends = [backend for part, backend in BACKENDS.items() if part in lock]
    with serve(locklab, *(f"--embed={backend}" for backend in backends)) as url:
        products = {cell.product(client) for cell in cells for client in range(cell.clients + 1)}
        resets = (f"{url}/reset?lock={lock}&product={it}&stock=1000000000" for it in products)
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(get, resets))
        for cell in cells:
            yield cell, run(url, cell)


def read_results(path: Path | None) -> dict[Cell, Result]:
    lines = path.read_text().splitlines() if path and path.exists() else []
    entries = (json.loads(line) for line in lines)
    return {Cell(**entry["cell"]): Result(**entry["result"]) for entry in entries}


def ratio_rows(results: dict[Cell, Result]) -> list[list[str]]:
    """The sales of MANY clients, divided by those of FEW."""

    def ratios(lock: str, retry: str) -> str:
        pairs = [
            [results.get(Cell(lock, retry, is_hot, clients)) for clients in (FEW, MANY)]
            for is_hot in (True, False)
        ]
        return " / ".join(
            f"{many.sales_per_second / max(few.sales_per_second, 1):.1f}"
            for few, many in pairs
            if few and many
        )

    locks = dict.fromkeys(cell.lock for cell in results)
    rows = [[f"`{lock}`", *(ratios(lock, retry) for retry in POLICIES)] for lock in locks]
    return [["strategy", *(f"`{retry}`" for retry in POLICIES)], *rows]


def main() -> str | None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("locklab", help="the binary")
    parser.add_argument("--results", type=Path, help="save each cell here, and skip passed ones")
    parser.add_argument("--only", default="", help="run the cells whose name contains this text")
    parser.add_argument("--sample", type=int, help=f"run this many cells, with {MANY} clients")
    parser.add_argument("--seed", type=int, default=1, help="selects the sample")
    args = parser.parse_args()
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))

    rng = random.Random(args.seed)
    cells = [cell for cell in all_cells(args.locklab, rng) if args.only in str(cell)]
    if args.sample is not None:
        cells = [cell for cell in cells if cell.clients == MANY]
        sample = rng.sample(cells, min(max(args.sample, 0), len(cells)))
        cells = [cell for cell in cells if cell in sample]
    if not cells:
        return "No cell matches. A name looks like: safe, jitter, one product, 64 clients"
    results = read_results(args.results)
    pending = [cell for cell in cells if cell not in results or results[cell].failures]
    for lock, group in groupby(pending, lambda cell: cell.lock):
        for cell, result in run_strategy(args.locklab, lock, list(group)):
            results[cell] = result
            verdict = "; ".join(result.failures) or "ok"
            print(f"{cell}: {figure(result.sales_per_second)} sales/s, {verdict}", file=sys.stderr)
            if args.results:
                with args.results.open("a") as file:
                    print(json.dumps({"cell": asdict(cell), "result": asdict(result)}), file=file)
    if args.sample is None and not args.only:
        method = f"One run, of {SECONDS[FEW][1]} s with {FEW} clients and {SECONDS[MANY][1]} s with "
        method += f"{MANY:,}, and with `wait={WAIT}`."
        rows = ratio_rows({cell: results[cell] for cell in cells})
        print_table("matrix", rows, method, args.locklab)
    failed = [cell for cell in cells if results[cell].failures]
    return "\n".join(f"FAIL {cell}: {'; '.join(results[cell].failures)}" for cell in failed) or None


if __name__ == "__main__":
    sys.exit(main())
