"""Cell models as equations. The tests need the entrain command."""

import tempfile
import unittest
import warnings
from pathlib import Path
from typing import Any, Dict

import numpy as np

import entrain_client as entrain

N = 32
SMALL: Dict[str, Any] = dict(
    Ncells=N, K=4, L=4, stim_on="20 ms", stim_off="40 ms", train_duration="100 ms", u0_skip_time="50 ms", X_bale=1.5, X_bali=1.5, sig=0.3,
    FloatPrecision="float64", seed=1)


def leaky(**changes: object) -> Dict[str, object]:
    """The default cell, in mV and pA."""
    parameters: Dict[str, object] = {"C": "100 pF", "gL": "10 nS", "EL": "-70 mV", "VT": "-50 mV"}
    return {
        "parameters": {**parameters, **changes},
        "state": {"v": "EL + z*(VT - EL)"},
        "step": """
            leak = gL*(v - EL)  # outward
            dv/dt = (I - leak)/C
        """,
        "threshold": "v > VT",
        "reset": "v = EL",
        "scale": {"potential": "20 mV", "current": "0.2 nA"},
    }


class CellEquations(unittest.TestCase):
    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)
        warnings.simplefilter("ignore", entrain.EntrainWarning)

    def network(self, name: str, cell_model: object) -> entrain.Experiment:
        network = entrain.open(self.folder / name, cell_model=cell_model, **SMALL)
        network.init()
        return network

    def test_should_scale_noise_currents_and_potentials_of_the_default_cell(self) -> None:
        own, default = (self.network(*each).simulate(1, seed=1, record=[0, 1]) for each in (("own", leaky()), ("default", "lif")))
        self.assertGreater(len(default.times_s), 20)
        np.testing.assert_array_equal((own.times_s, own.neuron), (default.times_s, default.neuron))
        assert own.intracellular and default.intracellular
        self.assertEqual(own.intracellular.potential_unit, "mV")
        np.testing.assert_allclose(own.intracellular.potential, -70 + 20 * default.intracellular.potential, atol=1e-4)
        self.assertEqual((own.intracellular.current_unit, default.intracellular.current_unit), ("pA", ""))
        self.assertGreater(np.abs(default.intracellular.plastic_current).max(), 0)
        np.testing.assert_allclose(own.intracellular.current, 200 * default.intracellular.current, rtol=1e-6)
        np.testing.assert_allclose(own.intracellular.plastic_current, 200 * default.intracellular.plastic_current, rtol=1e-6)
        self.assertEqual(list(own.intracellular.to_pandas())[-3:], ["potential_mV", "current_pA", "plastic_current_pA"])

    def test_should_refuse_an_array_whose_unit_would_be_dropped(self) -> None:
        class Quantity(np.ndarray):
            units = "pA"

        with self.assertRaisesRegex(TypeError, "stimulus: takes no .*Quantity; .* in the units of this argument"):
            entrain.open(self.folder / "network", cell_model=leaky(), **SMALL).init(stimulus=np.ones(N).view(Quantity))

    def test_should_take_an_array_with_a_value_for_each_neuron(self) -> None:
        conductances = np.where(np.arange(N) % 2 == 0, 0.001, 1.0)
        spikes = self.network("network", leaky(gL={"values": conductances, "unit": "uS"})).simulate(1, seed=1)
        self.assertGreater(len(set(spikes.neuron)), N / 8)
        self.assertEqual(set(spikes.neuron % 2), {0})

    def test_should_name_a_wrong_unit_with_its_line(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, r"parameters.EL = -70 mv: at character 5: 'mv' is not a unit.*entrain.conf:6\)"):
            self.network("network", leaky(EL="-70 mv"))

    def test_should_refuse_a_value_that_cannot_be_written_before_it_creates_anything(self) -> None:
        with self.assertRaisesRegex(TypeError, "cell_model: takes .* not complex"):
            self.network("network", leaky(C=1j))
        self.assertFalse((self.folder / "network").exists())

    def test_should_refuse_an_export(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "written as equations cannot be exported"):
            self.network("network", leaky()).export(to="brian2")


if __name__ == "__main__":
    unittest.main()
