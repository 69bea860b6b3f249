"""Which neurons a selection means, also in programs that were written for earlier releases. These tests need pandas."""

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

    def test_warns_only_of_indices_that_are_the_ids_of_other_units(self) -> None:
        self.assertEqual((selected([0, 3]), selected([1, 2])), ([0, 3], [1, 2]))
        with self.assertWarnsRegex(entrain.EntrainWarning, "3, 5 are taken as indices from 0, and select the units 5, 7"):
            self.assertEqual(selected([3, 5]), [3, 5])

    def test_asks_what_a_single_number_means(self) -> None:
        with self.assertRaisesRegex(entrain.EntrainError, r"by_id\(3\) for the unit"):
            selected(3)

    def test_takes_a_column_called_unit_as_ids_if_they_exist(self) -> None:
        self.assertEqual(selected(pd.Series([20, 7], name="unit")), [4, 5])
        with self.assertWarnsRegex(entrain.EntrainWarning, "taken as ids"):
            self.assertEqual(selected(pd.Series([3, 5], name="unit")), [0, 3])
        with self.assertWarnsRegex(entrain.EntrainWarning, "taken as indices"):
            self.assertEqual(selected(pd.Series([0, 3], name="unit")), [0, 3])

    def test_takes_indices_from_a_text_file(self) -> None:
        with self.assertWarnsRegex(entrain.EntrainWarning, "taken as indices"):
            self.assertEqual(selected(np.loadtxt(["0 4"])), [0, 4])

    def test_applies_a_mask_by_position(self) -> None:
        self.assertEqual(selected(pd.Series(np.arange(6) == 4, index=list("fedcba"))), [4])
        with self.assertWarnsRegex(entrain.EntrainWarning, "sorted"):
            self.assertEqual(selected(pd.Series(np.arange(6) == 4, index=range(6, 0, -1))), [4])

    def test_keeps_the_rows_of_a_table_to_which_a_list_or_a_constant_was_added(self) -> None:
        table = entrain.Record(rate=np.arange(2), layer=[5, 6], animal="a")
        self.assertEqual(table.to_pandas().values.tolist(), [[0, 5, "a"], [1, 6, "a"]])


if __name__ == "__main__":
    unittest.main()
