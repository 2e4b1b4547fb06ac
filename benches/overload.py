"""Measures sales from 1 to 9,000 connections, and prints the tables of docs/overload.md.

python3 benches/overload.py LOCKLAB

It exits with 1 if a purchase was `unavailable`, or if sales fell below their bound. ROUNDS (3) and
SECONDS_EACH (4) set the duration. It needs wrk, and 20,000 open files.
"""

import datetime
import os
import re
import resource
import statistics
import subprocess
import sys
import time
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

ROUNDS = int(os.environ.get("ROUNDS", "3"))
SECONDS = int(os.environ.get("SECONDS_EACH", "4"))
# Not measured: the time in which wrk opens its connections.
WARM_UP_SECONDS = 2
DRAIN_SECONDS_MAX = 60
FEW, MANY = 64, 9_000
CONNECTIONS = [1, 16, FEW, 256, 1_000, 5_000, MANY]


@dataclass(frozen=True)
class Load:
    lock: str
    query: str = "retry=none"
    products: int = 1
    # The lowest acceptable ratio of the sales with MANY connections to those with FEW.
    ratio_min: float = 0.0

    def __str__(self) -> str:
        products = "" if self.products == 1 else f", {self.products:,} products"
        return f"`{self.lock}`, `{self.query}`{products}"


CURVE = [
    Load("safe", ratio_min=0.6),
    Load("safe", "retry=jitter", ratio_min=0.3),
    Load("safe", products=1_000, ratio_min=0.6),
    Load("atomic", products=1_000, ratio_min=0.6),
]


@dataclass
class Sample:
    sales_per_second: float
    hold_ms: float
    hold_lag_ms: float
    scheduler_wait_ms: float
    shed_per_second: float
    # Also counts the warm-up, and the disconnects at the end.
    unavailable: float


class Metrics:
    """One scrape."""

    def __init__(self, url: str) -> None:
        self.text = get(f"{url}/metrics")
        self.time = time.monotonic()

    def total(self, series: str) -> float:
        values = re.findall(rf"^locklab_{series}\S* (\S+)$", self.text, re.MULTILINE)
        return sum(map(float, values))


def get(url: str) -> str:
    with urllib.request.urlopen(url, timeout=60) as response:
        return str(response.read().decode())


@contextmanager
def serve(locklab: str, *flags: str) -> Iterator[str]:
    """Runs a server, and yields its URL."""
    command = [locklab, "serve", "--listen", "127.0.0.1:0", *flags]
    with subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True
    ) as server:
        try:
            banner = server.stdout.readline() if server.stdout else ""
            if " on " not in banner:
                sys.exit(f"Locklab did not start. To see why, run: {' '.join(command)}")
            yield banner.split()[-1]
        finally:
            server.terminate()


def drained(url: str) -> Metrics:
    deadline = time.monotonic() + DRAIN_SECONDS_MAX
    while (metrics := Metrics(url)).total("requests_in_flight") > 0:
        if metrics.time > deadline:
            sys.exit(f"Purchases are still in flight {DRAIN_SECONDS_MAX} s after the load")
        time.sleep(0.1)
    return metrics


def measure(url: str, load: Load, connections: int) -> Sample:
    for number in range(load.products):
        get(f"{url}/reset?product={load.lock}-{number}&stock=1000000000")
    variables = {"LOCK": load.lock, "NAME": load.lock, "QUERY": load.query}
    variables["PRODUCTS"] = str(load.products)
    script = Path(__file__).with_name("purchases.lua")
    command = ["wrk", "-t1", f"-c{connections}", "-d1h", "--timeout=60s", f"--script={script}", url]
    initial = Metrics(url)
    with subprocess.Popen(command, env=os.environ | variables, stdout=subprocess.DEVNULL) as wrk:
        try:
            time.sleep(WARM_UP_SECONDS)
            first = Metrics(url)
            time.sleep(SECONDS)
            last = Metrics(url)
            if wrk.poll() is not None:
                sys.exit(f"wrk ended early. To see why, run: {' '.join(command)}")
        finally:
            wrk.terminate()

    def increase(series: str) -> float:
        return last.total(series) - first.total(series)

    def mean_ms(histogram: str) -> float:
        return 1_000 * increase(f"{histogram}_sum") / max(increase(f"{histogram}_count"), 1)

    seconds = last.time - first.time
    unavailable = r'purchases_total\S*outcome="unavailable"'
    return Sample(
        sales_per_second=increase("units_sold_total") / seconds,
        hold_ms=mean_ms("lock_hold_seconds"),
        hold_lag_ms=mean_ms("lock_hold_lag_seconds"),
        scheduler_wait_ms=mean_ms("scheduler_wait_seconds"),
        shed_per_second=increase("requests_shed_total") / seconds,
        unavailable=drained(url).total(unavailable) - initial.total(unavailable),
    )


# The samples of each round, by load and number of connections.
Samples = dict[tuple[Load, int], list[Sample]]


def measure_all(url: str, loads: list[Load], connections: list[int]) -> Samples:
    samples: Samples = {(load, count): [] for load in loads for count in connections}
    for number in range(1, ROUNDS + 1):
        print(f"round {number} of {ROUNDS}", file=sys.stderr)
        for (load, count), rounds in samples.items():
            rounds.append(measure(url, load, count))
    return samples


def figure(value: float) -> str:
    """Two significant digits."""
    rounded = float(f"{value:.2g}")
    return f"{rounded:,.0f}" if rounded >= 10 else f"{rounded:g}"


def median(rounds: list[Sample], field: str) -> str:
    return figure(statistics.median(getattr(sample, field) for sample in rounds))


def median_with_range(values: list[float]) -> str:
    return f"{figure(statistics.median(values))} ({figure(min(values))}\u2013{figure(max(values))})"


def ratios(samples: Samples, load: Load) -> list[float]:
    pairs = zip(samples[load, FEW], samples[load, MANY], strict=True)
    return [many.sales_per_second / max(few.sales_per_second, 1) for few, many in pairs]


def curve_rows(samples: Samples) -> list[list[str]]:
    rows = [["load", "connections", "sales/s", "hold, ms", "of which lag", "scheduler wait, ms"]]
    rows[0].append("shed/s")
    for (load, count), rounds in samples.items():
        sales = median_with_range([sample.sales_per_second for sample in rounds])
        hold = [median(rounds, field) for field in ["hold_ms", "hold_lag_ms"]]
        if not rounds[0].hold_ms:
            hold = ["no lock", ""]
        others = [median(rounds, field) for field in ["scheduler_wait_ms", "shed_per_second"]]
        rows.append([str(load) if count == 1 else "", f"{count:,}", sales, *hold, *others])
    return rows


def print_table(name: str, rows: list[list[str]], method: str, locklab: str) -> None:
    """Prints a block that `fill` puts into the page."""
    version = subprocess.check_output([locklab, "--version"], text=True).strip()
    processors = re.findall(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    machine = f"{os.cpu_count()} cores" + "".join(f" ({name})" for name in processors[:1])
    header, *body = (f"| {' | '.join(row)} |" for row in rows)
    caption = f"*{method} {datetime.date.today()}: {version} on {machine}.*"
    print(f"<!-- measured: {name} -->", "", header, "|---" * len(rows[0]) + "|", sep="\n")
    print(*body, "", caption, "", "<!-- end -->", "", sep="\n", flush=True)


def failures(samples: Samples) -> Iterator[str]:
    for (load, count), rounds in samples.items():
        if any(sample.unavailable for sample in rounds):
            yield f"{load}: purchases were unavailable with {count} connections"
        if count == MANY and statistics.median(ratios(samples, load)) < load.ratio_min:
            yield f"{load}: the ratio of sales is below {load.ratio_min}"


def main(locklab: str) -> str | None:
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    with serve(locklab) as url:
        samples = measure_all(url, CURVE, CONNECTIONS)
    method = f"Medians (min\u2013max) of {ROUNDS} rounds of {SECONDS} s."
    print_table("curve", curve_rows(samples), method, locklab)
    return "\n".join(failures(samples)) or None


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)
