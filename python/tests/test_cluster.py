"""Tests of sending and fetching. They need the entrain command, and a node in $ENTRAIN_ADDRESS and $ENTRAIN_TOKEN."""

import os
import tempfile
import unittest
from pathlib import Path

import entrain_client as entrain
from run_guides import code

PARAMETERS = "seed = 11, Ncells = 64, K = 8, L = 4, train_duration = 100 ms, stim_on = 30 ms, stim_off = 40 ms, u0_skip_time = 50 ms\n"


class TransferTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name).resolve()
        self.cluster = entrain.connect()

    def network(self, name: str) -> Path:
        directory = self.folder / name
        directory.mkdir()
        (directory / "entrain.conf").write_text(PARAMETERS)
        return directory

    def test_fetches_what_a_local_training_gives(self) -> None:
        sent, local = self.network("py-sent"), entrain.open(self.network("local"))
        large = os.urandom(5 << 20)
        (sent / "notes").mkdir()
        (sent / "notes" / "two parts+ä.bin").write_bytes(large)
        run = self.cluster.submit(sent, 3, init_tasks=1, nodes=1)
        self.assertEqual((run.wait().directory, run.status().nodes), ("py-sent", 1))
        local.init()
        digests = [loop.digest for loop in local.train(3)]
        self.assertEqual(entrain.open(run.fetch(sent)).learning_curve().digest.tolist(), digests)
        self.assertEqual((run.fetch(self.folder / "copy") / "notes" / "two parts+ä.bin").read_bytes(), large)

    def test_replaces_changed_files_only_if_it_is_allowed(self) -> None:
        sent = self.network("py-twice")
        run = self.cluster.submit(sent, 1, init_tasks=1)
        run.wait()
        run.fetch(sent)
        (sent / "mine.txt").write_text("kept")
        with self.assertWarnsRegex(entrain.EntrainWarning, "nothing is sent"):
            self.cluster.submit(sent, until=2).wait()
        with self.assertWarnsRegex(entrain.EntrainWarning, "later run"):
            self.assertEqual(entrain.open(run.fetch(sent)).learning_curve().loop.tolist(), [1, 2])
        (sent / "events.jsonl").write_text("mine")
        with self.assertWarnsRegex(entrain.EntrainWarning, "nothing is sent"):
            run = self.cluster.submit(sent, until=2)
        run.wait()
        with self.assertRaisesRegex(entrain.EntrainError, "would be replaced.*replace=True"):
            run.fetch(sent)
        self.assertEqual(entrain.open(run.fetch(sent, replace=True)).learning_curve().loop.tolist(), [1, 2])
        self.assertEqual((sent / "mine.txt").read_text(), "kept")
        (sent / "entrain.conf").write_text(PARAMETERS + "sig = 0.5\n")
        with self.assertRaisesRegex(entrain.EntrainError, "another network.*send_as"):
            self.cluster.submit(sent, 1)
        with self.assertRaisesRegex(entrain.EntrainError, "another network than the run"):
            run.fetch(sent, replace=True)

    def test_sweeps_shares_and_removes_a_directory(self) -> None:
        run = self.cluster.submit_sweep(self.network("data"), {"penlambda": [0.4, 0.8]}, nloops=1, trials=2, send_as="py-swept")
        self.assertEqual([network.name for network in run.result().networks], ["penlambda=0.4,seed=1", "penlambda=0.8,seed=1"])
        self.cluster.share("py-swept", "ben")
        self.assertIn(("py-swept", ["ben"]), [(each.name, each.shared_with) for each in self.cluster.directories()])
        self.cluster.remove("py-swept")
        self.assertEqual(self.cluster.runs("py-swept"), [])

    def test_scans_as_this_machine_does(self) -> None:
        network = entrain.open(self.network("py-scanned"))
        network.init()
        network.train(1).wait()
        periods = [(0, 0.05), (0.05, 0.1)]
        run = self.cluster.submit_scan(network.directory, 2, silence=[0, 5], during_s=periods, spikes="all", name="times")
        run.wait()
        fetched = entrain.Scan.open(run.fetch(self.folder / "copy"), "times")
        local = network.scan(2, silence=[0, 5], during_s=periods, spikes="all")
        self.assertEqual(fetched.table.change_hz.tolist(), local.table.change_hz.tolist())
        self.assertEqual(fetched[1].spikes().times_s.tolist(), local[1].spikes().times_s.tolist())

    def test_screens_as_this_machine_does(self) -> None:
        network = entrain.open(self.network("py-screened"))
        network.init()
        run = self.cluster.submit_perturb(network.directory, 2, silence=[0, 5], each=True)
        run.wait()
        fetched = entrain.Screen.open(run.fetch(self.folder / "screened"))
        self.assertEqual(fetched.change_hz.tolist(), network.screen(2, silence=[0, 5]).change_hz.tolist())

    def test_runs_the_python_of_the_guide(self) -> None:
        entrain.open(self.network("my-network")).init()
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.folder)
        exec(code("cluster"), {})
        self.assertEqual(entrain.open("my-network").learning_curve().loop[-1], 20)

    def test_sends_neither_links_nor_plugins(self) -> None:
        sent = self.network("py-refused")
        (sent / "Mine.java").write_text("class Mine {}")
        with self.assertRaisesRegex(entrain.EntrainError, "Mine.java: plugins cannot be sent"):
            self.cluster.submit(sent, 1, init_tasks=1)
        (sent / "link").symlink_to(sent / "entrain.conf")
        with self.assertRaisesRegex(entrain.EntrainError, "no links: link"):
            self.cluster.submit(sent, 1, init_tasks=1)


if __name__ == "__main__":
    unittest.main()
