"""Programs as they were written for each release that had the Python client. Each passes with that client; never adapt one."""

import tempfile
import unittest
import warnings
import zipfile
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

import entrain_client

# The programs were not written for a type checker.
entrain: Any = entrain_client

STORED = Path(__file__).resolve().parents[2] / "training/src/test/resources/releases"


class ReleasesTest(unittest.TestCase):
    def stored(self, archive: str) -> Path:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        with zipfile.ZipFile(STORED / archive) as source:
            source.extractall(temporary.name)
        warnings.simplefilter("ignore")
        return Path(temporary.name)

    def test_8d5e3e20(self) -> None:
        network = entrain.open(self.stored("8d5e3e20-default.zip"))
        last = network.learning_curve().loop[-1]
        self.assertEqual([loop.loop for loop in network.train(2, restore="latest")], [last + 1, last + 2])
        results = network.test(2, neurons=[0, 3])
        self.assertEqual(results.neurons.tolist(), [0, 3])
        self.assertEqual(results.currents[0].shape[::2], (2, 2))
        self.assertTrue(results.plot().axes)

    def test_9c1aea20(self) -> None:
        network = entrain.open(self.stored("9c1aea20-default.zip"))
        self.assertEqual(network.test(2, silence=[1, 2]).neurons.tolist(), [1, 2])
        self.assertFalse(np.array_equal(network.plastic_synapses().data, network.plastic_synapses(0).data))

    def test_3b7f51d1(self) -> None:
        folder = self.stored("jobs/3b7f51d1.zip")
        recording = entrain.Recording(folder / "session.h5")
        entrain.open(folder / "couplings").test(3, spikes="all")
        comparison = entrain.compare(folder / "couplings", recording)
        self.assertEqual(len(comparison.neurons.neuron), recording.rates_hz.shape[2])
        self.assertTrue((folder / "couplings/comparison.csv").exists())

    def test_b5276534(self) -> None:
        network = entrain.open(self.stored("jobs/b5276534.zip") / "fitted")
        mask = pd.Series(np.isin(np.arange(20), [4, 7]), index=[f"u{i}" for i in range(20)])
        for neurons in (np.loadtxt(["4 7"]), mask):
            self.assertEqual(network.perturb(2, silence=neurons).neurons.tolist(), [4, 7])
        network.comparison = network.comparison
        network.comparison.neurons["layer"] = np.arange(20)
        self.assertIn("layer", network.comparison.neurons)
        network.recording.neurons["layer"] = [5] * 20
        self.assertEqual(len(network.recording.neurons.to_pandas()), 20)

    def test_8520b745(self) -> None:
        folder = self.stored("jobs/8520b745.zip")
        study = entrain.CrossValidation.open(folder / "study")
        self.assertAlmostEqual(study.explained.mean, study.to_pandas().explained.mean())
        network = entrain.open(folder / "fitted")
        rows = network.comparison.neurons.to_pandas().iloc[[4, 7]]
        self.assertEqual(network.perturb(2, silence=rows.unit_id).neurons.tolist(), [4, 7])
        self.assertEqual(network.simulate(2, seed=1).counts(0.1).shape[::2], (4, 20))
        self.assertEqual(network.results().trials, 2)

    def test_98a61585(self) -> None:
        folder = self.stored("jobs/98a61585.zip")
        network = entrain.open(folder / "fitted")
        self.assertEqual(set(network.recording.neurons.to_pandas().session), {"day1", "day2"})
        self.assertTrue(np.isfinite([network.comparison.explained, network.comparison.denoised_baseline]).all())
        self.assertGreater(network.connectivity_check.correlation, network.connectivity_check.shuffle_control)
        prediction = network.predict()
        self.assertEqual(prediction.model_hz.shape, (2, len(prediction.times_s), 24))
        self.assertEqual(set(prediction.trajectories(2).component), {1, 2})
        self.assertEqual(network.perturb(2, silence=prediction.unit_ids[[4, 17]]).neurons.tolist(), [4, 17])

    def test_8458bc76(self) -> None:
        network = entrain.open(self.stored("jobs/8458bc76.zip") / "generated")
        self.assertEqual(network.ablation.hidden_neurons, 96)
        self.assertLess(network.ablation.without_recurrence, network.ablation.without_recorded_outputs)
        recording = network.recording
        self.assertEqual(len(set(recording.conditions)), 2)
        self.assertEqual(recording.counts(0.1).shape, (len(recording.used_trials().to_pandas()), 5, 12))
        effect = network.perturb(2, silence="area == 'A'")
        self.assertEqual(len(effect.neurons), 4 + 32)
        self.assertEqual(len(effect.recovery_course), len(effect.edges_ms) - 1)


if __name__ == "__main__":
    unittest.main()
