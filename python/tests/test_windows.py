"""Runs the code for Windows on other systems. Shell scripts stand for cmd.exe and java.exe; tests/emulators/check.py has the real ones."""

import io
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import unittest
from contextlib import ExitStack, redirect_stderr
from pathlib import Path
from typing import Any
from unittest import mock

import entrain_command
from entrain_client import command

# As "cmd.exe /u" with entrain.cmd, it answers in UTF-16, and prints no argument of the command.
SHELL = r"""#!/bin/sh
utf16() { printf '%s\r\n' "$1" | iconv -f UTF-8 -t UTF-16LE; }
[ "$ENTRAIN_JAVA_COMMAND" = print ] || exit 2
if [ ! -s "$ENTRAIN_LAUNCHER" ]; then utf16 "entrain: needs a JDK" >&2; exit 1; fi
utf16 "ENTRAIN_JAVA_COMMAND=$(cat "$ENTRAIN_LAUNCHER")"
"""


class WindowsPopen(subprocess.Popen):
    """Takes a command line as one text."""

    def __init__(self, line: str, **options: Any) -> None:
        super().__init__(shlex.split(line), **options)


@unittest.skipIf(os.name == "nt", "the other tests run this code there")
class WindowsTest(unittest.TestCase):
    def setUp(self) -> None:
        patches = ExitStack()
        self.addCleanup(patches.close)
        self.home = Path(patches.enter_context(tempfile.TemporaryDirectory(prefix="R&D \u9f20 ")))
        (self.home / "entrain.conf").write_text("seed = 3")
        (self.home / "entrain.cmd").write_text(f'"{command.find()}"', encoding="utf-8")
        shell = self.home / "cmd.exe"
        shell.write_text(SHELL)
        shell.chmod(0o755)
        patches.enter_context(mock.patch.dict(os.environ, ENTRAIN_HOME=str(self.home), COMSPEC=str(shell)))
        patches.enter_context(mock.patch("subprocess.Popen", WindowsPopen))
        patches.enter_context(mock.patch.object(command, "_WINDOWS", True))
        patches.enter_context(mock.patch.multiple(entrain_command, _WINDOWS=True, _HERE=self.home / "python"))
        (self.home / "python").symlink_to(Path(entrain_command.__file__).resolve().parent)

    def test_runs_a_call_in_the_engine(self) -> None:
        self.assertEqual(command.run("param", self.home)[0].seed.value, 3)

    def test_gives_the_reason_why_the_batch_file_has_failed(self) -> None:
        (self.home / "entrain.cmd").write_text("")
        with redirect_stderr(io.StringIO()):
            self.assertRaisesRegex(command.EntrainError, r"entrain\.cmd: needs a JDK$", command.ready)

    def test_runs_the_installed_command_with_expanded_wildcards(self) -> None:
        self.addCleanup(signal.signal, signal.SIGINT, signal.getsignal(signal.SIGINT))
        (self.home / "entrain.conf").write_text("seed = 3, Ncells = 32, K = 4, L = 3, train_duration = 100 ms")
        words = ["entrain", "init", str(self.home) + "*", "--output", "json"]
        with mock.patch.object(sys, "argv", words), self.assertRaises(SystemExit) as ended:
            entrain_command.main()
        self.assertEqual(ended.exception.code, 0)
        self.assertTrue((self.home / "param.json").exists())


if __name__ == "__main__":
    unittest.main()
