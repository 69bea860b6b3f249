"""Tests of how the engine is started and stopped. They use neither NumPy nor h5py, so that they also run in Wine."""

import errno
import os
import signal
import subprocess
import sys
import tempfile
import unittest
import warnings
from contextlib import ExitStack, closing
from pathlib import Path
from unittest import mock

from entrain_client import command, process

PARAMETERS = "seed = 3, Ncells = 64, K = 8, L = 4, train_duration = 100 ms, stim_on = 30, stim_off = 40, u0_skip_time = 50"
ENDLESS = 10_000_000
CALLER = """
import sys
from entrain_client import command, process
with process.started(command.find(), sys.argv[1:]) as engine:
    engine.process.wait()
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

    def test_passes_text_of_any_length_unchanged(self) -> None:
        text = 'a>b&"c d"|%PATH%*\u9f20\U0001f42d\\' * 10_000
        with self.assertRaises(command.EntrainError) as refusal:
            command.run("train", self.network, "-n", text)
        self.assertIn(f"'{text}'", str(refusal.exception))

    def test_stops_with_a_checkpoint(self) -> None:
        with closing(command.lines("train", self.network, "--until", ENDLESS)) as loops:
            next(loops)
        self.assertTrue((self.network / f"ckpt{self.loops()[-1]}.json").exists())

    @unittest.skipIf(os.name == "nt", "Windows has no signals")
    def test_stops_with_a_checkpoint_if_the_temporary_folder_is_full(self) -> None:
        full = mock.patch.object(Path, "touch", side_effect=OSError(errno.ENOSPC, "No space left on device"))
        with full, closing(command.lines("train", self.network, "--until", ENDLESS)) as loops:
            next(loops)
        self.assertTrue((self.network / f"ckpt{self.loops()[-1]}.json").exists())

    @unittest.skipIf(os.name == "nt", "Windows has no signals")
    def test_signals_an_engine_that_does_not_watch_the_folder(self) -> None:
        with process.started(sys.executable, ["-c", "import signal; signal.alarm(60); signal.pause()"]) as engine:
            engine.stop()
        self.assertEqual(engine.process.returncode, -signal.SIGTERM)

    def test_saves_a_checkpoint_if_python_ends_first(self) -> None:
        script = "import sys; from entrain_client import command; loops = command.lines(*sys.argv[1:]); next(loops)"
        subprocess.run([sys.executable, "-c", script, "train", str(self.network), "--until", str(ENDLESS)], check=True)
        self.assertTrue((self.network / f"ckpt{self.loops()[-1]}.json").exists())

    def test_stops_if_python_is_killed(self) -> None:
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
