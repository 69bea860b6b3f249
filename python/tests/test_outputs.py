"""The outputs and choices of a small network that has learned to hold the sign of a pulse."""

import os
import tempfile
import unittest
import warnings
from typing import Any

import h5py
import numpy as np

import entrain_client as entrain

SIGNS = np.tile([1.0, -1.0], 20)
INPUTS = np.zeros((40, 20, 1))
INPUTS[:, 2:6, 0] = SIGNS[:, None]
WANTED = np.full((40, 20, 1), np.nan)
WANTED[:, 15:, 0] = SIGNS[:, None]
LABELS = np.where(SIGNS > 0, "+", "-")


class OutputsTest(unittest.TestCase):
    network: entrain.TaskNetwork

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.addClassCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        warnings.simplefilter("ignore", entrain.EntrainWarning)
        cls.network = entrain.train_task("task", INPUTS, WANTED, neurons=128, batches=60, held_out_trials=[3, 8, 9, 20], seed=1)

    def test_says_whose_held_out_inputs_each_trial_got(self) -> None:
        trials = self.network.simulate(6, seed=1)
        self.assertEqual(trials.inputs_of.tolist(), [3, 8, 9, 20, 3, 8])
        np.testing.assert_array_equal(trials.wanted, WANTED[trials.inputs_of])
        np.testing.assert_array_equal(trials.choices, LABELS[trials.inputs_of])
        np.testing.assert_array_equal(self.network.results().outputs, trials.outputs)

    def test_gives_the_twins_of_a_simulation_and_deletes_only_their_spikes(self) -> None:
        given: Any = dict(inputs=INPUTS[:4], wanted=WANTED[:4], seed=2)
        change: Any = dict(silence="neuron <= 40", during_s=(0.05, 0.15))
        alone, changed = self.network.simulate(**given), self.network.simulate(**given, **change)
        effect = changed.effect.readout
        np.testing.assert_array_equal(effect.outputs, alone.outputs)
        np.testing.assert_array_equal(effect.perturbed_outputs, changed.outputs)
        with h5py.File("task/readout.h5") as stored:
            weights, tau_ms = stored["readout_weights"][:, 0], stored.attrs["tau_ms"]
        lost = (alone.neuron < 40) & (alone.times_s > 0.05 + 1e-9) & (alone.times_s < 0.15 + 1e-9)
        traces = weights[alone.neuron[lost]] * np.exp(1000 * (alone.times_s[lost] - 0.2) / tau_ms) / tau_ms
        np.testing.assert_allclose((alone.outputs - effect.deleted_outputs)[:, -1, 0], np.bincount(alone.trial[lost], traces), atol=1e-5)
        rows = effect.to_pandas().set_index(["route", "measure"]).sort_index()
        differences = (changed.outputs - alone.outputs)[:, 15:, 0].mean(1)
        np.testing.assert_allclose(rows.change["perturbed", "output"], differences.mean(), atol=1e-5)
        np.testing.assert_allclose(rows.change_error["perturbed", "output"], differences.std(ddof=1) / 2, atol=1e-5)
        r2 = 1 - np.nanmean((alone.outputs - WANTED[:4]) ** 2)
        np.testing.assert_allclose(rows.without["perturbed", "r2"], r2, atol=1e-5)

    def test_gives_the_spikes_that_the_last_output_counts(self) -> None:
        spikes = self.network.simulate(inputs=INPUTS[:8], seed=2)
        self.assertAlmostEqual(spikes.times_s.max(), 0.2)
        self.assertGreater(spikes.times_s.min(), 0)
        with h5py.File("task/readout.h5") as stored:
            weights, constant, tau_ms = stored["readout_weights"][:, 0], stored["constants"][0], stored.attrs["tau_ms"]
        late = spikes.times_s > 0.19 + 1e-9
        traces = weights[spikes.neuron[late]] * np.exp(1000 * (spikes.times_s[late] - 0.2) / tau_ms) / tau_ms
        before, last = (spikes.outputs[:, -2:, 0] - constant).T
        np.testing.assert_allclose(last, before * np.exp(-10 / tau_ms) + np.bincount(spikes.trial[late], traces), atol=1e-5)
        np.testing.assert_array_equal(spikes.counts(0.01)[:, -1].sum(axis=1), np.bincount(spikes.trial[late]))

    def test_chooses_only_if_it_knows_when(self) -> None:
        longer = np.pad(INPUTS[:2], ((0, 0), (0, 5), (0, 0)))
        self.assertEqual(self.network.simulate(inputs=INPUTS[:2], seed=1).choices.tolist(), ["+", "-"])
        self.assertEqual(self.network.simulate(inputs=longer, seed=1).choices.tolist(), ["", ""])
        chosen = self.network.simulate(signals=longer, choice_window=(0.2, 0.25), seed=1)
        self.assertEqual((chosen.outputs.shape, chosen.choices.tolist(), chosen.wanted), ((2, 25, 1), ["+", "-"], None))

    def test_gives_one_perturbed_trial_for_one_input(self) -> None:
        self.assertEqual(self.network.simulate(inputs=INPUTS[:1], silence="10%", seed=1).outputs.shape, (1, 20, 1))

    def test_has_the_readout_of_each_setting_of_a_scan(self) -> None:
        early = np.where(np.arange(20)[:, None] < 10, INPUTS[:4, 2:3], np.nan)
        scan = self.network.scan(silence="25%", during_s=[(0, 0.1), (0.1, 0.2)], inputs=INPUTS[:4], wanted=early)
        table: Any = scan.readout
        accuracy = (table.measure == "accuracy") & table.main
        self.assertEqual(table.status[accuracy].tolist(), ["measured", "zero_by_construction"])
        self.assertIn("0 by construction", repr(scan))
        self.assertNotIn("brain", repr(scan) + scan[0].document.text())  # type: ignore[union-attr]
        self.assertIn("accuracy", scan.plot().axes[0].get_ylabel())

    def test_refuses_what_does_not_fit_the_inputs(self) -> None:
        mistakes: Any = [
            ("needs inputs", dict(wanted=WANTED)), ("must have the 2 trials", dict(inputs=INPUTS[:2], wanted=WANTED)),
            ("NaN everywhere", dict(inputs=INPUTS, wanted=WANTED * np.nan)), ("would leave out", dict(trials=2, inputs=INPUTS)),
            ("end of the trial at 0.2 s", dict(choice_window=(0.1, 0.3))), ("at least one step", dict(choice_window=(0.1, 0.1)))]
        for message, given in mistakes:
            with self.subTest(message), self.assertRaisesRegex(entrain.EntrainError, message):
                self.network.simulate(**given)


if __name__ == "__main__":
    unittest.main()
