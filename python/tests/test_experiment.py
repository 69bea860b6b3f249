"""Tests of virtual experiments: perturbed and recorded spikes, scans, and how results are shown. They need the entrain command.

Most use the stored fits of earlier releases, so that nothing has to be fitted. Those of pynapple use a stand-in unless it is installed.
"""

import sys
import tempfile
import unittest
import warnings
import zipfile
from pathlib import Path
from typing import Any, Dict, List
from unittest import mock

import h5py
import numpy as np
import pandas as pd
from libraries import pynapple

import entrain_client as entrain

STORED = Path(__file__).resolve().parents[2] / "training/src/test/resources/releases"
SILENCING: Dict[str, Any] = {"silence": "area == 'A'", "during_s": (0.05, 0.15)}


class StoredFits(unittest.TestCase):
    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)
        warnings.simplefilter("ignore", entrain.EntrainWarning)

    def stored(self, release: str, name: str) -> entrain.FittedNetwork:
        with zipfile.ZipFile(STORED / f"jobs/{release}.zip") as source:
            source.extractall(self.folder / release)
        return entrain.FittedNetwork.open(self.folder / release / name)

    def with_pulses(self) -> entrain.FittedNetwork:
        """It has 4 units in area A and 8 in B, and 96 hidden neurons. Its trials last from -0.1 to 0.4 s."""
        return self.stored("8458bc76", "generated")

    def pooled(self) -> entrain.FittedNetwork:
        return self.stored("98a61585", "fitted")


class StoredResultsTest(StoredFits):
    def test_reads_a_test_without_correlations(self) -> None:
        network = self.pooled()
        network.test(2, neurons=[0, 3])
        with h5py.File(network.directory / "test.h5", "r+") as file:
            del file["correlation_trial"], file["correlation_mean"]
        results = network.results()
        self.assertEqual(results.neurons.tolist(), [0, 3])
        self.assertTrue(np.isnan(results.correlation_mean[0, [0, 3]]).all())

    def test_shows_no_effect_as_supported_by_the_rules_of_its_time(self) -> None:
        network = self.stored("b5276534", "fitted")
        (table,) = network.directory.glob("perturbations/*-verdicts.csv")
        table.write_text(table.read_text(encoding="utf-8").replace("doubted,unrecorded_inputs", "supported,sign_only"), encoding="utf-8")
        first = network.perturbation(network.perturbations[0]).verdicts[0]
        self.assertEqual((first.group, first.verdict, round(first.change_hz, 2)), ("A", "unchecked", -1.04))

    def test_opens_a_cross_validation_without_denoised_baselines(self) -> None:
        study = entrain.CrossValidation.open(self.stored("8520b745", "fitted").directory.with_name("study"))
        self.assertEqual((round(study.explained.mean, 3), set(study.scores.release)), (0.769, {"0.5.0"}))
        self.assertTrue(np.isnan(study.denoised_baseline.mean) and study.plot().axes)


class PerturbedSpikesTest(StoredFits):
    def test_simulates_independent_trials_in_a_fit_whose_score_has_antithetic_ones(self) -> None:
        totals = self.stored("8458bc76", "fitted").simulate(200, seed=1).counts()[:200].sum(axis=(1, 2)).reshape(-1, 4)
        self.assertLess(abs(np.corrcoef(totals[:, :2].ravel(), totals[:, 2:].ravel())[0, 1]), 0.3)

    def test_pairs_perturbed_trials_with_those_of_the_same_seed_and_stores_nothing(self) -> None:
        network = self.pooled()
        stored = network.perturbations
        alone, silenced = network.simulate(3, seed=1), network.simulate(3, seed=1, **SILENCING)
        np.testing.assert_array_equal(silenced.counts(0.05)[:, :3], alone.counts(0.05)[:, :3])
        areas = [set(each.to_pandas(metadata=True).query("0.05 < time_s <= 0.15").area) for each in (alone, silenced)]
        self.assertEqual(areas, [{"A", "B"}, {"B"}])
        self.assertEqual(network.perturbations, stored)
        self.assertEqual((alone.effect, silenced.effect and silenced.effect.verdicts[0].group), (None, "B"))
        single = network.simulate(1, seed=1, **SILENCING)
        np.testing.assert_array_equal(single.counts(), silenced.counts()[[0, 3]])
        self.assertEqual(single.trials.side.tolist(), ["left", "right"])
        self.assertFalse(np.array_equal(network.simulate(1, seed=2, **SILENCING).counts(), single.counts()))
        axis = silenced.plot(3).axes[0]
        self.assertEqual(len(axis.collections[0].get_segments()), silenced.counts()[3].sum())
        self.assertIn("side=right\nsilence area == 'A' from 0.05 s", axis.get_title())

    def test_names_the_conditions_of_a_fit_with_stimulations(self) -> None:
        network = self.stored("8458bc76", "stimulated")
        self.assertEqual(network.simulate(2, silence="10%").conditions, 2 * network.recording.tasks[:1])

    def test_opens_a_stored_perturbation_while_it_is_current(self) -> None:
        network = self.with_pulses()
        (earlier,) = network.perturbations
        self.assertEqual([(each.group, each.verdict) for each in network.perturbation(earlier).verdicts], [("B", "doubted")])
        effect = network.perturb(8, spikes="all", **SILENCING)
        opened = entrain.open(network.directory).perturbation(effect.name)
        self.assertEqual((opened.verdicts, opened.warnings, str(opened)), (effect.verdicts, effect.warnings, str(effect)))
        self.assertIn("doubted_recovery", [warning.kind for warning in opened.warnings])
        spikes = opened.spikes(hidden=True)
        np.testing.assert_array_equal(spikes.counts(), effect.spikes(hidden=True).counts())
        self.assertEqual(np.count_nonzero(spikes.units.area == "A"), 4 + 32)
        file = network.directory / "perturbations" / effect.name / "spikes.h5"
        saved = file.read_bytes()
        self.assertRaisesRegex(entrain.EntrainError, "no such file", network.perturb(2, **SILENCING).spikes)
        file.write_bytes(saved)  # earlier releases left it there
        self.assertRaisesRegex(entrain.EntrainError, "other trials or weights", network.perturbation(effect.name).spikes)
        self.assertRaisesRegex(entrain.EntrainError, "'typo': must be one of .*" + earlier, network.perturbation, "typo")
        network.train(1).wait()
        self.assertRaisesRegex(entrain.EntrainError, "stale", network.perturbation, effect.name)
        self.assertEqual(network.perturbation(network.perturb(2, **SILENCING).name).pairs, 2)
        for ending in ".json", "-verdicts.csv":
            (network.directory / "perturbations" / (effect.name + ending)).unlink()
        self.assertRaisesRegex(entrain.EntrainError, "was interrupted", network.perturbation, effect.name)


class SameCodeTest(StoredFits):
    def setUp(self) -> None:
        super().setUp()
        if "pynapple" not in sys.modules:
            sys.modules["pynapple"] = pynapple
            self.addCleanup(sys.modules.pop, "pynapple")

    def test_gives_recorded_and_simulated_trials_of_pooled_sessions_the_same_columns(self) -> None:
        network = self.pooled()
        recorded, simulated = network.recording.spikes(), network.simulate(2, seed=1)
        pd.testing.assert_frame_equal(simulated.units.to_pandas(), recorded.units.to_pandas(), check_like=True)
        self.assertEqual(list(simulated.to_pandas()), ["trial", "condition", "unit_id", "time_s", "session"])
        for spikes in recorded, simulated:
            table = spikes.to_pandas(metadata=True).query("area == 'B' and side == 'right' and session == 'day2'")
            chosen = (spikes.units.area == "B") & (spikes.units.session == "day2")
            self.assertEqual(len(table), np.nansum(spikes.counts()[spikes.trials.side == "right"][..., chosen]))
            self.assertEqual(set(table.unit_id), set(spikes.unit_ids[chosen]))
        self.assertRaisesRegex(entrain.EntrainError, "not observed.*session=", network.recording.to_pynapple)
        second = network.recording.spikes("day2")
        for spikes in second, simulated:
            group = spikes.to_pynapple()
            for column in "unit_id", "area", "session":
                self.assertEqual(list(group.get_info(column)), spikes.units[column].tolist())
            in_time = list(group.time_support.get_info("trial"))
            self.assertEqual(sorted(in_time), spikes.trials.trial.tolist())
            self.assertEqual(list(group.time_support.get_info("side")), spikes.trials.side[in_time].tolist())
            self.assertEqual([len(group[key].t) for key in group.keys()], np.nansum(spikes.counts(), axis=(0, 1)).tolist())
        self.assertEqual((set(second.units.session), set(second.trials.session)), ({"day2"}, {"day2"}))
        self.assertEqual(np.bincount(second.neuron).tolist(), second.counts().sum(axis=(0, 1)).tolist())

    def test_goes_to_pynapple_and_back_with_the_times_of_the_recording(self) -> None:
        times = {7: [0.25, 5.3, 10.2], 3: [0.45, 5.15, 5.9]}
        trials = {"start_time": [0, 5, 10], "stop_time": [1, 6, 11], "cue": [0.2, 5.1, 10.1], "condition": [2, 1, 2], "trial": [4, 5, 6]}
        options: Dict[str, Any] = {"window": (-0.1, 0.4), "smooth": "none"}
        units = {"area": ["X", "Y"], "index": [10, 11]}
        recording = entrain.convert(times, self.folder / "a.h5", trials, units=units, align="cue", by="condition", **options)
        self.assertEqual(recording.spikes().trials.recorded_trial.tolist(), [5, 4, 6])
        group = recording.to_pynapple()
        self.assertEqual((group[7].t.tolist(), group[3].t.tolist()), ([0.25, 5.3, 10.2], [0.45, 5.15]))
        self.assertEqual(dict(zip(group.keys(), group.get_info("area"))), {7: "X", 3: "Y"})
        self.assertEqual(dict(zip(group.keys(), group.get_info("recorded_index"))), {7: 10, 3: 11})
        self.assertEqual(list(group.time_support.get_info("recorded_condition")), [2, 1, 2])
        back = entrain.convert(group, self.folder / "b.h5", group.time_support, align="event", by="recorded_condition", **options)
        returned, original = (each.counts()[..., np.argsort(each.unit_ids)] for each in (back, recording))
        np.testing.assert_array_equal(returned, original)

    def test_gives_pynapple_only_the_time_that_was_observed(self) -> None:
        trials = {"start_time": [0, 5, 10], "stop_time": [1, 6, 11]}
        file = entrain.convert({1: [0.2, 5.1], 2: [0.3, 5.2, 10.4]}, self.folder / "a.h5", trials, window=(0, 0.5)).file
        with h5py.File(file, "a") as stored:
            stored["trials/observed_ms"] = np.repeat([[[0.0, 500.0]], [[0.0, 300.0]], [[0.0, 0.0]]], 2, axis=1)
        support = entrain.Recording(file).to_pynapple().time_support
        self.assertEqual((list(support.start), list(support.end)), ([0, 5], [0.5, 5.3]))
        with h5py.File(file, "a") as stored:
            stored["trials/observed_ms"][2, 1] = [0, 500]
        self.assertRaisesRegex(entrain.EntrainError, "not observed; use counts", entrain.Recording(file).to_pynapple)

    def test_gives_binned_activity_as_a_frame(self) -> None:
        recording = self.stored("8458bc76", "imaged").recording
        in_time = np.argsort(recording.used_trials().start_time)
        np.testing.assert_array_equal(recording.to_pynapple().d, np.concatenate(recording.counts()[in_time]))
        self.assertRaisesRegex(entrain.EntrainError, "binned activity", recording.spikes)

    def test_cuts_the_example_recording_to_a_window(self) -> None:
        recording = entrain.example_recording(self.folder / "example.h5", window=(0, 1))
        self.assertEqual((recording.tasks[:2], len(recording.tasks)), (["side=left", "side=right"], 4))
        self.assertEqual(recording.counts(0.5).shape, (190, 2, 100))
        counts = recording.counts(0.5)
        np.testing.assert_array_equal(entrain.example_recording(self.folder / "example.h5").counts(0.5)[:, 1:3], counts)
        self.assertEqual(entrain.example_recording(self.folder / "late.h5", window=(0.5, 1)).counts(0.5).shape, (150, 1, 100))


class ShownTest(StoredFits):
    def test_prints_and_draws_the_recovery(self) -> None:
        network = self.with_pulses()
        effect = network.perturbation(network.perturbations[0])
        for text in str(effect), effect._repr_html_():
            self.assertRegex(text, "(?s)recovery 110 ± 11 % in the network.*in the brain.*the weights are not determined")
        figure = effect.plot()
        self.assertEqual([axis.get_title() for axis in figure.axes], ["side=left", "side=right", "recovery"])
        np.testing.assert_array_equal(figure.axes[2].lines[-1].get_ydata(), 100 * effect.recovery_course)
        self.assertIs(effect.plot(figure.axes[:2]), figure)
        self.assertIn(f'"final_recovery":[{effect.recovery:.4g},', network.report().read_text(encoding="utf-8"))

    def test_shows_tables_in_notebooks(self) -> None:
        table = entrain.Record(name=np.array(["<b>"] * 50), rate_hz=np.arange(50) / 3)._repr_html_() or ""
        self.assertEqual((table.count("<tr>"), table.count("&lt;b&gt;")), (12, 10))
        self.assertIn("<td>16.333</td></tr></tbody></table><p>50 rows</p>", table)
        self.assertIsNone(entrain.Record(loop=1)._repr_html_())

    def test_warns_once_of_what_holds_for_the_kind_of_fit(self) -> None:
        for network, text, expected in (self.with_pulses(), "The synapses", [1, 1]), (self.pooled(), "restore the condition", [1, 0]):
            counts: List[int] = []
            for _ in range(2):
                with warnings.catch_warnings(record=True) as caught:
                    warnings.simplefilter("always")
                    effect = network.perturb(8, silence="1:2", during_s=(0.05, 0.15))
                counts.append(sum(text in str(each.message) for each in caught))
            self.assertEqual(counts, expected)
            self.assertIn(text, str(effect))


class ScanTest(StoredFits):
    def test_gives_what_single_calls_give(self) -> None:
        network = self.with_pulses()
        periods = [(begin, begin + 0.1) for begin in np.arange(0.05, 0.2, 0.1)]
        scan = network.scan(8, silence=["area == 'A'", entrain.by_id(["3-1", "3-2"])], during_s=periods, spikes="all", name="areas")
        table = scan.to_pandas().query("group == 'B'")
        self.assertEqual(table.target.tolist(), 2 * ["area == 'A'"] + 2 * ["units 3-1, 3-2"])
        self.assertEqual((table.from_s.tolist(), table.to_s.tolist()), (2 * [0.05, 0.15], 2 * [0.15, 0.25]))
        single = network.perturb(8, silence="area == 'A'", during_s=(0.15, 0.25), spikes="all")
        self.assertEqual((table.change_hz.iloc[1], table.recovery.iloc[1]), (single.verdicts[0].change_hz, single.recovery))
        np.testing.assert_array_equal(scan[1].spikes().counts(), single.spikes().counts())
        pd.testing.assert_frame_equal(entrain.Scan.open(network.directory, "areas").to_pandas(), scan.to_pandas())
        self.assertRaisesRegex(entrain.EntrainError, "'scan': must be one of .*: areas", entrain.Scan.open, network.directory)
        self.assertRegex(str(scan), r"(?s)^silence for 0.1 s\nfrom_s +target +group.*110 ± 11.*not determined by this recording")
        axes = scan.plot(groups="B").axes
        self.assertEqual([axis.get_title() for axis in axes], ["effect on B", "recovery"])
        np.testing.assert_array_equal(axes[0].lines[0].get_xydata(), table[["from_s", "change_hz"]][:2])

    def test_scans_the_numbers_of_currents_and_events(self) -> None:
        network = self.pooled()
        scan = network.scan(2, drive=("area == 'A'", np.arange(-0.2, 0.5, 0.3)), during_s=("cue", "cue+200ms"))
        driven = scan.to_pandas().query("group == 'driven'")
        self.assertEqual((driven.current.tolist(), driven.change_hz.is_monotonic_increasing), ([-0.2, 0.1, 0.4], True))
        self.assertEqual((len(scan[0].sessions) > 0, scan.plot().axes[0].get_xlabel()), (True, "current (threshold)"))
        self.assertEqual(sorted(set(network.scan(2, strength=("cue", [0, 0.3])).table.strength)), [0, 0.3])
        self.assertEqual(network.scan(2, shift=("cue", [-20, 40])).plot().axes[0].get_xlabel(), "shift (ms)")

    def test_opens_a_perturbation_of_a_scan_by_its_name(self) -> None:
        network = self.with_pulses()
        scan = network.scan(2, silence=["1:2", "3:4"], name="rows")
        opened = network.perturbation(scan[1].name)
        self.assertEqual((opened.perturbation, opened.during_s, opened.verdicts), ("silence 3:4", scan[1].during_s, scan[1].verdicts))
        self.assertEqual(list(network.directory.glob("perturbations/silence-3-4*")), [])

    def test_opens_a_scan_that_is_a_list_of_perturbations(self) -> None:
        network = self.with_pulses()
        singles = [network.perturb(2, silence=neurons) for neurons in ("5", "6")]
        (network.directory / "perturbations/listed-scan.txt").write_text("".join(f"{each.name}\n" for each in singles))
        self.assertEqual([each.verdicts for each in entrain.Scan.open(network.directory, "listed")], [each.verdicts for each in singles])

    def test_screens_as_single_calls_perturb(self) -> None:
        network = self.with_pulses()
        screen = network.screen(4, drive=(entrain.by_id(["3-1", "3-2"]), 1.0), during_s=(0.05, 0.15))
        single = network.perturb(4, drive=(entrain.by_id(["3-2"]), 1.0), during_s=(0.05, 0.15))
        during = (single.times_s > 0.049) & (single.times_s < 0.149)
        np.testing.assert_allclose(screen.change_hz[1], single.change_hz[:, during, : len(screen.unit_ids)].mean(axis=(0, 1)), atol=1e-9)
        self.assertEqual((screen.perturbed_ids.tolist(), screen.during_s), (["3-1", "3-2"], single.during_s))
        pd.testing.assert_frame_equal(entrain.Screen.open(network.directory).to_pandas(), screen.to_pandas())
        self.assertEqual(screen.plot(noise=True).axes[0].images[0].get_array().shape, screen.change_hz.shape)
        self.assertEqual(len(screen.document.plot().axes), 2)

    def test_refuses_what_is_no_scan(self) -> None:
        mistakes: Dict[str, Dict[str, Any]] = {
            "exactly one of .* it has silence and cut": {"silence": "10%", "cut": "from.excitatory"},
            "drive = '10%': must be a pair": {"drive": "10%"},
            r"during_s = \[0, 0.1, 0.2\]: must be a beginning and an end": {"silence": "10%", "during_s": [0, 0.1, 0.2]},
            r"the period \(0.4, 0\) must end later": {"silence": "10%", "during_s": [(0, 0.4), (0.4, 0)]},
            "silence: is empty": {"silence": []},
            "name = '../up': is used for a file": {"silence": "10%", "name": "../up"},
        }
        for message, given in mistakes.items():
            with self.assertRaisesRegex(entrain.EntrainError, message), mock.patch("entrain_client.command.lines") as started:
                entrain.Experiment(self.folder).scan(**given)
            started.assert_not_called()


if __name__ == "__main__":
    unittest.main()
