"""The client replaces only files that it has written itself."""

import tempfile
import unittest
from pathlib import Path

import numpy as np

import entrain_client as entrain


class KeptFilesTest(unittest.TestCase):
    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)

    def test_should_not_replace_a_file_by_the_example(self) -> None:
        file = self.folder / "example.h5"
        file.write_text("mine")
        self.assertRaisesRegex(entrain.EntrainError, "is not replaced", entrain.example_recording, file)
        self.assertEqual(file.read_text(), "mine")

    def test_should_keep_the_file_of_an_array_unless_it_initialises_again(self) -> None:
        network = entrain.open(self.folder, Ncells=32, pree=0.5, seed=1, train_duration=200, learn_every=10)
        file = self.folder / "given-targets.h5"
        file.write_text("mine")
        self.assertRaisesRegex(entrain.EntrainError, "is not replaced", network.init, targets=np.zeros((20, 32)))
        self.assertEqual(file.read_text(), "mine")
        file.unlink()
        network.init(targets=np.random.default_rng(1).normal(0, 0.1, (20, 32)))
        saved = file.read_bytes()
        self.assertRaises(entrain.EntrainError, network.init, targets=np.zeros((3, 5)))
        self.assertEqual(file.read_bytes(), saved)


if __name__ == "__main__":
    unittest.main()
