"""On SIGURG, writes the stack of each thread and task for Locklab. Needs Python 3.6."""

import os
import signal
import sys
from types import FrameType

FOLDER = os.path.dirname(__file__)


def describe(frame: FrameType) -> str:
    return f"{frame.f_code.co_filename}\t{frame.f_lineno}\t{frame.f_code.co_name}\n"


def thread_stack(frame: "FrameType | None") -> str:
    text = ""
    while frame:
        text += describe(frame)
        frame = frame.f_back
    return text


def coroutine_stack(coroutine: object) -> str:
    text = ""
    while coroutine is not None:
        prefix = "cr" if hasattr(coroutine, "cr_frame") else "gi"
        frame = getattr(coroutine, f"{prefix}_frame", None)
        text = (describe(frame) if frame else "") + text
        coroutine = getattr(coroutine, "cr_await" if prefix == "cr" else "gi_yieldfrom", None)
    return text


def task_stacks() -> "list[str]":
    try:
        asyncio = sys.modules["asyncio"]
        suspended = asyncio.all_tasks() - {asyncio.current_task()}
        return [coroutine_stack(task.get_coro()) for task in suspended]
    except (AttributeError, KeyError, RuntimeError):  # The main thread runs no event loop.
        return []


def write_stacks(_signal: int, interrupted: "FrameType | None") -> None:
    try:
        others = (
            frame
            for frame in sys._current_frames().values()
            if frame.f_code is not write_stacks.__code__
        )
        stacks = [*map(thread_stack, [interrupted, *others]), *task_stacks()]
        path = f"{FOLDER}/stacks/{os.getpid()}"
        with open(f"{path}.part", "wb") as file:
            file.write(os.fsencode("\n".join(stacks)))
        os.rename(f"{path}.part", path)
    except (OSError, RuntimeError, ValueError):  # It would be raised in the application's code.
        pass


def load_shadowed_module() -> None:
    sys.path[:] = [entry for entry in sys.path if entry != FOLDER]
    own = sys.modules.pop(__name__)
    try:
        __import__("sitecustomize")
    except ImportError as error:
        if error.name != "sitecustomize":
            raise
    finally:
        sys.modules.setdefault(__name__, own)


try:
    signal.signal(signal.SIGURG, write_stacks)
except ValueError:  # A subinterpreter cannot handle signals.
    pass
finally:
    load_shadowed_module()
