"""The README's commands for Compose, as they are written, with a current Compose."""

import json
import os
import re

from daemon import Failed, run
from dashboards import docker_path, get

STARTED = ["app-minimal", "grafana", "prometheus", "redis"]


def services():
    return sorted(run("docker", "ps", "--all", "--format", '{{.Label "com.docker.compose.service"}}').split())


def check_readme(root, checkout, compose, mounts):
    compose = json.loads(json.dumps(compose))
    for service in compose["services"].values():
        service["volumes"] = [*service.get("volumes", []), *mounts]
        service.pop("build", None)
    (checkout / "docker-compose.yml").write_text(json.dumps(compose))
    run("cp", root / ".env", checkout)
    environment = {**os.environ, "PATH": docker_path(root, "Debian")}
    environment.pop("COMPOSE_PROFILES", None)

    block = re.search(r"```sh\n([^`]*docker compose up[^`]*)```", (root / "README.md").read_text())[1]
    *start, stop = block.splitlines()
    printed = run("sh", "-ec", "\n".join(["exec 2>&1", *start]), cwd=checkout, env=environment)
    if services() != STARTED:
        raise Failed(f"the README's commands started {services()}")
    if "http://127.0.0.1:8080/live" not in printed:
        raise Failed(f"the demo has no link that works on the host:\n{printed}")
    if not get("3000/api/v1/query?query=k6_http_reqs_total")["data"]["result"]:
        raise Failed("Grafana's data source lacks the metrics of k6")
    # As in another terminal, where the profile is not exported.
    run("sh", "-ec", stop, cwd=checkout, env=environment)
    if services():
        raise Failed(f"`{stop}` left {services()}")
    print("compose: the README's commands start, run the demo, and stop", flush=True)
