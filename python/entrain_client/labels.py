"""Brings axes and rows into the order that their names and labels state."""

from typing import Any, Dict, Iterable, List, Optional, Sequence, Tuple

import numpy as np

from .errors import EntrainError
from .forms import TIME, TRIAL, Array, Axis, Table
from .record import ROW

ID_COLUMNS = ("unit_id", "id", "cluster_id", "unit")
_MAX_NAMED = 5
# How far a time may lie from its place on an even grid, as a share of a step.
_TOLERANCE = 0.01


def key(label: Any) -> str:
    """The same for 7, 7.0 and "7"."""
    return str(int(label) if isinstance(label, (float, np.floating)) and float(label).is_integer() else label)


def are_among(wanted: Iterable[Any], known: Iterable[Any]) -> bool:
    return set(map(key, wanted)) <= set(map(key, known))


def listed(labels: Iterable[Any]) -> str:
    keys = [key(label) for label in labels]
    return ", ".join(keys[:_MAX_NAMED]) + (", ..." if len(keys) > _MAX_NAMED else "")


def positions(wanted: Iterable[Any], known: Iterable[Any], message: str) -> List[int]:
    """Where some labels are among others. ``message``: begins the refusal of those that are not."""
    position = {key(label): index for index, label in enumerate(known)}
    keys = [key(label) for label in wanted]
    missing = [each for each in keys if each not in position]
    if missing:
        raise EntrainError(f"{message} {listed(missing)}")
    return [position[each] for each in keys]


def require_distinct(name: str, axis: Axis) -> None:
    if len(set(map(key, axis.keys))) < len(axis.keys):
        raise EntrainError(f"{name}: its axis with the labels {listed(axis.keys)} has one of them twice")


def is_shuffled(axis: Axis) -> bool:
    """Whether its labels are numbers that do not ascend, as after a table was sorted. Tables that were put together count anew."""
    if axis.labels is None or axis.labels.values.dtype.kind not in "iuf":
        return False
    numbers = axis.labels.values
    return bool((numbers[1:] < numbers[:-1]).any()) and len(np.unique(numbers)) == len(numbers)


def roles(name: str, array: Array, expected: Sequence[str]) -> List[str]:
    """What each axis counts. Those that do not say it have the last of the remaining ``expected`` roles, in their order."""
    stated = [axis.role for axis in array.axes]
    named = [each for each in stated if each]
    if len(stated) > len(expected) or len(set(named)) < len(named) or not set(named) <= set(expected):
        found = ", ".join(axis.name or axis.role or "unnamed" for axis in array.axes)
        raise EntrainError(f"{name}: has the axes ({found}): must have at most ({', '.join(expected)}); rename or average the others")
    remaining = [each for each in expected if each not in named]
    unnamed = iter(remaining[len(remaining) - stated.count(""):])
    return [each or next(unnamed) for each in stated]


def in_order_of_time(name: str, array: Array, axis: int) -> Tuple[Array, Optional[np.ndarray]]:
    """The array with ascending labels on its axis of time, and these in seconds if they are times."""
    if array.axes[axis].is_labelled:
        require_distinct(name, array.axes[axis])
        stated = array.axes[axis].labels
        if stated is not None and stated.values.dtype.kind in "iuf":
            array = array.taken(np.argsort(stated.values), axis)
    return array, array.axes[axis].times_s(name)


def step(name: str, labels: np.ndarray) -> float:
    """The distance between ascending times or numbers of rows, which must be even."""
    found = float(labels[-1] - labels[0]) / (len(labels) - 1)
    if not np.abs(labels - labels[0] - found * np.arange(len(labels))).max() <= _TOLERANCE * found:
        raise EntrainError(f"{name}: the labels of its {TIME}, {listed(labels)}, are not evenly spaced; give a row for each step")
    return float(f"{found:.6g}")


def neurons(name: str, axis: Axis, ids: np.ndarray) -> Optional[np.ndarray]:
    """The index of the neuron that each label means; None if the labels are neither its ``ids``, nor its numbers from 0 or 1."""
    require_distinct(name, axis)
    numbers = np.arange(len(ids))
    is_id = axis.name in ID_COLUMNS or axis.name.endswith("_id")
    meanings = [ids] if is_id else [numbers] if axis.name == ROW else [ids, numbers, numbers + 1]
    readings = {tuple(positions(axis.keys, known, name)) for known in meanings if are_among(axis.keys, known)}
    if len(readings) > 1:
        raise EntrainError(
            f"{name}: the labels {listed(axis.keys)} may be ids, or may count the neurons from 0 or from 1; label it with the ids, on an "
            "axis called unit_id")
    return np.fromiter(readings.pop(), int) if readings else None


def in_order_of_neurons(name: str, array: Array, axis: int, ids: np.ndarray) -> Array:
    """The array with the neurons of an axis in the order of the network. ``ids``: one for each position of that axis."""
    if not array.axes[axis].is_labelled or array.values.shape[axis] == 1:
        return array
    found = neurons(name, array.axes[axis], ids)
    if found is None:
        raise EntrainError(
            f"{name}: its labels {listed(array.axes[axis].keys)} are not those of the neurons, {listed(ids)}; give these, or its "
            "to_numpy() if it has the order of the network")
    return array.taken(np.argsort(found), axis)


def order_of_trials(name: str, axis: Axis, trials: Optional[Table]) -> Optional[List[int]]:
    """The position on the axis for each row of the table, by its column of ids or by its index; None if these are not the labels."""
    if axis.labels is None or trials is None:
        return None
    require_distinct(name, axis)
    known = columns("trials", trials)
    ids = next((known[each] for each in (axis.name, TRIAL, "trial_id", "id") if each in known), trials.rows.labels if trials.rows else None)
    if ids is None or len(ids) != len(axis.keys) or not are_among(axis.keys, ids.cells()):
        return None
    return positions(ids.cells(), axis.keys, name)


def columns(name: str, table: Table) -> Dict[Any, Array]:
    """The columns of a table, after those that its index states. The Series of a mapping are aligned by their labels."""
    if table.rows is not None:
        return {**table.rows.columns(), **table.columns}
    found = dict(table.columns)
    if any(len(column.axes) != 1 for column in found.values()):
        raise EntrainError(f"{name}: each column must be a list or a vector, with a value for each row")
    if len({len(column) for column in found.values()}) > 1:
        lengths = ", ".join(f"{label} ({len(column)})" for label, column in found.items())
        raise EntrainError(f"{name}: all columns must be equally long; they are {lengths}")
    indexed = {label: column.axes[0].keys for label, column in found.items() if column.axes[0].labels is not None}
    first: List[Any] = next(iter(indexed.values()), [])
    for label, keys in indexed.items():
        if keys != first:
            if len(indexed) < len(found) or len(set(keys)) < len(keys) or set(keys) != set(first):
                raise EntrainError(f"{name}: its columns differ in their index; join them in one DataFrame, or give their to_numpy()")
            found[label] = found[label].taken(positions(first, keys, name))
    return found
