"""Networks that learn a task. The tests need the entrain command."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any, Dict

import numpy as np

import entrain_client as entrain
from entrain_client import command

# One of two channels has a pulse, and its output is to be 1 after 0.6 s.
SIDES = np.eye(2)[np.arange(100) % 2][:, None]
INPUTS = SIDES * (np.arange(40) // 3 == 1)[:, None]
WANTED = np.where((np.arange(40) >= 34)[:, None], SIDES, np.nan)
SMALL: Dict[str, Any] = dict(step="20ms", neurons=256, batches=150, seed=1, held_out_trials=range(20), output_names=["left", "right"])


class TaskTest(unittest.TestCase):
    network: entrain.TaskNetwork

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.network = entrain.train_task(Path(folder.name, "task"), INPUTS, WANTED, **SMALL)

    def test_should_score_the_trials_that_a_test_repeats(self) -> None:
        np.testing.assert_array_equal(self.network.scored_trials, np.arange(20))
        errors = (self.network.scored_outputs - WANTED[:20]) ** 2
        self.assertAlmostEqual(self.network.score.r2, 1 - np.nanmean(errors) / 0.25, places=5)
        self.assertEqual(self.network.score.accuracy, 1)
        repeated = self.network.test().readout
        assert repeated is not None
        np.testing.assert_array_equal(repeated.outputs, self.network.scored_outputs)

    def test_should_draw_no_stimulus(self) -> None:
        label = self.network.simulate(1, seed=1).plot().axes[0].get_xlabel()
        self.assertEqual(label, "time after the start of the trial (s)")

    def test_should_open_with_its_score(self) -> None:
        opened = entrain.open(self.network.directory)
        assert isinstance(opened, entrain.TaskNetwork)
        self.assertEqual((opened.score, opened.control, opened.seed), (self.network.score, self.network.control, 1))

    def test_should_print_the_brief_result_of_a_terminal(self) -> None:
        folder = self.network.directory.parent
        np.savez(folder / "task.npz", inputs=INPUTS, outputs=WANTED)
        options = "--inputs task.npz --outputs task.npz --neurons 64 --batches 10 --no-plot --output brief".split()
        printed = subprocess.check_output([command.ready(), "train-task", "brief", *options], cwd=folder, text=True)
        self.assertIn("held-out trials", printed)

    def test_should_solve_the_task_after_an_export(self) -> None:
        for trial in 1, 2:
            script = self.network.export("npz", trial=trial)
            for name in script, script.with_name("outputs.py"):
                subprocess.run([sys.executable, name], check=True, capture_output=True)
            with np.load(script.with_name("outputs.npz")) as written:
                self.assertEqual(list(written["channels"]), ["left", "right"])
                np.testing.assert_allclose(written["outputs"][34:], WANTED[trial - 1, 34:], atol=0.2)


if __name__ == "__main__":
    unittest.main()
