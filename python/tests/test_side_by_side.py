"""A result belongs to its call, whatever other calls do on the same network. The tests need the entrain command."""

import inspect
import io
import multiprocessing
import os
import pickle
import shutil
import tempfile
import threading
import unittest
import warnings
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, redirect_stderr
from pathlib import Path
from typing import Any, Callable, Dict, Iterator, List, Set
from unittest import mock

import numpy as np
from test_embedding import SMALL, small
from test_recordings import TABLE, session

import entrain_client as entrain
from entrain_client import command, kept_file, recordings, results as results_module

TINY: Dict[str, Any] = dict(
    seed=1, Ncells=32, L=3, K=4, sig=0.3, X_bale=1.2, X_bali=1.2, dt=0.5, refrac=0.5, stim_on=10, stim_off=20, u0_skip_time=10,
    train_duration=100)
FIT: Dict[str, Any] = dict(nloops=2, seed=1, no_couplings=True)
NETWORKS = (
    entrain.Experiment, entrain.FittedNetwork, entrain.EmbeddedNetwork, entrain.TaskNetwork, entrain.CrossValidation, entrain.Scan,
    entrain.Screen)
# A cluster gives a directory to one run at a time, and a scan is complete when it is returned.
WITHOUT_LOCAL_FILES = {"connect", "by_id", "by_index", "Scan.plot", "Scan.to_pandas", "Screen.plot", "Screen.to_pandas"}


def plain() -> entrain.Experiment:
    return entrain.open("plain")


def fitted() -> entrain.FittedNetwork:
    return entrain.FittedNetwork.open("fitted")


def with_signals() -> entrain.FittedNetwork:
    return entrain.FittedNetwork.open("moving/fold1-seed1")


def study() -> entrain.CrossValidation:
    return entrain.CrossValidation.open("study")


def embedded(trials: int = 10) -> entrain.EmbeddedNetwork:
    """The ramps are so steep that a small network explains half of them."""
    rates = 20 * (1 + 0.9 * np.linspace(-1, 1, 20)[None, :, None] * np.resize([1, -1], 20))
    return entrain.embed("embedded", rates, **small(nloops=30, trials=trials, set={**SMALL["set"], "LX": 32}))


def task(threads: int = 1) -> entrain.TaskNetwork:
    inputs = np.random.default_rng(1).normal(size=(4, 10, 1))
    return entrain.train_task("task", inputs, inputs, neurons=64, batches=5, seed=1, threads=threads)


def convert(target: str, end_s: float = 0.5, replace: bool = False) -> entrain.Recording:
    return entrain.convert(session(), target, trials=TABLE, window=(0.1, end_s), folds=2, replace=replace)


def initialised(side: int) -> object:
    return entrain.open("untrained").init(targets=np.full((10, 32), 0.1 * side), stimulus=np.full(32, 0.5 * side))


def imported(side: int) -> object:
    return entrain.import_run("original", f"imported-{side}").param


def with_files(effect: entrain.PerturbationResults) -> object:
    return effect, effect.spikes(), effect.intracellular()


def tested(results: entrain.TestResults) -> object:
    return results, results.intracellular()


def beside(read: Callable[[], object]) -> Callable[[int], object]:
    """A call without arguments runs beside one that writes into the same directories."""
    return lambda side: [network.simulate(2, seed=1) for network in (plain(), fitted())] if side else read()


# Each function takes 0 or 1, and makes its call with other arguments for each.
CALLS: Dict[str, Callable[[int], object]] = {
    "open": lambda side: entrain.open("plain", **TINY).test(2 + side),
    "inspect": lambda side: entrain.inspect(session(), time_unit=("s", "ms")[side]).units,
    "convert": lambda side: convert("new.h5", 0.4 + 0.1 * side).rates_hz,
    "example_recording": lambda side: entrain.example_recording(window=(None, (0, 0.5))[side]).rates_hz,
    "fit": lambda side: entrain.fit("new", "session.h5", threads=1 + side, **FIT).comparison,
    "cross_validate": lambda side: entrain.cross_validate("study", "session.h5", seeds=1 + side, **FIT).scores,
    "embed": lambda side: embedded(10 + 2 * side),
    "train_task": lambda side: task(1 + side),
    "import_run": imported,
    "compare": lambda side: (entrain.compare("embedded", bin=40 + 60 * side), entrain.compare("fitted", "session.h5", bin=10 + side)),
    "perturb": lambda side: entrain.perturb("fitted", 2 + side, silence=[0]),
    "Experiment.init": initialised,
    "Experiment.rewire": lambda side: plain().rewire(f"rewired-{side}", restore=2 * side or None, wiring=np.eye(32)[::-1] * (1 + side)),
    "Experiment.plan": lambda side: plain().plan(1 + side).memory_bytes,
    "Experiment.train": lambda side: [loop.digest for loop in plain().train(2 + side)],
    "Experiment.test": lambda side: tested(plain().test(2, seed=side, record=[side])),
    "Experiment.simulate": lambda side: [network.simulate(2, seed=side, record=[side]) for network in (plain(), fitted())],
    "Experiment.simulate_rates": lambda side: plain().simulate_rates(2, seed=side),
    "Experiment.perturb": lambda side: with_files(plain().perturb(2 + side, silence=[0], spikes="all", record=[1 + side])),
    "Experiment.screen": lambda side: plain().screen(2 + side, silence=[0, 1]),
    "Experiment.scan": lambda side: plain().scan(2 + side, silence=[[0], [1 + side]]),
    "Experiment.sweep": lambda side: plain().sweep(2, trials=2 + side).explained,
    "Experiment.analyse": lambda side: plain().analyse(2 + 2 * side),
    "Experiment.export": lambda side: plain().export(("npz", "brian2")[side]).read_text(encoding="utf-8"),
    "Experiment.report": lambda side: plain().report(compare_with=(None, "fitted")[side]),
    "Experiment.perturbation": lambda side: fitted().perturbation(fitted().perturbations[side]),
    "Experiment.plastic_synapses": lambda side: plain().plastic_synapses(2 * side),
    "Experiment.covariance": lambda side: plain().covariance(side),
    "Experiment.results": lambda side: (fitted().perturb(2, silence=[5]) if side else fitted().results()),
    **{f"Experiment.{name}": beside(lambda name=name: getattr(plain(), name)()) for name in (  # type: ignore[misc]
        "learning_curve", "static_synapses", "targets", "stimulus")},
    **{f"Experiment.{name}": beside(lambda name=name: getattr(fitted(), name)) for name in (  # type: ignore[misc]
        "initialised", "param", "perturbations")},
    "Experiment.rates": beside(lambda: fitted().rates()),
    **{f"FittedNetwork.{name}": beside(lambda name=name: getattr(fitted(), name)) for name in (  # type: ignore[misc]
        "comparison", "document", "verdict", "checkpoint_loop", "connectivity_check", "ablation", "signal_score", "readout")},
    "FittedNetwork.open": beside(fitted),
    "FittedNetwork.predict": beside(lambda: fitted().predict()),
    "FittedNetwork.predict_trials": lambda side: with_signals().simulate(2, seed=1) if side else with_signals().predict_trials(),
    "FittedNetwork.plot": beside(lambda: fitted().plot()),
    "EmbeddedNetwork.plot": beside(lambda: embedded().plot()),
    "TaskNetwork.plot": beside(lambda: task().plot()),
    "CrossValidation.perturb": lambda side: study().perturb(2 + side, silence=[0]),
    "CrossValidation.scan": lambda side: study().scan(2 + side, silence=[[0], [1 + side]]),
    "CrossValidation.compare": lambda side: study().compare(("study", "copy-of-study")[side]),
    "CrossValidation.report": lambda side: study().perturb(2, silence=[0]) if side else study().report(),
    "CrossValidation.open": beside(study),
    "CrossValidation.networks": beside(lambda: study().networks),
    "CrossValidation.predict_trials": beside(lambda: entrain.CrossValidation.open("moving").predict_trials()),
    "CrossValidation.to_pandas": beside(lambda: study().to_pandas().to_dict()),
    "CrossValidation.plot": beside(lambda: study().plot()),
    "Screen.open": lambda side: fitted().screen(2, silence=[4, 5]) if side else entrain.Screen.open("fitted", "silence-3"),
    "Scan.open": lambda side: fitted().scan(2, silence=[[4]], name="other") if side else entrain.Scan.open("fitted"),
}


def public_calls() -> Set[str]:
    """The functions of the package, and the methods and properties of all that stands for a data directory."""
    functions = {name for name in entrain.__all__ if inspect.isfunction(getattr(entrain, name))}
    subclasses = [each for each in vars(entrain).values() if inspect.isclass(each) and issubclass(each, NETWORKS)]
    return functions | {f"{each.__name__}.{name}" for each in subclasses for name in vars(each) if not name.startswith("_")}


def content(result: Any) -> Any:
    """All that a user can read of a result, in lists, dictionaries and arrays."""
    if hasattr(result, "savefig"):
        return [[line.get_xydata() for line in axes.lines] for axes in result.axes]
    if isinstance(result, (list, tuple)):
        return list(map(content, result))
    if isinstance(result, np.ndarray):
        return result.tolist()
    fields = {**(result if isinstance(result, dict) else {}), **getattr(result, "__dict__", {})}
    if isinstance(result, Path) or not fields:
        return result
    return {name: content(value) for name, value in fields.items() if not str(name).startswith("_")}


class Meeting(io.StringIO):
    """Makes the worst case certain: after each command, a thread reads its files only once the other one cannot go on.

    That one has then ended a command or its call, or has said that it waits, on standard error, which this object stands for.
    """

    def __init__(self) -> None:
        super().__init__()
        self._changed = threading.Condition()
        self._paused: Set[int] = set()
        self._ended = self._waits = False
        self._lines = command.lines

    def write(self, text: str) -> int:
        with self._changed:
            self._waits |= text.startswith("entrain: waiting: ")
            self._changed.notify_all()
        return super().write(text)

    def lines(self, *words: object, **options: Any) -> Iterator[entrain.Record]:
        yield from self._lines(*words, **options)
        if words[0] not in ("param", "results"):
            with self._changed:
                self._paused ^= {0}  # the second thread ends the pause of the first one
                self._changed.notify_all()
                self._changed.wait_for(lambda: not self._paused or self._ended or self._waits)

    def run(self, call: Callable[[int], object]) -> List[object]:
        def one(side: int) -> object:
            try:
                return call(side)
            finally:
                with self._changed:
                    self._ended = True
                    self._changed.notify_all()

        with mock.patch.object(command, "lines", self.lines), redirect_stderr(self), ThreadPoolExecutor(2) as threads:
            return list(threads.map(one, (0, 1)))


class InFolder(unittest.TestCase):
    """Works in a folder with a small trained network."""

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.addClassCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        warnings.simplefilter("ignore", entrain.EntrainWarning)
        network = entrain.open("plain", **TINY)
        network.init()
        network.train(2).wait()


class EveryCallTest(InFolder):
    def test_should_give_each_call_what_it_gives_alone(self) -> None:
        self.addCleanup(os.environ.__setitem__, "ENTRAIN_JAVA_OPTS", os.environ.get("ENTRAIN_JAVA_OPTS", ""))
        os.environ["ENTRAIN_JAVA_OPTS"] = os.environ.get("ENTRAIN_JAVA_OPTS", "") + " -Dentrain.silent-wait-ms=0"
        entrain.open("untrained", **TINY)
        entrain.fit("fitted", convert("session.h5"), **FIT).scan(2, silence=[[2], [3]])
        fitted().screen(2, silence=[2])
        shutil.copytree(entrain.cross_validate("study", "session.h5", **FIT).directory, "copy-of-study")
        random = np.random.default_rng(1)
        counts, signals = random.poisson(0.5, (16, 10, 2)), {"hand": random.normal(size=(16, 10, 1))}
        entrain.cross_validate("moving", entrain.convert(counts, "moving.h5", source_bin=0.02, folds=2, signals=signals))
        embedded()
        Path("original").mkdir()
        Path("original/param.jl").write_text("Ncells = 32\nseed = 1\n")
        shutil.copytree(".", ".before", ignore=shutil.ignore_patterns(".before"))
        for name, call in CALLS.items():
            with self.subTest(name):
                alone = [content(self.anew(lambda: call(side))) for side in (0, 1)]
                together = self.anew(lambda: Meeting().run(call))
                np.testing.assert_equal(content(together), alone)
                np.testing.assert_equal(content(pickle.loads(pickle.dumps(together))), alone)
                self.assertEqual([*Path().glob("**/.*.lock"), *Path().glob("**/.*-lock")], [])

    def anew(self, call: Callable[[], Any]) -> Any:
        """Makes a call with the files of the beginning."""
        for entry in set(Path().iterdir()) - {Path(".before")}:
            shutil.rmtree(entry) if entry.is_dir() else entry.unlink()
        shutil.copytree(".before", ".", dirs_exist_ok=True)
        return call()


class StoredResultsTest(InFolder):
    """Another call begins when a stored result has been read in part. The reading goes on once that call waits or has ended."""

    def assert_one_result(
        self, read: Callable[[], object], replace: Callable[[], object], module: object, step: str, refusal: str = ""
    ) -> None:
        before, original, stopped = content(read()), getattr(module, step), threading.Event()
        rivals: List[Any] = []

        def halfway(*arguments: Any, **options: Any) -> Any:
            if not rivals and threading.current_thread() is threading.main_thread():
                rivals.append(threads.submit(replace))
                rivals[0].add_done_callback(lambda _: stopped.set())
                stopped.wait()
            return original(*arguments, **options)

        with mock.patch("sys.stderr") as stderr, mock.patch.object(module, step, halfway), ThreadPoolExecutor(1) as threads:
            stderr.write.side_effect = lambda text: stopped.set() if "waiting" in text else None
            meanwhile = content(read())
        rivals[0].result()
        np.testing.assert_equal(meanwhile, before)
        if refusal:
            self.assertRaisesRegex(entrain.EntrainError, refusal, read)
        else:
            self.assertRaises(AssertionError, np.testing.assert_equal, content(read()), before)

    def test_should_open_the_files_of_one_test(self) -> None:
        plain().test(2, record=[0])
        self.assert_one_result(lambda: tested(plain().results()), lambda: plain().test(3, record=[1]), results_module, "KeptFile")

    def test_should_open_the_files_of_one_perturbation(self) -> None:
        def perturb(trials: int) -> entrain.PerturbationResults:
            return plain().perturb(trials, silence=[0], spikes="all", record=[1])

        name = perturb(2).name
        self.assert_one_result(lambda: with_files(plain().perturbation(name)), lambda: perturb(3), results_module, "KeptFile")

    def test_should_open_the_files_of_one_scan(self) -> None:
        plain().scan(2, silence=[[2], [3]])
        self.assert_one_result(
            lambda: entrain.Scan.open("plain"), lambda: plain().scan(3, silence=[[3]]), results_module, "KeptFile")

    def test_should_open_the_tables_of_one_comparison(self) -> None:
        entrain.fit("fitted", convert("session.h5"), **FIT)
        Path("fitted/comparison.csv").unlink()  # a repeated fit gives the same numbers, but has this table again
        self.assert_one_result(lambda: fitted().comparison, lambda: entrain.fit("fitted"), recordings, "read_table")


def unseeded(network: entrain.Experiment) -> entrain.Spikes:
    return network.simulate(2)


class OwnResultsTest(InFolder):
    def test_should_have_every_call_in_the_test_side_by_side(self) -> None:
        self.assertEqual(set(CALLS), public_calls() - WITHOUT_LOCAL_FILES)

    def test_should_keep_its_potentials_and_spikes_if_a_later_call_replaces_their_files(self) -> None:
        results, effect = plain().test(2, record=[0]), plain().perturb(2, silence=[0], spikes="all", record=[1])
        before = content([tested(results), with_files(effect)])
        plain().test(2, seed=5, record=[2])
        later = plain().perturb(3, silence=[0], spikes="all", record=[3])
        np.testing.assert_equal(content([tested(results), with_files(effect)]), before)
        self.assertEqual(len(later.spikes().conditions), 3)

    def test_should_refuse_a_replaced_file_that_was_too_large_to_keep(self) -> None:
        with mock.patch.object(kept_file, "_MAX_KEPT_BYTES", 0):
            results = plain().test(2, record=[0])
        self.assertEqual(list(results.intracellular().neurons), [0])
        plain().test(2, record=[2])
        self.assertRaisesRegex(entrain.EntrainError, "was replaced by a later call", results.intracellular)

    def test_should_refuse_the_trials_of_a_later_call_in_a_row_of_a_stored_scan(self) -> None:
        plain().scan(2, silence=[[0], [1]], spikes="all", record=[4])
        plain().perturb(3, silence=[0], spikes="all", record=[4, 5])
        for max_bytes in 0, 1 << 20:
            with mock.patch.object(kept_file, "_MAX_KEPT_BYTES", max_bytes):
                replaced, whole = entrain.Scan.open("plain")
            self.assertRaisesRegex(entrain.EntrainError, "was replaced by a later call", replaced.spikes)
            self.assertRaisesRegex(entrain.EntrainError, "was replaced by a later call", replaced.intracellular)
            self.assertEqual((list(whole.intracellular().neurons), len(whole.spikes().conditions)), ([4], 2))

    def test_should_not_take_the_spikes_of_an_earlier_perturbation(self) -> None:
        plain().perturb(2, silence=[0], seed=1, save_in="saved", spikes="all")
        self.assertRaisesRegex(entrain.EntrainError, "spikes='all'", plain().perturb(2, silence=[0], seed=2, save_in="saved").spikes)

    def test_should_read_the_results_where_they_were_saved(self) -> None:
        plain().test(3)
        plain().scan(3, silence=[[0], [1]])
        self.assertEqual(plain().test(7, save_in="elsewhere").trials, 7)
        self.assertEqual(plain().scan(2, silence=[[0], [1]], save_in="elsewhere")[0].pairs, 2)
        plain().simulate(2, save_in="elsewhere")
        self.assertEqual((entrain.TestResults("elsewhere/test.h5").trials, plain().results().trials), (2, 3))

    def test_should_refuse_a_recording_whose_file_has_another_one_now(self) -> None:
        first = convert("twice.h5")
        convert("twice.h5")
        self.assertEqual(first.counts().shape[1], 20)
        convert("twice.h5", 0.4)
        self.assertRaisesRegex(entrain.EntrainError, "was replaced by another recording", first.counts)
        self.assertRaisesRegex(entrain.EntrainError, "was replaced by another recording", entrain.fit, "never", first)

    def test_should_draw_new_trials_and_tell_their_seed(self) -> None:
        calls: List[Callable[..., Any]] = [
            plain().simulate, plain().simulate_rates, lambda trials, **seed: plain().simulate(trials, silence=[0], **seed)]
        for call in calls:
            first, second = call(2), call(2)
            again = call(2, seed=first.seed)
            one, other, repeated = (each["rates_hz"] if isinstance(each, dict) else each.counts() for each in (first, second, again))
            self.assertFalse(np.array_equal(one, other))
            np.testing.assert_array_equal(repeated, one)

    @unittest.skipUnless(hasattr(os, "fork"), "this system has no forks")
    def test_should_give_each_worker_other_trials_of_a_network_that_was_just_trained(self) -> None:
        network = entrain.open(shutil.copytree("plain", "for-workers"))
        network.train(1, restore="latest").wait()
        with multiprocessing.get_context("fork").Pool(2, maxtasksperchild=1) as workers:
            first, second = workers.map(unseeded, [network] * 2, 1)
        self.assertFalse(np.array_equal(first.counts(), second.counts()))
        np.testing.assert_array_equal(network.simulate(2, seed=second.seed).counts(), second.counts())

    def test_should_be_pickled_before_and_during_a_training(self) -> None:
        network = entrain.open(shutil.copytree("plain", "pickled"))
        kept = network.train(1, restore="latest")
        self.assertEqual(pickle.loads(pickle.dumps(network)).learning_curve().loop[-1], 3)
        with closing(network.train(until=10_000_000)) as kept:
            next(kept)
            self.assertEqual(pickle.loads(pickle.dumps(network)).directory, network.directory)

    def test_should_let_all_threads_wait_for_a_training_that_has_not_begun(self) -> None:
        network = entrain.open(shutil.copytree("plain", "pending"))
        kept = network.train(3, restore="latest")
        with ThreadPoolExecutor(2) as threads:
            self.assertEqual(list(threads.map(lambda _: network.learning_curve().loop[-1], (0, 1))), [5, 5])
        self.assertEqual(len(list(kept)), 3)

    def test_should_say_at_once_for_which_process_a_training_waits(self) -> None:
        directory = shutil.copytree("plain", "busy")
        said = threading.Event()
        with ThreadPoolExecutor(1) as threads, mock.patch("sys.stderr") as stderr:
            stderr.write.side_effect = lambda text: said.set() if "waiting" in text else None
            with closing(entrain.open(directory).train(until=10_000_000)) as first:
                next(first)
                second = threads.submit(lambda: entrain.open(directory).train(1, restore="latest").wait())
                second.add_done_callback(lambda _: said.set())
                said.wait()
            self.assertEqual(len(second.result()), 1)
        self.assertRegex(str(stderr.write.call_args_list), r"entrain: waiting: \S*busy: is in use by process \d+")


if __name__ == "__main__":
    unittest.main()
