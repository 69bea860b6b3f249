"""Runs each command that can be submitted with each of its options: here and on a cluster, by the command and from Python.

It needs the entrain command, and a node in $ENTRAIN_ADDRESS and $ENTRAIN_TOKEN.
"""

import csv
import os
import shutil
import subprocess
import tempfile
import unittest
import warnings
from pathlib import Path
from typing import Any, Callable, Dict, List, NamedTuple, Optional

import h5py
import numpy as np

import entrain_client as entrain
from entrain_client import command, options

PARAMETERS = "seed = 11, Ncells = 32, K = 8, L = 4, train_duration = 100 ms, stim_on = 30 ms, stim_off = 40 ms, u0_skip_time = 50 ms\n"
TRIALS = 60
UNITS = 12

# What differs between two runs with the same result.
TIMES_AND_PLACES = ("seconds", "elapsed", "directory", "network")
TIMES_OF_NODES = "shard-times.csv"


class Case(NamedTuple):
    """``start``: the directory that the command begins with. ``python``: the arguments that Python takes in another form."""

    start: Optional[str]
    flags: Dict[str, Any]
    python: Dict[str, Any] = {}


READOUT = dict(readout="side", readout_kind="classes", readout_windows="0s:0.1s,0.1s:0.2s")
WINDOWS_S = [(0, 0.1), (0.1, 0.2)]
FITS = [
    Case(None, dict(seed=3, nloops=4, inputs="tiled", events="cue", excitatory="id < 9", couplings=True, predict="blue", set="sig = 0.25")),
    Case(None, dict(seed=4, nloops=4, no_couplings=True, no_variability=True), dict(no_variability=None, variability=False)),
    Case(None, dict(seed=5, nloops=8, inputs="pulses", hidden=48, variability=True, **READOUT), dict(readout_windows=WINDOWS_S)),
]
WITH_SIGNALS = Case(None, dict(seed=6, nloops=4))
EMBEDDING = "Ncells = 100, L = 4, LX = 4, stim_off = 40 ms, sig = 0.5, X_bale = 0.5, X_bali = 0.5"
WAVES = 15 + 12 * np.sin(2 * np.pi * (np.arange(12)[:, None] / 12 + np.arange(32) / 32))
PERIOD = {"from": "0.05s", "to": "cue+200ms"}
IN_PYTHON = {"from": None, "to": None, "during_s": (0.05, "cue+200ms")}
SAMPLES = {"record": entrain.by_index([2, 0]), "record_every": 0.002}
RAMPS = np.linspace(0, 1, 5)[:, None] * [1, -0.5]
PULSES = np.random.default_rng(1).normal(size=(8, 10, 2))
TASK = dict(inputs="task.npz", outputs="task.npz", seed=1, neurons=64, batches=5)
NEW_TRIALS = dict(inputs="new.npz", wanted="new.npz", choice_window="0.02s:0.06s")
NEW_ARRAYS: Dict[str, Any] = dict(inputs=PULSES[:3, :8], wanted=PULSES[:3, :8], choice_window=(0.02, 0.06))
CASES = {
    "fit": [Case(None, {**FITS[0].flags, "fold": 2, "format": "svg"}), *FITS[1:], WITH_SIGNALS],
    "cross-validate": [Case(None, {**FITS[0].flags, "seeds": 1}), *FITS[1:]],
    "test": [
        Case("trained", dict(ntrials=3, neurons="2:4", restore=2, seed=7, format="svg"), dict(neurons=[1, 2, 3])),
        Case("trained", dict(spikes="all", spikes_format="npz", mean_rates=True, no_plot=True, record="3,1", record_every="2ms"), SAMPLES),
        Case("task", dict(NEW_TRIALS, format="svg"), NEW_ARRAYS),
    ],
    "perturb": [
        Case("fitted", dict(silence="1,2", ntrials=3, controls=2, format="svg", **PERIOD), dict(silence=[0, 1], **IN_PYTHON)),
        Case("fitted", dict(drive="25%: 0.3", ntrials=2, restore="latest", spikes="all", no_plot=True), dict(drive=("25%", 0.3))),
        Case(
            "fitted", dict(drive="3,1: 1", drive_pattern="ramps.npy", ntrials=2, record="3,1", record_every="2ms", no_plot=True),
            dict(drive=([2, 0], RAMPS), drive_pattern=None, **SAMPLES)),
        Case("fitted", dict(cut="from.neuron < 5", ntrials=2, spikes="all", spikes_format="npz", recording="session.h5", no_plot=True)),
        Case("fitted", dict(shift="cue: 40ms", ntrials=2, no_plot=True), dict(shift=("cue", 40))),
        Case("fitted", dict(strength="cue: 50%", ntrials=2, no_plot=True), dict(strength=("cue", 0.5))),
        Case("fitted", dict(mix="left: 75%, right: 25%", ntrials=2, no_plot=True), dict(mix={"left": 0.75, "right": 0.25})),
        Case("fitted", dict(perturbations="scan.csv", ntrials=2, no_plot=True)),
        Case("fitted", dict(silence="25%", each=True, ntrials=2, format="svg")),
        Case("task", dict(NEW_TRIALS, silence="25%", controls=1, format="svg"), NEW_ARRAYS),
    ],
    "init": [
        Case("plain", dict(set="K = 4", tasks=2, stimulus_limit=0, excitatory="depth > 16", connect="from.depth != 3")),
        Case("plain", dict(wiring="synapses.csv", static_wiring="synapses.csv", stimulus="ramp.npy"), dict(stimulus=RAMPS[:, :1])),
        Case("plain", dict(wiring="synapses.csv", wiring_columns="from,to", static_wiring="weights.npy", static_wiring_axes="pre,post")),
        Case("plain", dict(wiring="weights.npy", wiring_axes="post,pre", static_wiring="synapses.csv", static_wiring_columns="from,to")),
        Case("plain", dict(targets="tables.h5", dataset="currents", time_axis="first", rows="0:9", itasks="2", train_only="depth < 20")),
        Case("plain", dict(
            rates="tables.h5", dataset="rates", time_axis="first", rows="2:11", neuron_map="tables.h5:/columns", sigma="0.3",
            keep_external_input=True, hold_out_neurons="25%", feedforward_rates="tables.h5:/inputs", set="LX = 4")),
        Case(None, dict(rates="tables.h5", dataset="rates", time_axis="first", bin="20ms", inputs="none", set="seed = 1"), dict(bin=0.02)),
        Case(None, dict(rates="plain.h5", fold=1, embed=True, set="seed = 1, Ncells = 200, pree = 0.2, learn_every = 20 ms, "
                        "train_duration = 400 ms, dt = 0.5 ms, refrac = 0.5 ms")),
    ],
    "embed": [
        Case(None, dict(fold=2, seed=1, set=EMBEDDING, nloops=4, ntrials=2, format="svg", connect="from.role == 'trained'")),
        Case(None, dict(
            dataset="rates", time_axis="first", rows="1:10", bin="20ms", seed=1, set=EMBEDDING + ", wpee = 0.5, X_bale = 0.4", nloops=100,
            ntrials=10, static_wiring="synapses.npz", static_wiring_columns="weight=g", static_wiring_axes="pre,post")),
    ],
    "train-task": [
        Case(None, dict(TASK, step="20ms", dale=True, held_out=3, input_names="a,b", output_names="c,d", format="svg"), dict(step=0.02)),
        Case(None, dict(TASK, held_out_trials="2:3,6", choice="largest", no_plot=True), dict(held_out_trials=[5, 1, 2], inputs=PULSES)),
    ],
    "sweep": [Case("plain", dict(set="penlambda = 0.4, 0.8", seeds=2, nloops=2, ntrials=2, format="svg"))],
    "train": [
        Case("trained", dict(nloops=3, restore=2, correlation_interval=2, save_best=True, checkpoint_every="1h", checkpoint_loops=2)),
        Case("trained", dict(until=9, validate_every=1, validate_trials=2, patience=1, min_loops=5, min_gain=0.5)),
    ],
}


def run(*words: object) -> None:
    done = subprocess.run([command.ready(), *map(str, words)], capture_output=True, text=True)
    assert done.returncode == 0, f"{words}: {done.stdout}{done.stderr}"


def write_inputs() -> None:
    """A recording in which light drives three units in a third of the trials, and tables of activity and of synapses."""
    random = np.random.default_rng(1)
    times = (np.arange(1000 * TRIALS) + 0.5) / 1000
    trial, late = times.astype(int), (times % 1 > 0.2) & (times % 1 < 0.4)
    spikes = {}
    for unit in range(UNITS):
        rate_hz = 10 + 40 * (late & (trial % 2 == unit % 2)) + (40 if unit < 3 else 0) * (late & (trial % 3 == 0))
        spikes[unit] = times[1000 * random.random(len(times)) < rate_hz]
    starts = np.arange(TRIALS, dtype=float)
    trials = dict(start_time=starts, stop_time=starts + 0.9, cue=starts + 0.2, side=["left", "right"] * (TRIALS // 2), light=starts % 3)
    lights = dict(name=["blue"], trials=["light == 0"], units=["id < 3"], **{"from": ["0ms"], "to": ["200ms"]})
    entrain.convert(spikes, "session.h5", trials, align="cue", window=(-0.1, 0.3), by="side", folds=2, stimulations=lights)
    entrain.convert(spikes, "plain.h5", trials, align="cue", window=(-0.1, 0.3), by="side", folds=2)
    hand = {"hand": (np.sin(times), 0.001)}
    entrain.convert(spikes, "moving.h5", trials, align="cue", window=(-0.1, 0.3), by="side", folds=2, signals=hand)
    with h5py.File("tables.h5", "w") as file:
        file.update(currents=random.random((2, 12, 32)), rates=WAVES + random.random((12, 32)), inputs=10 * random.random((12, 4)))
        file["columns"] = np.arange(32)[::-1]
    np.save("weights.npy", 0.5 * np.eye(32, k=16))
    np.savez("synapses.npz", g=np.pad(0.5 * np.eye(16, 32, k=16), ((0, 84), (0, 68))))
    Path("synapses.csv").write_text("from,to,weight\n" + "".join(f"{neuron % 16 + 1},{neuron + 17},0.5\n" for neuron in range(16)))
    np.savez("task.npz", inputs=PULSES, outputs=PULSES.cumsum(1))
    np.savez("new.npz", inputs=NEW_ARRAYS["inputs"], wanted=NEW_ARRAYS["wanted"])
    np.save("ramps.npy", RAMPS)
    np.save("ramp.npy", RAMPS[:, :1])
    Path("scan.csv").write_text("name,silence\nfirst,1:2\nsecond,3:4\n")


def results(directory: Path) -> Dict[str, Any]:
    """All numbers in the tables and arrays of a directory, and the names of its figures."""
    found: Dict[str, Any] = {}
    for file in directory.rglob("*"):
        name = file.relative_to(directory).as_posix()
        if "/." in f"/{name}" or Path(file.name).exists() or "ckpt" in file.name or file.name.startswith("given-"):
            continue  # hidden; an input that was sent or saved; or divided by nodes, with a digest in the learning curve
        if file.suffix == ".csv" and file.name != TIMES_OF_NODES:
            with file.open(encoding="utf-8", newline="") as text:
                for column in zip(*csv.reader(text)):
                    found[f"{name}:{column[0]}"] = column[1:]
        elif file.suffix == ".h5":
            with h5py.File(file) as arrays:
                arrays.visititems(lambda key, item: found.update({f"{name}:{key}": item[()]} if isinstance(item, h5py.Dataset) else {}))
        elif file.suffix == ".npz":
            found.update((f"{name}:{key}", values) for key, values in np.load(file).items())
        elif file.suffix in (".pdf", ".svg", ".png"):
            found[name] = True
    return {key: values for key, values in found.items() if not any(word in key.partition(":")[2] for word in TIMES_AND_PLACES)}


class CoverageTest(unittest.TestCase):
    def test_has_a_case_for_each_option(self) -> None:
        # A cluster refuses the seed of a perturbation, because it needs a folder on this machine.
        declared = {**options.JOB_FIELDS, "init": {**options.JOB_FIELDS["init"], **options.InitOptions.__annotations__}}
        for kind, names in declared.items():
            tried = {name for case in CASES[kind] for name in case.flags} | {"recording", "rates", "threads", "gpu"}
            self.assertEqual(set(names) - tried, {"seed"} if kind == "perturb" else set(), kind)


def _source(kind: str, case: Case) -> str:
    if case is WITH_SIGNALS:
        return "moving.h5"
    return "session.h5" if kind != "embed" else "tables.h5" if "bin" in case.flags else "plain.h5"


class OptionsTest(unittest.TestCase):
    cluster: entrain.Cluster

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.addClassCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        warnings.simplefilter("ignore", entrain.EntrainWarning)
        cls.cluster = entrain.connect()
        write_inputs()
        for name in ("plain", "trained"):
            Path(name).mkdir()
            Path(name, "entrain.conf").write_text(PARAMETERS)
        Path("plain/neurons.csv").write_text("neuron,depth\n" + "".join(f"{neuron},{neuron}\n" for neuron in range(1, 33)))
        run("init", "trained")
        run("train", "trained", "-n", 3, "--checkpoint-loops", 1)
        run("fit", "fitted", "session.h5", "--seed", 1, "-n", 4)
        run("train-task", "task", *(f"--{name}={value}" for name, value in TASK.items()), "--choice=largest", "--no-plot")

    def test_gives_the_same_results_in_all_ways(self) -> None:
        for kind, cases in CASES.items():
            for number, case in enumerate(cases):
                with self.subTest(command=kind, **{"flags": case.flags}):
                    self.compare(kind, case, f"{kind}{number}")

    def compare(self, kind: str, case: Case, name: str) -> None:
        ways: List[Callable[[str, Case, Path], Path]] = [self.here, self.submitted, self.in_python, self.submitted_in_python]
        outcomes = []
        for way in ways:
            directory = Path(f"{name}-{way.__name__}")
            if case.start:
                shutil.copytree(case.start, directory)
            outcomes.append((way.__name__, results(way(kind, case, directory))))
        (_, expected), *others = outcomes
        before = results(Path(case.start)) if case.start else {}
        self.assertGreater(len(expected.keys() - before.keys()), 0)
        for way_name, found in others:
            self.assertEqual(found.keys() ^ expected.keys(), set(), way_name)
            for key, values in expected.items():
                np.testing.assert_array_equal(found[key], values, f"{way_name}: {key}")

    @staticmethod
    def words(kind: str, case: Case, directory: Path) -> List[object]:
        flags = ["--" + name.replace("_", "-") + ("" if value is True else f"={value}") for name, value in case.flags.items()]
        return [directory, *([_source(kind, case)] if kind in ("fit", "cross-validate", "embed") else []), *flags]

    @staticmethod
    def keywords(kind: str, case: Case) -> Dict[str, Any]:
        given = {name: value for name, value in {**case.flags, **case.python}.items() if value is not None}
        if kind in ("test", "perturb", "sweep", "embed"):
            given["trials"] = given.pop("ntrials", None)
        return {"no_plot": False, **given} if kind in ("test", "perturb") else given

    def here(self, kind: str, case: Case, directory: Path) -> Path:
        run(kind, *self.words(kind, case, directory))
        return directory

    def submitted(self, kind: str, case: Case, directory: Path) -> Path:
        run(*(["submit"] if kind == "train" else [kind, "--submit"]), *self.words(kind, case, directory), "--wait")
        run("fetch", directory, "--to", f"{directory}-fetched")
        return Path(f"{directory}-fetched")

    def in_python(self, kind: str, case: Case, directory: Path) -> Path:
        given, network = self.keywords(kind, case), entrain.Experiment(directory)
        if kind in ("fit", "cross-validate", "embed"):
            getattr(entrain, kind.replace("-", "_"))(directory, _source(kind, case), **given)
        elif kind == "train-task":
            entrain.train_task(directory, **given)
        elif kind == "sweep":
            network.sweep(2, seeds=2, trials=2, format="svg", penlambda=[0.4, 0.8])
        elif kind == "train":
            network.train(given.pop("nloops", 1), **given).wait()
        else:
            getattr(network, "screen" if given.get("each") else kind)(**given)
        return directory

    def submitted_in_python(self, kind: str, case: Case, directory: Path) -> Path:
        given = self.keywords(kind, case)
        if kind in ("fit", "cross-validate"):
            submit: Any = self.cluster.submit_fit if kind == "fit" else self.cluster.submit_cross_validation
            job = submit(directory, _source(kind, case), **given)
        elif kind == "embed":
            job = self.cluster.submit_embed(directory, _source(kind, case), **given)
        elif kind == "train":
            settings: Dict[str, Any] = {"checkpoint_seconds": 3600} if given.pop("checkpoint_every", None) else {}
            job = self.cluster.submit(directory, given.pop("nloops", None), **given, **settings)
        else:
            job = getattr(self.cluster, "submit_" + kind.replace("-", "_"))(directory, **given)
        job.wait()
        return job.fetch(f"{directory}-fetched")


if __name__ == "__main__":
    unittest.main()
