"""The command ``entrain`` of an installed package. It does not import the package, because NumPy would delay it."""

import glob
import os
import re
import runpy
import signal
import sys
from pathlib import Path
from typing import List

_HERE = Path(__file__).resolve().parent
_WINDOWS = os.name == "nt"


def main() -> None:
    """Replaces this process by the engine, or on Windows waits for it."""
    name = "entrain.cmd" if _WINDOWS else "entrain"
    installed = _HERE / "entrain_client" / "engine" / "bin" / name
    command = [str(installed if installed.is_file() else _HERE.parent / name), *sys.argv[1:]]
    if _WINDOWS:
        # Shells of Windows leave wildcards to the program.
        words = [each for word in command[1:] for each in (sorted(glob.glob(word)) if {"*", "?"} & set(word) else []) or [word]]
        signal.signal(signal.SIGINT, lambda *_: None)  # the engine receives Ctrl-C too, and ends when it has saved its work
        try:
            sys.exit(run_as_child(command[0], words))
        except OSError as error:
            sys.exit(f"entrain: {error}")
    os.execv(command[0], command)


def run_as_child(launcher: str, words: List[str]) -> int:
    """Returns the exit code. The arguments pass through a file, so that no letter is lost, and the engine stops if Python is killed."""
    import subprocess  # other systems do not need these modules, which would delay the command
    import tempfile

    command_line = runpy.run_path(str(_HERE / "entrain_client" / "process.py"))["command_line"]
    subcommand = [word for word in words if re.fullmatch("[a-z][a-z-]{0,30}", word)][:1]
    with tempfile.TemporaryDirectory(prefix="entrain-caller-") as folder:
        Path(folder, "pid").write_text(str(os.getpid()))
        if words:
            Path(folder, "arguments").write_bytes("\0".join(words).encode("utf-8"))
        return subprocess.call(command_line(launcher, subcommand), env={**os.environ, "ENTRAIN_CALLER": folder})
