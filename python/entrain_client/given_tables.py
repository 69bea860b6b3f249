"""Saves the arrays, matrices and tables that calls take in place of files."""

import contextlib
import numbers
import os
from pathlib import Path
from typing import Any, Callable, Dict, Iterator, Mapping, Optional, Sequence, Tuple, cast

import h5py
import numpy as np

from . import alignment, arguments, command, sessions, signals, units
from .command import EntrainError
from .messages import folder_for_arguments
from .synapses import Synapses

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
    passed, network = {**given, "bin": arguments.time(given.get("bin"))}, network or directory
    in_memory = [name for name in (*_OVER_TIME, "stimulus", *_VECTORS, *_WIRINGS) if not _is_option(name, given.get(name))]
    same_units = not given.get("embed") and given.get("neuron_map") is None
    for name in _NEURONS:
        passed[name] = arguments.rows(name, given.get(name), given.get("rates") if same_units else None, network)
    over_time = [name for name in _OVER_TIME if given.get(name) is not None]
    if over_time and over_time[0] in in_memory:
        passed["time_axis"] = "first"
    contents = {name: _content(name, passed, network) for name in in_memory}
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
    """As ``arguments.perturbation``, with temporary files for a pattern of currents and for a table of perturbations.

    The block holds the results of its commands, as ``command.holding`` does.
    """
    options = arguments.perturbation(given, network)
    pattern, table = options.get("drive_pattern"), options.get("perturbations")
    with folder_for_arguments() as folder, command.holding():
        if not _is_option("drive_pattern", pattern):
            name = "drive" if given.get("drive_pattern") is None else "drive_pattern"
            options["drive_pattern"] = file = Path(folder, f"{name}.npy")
            np.save(file, np.ascontiguousarray(arguments.array(name, pattern), float))
        options["signals"] = signals.saved(options.get("signals"), Path(folder))
        if hasattr(table, "keys"):
            options["perturbations"] = sessions.save_columns(cast(Any, table), Path(folder, "perturbations.csv"))
        yield options


def _is_option(name: str, given: object) -> bool:
    """Whether the command takes a value as it is."""
    several = isinstance(given, (list, tuple)) and name in _OVER_TIME and all(isinstance(each, (str, os.PathLike)) for each in given)
    return given is None or several or isinstance(given, (str, os.PathLike)) or name == "sigma" and isinstance(given, numbers.Real)


def _content(name: str, options: Mapping[str, Any], network: Path) -> Mapping[str, np.ndarray]:
    if name in _WIRINGS:
        return _synapses(name, options[name], lambda: _ids(name, options, network))
    table = arguments.array(name, options[name])
    time_last = name in _OVER_TIME and options.get("time_axis") == "last" and table.ndim > 1  # as in the files that come with it
    return {"table": table.swapaxes(-1, -2) if time_last else table}


def _synapses(name: str, given: Any, ids: Callable[[], Tuple[np.ndarray, int]]) -> Mapping[str, np.ndarray]:
    """The arrays of a file of synapses. ``ids``: returns those of the neurons, and the number of feed-forward neurons."""
    labels = [axis.name for axis in getattr(given, "axes", ())]
    if isinstance(given, Synapses):
        return _matrix(*given._ends(), given.data, given.shape)
    if labels in (["post_id", "pre_id"], ["pre_id", "post_id"]):
        oriented = given if labels[0] == "post_id" else given.T
        weights = arguments.array(name, oriented)
        post, pre = np.nonzero(weights)
        return _by_ids(name, oriented.index[post], oriented.columns[pre], weights[post, pre], *ids())
    if hasattr(given, "tocoo"):
        elements = given.tocoo(copy=True)
        elements.sum_duplicates()
        if elements.dtype == bool:
            elements.eliminate_zeros()
        return _matrix(elements.row, elements.col, None if elements.dtype == bool else arguments.array(name, elements.data), elements.shape)
    names = getattr(getattr(given, "dtype", None), "names", None) or (list(given.keys()) if hasattr(given, "keys") else [])
    if {"post_id", "pre_id", "weight_ms"} <= set(names):
        return _by_ids(name, given["post_id"], given["pre_id"], arguments.array(name, given["weight_ms"]), *ids())
    if any(isinstance(column, str) for column in names):
        return {str(column): _column(given[column]) for column in names}
    weights = arguments.array(name, given)
    if weights.ndim != 2:
        raise EntrainError(f"{name}: has the shape {weights.shape}: must be a matrix, with a row for each postsynaptic neuron")
    post, pre = np.nonzero(weights)
    return _matrix(post, pre, None if np.asarray(given).dtype == bool else weights[post, pre], weights.shape)


def _column(cells: Any) -> np.ndarray:
    """The command refuses cells that are no numbers only in the columns that it reads."""
    try:
        return np.asarray(cells, dtype=float)
    except (TypeError, ValueError):
        return np.array(list(map(str, cells)), h5py.string_dtype())


def _matrix(post: np.ndarray, pre: np.ndarray, weights: Optional[np.ndarray], shape: Sequence[int]) -> Mapping[str, np.ndarray]:
    known = {} if weights is None else {"weight": weights}
    return {"from": pre + 1, "to": post + 1, "shape": np.array(shape), **known}


def _ids(name: str, options: Mapping[str, Any], network: Path) -> Tuple[np.ndarray, int]:
    """The ids of the neurons of a network, and the number of its feed-forward neurons, unless this call changes them."""
    open_ids = any(options.get(each) for each in ("set", "embed")) or isinstance(options.get("rates"), (str, os.PathLike))
    if open_ids or not (network / "entrain.conf").exists():
        raise EntrainError(f"{name}: names neurons by ids, which this network does not have yet; give a matrix, as from to_matrix()")
    (parameters,) = command.run("param", network)
    return alignment.of(network).unit_ids(int(parameters.Ncells.value)), int(parameters.LX.value)


def _by_ids(name: str, post: Any, pre: Any, weights: np.ndarray, ids: np.ndarray, inputs: int) -> Mapping[str, np.ndarray]:
    known = [*ids.tolist(), *(f"input {number}" for number in range(inputs))]
    refusal = f"{name}: the network has no neurons with the ids"
    rows, columns = (np.array(units._positions(each, known, refusal), int) for each in (post, pre))
    return _matrix(rows, columns, weights, (len(ids), len(known) if columns.max(initial=0) >= len(ids) else len(ids)))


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
