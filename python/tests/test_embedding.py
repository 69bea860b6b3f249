"""Recorded neurons inside a balanced network. The tests need the entrain command, pandas and SciPy."""

import tempfile
import unittest
import warnings
from pathlib import Path
from typing import Any, Dict

import numpy as np
import pandas as pd
import scipy.sparse

import entrain_client as entrain

N = 200
SMALL: Dict[str, Any] = dict(bin="20ms", seed=1, nloops=4, trials=2, set={"Ncells": N, "L": 8, "LX": 8, "stim_off": "100 ms"})
MEANS_HZ = np.random.default_rng(0).permutation(np.linspace(2, 20, 20))
# Each neuron ramps up in one condition, and down in the other.
RATES = MEANS_HZ * (1 + np.array([0.5, -0.2])[:, None, None] * np.linspace(0, 1, 20)[:, None] * np.resize([1, -1], 20))


def small(**changes: Any) -> Dict[str, Any]:
    return {**SMALL, **changes}


class WithFolder(unittest.TestCase):
    folder: Path

    @classmethod
    def setUpClass(cls) -> None:
        temporary = tempfile.TemporaryDirectory()
        cls.addClassCleanup(temporary.cleanup)
        cls.folder = Path(temporary.name)
        warnings.simplefilter("ignore", entrain.EntrainWarning)


class ArrayTest(WithFolder):
    network: entrain.EmbeddedNetwork

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.network = entrain.embed(cls.folder / "array", RATES, **small(nloops=80, trials=10))

    def test_should_name_trained_neurons_by_their_columns_and_tell_the_others_apart(self) -> None:
        spikes = self.network.simulate(20, seed=1)
        units = spikes.units.to_pandas().assign(rate_hz=spikes.counts(0.4).mean((0, 1)) / 0.4)
        trained = units[units.role == "trained"]
        self.assertEqual(sorted(trained.unit_id), list(range(20)))
        self.assertGreater(np.corrcoef(trained.rate_hz, MEANS_HZ[trained.unit_id])[0, 1], 0.9)
        self.assertTrue(units.unit_id.is_unique and (units.unit_id[units.role != "trained"] < 0).all())
        np.testing.assert_array_equal(units.excitatory, np.arange(N) < N // 2)
        self.assertEqual(set(self.network.plastic_synapses().to_pandas().post_id), set(range(20)))

    def test_should_give_the_selectivity_of_each_recorded_neuron_under_its_id(self) -> None:
        assert self.network.selectivity is not None
        table = self.network.selectivity.to_pandas()
        self.assertEqual(set(table.population), {"recorded", "trained", "untrained excitatory", "untrained inhibitory"})
        recorded, means = table[table.population == "recorded"].sort_values("unit_id"), RATES.mean(1)
        np.testing.assert_allclose(recorded.selectivity, np.abs(means[0] - means[1]) / means.mean(0), rtol=1e-5)
        np.testing.assert_array_equal(recorded.task, means.argmax(0) + 1)

    def test_should_compare_and_analyse_without_a_recording(self) -> None:
        self.network.simulate(4, seed=1)
        scores = entrain.compare(self.network.directory, bin=100)
        np.testing.assert_allclose(scores.recorded_hz, RATES.mean((1, 2)), rtol=1e-5)
        self.assertLessEqual({"components", "selectivity"}, set(self.network.analyse(2)))
        self.assertIsNone(self.network.comparison)

    def test_should_refuse_other_rates_and_parameters_for_a_trained_network(self) -> None:
        for factor, options, message in ((2, SMALL, "other rates"), (1, small(seed=2), "another seed"), (1, small(bin=0.01), "bin")):
            with self.assertRaisesRegex(entrain.EntrainError, f"has a trained network that has .*{message}"):
                entrain.embed(self.network.directory, factor * RATES, **options)


class RecordingTest(WithFolder):
    def recording(self, name: str, ids: Any) -> entrain.Recording:
        random = np.random.default_rng(1)
        units = {unit: np.sort(random.uniform(0, 40, random.poisson(40 * hz))) for unit, hz in zip(ids, MEANS_HZ)}
        trials = pd.DataFrame({"start_time": np.arange(40.0), "stop_time": np.arange(40.0) + 0.9, "side": ["left", "right"] * 20})
        return entrain.convert(units, self.folder / name, trials, window=(0, 0.4), by="side", folds=2)

    def test_should_keep_the_ids_in_every_table(self) -> None:
        ids = (2 + 3 * np.arange(20)).tolist()
        network = entrain.embed(self.folder / "ids", self.recording("ids.h5", ids), **small(bin=None))
        assert network.comparison is not None
        self.assertEqual(network.held_out_fold, 1)
        scores, spikes = network.comparison.neurons, network.simulate(2, seed=1)
        self.assertEqual((scores.unit_id.tolist(), scores.unit_id.dtype.kind), (ids, "i"))
        self.assertGreater(np.corrcoef(scores.recorded_hz, MEANS_HZ)[0, 1], 0.9)
        np.testing.assert_array_equal(spikes.unit_ids[scores.neuron.astype(int) - 1], ids)
        np.testing.assert_array_equal(network.analyse(2).neurons.unit_id, spikes.units.unit_id)
        self.assertEqual(network.static_synapses().to_pandas().pre_id.nunique(), N)
        silenced = network.simulate(2, seed=1, silence=entrain.by_id(ids[5:])).to_pandas()
        self.assertLessEqual(set(silenced.unit_id[silenced.unit_id >= 0]), set(ids[:5]))

    def test_should_give_the_same_result_for_a_recording_that_was_converted_again(self) -> None:
        def embed() -> entrain.EmbeddedNetwork:
            return entrain.embed(self.folder / "again", self.recording("again.h5", range(20)), **small(bin=None))

        first = embed()
        written = (first.directory / "spikes.h5").stat().st_mtime_ns
        self.assertEqual(embed().document, first.document)
        self.assertEqual((first.directory / "spikes.h5").stat().st_mtime_ns, written)


class ParametersTest(WithFolder):
    def test_should_take_the_size_and_the_signs_from_own_synapses(self) -> None:
        random = np.random.default_rng(1)
        excitatory = np.arange(N) % 4 > 0
        weights = (random.random((N, N)) < 0.2) * (1 - np.eye(N)) * random.lognormal(0, 0.5, (N, N)) * np.where(excitatory, 1, -5)
        weights[np.ix_(excitatory, excitatory)] *= 0.15
        options = small(set={"L": 8, "LX": 8})
        network = entrain.embed(self.folder / "own", RATES, static_wiring=scipy.sparse.csr_matrix(weights), **options)
        np.testing.assert_allclose(network.static_synapses().to_matrix(), weights, rtol=1e-6)
        units = network.simulate(2).units
        np.testing.assert_array_equal(units.excitatory, excitatory)
        self.assertEqual(np.count_nonzero(excitatory[units.role == "trained"]), 20)

    def test_should_take_the_times_from_the_bin_if_other_parameters_are_set(self) -> None:
        cases: Dict[str, Dict[str, Any]] = {"seeded": {}, "sized": dict(Ncells=20, K=0, L=4, sig=0.6), "embedded": dict(Ncells=N)}
        for name, own in cases.items():
            with self.subTest(name):
                entrain.open(self.folder / name, seed=1, **own).init(rates=RATES, bin="20ms", embed=name == "embedded")
                param = entrain.open(self.folder / name, seed=1, **own).param
                self.assertEqual((param.seed, param.Ncells, param.learn_every, param.train_duration), (1, own.get("Ncells", 20), 20, 400))

    def test_should_leave_nothing_that_hinders_the_corrected_call(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "bin: is needed to embed these rates"):
            entrain.embed(self.folder / "refused", RATES)
        with self.assertRaisesRegex(entrain.EntrainError, "has 20 neurons, and the network only Ne = 15"):
            entrain.embed(self.folder / "refused", RATES, bin="50ms", set={"Ncells": 30})
        self.assertEqual(entrain.embed(self.folder / "refused", RATES, **SMALL).param.learn_every, 20)


if __name__ == "__main__":
    unittest.main()
