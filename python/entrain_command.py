"""The command ``entrain`` of an installed package. It does not import the package, because NumPy would delay it."""

import glob
import os
import runpy
import signal
import sys
from pathlib import Path


def main() -> None:
    """Replaces this process by the engine, or on Windows waits for it."""
    name = "entrain.cmd" if os.name == "nt" else "entrain"
    here = Path(__file__).resolve().parent
    installed = here / "entrain_client" / "engine" / "bin" / name
    command = [str(installed if installed.is_file() else here.parent / name), *sys.argv[1:]]
    if os.name == "nt":
        started = runpy.run_path(str(here / "entrain_client" / "process.py"))["started"]
        # Shells of Windows leave wildcards to the program.
        words = [each for word in command[1:] for each in (sorted(glob.glob(word)) if {"*", "?"} & set(word) else []) or [word]]
        signal.signal(signal.SIGINT, lambda *_: None)  # the engine receives Ctrl-C too, and ends when it has saved its work
        try:
            with started(command[0], words) as engine:
                sys.exit(engine.process.wait())
        except OSError as error:
            sys.exit(f"entrain: {error}")
    os.execv(command[0], command)
