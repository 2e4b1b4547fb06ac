"""Benchmarks of `locklab check`. Run `make -C checkers install-examples` first.

.venv/bin/python checkers/benches/check.py card LOCKLAB           times a full card for a 2 s lease
.venv/bin/python checkers/benches/check.py stalls LOCKLAB [RUNS]  counts wrong verdicts under random pauses
"""

import json
import subprocess
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
WORKERS = ROOT / "checkers/fixtures/locks"
CARD_SECONDS_MAX = 30
MISTAKES = ["release", "held", "race", "down", "crash", "late-release", "handover", "early-release"]
# Each lock in handwritten.py, and the verdicts that differ from "pass".
EXPECTED: dict[str, dict[str, str]] = {
    "releases_wrong_key": {"release": "fail"},
    "result_ignored": {"held": "fail"},
    "result_ignored_after_retries": {"held": "fail"},
    "loser_releases": {"held": "fail"},
    "exists_then_set": {"race": "fail"},
    "fails_open": {"down": "fail"},
    "setnx_then_expire": {"crash": "fail"},
    "loser_extends": {"crash": "fail"},
    "del_without_owner": {"late-release": "fail"},
    "get_then_del": {"late-release": "fail"},
    "shared_owner": {"late-release": "fail"},
    "waiter_skips_nx": {"handover": "fail"},
    "renews_without_owner": {"late-renewal": "fail"},
    "releases_before_write": {"early-release": "fail", "late-release": "not_applicable"},
    "waits_forever": {},
    "watch_multi": {},
    "waiters_repair_ttl": {},
    "timestamp_in_value": {},
    "correct": {"lost-reply": "orphaned", "slow": "lost_update", "blip": "not_applicable"},
    "renews": {"slow": "holds", "cut": "lost_update", "pause": "lost_update"},
    "checks_before_write": {"cut": "detected", "late-write": "lost_update", "restart": "detected"},
    "fenced": {"pause": "fenced", "restart": "token_reset", "failover": "lost_update"},
    "fenced_with_wait": {"late-write": "fenced", "failover": "holds"},
}


def card(locklab: str) -> bool:
    workers = {
        "sh": ["sh", ROOT / "crates/workers/programs/worker.sh"],
        "python": [sys.executable, ROOT / "crates/workers/programs/worker.py"],
    }
    is_met = True
    for name, worker in workers.items():
        began = time.monotonic()
        command = [locklab, "check", "--json", "--", *map(str, worker)]
        run = subprocess.run(command, capture_output=True, text=True, check=False)
        seconds = time.monotonic() - began
        is_complete = run.returncode == 0 and "not_measured" not in run.stdout
        print(f"{name}: {seconds:.1f} s{'' if is_complete else ', incomplete'}")
        is_met &= is_complete and seconds <= CARD_SECONDS_MAX
    return is_met


def stalled_run(locklab: str, lock: str) -> Counter[str]:
    expected = dict.fromkeys(MISTAKES, "pass") | EXPECTED[lock]
    flags = ["--json", "--patience=7s", "--only", ",".join(expected)]
    flags += ["--ttl=2s"] if lock == "timestamp_in_value" else []
    worker = [sys.executable, "-IS", WORKERS / "stall.py", WORKERS / "handwritten.py", lock]
    command = [locklab, "check", *flags, "--", *map(str, worker)]
    run = subprocess.run(command, capture_output=True, text=True, check=False)
    results = json.loads(run.stdout)["parts"][0]["evidence"]
    if not results:
        print(f"{lock}: refused: {run.stderr[-300:]}", flush=True)
        return Counter(["refused"])
    counts: Counter[str] = Counter()
    for result in results:
        if result["verdict"] == expected[result["trial"]]:
            counts["right"] += 1
        else:
            kind = "not measured" if result["verdict"] == "not_measured" else "wrong"
            counts[kind] += 1
            print(f"{lock}: {result['trial']}: {kind}: {result['detail']}", flush=True)
    return counts


def stalls(locklab: str, runs: str = "50") -> bool:
    locks = [list(EXPECTED)[run % len(EXPECTED)] for run in range(int(runs))]
    with ThreadPoolExecutor(6) as pool:
        counts = sum(pool.map(lambda lock: stalled_run(locklab, lock), locks), Counter[str]())
    print(f"{runs} runs; verdicts: {dict(counts)}")
    return counts["wrong"] == 0 and counts["right"] > 0


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["card", binary]:
            sys.exit(not card(binary))
        case ["stalls", binary, *count] if len(count) <= 1:
            sys.exit(not stalls(binary, *count))
        case _:
            sys.exit(__doc__)
