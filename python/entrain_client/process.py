"""The command line that starts the engine. No shell reads its arguments."""

import os
import re
import subprocess
import sys
import tempfile
from typing import List, Union

_JAVA_COMMAND = "ENTRAIN_JAVA_COMMAND"


def command_line(launcher: str, subcommand: List[str]) -> Union[str, List[str]]:
    """For ``Popen``. ``subcommand``: the name of the command or nothing. It is the first argument, and chooses the options of Java."""
    return _java_command(launcher, subcommand) if launcher.lower().endswith(".cmd") else [launcher, *subcommand]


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
    return " ".join([found.group(1).rstrip(), *subcommand])
