"""Applies random edits to the working directory. As a program, it is the setup of `survival.py`.

Each line that an edit writes is unique, so a line stands for a file's contents."""

import json
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path


def lines_in(root):
    files = [path for path in [root, *root.rglob("*")] if path.is_file() and not path.is_symlink()]
    return {line for file in files for line in file.read_text().splitlines()}


def apply(edit, protected=frozenset()):
    """Returns whether the edit was possible without destroying a line of `protected`."""
    kind, name, argument = edit
    path = Path(name)
    victim = Path(argument) if kind == "rename" else path
    try:
        # In an overlay, even this read fails if the other process has renamed the folder.
        if kind in ("write", "remove", "rename") and lines_in(victim) & protected:
            return False
        if kind in ("write", "append"):
            path.parent.mkdir(parents=True, exist_ok=True)
            with path.open(kind[0]) as file:
                file.write(f"{argument}\n")
        elif kind == "rename":
            victim.parent.mkdir(parents=True, exist_ok=True)
            subprocess.run(["mv", "-T", path, victim], check=True, stderr=subprocess.DEVNULL)
        elif kind == "chmod":
            path.chmod(0o750)
        elif path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink()
    except (OSError, subprocess.CalledProcessError):
        return False
    return True


def recreate_media():
    """Fails unless there is an overlay, or no mount."""
    shutil.rmtree("media")
    os.mkdir("media")


def main():
    plan = json.loads(Path("../plan.json").read_text())
    for step in plan["steps"]:
        if step[0] == "recreate":
            recreate_media()
        elif step[0] == "pause":
            Path(f"../paused-{step[1]}").touch()
            while not Path(f"../resumed-{step[1]}").exists():
                time.sleep(0.005)
        elif apply(step, set(plan["protected"])):
            with Path("../written").open("a") as journal:
                journal.write(f"{step[2]}\n")
    sys.exit(plan["exit_code"])


if __name__ == "__main__":
    main()
