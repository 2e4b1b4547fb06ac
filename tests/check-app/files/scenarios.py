"""`python scenarios.py NAME` runs one scenario of `files` with and without isolation. Root also
runs it as `nobody`. It needs a mount namespace of its own, and exits with 0 if all forms pass."""

import os
import pwd
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

DEADLINE = 300
TABLE = "psql -Xqc 'CREATE TABLE t AS SELECT 0 AS n'"
COUNT = "psql -Xqc 'UPDATE t SET n = n + 1'"
MEDIA = "mkdir -p media/a; echo real >media/a/real; echo old >media/old; chmod 640 media/old"
# Fails unless it starts from the original.
DAMAGE = (
    "grep -q real media/a/real && echo test >media/a/real && rm media/old && mkdir media/new"
    " && echo test >media/new/file && chmod 0 media/new/file && chmod 500 media/new"
)
# More than a disk of `mount_disk` holds. It is bounded, because an overlay writes to the real one.
FILL = "head -c 2M /dev/urandom"
PAUSE = "touch ../paused; until [ -e ../resumed ]; do sleep 0.05; done"


def post(script: str, table: str = "t") -> str:
    return f"curl -fsS -d '{script}' $APP_URL/{table}"


def listing() -> dict[Path, tuple[int, int, int, bytes] | None]:
    def describe(file: Path) -> tuple[int, int, int, bytes]:
        status = file.stat()
        return status.st_mode, status.st_uid, status.st_mtime_ns, file.read_bytes()

    return {path: describe(path) if path.is_file() else None for path in Path("media").rglob("*")}


class Project:
    """The working directory. Beside it are the state folder and the test's own files."""

    def __init__(self, stack: ExitStack, user: int, is_isolated: bool) -> None:
        self.stack = stack
        self.user = pwd.getpwuid(user)
        self.is_isolated = is_isolated
        self.home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.output = self.home / "output"
        os.chown(self.home, user, -1)
        os.chdir(self.home)
        shutil.copy(Path(__file__).with_name("server.py"), ".")
        # The user may be unable to enter the folder of the build.
        Path("locklab").touch()
        self.mount("--bind", str(shutil.which("locklab")), "locklab")
        self.shell("mkdir state project")
        os.chdir("project")
        self.create_media()

    def create_media(self, more: str = "") -> None:
        self.shell(f"{MEDIA}\n{more}")
        self.original = listing()

    def mount(self, *arguments: str) -> None:
        subprocess.run(["mount", *arguments], check=True)
        target = Path(arguments[-1]).absolute()
        self.stack.callback(subprocess.run, ["umount", "--lazy", target], check=True)

    def mount_disk(self, folder: str) -> None:
        self.mount("-t", "tmpfs", "-o", f"size=1m,mode=755,uid={self.user.pw_uid}", "disk", folder)

    def spawn(self, *command: str) -> subprocess.Popen[bytes]:
        variables = {"HOME": str(self.home), "XDG_STATE_HOME": str(self.home / "state")}
        identity = ["--inh-caps=-all"]
        if self.user.pw_uid != os.getuid():
            variables["PATH"] = "/usr/bin:/bin"
            identity += [f"--reuid={self.user.pw_uid}", f"--regid={self.user.pw_gid}"]
            identity.append("--clear-groups")
        with self.output.open("a") as output:
            child = subprocess.Popen(
                ["setpriv", *identity, *command],
                env=os.environ | variables,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )
        self.stack.callback(child.kill)
        return child

    def shell(self, script: str) -> None:
        assert self.spawn("sh", "-ec", script).wait() == 0, script

    def start(self, setup: str, operation: str = COUNT, *flags: str) -> None:
        self.output.write_text("")
        isolation = "--isolate" if self.is_isolated else "--no-isolate"
        common = ["--files=media", "--budget=1", "--patience=5m", f"--setup={setup}"]
        command = ["--", "sh", "-ec", operation]
        self.check = self.spawn("../locklab", "check-app", isolation, *common, *flags, *command)

    def record(self, client: str, setup: str = TABLE) -> None:
        self.start(setup, client, "--record", "--serve=python3 ../server.py")

    def await_condition(self, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + DEADLINE
        while not condition():
            assert self.check.poll() is None or condition(), "the check has ended"
            assert time.monotonic() < deadline
            time.sleep(0.005)

    def await_pause(self) -> None:
        self.await_condition(Path("../paused").exists)

    def resume(self) -> None:
        Path("../resumed").touch()

    def kill(self) -> None:
        self.check.kill()
        self.check.wait()

    def expect(self, code: int, text: str = "") -> None:
        assert self.check.wait(DEADLINE) == code, self.check.returncode
        assert text in " ".join(self.output.read_text().split()), text

    def restart(self, text: str = "") -> None:
        """Starts a check that opens `media`, and then finds no database."""
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            url = f"postgres://user@127.0.0.1:{closed.getsockname()[1]}/none"
            self.start("false", COUNT, "--quiet", f"--db-server={url}")
            self.expect(2, text)

    def expect_original(self) -> None:
        assert listing() == self.original, listing()
        assert os.listdir("../state/locklab/files") == ["lock"]

    def expect_upload(self) -> None:
        """The user's upload has survived, and nothing else has changed."""
        upload = Path("media" if self.is_isolated else "media.locklab-copy-1", "upload")
        assert upload.read_text() == "mine\n"
        assert self.is_isolated or "media.locklab-copy-1" in self.output.read_text()
        upload.unlink()
        self.expect_original()


def kill_and_git_clean(project: Project) -> None:
    project.start(f"{DAMAGE} || exit; {PAUSE}")
    project.await_pause()
    project.kill()
    assert (listing() == project.original) == project.is_isolated
    project.shell("echo mine >media/upload; git init -q; git clean -ffdxq -e media")
    project.restart()
    project.expect_upload()


def kill_while_copying(project: Project) -> None:
    project.create_media("mkdir media/many; seq 3000 | split -l 1 -a 3 - media/many/")
    project.start(PAUSE)
    project.await_condition(lambda: any(Path("../state/locklab/files").glob("*/*/media/many")))
    project.kill()
    Path("../paused").unlink(missing_ok=True)
    project.start(f"rm -r media/many; {PAUSE}")
    project.await_pause()
    project.kill()
    # Without isolation, this kill interrupts the recovery.
    project.start(PAUSE)
    project.await_condition(Path("media/many").exists)
    project.kill()
    project.restart()
    project.expect_original()


def second_ctrl_c(project: Project) -> None:
    project.start(f"{DAMAGE} || exit; {PAUSE}")
    project.await_pause()
    project.await_condition(
        lambda: project.check.send_signal(signal.SIGINT) or project.check.poll() is not None
    )
    if listing() != project.original:
        assert not project.is_isolated
        [backup] = project.home.glob("state/locklab/files/*/backup/media")
        project.expect(130, str(backup))
    project.restart()
    project.expect_original()


def foreign_writer(project: Project) -> None:
    project.record(f"{post(DAMAGE)}; {PAUSE}")
    project.await_pause()
    project.await_condition(lambda: "Recorded POST" in project.output.read_text())
    project.shell("echo mine >media/upload")
    project.resume()
    project.expect(0)
    assert ("nothing else may write" in project.output.read_text()) != project.is_isolated
    assert not Path("media.locklab-copy-1/new").exists()
    project.expect_upload()


def expect_restored_runs(project: Project) -> None:
    """The first buyer's operation fails unless the folder is restored for each run."""
    project.start(TABLE, f"[ $BUYER = 2 ] || {{ {DAMAGE}; }} || exit; {COUNT}")
    project.expect(0)
    project.expect_original()
    assert os.listdir() == ["media"]


def volume(project: Project) -> None:
    project.mount_disk("media")
    Path("media/lost+found").mkdir(0o700)
    project.create_media()
    expect_restored_runs(project)


def mount_overlay(project: Project) -> None:
    os.chdir("..")
    project.shell("mkdir layers merged")
    project.mount_disk("layers")
    project.shell("mkdir layers/upper layers/work")
    options = "lowerdir=project,upperdir=layers/upper,workdir=layers/work,"
    options += "userxattr" if os.getuid() else "redirect_dir=off"
    project.mount("-t", "overlay", "-o", options, "image", "merged")
    os.chdir("merged")


def overlay(project: Project) -> None:
    mount_overlay(project)
    expect_restored_runs(project)


def full_disk(project: Project) -> None:
    project.mount_disk("../state")
    project.mount_disk("media")
    project.create_media("head -c 300000 /dev/urandom >media/large")
    project.shell("head -c 900000 /dev/zero >../state/filler")
    project.restart("Free some space")
    project.expect_original()
    project.shell("rm ../state/filler")
    fill = f"{FILL} >>media/a/real; {FILL} >../state/filler"
    project.start(f"rm media/large; {fill}; {TABLE}")
    project.expect(2, "Free some space")
    project.expect_original()


def full_disk_during_restore(project: Project) -> None:
    project.mount_disk(str(project.home / "project"))
    os.chdir(project.home / "project")
    project.create_media()
    project.start(f"rm media/old; {FILL} >filler")
    project.expect(2, "" if project.is_isolated else "The original is in")
    project.shell("rm filler")
    project.restart()
    project.expect_original()


def growing_log(project: Project) -> None:
    """Each request writes another table, so each has a checkpoint."""
    project.create_media("head -c 10000000 /dev/urandom >media/log")
    names = "$(seq 100 | tr 0-9 a-j)"
    setup = f"printf 'CREATE TABLE t%s AS SELECT 0 AS n;' {names} | psql -Xq"
    log = "echo line >>media/log"
    project.record(f"for n in {names}; do {post(log, 't$n')}; {log}; done; {PAUSE}", setup)
    project.await_pause()
    project.await_condition(lambda: project.output.read_text().count("Recorded POST") == 100)
    usage = subprocess.check_output(["du", "-smc", ".", "../state"], text=True)
    assert int(usage.split()[-2]) < 100, usage
    project.check.terminate()
    project.expect(143)
    project.expect_original()


def moved_aside(project: Project) -> None:
    """What an earlier version left when it was killed, also in a container's image."""
    for number in 1, 2:
        project.shell(
            "mkdir -p .media.locklab/contents; touch .media.locklab/lock"
            "; mv media .media.locklab/original; mkdir media; echo mine >media/upload"
        )
        if number == 2:
            mount_overlay(project)
        project.restart("Locklab has put it back")
        project.expect_original()
        assert Path(f"media.locklab-copy-{number}/upload").read_text() == "mine\n"
        assert not Path(".media.locklab").exists()


def rename_into(project: Project) -> None:
    rename = "perl -e 'rename shift, q(media/new) or die $!' $(mktemp)"
    project.start(TABLE, f"{rename}; {COUNT}")
    project.expect(0)
    project.record(post("touch new; ln -f new media/new 2>/dev/null"))
    project.expect(0)
    project.expect_original()
    assert sorted(os.listdir()) == ["media", "new"]


def recreated_folder(project: Project) -> None:
    """The setup's other changes reach the project, and those of another program stay."""
    project.shell("mkdir build; touch build/old gone; echo 1 >log; echo 1 >edited")
    others = "rm -r build gone && mkdir build && touch build/new && echo 2 | tee -a log >edited"
    project.start(f"mv media old && rm -r old && mkdir media && {others} && {TABLE} && ({PAUSE})")
    project.await_pause()
    project.shell("touch build/mine mine; echo mine >edited")
    assert not project.is_isolated or listing() == project.original
    project.resume()
    project.expect(0)
    project.expect_original()
    assert sorted(os.listdir()) == ["build", "edited", "log", "media", "mine"]
    assert sorted(os.listdir("build")) == ["mine", "new"]
    assert (Path("log").read_text(), Path("edited").read_text()) == ("1\n2\n", "mine\n")


def removed_mount_point(project: Project) -> None:
    if not project.is_isolated:
        return
    project.record(f"{PAUSE}; {post(DAMAGE)}")
    project.await_pause()
    project.shell("rm -r media")
    project.create_media()
    project.resume()
    project.expect(2, "another program removed or replaced it")
    project.expect_original()


def absent_folder(project: Project) -> None:
    project.shell("rm -r media")
    project.start("mkdir -p media && touch media/new && exit 7")
    project.expect(2, "exit status: 7")
    assert not os.listdir()
    project.shell("mkdir fixtures; touch fixtures/logo")
    project.start(f"cp -r fixtures media && {TABLE}", f"test -e media/logo; {COUNT}")
    project.expect(0)
    if project.is_isolated:
        project.start(f"cp fixtures/logo media/ && {TABLE}", f"test -e media/logo; {COUNT}")
        project.expect(0)
    assert os.listdir() == ["fixtures"]


def main(name: str) -> None:
    users = [os.getuid()] if os.getuid() else [0, pwd.getpwnam("nobody").pw_uid]
    for user in users:
        for is_isolated in True, False:
            with ExitStack() as stack:
                project = Project(stack, user, is_isolated)
                try:
                    globals()[name](project)
                except Exception:
                    print(f"{user=} {is_isolated=}\n{project.output.read_text()}")
                    raise


if __name__ == "__main__":
    main(sys.argv[1])
