"""Times `locklab check-app`, side by side with an earlier binary.

Usage: python3 checkers/benches/check_app.py LOCKLAB [OLDER]. It needs PostgreSQL, psql, and a `python` with
Django, Celery, redis, psycopg and PyMySQL. The recording also needs `checkers/scripts/oscar`. Each binary
checks its own Django example.
"""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Generator
from contextlib import closing, suppress
from functools import partial
from pathlib import Path
from statistics import median

ROOT = Path(__file__).resolve().parents[2]
# On Debian, the psql in PATH is a Perl script that takes longer to start than psql itself.
PSQL = str(max(Path("/usr/lib/postgresql").glob("*/bin/psql"), default="psql"))
SEED = """CREATE TABLE products (id int PRIMARY KEY, stock int, sold int);
CREATE TABLE orders (id serial PRIMARY KEY, buyer int);
INSERT INTO products SELECT id, 5, 0 FROM generate_series(1, {rows}) id"""
# Correct, so that the whole search runs.
STATEMENTS = (
    "BEGIN",
    "SELECT stock FROM products WHERE id = 1",
    "SELECT stock FROM products WHERE id = 2",
    "SELECT count(*) FROM orders",
    "INSERT INTO orders (buyer) VALUES (1)",
    "UPDATE products SET stock = stock - 1 WHERE id = 1",
    "UPDATE products SET stock = stock - 1 WHERE id = 2",
    "UPDATE products SET sold = sold + 1 WHERE id = 1",
    "UPDATE products SET sold = sold + 1 WHERE id = 2",
    "SELECT max(id) FROM orders",
    "COMMIT",
)
MIGRATION = (*STATEMENTS[:-1], "CREATE TABLE IF NOT EXISTS notes (id int)", "COMMIT")
DIRECT_RUNS = 20


def psql(statements: tuple[str, ...]) -> list[str]:
    # The rows that it would print depend on the schedule, which is a warning.
    return [
        PSQL,
        "-Xq",
        f"--output={os.devnull}",
        *(f"--command={statement}" for statement in statements),
    ]


def timed_lines(command: list[str], folder: Path) -> Generator[tuple[float, str], None, None]:
    """Each line of output, with the seconds since the start. An empty one marks the end."""
    started = time.monotonic()
    with subprocess.Popen(
        command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as process:
        try:
            for line in process.stdout or ():
                yield time.monotonic() - started, line
        finally:
            process.send_signal(signal.SIGINT)
            process.communicate()
    yield time.monotonic() - started, ""


def django_example(locklab: str, until: str | None) -> float:
    """The time until a line has this text, or else until the end."""
    with tempfile.TemporaryDirectory() as folder:
        write = [locklab, "check-app", "--example", "django"]
        subprocess.run(write, cwd=folder, stdout=subprocess.DEVNULL, check=True)
        project = Path(folder, "django-shop/locklab.toml")
        project.write_text(project.read_text().replace(".venv/bin/", ""))
        with closing(timed_lines([locklab, "check-app"], project.parent)) as lines:
            return next(at for at, line in lines if (until in line if until else not line))


def five_operations(locklab: str) -> float:
    """They are correct and share a row, so both binaries run the same schedules."""
    server = ROOT / "checkers/fixtures/apps/findings/server.py"
    lines = [f"setup = 'python {server} setup'", f"serve = 'python {server} serve'"]
    lines += [f"operations.op{it}.request = 'POST /transfer?{it}'" for it in range(5)]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "locklab.toml").write_text("\n".join(lines))
        started = time.monotonic()
        subprocess.run([locklab, "check-app"], cwd=folder, capture_output=True, check=True)
        return time.monotonic() - started


def setup(rows: int) -> str:
    return f'{PSQL} -Xq -c "{SEED.format(rows=rows)}"'


def check(locklab: str, rows: int, flags: list[str], operation: list[str]) -> tuple[float, int]:
    """Returns the seconds until the verdict, and the number of schedules."""
    command = [locklab, "check-app", "--json", *flags, "--setup", setup(rows), "--", *operation]
    started = time.monotonic()
    output = subprocess.check_output(command, stderr=subprocess.DEVNULL)
    schedules = json.loads(output)["parts"][0]["checks"][0]["seen"]
    return time.monotonic() - started, int(schedules.split()[0])


def schedule(locklab: str, rows: int, statements: tuple[str, ...], *flags: str) -> float:
    """The time that a longer search takes beyond one schedule, per further schedule."""
    fixed, few = check(locklab, rows, ["--budget=1", *flags], psql(statements))
    total, schedules = check(locklab, rows, ["--budget=40", *flags], psql(statements))
    return (total - fixed) / (schedules - few)


def worker_schedule(locklab: str) -> float:
    """The mean time between two schedules in the log. Each has two requests and their jobs."""
    command = [locklab, "check-app", "--log=debug", "--budget=20"]
    command += ["--setup=python ../kinds.py setup", "--serve=python celery_shop.py"]
    command += ["--worker=python -m celery -A celery_shop worker", "--", "../buy.sh", "fixed"]
    lines = timed_lines(command, ROOT / "checkers/fixtures/apps/workers")
    times = [at for at, line in lines if ", pauses [" in line]
    return (times[-1] - times[0]) / (len(times) - 1)


# Each with its number of rounds. The short ones vary the most.
MEASUREMENTS: dict[str, tuple[Callable[[str], float], int]] = {
    "Django example, first finding": (partial(django_example, until="Found "), 5),
    "Django example, whole report": (partial(django_example, until=None), 1),
    "Five served operations": (five_operations, 1),
    "A schedule, 10 rows": (partial(schedule, rows=10, statements=STATEMENTS), 1),
    "A schedule, 100,000 rows": (partial(schedule, rows=100_000, statements=STATEMENTS), 1),
    "A schedule that changes the schema": (partial(schedule, rows=10, statements=MIGRATION), 1),
    "A schedule with two Celery jobs": (worker_schedule, 1),
}


def compare(name: str, binaries: list[str]) -> None:
    """Prints the median of rounds in which the binaries take turns."""
    measure, count = MEASUREMENTS[name]
    rounds = [[measure(binary) for binary in binaries] for _ in range(count)]
    own, *older = [median(times) for times in zip(*rounds, strict=True)]
    ratios = [f", {own / seconds:.2f} of the older {seconds:.3f} s" for seconds in older]
    print(f"{name}: {own:.3f} s{''.join(ratios)}", flush=True)


def direct(locklab: str) -> float:
    """Two operations in a row. They run as a setup, whose statements Locklab only relays."""
    with tempfile.NamedTemporaryFile("r") as result:
        loop = f"{sys.executable} {Path(__file__).resolve()} --direct >{result.name}"
        command = [locklab, "check-app", "--setup", f"{setup(10)} && {loop}; false", "--", "true"]
        subprocess.run(command, stderr=subprocess.DEVNULL, check=False)
        return float(result.read())


def time_operations() -> None:
    started = time.monotonic()
    for _ in range(2 * DIRECT_RUNS):
        subprocess.run(psql(STATEMENTS), stdout=subprocess.DEVNULL, check=True)
    print((time.monotonic() - started) / DIRECT_RUNS)


def cpu_ticks() -> tuple[int, int]:
    """The CPU time of the running Locklab, without its children, and that of the whole machine."""
    own = 0
    pending = [str(os.getpid())]
    names: list[str] = []
    while pending:
        process = Path("/proc", pending.pop())
        with suppress(OSError):
            name, fields = (process / "stat").read_text().split(" (", 1)[1].rsplit(") ", 1)
            names.append(name)
            # With isolation, the check runs in a further process of the same name.
            if names[1:2] == [name]:
                own += sum(map(int, fields.split()[11:13]))
            pending += (process / "task" / process.name / "children").read_text().split()
    user, nice, system = map(int, Path("/proc/stat").read_text().split()[1:4])
    return own, user + nice + system


def sweep(locklab: str, jobs: int) -> float:
    """The time from the end of a journey in django-oscar until each request has had two schedules.

    Progress lines come every 2 s, which is the precision.
    """
    python = ROOT / ".venv/oscar/bin/python"
    command = [locklab, "check-app", "--record", f"--jobs={jobs}"]
    command += ["--setup", f"{python} oscar/shop.py setup 20"]
    command += ["--serve", f"{python} oscar/shop.py serve", "--", str(python), "oscar/journey.py"]
    with closing(timed_lines(command, ROOT / "checkers/fixtures/apps")) as lines:
        start = next(at for at, line in lines if "Checking " in line)
        own_before, all_before = cpu_ticks()
        end = next(at for at, line in lines if re.search(r"Searching .*: ([2-9]|\d\d+) of", line))
        own_after, all_after = cpu_ticks()
    share = (own_after - own_before) / (all_after - all_before)
    print(f"Oscar, {locklab} --jobs={jobs}: {end - start:.0f} s, with {share:.0%} of the CPU")
    return end - start


def compare_sweeps(own: str, *older: str) -> None:
    one, two = sweep(own, 1), sweep(own, 2)
    for seconds in [sweep(binary, 1) for binary in older]:
        print(f"Oscar: {one / seconds:.2f} of the older time, {two / seconds:.2f} with two jobs")


def main() -> None:
    if sys.argv[1:] == ["--direct"]:
        return time_operations()
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    binaries = [os.path.abspath(shutil.which(name) or name) for name in sys.argv[1:]]
    for name in MEASUREMENTS:
        compare(name, binaries)
    print(f"A schedule with --jobs 2: {schedule(binaries[0], 10, STATEMENTS, '--jobs=2'):.3f} s")
    print(f"Two operations without a schedule: {direct(binaries[0]):.3f} s")
    compare_sweeps(*binaries)


if __name__ == "__main__":
    main()
