"""Tests of how the engine is started and stopped. They use neither NumPy nor h5py, so that they also run in Wine."""

import os
import select
import signal
import subprocess
import sys
import tempfile
import threading
import unittest
import warnings
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from unittest import mock

from entrain_client import command

PARAMETERS = "seed = 3, Ncells = 64, K = 8, L = 4, train_duration = 100 ms, stim_on = 30, stim_off = 40, u0_skip_time = 50"
ENDLESS = 10_000_000
CALLER = """
import sys
import entrain_command
from entrain_client import command
entrain_command.run_as_child(command.find(), sys.argv[1:])
"""
TRAINER = """
import signal, sys
from contextlib import closing
from entrain_client import command, engine_process
signal.signal(signal.SIGINT, signal.default_int_handler)
with closing(command.lines(*sys.argv[1:])) as loops:
    next(loops)
    print(*(engine.process.pid for engine in engine_process._all), flush=True)
    list(loops)
"""


class ProcessTest(unittest.TestCase):
    network: Path

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.network = Path(folder.name) / "V1&LM%PATH%^(\u9f20)!"
        cls.network.mkdir()
        (cls.network / "entrain.conf").write_text(PARAMETERS)
        with warnings.catch_warnings(record=True):
            command.run("init", cls.network)
            command.run("train", cls.network, "-n", 1)

    def loops(self) -> "list[int]":
        return [int(line.split(",")[0]) for line in (self.network / "learning-curve.csv").read_text().splitlines()[1:]]

    def assert_checkpoint_of_last_loop(self) -> None:
        self.assertTrue((self.network / f"ckpt{self.loops()[-1]}.json").exists())

    def training_python(self) -> "tuple[subprocess.Popen[str], int]":
        """Another Python, with a process group of its own as in a terminal, and the id of its engine, which has trained a loop."""
        words = [sys.executable, "-c", TRAINER, "train", str(self.network), "--until", str(ENDLESS)]
        python = subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", start_new_session=True)
        self.addCleanup(python.communicate)
        self.addCleanup(python.kill)
        assert python.stdout is not None
        return python, int(python.stdout.readline())

    def test_passes_text_of_any_length_unchanged(self) -> None:
        text = 'a>b&"c d"|%PATH%*\u9f20\U0001f42d\\' * 10_000
        with self.assertRaises(command.EntrainError) as refusal:
            command.run("train", self.network, "-n", text)
        self.assertIn(f"'{text}'", str(refusal.exception))

    def test_lets_a_call_wait_for_the_results_that_another_one_holds(self) -> None:
        waits = threading.Event()
        with ThreadPoolExecutor(1) as threads, mock.patch("sys.stderr") as stderr:
            stderr.write.side_effect = lambda text: waits.set() if "is in use by process" in text else None
            with command.holding():
                command.run("test", self.network, "--no-plot")
                first = (self.network / "test.h5").read_bytes()
                second = threads.submit(command.run, "test", self.network, "--no-plot", "-n", 2)
                second.add_done_callback(lambda _: waits.set())
                waits.wait()
                self.assertEqual((self.network / "test.h5").read_bytes(), first)
            self.assertEqual(second.result()[0].trials, 2)
        self.assertEqual(list(self.network.glob(".*lock")), [])

    def test_stops_with_a_checkpoint(self) -> None:
        with closing(command.lines("train", self.network, "--until", ENDLESS)) as loops:
            next(loops)
        self.assert_checkpoint_of_last_loop()

    @unittest.skipIf(os.name == "nt", "Windows has no signals")
    def test_stops_with_a_checkpoint_on_ctrl_c(self) -> None:
        python, _ = self.training_python()
        os.killpg(python.pid, signal.SIGINT)
        self.assertEqual(python.wait(), -signal.SIGINT)
        self.assert_checkpoint_of_last_loop()

    @unittest.skipIf(os.name == "nt", "Windows has no signals")
    def test_stops_at_once_on_a_second_ctrl_c(self) -> None:
        python, engine = self.training_python()
        assert python.stdout is not None
        os.kill(engine, signal.SIGSTOP)  # stands for a loop that takes long
        os.killpg(python.pid, signal.SIGINT)
        self.assertIn("interrupt again to stop at once", python.stdout.readline())
        os.killpg(python.pid, signal.SIGINT)
        self.assertEqual(python.wait(), -signal.SIGINT)
        self.assertRaises(ProcessLookupError, os.kill, engine, 0)
        command.run("train", self.network, "-n", 1, "--restore", "latest")

    @unittest.skipUnless(sys.platform == "linux", "only Linux can wait for a process that is no child")
    def test_saves_a_checkpoint_and_ends_if_python_is_killed(self) -> None:
        python, engine = self.training_python()
        with open(os.pidfd_open(engine), "rb") as ended:
            python.kill()
            select.select([ended], [], [])
        self.assert_checkpoint_of_last_loop()

    def test_saves_a_checkpoint_if_python_ends_first(self) -> None:
        script = "import sys; from entrain_client import command; loops = command.lines(*sys.argv[1:]); next(loops)"
        subprocess.run([sys.executable, "-c", script, "train", str(self.network), "--until", str(ENDLESS)], check=True)
        self.assert_checkpoint_of_last_loop()

    def test_stops_the_installed_command_if_python_is_killed(self) -> None:
        words = [sys.executable, "-c", CALLER, "train", str(self.network), "--until", str(ENDLESS)]
        with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, encoding="utf-8") as caller:
            assert caller.stdout is not None
            next(line for line in caller.stdout if line.strip()[:1].isdigit())
            caller.kill()
            caller.wait()
            self.assertIn("its checkpoint is saved", caller.stdout.read())

    def test_trains_while_results_are_open(self) -> None:
        last = self.loops()[-1]
        with ExitStack() as files, warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always")
            for pattern in ("learning-curve.*", "shard-times.csv", "P-ckpt*.h5"):
                for file in self.network.glob(pattern):
                    files.enter_context(file.open("rb"))
            command.run("train", self.network, "--until", last + 4, "--checkpoint-loops", 1)
        self.assertEqual(sum("open in another program" in str(each.message) for each in caught), 3 if os.name == "nt" else 0)
        command.run("train", self.network, "--until", last + 5)
        self.assertEqual(self.loops(), list(range(1, last + 6)))
        self.assertFalse((self.network / f"P-ckpt{last}.h5").exists())


if __name__ == "__main__":
    unittest.main()
