"""Runs `locklab check-app` on public packages with publicly reported races, and on their fixes.

Usage: python3 checkers/benches/real-bugs/run.py LOCKLAB [NAME[@VERSION]...]

It needs PostgreSQL, Redis, psql, curl, Python 3.11, and Node 26 with npm. CHECK_APP_FLAGS replaces the
default limits of a check. Packages and JSON reports are kept in .venv/real-bugs/.
"""

import csv
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[3]
DRIVERS = ROOT / "checkers/real-bugs"
CACHE = ROOT / ".venv/real-bugs"
FLAGS = shlex.split(os.environ.get("CHECK_APP_FLAGS", "--time 10m --patience 180s"))
COLUMNS = ("Package", "Report", "Bug", "Result", "Schedules", "Seconds")


@dataclass(frozen=True)
class Case:
    """A row of cases.tsv."""

    name: str
    driver: str  # The folder in checkers/real-bugs/.
    operations: str  # The value of --only.
    installer: str  # npm or pip.
    package: str
    broken: str
    fixed: str  # "-" if no release fixes the bug.
    dependencies: str
    report: str  # OWNER/REPOSITORY#NUMBER on GitHub.
    bug: str
    expected: str  # "found", or "missed" for a known gap.
    finding: str  # A regular expression that identifies the bug in "ID OPERATIONS: TITLE OUTPUT".

    def versions(self) -> list[str]:
        return [self.broken] if self.fixed == "-" else [self.broken, self.fixed]

    def matches(self, finding: dict[str, Any]) -> bool:
        text = f"{finding['id']} {','.join(finding['operations'] or [])}: {finding['title']}"
        output = [line for excerpt in finding["excerpts"] for line in excerpt["lines"]]
        return re.search(self.finding, " ".join([text, *output])) is not None


def read_cases() -> list[Case]:
    with Path(__file__).with_name("cases.tsv").open(encoding="utf-8") as file:
        return [Case(**row) for row in csv.DictReader(file, delimiter="\t")]


def run(*command: str | Path) -> None:
    subprocess.run(command, stdout=sys.stderr, check=True)


def install(case: Case, version: str) -> Path:
    folder = CACHE / f"{case.package}-{version}"
    if folder.exists():
        return folder
    print(f"Installing {case.package} {version}…", file=sys.stderr)
    dependencies = case.dependencies.split()
    try:
        if case.installer == "npm":
            flags = ["--silent", "--no-audit", "--no-fund", "--ignore-scripts", "--prefix"]
            run("npm", "install", *flags, folder, f"{case.package}@{version}", *dependencies)
        else:
            # One pip serves all environments: bootstrapping it takes longer than most installs.
            pip = CACHE / "pip/bin/pip"
            if not pip.exists():
                run(sys.executable, "-m", "venv", CACHE / "pip")
            run(sys.executable, "-m", "venv", "--without-pip", folder)
            flags = ["--quiet", "--disable-pip-version-check", "--no-compile"]
            requirements = [f"{case.package}=={version}", *dependencies]
            run(pip, "--python", folder / "bin/python", "install", *flags, *requirements)
    except BaseException:
        # The next run would take a partial installation for a complete one.
        shutil.rmtree(folder, ignore_errors=True)
        raise
    return folder


def check(locklab: str, case: Case, version: str) -> tuple[dict[str, Any], float]:
    """Returns the JSON report, and the seconds that the whole check took."""
    folder = install(case, version)
    environment = os.environ | {
        "PATH": f"{folder / 'bin'}{os.pathsep}{os.environ['PATH']}",
        "NODE_PATH": str(folder / "node_modules"),
        "PYTHONPATH": f".{os.pathsep}{DRIVERS}",
        "PYTHONPYCACHEPREFIX": str(CACHE / "pycache"),
        "DJANGO_SETTINGS_MODULE": "settings",
    }
    print(f"Checking {case.name}@{version}…", file=sys.stderr)
    started = time.monotonic()
    done = subprocess.run(
        [locklab, "check-app", "--json", "--only", case.operations, *FLAGS],
        cwd=DRIVERS / case.driver,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    seconds = time.monotonic() - started
    (CACHE / "reports").mkdir(exist_ok=True)
    (CACHE / f"reports/{case.name}@{version}.json").write_text(done.stdout, encoding="utf-8")
    try:
        report: dict[str, Any] = json.loads(done.stdout)
    except json.JSONDecodeError:
        report = {"result": f"no report (exit code {done.returncode})"}
    if report["result"] not in ("pass", "fail"):
        print(report.get("answer", done.stderr), file=sys.stderr)
    return report, seconds


def judge(case: Case, version: str, report: dict[str, Any]) -> tuple[str, str, bool]:
    """Returns the result, the number of schedules, and whether the result is acceptable."""
    is_broken = version == case.broken
    failures = [it for it in report.get("findings", []) if it["severity"] == "failure"]
    if bug := next(filter(case.matches, failures), None):
        result = "found" if is_broken else "still fails"
        return f"{result}: `{bug['id']}`", str(bug["schedule_number"] or "-"), is_broken
    may_miss = is_broken and case.expected == "missed"
    if report["result"] not in ("pass", "fail"):
        return report["result"], "-", may_miss
    pairs = report["pairs"]
    schedules = sum(pair[kind]["run"] for pair in pairs for kind in ("single_pauses", "two_pauses"))
    result = "missed" if is_broken else "fixed"
    if others := sorted({f"`{it['id']}`" for it in failures}):
        result += f"; another finding: {', '.join(others)}"
    if left_out := sum(pair["single_pauses"]["left_out"] for pair in pairs):
        result += f"; schedules with one pause not run: {left_out}"
    return result, str(schedules), may_miss or not is_broken


def print_row(*cells: str) -> None:
    print(f"| {' | '.join(cells)} |", flush=True)


def main() -> int:
    if len(sys.argv) < 2 or not (locklab := shutil.which(sys.argv[1])):
        sys.exit(__doc__)
    names = set(sys.argv[2:])
    checks = {f"{it.name}@{v}": (it, v) for it in read_cases() for v in it.versions()}
    if unknown := names - checks.keys() - {case.name for case, _ in checks.values()}:
        sys.exit(f"Unknown case: {', '.join(sorted(unknown))}. Valid cases: {', '.join(checks)}")
    print_row(*COLUMNS)
    print_row(*["---"] * 4, *["--:"] * 2)
    unexpected = []
    for label, (case, version) in checks.items():
        if names and not names & {label, case.name}:
            continue
        report, seconds = check(os.path.abspath(locklab), case, version)
        result, schedules, is_acceptable = judge(case, version, report)
        repository, number = case.report.split("#")
        link = f"[#{number}](https://github.com/{repository}/issues/{number})"
        bug = (link, case.bug) if version == case.broken else ("", "")
        print_row(f"{case.package} {version}", *bug, result, schedules, f"{seconds:.0f}")
        if not is_acceptable:
            unexpected.append(label)
    if unexpected:
        print(f"Unexpected results: {', '.join(unexpected)}", file=sys.stderr)
    return 1 if unexpected else 0


if __name__ == "__main__":
    sys.exit(main())
