"""Times `locklab check-app` on an operation of ten statements, for three sizes of the seed.

Usage: python3 benches/check_app.py LOCKLAB. It needs PostgreSQL, Redis and psql.
"""

import json
import subprocess
import sys
import time
from pathlib import Path

# On Debian, the psql in PATH is a Perl script that takes longer to start than psql itself.
PSQL = str(max(Path("/usr/lib/postgresql").glob("*/bin/psql"), default="psql"))
SIZES = (10, 10_000, 100_000)
BUDGETS = (1, 150)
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


def check(locklab: str, rows: int, budget: int) -> tuple[float, int]:
    """Returns the seconds until the verdict, and the number of schedules."""
    setup = f'{PSQL} -Xq -c "{SEED.format(rows=rows)}"'
    flags = ["--json", f"--budget={budget}", "--setup", setup]
    operation = [PSQL, "-Xq", *(f"--command={statement}" for statement in STATEMENTS)]
    started = time.monotonic()
    output = subprocess.check_output([locklab, "check-app", *flags, "--", *operation])
    schedules = json.loads(output)["parts"][0]["checks"][0]["seen"]
    return time.monotonic() - started, int(schedules.split()[0])


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    for rows in SIZES:
        (fixed, few), (total, schedules) = (check(sys.argv[1], rows, it) for it in BUDGETS)
        each = (total - fixed) / (schedules - few) * 1000
        print(f"{rows:>7} rows: {schedules} schedules in {total:.1f} s, {each:.0f} ms per schedule")


main()
