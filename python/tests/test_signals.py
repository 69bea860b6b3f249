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

    def test_returns_the_signals_of_a_recording(self) -> None:
        recording = self.convert((HAND, 0.01))
        for margins, steps in ((False, 80), (True, 200)):
            hand = recording.signals(margins=margins).hand
            self.assertEqual(hand.data.shape, (TRIALS, steps, 1))
            times_s = recording.trials.start_time[hand.trial, None] + hand.times_s + 0.0025
            np.testing.assert_allclose(hand.data[1:, :, 0], np.sin(2.3 * times_s[1:]), atol=0.005)

    def test_returns_the_held_out_trials_of_pooled_sessions(self) -> None:
        trials = 120  # a filter shows only what stands out of the scatter between trials
        random = np.random.default_rng(1)
        hands = random.normal(size=(2, trials, 1, 1)).repeat(20, axis=2)
        counts = [random.poisson(0.5 * np.exp(0.6 * hand * gains)) for hand, gains in zip(hands, ([1, -1, 1], [-1, 1]))]
        tables = [{"side": np.resize(["right", "left", "left"], trials)}] * 2
        recording = entrain.convert(
            counts, self.folder / "pooled.h5", tables, source_bin=0.02, bin=0.02, by="side", folds=2,
            signals={"hand": np.concatenate(hands)})
        network = entrain.fit(self.folder / "fit", recording, seed=1)
        held, score = network.predict_trials(), network.signal_score
        assert score
        for rates_hz, printed in ((held.network_hz, score.network), (held.glm_hz, score.glm), (held.psth_hz, score.psth)):
            nats = held.counts * np.log(rates_hz / held.mean_hz) - (rates_hz - held.mean_hz) * held.bin_s
            self.assertAlmostEqual(np.nansum(nats) / np.nansum(held.counts) / np.log(2), printed, places=5)
        self.assertEqual(sorted(held.trial), np.flatnonzero(recording.trials.fold == 1).tolist())
        place = [recording.signals().hand.trial.tolist().index(trial) for trial in held.trial]
        np.testing.assert_allclose(held.counts, recording.counts()[place], rtol=1e-5)
        np.testing.assert_array_equal(held.signals.hand.data, recording.signals().hand.data[place])
        self.assertEqual(held.conditions, recording.trials.condition[held.trial].tolist())
        self.assertEqual(np.sign(held.filters.hand.weights.sum(axis=(1, 2))).tolist(), [1, -1, 1, -1, 1])
        np.testing.assert_array_equal(network.predict_trials(session=2).glm_hz, held.glm_hz[held.trial >= trials][:, :, 3:])
        self.assertEqual(len(held.to_pandas()), np.isfinite(held.counts).sum())
        self.assertEqual(network.predict().model_hz.shape, (2, 20, 5))
        self.assertEqual(len(network.plot().axes), 3 + (held.trial[0] < trials))

        for perturbation in ({}, {"silence": entrain.by_index([4])}):
            spikes = network.simulate(60, seed=1, **perturbation)  # type: ignore[arg-type]
            rows = spikes.trials.signals_of
            self.assertEqual(spikes.conditions, recording.trials.condition[rows].tolist())
            self.assertEqual(set(recording.trials.fold[rows]), {2})
            self.assertGreater(np.corrcoef(np.concatenate(hands)[rows, 0, 0], spikes.counts()[:, :, 0].sum(axis=1))[0, 1], 0.7)
        given = {"hand": {"time": np.linspace(0, 0.4, 9), "x": np.full(9, 0.5)}}
        self.assertEqual(set(network.simulate(2, signals=given).trials.signals_of), {-1})

    def test_asks_what_another_movement_would_do(self) -> None:
        study = entrain.cross_validate(self.folder / "study", self.convert((HAND, 0.01)), seed=1)
        self.assertIn("beats the PSTH", str(study.document))
        self.assertEqual(sorted(np.concatenate([fit.trial for fit in study.predict_trials()])), list(range(TRIALS)))
        assert study.signal_score
        self.assertAlmostEqual(study.scores.network_bits.mean(), study.signal_score.network)
        self.assertEqual(study.plot().axes[0].get_ylabel(), "bits per spike")
        self.assertIn("+0.0000 ± 0.0000 bits per spike", " ".join(str(study.compare(study)).split()))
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
