"""A script gives in an old directory what it gives in a new one, or is refused. The tests need the entrain command."""

import os
import shutil
import tempfile
import unittest
import warnings
from pathlib import Path
from typing import Any, Callable, Dict

import numpy as np
from test_embedding import RATES, small
from test_side_by_side import FIT, TINY, convert

import entrain_client as entrain


def with_light(target: str) -> entrain.Recording:
    """Ten units of A excite ten of B, and light silences A in every fourth trial."""
    random = np.random.default_rng(0)
    light = np.arange(120) % 4 == 0
    hz = np.tile(15 + 20 * np.exp(-0.5 * ((np.arange(40)[:, None] - random.uniform(10, 30, 10)) / 8) ** 2), (120, 1, 1))
    hz[light, 15:30] = 1
    first = random.poisson(hz / 100)
    second = random.poisson(0.05 + 0.25 * (np.roll(first, 1, 1) + np.roll(first, 2, 1)))
    stimulations: Dict[str, Any] = {"name": ["A"], "trials": ["light == 1"], "units": ["area == 'A'"], "from": [0.15], "to": [0.3]}
    return entrain.convert(
        np.concatenate([first, second], 2), target, {"light": light * 1}, source_bin=0.01, stimulations=stimulations,
        units={"area": np.repeat(["A", "B"], 10), "type": np.tile(["exc"] * 8 + ["inh"] * 2, 2)})


class ScriptTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.addClassCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        warnings.simplefilter("ignore", entrain.EntrainWarning)
        convert("session.h5")

    def assert_refused(self, difference: str, call: Callable[..., object], *arguments: Any, **options: Any) -> None:
        self.assertRaisesRegex(entrain.EntrainError, difference, call, *arguments, **options)

    def test_should_refuse_a_fit_with_any_option_that_is_left_out(self) -> None:
        given: Dict[str, Any] = dict(FIT, fold=2, variability=False, excitatory="id <= 4", set={"penlambda": 0.5})
        first = entrain.fit("options", "session.h5", **given)
        differences = {
            "fold": "fold was 2 and is now 1", "nloops": "nloops was 2 and is now left out", "no_couplings": "no_couplings was true",
            "variability": "variability was false", "excitatory": "excitatory was id <= 4", "set": "penlambda was 0.5"}
        for name, difference in differences.items():
            self.assert_refused(difference, entrain.fit, "options", "session.h5", **{**given, name: None})
        for again in (entrain.fit("options", "session.h5", **{**given, "seed": None}), entrain.fit("options")):
            np.testing.assert_array_equal(again.plastic_synapses().data, first.plastic_synapses().data)
            self.assertEqual((again.held_out_fold, len(again.learning_curve().loop)), (2, 2))

    def test_should_refuse_a_fit_with_other_inputs(self) -> None:
        given: Dict[str, Any] = dict(nloops=2, seed=1, inputs="pulses", hidden=32)
        entrain.fit("pulses", "session.h5", **given)
        self.assert_refused("hidden was 32", entrain.fit, "pulses", "session.h5", **{**given, "hidden": None})
        self.assert_refused("inputs was pulses and is now tiled", entrain.fit, "pulses", "session.h5", nloops=2)

    def test_should_change_the_limit_of_loops_only_without_the_recording(self) -> None:
        entrain.fit("longer", "session.h5", **FIT)
        self.assert_refused("nloops was 2 and is now 3", entrain.fit, "longer", "session.h5", **{**FIT, "nloops": 3})
        self.assertEqual(len(entrain.fit("longer", nloops=3).learning_curve().loop), 3)
        self.assert_refused("was then changed to 3", entrain.fit, "longer", "session.h5", **FIT)
        self.assert_refused("has no fit to go on with", entrain.fit, "missing")

    def test_should_refuse_a_fit_whose_own_parameters_have_lost_a_line(self) -> None:
        Path("own").mkdir()
        shutil.copy(entrain.fit("chosen", "session.h5", **FIT).directory / "entrain.conf", "own")
        text = Path("own/entrain.conf").read_text(encoding="utf-8")
        Path("own/entrain.conf").write_text(text + "\nwid = 60 ms\n", encoding="utf-8")
        entrain.fit("own", "session.h5", **FIT)
        Path("own/entrain.conf").write_text(text, encoding="utf-8")
        self.assert_refused("wid was 60 ms", entrain.fit, "own", "session.h5", **FIT)

    def test_should_refuse_a_cross_validation_with_an_option_that_is_left_out(self) -> None:
        given: Dict[str, Any] = dict(FIT, seed=5, set={"penlambda": 0.5})
        first = entrain.cross_validate("study", "session.h5", **given)
        for name, difference in {"seed": "seed 5", "nloops": "nloops was 2", "no_couplings": "no_couplings", "set": "penlambda"}.items():
            self.assert_refused(difference, entrain.cross_validate, "study", "session.h5", **{**given, name: None})
        self.assertEqual(entrain.cross_validate("study").explained, first.explained)

    def test_should_initialise_without_the_settings_of_an_earlier_initialisation(self) -> None:
        entrain.open("set", **TINY).init(set={"tau_plas": 80, "wid": 60})
        network = entrain.open("set", **TINY, tau_plas=50)
        self.assert_refused("initialised with tau_plas = 80", network.test)
        network.init()
        self.assertEqual(network.param, entrain.open("set-anew", **TINY, tau_plas=50).param)

    def test_should_refuse_a_network_with_a_parameter_that_open_leaves_out(self) -> None:
        entrain.open("opened", **TINY, tau_plas=80).init()
        self.assert_refused("initialised with tau_plas = 80", entrain.open("opened", **TINY).train, 1)
        self.assertEqual(entrain.open("opened").param.tau_plas, 80)

    def test_should_choose_parameters_anew_for_other_rates(self) -> None:
        old, new = entrain.open("rates", seed=1), entrain.open("rates-anew", seed=1)
        old.init(rates=RATES, bin="20ms")
        for network in (old, new):
            network.init(rates=RATES[:, :10, :12], bin="10ms")
        self.assertEqual(old.param, new.param)
        np.testing.assert_array_equal(old.targets(), new.targets())
        self.assertRaises(entrain.EntrainError, old.init, rates=-RATES, bin="20ms")
        self.assertEqual(old.param, new.param)

    def test_should_forget_the_roles_of_other_neurons_but_not_the_columns_of_the_user(self) -> None:
        network, table = entrain.open("roles", seed=1), Path("roles", "neurons.csv")
        network.init(rates=RATES[:, :, :16], bin="20ms", hold_out_neurons=[1, 2])
        written = table.read_text(encoding="utf-8")
        table.write_text(written.replace("role", "area"), encoding="utf-8")
        self.assertRaisesRegex(entrain.EntrainError, "has 16 rows", network.init, rates=RATES[:, :, :8], bin="20ms")
        table.write_text(written, encoding="utf-8")
        network.init(rates=RATES[:, :, :8], bin="20ms")
        self.assertFalse(table.exists())

    def test_should_refuse_an_embedding_with_an_option_that_is_left_out(self) -> None:
        given = small(nloops=80, trials=10)
        entrain.embed("embedded", RATES, **given)
        self.assert_refused("trained for 80 loops, not 79", entrain.embed, "embedded", RATES, **{**given, "nloops": 79})
        fewer = {name: value for name, value in given["set"].items() if name != "stim_off"}
        self.assert_refused("stim_off was 100 ms", entrain.embed, "embedded", RATES, **{**given, "set": fewer})

    def test_should_fail_an_embedding_that_explains_nothing(self) -> None:
        alternating = 10 + 8 * np.resize([1, -1], 20)[:, None] * np.resize([1, -1], 20) * np.ones((2, 1, 1))
        for _ in range(2):
            self.assert_refused("embedding has failed", entrain.embed, "failed", alternating, **small(nloops=2, trials=10))
        self.assert_refused("embedding has failed", entrain.open("failed").simulate, 2)
        self.assertEqual(len(entrain.open("failed").simulate(2, restore="latest").conditions), 4)

    def test_should_not_replace_the_recording_of_a_fit_wherever_that_is(self) -> None:
        Path("data").mkdir()
        entrain.fit("results/first/network", convert("data/learned.h5"), **FIT)
        learned = Path("data/learned.h5").read_bytes()
        convert("data/learned.h5")
        self.assert_refused(r"trained network in \S*network, .* replace=True", convert, "data/learned.h5", 0.4)
        Path("results/first/network").rename("results/first/renamed")
        self.assert_refused(r"trained network in \S*renamed", convert, "data/learned.h5", 0.4)
        self.assertEqual(Path("data/learned.h5").read_bytes(), learned)
        self.assertEqual(len(convert("data/learned.h5", 0.4, replace=True).times_s), 15)
        self.assertEqual(len(convert("data/learned.h5", 0.3).times_s), 10)

    def test_should_not_replace_the_recording_of_a_fit_by_the_example(self) -> None:
        entrain.fit("of-example", entrain.example_recording(window=(0.5, 0.7)), **FIT)
        self.assert_refused("is the recording of the trained network", entrain.example_recording)

    def test_should_give_a_sweep_the_targets_of_its_fit_with_light(self) -> None:
        recording = with_light("light.h5")
        cases: Any = [{}, {"no_couplings": True}, {"excitatory": "type == 'exc'"}, {"predict": "A"}]
        for number, options in enumerate(cases):
            with self.subTest(options):
                network = entrain.fit(f"light-{number}", recording, seed=1, nloops=2, **options)
                swept = entrain.open(network.sweep(2, trials=2).network[0])
                np.testing.assert_array_equal(swept.targets(), network.targets())
                np.testing.assert_array_equal(swept.plastic_synapses(2).data, network.plastic_synapses(2).data)


if __name__ == "__main__":
    unittest.main()
