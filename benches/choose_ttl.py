"""Measures the CPU time of `locklab choose-ttl --holds` for a million rows.

python3 benches/choose_ttl.py LOCKLAB    exits with 1 if a file takes over 3 s
"""

import random
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

ROWS = 1_000_000
CPU_SECONDS_MAX = 3.0
# The heading and the row of each file.
FORMATS = {
    "plain": ("", "{millis:.3f}\n"),
    "csv": ("id,job,hold_ms\n", "{row},import,{millis:.3f}\n"),
}


def children_cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(locklab: str, heading: str, row_format: str) -> float:
    rng = random.Random(1)
    rows = (row_format.format(row=row, millis=rng.lognormvariate(3, 0.5)) for row in range(ROWS))
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "holds")
        path.write_text(heading + "".join(rows))
        before = children_cpu_seconds()
        command = [locklab, "choose-ttl", "--holds", str(path), "--seed=1"]
        run = subprocess.run(command, capture_output=True, text=True, check=False)
    if f"samples: {ROWS}" not in run.stdout:
        sys.exit(f"choose-ttl did not read {ROWS} rows: {run.stderr}")
    return children_cpu_seconds() - before


def main(locklab: str) -> bool:
    is_met = True
    for name, (heading, row_format) in FORMATS.items():
        seconds = measure(locklab, heading, row_format)
        print(f"{name}: {seconds:.2f} s of CPU for {ROWS:,} rows", flush=True)
        is_met &= seconds <= CPU_SECONDS_MAX
    return is_met


if __name__ == "__main__":
    sys.exit(not main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)
