"""Tests of the way from a recording in memory to a fitted network. They need the entrain command."""

import contextlib
import io
import tempfile
import unittest
from pathlib import Path
from typing import Any
from unittest import mock

import numpy as np
import pandas as pd
from libraries import NWBFile, pynapple, xarray

import entrain_client as entrain
from entrain_client.progress import Progress
from entrain_client.saved_tables import periods_file, trials_file
from entrain_client.sessions import session_file
from entrain_client.tables import read_table

TRIALS = 20


def session(seed: int = 1) -> "dict[int, np.ndarray]":
    """Spikes of ten units in trials that begin every second. Each unit fires most at another time."""
    random = np.random.default_rng(seed)
    return {
        100 + unit: np.sort(np.concatenate([trial + random.normal(0.05 + 0.04 * unit, 0.03, 8).clip(0, 0.5) for trial in range(TRIALS)]))
        for unit in range(10)
    }


TABLE = {"start_time": np.arange(TRIALS), "stop_time": np.arange(TRIALS) + 0.5, "side": ["left", "right"] * (TRIALS // 2)}


class RecordingsTest(unittest.TestCase):
    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)

    def convert(self, spikes: object, window: Any = "0s:0.5s", **options: Any) -> entrain.Recording:
        return entrain.convert(spikes, self.folder / "session.h5", trials=TABLE, window=window, smooth="none", **options)

    def test_converts_spikes_in_memory(self) -> None:
        recording = self.convert(session(), by="side")
        self.assertEqual(recording.neurons.id.tolist(), list(range(100, 110)))
        self.assertEqual((recording.tasks, recording.rates_hz.shape), (["side=left", "side=right"], (2, 25, 10)))
        peaks = recording.rates_hz[0].argmax(axis=0)
        self.assertTrue((np.diff(peaks) >= 0).all() and peaks[-1] > peaks[0])

    def test_converts_long_tables_and_trials_of_different_lengths(self) -> None:
        counts = np.random.default_rng(1).poisson([0.2, 0.6, 0.3, 0.8], (TRIALS, 25, 4))
        trial, step, unit = np.indices(counts.shape).reshape(3, -1)
        columns = {"trial": trial, "unit": unit, "bin": step, "count": counts.ravel()}
        without_zeros = pd.DataFrame(columns).query("count > 0")
        for table in columns, without_zeros, without_zeros.groupby(["trial", "unit", "bin"])["count"].sum():
            np.testing.assert_allclose(self.convert(table, source_bin=0.02).rates_hz[0], counts.mean(axis=0) / 0.02, rtol=1e-5)
        trials = [own[: 25 - 5 * (index % 2)] for index, own in enumerate(counts)]
        transposed = [own.T for own in trials]
        for matrices, axes in (trials, None), (transposed, None), (transposed, "trial,unit,time"):
            rates_hz = self.convert(matrices, source_bin=0.02, axes=axes).rates_hz[0]
            np.testing.assert_allclose(rates_hz[:20], counts[:, :20].mean(axis=0) / 0.02, rtol=1e-5)
            np.testing.assert_allclose(rates_hz[20:], counts[::2, 20:].mean(axis=0) / 0.02, rtol=1e-5)

    def test_pools_a_list_of_sessions_as_each_is_converted_alone(self) -> None:
        alone = [self.convert(session(seed), by="side").rates_hz for seed in (1, 2)]
        pooled = entrain.convert([session(1), session(2)], self.folder / "study.h5", [TABLE, TABLE], by="side", smooth="none")
        np.testing.assert_array_equal(pooled.rates_hz, np.concatenate(alone, axis=2))
        self.assertEqual(pooled.unit_ids[[0, -1]].tolist(), ["1/100", "2/109"])
        with self.assertRaisesRegex(entrain.EntrainError, "simultaneous=True"):
            self.convert([session(1), session(2)])
        np.testing.assert_array_equal(self.convert([session(1), session(2)], by="side", simultaneous=True).rates_hz, pooled.rates_hz)

    def test_fits_a_table_of_sessions_and_scores_each(self) -> None:
        table = {"source": [session(1), session(2)], "session": ["monday", "friday"], "animal": ["m1", "m2"]}
        recording = self.convert(None, sessions=table, folds=2)
        self.assertEqual(recording.neurons.animal.tolist(), ["m1"] * 10 + ["m2"] * 10)
        comparison = entrain.fit(self.folder / "network", recording, seed=1, nloops=10).comparison
        assert comparison is not None
        self.assertEqual(comparison.sessions.name.tolist(), ["monday", "friday"])
        self.assertGreater(comparison.sessions.explained.min(), 80)
        assert comparison.variability is not None
        self.assertEqual(comparison.variability.trials.tolist(), ["network", "training", "held out"])

    def test_warns_of_units_that_it_drops_unasked(self) -> None:
        with self.assertWarnsRegex(entrain.EntrainWarning, "1 of 11 units dropped"):
            recording = self.convert({**session(), 110: np.array([0.75])}, keep_units="id != 100")
        dropped = [(each.kind, each.message) for each in recording.warnings if "dropped" in each.message]
        self.assertEqual(dropped, [("recording", "1 of 11 units dropped, no spikes in the trials: 110")])

    def test_makes_contiguous_folds(self) -> None:
        self.assertEqual(self.convert(session(), by="side", folds=2, contiguous=True).trials.fold.tolist(), [1] * 10 + [2] * 10)

    def test_takes_folds_from_a_column(self) -> None:
        with self.assertWarnsRegex(entrain.EntrainWarning, "fold 1 is 'left' .10 trials., fold 2 is 'right'"):
            self.assertEqual(self.convert(session(), fold_column="side").trials.fold.tolist(), [1, 2] * 10)

    def test_takes_lists_names_and_objects_with_times(self) -> None:
        spikes = list(session().values())
        expected = self.convert(spikes).rates_hz
        names = self.convert({f"unit {number}": pynapple.Ts(times) for number, times in enumerate(spikes)})
        np.testing.assert_array_equal(names.rates_hz, expected)
        self.assertEqual(names.neurons.name[3], "unit 3")

    def test_takes_the_time_support_and_the_metadata_of_a_group(self) -> None:
        spikes = session()
        members = {unit: pynapple.Ts(times) for unit, times in spikes.items()}
        group = pynapple.TsGroup(members, time_support=pynapple.IntervalSet([0, 15], [5, 20]), metadata={"area": ["=M1"] * len(spikes)})
        recording = self.convert(group)
        self.assertEqual(np.flatnonzero(np.isnan(recording.trials.task)).tolist(), list(range(5, 15)))
        self.assertEqual(recording.neurons.area[0], "=M1")

    def frame(self, columns: "list[Any]", begin_s: float = -0.007) -> Any:
        """What ``count(0.02)`` of pynapple returns for the session, in a time support that begins at -0.007 s."""
        edges = np.arange(50 * TRIALS + 1) * 0.02 - 0.007
        counts = np.column_stack([np.histogram(times, edges)[0] for times in session().values()])
        return pynapple.TsdFrame(edges[:-1] + 0.01, counts, columns=columns, time_support=pynapple.IntervalSet(begin_s, edges[-1]))

    def test_takes_the_columns_of_a_frame_as_ids_or_names(self) -> None:
        self.assertEqual(self.convert(self.frame(list(session())), values="counts").unit_ids.tolist(), list(session()))
        named = self.convert(self.frame(list("abcdefghij")), values="counts")
        self.assertEqual((named.unit_ids.tolist(), named.neurons.name.tolist()), (list(range(10)), list("abcdefghij")))

    def test_takes_the_times_of_counts_as_the_centres_of_their_bins(self) -> None:
        window = "13ms:413ms"
        counted = self.convert(self.frame(list(session())), window, values="counts").rates_hz
        np.testing.assert_allclose(counted, self.convert(session(), window).rates_hz, atol=1e-3)

    def test_takes_the_times_of_a_restricted_frame_as_centres(self) -> None:
        frame, window = self.frame(list(session())), "13ms:413ms"
        expected = self.convert(frame, window, values="counts").rates_hz
        frame = self.frame(list(session()), -0.001)
        np.testing.assert_array_equal(self.convert(frame, window, values="counts").rates_hz, expected)
        np.savez(self.folder / "saved.npz", type=["TsdFrame"], t=frame.t, d=frame.d, start=[-0.001], end=frame.time_support.end)
        np.testing.assert_array_equal(self.convert(self.folder / "saved.npz", window).rates_hz, expected)

    def test_takes_one_series_of_times_as_one_unit(self) -> None:
        times = session()[100]
        series = pynapple.Ts(times, time_support=pynapple.IntervalSet(0, TRIALS))
        np.testing.assert_array_equal(self.convert(series).rates_hz, self.convert([times]).rates_hz)

    def test_takes_every_missing_value_of_pandas_as_an_empty_cell(self) -> None:
        for kind in "object", "string", "category":
            trials = pd.DataFrame(TABLE)
            trials["side"] = trials.side.where(trials.index % 7 > 0).astype(kind)
            units = pd.DataFrame({"area": ["A", np.nan] * 5, "layer": pd.array([None, 5] * 5, dtype="Int64")}).astype({"area": kind})
            recording = entrain.convert(session(), self.folder / "session.h5", trials, units=units, by="side")
            self.assertCountEqual(recording.tasks, ["side=left", "side=right"])
            self.assertEqual(np.flatnonzero(np.isnan(recording.trials.task)).tolist(), [0, 7, 14])
            self.assertEqual(recording.neurons.area.tolist(), ["A", ""] * 5)
            np.testing.assert_array_equal(recording.neurons.layer, [np.nan, 5] * 5)
        stimulations = {"name": ["a", "b"], "from": [0.1, np.nan], "to": [pd.NaT, 0.2], "intensity": [pd.NA, 2]}
        file = periods_file("stimulations", stimulations, self.folder)
        self.assertEqual(Path(file).read_text().splitlines()[1:], ["a,0.1s,,", "b,,0.2s,2"])

    def test_reads_rows_of_unsorted_spike_times(self) -> None:
        times = np.random.default_rng(1).integers(0, 1000 * TRIALS, (10, 300)) / 1000
        expected = self.convert(np.sort(times)).rates_hz
        with self.assertRaisesRegex(entrain.EntrainError, r"source_bin.*unsorted spike times, pass list\(array\)"):
            self.convert(times)
        np.testing.assert_array_equal(self.convert(list(times)).rates_hz, expected)

    def test_lists_the_readings_of_an_array_with_its_own_arguments(self) -> None:
        counts = np.random.default_rng(1).poisson(0.2, (TRIALS, 25, 4))
        with self.assertRaises(entrain.EntrainError) as refusal:
            self.convert(50.0 * counts, source_bin=0.02)
        self.assertRegex(str(refusal.exception), rf"for 4 units, {TRIALS} trials, 0.5 s, [\d.]+ Hz:\n +convert\(\.\.\., values='rates'\)")
        self.assertIn("convert(..., values='deconvolved', mean_rate=HZ)", str(refusal.exception))
        self.assertNotIn("--", str(refusal.exception))
        for array, options in (50.0 * counts, {"values": "rates"}), (counts.transpose(2, 1, 0), {"axes": "unit,time,trial"}):
            np.testing.assert_allclose(self.convert(array, source_bin=0.02, **options).rates_hz[0], 50 * counts.mean(axis=0), rtol=1e-5)

    def test_asks_for_the_bins_of_an_array_of_counts(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "^session.*source_bin: must be given"):
            self.convert(np.random.default_rng(1).poisson(0.2, (100 * TRIALS, 3)).astype(float))

    def test_reads_an_array_as_counts_in_bins(self) -> None:
        counts = np.random.default_rng(1).poisson([0.1, 0.2, 0.3], (100 * TRIALS, 3))
        recording = self.convert(counts, source_bin=0.01, units={"area": ["A", "A", "B"]})
        expected_hz = 100 * counts.reshape(TRIALS, 100, 3)[:, :50].mean(axis=(0, 1))
        np.testing.assert_allclose(recording.rates_hz[0].mean(axis=0), expected_hz, rtol=1e-5)
        self.assertEqual(recording.neurons.area.tolist(), ["A", "A", "B"])

    def test_reads_an_array_by_its_labels_and_leaves_out_what_is_masked(self) -> None:
        counts = np.random.default_rng(1).poisson([0.2, 0.6, 1.0], (TRIALS, 25, 3))
        labels = {"unit": [7, 5, 9], "time": 0.02 * np.arange(25), "area": ("unit", ["A", "B", "C"])}
        recording = self.convert(xarray.DataArray(counts.T, labels, ("unit", "time", "trial")))
        np.testing.assert_allclose(recording.rates_hz[0], 50 * counts.mean(axis=0), rtol=1e-5)
        self.assertEqual((recording.unit_ids.tolist(), recording.neurons.area.tolist()), ([7, 5, 9], ["A", "B", "C"]))
        masked = np.ma.array(counts)
        masked[::2, 20:] = np.ma.masked
        np.testing.assert_allclose(self.convert(masked, source_bin=0.02).rates_hz[0], 50 * masked.mean(axis=0), rtol=1e-5)

    def test_reads_texts_that_were_kept_from_becoming_formulas(self) -> None:
        (self.folder / "table.csv").write_text("area\n'=2+2\n'M1\n")
        self.assertEqual(read_table(self.folder / "table.csv").area.tolist(), ["=2+2", "'M1"])

    def test_takes_tables_that_become_data_frames(self) -> None:
        intervals = pynapple.IntervalSet(TABLE["start_time"], TABLE["stop_time"])
        lines = Path(trials_file(intervals, self.folder)).read_text(encoding="utf-8-sig").splitlines()
        self.assertEqual(lines[:2], ["start_time,stop_time", "0.0,0.5"])

    def test_uses_the_file_of_an_unchanged_nwb_object(self) -> None:
        nwb = NWBFile(container_source="/data/session.nwb", modified=False)
        self.assertEqual(session_file(nwb, self.folder), Path("/data/session.nwb"))

    def test_fits_a_network_and_perturbs_it(self) -> None:
        recording = self.convert(session(), window=(0.1, 0.5), folds=5)
        fitted = entrain.fit(self.folder / "network", recording, nloops=3, set="seed = 1")
        network = entrain.open(fitted.directory)
        assert isinstance(network, entrain.FittedNetwork)
        for name in ("verdict", "warnings", "checkpoint_loop", "held_out_fold"):
            self.assertEqual(getattr(network, name), getattr(fitted, name))
        np.testing.assert_allclose(network.results().times_s[::2], recording.times_s)
        self.assertEqual(network.results().targets.shape[1], network.targets().shape[1])
        assert network.comparison is not None
        self.assertEqual(list(network.comparison), ["variance", "neurons"])
        self.assertEqual(network.comparison.warnings, network.warnings)
        self.assertEqual(len(network.comparison.neurons.explained), 10)
        self.assertLess(network.comparison.explained, 200)
        self.assertGreater(network.comparison.psth_baseline, 50)
        self.assertRaisesRegex(AttributeError, "use 'psth_baseline'", getattr, network.comparison, "baseline")
        self.assert_predicts_beside_the_held_out_trials(network, recording)
        effect = entrain.perturb(network.directory, 2, silence=recording.neurons.id == 104, during_s=(0.2, 0.4))
        self.assertEqual((effect.neurons.tolist(), effect.unit_ids[4]), ([4], 104))
        self.assertLessEqual({0.2, 0.4}, set(effect.times_s))
        silent = (effect.times_s >= 0.2) & (effect.times_s < 0.4)
        self.assertGreater(effect.rates_hz[0, silent, 4].sum(), 0)
        np.testing.assert_allclose(effect.change_hz[0, silent, 4], -effect.rates_hz[0, silent, 4], atol=1e-9)
        np.testing.assert_array_equal(effect.change_hz[0, effect.times_s < 0.2], 0)
        self.assertEqual({(each.verdict, each.reason, each.range_low_hz) for each in effect.verdicts}, {("unchecked", "no_trials", None)})

    def assert_predicts_beside_the_held_out_trials(self, network: entrain.FittedNetwork, recording: entrain.Recording) -> None:
        rates = network.predict()
        self.assertEqual((rates.held_out, rates.unit_ids[4], rates.model_hz.shape[2]), (True, 104, 10))
        np.testing.assert_allclose(rates.times_s[::2], recording.times_s)
        starts = recording.trials.start_time[recording.trials.fold == network.held_out_fold]
        edges = np.append(rates.times_s, 0.5)
        counts = np.mean([np.histogram(session()[104] - start, edges)[0] for start in starts], axis=0)
        np.testing.assert_allclose(rates.recorded_hz[0, :, 4], counts / np.diff(edges), rtol=1e-5)
        self.assertIn("held-out trials", [line.get_label() for line in network.plot().axes[4].lines])

    def test_scores_the_trained_neurons_if_others_are_held_out(self) -> None:
        recording = self.convert(session(), folds=5)
        network = entrain.open(self.folder / "network")
        network.init(rates=recording.file, fold=2, hold_out_neurons="30%", set="seed = 1")
        network.test(4, spikes="all")
        comparison = entrain.compare(network.directory, recording)
        explained = dict(zip(comparison.variance.group, comparison.variance.explained))
        self.assertEqual(comparison.explained, explained["held out trials, trained neurons"])
        self.assertNotEqual(comparison.explained, explained["held out trials, held out neurons"])

    def test_names_the_next_command(self) -> None:
        file = session_file(session(), self.folder)
        with self.assertRaisesRegex(entrain.EntrainError, "must be converted first: entrain convert"):
            entrain.fit(self.folder / "network", file)

    def test_shows_progress(self) -> None:
        terminal = io.StringIO()
        with mock.patch.object(terminal, "isatty", return_value=True), contextlib.redirect_stderr(terminal):
            Progress().show(entrain.Record(done=12, total=100, text="training: 12 of 100, 8s left"))
        self.assertEqual(terminal.getvalue(), "\rtraining: 12 of 100, 8s left")


if __name__ == "__main__":
    unittest.main()
