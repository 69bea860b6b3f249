"""Tests of the readout of a fit, whose decoder NumPy computes again. They need the entrain command."""

import os
import tempfile
import unittest
import warnings
from pathlib import Path
from typing import Any, Tuple

import h5py
import numpy as np

import entrain_client as entrain

TRIALS, BINS, UNITS, BIN_S = 120, 8, 8, 0.05
RANDOM = np.random.default_rng(1)
RIGHT = np.arange(TRIALS) % 3 == 0
SPEED = np.sin(RANDOM.uniform(0, 7, (TRIALS, 1)) + 0.5 * np.arange(BINS))
SIGNS = np.arange(UNITS) % 2 * 2 - 1
TABLE = {
    "side": np.where(RIGHT, "right", "left"),
    "choice": np.where(np.arange(TRIALS) % 10 == 9, "", np.where(RIGHT ^ (RANDOM.random(TRIALS) < 0.2), "R", "L")),
    "reward": 10.0 + 3 * RIGHT,
}
# The units tell the side in the second half of a trial.
COUNTS = RANDOM.poisson(1 + 0.3 * np.where(RIGHT, 1, -1)[:, None, None] * (np.arange(BINS) >= 4)[:, None] * SIGNS)
MOVING = RANDOM.poisson(1.5 + SPEED[..., None] * SIGNS)


def ridge(x: Any, y: Any, weights: Any, parts: Any) -> Tuple[Any, Any]:
    """The weights and the constants of the model in the manual."""
    centre, mean = np.average(x, 0, weights), np.average(y, 0, weights)
    scale = np.sqrt(np.average((x - centre) ** 2, 0, weights)) + 0.1
    a, b = np.sqrt(weights)[:, None] * (x - centre) / scale, np.sqrt(weights)[:, None] * (y - mean)

    def solve(rows: Any, penalty: float) -> Any:
        return np.linalg.solve(a[rows].T @ a[rows] + penalty * np.eye(a.shape[1]), a[rows].T @ b[rows])

    def error(penalty: float) -> float:
        return sum(((a[parts == part] @ solve(parts != part, penalty) - b[parts == part]) ** 2).sum() for part in range(5))

    best = solve(parts >= 0, min(weights.sum() * np.logspace(-3, 3, 13), key=error)) / scale[:, None]
    return best, mean - centre @ best


def stored(network: entrain.FittedNetwork) -> Tuple[Any, Any]:
    with h5py.File(network.directory / "readout.h5") as file:
        return file["readout_weights"][()], file["constants"][()]


class DecodingTest(unittest.TestCase):
    recording: entrain.Recording

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.addClassCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        cls.recording = entrain.convert(COUNTS, "session.h5", TABLE, source_bin=BIN_S, axes="trial,time,unit", by="side", folds=2)
        entrain.fit("network", cls.recording, seed=1, no_couplings=True, variability=False)

    def setUp(self) -> None:
        warnings.simplefilter("ignore", entrain.EntrainWarning)

    def decode_side(self, x: Any) -> Tuple[Any, Any, float]:
        """The weights and the constants for some counts, and their balanced accuracy in the held-out trials."""
        held = np.array(self.recording.trials.fold) == 1
        rows = np.flatnonzero(~held)[np.argsort(RIGHT[~held], kind="stable")]
        y = np.eye(2)[RIGHT[rows].astype(int)]
        weights, constants = ridge(x[rows], y, y @ (1 / y.sum(0)), np.arange(len(rows)) % 5)
        right = (x @ weights + constants).argmax(1) == RIGHT
        return weights, constants, (right[held & RIGHT].mean() + right[held & ~RIGHT].mean()) / 2

    def test_decodes_classes_as_numpy_does_without_training_again(self) -> None:
        before = {file: file.stat().st_mtime_ns for file in Path("network").glob("ckpt*")}
        network = entrain.fit("network", readout="side", readout_windows=[(0, 0.2), (0.2, 0.4)])
        assert network.readout
        self.assertEqual({file: file.stat().st_mtime_ns for file in Path("network").glob("ckpt*")}, before)

        weights, constants, accuracy = self.decode_side(COUNTS[:, 4:].sum(1))
        np.testing.assert_allclose(stored(network)[0][1], weights, atol=1e-5)
        np.testing.assert_allclose(stored(network)[1][1], constants, atol=1e-4)
        windows = network.readout.windows
        self.assertAlmostEqual(windows.held_out[1], accuracy)
        self.assertGreater(windows.simulated[1], 0.8)
        self.assertLess(windows.held_out[0], 0.5 + 2 * windows.held_out_error[0])
        self.assertIn("inputs tell the network side throughout", " ".join(network.notes))
        self.assertIn("decoded side from the spike counts", network.report().read_text(encoding="utf-8"))

    def test_reads_simulated_trials_and_fits_the_spared_units_again(self) -> None:
        network = entrain.fit("network", readout="side", readout_windows=(0.2, 0.3))
        trials = network.simulate(5, seed=1)
        weights, constants = stored(network)
        counts = np.zeros((10, UNITS))
        np.add.at(counts, (trials.trial, trials.neuron), np.abs(trials.times_s - 0.25001) < 0.05)  # a spike has the time when its step ends
        np.testing.assert_allclose(trials.outputs[:, 0], counts @ weights[0] + constants[0], atol=1e-5)

        effect = network.perturb(10, silence=entrain.by_index([0, 1, 2, 3, 4]), during_s=(0.2, 0.4))
        assert effect.readout
        table = effect.readout.effects
        (row,) = np.flatnonzero((table.route == "spared") & (table.measure == "accuracy"))
        self.assertAlmostEqual(table.held_out[row], self.decode_side(COUNTS[:, 4:6, 5:].sum(1))[2])

        Path("session.h5").rename("moved.h5")
        self.addCleanup(Path("moved.h5").rename, "session.h5")
        self.assertRegex(str(network.perturb(2, silence=entrain.by_index([0]))), r"needs\sthe\srecording")

    def test_keeps_changes_and_removes_a_readout(self) -> None:
        numbers = entrain.fit("network", readout="reward", readout_kind="numbers", readout_windows=(0.2, 0.4)).readout
        assert numbers
        self.assertEqual((numbers.kind, numbers.chance), ("numbers", 0))
        self.assertGreater(numbers.held_out.value, 0.4)
        self.assertEqual(repr(entrain.fit("network").readout), repr(numbers))
        self.assertIsNone(entrain.fit("network", readout="none").readout)
        self.assertFalse(Path("network/readout.h5").exists() or Path("network/outputs.h5").exists())

    def test_gives_no_simulated_score_for_a_column_that_the_network_cannot_know(self) -> None:
        network = entrain.fit("network", readout="choice")
        assert network.readout
        self.assertIsNone(network.readout.simulated)
        self.assertEqual(network.readout.training_trials + network.readout.held_out_trials, 108)
        self.assertRegex(" ".join(network.notes), "cannot know choice.*without a value of choice")

    def test_lets_the_mean_stand_for_a_unit_that_was_not_observed(self) -> None:
        counts = COUNTS.astype(float)
        counts[:40, :, 0] = np.nan
        recording = entrain.convert(
            counts, "partly.h5", TABLE, values="counts", source_bin=BIN_S, axes="trial,time,unit", by="side", folds=2)
        network = entrain.fit("partly", recording, no_couplings=True, variability=False, readout="side", readout_windows=(0.2, 0.4))
        assert network.readout
        x = counts[:, 4:].sum(1)
        known = (np.array(recording.trials.fold) == 2) & ~np.isnan(x[:, 0])
        x[:40, 0] = np.average(x[known, 0], weights=np.where(RIGHT[known], 2, 1))
        weights, _, accuracy = self.decode_side(x)
        np.testing.assert_allclose(stored(network)[0][0], weights, atol=1e-5)
        self.assertAlmostEqual(network.readout.held_out.value, accuracy)
        self.assertIn("In 4 % of the recorded counts", " ".join(network.notes))

    def test_adds_a_readout_to_a_cross_validation(self) -> None:
        self.assertIsNone(entrain.cross_validate("study", self.recording, no_couplings=True, variability=False).readout)
        study = entrain.cross_validate("study", readout="side")
        assert study.readout
        scores = [network.readout.held_out.value for network in study.networks if network.readout]
        self.assertEqual((len(scores), study.readout.held_out_trials), (2, TRIALS))
        self.assertAlmostEqual(study.readout.held_out.value, np.mean(scores))
        self.assertIn("Readout of side", repr(study))
        self.assertIsNone(entrain.cross_validate("study", readout="none").networks[0].readout)

    def test_decodes_a_signal_as_numpy_does(self) -> None:
        recording = entrain.convert(
            MOVING, "moving.h5", source_bin=BIN_S, bin=BIN_S, axes="trial,time,unit", signals={"speed": (SPEED[..., None], BIN_S)},
            signal_kind={"speed": "held"}, folds=2)
        network = entrain.fit("moving", recording, seed=1, readout="speed", readout_windows=[(-0.1, 0), (0, 0.1)])
        assert network.readout
        held = np.array(recording.trials.fold) == 1
        x = np.stack([np.hstack([MOVING[:, edge - 2:edge].sum(1), MOVING[:, edge:edge + 2].sum(1)]) for edge in range(2, 7)], 1)
        y = (SPEED[:, 1:6] + SPEED[:, 2:7]) / 2
        parts = np.repeat(np.arange((~held).sum()) % 5, 5)
        weights, constant = ridge(x[~held].reshape(len(parts), -1), y[~held].reshape(-1, 1), np.ones(len(parts)), parts)
        np.testing.assert_allclose(stored(network)[0].reshape(-1, 1), weights, atol=1e-5)
        r2 = 1 - (((x[held] @ weights + constant)[..., 0] - y[held]) ** 2).mean() / y[held].var()
        self.assertAlmostEqual(network.readout.held_out.value, r2, places=4)
        self.assertAlmostEqual(network.readout.simulated.value, r2, delta=0.1)
        trials = network.simulate(30, seed=1)
        self.assertAlmostEqual(1 - ((trials.outputs - trials.wanted) ** 2).mean() / np.var(trials.wanted), r2, delta=0.15)


if __name__ == "__main__":
    unittest.main()
