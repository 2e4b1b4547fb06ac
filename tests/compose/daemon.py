"""A Docker daemon of its own, and one image that stands in for every other."""

import io
import os
import pathlib
import subprocess
import sys
import tarfile
import time

# In memory, and seen by nobody outside: the caller has namespaces of its own.
PRIVATE = pathlib.Path("/run")
SOCKET = f"unix://{PRIVATE}/docker.sock"
# Where containers find what images have and Debian has not.
PROGRAMS = "/programs"
PATH = f"{PROGRAMS}:/usr/sbin:/usr/bin"
# What images start, unless they are told otherwise.
STARTS = {
    "grafana/grafana": "grafana-image",
    "grafana/k6": "k6",
    "locklab": "locklab",
    "mysql": "mysql-image",
    "postgres": "postgres-image",
    "prom/prometheus": "prometheus",
    "quay.io/coreos/etcd": "etcd",
}
# The folders of images, and whose they are: some belong to the user of the server.
OWNERS = {"etc": 0, "run": 0, "var": 0, "var/lib": 0, "var/lib/mysql": 999, "var/lib/postgresql": 70}


class Failed(Exception):
    """Something did not come out as it should."""


class NoDaemon(Exception):
    """Docker cannot be started on this machine."""


def run(*command, **options):
    """What a command prints."""
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    if done.returncode != 0:
        said = f"{done.stdout}{done.stderr}"
        raise Failed(f"{' '.join(map(str, command))}: exit code {done.returncode}\n{said}")
    return done.stdout


def until(what, condition, seconds=120):
    """Waits until a condition holds."""
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise Failed(f"{what}: not within {seconds} s")
        time.sleep(0.1)


def isolated(script, argument):
    """Runs a script in its own namespaces, and then removes the control group that it was given."""
    cgroup = f"locklab-compose-{os.getpid()}"
    # Whatever ends this process ends all of them.
    command = ["setpriv", "--pdeathsig", "KILL", "unshare", "--mount", "--net", "--ipc", "--pid", "--fork"]
    command += ["--kill-child", "--mount-proc", sys.executable, script, argument, cgroup]
    try:
        return subprocess.run(command, check=False).returncode
    finally:
        for group in sorted(pathlib.Path("/sys/fs/cgroup").glob(f"**/{cgroup}/**/"), reverse=True):
            group.rmdir()


def start(cgroup, storage="vfs"):
    """Starts the daemon, whose containers are all below that control group."""
    run("ip", "link", "set", "lo", "up")
    for folder in (PRIVATE, "/etc/docker"):
        run("mount", "-t", "tmpfs", "compose", folder)
    log = PRIVATE / "log"
    command = ["dockerd", "--host", SOCKET, "--storage-driver", storage, "--cgroup-parent", cgroup]
    command += ["--data-root", PRIVATE / "data", "--exec-root", PRIVATE / "exec"]
    with log.open("w") as said:
        daemon = subprocess.Popen([*command, "--pidfile", PRIVATE / "pid"], stdout=said, stderr=said)

    def is_there():
        if daemon.poll() is not None:
            raise NoDaemon(f"dockerd does not start: {log.read_text().splitlines()[-1]}")
        return subprocess.run(["docker", "version"], capture_output=True, check=False).returncode == 0

    until("dockerd answers", is_there)
    return daemon


def stand_in():
    """A file system without programs: containers are given /usr of this machine."""
    packed = io.BytesIO()

    def add(name, kind=tarfile.REGTYPE, text="", **attributes):
        entry = tarfile.TarInfo(name)
        entry.type, entry.size, entry.mode = kind, len(text), 0o755
        for attribute, value in attributes.items():
            setattr(entry, attribute, value)
        tar.addfile(entry, io.BytesIO(text.encode()))

    with tarfile.open(fileobj=packed, mode="w") as tar:
        for link in ("bin", "lib", "lib64"):
            add(link, tarfile.SYMTYPE, linkname=f"usr/{link}")
        for folder, owner in OWNERS.items():
            add(folder, tarfile.DIRTYPE, uid=owner, gid=owner)
        # Only the image of Redis has it. Other servers write there as root, but without root's rights.
        add("data", tarfile.DIRTYPE, uid=999, gid=1000, mode=0o777)
        add("tmp", tarfile.DIRTYPE, mode=0o1777)
        add("var/run", tarfile.SYMTYPE, linkname="/run")
        for folder in ("run/mysqld", "run/postgresql"):
            add(folder, tarfile.DIRTYPE, mode=0o1777)
        add("etc/nsswitch.conf", text="hosts: files dns\n")
        add("etc/passwd", text="".join(f"user{it}:x:{it}:{it}::/:/bin/sh\n" for it in (70, 999)))
        # Where Debian says which Java is meant, and has its settings.
        for folder in ("alternatives", *(java.name for java in pathlib.Path("/etc").glob("java-*"))):
            tar.add(f"/etc/{folder}", f"etc/{folder}")
    return packed.getvalue()


def make_images(names, variables):
    """Gives the stand-in all of these names, and to Locklab's the variables of its Dockerfile."""
    packed = PRIVATE / "image.tar"
    packed.write_bytes(stand_in())
    for name in names:
        changes = ["--change", f"ENV PATH={PATH}"]
        start_with = STARTS.get(name.rsplit(":", 1)[0])
        if start_with:
            changes += ["--change", f'ENTRYPOINT ["{start_with}"]']
        if start_with == "locklab":
            changes += [word for variable in variables for word in ("--change", variable)]
        run("docker", "import", *changes, packed, name)
