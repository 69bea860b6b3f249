"""Arrays, matrices and tables go in and come out. The tests need the entrain command, pandas and SciPy."""

import tempfile
import unittest
import warnings
import zipfile
from pathlib import Path
from typing import Any, Dict

import h5py
import numpy as np
import pandas as pd
import scipy.sparse

import entrain_client as entrain

STORED = Path(__file__).resolve().parents[2] / "training/src/test/resources/releases/jobs"
N = 32
SMALL: Dict[str, Any] = dict(
    Ncells=N, K=4, L=4, LX=3, dt="0.5 ms", refrac="0.5 ms", stim_on="20 ms", stim_off="40 ms", train_duration="200 ms", learn_every="20 ms",
    u0_skip_time="50 ms", sig=0.5, X_bale=1.0, X_bali=1.0, seed=1)


class WithNetworks(unittest.TestCase):
    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)
        self.random = np.random.default_rng(1)
        warnings.simplefilter("ignore", entrain.EntrainWarning)

    def network(self, name: str = "network", **sources: Any) -> entrain.Experiment:
        network = entrain.open(self.folder / name, **SMALL)
        network.init(**sources)
        return network

    def assert_same_spikes(self, one: entrain.Experiment, other: entrain.Experiment) -> None:
        first, second = (each.simulate(2, seed=1) for each in (one, other))
        self.assertGreater(len(first.times_s), 20)
        np.testing.assert_array_equal((first.times_s, first.neuron), (second.times_s, second.neuron))

    def weights(self) -> np.ndarray:
        """They have single precision, as those of a network."""
        weights: np.ndarray = (self.random.random((N, N)) < 0.2) * self.random.normal(size=(N, N)) * (1 - np.eye(N))
        return weights.astype(np.float32)


class SourcesTest(WithNetworks):
    def test_should_take_synapses_in_each_form_and_return_them_in_the_same_orientation(self) -> None:
        weights = self.weights()
        post, pre = np.nonzero(weights)
        table = pd.DataFrame({"from": pre + 1, "to": post + 1, "weight": weights[post, pre], "note": "measured"})
        table.to_csv(self.folder / "synapses.csv", index=False)
        forms = [weights, scipy.sparse.csc_matrix(weights), table, table.to_dict("list"), self.folder / "synapses.csv"]
        for number, form in enumerate(forms):
            network = self.network(f"network{number}", wiring=form, static_wiring=form)
            np.testing.assert_array_equal(network.plastic_synapses().to_matrix(), weights)
            np.testing.assert_array_equal(network.static_synapses().to_matrix(sparse=True).toarray(), weights)
        np.testing.assert_array_equal(network.static_synapses().toarray(), weights)

    def test_should_read_a_matrix_by_its_labels_and_the_names_of_its_axes(self) -> None:
        weights = self.weights()
        weights[5] = weights[:, 7] = 0
        post, pre = np.nonzero(weights)
        pivoted = pd.DataFrame({"pre": pre + 1, "post": post + 1, "weight": weights[post, pre]}).pivot(index="pre", columns="post")
        network = self.network(wiring=pd.DataFrame(weights).iloc[::-1], static_wiring=pivoted["weight"])
        np.testing.assert_array_equal((network.plastic_synapses().to_matrix(), network.static_synapses().to_matrix()), (weights, weights))

    def test_should_take_the_synapses_of_another_network(self) -> None:
        first = self.network()
        first.train(2).wait()
        plastic, static = first.plastic_synapses(), first.static_synapses()
        self.assertTrue(plastic.to_matrix(inputs=True)[:, N:].any())
        forms: Any = [lambda each: each, lambda each: each.to_pandas(), lambda each: each.to_pandas(matrix=True)]
        for number, form in enumerate(forms):
            second = self.network(f"second{number}", wiring=form(plastic), static_wiring=form(static))
            np.testing.assert_array_equal(second.plastic_synapses().to_matrix(inputs=True), plastic.to_matrix(inputs=True))
            np.testing.assert_array_equal(second.static_synapses().to_matrix(), static.to_matrix())

    def test_should_give_the_default_weights_to_a_boolean_matrix(self) -> None:
        connected = self.weights() != 0
        weights = self.network(static_wiring=connected).static_synapses().to_matrix()
        np.testing.assert_array_equal(np.sign(weights), connected * np.where(np.arange(N) < N / 2, 1, -1))

    def test_should_learn_the_same_from_arrays_as_from_files(self) -> None:
        arrays = dict(
            rates=5 + 10 * self.random.random((10, 20)), feedforward_rates=10 * self.random.random((10, 3)),
            neuron_map=np.r_[np.arange(20)[::-1], np.full(N - 20, -1)], sigma=np.linspace(0.2, 0.4, 20))
        given = self.network(**{**arrays, "rates": pd.DataFrame(arrays["rates"]), "sigma": arrays["sigma"].tolist()})
        with h5py.File(self.folder / "all.h5", "w") as file:
            file.update(arrays)
        files: Dict[str, Any] = {name: f"{self.folder}/all.h5:/{name}" for name in arrays}
        read = self.network("read", **{**files, "rates": self.folder / "all.h5"}, dataset="rates")
        np.testing.assert_array_equal(given.targets(), read.targets())
        self.assert_same_spikes(given, read)
        self.assertEqual(list(given.sweep(loops=1, seeds=1, trials=2).state), ["complete"])

    def test_should_take_excitatory_neurons_as_a_mask_or_as_indices(self) -> None:
        odd = np.arange(N) % 2 == 1
        for name, given in (("mask", odd), ("indices", np.flatnonzero(odd))):
            signs = np.sign(self.network(name, excitatory=given).static_synapses().to_matrix().sum(0))
            np.testing.assert_array_equal(signs, np.where(odd, 1, -1))
        self.assertRaisesRegex(entrain.EntrainError, "among 33 rows: must choose among 32", self.network, excitatory=np.r_[odd, False])

    def test_should_name_the_argument_in_a_refusal_and_leave_no_file(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, r"^wiring: is a matrix of 8 x 8: must be 32 x 32"):
            self.network(wiring=self.weights()[:8, :8])
        weights = self.weights()
        weights[2, 5] = np.nan
        with self.assertRaisesRegex(entrain.EntrainError, r"^static_wiring: the element \[2, 5\] has the weight NaN"):
            self.network(static_wiring=weights)
        self.assertEqual(list(self.folder.glob("network/*given*")), [])

    def test_should_raise_a_type_error_for_anything_else(self) -> None:
        for name in ("rates", "wiring", "stimulus", "neuron_map", "sigma", "excitatory", "connect", "dataset"):
            self.assertRaisesRegex(TypeError, f"^{name}: takes", self.network, **{name: object()})
        self.assertRaisesRegex(TypeError, "^connect: takes", self.network, connect=self.weights())
        self.assertRaisesRegex(TypeError, "^events: takes", entrain.fit, self.folder / "fit", "session.h5", events=np.zeros(3))

    def test_should_return_components_only_if_the_analysis_has_them(self) -> None:
        rates = 5 + 10 * self.random.random((10, N))
        network = self.network(rates=rates, train_only=np.arange(N) < 10)
        self.assertIn("untrained inhibitory", network.analyse(2).components.population)
        (network.directory / "neurons.csv").unlink()
        network.init(rates=rates)
        self.assertNotIn("components", network.analyse(2))


class StimulusTest(WithNetworks):
    def test_should_hold_each_row_of_a_stimulus_and_take_its_conditions(self) -> None:
        stimulus = self.random.normal(size=(2, 4, N)).astype(np.float32)
        np.testing.assert_array_equal(self.network(stimulus=stimulus).stimulus(), stimulus.repeat(10, axis=1))
        self.assertRaisesRegex(entrain.EntrainError, "^stimulus: has the shape .* at most 40 rows", self.network, stimulus=np.ones((41, N)))

    def test_should_generate_a_stimulus_that_is_not_stored(self) -> None:
        np.testing.assert_array_equal(self.network("drawn", stimulus_limit=0).stimulus(), self.network().stimulus())

    def test_should_simulate_the_same_with_the_stimulus_that_has_come_out(self) -> None:
        first = self.network(stimulus=self.random.normal(size=(2, 1, N)))
        second = self.network("second", stimulus=first.stimulus())
        self.assert_same_spikes(second, first)


class DriveTest(WithNetworks):
    def test_should_give_each_neuron_its_current_at_its_time(self) -> None:
        """Without synapses and noise, a potential that is below the threshold follows its own input alone."""
        network = entrain.open(self.folder, **{**SMALL, "K": 0, "LX": 0, "sig": 0, "X_bale": 0, "X_bali": 0})
        network.init(wiring=np.zeros((N, N)), stimulus=np.zeros(N))
        currents = np.array([[0.2, 0.0], [0.6, -0.4]])
        driven = network.simulate(1, seed=1, drive=([9, 4], currents), record=[9, 4, 5], record_every=0.1).intracellular
        np.testing.assert_allclose(driven.times_s, [0.1, 0.2])
        np.testing.assert_allclose(driven.potential[0], np.c_[currents, [0, 0]], atol=0.01)

    def test_should_count_only_neurons_with_a_current_as_driven(self) -> None:
        mode = np.where(np.arange(N) % 8 == 0, 0.5, 0)
        effect = self.network().perturb(2, drive=mode, controls=1)
        np.testing.assert_array_equal(effect.neurons, [0, 8, 16, 24])

    def test_should_store_different_currents_under_different_names(self) -> None:
        network, ramp = self.network(), np.linspace(0, 1, 10)[:, None]
        names = {network.perturb(2, drive=("25%", each)).name for each in (ramp, ramp[::-1], ramp.copy())}
        self.assertEqual((len(names), set(network.perturbations)), (2, names))
        self.assertRaisesRegex(entrain.EntrainError, r"(?m)^drive: .* the shape \(time, 1\)", network.perturb, 2, drive=("25%", ramp[:, 0]))


class IntracellularTest(WithNetworks):
    def test_should_cross_the_threshold_at_the_spikes_and_change_none_of_them(self) -> None:
        network = self.network(tasks=2)
        spikes = network.simulate(3, seed=1, record=np.arange(N)[::-1])
        trial, time, column = np.nonzero(spikes.intracellular.potential > 1)
        crossings = sorted(zip(trial, spikes.intracellular.times_s[time], spikes.intracellular.neurons[column]))
        self.assertGreater(len(crossings), 20)
        self.assertEqual(crossings, list(zip(spikes.trial, spikes.times_s, spikes.neuron)))
        self.assertEqual(spikes.intracellular.conditions, spikes.conditions)
        np.testing.assert_array_equal(network.simulate(3, seed=1).times_s, spikes.times_s)
        self.assertRaisesRegex(entrain.EntrainError, "no such file", network.results().intracellular)

    def test_should_refuse_too_many_samples(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "2000 trials x 400 times x 32 neurons: must be at most 25000000"):
            self.network().simulate(2000, record=np.arange(N))


class RewiringTest(WithNetworks):
    def fit(self, release: str, name: str) -> entrain.FittedNetwork:
        with zipfile.ZipFile(STORED / f"{release}.zip") as source:
            source.extractall(self.folder)
        return entrain.FittedNetwork.open(self.folder / name)

    def test_should_simulate_the_same_with_the_same_weights(self) -> None:
        network = self.network()
        network.train(3).wait()
        same = network.rewire(self.folder / "same", wiring=network.plastic_synapses().to_matrix(), static_wiring=network.static_synapses())
        self.assert_same_spikes(same, network)

    def test_should_shuffle_a_fit_into_a_network_without_its_results(self) -> None:
        fit = self.fit("f088561d", "fitted")
        before = {file: file.read_bytes() for file in fit.directory.rglob("*") if file.is_file()}
        weights = fit.plastic_synapses().to_matrix() + fit.static_synapses().to_matrix()
        shuffled = self.random.permutation(weights.ravel()).reshape(weights.shape)
        control = fit.rewire(self.folder / "shuffled", wiring=shuffled)
        np.testing.assert_array_equal(control.plastic_synapses().to_matrix(), shuffled)
        self.assertNotIsInstance(entrain.open(control.directory), entrain.FittedNetwork)
        self.assertRaises(entrain.EntrainError, control.results)
        self.assertEqual({each.verdict for each in control.perturb(2, silence="25%").verdicts}, {"unchecked"})
        spikes = control.simulate(2, seed=1)
        control.train(2).wait()
        self.assertRaisesRegex(entrain.EntrainError, "changed weights", entrain.fit, control.directory, fit.recording)
        self.assertRaisesRegex(entrain.EntrainError, "is not replaced", control.rewire, fit.directory, wiring=shuffled)
        self.assertEqual({file: file.read_bytes() for file in fit.directory.rglob("*") if file.is_file()}, before)
        original = fit.simulate(2, seed=1)
        self.assertEqual((spikes.conditions, spikes.window_s), (original.conditions, original.window_s))
        np.testing.assert_array_equal(spikes.unit_ids, original.unit_ids)


if __name__ == "__main__":
    unittest.main()
