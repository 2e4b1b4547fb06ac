"""Times `locklab check-app`: its first finding, and what a schedule costs.

Usage: python3 benches/check_app.py LOCKLAB [OLDER]. It needs PostgreSQL, psql, and a `python` with
Django. OLDER is an earlier binary to compare with. Each binary checks its own Django example.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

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
OPERATION = [PSQL, "-Xq", *(f"--command={statement}" for statement in STATEMENTS)]
DIRECT_RUNS = 20


def first_finding(locklab: str) -> tuple[float, float]:
    """Returns the seconds until the Django example's race is announced, and until the end."""
    with tempfile.TemporaryDirectory() as folder:
        write = [locklab, "check-app", "--example", "django"]
        subprocess.run(write, cwd=folder, stdout=subprocess.DEVNULL, check=True)
        project = Path(folder, "django-shop/locklab.toml")
        project.write_text(project.read_text().replace(".venv/bin/", ""))
        started = time.monotonic()
        with subprocess.Popen(
            [locklab, "check-app"],
            cwd=project.parent,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        ) as process:
            found = [time.monotonic() for line in process.stdout or () if "Found " in line]
        return found[0] - started, time.monotonic() - started


def setup(rows: int) -> str:
    return f'{PSQL} -Xq -c "{SEED.format(rows=rows)}"'


def check(locklab: str, rows: int, flags: list[str]) -> tuple[float, int]:
    """Returns the seconds until the verdict, and the number of schedules."""
    command = [locklab, "check-app", "--json", *flags, "--setup", setup(rows), "--", *OPERATION]
    started = time.monotonic()
    output = subprocess.check_output(command, stderr=subprocess.DEVNULL)
    schedules = json.loads(output)["parts"][0]["checks"][0]["seen"]
    return time.monotonic() - started, int(schedules.split()[0])


def schedule_ms(locklab: str, rows: int, *flags: str) -> float:
    """The time that a full search takes longer than one schedule, per further schedule."""
    fixed, few = check(locklab, rows, ["--budget=1", *flags])
    total, schedules = check(locklab, rows, ["--budget=150", *flags])
    return (total - fixed) / (schedules - few) * 1000


def direct_ms(locklab: str) -> float:
    """Two operations in a row. They run as a setup, whose statements Locklab only relays."""
    with tempfile.NamedTemporaryFile("r") as result:
        loop = f"{sys.executable} {Path(__file__).resolve()} --direct >{result.name}"
        command = [locklab, "check-app", "--setup", f"{setup(10)} && {loop}; false", "--", "true"]
        subprocess.run(command, stderr=subprocess.DEVNULL, check=False)
        return float(result.read())


def time_operations() -> None:
    started = time.monotonic()
    for _ in range(2 * DIRECT_RUNS):
        subprocess.run(OPERATION, stdout=subprocess.DEVNULL, check=True)
    print((time.monotonic() - started) / DIRECT_RUNS * 1000)


def main() -> None:
    if sys.argv[1:] == ["--direct"]:
        return time_operations()
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    for locklab in sys.argv[1:]:
        found, ended = first_finding(os.path.abspath(shutil.which(locklab) or locklab))
        print(f"{locklab}\n  Django example: found after {found:.1f} s, ended after {ended:.1f} s")
        for rows in (10, 100_000):
            print(f"  {rows} rows: {schedule_ms(locklab, rows):.0f} ms per schedule")
    print(f"With --jobs 2: {schedule_ms(sys.argv[1], 10, '--jobs=2'):.0f} ms per schedule")
    print(f"Two operations without a schedule: {direct_ms(sys.argv[1]):.0f} ms")


main()
