"""Tests of recordings whose trials have their own inputs. They need the entrain command."""

import tempfile
import unittest
from pathlib import Path
from typing import Any

import h5py
import numpy as np
import pandas as pd
from libraries import pynapple

import entrain_client as entrain

TRIALS = 40
TIMES_S = (np.arange(100 * TRIALS) + 0.5) / 100
HAND = np.sin(2.3 * TIMES_S)


class SignalsTest(unittest.TestCase):
    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)

    def convert(self, hand: Any) -> entrain.Recording:
        random = np.random.default_rng(1)
        counts = random.poisson(0.3 * (1 + HAND[:, None] * [0.9, -0.9, 0.9, -0.9]))
        spikes = {unit: np.sort(np.repeat(TIMES_S, row) + random.uniform(-0.005, 0.005, row.sum())) for unit, row in enumerate(counts.T)}
        trials = {"start_time": np.arange(TRIALS) + 0.3}
        return entrain.convert(spikes, self.folder / "session.h5", trials, window=(0, 0.4), folds=2, signals={"hand": hand})

    def values(self, hand: Any) -> np.ndarray:
        with h5py.File(self.convert(hand).file) as file:
            return np.asarray(file["signals/values"])

    def test_reads_arrays_and_tables_alike(self) -> None:
        np.testing.assert_allclose(self.values((HAND, 0.01)), self.values(pd.DataFrame({"time": TIMES_S, "x": HAND})), atol=1e-6)

    def test_reads_the_objects_of_pynapple(self) -> None:
        expected = self.values((HAND, 0.01))
        for series in (pynapple.Tsd(TIMES_S, HAND), pynapple.TsdFrame(TIMES_S, HAND[:, None], columns=["x"])):
            np.testing.assert_allclose(self.values(series), expected, atol=1e-6)
        self.assertEqual(self.values(pynapple.Ts(np.arange(TRIALS) + 0.5)).sum(), TRIALS)

    def test_asks_what_another_movement_would_do(self) -> None:
        study = entrain.cross_validate(self.folder / "study", self.convert((HAND, 0.01)), seed=1)
        self.assertIn("beats the PSTH", str(study.document))
        network = study.networks[0]
        assert network.signal_score
        self.assertGreater(network.signal_score.network_gain.value, 0.1)
        stored = sorted(network.directory.rglob("*"))
        up, down = ({"hand": {"time": np.linspace(0, 0.4, 9), "x": np.full(9, value)}} for value in (0.8, -0.8))
        rates = [network.simulate_rates(50, signals=signals, seed=1).rates_hz for signals in (up, down)]
        difference = (rates[0] - rates[1]).mean((0, 1))
        np.testing.assert_allclose(difference, [43, -43, 43, -43], rtol=0.25)
        counts = network.simulate(10, signals=up, seed=1).counts().sum((0, 1))
        self.assertGreater(counts[0], 3 * counts[1])
        silenced = network.simulate(10, signals=down, seed=1, silence=entrain.by_index([3])).counts().sum((0, 1))
        self.assertGreater(silenced[1], 3 * silenced[0])
        self.assertEqual(silenced[3], 0)
        self.assertEqual(network.perturb(2, silence=entrain.by_index([3]), signals=up).neurons.tolist(), [3])
        with self.assertRaisesRegex(entrain.EntrainError, "save_in"):
            network.perturb(2, silence="25%", signals=up, spikes="all")
        kept = network.perturb(2, silence="25%", signals=up, spikes="all", save_in=self.folder / "kept")
        self.assertEqual(len(kept.spikes().counts()), 2)
        self.assertEqual(sorted(network.directory.rglob("*")), stored)
        with self.assertRaisesRegex(entrain.EntrainError, "is its unit the same"):
            network.simulate(signals={"hand": (np.full(40, 80.0), 0.01)})
        for report, folds in ((network.report(), "1 fold"), (study.report(), "2 folds")):
            for text in ("Poisson GLM", f"single trials of {folds} in bits per spike", '"network_gain":{"value"'):
                self.assertIn(text, report.read_text(encoding="utf-8"))
        analysis = network.analyse(2)
        self.assertFalse(analysis.eigenvalues.magnitude.any())
        self.assertRegex(" ".join(warning.message for warning in analysis.warnings), "They are arbitrary.(?! If you know)")
        self.assertTrue((network.directory / "analysis.pdf").exists())
