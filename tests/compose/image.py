"""Builds the Dockerfile, and buys a unit from its container. `make test-image` runs this.

No image is pulled. A minimal Debian stands in for the runtime's base image, and the same with a C
compiler and this machine's Rust for the builder's. The daemon has no network, so the stand-ins
carry the Debian packages and the crates that the build would download.
"""

import json
import os
import pathlib
import platform
import re
import shutil
import sys
import tempfile
import urllib.request

from daemon import SOCKET, Failed, NoDaemon, isolated, run, start, until

ROOT = pathlib.Path(__file__).resolve().parents[2]
DOCKERFILE = (ROOT / "Dockerfile").read_text()
BUILDER, RUNTIME = re.findall(r"^FROM (\S+)", DOCKERFILE, re.MULTILINE)
COMPILER = ["gcc", "libc6-dev"]
BUILDER_STAND_IN = f"""FROM {RUNTIME}
RUN apt-get update && apt-get install --yes --no-install-recommends {" ".join(COMPILER)}
COPY . /usr/local
ENV CARGO_HOME=/usr/local/cargo
"""
VENDORED_CRATES = """source.crates-io.replace-with = "vendor"
source.vendor.directory = "/usr/local/vendor"
"""
REVISION = "image-test"


def prepare_debian(root):
    """This machine's Debian release, from its mirror, with a local package repository."""
    suite = platform.freedesktop_os_release()["VERSION_CODENAME"]
    run(ROOT / "scripts/apt", "update")
    mirrors = run("apt-get", "indextargets", "--format", "$(REPO_URI)", f"Codename: {suite}",
                  "Origin: Debian").split()
    if not mirrors:
        raise Failed(f"apt-get knows no mirror of Debian {suite}, and this test needs Debian")
    proxy = run("apt-config", "dump", "--format", "%v", "Acquire::http::Proxy")
    environment = {**os.environ, **({"http_proxy": proxy} if proxy else {})}
    # debootstrap mounts /proc and /sys, which must not outlive it.
    run("unshare", "--mount", "debootstrap", "--variant=minbase", suite, root, mirrors[0],
        env=environment)

    repository = root / "srv/packages"
    (repository / "partial").mkdir(parents=True)
    packages = re.search(r"apt-get install ([^\\\n]*)", DOCKERFILE)[1].split()
    run(ROOT / "scripts/apt", "install", "--download-only", *packages, *COMPILER,
        f"-oDir::State::status={root}/var/lib/dpkg/status", f"-oDir::Cache::archives={repository}")
    (repository / "Packages").write_text(run("dpkg-scanpackages", ".", cwd=repository))
    (root / "etc/apt/sources.list").write_text("deb [trusted=yes] file:/srv/packages ./\n")
    # As in the official image, packages start no services.
    policy = root / "usr/sbin/policy-rc.d"
    policy.write_text("#!/bin/sh\nexit 101\n")
    policy.chmod(0o755)
    run("tar", "--create", "--file", root.with_suffix(".tar"), "--directory", root, ".")


def prepare_rust(context):
    toolchain = pathlib.Path(run("rustc", "--print", "sysroot").strip())
    for folder in ("bin", "lib"):
        shutil.copytree(toolchain / folder, context / folder, symlinks=True)
    run("cargo", "vendor", "--locked", "--respect-source-config", context / "vendor", cwd=ROOT)
    (context / "cargo").mkdir()
    (context / "cargo/config.toml").write_text(VENDORED_CRATES)
    (context / "Dockerfile").write_text(BUILDER_STAND_IN)


def get(path):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"http://127.0.0.1:8080{path}", timeout=10) as response:
        return response.read().decode()


def expect(what, found, expected):
    if found != expected:
        raise Failed(f"{what}: expected {expected}, found {found}")
    print(f"image: {what}: {found}", flush=True)


def check_container():
    run("docker", "run", "--detach", "--name", "locklab", "--publish", "127.0.0.1:8080:8080",
        "--env", "LOCKLAB_ALLOWED_HOSTS=localhost", "locklab")

    def state():
        return json.loads(run("docker", "container", "inspect", "locklab"))[0]["State"]

    until("the health check decides", lambda: state()["Health"]["Status"] != "starting")
    print(run("sh", "-c", "docker logs locklab 2>&1"), flush=True)
    expect("health", state()["Health"]["Status"], "healthy")
    expect("purchase", json.loads(get("/purchase?lock=safe"))["outcome"], "sold")
    expect("units in the ledger", json.loads(get("/audit/default"))["sold"], 1)
    expect("revision in the metrics", f'"{REVISION}"' in get("/metrics"), True)
    processes = run("docker", "top", "locklab", "-o", "uid,pid,comm").splitlines()[1:]
    # A health check briefly runs as root, until runc has entered the container.
    users = {line.split()[0] for line in processes if re.search("locklab|redis", line)}
    expect("users of Locklab and Redis", users, {"65532"})
    run("docker", "stop", "--time", "60", "locklab")
    expect("exit code after docker stop", state()["ExitCode"], 0)


def check(folder, cgroup):
    # Debian's client matches its daemon, and needs no plugin for BuildKit.
    os.environ.update(DOCKER_HOST=SOCKET, DOCKER_BUILDKIT="1", PATH="/usr/sbin:/usr/bin")
    # vfs would copy the whole toolchain for each layer.
    daemon = start(f"/{cgroup}", "overlay2")
    run("docker", "import", f"{folder}/debian.tar", RUNTIME)
    run("docker", "build", "--tag", BUILDER, f"{folder}/rust")
    print("image: building the Dockerfile", flush=True)
    run("docker", "build", "--tag", "locklab", "--build-arg", "LOCKLAB_BUILD=quick",
        "--build-arg", f"LOCKLAB_REVISION={REVISION}", ROOT)
    check_container()
    daemon.terminate()
    daemon.wait()


def main():
    if os.geteuid() != 0:
        raise Failed("this test starts its own Docker daemon, and needs root")
    with tempfile.TemporaryDirectory() as folder:
        print(f"image: making stand-ins for {BUILDER} and {RUNTIME}", flush=True)
        prepare_debian(pathlib.Path(folder, "debian"))
        prepare_rust(pathlib.Path(folder, "rust"))
        return isolated(__file__, folder)


if __name__ == "__main__":
    try:
        sys.exit(check(*sys.argv[1:]) if sys.argv[1:] else main())
    except (Failed, NoDaemon) as error:
        sys.exit(f"image: {error}")
