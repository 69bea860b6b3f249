"""Keeps processes of the engine between commands. The Java class ``CommandServer`` describes what passes through their pipes."""

import atexit
import os
import re
import subprocess
import sys
import tempfile
import threading
import weakref
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Iterator, List, Optional, Sequence, cast

from .process import command_line

# Java prints this whenever it uses vector instructions.
_INCUBATOR_WARNING = "WARNING: Using incubator modules"
# The beginning of a message that must not wait for the end of its command.
_WAITING = "err entrain: waiting: "

# The engines that wait for a command, the last one used at the end. Each call that runs beside another one needs its own. The list has no
# lock, which a fork could copy while it is held, and which the destructor of a training could wait for in the thread that holds it.
_idle: "List[Engine]" = []
_all: "weakref.WeakSet[Engine]" = weakref.WeakSet()
# Within a block of holding(), its attribute "engine" is the one that holds the results of this thread.
_holder = threading.local()


class Engine:
    """A process that runs commands one after the other. ``messages`` and ``code`` are those of the last one."""

    def __init__(self, launcher: str, inherited: object) -> None:
        """Starts it, and shows what the launcher says, such as that it builds Entrain. Raises an OSError with the reason if that fails."""
        self.inherited = inherited
        self.messages: List[str] = []
        self.code: Optional[int] = 0
        self.process = subprocess.Popen(
            command_line(launcher, ["engine"]), stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self._requests, self._answers = cast(IO[bytes], self.process.stdin), cast(IO[bytes], self.process.stdout)
        _all.add(self)
        try:
            self._wait_until_ready()
        except BaseException:
            self.kill()
            raise

    def _wait_until_ready(self) -> None:
        reason = "cannot be run"
        for line in self._lines():
            if line == "ready":
                return
            reason = line.strip()
            print(reason, file=sys.stderr)
        raise OSError(reason.removeprefix("entrain: "))

    def _lines(self) -> Iterator[str]:
        for encoded in self._answers:
            line = encoded.decode("utf-8", "replace").rstrip("\r\n")
            if not line.startswith(_INCUBATOR_WARNING):
                yield line

    def begin(self, request: bytes) -> bool:
        """Sends a command, and returns whether it has begun. If not, the process has ended without running it, as after a failure."""
        self.messages, self.code = [], None
        with suppress(OSError):  # the pipe is broken
            self._requests.write(request)
            self._requests.flush()
        for line in self._lines():
            if line == "begin":
                return True
            self.messages.append(line)
        self.code = self.process.wait() or 1
        return False

    def output(self) -> Iterator[str]:
        """The lines that the command prints, until it has ended. What the JVM prints itself has no prefix, and counts as a message."""
        if self.code is not None:
            return
        for line in self._lines():
            if line.startswith("out "):
                yield line.removeprefix("out ")
            elif re.fullmatch(r"end \d+", line):
                self.code = int(line.removeprefix("end "))
                return
            elif line.startswith(_WAITING):
                print(line.removeprefix("err "), file=sys.stderr, flush=True)
            else:
                self.messages.append(line.removeprefix("err "))
        self.code = self.process.wait()

    def stop(self) -> None:
        """Asks the process to end, and waits until it has. This does not count as a second Ctrl-C, which would end it at once."""
        try:
            if self.process.poll() is None:
                if self.code is None:
                    print("entrain: stopping after this loop, with a checkpoint; interrupt again to stop at once", file=sys.stderr)
                with suppress(OSError):
                    self._requests.close()
                # A command could not end if nobody read its output. Without one, the pipe may stay open in a child of the process.
                if self.code is None:
                    self._answers.read()
                self.process.wait()
        finally:
            self.kill()

    def kill(self) -> None:
        """Ends the process at once."""
        self.process.kill()
        self.process.wait()
        with suppress(OSError):
            self._requests.close()
        self._answers.close()

    def disown(self) -> None:
        """In a fork of Python, leaves the process to the parent. An open copy of its pipes would keep it from ending with the parent."""
        self.process.returncode = self.code = 0
        for pipe in (self._requests, self._answers):
            pipe.raw.close()  # type: ignore[attr-defined]  # another thread of the parent may have held the lock of the buffer


def start(launcher: str) -> None:
    """Makes sure that an engine waits for the next command."""
    inherited = _inherited(launcher)
    _idle.append(_take_idle(inherited) or Engine(launcher, inherited))


@contextmanager
def running(launcher: str, words: Sequence[str]) -> Iterator[Engine]:
    """Begins a command. If it has not ended at the end of the block, it is stopped together with its engine."""
    request = _request(words)
    holder: Optional[Engine] = getattr(_holder, "engine", None)
    if holder is not None and holder.code is not None:
        try:
            holder.begin(request)
            yield holder
        finally:
            if holder.code is None:
                holder.stop()
        return
    inherited = _inherited(launcher)
    while True:
        kept = _take_idle(inherited)
        engine = kept or Engine(launcher, inherited)
        try:
            if engine.begin(request) or kept is None:
                yield engine
                return
        finally:
            if engine.code is not None and engine.process.poll() is None:
                _idle.append(engine)
            else:
                engine.stop()


@contextmanager
def holding(launcher: str, request: Sequence[str]) -> Iterator[None]:
    """Runs the commands of this thread in one engine, which holds their results and those of the request until the outermost block ends."""
    outer = getattr(_holder, "engine", None)
    with running(launcher, request) as engine:
        if list(engine.output()) or engine.code != 0:
            raise OSError("\n".join(engine.messages) or f"has ended with exit code {engine.code}")
        _holder.engine = engine
        try:
            yield
        finally:
            _holder.engine = outer
            if engine is not outer and engine.code is not None and engine.begin(_request(["release"])):
                list(engine.output())


def _request(words: Sequence[str]) -> bytes:
    if any("\0" in word for word in words):
        raise ValueError("embedded null byte")
    return "".join(f"{word}\0" for word in (len(words), *words)).encode("utf-8", "surrogateescape")


def _inherited(launcher: str) -> object:
    """What a new process would get from Python now. An engine that has got something else could give other results."""
    with tempfile.TemporaryDirectory() as folder:
        probe = Path(folder, "probe")
        probe.mkdir()  # shows the umask, which os.umask cannot read without changing it for all threads
        permissions = probe.stat()
    here = os.stat(".")  # a directory can be replaced by another one with the same name
    processors = os.sched_getaffinity(0) if hasattr(os, "sched_getaffinity") else None
    return (
        launcher, dict(os.environ), here.st_dev, here.st_ino, _working_directory(), permissions.st_mode, permissions.st_uid,
        permissions.st_gid, processors)


def _working_directory() -> Optional[str]:
    with suppress(FileNotFoundError):
        return os.getcwd()
    return None


def _take_idle(inherited: object) -> Optional[Engine]:
    """An engine that has inherited the same. Others that this comes across are ended."""
    while True:
        try:
            engine = _idle.pop()
        except IndexError:
            return None
        if engine.inherited == inherited and engine.process.poll() is None:
            return engine
        engine.stop()


def _disown_all() -> None:
    for engine in _all:
        engine.disown()
    _idle.clear()
    _holder.engine = None


atexit.register(_take_idle, None)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_disown_all)
