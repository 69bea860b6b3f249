"""Saves the arrays, matrices and tables that calls take in place of files."""

import contextlib
import os
from pathlib import Path
from typing import Any, Callable, Dict, Iterator, List, Mapping, Optional, Tuple

import h5py
import numpy as np

from . import alignment, arguments, command, data, labels, new_trials, over_time, saved_tables, signals, wiring
from .errors import EntrainError
from .forms import Array
from .messages import folder_for_arguments
from .record import Record

_OVER_TIME = ("rates", "targets", "feedforward_rates")
_VECTORS = ("neuron_map", "sigma")
_WIRINGS = ("wiring", "static_wiring")
_NEURONS = ("excitatory", "train_only", "hold_out_neurons")
_MARK = "given_to_entrain"


@contextlib.contextmanager
def saved_sources(directory: Path, given: Mapping[str, Any], network: Optional[Path] = None) -> Iterator[Dict[str, Any]]:
    """The options of a command that makes a network, with a file in the directory for each array, matrix or table among them.

    ``network``: the one whose ids the neurons and synapses have, if that is not the network in the directory. If the command fails, the
    directory keeps its files, and the message names the argument. The block holds the directory, as ``command.holding`` does.
    """
    passed: Dict[str, Any] = {**given, "bin": arguments.time(given.get("bin"), "bin")}
    contents = _contents(passed, network or directory)
    files = {name: directory / f"given-{name}.h5" for name in contents}
    with command.holding(directory), contextlib.ExitStack() as saved:
        if contents and not directory.exists():
            directory.mkdir(parents=True)
            saved.callback(lambda: None if any(directory.iterdir()) else directory.rmdir())
        for name, content in contents.items():
            saved.enter_context(_saved(files[name], content))
            passed[name] = f"{files[name]}:/table" if name in _VECTORS else files[name]
        try:
            yield passed
        except EntrainError as error:
            message = str(error)
            for name, file in files.items():
                message = message.replace(f"{file}: dataset /table ", f"{name} ").replace(str(file), name)
            error.args = (message,)
            raise


@contextlib.contextmanager
def saved_perturbation(given: Mapping[str, Any], network: Path) -> Iterator[Dict[str, object]]:
    """As ``arguments.perturbation``, with temporary files for a pattern of currents and for a table of perturbations."""
    options = arguments.perturbation(given, network)
    pattern, table = options.get("drive_pattern"), options.get("perturbations")
    with folder_for_arguments() as folder:
        options = new_trials.saved(options, Path(folder), network)
        if isinstance(pattern, np.ndarray):
            name = "drive" if given.get("drive_pattern") is None else "drive_pattern"
            options["drive_pattern"] = file = Path(folder, f"{name}.npy")
            np.save(file, pattern.astype(float, order="C"))
        options["signals"] = signals.saved(options.get("signals"), Path(folder), network)
        if table is not None:
            options["perturbations"] = saved_tables.periods_file("perturbations", table, Path(folder))
        yield options


def _is_option(name: str, given: object) -> bool:
    """Whether the command takes a value as it is."""
    several = isinstance(given, (list, tuple)) and name in _OVER_TIME and all(isinstance(each, (str, os.PathLike)) for each in given)
    return given is None or several or isinstance(given, (str, os.PathLike)) or name == "sigma" and data.is_single(given)


def _contents(options: Dict[str, Any], network: Path) -> Dict[str, Mapping[str, np.ndarray]]:
    """The arrays of the file for each argument in memory. Puts the neurons that they select, and what they state, into the options."""
    in_memory = [name for name in (*_OVER_TIME, "stimulus", *_VECTORS, *_WIRINGS) if not _is_option(name, options.get(name))]
    first = next((name for name in _OVER_TIME if options.get(name) is not None), None)
    time_last = options.get("time_axis") == "last"  # it describes the first source: an array, or else the files that come with them
    timed = {
        name: over_time.ordered(name, options[name], time_last and first in in_memory and name in _OVER_TIME)
        for name in in_memory if name in (*_OVER_TIME, "stimulus")}
    if first in in_memory and not time_last:
        options["time_axis"] = "first"
    same_units = not options.get("embed") and options.get("neuron_map") is None
    recorded = arguments.units_of(options.get("rates"))
    known = recorded if same_units and recorded else alignment.of(network)
    learned = next((name for name in ("rates", "targets") if name in timed), None)
    columns = recorded.ids if recorded else known.ids if same_units else None
    arrays = {name: array for name, (array, _) in timed.items()}
    if learned is not None:
        arrays[learned], columns = _learned(learned, arrays[learned], known.ids if same_units else None)
        known = known._replace(ids=columns) if same_units and known.ids is None else known
    for name in _NEURONS:
        options[name] = arguments.rows(name, options.get(name), known)
    for name, (_, times_s) in timed.items():
        if times_s is not None:
            _use_times(name, times_s, options, network)
    _align_conditions(arrays, None if recorded is None else recorded.tasks)
    arrays.update({name: data.array(name, options[name]) for name in _VECTORS if name in in_memory})
    contents: Dict[str, Mapping[str, np.ndarray]] = {}
    for name, array in arrays.items():
        if not array.axes:
            raise TypeError(f"{name}: takes a file or an array of real numbers, not a single value")
        if name != learned:
            ids = _ids_of(name, array, columns if name in ("sigma", "targets") else known.ids, known)
            array = labels.in_order_of_neurons(name, array, len(array.axes) - 1, ids)
        table = over_time.numbers(name, array)
        contents[name] = {"table": table.swapaxes(-1, -2) if time_last and name in _OVER_TIME and table.ndim > 1 else table}
    for name in set(_WIRINGS).intersection(in_memory):
        chosen = bool(options.get(f"{name}_columns"))
        contents[name] = wiring.arrays(name, options[name], _network_ids(name, options, network, known), known.ids, chosen)
    return contents


def _learned(name: str, activity: Array, ids: Optional[np.ndarray]) -> Tuple[Array, Optional[np.ndarray]]:
    """Activity in the order of the network, and the ids of its columns. Other labels than those of the network name its neurons anew."""
    axis, size = activity.axes[-1], activity.values.shape[-1]
    own = np.arange(size) if ids is None else ids
    if not axis.is_labelled or size == 1:
        return activity, ids
    if len(own) == size and (ids is not None or labels.neurons(name, axis, own) is not None):
        return labels.in_order_of_neurons(name, activity, len(activity.axes) - 1, own), ids
    assert axis.labels is not None
    if axis.labels.values.dtype.kind in "iuf":
        command.warn(
            f"{name}: its labels {labels.listed(axis.keys)} hold only in this call; later ones know the neurons by their indices, unless "
            "neurons.csv has these labels in a column id")
    return activity, axis.labels.values


def _ids_of(name: str, array: Array, ids: Optional[np.ndarray], known: alignment.Alignment) -> np.ndarray:
    """Those of the neurons on the last axis of an argument. Feed-forward neurons have none."""
    size = array.values.shape[-1]
    if name == "feedforward_rates":
        inputs = data.vector(name, (f"input {number}" for number in range(size))).values
        return inputs if labels.are_among(array.axes[-1].keys, inputs) else np.arange(size)
    return known._replace(ids=ids).unit_ids(size)


def _use_times(name: str, times_s: np.ndarray, options: Dict[str, Any], network: Path) -> None:
    """The times of rates are their ``bin``. Those of other arguments must agree with it, or with the parameters."""
    step_s, bin_s = labels.step(name, times_s), arguments.seconds(options["bin"]) or 0
    if name == "rates" and options["bin"] is None:
        options["bin"] = arguments.time(step_s)
        return
    if name == "stimulus" or not bin_s:
        refusal = f"{name}: has times, but those of this network are not known yet; give its to_numpy()"
        parameters = _parameters(options, network, refusal)
        stimulus_ms = parameters.stim_off.value - parameters.stim_on.value
        bin_s = (stimulus_ms / len(times_s) if name == "stimulus" else parameters.learn_every.value) / 1000
    if not np.isclose(step_s, bin_s, rtol=1e-4, atol=0):
        raise EntrainError(
            f"{name}: its rows are {step_s:g} s apart, but would be used {bin_s:g} s apart; give its times in seconds, or its to_numpy()")


def _align_conditions(arrays: Dict[str, Array], names: Optional[List[Any]]) -> None:
    """Numbered conditions ascend. Named ones get the order of the recording, or else that of the first argument that names them."""
    for name, array in arrays.items():
        axis = array.axes[0]
        if len(array.axes) < 3 or axis.labels is None:
            continue
        labels.require_distinct(name, axis)
        if axis.labels.values.dtype.kind in "iuf":
            arrays[name] = array.taken(np.argsort(axis.labels.values))
        else:
            names = names or axis.keys
            arrays[name] = array.taken(labels.positions(names, axis.keys, f"{name}: lacks the conditions"))


def _parameters(options: Mapping[str, Any], network: Path, refusal: str) -> Record:
    """Those of a network, unless this call changes them."""
    are_open = any(options.get(each) for each in ("set", "embed")) or isinstance(options.get("rates"), (str, os.PathLike))
    if are_open or not (network / "entrain.conf").exists():
        raise EntrainError(refusal)
    (parameters,) = command.run("param", network)
    return parameters


def _network_ids(name: str, options: Mapping[str, Any], network: Path, known: alignment.Alignment) -> Callable[[], Tuple[np.ndarray, int]]:
    """Returns a function that gives the ids of the neurons of a network, and the number of its feed-forward neurons."""

    def ids() -> Tuple[np.ndarray, int]:
        refusal = f"{name}: names neurons by ids, which this network does not have yet; give a matrix, as from to_matrix()"
        parameters = _parameters(options, network, refusal)
        return known.unit_ids(int(parameters.Ncells.value)), int(parameters.LX.value)

    return ids


@contextlib.contextmanager
def _saved(file: Path, content: Mapping[str, np.ndarray]) -> Iterator[None]:
    """Saves arrays for a command. If that fails, the file is restored, because the existing network was made from it."""
    earlier = file.with_name("." + file.name)
    if file.exists():
        if not _was_given(file):
            raise EntrainError(f"{file}: was not written by init(), and is not replaced; move it elsewhere")
        file.replace(earlier)
    try:
        with h5py.File(file, "w") as target:
            target.attrs[_MARK] = 1
            target.update(content)
        yield
    except BaseException:
        file.unlink(missing_ok=True)
        if earlier.exists():
            earlier.replace(file)
        raise
    earlier.unlink(missing_ok=True)


def _was_given(file: Path) -> bool:
    if not h5py.is_hdf5(file):
        return False
    with h5py.File(file, "r") as source:
        return _MARK in source.attrs or list(source) == ["table"]
