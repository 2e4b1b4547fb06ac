"""Starts docker-compose.yml as its readers do, wherever a Docker daemon can be started.

No image is fetched: an empty one stands in for each, and is given the programs of this machine. Their
versions may be others, and Grafana is left out, which Debian does not have. All else is as the file says:
users, rights, limits, files, health checks, names, ports, and who waits for whom. The client is configured
with a proxy that is down, so no service may use it.

The daemon has namespaces and folders of its own: it takes no port of this machine, and nothing of it stays.
`make compose-check` runs this.
"""

import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import time
import urllib.request

import yaml

from daemon import PRIVATE, PROGRAMS, SOCKET, Failed, NoDaemon, isolated, make_images, run, start, until
from dashboards import check_dashboards
from readme import check_readme

ROOT = pathlib.Path(__file__).parents[2]
CHECKOUT = PRIVATE / "checkout"
COMPOSE = yaml.safe_load((ROOT / "docker-compose.yml").read_text())
SERVICES = {name: it for name, it in COMPOSE["services"].items() if name != "grafana"}


def ask(address, method="GET"):
    """What a server on this machine answers, or None."""
    request = urllib.request.Request(f"http://127.0.0.1:{address}", method=method)
    with contextlib.suppress(OSError):
        with urllib.request.urlopen(request, timeout=10) as answer:
            return json.load(answer)
    return None


def copy_checkout():
    """The files that containers are given, as somebody has them who cloned under umask 077."""
    mounts = [mount for service in COMPOSE["services"].values() for mount in service.get("volumes", [])]
    for path in {mount.split(":")[0] for mount in mounts if mount.startswith("./")}:
        (CHECKOUT / path).parent.mkdir(parents=True, exist_ok=True)
        run("cp", "--recursive", ROOT / path, CHECKOUT / path)
    run("chmod", "--recursive", "u=rwX,go=", CHECKOUT)


def configure_proxy():
    """Compose passes this proxy to every container. Its port is closed."""
    proxy = "http://127.0.0.1:1"
    (PRIVATE / "client").mkdir()
    proxies = {"default": {"httpProxy": proxy, "httpsProxy": proxy}}
    (PRIVATE / "client/config.json").write_text(json.dumps({"proxies": proxies}))
    os.environ["DOCKER_CONFIG"] = str(PRIVATE / "client")


def program_mounts(locklab):
    """The volumes that give a container the programs of this machine."""
    programs = [*(ROOT / "tests/compose/programs").iterdir(), pathlib.Path(locklab), pathlib.Path(shutil.which("k6"))]
    return ["/usr:/usr:ro", *(f"{file.resolve()}:{PROGRAMS}/{file.name}:ro" for file in programs)]


def unwell():
    """What containers said that have ended, or fail their health check."""
    said = ""
    for container in run("docker", "container", "ls", "--all", "--quiet").split():
        [about] = json.loads(run("docker", "inspect", container))
        state = about["State"]
        checks = state.get("Health", {"Status": "healthy", "Log": []})
        if state["Running"] and checks["Status"] != "unhealthy":
            continue
        logs = subprocess.run(["docker", "logs", "--tail", "20", container], capture_output=True, check=False)
        last = "".join(check["Output"] for check in checks["Log"][-1:])
        said += f"{about['Name']}: {state['Status']}, {checks['Status']}: {last}\n"
        said += (logs.stdout + logs.stderr).decode()
    return said


class Project:
    """The file under one profile."""

    def __init__(self, profile, locklab):
        """Chooses the services of the profile, and gives them the programs of this machine.

        Debian's docker-compose does not know that a service may wait for another one only if that is in
        the profile (`required: false`). So the others are left out here.
        """
        chosen = {
            name: service
            for name, service in SERVICES.items()
            if {profile, "k6"} & {*service.get("profiles", [profile])}
        }
        mounts = program_mounts(locklab)
        for name, service in chosen.items():
            waits = service.get("depends_on", {}).items()
            waits = {other: {"condition": how["condition"]} for other, how in waits if other in chosen}
            volumes = [*service.get("volumes", []), *mounts]
            chosen[name] = {**service, "depends_on": waits, "volumes": volumes}
            chosen[name].pop("build", None)
        self.profile, self.services = profile, chosen
        self.file = PRIVATE / f"{profile}.json"
        self.file.write_text(json.dumps({**COMPOSE, "services": chosen}))

    def compose(self, *command, **variables):
        """Runs a command of Compose."""
        project = ["docker-compose", "--project-name", "locklab", "--project-directory", CHECKOUT]
        variables = {**os.environ, "COMPOSE_PROFILES": self.profile, **variables}
        try:
            return run(*project, "--file", self.file, *command, env=variables)
        except Failed as why:
            raise Failed(f"{why}\n{unwell()}") from None

    def start_for_k6(self):
        """Starts what k6 needs, and waits for it, as `docker compose run k6` does first.

        Debian's docker-compose does not wait.
        """
        needed = self.services["k6"]["depends_on"]
        self.compose("up", "--detach", *needed)
        for service in needed:
            healthy = ["--filter", "health=healthy", "--filter", f"label=com.docker.compose.service={service}"]
            until(f"{service} is healthy", lambda: run("docker", "container", "ls", "--quiet", *healthy))

    def race(self, script, *flags):
        """Runs a k6 script."""
        self.start_for_k6()
        return self.compose("run", "--rm", "--no-deps", "k6", "run", "--quiet", *flags, script)

    def end(self):
        """Takes everything down, of which nothing may be left."""
        self.compose("down", "--volumes")
        for kind in ("container ls --all", "volume ls", "network ls --filter type=custom"):
            left = run("docker", *kind.split(), "--quiet")
            if left:
                raise Failed(f"{kind}: left over: {left}")


def sells_everything(project):
    """What k6 needs is all that is needed."""
    project.start_for_k6()

    def strategies():
        listed = ask("8080/strategies")
        return listed["strategies"] + listed["added"]

    def missing():
        return [it["name"] for it in strategies() if not it["available"]]

    # Nodes of Redlock do not vote before they have been up for some time.
    if missing() not in ([], ["redlock"]):
        raise Failed(f"not available: {missing()}")
    until("redlock is available", lambda: not missing())
    locks = ",".join(it["name"] for it in strategies())
    project.race("smoke-test.js", "-e", f"LOCKS={locks}")
    return "every strategy sells"


def is_watched(_):
    """Prometheus has the rules, and finds Locklab."""
    files = (ROOT / "prometheus/rules").glob("*.yml")
    expected = sum(len(yaml.safe_load(file.read_text())["groups"]) for file in files)
    found = len(ask("9090/api/v1/rules")["data"]["groups"])
    if found != expected:
        raise Failed(f"Prometheus has {found} of {expected} groups of rules")
    up = "9090/api/v1/query?query=up%7Bjob%3D%22locklab%22%7D"
    until("Prometheus finds Locklab", lambda: "1" in str(ask(up)["data"]["result"][-1:]))
    return f"Prometheus has {found} groups of rules"


def has_several_servers(project):
    """Three servers get ports of their own."""
    project.compose("up", "--detach", "--scale", "app=3", LOCKLAB_PORT="8080-8089")
    ports = range(8080, 8090)
    until("three servers answer", lambda: sum(bool(ask(f"{it}/strategies")) for it in ports) == 3)
    return "three servers"


def survives_its_primary(project):
    """Purchases go on when a primary has been killed, which comes back as a replica."""
    project.race("oversell-test.js")
    primary = {"cluster": "cluster-1", "failover": "redis-1"}[project.profile]
    project.compose("kill", primary)

    def sells(product):
        ask(f"8080/reset?product={product}&stock=1", "POST")
        return (ask(f"8080/purchase?product={product}", "POST") or {}).get("outcome") == "sold"

    # In a cluster, each of them is at another primary.
    until("a replica takes over", lambda: all(map(sells, "abc")))
    project.compose("start", primary)
    role = ["exec", "-T", primary, "redis-cli", "role"]
    until("the old primary follows", lambda: project.compose(*role).startswith("slave"))
    return "a replica takes over"


def sells_alone(project):
    """The smallest profile."""
    project.race("oversell-test.js")
    return "one Redis is enough"


def adds_latency(project: Project) -> str:
    """LOCKLAB_LATENCY reaches the server, whose relay finds Redis by its name."""
    project.compose("up", "--detach", *project.services["k6"]["depends_on"], LOCKLAB_LATENCY="20ms")
    until("the server has a relay", lambda: (ask("8080/latency") or {}).get("backends"))
    until("a sale is delayed", lambda: (ask("8080/purchase", "POST") or {}).get("duration_ms", 0) > 60)
    return "latency is added"


LESSONS = {
    "all": [sells_everything, is_watched, has_several_servers],
    "failover": [survives_its_primary],
    "cluster": [survives_its_primary],
    "minimal": [sells_alone, adds_latency],
}


def check(cgroup, locklab):
    """Starts the daemon and then every profile."""
    os.environ["DOCKER_HOST"] = SOCKET
    daemon = start(cgroup)
    variables = re.findall("^ENV .*", (ROOT / "Dockerfile").read_text(), re.M)
    make_images({service["image"] for service in COMPOSE["services"].values()}, variables)
    copy_checkout()
    configure_proxy()
    for profile, lessons in LESSONS.items():
        began = time.monotonic()
        project = Project(profile, locklab)
        shown = [lesson(project) for lesson in lessons]
        project.end()
        print(f"compose: {profile}: {', '.join(shown)}: {time.monotonic() - began:.0f} s", flush=True)
    check_readme(ROOT, CHECKOUT, COMPOSE, program_mounts(locklab))
    check_dashboards(ROOT, CHECKOUT, COMPOSE, locklab)
    daemon.terminate()
    daemon.wait()


def skip(why):
    """Says, so that nobody overlooks it, that nothing was checked."""
    line = "*" * 100
    print(f"{line}\ndocker-compose.yml was NOT STARTED, and so not checked: {why}\n{line}", flush=True)


def main(locklab):
    """Runs the check in namespaces of its own."""
    missing = [program for program in ("dockerd", "docker-compose") if not shutil.which(program)]
    if missing:
        return skip(f"{' and '.join(missing)} missing (Debian: apt-get install docker.io docker-compose)")
    if os.geteuid() != 0:
        return skip("that takes root")
    return isolated(__file__, locklab)


def inside(locklab, cgroup):
    """Runs the check, and says why it failed or could not be run."""
    try:
        check(f"/{cgroup}", locklab)
    except NoDaemon as why:
        skip(why)
    except Failed as why:
        return f"compose: {why}"
    return 0


if __name__ == "__main__":
    sys.exit((inside if len(sys.argv) == 3 else main)(*sys.argv[1:]))
