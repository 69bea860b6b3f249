"""Which neurons a selection means. These tests need pandas."""

import unittest
import warnings
from typing import Any, List

import numpy as np
import pandas as pd

import entrain_client as entrain
from entrain_client.alignment import Alignment

NETWORK = Alignment(ids=np.array([3, 1, 2, 5, 20, 7]))


def selected(given: Any) -> List[int]:
    return list(NETWORK.indices("silence", given, 6))


class SelectionTest(unittest.TestCase):
    def setUp(self) -> None:
        warnings.simplefilter("error", entrain.EntrainWarning)

    def test_selects_by_id_from_any_container(self) -> None:
        containers: List[Any] = [[1, 5], (1.0, 5.0), np.array([1, 5]), pd.Series([1, 5]), pd.Index([1, 5]), ["1", "5"], iter([1, 5])]
        for ids in containers:
            self.assertEqual(selected(entrain.by_id(ids)), [1, 3])
        self.assertEqual(selected(entrain.by_id(20)), [4])
        with self.assertRaisesRegex(entrain.EntrainError, "no units with the ids 4"):
            selected(entrain.by_id([3, 4]))

    def test_takes_parts_of_its_own_ids_as_ids(self) -> None:
        ids = NETWORK.unit_ids(6)
        table = NETWORK.labelled(entrain.Record(neuron=np.arange(1.0, 7), id=np.array(ids, dtype=float)))
        for given in (ids[:3], ids[ids < 4], np.sort(ids)[:3], table.unit_id[:3], table.id[:3], table.to_pandas().unit_id[:3]):
            self.assertCountEqual(selected(given), [0, 1, 2])

    def test_does_not_take_what_is_computed_from_ids_as_ids(self) -> None:
        ids = NETWORK.unit_ids(6)
        for computed in (
            ids - 1, ids > 2, ids.argsort(), np.argsort(ids), np.argpartition(ids, 2), np.zeros_like(ids), np.flatnonzero(ids),
            np.searchsorted(np.sort(ids), ids), np.unique(ids, return_inverse=True)[1], np.arange(30)[ids],
        ):
            self.assertIs(type(computed), np.ndarray)

    def test_refuses_only_bare_indices_that_are_the_ids_of_other_units(self) -> None:
        self.assertEqual((selected([0, 3]), selected([1, 2])), ([0, 3], [1, 2]))
        for numbers in ([3, 5], range(3, 6, 2), np.array([3, 5]), pd.Series([3, 5])):
            with self.assertRaisesRegex(entrain.EntrainError, "3, 5 are ids, and also the indices of the units 5, 7.*by_index"):
                selected(numbers)
            self.assertEqual(selected(entrain.by_index(numbers)), [3, 5])

    def test_refuses_a_mask_of_zeros_and_ones(self) -> None:
        for mask in ([0, 0, 0, 1, 1, 0], pd.Series([0, 0, 0, 1, 1, 0]), np.ones(6, np.uint8)):
            with self.assertRaisesRegex(entrain.EntrainError, "is no Boolean mask"):
                selected(mask)

    def test_refuses_indices_that_the_network_lacks(self) -> None:
        for numbers in ([20, 7], [-1], entrain.by_index(6)):
            with self.assertRaisesRegex(entrain.EntrainError, "must be 0 to 5"):
                selected(numbers)

    def test_asks_what_a_single_number_means(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, r"by_id\(3\) for the unit"):
            selected(3)

    def test_takes_a_column_called_unit_as_ids(self) -> None:
        self.assertEqual(selected(pd.Series([3, 5], name="unit")), [0, 3])
        with self.assertRaisesRegex(entrain.EntrainError, "no units with the ids 0"):
            selected(pd.Series([0, 3], name="unit"))

    def test_asks_what_floating_point_numbers_and_a_column_called_neuron_mean(self) -> None:
        for numbers in (np.loadtxt(["0 4"]), pd.Series([0, 4], name="neuron")):
            with self.assertRaisesRegex(entrain.EntrainError, "by_index"):
                selected(numbers)
            self.assertEqual(selected(entrain.by_index(numbers)), [0, 4])

    def test_aligns_the_mask_of_a_shuffled_table_by_its_index(self) -> None:
        table = entrain.Record(unit_id=NETWORK.ids, neuron=np.arange(1.0, 7), area=list("ABBBAB")).to_pandas()
        self.assertEqual(selected(table.area == "A"), [0, 4])
        by_ids = table.set_index("unit_id")
        for seed in range(10):
            for indexed in (table, by_ids, by_ids.rename_axis(None), table.set_index("neuron")):
                self.assertEqual(selected(indexed.sample(frac=1, random_state=seed).area == "A"), [0, 4])

    def test_refuses_a_mask_whose_index_was_reset(self) -> None:
        table = entrain.Record(unit_id=NETWORK.ids, area=list("ABBBAB")).to_pandas()
        ordered = table.sort_values("unit_id", ignore_index=True)
        merged = pd.DataFrame({"unit_id": ordered.unit_id}).merge(table)
        for reset in (ordered, table.sort_values("unit_id").reset_index(), ordered.sort_values("area"), merged):
            with self.assertRaisesRegex(entrain.EntrainError, r"was reset.*table\[mask\]"):
                selected(reset.area == "A")
            self.assertCountEqual(selected(reset[reset.area == "A"]), [0, 4])

    def test_refuses_a_mask_whose_index_has_no_meaning_or_two(self) -> None:
        mask = np.arange(6) == 4
        shuffled = Alignment(ids=np.array([5, 4, 3, 2, 1, 0]))
        for network, labels in ((NETWORK, list("fedcba")), (NETWORK, range(6, 0, -1)), (shuffled, [1, 0, 2, 3, 4, 5])):
            with self.assertRaisesRegex(entrain.EntrainError, r"table\[mask\]"):
                network.indices("silence", pd.Series(mask, index=labels), 6)

    def test_keeps_the_rows_of_a_table_to_which_a_list_or_a_constant_was_added(self) -> None:
        table = entrain.Record(rate=np.arange(2), layer=[5, 6], animal="a")
        self.assertEqual(table.to_pandas().values.tolist(), [[0, 5, "a"], [1, 6, "a"]])


if __name__ == "__main__":
    unittest.main()
