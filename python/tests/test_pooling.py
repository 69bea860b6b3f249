"""Tests of sessions in memory, of their names, and of their single trials. They need the entrain command."""

import tempfile
import unittest
import warnings
from pathlib import Path
from typing import Any

import numpy as np

import entrain_client as entrain

TRIALS = 12
TABLE = {"start_time": np.arange(TRIALS), "stop_time": np.arange(TRIALS) + 0.2, "side": ["right", "left"] * (TRIALS // 2)}
BY_SIDE = np.r_[1:TRIALS:2, 0:TRIALS:2]
COUNTS = [np.random.default_rng(units).poisson(0.4, (TRIALS, 20, units)) for units in (2, 3)]
AREAS = [["SC", "MRN"], ["MOs", "SC", "SC"]]


def rows(counts: np.ndarray, late_s: float = 0) -> "dict[str, np.ndarray]":
    """A table of spikes that gives these counts in bins of 10 ms."""
    trial, time, unit = (np.repeat(index.ravel(), counts.ravel()) for index in np.indices(counts.shape))
    return {"unit": unit, "spike_time": trial + (time + np.random.default_rng(1).uniform(0.1, 0.9, len(time))) / 100 + late_s}


def trains(counts: np.ndarray) -> "list[np.ndarray]":
    table = rows(counts)
    return [table["spike_time"][table["unit"] == unit] for unit in range(counts.shape[2])]


class PoolingTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        warnings.simplefilter("ignore", entrain.EntrainWarning)

    def convert(self, session: Any, trials: Any = None, **options: Any) -> entrain.Recording:
        return entrain.convert(session, self.folder / "study.h5", trials, by="side", folds=2, **options)

    def assert_true_counts(self, recording: entrain.Recording) -> None:
        for name, counts in zip(dict.fromkeys(recording.neurons.session), COUNTS):
            np.testing.assert_array_equal(recording.counts(0.01, session=name), counts[BY_SIDE])
        self.assertEqual(recording.neurons.area.tolist(), AREAS[0] + AREAS[1])

    def test_pools_arrays_lists_and_tables_with_their_units(self) -> None:
        units = [{"area": areas} for areas in AREAS]
        self.assert_true_counts(self.convert(COUNTS, [TABLE, TABLE], units=units, source_bin=0.01))
        self.assert_true_counts(self.convert([trains(COUNTS[0]), rows(COUNTS[1])], [TABLE, TABLE], units=units))

    def test_takes_lists_and_reading_options_from_a_table_of_sessions(self) -> None:
        table = {"source": [COUNTS[0], rows(COUNTS[1], 0.5)], "area": AREAS, "source_bin": [0.01, None], "clock_offset": [0, -0.5]}
        recording = self.convert(None, TABLE, sessions=table)
        self.assert_true_counts(recording)
        self.assertEqual(recording.conditions, (["side=left"] * 6 + ["side=right"] * 6) * 2)
        self.assertEqual(recording.used_trials(2).start_time.tolist(), BY_SIDE.tolist())
        self.assertEqual(np.isnan(recording.counts()[-1, 0]).tolist(), [True, True, False, False, False])
        with self.assertRaisesRegex(entrain.EntrainError, "multiple of the 0.01 s"):
            recording.counts(0.015)

    def test_divides_one_table_of_trials_among_the_sessions(self) -> None:
        both = {name: np.tile(np.asarray(column), 2) for name, column in TABLE.items()}
        both["session"] = np.repeat([1, 2], TRIALS)
        self.assert_true_counts(self.convert(COUNTS, both, units=[{"area": areas} for areas in AREAS], source_bin=0.01))

    def test_joins_blocks(self) -> None:
        recording = self.convert([COUNTS[0], COUNTS[1][..., :2]], [TABLE, TABLE], blocks=True, source_bin=0.01)
        np.testing.assert_array_equal(recording.counts(0.01)[:TRIALS], np.concatenate([counts[1::2, :, :2] for counts in COUNTS]))

    def test_keeps_the_names_of_sessions_and_knows_a_recording_by_its_content(self) -> None:
        table = {"source": [trains(counts) for counts in COUNTS], "session": ["3.1", "3.10"], "area": ["SC", "MOs"]}
        network = entrain.fit(self.folder / "network", self.convert(None, TABLE, sessions=table), seed=1, nloops=2, no_couplings=True)
        assert network.comparison is not None
        self.assertEqual(network.comparison.neurons.session.tolist(), ["3.1"] * 2 + ["3.10"] * 3)
        self.assertEqual(network.comparison.sessions.name.tolist(), table["session"])
        saved_again = self.convert(None, TABLE, sessions={**table, "source": [rows(counts) for counts in COUNTS]}, smooth=0.03)
        self.assertTrue(entrain.FittedNetwork.open(network.directory).recording.file.samefile(saved_again))
        corrected = self.convert(None, TABLE, sessions={**table, "area": ["MOs", "SC"]}, replace=True)
        with self.assertWarnsRegex(entrain.EntrainWarning, "has changed since"):
            entrain.FittedNetwork.open(network.directory)
        with self.assertRaisesRegex(entrain.EntrainError, "the area of neuron 1 is 'MOs', and was 'SC'"):
            entrain.fit(network.directory, corrected)


if __name__ == "__main__":
    unittest.main()
