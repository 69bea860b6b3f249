"""Saves the signals that calls take in place of files."""

import json
import os
import re
from dataclasses import replace
from pathlib import Path
from typing import Any, Callable, Dict, List, Mapping, NamedTuple, Optional, Tuple

import h5py
import numpy as np

from . import arguments, command, data, labels, saved_tables
from .errors import EntrainError
from .forms import SECONDS, TIME, TRIAL, UNIT, Array, Form, Table, role, words

_ANGLES = ("radians", "degrees")
_KINDS = ("smooth", "held", "intervals", "events")


class Context(NamedTuple):
    """``offset_s``: returns the seconds that are added to the times of an NWBFile. ``trials``: their table, if it is in memory.

    ``time_unit``: that of the times in this table. ``learned``: the kind of each signal of the network that gets new ones.
    """

    offset_s: Callable[[Any], float] = lambda _: 0
    trials: Optional[Table] = None
    time_unit: object = None
    learned: Mapping[str, str] = {}


def saved(given: Any, folder: Path, network: Path) -> Optional[List[str]]:
    """The values of the option ``signals`` for a network, with a file in the folder for each signal that is in memory."""
    return options(given, None, folder, Context(learned=_learned(network) if isinstance(given, Mapping) else {}))["signals"]


def _learned(network: Path) -> Dict[str, str]:
    if not (network / "signals.h5").exists():
        return {}
    with h5py.File(network / "signals.h5", "r") as source:
        readings = json.loads(source["code"][()])["layout"].get("readings") or {}
    return {name: reading["kind"].lower() for name, reading in readings.items()}


def options(given: Any, kinds: Any, folder: Path, context: Context) -> Dict[str, Optional[List[str]]]:
    """The options ``signals`` and ``signal_kind`` of a conversion. The ``kinds`` of the user replace those that the objects state."""
    listed = [f"{name}={kind}" for name, kind in kinds.items()] if isinstance(kinds, Mapping) else command.texts("signal_kind", kinds or ())
    if not isinstance(given, Mapping):
        texts = [] if given is None else command.texts("signals", given)
        sources = [_listed(text, folder / f"signal-{number}", context) for number, text in enumerate(texts, 1)]
        return {"signals": sources or None, "signal_kind": listed or None}
    named = {each.rpartition("=")[0].strip() for text in listed for each in text.split(",")}
    sources = []
    for number, (name, signal) in enumerate(given.items(), 1):
        source, kind = _source(str(name), signal, folder / f"signal-{number}", context)
        sources.append(f"{name}={source}")
        if kind and str(name) not in named:
            listed.append(f"{name}={kind}")
    return {"signals": sources, "signal_kind": listed or None}


def _listed(text: str, stem: Path, context: Context) -> str:
    """A value of the option, ``[NAME=]SOURCE``."""
    name, _, source = text.rpartition("=")
    file = _of_column(f"signals {name or source}", source, stem, context)
    return text if file is None else f"{name or source}={file}"


def _of_column(name: str, source: str, stem: Path, context: Context) -> Optional[str]:
    """The file of the events in a column of the trials that has lists of times; None if the source is anything else."""
    columns = {} if context.trials is None else saved_tables.with_limits(labels.columns("trials", context.trials))
    column = next((each for label, each in columns.items() if source in (label, re.sub(r"\W+", "_", str(label)))), None)
    if column is None or not data.is_nested(column):
        return None
    if "start_time" in columns:
        column = column.taken(np.argsort(columns["start_time"].values, kind="stable"))
    return _of_lists(name, replace(column, name=source), stem, context)


def _of_lists(name: str, column: Array, stem: Path, context: Context) -> str:
    """Lists of times for each trial. Only times that ascend from trial to trial can be on the clock of the session."""
    cells = [data.array(name, cell) for cell in column.cells() if not isinstance(cell, str) or cell]
    unit = ["", *words(column.name)][-1]
    unit_s = SECONDS.get(unit if unit in SECONDS else str(context.time_unit or "s"))
    if unit_s is None or any(len(each.axes) > 1 or each.unit not in ("", "s") for each in cells):
        raise EntrainError(f"{name}: its lists must have the times of events in seconds; give a table with the column time")
    parts = [np.sort(each.numbers(name).astype(float).reshape(-1)) * (1 if each.unit else unit_s) for each in cells]
    times_s = np.concatenate([np.empty(0), *(each[~np.isnan(each)] for each in parts)])
    if (np.diff(times_s) < 0).any():
        raise EntrainError(
            f"{name}: has lists whose times do not ascend from trial to trial; give a table with a row for each event, and the column "
            "time, or the columns trial and time_from_start_time if the times count anew in each trial")
    return str(saved_tables.save({TIME: data.array(name, times_s)}, stem.with_suffix(".csv")))


def _as_learned(name: str, found: Form, learned: str) -> Form:
    """An angle gets the unit that the network has learned. Events cannot replace a series, nor the other way round."""
    stated = found.stated.meaning if isinstance(found, (Array, Table)) else ""
    if learned and stated in _KINDS and (stated == "events") != (learned == "events"):
        raise EntrainError(f"{name}: states the kind {stated}, but the network has learned the kind {learned}; give such a signal")
    if isinstance(found, Table):
        return replace(found, columns={label: _in_unit(name, each, learned) for label, each in found.columns.items()})
    return _in_unit(name, found, learned) if isinstance(found, Array) else found


def _in_unit(name: str, array: Array, unit: str) -> Array:
    if {array.unit, unit} != set(_ANGLES):
        return array
    angles = array.numbers(name).astype(float)
    return replace(array, values=np.deg2rad(angles) if unit == "radians" else np.rad2deg(angles), unit=unit)


def _source(label: str, signal: Any, stem: Path, context: Context) -> Tuple[str, str]:
    """A signal as the command names it, and the kind that it states."""
    name = f"signals {label}"
    has_width = isinstance(signal, tuple) and len(signal) == 2 and not data.is_single(signal[0]) and data.is_single(signal[1])
    signal, width = (signal[0], f"@{arguments.time(signal[1], name)}") if has_width else (signal, "")
    if isinstance(signal, (str, os.PathLike)):
        return _of_column(name, os.fspath(signal), stem, context) or os.fspath(signal), ""
    learned = context.learned.get(label, "")
    found = _as_learned(name, data.read(name, signal), learned)
    if isinstance(found, Array) and not width and _is_ragged(name, found):
        return _of_lists(name, found, stem, context), ""
    if isinstance(found, Table) and (found.rows is None or not width and _has_times(name, found)):
        columns = _columns(name, found, context)
        values = [column for label, column in columns.items() if not role(label) and label != "session"]
        return f"{saved_tables.save(columns, stem.with_suffix('.csv'))}{width}", _kind(name, found, values)
    array = _in_unit(name, data.array(name, found), learned)
    if isinstance(found, Table) and not width:
        raise EntrainError(f"{name}: a table needs its times in a column or an index called time, or start_time and stop_time")
    if not array.axes:
        raise TypeError(f"{name}: takes a column of the trials, a file, a table or an array, not a single value")
    return _of_array(name, array, stem, width, context) + width, _kind(name, array, [array])


def _is_ragged(name: str, found: Array) -> bool:
    """Whether it is a column of a table with lists of different lengths."""
    if not found.name or not data.is_nested(found) or found.axes[0].role == TIME:
        return False
    return len({data.array(name, cell).values.shape for cell in found.values}) > 1


def _has_times(name: str, table: Table) -> bool:
    return any(role(label) == TIME for label in saved_tables.with_limits(labels.columns(name, table)))


def _kind(name: str, found: Form, values: List[Array]) -> str:
    meaning = found.stated.meaning if isinstance(found, (Array, Table)) else ""
    units = {each.unit for each in values}
    if meaning in ("held", "intervals", "events") or units.isdisjoint(_ANGLES):
        return meaning if meaning in _KINDS else ""
    if len(units) > 1:
        raise EntrainError(f"{name}: has angles beside values in another unit; give each of them as a signal of its own")
    return units.pop()


def _columns(name: str, table: Table, context: Context) -> Dict[Any, Array]:
    """Those of a table, with the levels of its index that say when and in which trial. A group of times has a kind for each member."""
    if table.stated.meaning == "events":
        times = [each.values for each in table.columns.values()]
        kinds = np.repeat([f"member {key}" for key in table.columns], list(map(len, times)))
        return {TIME: data.array(name, np.concatenate(times)), "kind": data.array(name, kinds), **_sizes(name, table)}
    columns = saved_tables.with_limits(labels.columns(name, table))
    has_own_times = any(role(label) == TIME for label in saved_tables.with_limits(table.columns))
    for label in set(table.rows.columns() if table.rows else ()) - set(table.columns):
        if not (role(label) == TRIAL or label == "session" or role(label) == TIME and not has_own_times):
            del columns[label]
    if table.rows is not None:
        table.rows.require_used(name, columns)
    if table.rows is not None and TIME in columns and TIME not in table.columns:
        table.rows.times_s(name)
    columns.pop("timeseries", None)  # NWB lists there which series an interval concerns
    for label, column in columns.items():
        if label == "tags" and data.is_nested(column):
            columns[label] = data.vector(name, (" ".join(map(str, tags)) for tags in column.values))
        elif data.is_nested(column):
            raise EntrainError(f"{name}: its column {label} has lists; give a DataFrame with only the times and the values that are inputs")
        if table.stated.origin is not None and label in ("start_time", "stop_time", "timestamp"):
            columns[label] = replace(column, values=column.values + context.offset_s(table.stated.origin))
    return columns


def _sizes(name: str, group: Table) -> Dict[str, Array]:
    """The column with the sizes of the events of a group, if any member has some. The events of the others count once."""
    if not any(each.axes[0].coordinates for each in group.columns.values()):
        return {}
    sizes = [each.axes[0].coordinates.get("size", data.array(name, np.ones(len(each)))) for each in group.columns.values()]
    if any(len(each.axes) != 1 for each in sizes):
        raise EntrainError(f"{name}: a member of the group has several values for each event; give a Tsd with their sizes, or a Ts")
    return {"size": data.array(name, np.concatenate([each.numbers(name) for each in sizes]))}


def _of_array(name: str, array: Array, stem: Path, width: str, context: Context) -> str:
    """Its axes are (time), (time, channels), (trials, time) or (trials, time, channels), unless their names say something else."""
    if len(array.axes) == 1 and array.axes[0].role != TIME:
        return _of_vector(name, array, stem, width, context)
    times_s = array.axes[0].times_s(name) if len(array.axes) == 1 else None
    offset_s = 0 if array.stated.origin is None else context.offset_s(array.stated.origin)
    if times_s is not None and not width and array.values.dtype.kind in "OU" and all(isinstance(cell, str) for cell in array.cells()):
        return str(saved_tables.save({TIME: data.array(name, times_s + offset_s), "kind": array}, stem.with_suffix(".csv")))
    has_trials = len(array.axes) > 2 or any(axis.role == TRIAL for axis in array.axes)
    expected = (TRIAL, TIME, UNIT)[not has_trials:][:len(array.axes)]
    found = labels.roles(name, _with_channels(array), expected)
    array = array.transposed([found.index(each) for each in expected])
    array, times_s = labels.in_order_of_time(name, array, expected.index(TIME))
    rows = array.axes[expected.index(TIME)]
    if times_s is not None and width and not rows.counts_from_zero:
        raise EntrainError(f"{name}: has its own times, so give it without the time between its rows")
    if times_s is None and not rows.counts_from_zero:
        raise EntrainError(f"{name}: its rows {labels.listed(rows.keys)} do not count from 0; give it their times, on an axis called time")
    channels = array.axes[-1] if expected[-1] == UNIT else None
    names = [] if channels is None or not channels.is_labelled or channels.counts_from_zero else list(map(str, channels.keys))
    if has_trials:
        return _of_trials(name, array, None if width else times_s, names, stem, context)
    content = {"d": array.numbers(name).astype(float), **({"columns": data.vector(name, names).values.astype(str)} if names else {})}
    if times_s is not None and not width:
        content["t"] = times_s + offset_s
    np.savez(stem.with_suffix(".npz"), **content)
    return str(stem.with_suffix(".npz"))


def _with_channels(array: Array) -> Array:
    """An axis with any other name than those of time and trials has the channels."""
    axes = (replace(axis, name=UNIT) if axis.name and axis.role not in (TIME, TRIAL) else axis for axis in array.axes)
    return replace(array, axes=tuple(axes))


def _of_vector(name: str, vector: Array, stem: Path, width: str, context: Context) -> str:
    """The times of events, or with a ``width`` the values of bins. The index of a Series must not be one of times."""
    index = vector.axes[0]
    are_times = vector.unit == "s" or TIME in words(vector.name)
    if not index.counts_from_zero and (width or not are_times and index.role not in (TRIAL, UNIT)):
        raise EntrainError(
            f"{name}: its index {labels.listed(index.keys)} does not say what it is; if it has times, call it time with rename_axis(), and "
            "otherwise give its to_numpy()")
    if not width and vector.unit not in ("", "s") or width and vector.stated.meaning == "events":
        raise EntrainError(f"{name}: give the times of events alone, and values with their times or with the time between them")
    if are_times and not width:
        vector = replace(vector, axes=(replace(index, labels=None),))
        return str(saved_tables.save({vector.name if vector.name.startswith("time_") else TIME: vector}, stem.with_suffix(".csv")))
    if index.role == TRIAL and len(set(index.keys)) == len(vector):
        vector = _in_order_of_trials(name, vector, context)
    np.save(stem.with_suffix(".npy"), vector.numbers(name).astype(float))
    return str(stem.with_suffix(".npy"))


def _in_order_of_trials(name: str, array: Array, context: Context) -> Array:
    """Labelled trials are joined to their table. Ascending numbers that it does not have only count its rows."""
    trials = array.axes[0]
    order = labels.order_of_trials(name, trials, context.trials) if trials.is_labelled else None
    if order is not None:
        return array.taken(order)
    if labels.is_shuffled(trials) or len(array) > 1 and any(isinstance(label, str) for label in trials.keys):
        raise EntrainError(
            f"{name}: its trials have the order {labels.listed(trials.keys)}; give a DataFrame of trials with these in a column trial, or "
            "the signal without these labels, in the order of the trials")
    return array


def _of_trials(name: str, array: Array, times_s: Optional[np.ndarray], channels: List[str], stem: Path, context: Context) -> str:
    """With times, it becomes a table, whose trials the command finds by their labels. Without, it has the bins of each window."""
    trials, rows = array.axes[:2]
    if times_s is None or rows.counts_from_zero:
        values = _in_order_of_trials(name, array, context).numbers(name).astype(float)
        np.savez(stem.with_suffix(".npz"), d=values, **({"columns": data.vector(name, channels).values.astype(str)} if channels else {}))
        return str(stem.with_suffix(".npz"))
    if trials.labels is None:
        raise EntrainError(f"{name}: has times, so its trials need labels, as in the column trial of the table of trials")
    values = array.numbers(name).astype(float).reshape(len(array) * len(times_s), -1)
    columns = {
        TRIAL: np.repeat(trials.labels.values, len(times_s)),
        rows.name if rows.name.startswith("time_from_") else TIME: np.tile(times_s, len(array)),
        **dict(zip(channels or map(str, range(1, 1 + values.shape[1])), values.T))}
    return str(saved_tables.save(data.table(name, columns).columns, stem.with_suffix(".csv")))
