"""Saves binned activity in memory with what it states: its axes, its times, its trials and the kind of its values."""

import os
from pathlib import Path
from typing import Any, Dict, List, Mapping, Optional, Tuple

import h5py
import numpy as np

from . import arguments, data, labels, saved_tables
from .errors import EntrainError
from .forms import TIME, TRIAL, UNIT, Array, Axis, Table, role, words
from .tables import read_table

# The options that only binned activity has.
_OF_BINS = ("source_bin", "values", "axes")


def is_binned(found: Array, given: Mapping[str, Any]) -> bool:
    """Whether an array or a list has binned activity, and not the spike times of each unit. ``given``: the reading options."""
    if found.unit == "s":
        return False
    if any(given.get(name) for name in _OF_BINS) or any(axis.role == TIME for axis in found.axes) or _matrices(found):
        return True
    if len(found.axes) < 2 or found.values.dtype == object:
        return False
    return len(found.axes) > 2 or found.values.dtype == bool or bool((np.diff(found.numbers("session").astype(float), axis=1) < 0).any())


def _matrices(found: Array) -> List[Array]:
    """The matrix of each trial, if it lists such. Spike times may come as single rows or columns, and nested lists are one array."""
    if not data.is_nested(found) or any(isinstance(each, (list, tuple)) for each in found.values):
        return []
    parts = [data.array("session", each) for each in found.values]
    return parts if all(len(each.axes) == 2 for each in parts) and any(min(each.values.shape) > 1 for each in parts) else []


def save(found: Array, target: h5py.File, given: Mapping[str, Any], trials: Any) -> Axis:
    """Returns the axis of the units. ``trials``: the separate table of them, or None."""
    parts = _matrices(found)
    if parts:
        return _save_matrices(parts, target, given, trials)
    array = data.array("session", found)
    if len(array.axes) == 1:
        raise EntrainError(
            "session: is one series of values; give the bins of a single unit as a table with the columns unit, time and count, and a Tsd "
            "with the unit of each spike as its to_tsgroup()")
    order = _roles(array, given)
    for axis in (axis for axis, each in zip(array.axes, order) if each not in (TRIAL, UNIT)):
        axis.require_used("session")
    if TRIAL in order:
        array = _in_order_of_trials(array, order.index(TRIAL), trials)
        _require_in_table(array.axes[order.index(TRIAL)], trials)
        _require_documented_axes(array, given, trials)
        for name, column in _trial_columns(array.axes[order.index(TRIAL)]).items() if trials is None else ():
            target[f"trials/{name}"] = saved_tables.stored_column(column)
    array, has_times = _save_times(array, order.index(TIME), target, given) if TIME in order else (array, False)
    if len(order) == 2 and not has_times and not any(given.get(name) for name in (*_OF_BINS, "sampling_rate")):
        raise EntrainError(
            "session: source_bin: must be given if the array is binned activity; if its rows are unsorted spike times, pass list(array)")
    values = array.numbers("session").astype(float)
    target["activity"] = values
    of_pynapple = array.stated.observed_s is not None
    are_counts = bool(np.all(np.nan_to_num(values) % 1 == 0)) if of_pynapple else array.values.dtype.kind in "biu"
    _state(target["activity"], given, order, array.unit or ("counts" if are_counts else ""))
    return array.axes[order.index(UNIT)] if UNIT in order else Axis()


def _roles(array: Array, given: Mapping[str, Any]) -> List[str]:
    """What each axis counts: as it is called, or as the option ``axes`` says, or as this package documents it."""
    if not given.get("axes"):
        of_one_unit = len(array.axes) == 2 and any(axis.role == TRIAL for axis in array.axes)
        return labels.roles("session", array, (TRIAL, TIME) if of_one_unit else (TRIAL, TIME, UNIT))
    order = [role(name) for name in str(given["axes"]).split(",")]
    if len(order) != len(array.axes) or any(axis.role not in ("", each) for axis, each in zip(array.axes, order)):
        found = ", ".join(axis.role or "unnamed" for axis in array.axes)
        raise EntrainError(f"axes={given['axes']!r}: must have a name for each axis of the session, and not contradict its own: ({found})")
    return order


def _state(activity: h5py.Dataset, given: Mapping[str, Any], axes: List[str], unit: str) -> None:
    """Attaches the order of the axes and the kind of the values, unless the caller says them."""
    if not given.get("axes"):
        activity.attrs["axes"] = ",".join(axes)
    if unit == "Hz" or unit and not given.get("values"):
        activity.attrs["unit"] = unit


def _save_matrices(parts: List[Array], target: h5py.File, given: Mapping[str, Any], trials: Any) -> Axis:
    """Matrices stay a list, as in a MATLAB file; of its axes, only that of the trials is documented."""
    if any(part.is_labelled or part.unit != parts[0].unit or any(axis.name for axis in part.axes) for part in parts):
        raise EntrainError(
            "session: the matrices of its trials have labels, or differ in their unit; join them in one object with the axes trial and "
            "time, as concat of pandas or xarray does, or give plain arrays")
    _require_unsorted(saved_tables.trials_in_memory(trials))
    stored = [target.create_dataset(f"#refs#/{i}", data=part.numbers("session").astype(float)).ref for i, part in enumerate(parts)]
    unit = parts[0].unit or ("counts" if all(part.values.dtype.kind in "biu" for part in parts) else "")
    _state(target.create_dataset("activity", data=stored, dtype=h5py.ref_dtype), given, [TRIAL, "", ""], unit)
    return Axis()


def _save_times(array: Array, axis: int, target: h5py.File, given: Mapping[str, Any]) -> Tuple[Array, bool]:
    """Returns the array in the order of time, and whether it has times. Those of pynapple are the centres of its bins."""
    array, times_s = labels.in_order_of_time("session", array, axis)
    rows = array.axes[axis]
    if times_s is None or rows.labels is None:
        if not rows.counts_from_zero:
            raise EntrainError(f"session: its bins {labels.listed(rows.keys)} do not count from 0; label them with their times")
        return array, False
    saved_tables.require_seconds("session", {TIME: rows.labels}, given.get("time_unit"))
    centred = array.stated.observed_s is not None or not {"center", "centre"}.isdisjoint(words(rows.name))
    target["bin_centers" if centred else TIME] = times_s
    if array.stated.observed_s is not None:
        target["start"], target["end"] = array.stated.observed_s.T
    return array, True


def _trial_columns(axis: Axis) -> Dict[str, Array]:
    return {**({} if axis.labels is None else {axis.name if axis.name.endswith("_id") else TRIAL: axis.labels}), **axis.coordinates}


def _in_order_of_trials(array: Array, axis: int, trials: Any) -> Array:
    """Labelled trials are joined to the rows of the table by its column of ids or by its index. Others have its order."""
    own, table = array.axes[axis], saved_tables.trials_in_memory(trials)
    order = labels.order_of_trials("session", own, table)
    if order is not None:
        return array.taken(order, axis)
    if trials is not None and labels.is_shuffled(own):
        raise EntrainError(
            f"session: its trials have the order {labels.listed(own.keys)}; give a DataFrame of trials with these in a column trial")
    _require_unsorted(table)
    return array


def _require_in_table(axis: Axis, trials: Any) -> None:
    """A separate table takes the place of the coordinates of the trials, so it must say the same."""
    table = saved_tables.trials_in_memory(trials)
    known = {} if table is None else labels.columns("trials", table)
    for name in axis.binding if trials is not None else ():
        if name not in known or list(map(labels.key, known[name].cells())) != list(map(labels.key, axis.coordinates[name].cells())):
            raise EntrainError(
                f"session: its coordinate {name} is not a column of trials with the same values; give a DataFrame of trials that has it, "
                f"or the session with drop_vars({name!r})")


def _require_unsorted(table: Optional[Table]) -> None:
    for index in filter(labels.is_shuffled, [] if table is None else [column.axes[0] for column in table.columns.values() if column.axes]):
        raise EntrainError(
            f"trials: its rows have the order {labels.listed(index.keys)}, but the session does not name its trials; give its sort_index() "
            "if the session has them in ascending order, or its reset_index(drop=True) if it has the order of the table")


def _require_documented_axes(array: Array, given: Mapping[str, Any], trials: Any) -> None:
    """Asks about an array (trials, time, units) if the longest trial has as many bins as it has units, and not as it has times."""
    bin_s = arguments.seconds(given.get("source_bin"))
    if given.get("axes") or not bin_s or [axis.role for axis in array.axes] not in (["", "", ""], [TRIAL, "", ""]):
        return
    longest_s = _longest_s(trials, given)
    _, rows, columns = array.values.shape
    if longest_s is not None and abs(columns - longest_s / bin_s) <= 1 < abs(rows - longest_s / bin_s):
        raise EntrainError(
            f"session: has the shape {array.values.shape}, and the trials last {longest_s / bin_s:.0f} bins; give axes='trial,unit,time' "
            f"if it has {rows} units, or axes='trial,time,unit' if it has {columns}")


def _longest_s(trials: Any, given: Mapping[str, Any]) -> Optional[float]:
    """The duration of the longest trial; None unless a table in memory or a CSV file has it in seconds."""
    if isinstance(trials, (str, os.PathLike)):
        trials = _csv(Path(trials))
    columns = {} if trials is None else saved_tables.with_limits(saved_tables.columns_of("trials", trials))
    limits = [columns[name] for name in ("start_time", "stop_time") if name in columns and columns[name].values.dtype.kind in "iuf"]
    if len(limits) < 2 or (given.get("event_time_unit") or given.get("time_unit")) not in (None, "s"):
        return None
    return float(np.nanmax(limits[1].numbers("trials") - limits[0].numbers("trials"), initial=0))


def _csv(file: Path) -> Any:
    try:
        return read_table(file) if file.suffix == ".csv" else None
    except (OSError, ValueError, IndexError):  # the command reads more forms, and says what is wrong with the others
        return None
