"""Runs cases of checkers/fixtures/apps/cases.tsv on real servers, and prints their reports.

With --record, it also saves their runs in checkers/recorded/runs/, from which the tests judge them.
"""

import argparse
import csv
import fnmatch
import gzip
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped, unused-ignore]

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = ROOT / "checkers/fixtures/apps"
RUNS = ROOT / "checkers/recorded/runs"
# A value is written once and then referred to, if its JSON has at least this many characters.
SHARED_MIN = 40
# Of a response that is neither an operation's last nor an error, only the start is kept.
BODY_MAX = 100
# Longer runs are compressed, because their diff is too long to review.
TEXT_MAX = 500_000
ERROR = re.compile(r"error|exception|traceback|:in |^\s+at |^#\d", re.IGNORECASE | re.MULTILINE)

Case = dict[str, str]


class Bytes(str):
    """A list of bytes that is valid UTF-8, and is written as text."""


def tidy_run(run: dict[str, Any]) -> None:
    """Numbers connections and transactions from 1, so that equal steps of two runs are equal."""
    numbers: dict[str, dict[str, int]] = {"session": {}, "transaction": {}}
    for step in run["steps"]:
        for name, known in numbers.items():
            if (value := step.get(name)) is not None:
                number = known.setdefault(str(value), len(known) + 1)
                step[name] = {"Sql": number} if name == "session" else number
    last = {exchange["slot"]: exchange for exchange in run["exchanges"]}
    for exchange in run["exchanges"]:
        if exchange is not last[exchange["slot"]] and (exchange["status"] or 500) < 400:
            del exchange["body"][BODY_MAX:]
    # A log is read only for the errors in it.
    run["logs"] = {slot: log for slot, log in run["logs"].items() if ERROR.search(log)}


def without_paths(text: str) -> str:
    for path, name in [(str(ROOT), "/locklab"), (sys.base_prefix, "/usr")]:
        text = text.replace(path, name)
    return text


def compact(value: Any, shared: dict[str, Any]) -> Any:
    """Makes equal values one object, for which YAML writes an anchor and its aliases."""
    if isinstance(value, str):
        return without_paths(value)
    if isinstance(value, dict):
        if "steps" in value and "exchanges" in value:
            tidy_run(value)
        value = {name: compact(member, shared) for name, member in value.items()}
    elif isinstance(value, list):
        is_bytes = len(value) > 2 and all(type(it) is int and 0 <= it < 256 for it in value)
        if is_bytes and bytes(value).decode(errors="replace").encode() == bytes(value):
            return Bytes(without_paths(bytes(value).decode()))
        value = [compact(item, shared) for item in value]
    text = json.dumps(value)
    return shared.setdefault(text, value) if len(text) >= SHARED_MIN else value


def write_runs(runs: Any, path: Path) -> None:
    class Dumper(yaml.SafeDumper):  # type: ignore[misc, unused-ignore]
        def generate_anchor(self, node: Any) -> str:
            self.last_anchor_id += 1
            return str(self.last_anchor_id)

    def represent_mapping(dumper: Any, members: dict[str, Any]) -> Any:
        # A step, or anything smaller, takes one line.
        is_small = "statement" in members or len(json.dumps(members)) < 300
        return dumper.represent_mapping("tag:yaml.org,2002:map", members, is_small or None)

    def represent_list(dumper: Any, items: list[Any]) -> Any:
        is_small = len(json.dumps(items)) < 600
        return dumper.represent_sequence("tag:yaml.org,2002:seq", items, is_small or None)

    def represent_text(dumper: Any, text: str) -> Any:
        # YAML 1.1 and 1.2 disagree on which other plain texts are numbers.
        tag = "!bytes" if isinstance(text, Bytes) else "tag:yaml.org,2002:str"
        is_plain = text[:1].isalpha() and text.isprintable()
        return dumper.represent_scalar(tag, str(text), None if is_plain else '"')

    Dumper.add_representer(dict, represent_mapping)
    Dumper.add_representer(list, represent_list)
    Dumper.add_multi_representer(str, represent_text)
    Dumper.add_representer(str, represent_text)
    text = yaml.dump(compact(runs, {}), Dumper=Dumper, sort_keys=False, width=1 << 30)
    compressed = path.with_name(f"{path.name}.gz")
    if len(text) > TEXT_MAX:
        compressed.write_bytes(gzip.compress(text.encode(), mtime=0))
        path.unlink(missing_ok=True)
    else:
        path.write_text(text)
        compressed.unlink(missing_ok=True)


def run(case: Case, binary: Path, records: bool) -> str:
    environment = {
        "PATH": f"{ROOT}/.venv/bin:{binary.parent}:{os.environ['PATH']}",
        "NODE_PATH": f"{ROOT}/.venv/node/node_modules",
        "PYTHONDONTWRITEBYTECODE": "1",
    }
    with tempfile.NamedTemporaryFile() as runs:
        flags = ["--save-runs", runs.name] if records else []
        result = subprocess.run(
            [str(binary), "check-app", *flags, *shlex.split(case["arguments"])],
            cwd=PROGRAMS / case["folder"],
            env=environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        if result.returncode not in (0, 1, 2):
            sys.exit(f"{case['name']} ended with exit code {result.returncode}: {result.stderr}")
        if records:
            write_runs(json.load(runs), RUNS / f"{case['name']}.yaml")
    heading = f"== {case['name']}: exit code {result.returncode}, expected `{case['verdict']}`"
    return f"{heading}\n{result.stdout or result.stderr}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--record", action="store_true")
    parser.add_argument("--binary", type=Path, default=ROOT / "target/debug/locklab")
    parser.add_argument("names", nargs="+", help="names of cases, in which * matches any text")
    options = parser.parse_args()
    with (PROGRAMS / "cases.tsv").open() as table:
        rows = csv.DictReader(table, delimiter="\t", quoting=csv.QUOTE_NONE)
        cases = {row["name"]: row for row in rows}
    names: dict[str, None] = {}
    for pattern in options.names:
        if not (matches := fnmatch.filter(cases, pattern)):
            parser.error(f"no case matches '{pattern}'. The names are in checkers/fixtures/apps/cases.tsv")
        names |= dict.fromkeys(matches)
    # Each case runs in its own folder.
    binary = options.binary.resolve()
    with ThreadPoolExecutor(2 * (os.cpu_count() or 1)) as pool:
        for report in pool.map(lambda it: run(cases[it], binary, options.record), names):
            print(report, flush=True)


if __name__ == "__main__":
    main()
