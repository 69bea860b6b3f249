"""Each argument that takes data hands the engine the same for each of its forms, or refuses it. No engine is started.

The tests need pandas, SciPy, Matplotlib and Brian2. They use xarray, pynapple, PyNWB and quantities if these are installed.
"""

import ast
import contextlib
import csv
import inspect
import json
import os
import re
import sys
import tempfile
import unittest
import warnings
import zlib
from pathlib import Path
from typing import Any, Callable, Dict, Iterator, List, Mapping, Tuple
from unittest import mock

import h5py
import numpy as np
from data_forms import ARGUMENTS, IDS, N, ROWS, STARTS, STEP_S, TRIALS, Convertible, Unknown, overstated, without_index
from libraries import xarray

import entrain_client as entrain
from entrain_client import alignment, command

SEED = 1
PARAMETERS = dict(Ncells=N, LX=0, learn_every=1000 * STEP_S, stim_on=0, stim_off=1000 * STEP_S * ROWS)
# Arguments that take more than texts, numbers and files, and yet no data. Further options go the way of those that other calls name.
NO_DATA = {
    "ax", "options", "signal_kind", "settings", "connect.url", "request.body", "CrossValidation.compare.other",
    "CrossValidation.plot.effects", "example_recording.window", "Training.throw.arguments", "train_task.neurons",
    "submit_train_task.neurons"}
# The control API has no field for signals.
REFUSED = {"submit_test.signals", "submit_perturb.signals"}


class Handed(Exception):
    """Ends a call where it would start the engine, with what that would get."""


def network() -> entrain.Experiment:
    return entrain.Experiment("network")


def cluster() -> entrain.Cluster:
    return entrain.Cluster(["http://127.0.0.1:25580"], "token", None)


def study() -> Any:
    return mock.Mock(directory=Path("network"), scores=entrain.Record(directory=["network"]))


def results() -> Any:
    def indices(name: str, given: Any, size: int) -> None:
        raise Handed(alignment.of(Path("network")).indices(name, given, size).tolist())

    return mock.Mock(_alignment=mock.Mock(indices=indices), correlation_mean=np.zeros((1, N)), unit_ids=IDS)


def opened(**given: Any) -> None:
    entrain.open("opened", **given)
    raise Handed(Path("opened/entrain.conf").read_text(encoding="utf-8"))


def marked(mark: Callable[[Any], np.ndarray], given: Any) -> None:
    raise Handed(mark(given).tolist())


def scan(**given: Any) -> None:
    network().scan(**({"silence": "10%", **given} if "during_s" in given else given))


SESSION: Dict[str, Any] = {"session": {1: STARTS + 0.5}}
RATES: Dict[str, Any] = {"rates": np.ones((ROWS, N))}
TASK: Dict[str, Any] = dict.fromkeys(("inputs", "outputs"), np.ones((TRIALS, ROWS, 2)))
FIT = ("fitted", "recording.h5")
CALLS: Dict[str, Callable[..., object]] = {
    "by_id": lambda ids: marked(entrain.by_id, ids),
    "by_index": lambda indices: marked(entrain.by_index, indices),
    "open": opened,
    "inspect": lambda **given: entrain.inspect(**{**SESSION, **given}),
    "convert": lambda **given: entrain.convert(target="converted.h5", **{**SESSION, **given}),
    "fit": lambda **given: entrain.fit(*FIT, **given),
    "cross_validate": lambda **given: entrain.cross_validate(*FIT, **given),
    "embed": lambda **given: entrain.embed("embedded", **{**RATES, **given}),
    "train_task": lambda **given: entrain.train_task("task", **{**TASK, **given}),
    "import_run": lambda **given: entrain.import_run("original", "imported", **given),
    **{f"Experiment.{name}": lambda name=name, **given: getattr(network(), name)(**given) for name in ("init", "test", "perturb", "sweep")},
    "Experiment.screen": lambda **given: network().screen(**given),
    "Experiment.rewire": lambda **given: network().rewire("rewired", **given),
    "Experiment.simulate": lambda **given: network().simulate(seed=1, **given),
    "Experiment.simulate_rates": lambda **given: network().simulate_rates(seed=1, **given),
    "Experiment.scan": scan,
    "CrossValidation.perturb": lambda **given: entrain.CrossValidation.perturb(study(), **given),
    "TestResults.plot": lambda **given: entrain.TestResults.plot(results(), **given),
    "TrialPrediction.plot": lambda **given: entrain.TrialPrediction.plot(results(), **given),
    "PerturbationResults.plot": lambda **given: entrain.PerturbationResults.plot(results(), **given),
    **{f"Cluster.submit_{name}": lambda name=name, **given: getattr(cluster(), f"submit_{name}")("network", **given) for name in (
        "init", "test", "perturb", "sweep")},
    "Cluster.submit_fit": lambda **given: cluster().submit_fit(*FIT, **given),
    "Cluster.submit_cross_validation": lambda **given: cluster().submit_cross_validation(*FIT, **given),
    "Cluster.submit_embed": lambda **given: cluster().submit_embed("network", **{**RATES, **given}),
    "Cluster.submit_train_task": lambda **given: cluster().submit_train_task("network", **{**TASK, **given}),
}
# An embedding has no neurons with ids yet, so it gets only the forms that need none.
WITHOUT_IDS = {"embed.static_wiring", "submit_embed.static_wiring"}


def public_calls() -> Iterator[Tuple[str, Any]]:
    for name in entrain.__all__:
        found = getattr(entrain, name)
        if not inspect.isclass(found):
            yield name, found
            continue
        for method in vars(found):
            if not method.startswith("_") and inspect.isroutine(getattr(found, method)):
                yield f"{name}.{method}", getattr(found, method)


def names_of(call: str, argument: str) -> List[str]:
    return [f"{call}.{argument}", f"{call.rpartition('.')[2]}.{argument}", argument]


def data_arguments() -> Iterator[Tuple[str, inspect.Parameter]]:
    """The arguments that have forms, and those whose type is more than a text, a number or a file."""
    for call, function in public_calls():
        for name, parameter in inspect.signature(function).parameters.items():
            kind = str(parameter.annotation).replace("Sequence[str]", "")
            is_data = re.search(r"Any|object|Mapping|Dict|Iterable|Sequence|List|Tuple|ndarray|_empty|entrain_client", kind)
            if name != "self" and NO_DATA.isdisjoint(names_of(call, name)) and (is_data or ARGUMENTS.keys() & set(names_of(call, name))):
                yield call, parameter


def content(word: str) -> Any:
    """A word of a command line, with the content of the file that it names in place of its path."""
    found = re.fullmatch(r"((?:[^/]*=)?)([^=]*(?:entrain-arguments-|given-)[^:@]*\.(?:csv|h5|npy|npz))([:@].*)?", word)
    if found is None:
        return re.sub(r"\S*(entrain-arguments-|/tmp)\S*", "a temporary folder", word)
    return [found[1], comparable(read(Path(found[2]))), found[3]]


def read(file: Path) -> Dict[str, Any]:
    if file.suffix == ".npy":
        return {"d": np.load(file)}
    if file.suffix == ".npz":
        with np.load(file) as arrays:
            if "t" not in arrays:
                return dict(arrays)
            return {"time": arrays["t"], **dict(zip(arrays.get("columns", ["x"]), arrays["d"].reshape(len(arrays["t"]), -1).T))}
    if file.suffix == ".csv":
        with file.open(encoding="utf-8-sig", newline="") as source:
            return {name: [number_or_content(cell) for cell in cells] for name, *cells in zip(*csv.reader(source))}
    with h5py.File(file) as source:
        found: Dict[str, Any] = {}
        source.visititems(lambda name, each: found.update({name: each[()]} if isinstance(each, h5py.Dataset) else {}))
        return found if "activity" not in found else {**found, **activity(source["activity"])}


def number_or_content(cell: str) -> Any:
    try:
        return round(float(cell or "nan"), 9)
    except ValueError:
        return content(cell)


def activity(stored: h5py.Dataset) -> Dict[str, Any]:
    """The array with its axes in the documented order, or nothing for a list of matrices."""
    if stored.dtype == h5py.ref_dtype:
        return {"activity": None, "unit": stored.attrs.get("unit")}
    axes = stored.attrs["axes"].split(",")
    order = [axes.index(each) for each in ("trial", "time", "unit") if each in axes]
    return {"activity": stored[()].transpose(order), "unit": stored.attrs.get("unit")}


def comparable(arrays: Dict[str, Any]) -> Dict[str, Any]:
    """Without the orders that mean nothing: those of synapses, and of units that have ids."""
    if "from" in arrays and "to" in arrays:
        arrays = {"shape": (N, N), **{name: each for name, each in arrays.items() if name != "oriented"}}
        order = np.lexsort((arrays["from"], arrays["to"]))
        arrays = {name: each if name == "shape" else np.asarray(each)[order] for name, each in arrays.items()}
    if "units/id" in arrays:
        order = np.argsort(arrays["units/id"])
        arrays = {name: each[..., order] if name.startswith("units/") or name == "activity" else each for name, each in arrays.items()}
    if "spike_times" in arrays:
        order = np.lexsort((arrays["spike_times"], arrays["spike_clusters"]))
        arrays = {name: each[order] if name.startswith("spike_") else each for name, each in arrays.items()}
    return {name: each.round(9) if isinstance(each, np.ndarray) and each.dtype.kind == "f" else each for name, each in arrays.items()}


def by_option(words: List[str]) -> Dict[str, List[Any]]:
    """The values of each option, after the arguments without one. The option ``values`` says the same as the unit of an array."""
    found: Dict[str, List[Any]] = {"": []}
    option = ""
    for word in words:
        if word.startswith("--"):
            option, _, word = word.partition("=")
        found.setdefault(option, []).extend([content(word)] if word else [])
    for values in found.pop("--values", ()):
        found[""][1][1]["unit"] = {"rates": "Hz"}.get(values, values)
    return found


def engine(*words: object, **_: object) -> Iterator[entrain.Record]:
    if words[0] != "param":
        raise Handed(by_option(list(map(str, words))))
    yield entrain.Record({name: entrain.Record(value=value) for name, value in PARAMETERS.items()})


def submit(_: object, directory: object, settings: Mapping[str, Any], *__: object) -> None:
    job = json.loads(json.dumps(settings["job"]))
    raise Handed({name: [content(str(word)) for word in (each if isinstance(each, list) else [each])] for name, each in job.items()})


class FormsTest(unittest.TestCase):
    def setUp(self) -> None:
        stack = contextlib.ExitStack()
        self.addCleanup(stack.close)
        folder = stack.enter_context(tempfile.TemporaryDirectory())
        stack.callback(os.chdir, os.getcwd())
        os.chdir(folder)
        for owner, name, replacement in (
            (command, "lines", engine), (command, "holding", lambda *_: contextlib.nullcontext()), (command, "ready", str),
            (entrain.Cluster, "_submit", submit),
        ):
            stack.enter_context(mock.patch.object(owner, name, replacement))
        warnings.simplefilter("ignore", entrain.EntrainWarning)
        Path("network").mkdir()
        Path("network/entrain.conf").touch()
        Path("network/neurons.csv").write_text("neuron,id\n" + "".join(f"{row + 1},{each}\n" for row, each in enumerate(IDS)))
        with h5py.File("network/wpIndexIn.h5", "w") as file:
            file["wpIndexIn/offsets"] = np.zeros(N + 1)
        with h5py.File("network/signals.h5", "w") as file:
            file["code"] = json.dumps({"layout": {"readings": {"heading": {"kind": "DEGREES"}, "phase": {"kind": "RADIANS"}}}})
        with h5py.File("recording.h5", "w") as file:
            file.attrs["targets"] = 1
            file.update({"tasks": ["all"], "rates": np.ones((1, ROWS, N)), "neurons/id": list(map(str, IDS))})

    def handed(self, call: str, parameter: inspect.Parameter, value: Any, others: Mapping[str, Any]) -> Any:
        given = value if parameter.kind is parameter.VAR_KEYWORD else {parameter.name: value}
        with self.assertRaises(Handed) as caught:
            CALLS[call](**{**others, **given})
        return caught.exception.args[0]

    def test_should_have_forms_for_each_argument_that_takes_data(self) -> None:
        missing = [f"{call}.{each.name}" for call, each in data_arguments() if call not in CALLS or not forms_of(call, each.name)]
        self.assertEqual(missing, [], "add them to CALLS, and to ARGUMENTS of data_forms.py")

    def test_should_hand_on_the_same_for_each_form_or_refuse_it(self) -> None:
        for call, parameter in data_arguments():
            if not REFUSED.isdisjoint(names_of(call, parameter.name)):
                continue
            random = np.random.default_rng([SEED, zlib.crc32(f"{call}.{parameter.name}".encode())])
            needs_ids = not WITHOUT_IDS.isdisjoint(names_of(call, parameter.name))
            for number, group in enumerate(forms_of(call, parameter.name)[0](random)):
                expected = self.handed(call, parameter, group.plain, {**group.others, **group.plain_others})
                for index, form in enumerate(group.same):
                    with self.subTest(call=call, argument=parameter.name, group=number, same=index):
                        try:
                            np.testing.assert_equal(self.handed(call, parameter, form, group.others), expected)
                        except entrain.EntrainError as error:
                            if not (needs_ids and "does not have yet" in str(error)):
                                raise
                for index, form in enumerate(group.refused):
                    with self.subTest(call=call, argument=parameter.name, group=number, refused=index):
                        self.assertRaises((entrain.EntrainError, TypeError), self.handed, call, parameter, form, group.others)

    def test_should_use_or_refuse_each_coordinate(self) -> None:
        for call, parameter in data_arguments():
            if not {*REFUSED, *WITHOUT_IDS}.isdisjoint(names_of(call, parameter.name)):
                continue
            for number, group in enumerate(forms_of(call, parameter.name)[0](np.random.default_rng(SEED))):
                for index, form in enumerate(group.same):
                    array = form.get("x") if parameter.name == "signals" and isinstance(form, dict) else form
                    if not isinstance(array, xarray.DataArray) or any(each.dims != (key,) for key, each in array.coords.items()):
                        continue

                    def handed(other: Any) -> Any:
                        return self.handed(call, parameter, other if array is form else {"x": other}, group.others)

                    with self.subTest(call=call, argument=parameter.name, group=number, same=index):
                        expected = handed(array)
                        np.testing.assert_equal(handed(without_index(array)), expected)
                        for other in overstated(array):
                            try:
                                self.assertRegex(str(handed(other)), "(units|trials)/delay")
                            except entrain.EntrainError as error:
                                self.assertIn("drop_vars('delay')", str(error))

    def test_should_refuse_other_types_by_name(self) -> None:
        for call, parameter in data_arguments():
            for unknown in (np.ones((N, N)).view(Unknown), Convertible()):
                given = {"x": unknown} if parameter.name in ("parameters", "set", "values", "signals") else unknown
                if REFUSED.isdisjoint(names_of(call, parameter.name)):
                    with self.subTest(call=call, argument=parameter.name):
                        with self.assertRaisesRegex((TypeError, entrain.EntrainError), type(unknown).__name__):
                            self.handed(call, parameter, given, {"session": None} if parameter.name == "sessions" else {})


def forms_of(call: str, argument: str) -> List[Any]:
    return [ARGUMENTS[name] for name in names_of(call, argument) if name in ARGUMENTS]


class OneWayInTest(unittest.TestCase):
    CONVERSIONS = {
        "array", "asarray", "asanyarray", "ascontiguousarray", "asfortranarray", "atleast_1d", "atleast_2d", "ravel", "ndim", "shape",
        "size", "iterable", "isscalar"}
    # These modules make arrays of the results of the command, and pass their arguments on to the others.
    OF_RESULTS = {
        "alignment", "cross_validation", "figures", "intracellular", "outputs", "prediction", "progress", "pynapple_objects", "record",
        "recorded_trials", "results", "scan", "scan_figure", "screen", "spikes", "synapses", "tables", "trial_prediction", "trial_signals"}

    def test_should_convert_arguments_only_in_the_module_data(self) -> None:
        files = [file for file in Path(entrain.__file__).parent.glob("*.py") if file.stem not in ("data", *self.OF_RESULTS)]
        found = [
            f"{file.name}:{node.lineno}" for file in files
            for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))) if isinstance(node, ast.Call) and self.converts(node)]
        self.assertEqual(found, [], "data.read takes the arguments; NumPy would drop their labels, masks and units")

    def converts(self, call: ast.Call) -> bool:
        """A comprehension makes its own list."""
        name = ast.unparse(call.func)
        if name == "hasattr":
            return ast.unparse(call.args[0]) not in sys.modules
        return name in {f"np.{each}" for each in self.CONVERSIONS} and not isinstance(call.args[0], ast.ListComp)


if __name__ == "__main__":
    unittest.main()
