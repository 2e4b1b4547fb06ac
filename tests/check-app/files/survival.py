"""`python survival.py FIRST COUNT` tests with these seeds that a check destroys no file.

A setup and another process edit a project at random, first without Locklab and then during two
checks. Every line that survives without Locklab must be in the project, or in a folder that a
check has named. Odd seeds force the overlay. Like `scenarios.py`, it needs a mount namespace."""

import json
import os
import pwd
import random
import re
import shutil
import sys
import traceback
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from edits import apply, lines_in, recreate_media
from scenarios import DEADLINE, Project

FILES = [
    "a",
    "a.bak",
    "b",
    "db",
    "db-wal",
    "log",
    "src/a",
    "src/b",
    "src/lib/a",
    "next/a",
    "next/c",
]
FOLDERS = ["src", "src/lib", "next", "old"]
# So many files keep a write-back busy until its kill.
BULK = 100
# How the first check ends. With "alone", there is no other process, so the edits must all arrive.
ENDINGS = ["normal", "late kill", "full project", "failure", "alone", "early kill", "full state"]
OPERATION = 'redis-cli -u "$REDIS_URL" incr n'


def tree(root):
    paths = {path.relative_to(root): path for path in root.rglob("*")}
    return {
        name: (path.stat().st_mode, path.is_file() and path.read_text())
        for name, path in paths.items()
        if not name.parts[0].startswith(("media", ".locklab-copies"))
    }


class Trial:
    def __init__(self, project, seed):
        self.project = project
        self.random = random.Random(seed)
        self.ending = ENDINGS[seed // 2 % len(ENDINGS)]
        self.forces_overlay = seed % 2 == 1
        self.has_media = self.forces_overlay or self.random.random() < 0.5
        self.rounds = [self.plan(number) for number in range(2)]
        self.open_files = []
        self.written = set()

    def edits(self, author, count):
        edits = []
        for _ in range(count):
            kind = self.random.choice(["write", "append", "rename", "rename", "remove", "chmod"])
            names = self.random.choice([FILES, FILES, FILES, FOLDERS, FILES + FOLDERS])
            name, target = self.random.sample(names, 2)
            line = f"{author}-{self.random.getrandbits(48):x}"
            edits.append([kind, name, target if kind == "rename" else line])
            if kind == "rename" and self.random.random() < 0.5:
                refill = ["rename", self.random.choice(names), name]
                edits.append(self.random.choice([refill, ["write", name, line]]))
        return edits

    def plan(self, number):
        """The steps of one setup. A pause has the edits that the other process makes in it."""
        count = 0 if self.ending == "alone" else 3
        return [
            *self.edits("setup", count),
            *([["recreate"]] if self.forces_overlay else []),
            *self.edits("setup", 6),
            ["pause", f"{number}-middle", self.edits("other", count)],
            *self.edits("setup", 4),
            ["rename", f"bulk{number}", f"bulk{number + 1}"],
            ["rename", f"photo{number}", f"media/photo{number}"],
            ["pause", f"{number}-end", self.edits("other", count)],
        ]

    @contextmanager
    def as_user(self):
        user, group = os.geteuid(), os.getegid()
        os.setegid(self.project.user.pw_gid if user == 0 else group)
        os.seteuid(self.project.user.pw_uid)
        try:
            yield
        finally:
            os.seteuid(user)
            os.setegid(group)

    def populate(self):
        names = [*FILES, "photo0", "photo1", *(f"bulk0/{n}" for n in range(BULK))]
        for name in names + ["media/real"] * self.has_media:
            apply(["write", name, f"user-{name}"])
            os.utime(name, (1, 1))
            self.written.add(f"user-{name}")

    def run_without_locklab(self):
        self.populate()
        for step in self.rounds[0] + self.rounds[1]:
            if step[0] == "recreate":
                recreate_media()
            else:
                for edit in step[2] if step[0] == "pause" else [step]:
                    apply(edit)
        self.survivors = lines_in(Path())

    def act_as_other_process(self, edits):
        """An overlay delays the setup's edits, so the same edit may now hit another file. It is
        left out if it would destroy a survivor itself."""
        with self.as_user():
            self.written |= {edit[2] for edit in edits if apply(edit, self.survivors)}
        self.open_some_files()

    def open_some_files(self):
        for name in self.random.sample(FILES, 0 if self.ending == "alone" else 2):
            with suppress(OSError):
                self.open_files.append(os.open(name, os.O_WRONLY | os.O_APPEND))

    def start(self, steps, ending):
        # The setup spares only its own lines, so repeating it would destroy the user's.
        protected = [line for line in self.survivors if line.startswith("setup")]
        plan = {"steps": steps, "protected": protected, "exit_code": int(ending == "failure")}
        Path("../plan.json").write_text(json.dumps(plan))
        self.project.start("/usr/bin/python3 -S ../edits.py", OPERATION, "--db=redis")

    def check(self, steps, ending):
        project = self.project
        self.open_some_files()
        self.start(steps, ending)
        middle, end = [step for step in steps if step[0] == "pause"]
        project.await_condition(Path(f"../paused-{middle[1]}").exists)
        self.act_as_other_process(middle[2])
        Path(f"../resumed-{middle[1]}").touch()
        project.await_condition(Path(f"../paused-{end[1]}").exists)
        self.act_as_other_process(end[2])
        paths = {file: Path(os.readlink(f"/proc/self/fd/{file}")) for file in self.open_files}
        paths = {file: path for file, path in paths.items() if path.exists()}

        self.end(ending, Path(f"../resumed-{end[1]}").touch)
        for file, path in paths.items():
            line = f"late-{self.random.getrandbits(48):x}"
            os.write(file, f"{line}\n".encode())
            assert line in lines_in(path), f"a write to the open {path.name} did not reach it"
        while self.open_files:
            os.close(self.open_files.pop())

    def end(self, ending, resume):
        project = self.project
        if ending == "early kill":
            project.kill()
        elif ending == "late kill":
            folder = self.random.choice([".locklab-copies/1/staged/bulk1", "bulk1", "bulk0"])
            sign = Path(folder, str(self.random.randrange(BULK)))
            existed = sign.exists()
            resume()
            project.await_condition(
                lambda: sign.exists() != existed or project.check.poll() is not None, interval=0
            )
            project.kill()
        elif ending.startswith("full"):
            filler = project.home / ending.split()[1] / "filler"
            room = self.random.choice([0, 4096 * self.random.randrange(BULK)])
            filler.write_bytes(bytes(max(0, shutil.disk_usage(filler.parent).free - room)))
            resume()
            assert project.check.wait(DEADLINE) in (0, 2)
            filler.unlink()
        else:
            resume()
            project.expect(2 if ending == "failure" else 0)

    def run(self):
        home = self.project.home
        shutil.copy(Path(__file__).with_name("edits.py"), home)
        for folder in "project", "state":
            if self.ending == f"full {folder}":
                self.project.mount_disk(str(home / folder), "8m")
        shutil.rmtree(home / "project/media", ignore_errors=True)
        with self.as_user():
            (home / "reference").mkdir()
            os.chdir(home / "reference")
            self.run_without_locklab()
            os.chdir(home / "project")
            self.populate()
        self.check(self.rounds[0], self.ending)
        self.check(self.rounds[1], "normal")

        output = self.project.all_output()
        named = re.findall(rf"are in ({home}/\S*[^\s.])", output)
        found = set().union(*(lines_in(Path(folder)) for folder in [".", *named]))
        lost = self.survivors & (self.written | lines_in(home / "written")) - found
        assert not lost, f"{len(lost)} lost: {sorted(lost)[:5]}"
        assert not self.forces_overlay or "an overlay" in output
        if self.ending == "alone":
            differences = tree(Path()).items() ^ tree(home / "reference").items()
            assert not differences, differences


def main(first, count):
    failed = []
    for seed in range(first, first + count):
        user = os.getuid() or [0, pwd.getpwnam("nobody").pw_uid][(seed + 1) // 2 % 2]
        with ExitStack() as stack:
            trial = Trial(Project(stack, user, is_isolated=True), seed)
            try:
                trial.run()
            except (AssertionError, OSError):
                failed.append(seed)
                print(f"{seed=} {user=} {trial.ending}\n{traceback.format_exc()}")
                print(trial.project.all_output())
    sys.exit(f"failed seeds: {failed}" if failed else 0)


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]))
