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


def visible_names() -> list[str]:
    return sorted(set(os.listdir()) - {".locklab-copies"})


class Project:
    """The working directory. Beside it are the state folder and the test's own files."""

    def __init__(self, stack: ExitStack, user: int, is_isolated: bool) -> None:
        self.stack = stack
        self.user = pwd.getpwuid(user)
        self.is_isolated = is_isolated
        self.home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.output = self.home / "output"
        self.earlier_output = ""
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

    def mount_disk(self, folder: str, size: str = "1m") -> None:
        options = f"size={size},mode=755,uid={self.user.pw_uid},gid={self.user.pw_gid}"
        self.mount("-t", "tmpfs", "-o", options, "disk", folder)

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
        self.earlier_output = self.all_output()
        self.output.write_text("")
        isolation = "--isolate" if self.is_isolated else "--no-isolate"
        common = ["--files=media", "--budget=1", "--patience=5m", f"--setup={setup}"]
        command = ["--", "sh", "-ec", operation]
        self.check = self.spawn("../locklab", "check-app", isolation, *common, *flags, *command)

    def all_output(self) -> str:
        return self.earlier_output + self.output.read_text()

    def record(self, client: str, setup: str = TABLE) -> None:
        self.start(setup, client, "--record", "--serve=python3 ../server.py")

    def await_condition(self, condition: Callable[[], bool], interval: float = 0.005) -> None:
        deadline = time.monotonic() + DEADLINE
        while not condition():
            assert self.check.poll() is None or condition(), "the check has ended"
            assert time.monotonic() < deadline
            time.sleep(interval)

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
        for path in Path("../state/locklab/files").iterdir():
            assert path.is_file() or str(path.resolve()) in self.all_output(), path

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
    assert visible_names() == ["build", "edited", "log", "media", "mine"]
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
    assert not visible_names()
    project.shell("mkdir fixtures; touch fixtures/logo")
    for _ in range(2):
        project.start(f"cp -r fixtures media && {TABLE}", f"test -e media/logo; {COUNT}")
        project.expect(0)
        assert "overlay" not in project.output.read_text()
    if project.is_isolated:
        assert len(list(Path(".locklab-copies").glob("*/media/logo"))) == 1
        for notice in "create that folder", "Using an empty folder":
            project.start(f"cp fixtures/logo media/ && {TABLE}", f"test -e media/logo; {COUNT}")
            project.expect(0, notice)
    assert visible_names() == ["fixtures"]


def absent_folder_of_another_program(project: Project) -> None:
    if not project.is_isolated:
        return
    project.shell("rm -r media")
    project.start(f"{TABLE}; {PAUSE}")
    project.await_pause()
    project.create_media()
    with Path("media/old").open():
        project.resume()
        project.expect(0, "It stays in the project")
    project.expect_original()


def unrelated_error(project: Project) -> None:
    """The setup's effect is that of one run, and the result is that of the mounts."""
    project.shell("echo mine >settings; mkdir dist")
    project.start("mv settings settings.bak; echo test >settings; exit 7")
    project.expect(2, "exit status: 7")
    assert Path("settings.bak").read_text() == "mine\n"
    client = f"{post('echo Resource busy; false', 'weather')} || :; {post(':')}"
    # An overlay allows no such rename.
    for setup in ":", "perl -e 'rename q(dist), q(previous) or die $!'":
        project.record(client, f"echo run >>runs && {setup} && {TABLE}")
        project.expect(0, "The overlay did not help" if project.is_isolated else "")
        assert project.output.read_text().count("Recorded POST /t") == 1
    assert Path("runs").read_text() == "run\n" * 2


def silent_mount_error(project: Project) -> None:
    """The first attempt has a report, which lacks the request that only the overlay allows."""
    link = post("touch new; ln -f new media/new 2>/dev/null", "u")
    project.record(f"{link} || :; {post(':')}", f"{TABLE} -c 'CREATE TABLE u AS TABLE t'")
    project.expect(0, "Checking 2 of 2")
    assert "did not help" not in project.output.read_text()


def file_added_during_first_attempt(project: Project) -> None:
    """The second attempt does not see it, and must not take that for a removal."""
    project.shell("echo draft >draft")
    project.start(f"mkdir -p notes; {PAUSE}; rm -r media && {TABLE}")
    project.await_pause()
    project.shell("touch notes/mine; mv draft mine")
    project.resume()
    project.expect(0)
    assert Path("notes/mine").exists() and visible_names() == ["media", "mine", "notes"]


def swapped_folder(project: Project) -> None:
    """What the failed attempt has left is in the way of neither the second, nor the next check."""
    swap = (
        "mkdir fresh && touch fresh/logo && mv media previous && mv fresh media && rm -r previous"
    )
    for notice in "because it is a mount point", "which an earlier check needed":
        project.start(f"{swap} && {TABLE}", f"test -e media/logo; {COUNT}")
        project.expect(0, notice if project.is_isolated else "")
        project.expect_original()
        assert visible_names() == ["media"]


def files_in_use(project: Project) -> None:
    """A database and its journal are written back together, or not at all."""
    if not project.is_isolated:
        return
    project.shell("mkdir src next; echo old | tee a b b-wal src/x b2 same; echo next >next/x")
    edits = "rm b-wal; echo new | tee a-wal b b-shm src/x b2; echo old >same"
    project.start(f"rm -r media || exit; {edits}; {TABLE}; {PAUSE}")
    inode = Path("same").stat().st_ino
    project.await_pause()
    project.shell("mv src before; mv next src")
    with Path("a").open(), Path("b-wal").open():
        project.resume()
        project.expect(0, "were not applied: a-wal, b, b-shm, b-wal, src/x.")
    [kept] = project.home.glob("state/locklab/files/overlay-*/changes")
    assert sorted(os.listdir(kept)) == ["a-wal", "b", "b-shm", "src"]
    names = ["b", "b-wal", "src/x", "b2", ".locklab-copies/1/original/b2"]
    assert [Path(name).read_text().strip() for name in names] == [
        "old",
        "old",
        "next",
        "new",
        "old",
    ]
    assert Path("same").stat().st_ino == inode
    project.expect_original()


def files_in_use_in_container(project: Project) -> None:
    """The project and the state folder are on overlays themselves."""
    project.shell("mkdir ../image ../upper ../work")
    options = "lowerdir=../image,upperdir=../upper,workdir=../work,userxattr"
    project.mount("-t", "overlay", "-o", options, "state", str(project.home / "state"))
    mount_overlay(project)
    files_in_use(project)


def moved_file(project: Project) -> None:
    project.shell("echo photo >photo; echo logo >logo; touch -d yesterday photo logo")
    project.start(f"mv photo media; cp -p logo media; mv media/old media/older; {TABLE}")
    project.expect(0, "media.locklab-copy-1")
    assert sorted(os.listdir("media.locklab-copy-1")) == [".gitignore", "photo"]
    project.shell("echo scan >../scan; touch -d yesterday ../scan")
    project.start(f"rm -r media && mkdir media && mv ../scan media && {TABLE}")
    project.expect(0, "media.locklab-copy-2")
    assert Path("media.locklab-copy-2/scan").exists()
    project.expect_original()


def linked_parent(project: Project) -> None:
    project.shell("mkdir -p storage/app other/app; echo mine >other/app/photo")
    setup = f"mv storage previous && ln -s other storage && {TABLE}"
    project.start(setup, COUNT, "--files=storage/app")
    project.expect(2)
    assert Path("other/app/photo").read_text() == "mine\n"


def backup_of_setup(project: Project) -> None:
    if not project.is_isolated:
        return
    project.shell("echo mine >settings")
    for step in "rm -r media", "touch missing/logo":
        swap = f"mv settings backup && echo test >settings && {step} && mv backup settings"
        project.start(f"{swap} && {TABLE}", COUNT, "--files=missing")
        project.expect(0, "failed halfway")
        assert Path("settings").read_text() == "mine\n"


def absent_folder_without_overlay(project: Project) -> None:
    if not project.is_isolated:
        return
    project.shell("rm -r media; mkdir dist volume")
    # An overlay allows no such rename.
    rename = "perl -e 'rename q(dist), q(built) or -e q(built) or die $!'"
    for script in "touch media/logo", "mkdir media":
        project.shell(f"echo '{script}' >setup.sh")
        project.start(f"sh setup.sh && {TABLE}", f"{rename}; {COUNT}")
        project.expect(0)
    project.start(f"mkdir var && {TABLE}", COUNT, "--files=var/a", "--files=var/b")
    project.expect(0)
    assert not Path("var").exists()
    project.mount_disk("volume")
    project.start(f"touch volume/uploads/logo && {TABLE}", COUNT, "--files=volume/uploads")
    project.expect(0)


def incremental_build(project: Project) -> None:
    project.shell("touch stamp")
    build = "[ -s stamp ] || echo built | tee stamp >output"
    project.start(f"{build}; rm -r media && {TABLE}", f"test -e output; {COUNT}")
    project.expect(0)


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
