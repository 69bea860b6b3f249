"""Turns matrices and tables of synapses into the arrays of a file that the command reads."""

from typing import Any, Callable, Dict, Mapping, Optional, Sequence, Tuple

import numpy as np

from . import data, labels, over_time, saved_tables
from .errors import EntrainError
from .forms import UNIT, Array, Axis, Sparse, Table, end, words

# Tells the command that the axes of a matrix were stated, and not assumed.
_ORIENTED = {"oriented": np.ones((), int)}

# Returns the ids of the neurons, and the number of feed-forward neurons.
Ids = Callable[[], Tuple[np.ndarray, int]]


def arrays(name: str, given: Any, ids: Ids, known: Optional[np.ndarray], chosen: bool) -> Mapping[str, np.ndarray]:
    """``ids`` is called only if the synapses need them. ``known``: the ids, if they are known without asking the command.

    ``chosen``: whether an option says which columns of a table are read.
    """
    found = data.described(name, given)
    if isinstance(found, Sparse):
        weights = None if found.values.dtype == bool else found.values
        return {**_matrix(found.rows, found.columns, weights, found.shape), **(_ORIENTED if found.oriented else {})}
    is_series = isinstance(found, Array) and len(found.axes) == 1 and bool(found.axes[0].coordinates)
    if not (is_series or isinstance(found, Table) and _is_list(found)):
        return _of_matrix(name, data.array(name, found), ids, known)
    columns = _columns(name, saved_tables.columns_of(name, found))
    if chosen or set(columns) != {"post_id", "pre_id", "weight_ms"}:
        return columns
    # Synapses.to_pandas makes this table. It has the ids of hidden neurons, which are in no file.
    return {**_by_ids(name, columns["post_id"], columns["pre_id"], columns["weight_ms"], *ids()), **_ORIENTED}


def _is_list(table: Table) -> bool:
    """Whether it has a row for each synapse. The columns of a matrix are neurons, which its rows are, too."""
    if table.rows is None or table.rows.coordinates:
        return True
    has_names = any(isinstance(label, str) for label in table.columns)
    has_end = any(end(label) for label in table.columns) and not end(table.header.name)
    return has_names and (has_end or not table.rows.is_labelled)


def _columns(name: str, columns: Mapping[Any, Array]) -> Mapping[str, np.ndarray]:
    """All columns are handed on, so that the command accounts for each. A delay with a unit is given in ms."""
    stored = {}
    for label, column in columns.items():
        values = saved_tables.stored_column(column)
        if column.unit == "s" and "delay" in words(label):
            label, values = "delay_ms", 1000 * values
        elif column.unit:
            values = over_time.numbers(name, column)
        stored[str(label)] = values.astype(float) if values.dtype == bool else values
    return stored


def _of_matrix(name: str, matrix: Array, ids: Ids, known: Optional[np.ndarray]) -> Mapping[str, np.ndarray]:
    if len(matrix.axes) != 2:
        raise EntrainError(f"{name}: has the shape {matrix.values.shape}: must be a matrix, with a row for each postsynaptic neuron")
    for axis in matrix.axes:
        axis.require_used(name)
    ends = [end(axis.name) for axis in matrix.axes]
    if ends[0] == ends[1] and (ends[0] or any(axis.name and axis.role != UNIT for axis in matrix.axes)):
        raise EntrainError(f"{name}: its axes are called {' and '.join(repr(axis.name) for axis in matrix.axes)}; call them post and pre")
    matrix = matrix.transposed((1, 0)) if ends[0] == "pre" or ends[1] == "post" else matrix
    return {**_elements(name, matrix, any(ends), ids, known), **(_ORIENTED if any(ends) else {})}


def _elements(name: str, matrix: Array, named: bool, ids: Ids, known: Optional[np.ndarray]) -> Mapping[str, np.ndarray]:
    """``named``: whether the axes are called like the columns of a table, as by ``pivot``, which leaves out neurons without synapses."""
    values = over_time.numbers(name, matrix)
    # A mask leaves out synapses, and so does the NaN with which pivot fills a table.
    absent = np.isnan(values) if named else np.zeros(values.shape, bool) if matrix.mask is None else matrix.mask
    post, pre = np.nonzero((values != 0) & ~absent)
    weights = None if matrix.values.dtype == bool else values[post, pre]
    if not matrix.is_labelled:
        return _matrix(post, pre, weights, values.shape)
    keys = [_keys(name, axis, size) for axis, size in zip(matrix.axes, values.shape)]
    by_ids = any(axis.name.endswith("_id") or axis.name in labels.ID_COLUMNS for axis in matrix.axes)
    first = None if by_ids else _first_number(name, keys, named, known)
    if first is None:
        return _by_ids(name, keys[0][post], keys[1][pre], weights, *ids())
    rows, columns = (each.astype(int)[chosen] - first for each, chosen in zip(keys, (post, pre)))
    found = _matrix(rows, columns, weights, values.shape)
    if not named:
        return found
    if not (rows == columns).any():
        return {label: each for label, each in found.items() if label != "shape"}
    # Only a matrix may have a diagonal, and it must have the size of the network.
    is_complete = all(labels.are_among(range(first, first + max(values.shape)), each) for each in keys)
    size = len(values) if is_complete else len(ids()[0])
    return _matrix(rows, columns, weights, (size, max(size, 1 + columns.max())))


def _keys(name: str, axis: Axis, size: int) -> np.ndarray:
    labels.require_distinct(name, axis)
    return np.arange(size) if axis.labels is None else axis.labels.values


def _first_number(name: str, keys: Sequence[np.ndarray], named: bool, ids: Optional[np.ndarray]) -> Optional[int]:
    """Whether the labels of a matrix count its neurons from 0 or from 1; None if they are ids.

    ``named``: whether the axes are called like the columns of a table, in which neurons count from 1.
    """
    used = set(map(labels.key, keys[0])) | set(map(labels.key, keys[1]))
    are_ids = ids is not None and labels.are_among(used, ids)
    if not all(label.isdecimal() for label in used):
        return None
    first, last = min(1, *map(int, used)), max(map(int, used))
    if not (last - first < len(ids) if ids is not None and named else named or last - first + 1 == len(used)):
        return None
    if ids is not None and are_ids and any(labels.key(ids[int(label) - first]) != label for label in used):
        raise EntrainError(
            f"{name}: its labels may be the ids of the neurons, or their numbers; label it with the ids, on axes called post_id and pre_id")
    return first


def _matrix(post: np.ndarray, pre: np.ndarray, weights: Optional[np.ndarray], shape: Sequence[int]) -> Dict[str, np.ndarray]:
    known = {} if weights is None else {"weight": weights}
    return {"from": pre + 1, "to": post + 1, "shape": np.fromiter(shape, int), **known}


def _by_ids(name: str, post: Any, pre: Any, weights: Optional[np.ndarray], ids: np.ndarray, inputs: int) -> Mapping[str, np.ndarray]:
    known = [*ids.tolist(), *(f"input {number}" for number in range(inputs))]
    refusal = f"{name}: the network has no neurons with the ids"
    rows, columns = (np.fromiter(labels.positions(each, known, refusal), int) for each in (post, pre))
    return _matrix(rows, columns, weights, (len(ids), len(known) if columns.max(initial=0) >= len(ids) else len(ids)))
