"""A unit is known by its id, in whichever order tables list it. These tests need pandas, and the entrain command."""

import ast
import graphlib
import tempfile
import unittest
import warnings
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

import entrain_client as entrain
from entrain_client.alignment import Alignment
from entrain_client.messages import for_python

UNITS, TRIALS = 12, 24
TABLE = {"start_time": np.arange(TRIALS), "stop_time": np.arange(TRIALS) + 0.5, "side": ["left", "right"] * (TRIALS // 2)}
AREAS = np.array(["A", "B", "C"] * (UNITS // 3))


def spikes(unit: int) -> np.ndarray:
    """Unit ``u`` has ``4 + u`` spikes in each trial of 0.5 s."""
    times = np.random.default_rng(unit).normal(0.1 + 0.025 * unit, 0.06, (TRIALS, 4 + unit)).clip(0.001, 0.499)
    return np.sort((np.arange(TRIALS)[:, None] + times).ravel())


def convert(seed: int, folder: Path) -> "tuple[entrain.Recording, np.ndarray]":
    """Converts the units with random ids, in random order, and with a table in another order. Returns the id of each unit, too."""
    random = np.random.default_rng(seed)
    ids = random.permutation(UNITS) + 1 if seed % 2 else random.choice(10_000, UNITS, replace=False)
    session = {int(ids[unit]): spikes(unit) for unit in random.permutation(UNITS)}
    table = pd.DataFrame({"id": ids, "area": AREAS}).sample(frac=1, random_state=seed)
    units = [table, table.set_index("id"), {"area": dict(zip(ids, AREAS))}][seed % 3]
    return entrain.convert(session, folder / f"{seed}.h5", TABLE, units=units, window=(0, 0.5), by="side", folds=3, smooth="none"), ids


class LabelsTest(unittest.TestCase):
    def test_should_call_units_in_figures_by_their_names(self) -> None:
        named = Alignment(names=np.array(["ch1a", "unit 7", "twin", "twin"]))
        self.assertEqual(named.unit_labels(np.array([1, 0, 3, 4]), np.array([1, 0, 3, -1])).tolist(), ["7", "ch1a", "twin [3]", "-1"])

    def test_should_take_a_text_for_a_name_even_if_it_looks_like_an_id(self) -> None:
        named = Alignment(ids=np.arange(4), names=np.array(["1", "2", "3a", "3b"]))
        given = [entrain.by_id(["1"]), entrain.by_id(["2", "3a"]), entrain.by_id([1, 2]), entrain.by_id(["0"])]
        self.assertEqual([named.indices("silence", each, 4).tolist() for each in given], [[0], [1, 2], [1, 2], [0]])
        with self.assertRaisesRegex(entrain.EntrainError, "no units with the ids 0"):
            named.indices("silence", entrain.by_id(["0", "1"]), 4)

    def test_should_refuse_a_name_of_several_units(self) -> None:
        named = Alignment(ids=np.arange(3), names=np.array(["single", "twin", "twin"]))
        with self.assertRaisesRegex(entrain.EntrainError, "several units have the name twin"):
            named.indices("silence", entrain.by_id(["twin"]), 3)


class UnitsTest(unittest.TestCase):
    folder: Path
    ids: np.ndarray
    network: entrain.FittedNetwork

    @classmethod
    def setUpClass(cls) -> None:
        temporary = tempfile.TemporaryDirectory()
        cls.addClassCleanup(temporary.cleanup)
        cls.folder = Path(temporary.name)
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", entrain.EntrainWarning)
            recording, cls.ids = convert(100, cls.folder)
            cls.network = entrain.fit(cls.folder / "network", recording, seed=1, nloops=6, set={"penlambda": 0.5})

    def setUp(self) -> None:
        warnings.simplefilter("ignore", entrain.EntrainWarning)

    def selected(self, neurons: Any) -> "list[int]":
        """The ids of the neurons that a test records."""
        return sorted(self.network.test(1, neurons).unit_ids.tolist())

    def test_keeps_area_rate_and_selection_of_shuffled_and_renumbered_units(self) -> None:
        for seed in range(6):
            recording, ids = convert(seed, self.folder)
            neurons = recording.neurons.to_pandas().set_index("unit_id").loc[ids]
            self.assertEqual(neurons.area.tolist(), AREAS.tolist())
            np.testing.assert_allclose(recording.to_pandas().groupby("unit_id").rate_hz.mean()[ids], 2 * (4 + np.arange(UNITS)), rtol=1e-5)
            network = entrain.open(self.folder / f"network{seed}")
            network.init(rates=recording)
            effect = network.perturb(2, silence=neurons.nlargest(3, "rate"))
            self.assertEqual(set(effect.unit_ids[effect.neurons]), set(ids[-3:]))

    def test_refuses_a_table_that_lacks_a_unit(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "has no row for the units 7"):
            entrain.convert({5: spikes(0), 7: spikes(1)}, self.folder / "no.h5", TABLE, units={"id": [5, 6], "area": ["A", "B"]})

    def test_selects_the_right_neurons_from_its_own_tables_or_objects(self) -> None:
        assert self.network.comparison is not None
        neurons = self.network.comparison.neurons
        top = neurons.to_pandas().nlargest(3, "recorded_hz")
        column = neurons.neuron[np.argsort(neurons.recorded_hz)[-3:]]
        rates = self.network.predict().to_pandas()
        rows = rates[rates.unit_id.isin(top.unit_id)]
        mask = neurons.to_pandas().sort_values("recorded_hz").unit_id.isin(top.unit_id)
        for given in (top, top.id, entrain.by_index(top.neuron - 1), column, column - 1, rows, mask, {"id": self.ids[-3:]}):
            self.assertEqual(self.selected(given), sorted(self.ids[-3:]))
        for given in (top.neuron, top.neuron.tolist(), top.neuron.to_numpy(), top.neuron.astype(int), rows.neuron[:3]):
            with self.assertRaisesRegex(entrain.EntrainError, "rows"):
                self.selected(given)

    def test_simulates_the_spikes_of_all_neurons_with_a_seed(self) -> None:
        first, again, other = (self.network.simulate(5, seed=seed) for seed in (1, 1, 2))
        table = other.to_pandas()
        self.assertTrue(first.to_pandas().equals(again.to_pandas()) and not first.to_pandas().equals(table))
        self.assertEqual((set(table.unit_id), set(table.condition)), (set(self.ids), {"side=left", "side=right"}))
        self.assertEqual(other.counts(0.1).shape, (10, 5, UNITS))
        self.assertEqual(other.counts().sum(axis=(0, 1)).tolist(), table.unit_id.value_counts()[other.unit_ids].tolist())
        tested = self.network.results().spikes_s(4, 2, task=1)
        own = table[(table.trial == 9) & (table.unit_id == other.unit_ids[2])]
        np.testing.assert_allclose(own.time_s, tested[(tested >= 0) & (tested < 0.5)], atol=1e-6)

    def test_labels_the_weights(self) -> None:
        synapses = self.network.plastic_synapses()
        strongest = synapses.to_pandas().nlargest(1, "weight_ms").iloc[0]
        self.assertEqual(synapses.to_pandas(matrix=True).loc[strongest.post_id, strongest.pre_id], synapses.toarray().max())
        self.assertEqual(synapses.unit_ids.tolist(), self.network.recording.unit_ids.tolist())

    def test_projects_the_network_onto_the_components_of_the_held_out_trials(self) -> None:
        rates = self.network.predict()
        table = rates.trajectories(UNITS)
        centred = rates.recorded_hz - rates.recorded_hz.mean(axis=(0, 1))
        self.assertAlmostEqual((table.recorded_hz**2).sum() / (centred**2).sum(), 1, places=4)
        self.assertAlmostEqual(((table.model_hz - table.recorded_hz) ** 2).sum() / ((rates.model_hz - rates.recorded_hz) ** 2).sum(), 1, 4)

    def test_shows_times_as_they_were_given(self) -> None:
        effect = self.network.perturb(4, silence="area == 'A'", during_s=(0.1, 0.4))
        self.assertIn("0.1 to 0.4 s after", repr(effect))
        self.assertEqual(effect.verdicts.to_pandas().group.tolist(), ["B", "C"])
        self.assertEqual(self.network.param.penlambda, 0.5)

    def test_names_perturbed_units_by_their_ids(self) -> None:
        first, last = self.network.recording.unit_ids[[0, -1]]
        self.assertIn(f"(units {first}, {last}), ", repr(self.network.perturb(2, silence={"id": [first, last]})))
        self.assertIn(f"(unit {last}): 0.2", repr(self.network.perturb(2, drive=({"id": [last]}, 0.2))))

    def test_does_not_open_a_file_as_a_network(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, "is a file"):
            entrain.open(self.network.recording.file)

    def test_names_arguments_in_messages(self) -> None:
        for message, expected in {
            "the change (silence 9,1:3).": "the change (silence the neurons 9,1:3, counted from 1).",
            "choose --window 0s:1.5s.": "choose window='0s:1.5s'.",
            "fit with --inputs pulses, or --drop-silence; --by must not": "fit with inputs='pulses', or drop_silence=True; by must not",
            "--fold 3: run entrain test a--b --spikes all; or --folds": "fold=3: run entrain test a--b --spikes all; or folds",
            "give --wiring-columns weight=J to read it": "give wiring_columns='weight=J' to read it",
        }.items():
            self.assertEqual(for_python(message, "fit"), expected)

    def test_has_no_import_cycles(self) -> None:
        imports = {
            file.stem: {
                name for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))) if isinstance(node, ast.ImportFrom) and node.level
                for name in ([node.module] if node.module else [alias.name for alias in node.names])}
            for file in Path(entrain.__file__).parent.glob("*.py")}
        self.assertIn("record", list(graphlib.TopologicalSorter(imports).static_order()))


if __name__ == "__main__":
    unittest.main()
