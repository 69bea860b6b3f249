"""Tests that results and recordings belong to the network with which they are opened. They need the entrain command."""

import pickle
import shutil
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import numpy as np
from test_recordings import TABLE, session

import entrain_client as entrain
from entrain_client import alignment
from entrain_client.record import Record
from entrain_client.tables import read_ids


class StoredResultsTest(unittest.TestCase):
    fitted: Path

    @classmethod
    def setUpClass(cls) -> None:
        temporary = tempfile.TemporaryDirectory()
        cls.addClassCleanup(temporary.cleanup)
        cls.fitted = Path(temporary.name)
        recording = entrain.convert(session(), cls.fitted / "session.h5", trials=TABLE, window=(0.1, 0.5), folds=5)
        entrain.fit(cls.fitted / "network", recording, nloops=3, seed=1, no_couplings=True, threads=1)

    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(shutil.copytree(self.fitted, Path(temporary.name) / "copy"))

    def open_network(self) -> entrain.FittedNetwork:
        network = entrain.open(self.folder / "network")
        assert isinstance(network, entrain.FittedNetwork)
        return network

    def test_cross_validates_and_withdraws_the_scores_if_a_fit_is_trained_again(self) -> None:
        recording = entrain.convert(session(), self.folder / "halves.h5", trials=TABLE, window=(0.1, 0.5), folds=2)
        study = entrain.cross_validate(self.folder / "study", recording, nloops=3, no_couplings=True)
        self.assertEqual(list(study.scores.fold), [1, 2])
        weights = [network.comparison["variance"].explainable[-1] for network in study.networks if network.comparison]
        self.assertAlmostEqual(study.explained.mean, np.average(study.scores.explained, weights=weights))
        self.assertEqual(entrain.CrossValidation.open(study.directory).explained, study.explained)
        baselines = [network.comparison.denoised_baseline / 100 for network in study.networks if network.comparison]
        np.testing.assert_allclose(study.scores.denoised_baseline, baselines)
        self.assertGreater(study.denoised_baseline.mean, 0.5)
        self.assertAlmostEqual(study.psth_difference.mean, study.explained.mean - study.psth_baseline.mean)
        self.assertRaisesRegex(AttributeError, "use 'psth_difference'", getattr, study, "difference")
        self.assertRaisesRegex(KeyError, "use 'psth_baseline'", study.scores.__getitem__, "baseline")
        first = study.networks[0].comparison
        assert first is not None
        self.assertAlmostEqual(first.denoised_difference, first["variance"].denoised_difference[-1], places=3)
        self.assertGreater(first.denoised_difference_error, 0)
        self.assertRegex(repr(first), r"^network minus denoised baseline: [+-][\d.]+ ± [\d.]+ points\nnoise-corrected R² ")
        self.assertRegex(repr(study), r"(?s)^The network .* its baseline: [+-][\d.]+ ± [\d.]+ points.*Held-out R² .*denoised baseline")
        self.assertEqual(repr(entrain.CrossValidation.open(study.directory)), repr(study))
        with self.assertRaisesRegex(entrain.EntrainError, "fire alike in all conditions"):  # understood, but there is only one condition
            study.perturb(2, mix={"1": 1})
        effects = study.perturb(2, silence=[0, 1], during_s=(0.2, 0.4))
        self.assertEqual(list(effects.folds.fold), [1, 2])
        np.testing.assert_equal(study.perturb(2, silence=[0, 1], during_s=("200ms", "0.4s")).folds.change_hz, effects.folds.change_hz)
        self.assertAlmostEqual(effects.mean.change_hz[0], effects.folds.change_hz.mean())
        self.assertIn("2-fold cross-validation", study.report().read_text(encoding="utf-8"))
        scores, changes = study.plot(effects).axes
        np.testing.assert_allclose(scores.containers[0][0].get_ydata().astype(float), 100 * study.scores.explained)
        self.assertEqual(changes.get_legend_handles_labels()[1], ["not checked"])
        other = entrain.cross_validate(self.folder / "other", recording, nloops=1, no_couplings=True)
        compared = study.compare(other)
        np.testing.assert_allclose(compared.folds.difference, study.scores.explained - other.scores.explained, atol=1e-6)
        self.assertAlmostEqual(compared.difference.mean, study.explained.mean - other.explained.mean)
        self.assertRegex(repr(compared), r"^The first minus the other is [+-][\d.]+ ± [\d.]+ points")
        self.assertEqual([set(axis.get_xticks() % 1) for axis in compared.plot().axes], [{0}, {0}])
        with self.assertWarnsRegex(entrain.EntrainWarning, "earlier-1"):
            list(study.networks[1].train(1, threads=1))
        self.assertRaisesRegex(entrain.EntrainError, "fold2-seed1: has no current score", other.compare, study.directory)
        with self.assertRaisesRegex(entrain.EntrainError, "fold2-seed1, which is not the current one"):
            entrain.CrossValidation.open(study.directory)

    def test_converts_equal_data_in_memory_to_an_equal_file(self) -> None:
        entrain.convert(session(), self.folder / "again.h5", trials=TABLE, window=(0.1, 0.5), folds=5)
        self.assertEqual((self.folder / "again.h5").read_bytes(), (self.folder / "session.h5").read_bytes())

    def test_knows_a_recording_that_was_converted_again_and_names_its_event(self) -> None:
        entrain.convert(session(), self.folder / "session.h5", trials=TABLE, window=(0.1, 0.5), folds=5, smooth=0.05)
        network = self.open_network()
        self.assertEqual(network.recording.file.name, "session.h5")
        self.assertEqual(network.plot().axes[-1].get_xlabel(), "time after start of trial (s)")

    def test_labels_trials_although_some_were_left_out(self) -> None:
        trials = alignment.Alignment(tasks=["left", "right"]).labelled(Record(task=read_ids(np.array(["2", "", "1"]))))
        self.assertEqual(trials.condition.tolist(), ["right", "", "left"])

    def test_refuses_couplings_for_a_fit_without_them(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "was fitted with no_couplings"):
            entrain.fit(self.folder / "network", self.folder / "session.h5", no_couplings=False)

    def test_refuses_to_take_trial_currents_away(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "was fitted with variability"):
            entrain.fit(self.folder / "network", self.folder / "session.h5", variability=False)

    def test_simulates_new_trials_and_keeps_the_scored_ones(self) -> None:
        network = self.open_network()
        scored = [(network.directory / name).read_bytes() for name in ("test.h5", "spikes.h5")]
        self.assertFalse(np.array_equal(network.simulate(2).times_s, network.simulate(2).times_s))
        self.assertTrue(scored == [(network.directory / name).read_bytes() for name in ("test.h5", "spikes.h5")])

    def test_compares_the_simulated_trials_and_keeps_the_score_of_the_fit(self) -> None:
        network = self.open_network()
        own = {file: file.read_bytes() for file in network.directory.glob("comparison*")}
        spikes = network.simulate(4, seed=7)
        compared = entrain.compare(network.directory, network.recording)
        np.testing.assert_allclose(compared.neurons.model_hz, spikes.counts().sum(axis=1).mean(axis=0) / 0.4, atol=0.7)
        assert network.comparison is not None
        self.assertNotEqual(compared.explained, network.comparison.explained)
        self.assertTrue(own == {file: file.read_bytes() for file in own})

    def test_predicts_what_the_last_comparison_has_scored(self) -> None:
        network = self.open_network()
        own = network.predict().recorded_hz
        some = {name: np.asarray(column)[:6] for name, column in TABLE.items()}
        other = entrain.convert(session(), self.folder / "other.h5", trials=some, window=(0.1, 0.5), folds=1)
        with self.assertWarnsRegex(entrain.EntrainWarning, "keeps its own score"):
            self.assertTrue(np.isnan(entrain.compare(network.directory, other).explained), "some of these trials were learned")
        self.assertFalse(self.open_network().predict().held_out)
        recorded_hz = network.predict().recorded_hz
        self.assertFalse(np.allclose(recorded_hz, own))
        np.testing.assert_allclose(recorded_hz[0].mean(axis=0), other.counts().sum(axis=1).mean(axis=0) / 0.4, rtol=0.1)
        entrain.compare(network.directory, network.recording)
        np.testing.assert_array_equal(network.predict().recorded_hz, own)

    def test_prints_verdicts_as_a_table_and_names_the_perturbation_in_the_methods(self) -> None:
        network = self.open_network()
        verdicts = network.perturb(2, silence="50%", during_s=(0.2, 0.4)).verdicts
        header, row, note, *_ = str(verdicts).splitlines()
        self.assertTrue(row[header.index("in the network (Hz)"):].startswith(f"{verdicts[0].change_hz:+.2f} "), row)
        self.assertEqual((row[header.index("verdict"):], note[:4]), ("unchecked [1]", "[1] "))
        self.assertRegex(network.report().read_text(encoding="utf-8"), "We simulated these perturbations: silence 50")

    def test_pickles_ids_that_load_without_the_package(self) -> None:
        ids = self.open_network().recording.unit_ids
        pickled = pickle.dumps(ids)
        self.assertIs(type(pickle.loads(pickled)), type(ids))
        with mock.patch.dict(sys.modules, {"entrain_client": None, "entrain_client.identifiers": None}):
            self.assertIs(type(pickle.loads(pickled)), np.ndarray)
            np.testing.assert_array_equal(pickle.loads(pickled), ids)

    def test_keeps_what_a_program_does_to_the_comparison(self) -> None:
        network = self.open_network()
        assert network.comparison is not None
        network.comparison.neurons["layer"] = 5
        self.assertIn("layer", network.comparison.neurons)

    def test_withdraws_results_of_replaced_weights(self) -> None:
        network = self.open_network()
        self.assertEqual(network.results().checkpoint_loop, 3)
        with self.assertWarnsRegex(entrain.EntrainWarning, "earlier-1"):
            list(network.train(1, threads=1))
        with self.assertRaisesRegex(entrain.EntrainError, "test.h5 is stale.*entrain test"):
            network.results()
        with self.assertRaisesRegex(entrain.EntrainError, "is stale.*entrain fit"):
            network.predict()
        for same in (network, self.open_network()):
            with self.assertWarnsRegex(entrain.EntrainWarning, "is stale"):
                self.assertEqual((same.comparison, same.verdict, same.checkpoint_loop), (None, None, None))
            self.assertNotIn("R²", repr(same))

    def test_does_not_use_a_replaced_recording(self) -> None:
        expected = alignment.of(self.folder / "network")
        (self.folder / "session.h5").write_bytes(b"another recording")
        with self.assertWarnsRegex(entrain.EntrainWarning, "session.h5: has changed"):
            self.assertEqual(self.open_network().recording.rates_hz.shape[2], 10)
        (self.folder / "network" / "estimated-rates.h5").unlink()
        with self.assertWarns(entrain.EntrainWarning):
            np.testing.assert_equal(alignment.of(self.folder / "network"), expected)


if __name__ == "__main__":
    unittest.main()
