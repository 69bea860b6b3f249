"""Starts and stops the process of the engine. No shell reads its arguments."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import IO, Iterator, List, Sequence, Union

# Longer arguments are passed in a file, because Linux limits each to 128 KiB.
_MAX_ARGUMENT_CHARACTERS = 30_000
_JAVA_COMMAND = "ENTRAIN_JAVA_COMMAND"

_Stream = Union[None, int, IO[str]]


@contextmanager
def started(
    launcher: str, words: Sequence[str], stdin: _Stream = None, stdout: _Stream = None, stderr: _Stream = None
) -> Iterator["EngineProcess"]:
    """Starts a command. Its process is killed if it still runs at the end of the block, and stops by itself if Python is killed."""
    if any("\0" in word for word in words):
        raise ValueError("embedded null byte")
    with ExitStack() as cleanup:
        # A TemporaryDirectory would vanish at the exit of Python, before an unfinished training is stopped.
        name = tempfile.mkdtemp(prefix="entrain-caller-")
        cleanup.callback(shutil.rmtree, name, ignore_errors=True)
        folder = Path(name)
        (folder / "pid").write_text(str(os.getpid()))
        command: Union[str, List[str]] = [launcher, *words]
        if os.name == "nt" or sum(map(len, words)) > _MAX_ARGUMENT_CHARACTERS:
            if words:
                (folder / "arguments").write_bytes("\0".join(words).encode("utf-8"))
            # The launcher chooses the options of Java by the name of the command.
            subcommand = [word for word in words if re.fullmatch("[a-z][a-z-]{0,30}", word)][:1]
            command = _java_command(launcher, subcommand) if launcher.lower().endswith(".cmd") else [launcher, *subcommand]
        environment = {**os.environ, "ENTRAIN_CALLER": name}
        with subprocess.Popen(
            command, stdin=stdin, stdout=stdout, stderr=stderr, env=environment, encoding="utf-8", errors="replace"
        ) as process:
            try:
                yield EngineProcess(process, folder)
            finally:
                process.kill()
                process.wait()


class EngineProcess:
    """A running command."""

    def __init__(self, process: "subprocess.Popen[str]", folder: Path) -> None:
        self.process = process
        self._folder = folder

    def stop(self) -> None:
        """Asks the command to end, and waits until it has. This does not count as a second Ctrl-C, which would end it at once."""
        if self.process.poll() is None:
            print("entrain: stopping after this loop, with a checkpoint; interrupt again to stop at once", file=sys.stderr)
            self._request_stop()
            for _ in self.process.stdout or ():  # the command could not end if nobody read its output
                pass
            self.process.wait()

    def _request_stop(self) -> None:
        """Creates the file that the engine watches, or else sends SIGTERM, which ends it at once on Windows."""
        watching = not (self._folder / "pid").exists()  # the engine takes this file when it begins to watch
        if watching:
            with suppress(OSError):
                (self._folder / "stop").touch()
                return
        self.process.terminate()


def _java_command(launcher: str, subcommand: List[str]) -> str:
    """Asks the batch file for the command line of Java. Its path reaches cmd.exe in a variable, whose content is not expanded again."""
    shell = os.environ.get("COMSPEC", "cmd.exe")
    asked = subprocess.run(
        f'"{shell}" /d /u /v:off /s /c ""%ENTRAIN_LAUNCHER%" {" ".join(subcommand)}"',
        env={**os.environ, "ENTRAIN_LAUNCHER": os.path.abspath(launcher), _JAVA_COMMAND: "print"},
        cwd=tempfile.gettempdir(),  # cmd.exe refuses to work in a network share
        stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-16-le", errors="replace", check=False,
    )
    found = re.search(f"{_JAVA_COMMAND}=(.*)", asked.stdout)
    if asked.returncode != 0 or found is None:
        raise OSError(asked.stderr.strip().removeprefix("entrain: ") or "cannot be run")
    print(asked.stderr, end="", file=sys.stderr)
    return found.group(1)
