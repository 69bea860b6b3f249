"""Tests of the client with a tiny network on this machine. They need the entrain command."""

import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any
from unittest import mock

import h5py
import numpy as np

import entrain_client as entrain

PARAMETERS = {
    "seed": 11, "Ncells": 64, "K": 8, "L": 4,
    "train_duration": "100 ms", "stim_on": 30, "stim_off": "40 ms", "u0_skip_time": 50, "sig": 0.6,
}  # fmt: skip


class ExperimentTest(unittest.TestCase):
    folder: "tempfile.TemporaryDirectory[str]"
    net: entrain.Experiment
    currents: np.ndarray
    report: entrain.Record
    loops: "list[entrain.Record]"
    results: entrain.TestResults

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = tempfile.TemporaryDirectory()
        cls.net = entrain.open(Path(cls.folder.name) / "data", **PARAMETERS)
        cls.currents = 0.5 * np.sin(np.arange(10)[:, None] + np.arange(64))
        cls.report = cls.net.init(targets=cls.currents)
        cls.loops = list(cls.net.train(4, save_best=True))
        results = cls.net.test(5, neurons=[1, 7, 63])
        assert isinstance(results, entrain.TestResults)
        cls.results = results

    @classmethod
    def tearDownClass(cls) -> None:
        cls.folder.cleanup()

    def test_yields_the_result_of_each_loop(self) -> None:
        self.assertEqual([loop.loop for loop in self.loops], [1, 2, 3, 4])
        self.assertEqual(self.net.learning_curve().digest.tolist(), [loop["digest"] for loop in self.loops])
        self.assertGreater(self.report.excitatory_rate_hz, 0)

    def test_learns_the_given_array(self) -> None:
        np.testing.assert_array_equal(self.net.targets()[0], self.currents.astype(np.float32))

    def test_shows_parameters(self) -> None:
        param = self.net.param
        self.assertEqual((param.Ncells, param.stim_off, param["stimulus.args.sig"]), (64, 40, 0.2))
        with self.assertRaisesRegex(AttributeError, "there is no 'Ncels'"):
            param.Ncels

    def test_reads_trained_weights(self) -> None:
        initial, trained = self.net.plastic_synapses(0), self.net.plastic_synapses()
        self.assertEqual(trained.shape, (64, 64))
        np.testing.assert_array_equal(initial.indices, trained.indices)
        self.assertFalse(np.array_equal(initial.data, trained.data))
        sources, weights = trained[5]
        np.testing.assert_array_equal(trained.toarray()[5][sources], weights)
        self.assertEqual(len(self.net.static_synapses().data), 64 * 16)

    def test_reads_covariances(self) -> None:
        covariance = self.net.covariance(5, "best")
        self.assertEqual(covariance.shape, (8, 8))
        np.testing.assert_array_equal(covariance, covariance.T)
        self.assertGreater(np.linalg.eigvalsh(covariance).min(), 0)

    def test_analyses_the_network(self) -> None:
        analysis = self.net.analyse(2)
        self.assertEqual(analysis.neurons.excitation.shape, (64,))
        self.assertGreater(analysis.neurons.excitation.min(), 0)
        self.assertEqual(set(analysis.currents["from"]), {"excitatory", "inhibitory"})
        self.assertEqual(list(analysis), ["neurons", "weights", "similarity", "eigenvalues", "currents"])
        self.assertIn("warnings", analysis)
        for warnings in (analysis["warnings"], analysis.get("warnings")):
            self.assertIs(warnings, analysis.warnings)

    def test_exports_the_network(self) -> None:
        script = self.net.export("npz")
        with np.load(script.parent / "network.npz") as exported:
            np.testing.assert_array_equal(exported["plastic_weight"], self.net.plastic_synapses().data)

    def test_counts_spikes_in_bins(self) -> None:
        results = self.results
        self.assertEqual((results.trials, results.checkpoint_loop, results.psths().shape), (5, 4, (10, 3)))
        for neuron in results.neurons:
            times = np.concatenate([results.spikes(trial, neuron) for trial in range(5)])
            # A bin includes its end, but not its beginning.
            counts = [np.count_nonzero((times > end - 10 + 1e-6) & (times < end + 1e-6)) for end in results.times_ms]
            np.testing.assert_allclose(results.psth(neuron), np.array(counts) * 1000 / (5 * 10))
        self.assertGreater(results.psths().sum(), 0)

    def test_says_that_figures_need_matplotlib(self) -> None:
        with mock.patch.dict(sys.modules, {"matplotlib": None}), self.assertRaisesRegex(ImportError, "pip install matplotlib"):
            self.results.plot()

    def test_shows_what_silenced_neurons_change(self) -> None:
        effect = self.net.perturb(3, silence=np.arange(64) < 32, during_s=(0.02, 0.06))
        self.assertEqual((effect.neurons.tolist(), effect.change_hz.shape), (list(range(32)), (1, 3, 64)))
        np.testing.assert_allclose(effect.change_hz[0, 1, :32], -effect.rates_hz[0, 1, :32], atol=1e-9)
        np.testing.assert_array_equal(effect.change_hz[0, 0], 0)  # before
        self.assertGreater(np.abs(effect.change_hz[0, 1, 32:]).sum(), 0)
        self.assertEqual((effect.other_task.tolist(), effect.position.shape), ([-1], (1, 2, 3)))  # there is one task

    def test_refuses_a_short_mask(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "must have an entry for each of the 64 neurons"):
            self.net.perturb(2, silence=[True, False])

    def test_names_the_one_way_to_perturb(self) -> None:
        former: Any = {"silence": "10%", "during": (100, 400)}
        for name in ("perturb", "simulate"):
            with self.assertRaisesRegex(entrain.EntrainError, "during: give during_s"):
                getattr(self.net, name)(2, **former)
        with self.assertRaisesRegex(entrain.EntrainError, "use 'entrain perturb'"):
            self.net.test(2, **former)

    def test_changes_nothing_with_a_current_of_zero(self) -> None:
        self.assertEqual(np.abs(self.net.perturb(2, drive=("not excitatory", 0)).change_hz).sum(), 0)

    def test_saves_a_checkpoint_when_the_iteration_is_left(self) -> None:
        net = entrain.open(Path(self.folder.name) / "left", **PARAMETERS)
        net.init()
        for loop in net.train(1_000_000):
            if loop.loop == 2:
                break
        last = int(net.learning_curve().loop[-1])
        net.train(1, restore="latest")  # not iterated
        self.assertEqual(entrain.open(net.directory).learning_curve().loop[-1], last + 1)

    def test_raises_the_error_of_a_training_that_was_not_iterated(self) -> None:
        net = entrain.open(self.net.directory)
        with self.assertWarnsRegex(entrain.EntrainWarning, "has failed"):
            net.train(1, restore=999)
        with self.assertRaisesRegex(entrain.EntrainError, "no checkpoint of loop 999"):
            net.learning_curve()

    def test_raises_the_message_of_the_command(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "^.*no checkpoint of loop 9: there are those of loops"):
            self.net.test(restore=9)
        with self.assertRaisesRegex(entrain.EntrainError, "neuron 2: not among the tested neurons"):
            self.results.psth(2)

    def test_compares_networks(self) -> None:
        sweep = self.net.sweep(loops=2, trials=2, seeds=2, L=[4, 5])
        self.assertEqual(sweep.L.tolist(), [4, 4, 5, 5])
        self.assertEqual(sweep.seed.tolist(), [1, 2, 1, 2])
        self.assertEqual(set(sweep.state), {"complete"})
        best = entrain.open(sweep.network[np.argmax(sweep.explained)])
        np.testing.assert_array_equal(best.targets()[0], self.currents.astype(np.float32))

    def test_compresses_arrays_so_that_h5py_reads_them(self) -> None:
        parameters: "dict[str, Any]" = {**PARAMETERS, "LX": 200, "stim_on": 0, "stim_off": 100, "stimulus.args.sig": 0}
        net = entrain.open(Path(self.folder.name) / "compressed", **parameters)
        rates_hz, firing = np.zeros((10, 200)), np.arange(1, 200, 2)
        rates_hz[firing % 10, firing] = firing
        file = Path(self.folder.name) / "inputs.npy"
        np.save(file, rates_hz)
        net.init(feedforward_rates=str(file))
        with h5py.File(net.directory / "rateX.h5") as inputs, h5py.File(net.directory / "X_stim.h5") as stimulus:
            np.testing.assert_array_equal(inputs["rateX"][0], np.repeat(rates_hz, 100, axis=0))
            self.assertEqual(inputs["rateX"].id.get_num_chunks(), len(firing))
            self.assertEqual(stimulus["X_stim"].compression, "gzip")
        np.testing.assert_array_equal(net.stimulus(), np.zeros((1, 1000, 64)))

    def test_keeps_a_parameter_file_of_the_user(self) -> None:
        file = Path(self.folder.name) / "own" / "entrain.conf"
        file.parent.mkdir()
        file.write_text("seed = 1\n")
        with self.assertRaisesRegex(entrain.EntrainError, "was not written by Python"):
            entrain.open(file.parent, seed=2)
        self.assertEqual(file.read_text(), "seed = 1\n")


if __name__ == "__main__":
    unittest.main()
