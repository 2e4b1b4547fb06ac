"""`python scenarios.py NAME` runs one scenario of `locklab check-app --record`, in a copy of this
folder. It exits with 0 if the scenario passes."""

import fcntl
import json
import os
import pty
import re
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import termios
import threading
import time
from contextlib import suppress
from pathlib import Path
from xml.etree import ElementTree

DEADLINE = 600
PROJECT = """setup = "python shop.py setup"
serve = "python shop.py serve"
isolate = true
"""
SCENARIOS = {}
started = []


def scenario(function):
    SCENARIOS[function.__name__] = function
    return function


def wait_until(condition, process=None):
    deadline = time.monotonic() + DEADLINE
    while True:
        has_ended = process is not None and process.has_ended()
        if result := condition():
            return result
        assert not has_ended, "the process ended too early"
        assert time.monotonic() < deadline, "the deadline has passed"
        time.sleep(0.05)


class Process:
    """Collects the output of a command, which runs on a terminal or with pipes."""

    def __init__(self, *command, terminal=False, **variables):
        self.command, self.output, self.readers = command, {}, []
        streams = dict.fromkeys(["stdin", "stdout", "stderr"], subprocess.PIPE)
        if terminal:
            self.keyboard, device = pty.openpty()
            fcntl.ioctl(device, termios.TIOCSWINSZ, struct.pack("4H", 50, 200, 0, 0))
            streams = dict.fromkeys(streams, device)
        environment = os.environ | variables
        self.child = subprocess.Popen(command, env=environment, start_new_session=True, **streams)
        started.append(self)
        if terminal:
            os.close(device)
            self.collect("stdout", self.keyboard)
        else:
            self.collect("stdout", self.child.stdout.fileno())
            self.collect("stderr", self.child.stderr.fileno())

    def collect(self, name, descriptor):
        def read():
            # A terminal reports its end as an error.
            with suppress(OSError):
                while data := os.read(descriptor, 1 << 16):
                    self.output[name] += data

        self.output[name] = b""
        self.readers.append(threading.Thread(target=read, daemon=True))
        self.readers[-1].start()

    @property
    def text(self):
        """Both outputs, on one line and without colours."""
        text = b"\n".join(self.output.values()).decode(errors="replace")
        return " ".join(re.sub(r"\x1b\[[0-9;?]*[A-Za-z]", "", text).split())

    @property
    def report(self):
        return json.loads(self.output["stdout"])

    def has_ended(self):
        return self.child.poll() is not None and not any(it.is_alive() for it in self.readers)

    def wait_for(self, pattern):
        return wait_until(lambda: re.search(pattern, self.text), self)

    def expect(self, code, *texts):
        wait_until(self.has_ended)
        assert self.child.returncode == code, f"exit code {self.child.returncode}, not {code}"
        for text in texts:
            assert text in self.text, f"the output lacks {text!r}"
        return self

    def family(self):
        """The ids of this process and its descendants."""
        parents = {int(it.name): status(it.name, "PPid") for it in Path("/proc").glob("[0-9]*")}
        family = [self.child.pid]
        for member in family:
            family.extend(child for child, parent in parents.items() if parent == str(member))
        return family


def status(process, field):
    with suppress(OSError):
        match = re.search(
            rf"^{field}:\s+(\S+)", Path(f"/proc/{process}/status").read_text(), re.MULTILINE
        )
        return match and match[1]


def is_running(process):
    return status(process, "State") not in (None, "Z")


def configure(lines):
    Path("locklab.toml").write_text(f"{PROJECT}{lines}\n")


def check(*arguments, **options):
    return Process("locklab", "check-app", "--budget", "2", *arguments, **options)


def record(steps, *flags, **variables):
    return check("--record", *flags, "--", "python", "client.py", *steps.split(), **variables)


def races(run):
    """The pairs of the findings, of a check that must fail."""
    findings = run.expect(1).report["findings"]
    return [sorted(it["operations"]) for it in findings if it["id"] == "race"]


def expect_race(run, route):
    """`route` races with itself, and every request has replayed."""
    assert [route, route] in races(run)
    assert run.report["recording"]["left_out"] == []
    assert run.report["recording"]["failure"] is None


@scenario
def signed_cookie():
    run = record("/buy", SESSIONS="cookie")
    run.expect(1, "Recorded POST /buy", "Found `race`", "products.stock", "shop.py:")


@scenario
def database_sessions():
    run = record("/buy", "--json")
    expect_race(run, "POST /buy")
    assert run.report["recording"]["checked"] == ["POST /login", "POST /buy"]


@scenario
def redis_sessions():
    expect_race(record("/buy", "--json", SESSIONS="redis"), "POST /buy")


@scenario
def jwt():
    expect_race(record("/buy", "--json", SESSIONS="jwt"), "POST /buy")


@scenario
def memory_sessions():
    record("/buy", SESSIONS="memory").expect(2, "POST /buy", "401", "sessions", "in its memory")


@scenario
def mysql_cascade():
    """The cancellation replays only if the line that its cascade has deleted is restored."""
    run = record("order_and_cancel", "--json", "--db", "mysql")
    expect_race(run, "POST /orders/*/cancel")


@scenario
def worker():
    configure('worker = "python shop.py work"')
    run = record("/mail", "--json", SESSIONS="cookie")
    expect_race(run, "POST /mail")
    assert "counters.value" in run.report["findings"][0]["title"]


@scenario
def record_key_and_port():
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        configure(f'record = "SHOP_ADDRESS=127.0.0.1:{port} python client.py /restock"')
        check("--record-port", str(port)).expect(2, "pass another --record-port")
    check("--record-port", str(port), SESSIONS="cookie").expect(0, "Recorded POST /restock")


@scenario
def named_operations():
    configure('operations.like.request = "POST /like"')
    record("/restock", SESSIONS="cookie").expect(0, "the operations in locklab.toml")


@scenario
def only_and_merged():
    steps = "/like order_and_cancel order_and_cancel order_and_cancel"
    run = record(steps, "--json", "--only", "POST /orders/*/cancel", SESSIONS="cookie")
    expect_race(run, "POST /orders/*/cancel")
    recording = run.report["recording"]
    assert recording["checked"] == ["POST /orders/*/cancel", "POST /orders/*/cancel (last)"]
    assert [recording[it] for it in ("requests", "writing", "merged", "filtered")] == [8, 7, 1, 4]
    record("/like", "--only", "POST /buy").expect(2, "matches --only", "POST /like")


@scenario
def repeatable_plan():
    """One job on an idle machine finds what two jobs find beside two busy loops."""
    arguments = ["/restock /buy /take", "--json", "--time", "none"]
    idle = record(*arguments, "--accept", SESSIONS="cookie").expect(0).report
    loops = [Process("timeout", str(DEADLINE), "sh", "-c", "while :; do :; done") for _ in "ab"]
    busy = record(*arguments, "--jobs", "2", SESSIONS="cookie").expect(0)
    for loop in loops:
        loop.child.terminate()
    assert "Only one job runs" not in busy.text
    assert busy.report["pairs"] == idle["pairs"]
    assert len(idle["accepted"]) > 2 and idle["recording"]["unreached_pairs"] == 0


@scenario
def jobs_on_mysql():
    run = record("order_and_cancel /buy", "--json", "--db", "mysql", "--jobs", "2")
    expect_race(run, "POST /orders/*/cancel")
    expect_race(run, "POST /buy")
    assert "Only one job runs" not in run.text


@scenario
def shared_row():
    run = record("/restock /take", "--json", SESSIONS="cookie")
    assert races(run) == [["POST /restock", "POST /take"]]


@scenario
def lockstep():
    run = record("/reserve", "--json", "--lockstep", SESSIONS="cookie")
    assert races(run) == [["POST /reserve", "POST /reserve of buyer 2"]]


@scenario
def accept_and_ci():
    steps, variables = "order_and_cancel", {"SESSIONS": "cookie"}
    flags = ["--only", "POST /orders/*/cancel", "--junit", "junit.xml"]
    record(steps, *flags, GITHUB_ACTIONS="true", **variables).expect(1, "::error file=shop.py,")
    [failed] = ElementTree.parse("junit.xml").findall(".//testcase[failure]")
    assert "POST /orders/*/cancel" in failed.get("name")
    record(steps, *flags, "--accept", **variables).expect(0)
    # The order has another id now.
    record(f"/orders {steps}", *flags, **variables).expect(0, "Accepted")
    assert not ElementTree.parse("junit.xml").findall(".//failure")


@scenario
def own_request():
    expect_race(record("/checkout", "--json", SESSIONS="cookie"), "POST /checkout")


@scenario
def long_poll():
    expect_race(record("buy_beside_poll", "--json", SESSIONS="cookie"), "POST /buy")


@scenario
def work_after_response():
    expect_race(record("/later /restock", "--json", SESSIONS="cookie"), "POST /later")


@scenario
def work_after_later_requests():
    report = record("/restock defer", "--json", SESSIONS="cookie").expect(0).report
    assert "request-left-out" in [it["id"] for it in report["gaps"]]
    reasons = {it["request"]: it["reason"] for it in report["recording"]["left_out"]}
    assert "a later write to counters" in reasons["POST /defer"]


@scenario
def work_always_too_late():
    run = record("/announce", "--json", SESSIONS="cookie")
    assert ["POST /announce", "POST /announce"] in races(run)
    assert run.report["recording"]["background_tables"] == ["audit", "counters"]


def create_media():
    configure('files = ["media"]')
    Path("media").mkdir()
    Path("media/old.txt").write_text("old")


def expect_original_media():
    assert {it.name: it.read_text() for it in Path("media").iterdir()} == {"old.txt": "old"}
    assert [it.name for it in Path().glob("*media*")] == ["media"]


@scenario
def files():
    create_media()
    expect_race(record("/add /remove", "--json", SESSIONS="cookie"), "POST /remove")
    expect_original_media()


def stalled_sweep(steps):
    create_media()
    run = record(steps, "--patience", "10m", SESSIONS="cookie")
    wait_until(Path("stalled").exists, run)
    assert Path(f"/proc/{run.child.pid}/cwd/media/new.txt").exists()
    return run, run.family()


@scenario
def ctrl_c():
    run, family = stalled_sweep("/add /like /stall")
    os.killpg(run.child.pid, signal.SIGINT)
    run.expect(130)
    assert b"counters.value" in run.output["stdout"]
    assert not any(map(is_running, family))
    expect_original_media()


@scenario
def ctrl_c_while_recording():
    create_media()
    run = record("/add /restock hang", SESSIONS="cookie")
    run.wait_for("Recorded POST /restock")
    family = run.family()
    os.killpg(run.child.pid, signal.SIGINT)
    run.expect(130)
    assert not any(map(is_running, family))
    expect_original_media()


@scenario
def sigkill():
    run, family = stalled_sweep("/add /stall")
    run.child.kill()
    wait_until(lambda: not any(map(is_running, family)))
    expect_original_media()


@scenario
def failing_client():
    cookie = {"SESSIONS": "cookie"}
    record("/restock fail", **cookie).expect(2, "The client failed", "the journey broke")
    record("/like fail", **cookie).expect(1, "The client failed", "counters.value")


@scenario
def time_up():
    """No schedule of /stall ends, so the time is up however fast the machine is."""
    run = record("/stall fail", "--time", "40s", "--patience", "10m", SESSIONS="cookie")
    run.expect(2, "The client failed", "0 checked", "1 without a schedule", "--time")


@scenario
def dominant_table():
    run = record(" ".join(f"/{letter}/like" for letter in "abcdefghij"), SESSIONS="cookie")
    run.wait_for("10 of them write only to counters.* --ignore counters")
    os.killpg(run.child.pid, signal.SIGINT)
    run.expect(130)


@scenario
def hanging_client():
    run = record("/restock hang", "--patience", "20s", SESSIONS="cookie")
    run.wait_for("Recorded POST /restock")
    family = run.family()
    run.expect(2, "The client sent no request for", "--patience")
    assert not any(map(is_running, family))


@scenario
def hanging_request():
    run = record("/hang", "--patience", "20s", SESSIONS="cookie")
    run.expect(2, "POST /hang was left out", "its response did not end in time")


@scenario
def silent_client():
    check("--record", "--", "true").expect(2, "no request was recorded", "$APP_URL")


@scenario
def masking():
    flags = ["--only", "POST /audit,POST /claim", "--html", "report.html", "--junit", "junit.xml"]
    for form in ("--details", "--json"):
        run = record("/audit /claim fail", form, *flags, GITHUB_ACTIONS="true")
        run.expect(1, "INSERT INTO audit", "duplicate key", "the journey broke", "***")
        cookie = Path("cookie").read_text()
        texts = {it: Path(it).read_text() for it in ("report.html", "junit.xml")}
        for name, text in (texts | {form: run.text}).items():
            for secret in ("hunter", "horse", "b3arer", cookie[:8], cookie[-8:]):
                assert secret not in text, f"{name}: {re.findall(f'.{{0,80}}{secret}', text)}"


@scenario
def by_hand():
    run = check("--record", terminal=True, CI="false")
    url = run.wait_for(r"at (http://\S+) and then press Enter")[1]
    browser = Process("node", "person.js", url)
    browser.wait_for("ordered")
    run.wait_for("Recorded POST /order")
    os.write(run.keyboard, b"\n")
    run.wait_for(r"products\.stock.*fix your code and press Enter")
    browser.child.stdin.close()
    browser.expect(0)
    shop = Path("shop.py")
    shop.write_text(shop.read_text().replace('LOCK = ""', 'LOCK = " FOR UPDATE"'))
    os.write(run.keyboard, b"\n")
    run.expect(0, "No race in")
    assert run.text.count("Recorded POST /order") == 1


@scenario
def playwright():
    modules = Path(os.environ["NODE_PATH"])
    Path("node_modules").symlink_to(modules)
    command = ["node_modules/.bin/playwright", "test", "--timeout", "180000"]
    run = check("--record", "--json", "--patience", "3m", "--", *command, SESSIONS="cookie")
    expect_race(run, "POST /order")


@scenario
def schemathesis():
    configure('record = "schemathesis run $APP_URL/openapi.json -n 5 -c not_a_server_error"')
    run = check("--json", "--patience", "3m")
    expect_race(run, "POST /like")
    assert run.report["recording"]["merged"] > 0


def peak_memory(requests):
    """Of Locklab's own processes, in kB."""
    run = record(f"bulk={requests}", "--json", SESSIONS="cookie")
    binary, peaks = os.path.realpath(shutil.which("locklab")), {}
    run.wait_for("Recording the requests")
    own = [it for it in run.family() if os.path.realpath(f"/proc/{it}/exe") == binary]

    def measure():
        peaks.update((it, int(peak)) for it in own if (peak := status(it, "VmHWM")))
        return run.has_ended()

    wait_until(measure)
    assert run.expect(0).report["recording"]["requests"] == requests
    return sum(peaks.values())


@scenario
def memory():
    create_media()
    small, large = peak_memory(500), peak_memory(5000)
    print(f"Peak memory: {small} kB for 500 requests, {large} kB for 5,000")
    assert large < min(1_000_000, 10 * small)


def main(name):
    root = Path(__file__).resolve().parents[3]
    os.environ.setdefault("NODE_PATH", f"{root}/.venv/node/node_modules")
    os.environ["CHROMIUM"] = shutil.which("chromium") or ""
    for variable in ("GITHUB_ACTIONS", "GITHUB_WORKSPACE", "GITHUB_STEP_SUMMARY"):
        os.environ.pop(variable, None)
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(Path(__file__).parent, folder, dirs_exist_ok=True)
        os.chdir(folder)
        configure("")
        try:
            SCENARIOS[name]()
        finally:
            for process in started:
                process.child.terminate()
                process.child.wait(DEADLINE)
                print("$", *process.command, flush=True)
                sys.stdout.buffer.write(b"".join(process.output.values()))


if __name__ == "__main__":
    main(sys.argv[1])
