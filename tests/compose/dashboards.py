"""`make dashboards`, beside a Locklab that runs outside of Docker."""

import contextlib
import json
import os
import shutil
import subprocess
import urllib.parse
import urllib.request

from daemon import PRIVATE, PROGRAMS, Failed, run, until

SERVICES = ["grafana", "prometheus"]
SOLD = 'sum(locklab_purchases_total{outcome="sold",instance=~"%s:.*"})'


def get(address):
    with urllib.request.urlopen(f"http://127.0.0.1:{address}", timeout=10) as response:
        return json.load(response)


def prepare(root, checkout, compose):
    """Copies what the target needs, and gives its containers the programs of this machine."""
    paths = ["Makefile", ".env", "scripts", "deploy/dashboards"]
    run("cp", "--recursive", "--parents", *paths, checkout, cwd=root)
    compose = json.loads(json.dumps(compose))
    for name in SERVICES:
        mounts = ["/usr:/usr:ro", f"{root}/tests/compose/programs:{PROGRAMS}:ro"]
        compose["services"][name]["volumes"] += mounts
    (checkout / "docker-compose.yml").write_text(json.dumps(compose))


def docker_path(root, system):
    """A PATH whose `docker` has a current Compose, and reports this operating system."""
    docker = PRIVATE / "bin/docker"
    docker.parent.mkdir(exist_ok=True)
    docker.write_text(f"""#!/bin/sh
case $1 in
compose) shift; exec {root}/.venv/bin/docker-compose "$@" ;;
info) echo {system} ;;
*) exec {shutil.which("docker")} "$@" ;;
esac
""")
    docker.chmod(0o755)
    return f"{docker.parent}:{os.environ['PATH']}"


@contextlib.contextmanager
def running(*command):
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.terminate()


def listeners():
    return {line.split()[3] for line in run("ss", "-Hltn").splitlines()}


def shows_a_sale(checkout, environment, scraped_host):
    before = listeners()
    run("make", "dashboards", cwd=checkout, env=environment)
    started = run("docker", "ps", "--all", "--format", '{{.Label "com.docker.compose.service"}}')
    opened = listeners() - before
    if sorted(started.split()) != SERVICES or opened != {"127.0.0.1:3000", "127.0.0.1:9090"}:
        raise Failed(f"make dashboards started {started.split()}, and opened {opened}")
    query = "3000/api/v1/query?query=" + urllib.parse.quote(SOLD % scraped_host)
    until(
        "Grafana's data source has the sale",
        lambda: [it["value"][1] for it in get(query)["data"]["result"]] == ["1"],
    )
    run("make", "dashboards-down", cwd=checkout, env=environment)
    if listeners() != before:
        raise Failed(f"make dashboards-down left {listeners() - before}")


def check_dashboards(root, checkout, compose, locklab):
    prepare(root, checkout, compose)
    address = "127.0.0.1:8090"
    gateway = run("ip", "-4", "-brief", "address", "show", "docker0").split()[2].split("/")[0]
    environment = {**os.environ, "LOCKLAB_LISTEN": address}
    with running(locklab, "--listen", address):
        until("Locklab listens", lambda: address in listeners())
        get("8090/purchase?lock=safe")
        shows_a_sale(checkout, {**environment, "PATH": docker_path(root, "Debian")}, "127.0.0.1")
        # Docker Desktop forwards host.docker.internal to the host's loopback like this.
        with running("socat", f"TCP-LISTEN:8090,bind={gateway},fork", f"TCP:{address}"):
            until("the forwarder listens", lambda: f"{gateway}:8090" in listeners())
            environment["PATH"] = docker_path(root, "Docker Desktop")
            shows_a_sale(checkout, environment, "host.docker.internal")
    print("compose: make dashboards: scrapes the host, and listens on 127.0.0.1 only", flush=True)
