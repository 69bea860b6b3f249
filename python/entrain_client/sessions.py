"""Recorded sessions in memory, saved as files that the command reads."""

import os
import re
from dataclasses import replace
from pathlib import Path
from typing import Any, Dict, Iterable, Mapping, Optional, Sequence, Union

import h5py
import numpy as np

from . import binned, data, labels, saved_tables, units as unit_tables
from .errors import EntrainError
from .forms import TIME, Array, Axis, Form, Nwb, Sparse, Table

# A file or folder; spike times (s) of each unit, as a mapping from its number or name, or as a sequence; an array of binned activity, or
# a list with one for each trial; a DataFrame; a DataArray of xarray; a TsGroup or TsdFrame of pynapple; an NWBFile; a SpikeMonitor.
Session = Union[str, "os.PathLike[str]", Mapping[Any, Any], Sequence[Any], Any]


def session_file(session: Session, folder: Path, given: Optional[Mapping[str, Any]] = None, units: Any = None, trials: Any = None) -> Path:
    """The file of a session, which is saved in ``folder`` if it is in memory.

    ``given``: the reading options of the caller, which are None if they are not given. ``units``: a table that describes the units.
    ``trials``: the separate table of trials, if there is one.
    """
    found = None if isinstance(session, (str, os.PathLike)) else _form(session)
    if found is None or isinstance(found, Nwb):
        if units is not None:
            raise EntrainError("units: applies to spike times and arrays in memory; files describe their units themselves")
        return Path(session) if found is None else _nwb_file(found.content, folder / "session.nwb")  # type: ignore[arg-type]
    given, described = given or {}, None if units is None else data.table("units", units)
    if isinstance(found, Table) and _has_rows(found):
        columns = labels.columns("session", found)
        saved_tables.require_seconds("session", columns, given.get("time_unit"))
        return saved_tables.save({**columns, **_for_each_row(columns, described)}, folder / "session.csv")
    with h5py.File(folder / "session.h5", "w") as target:
        if isinstance(found, Array) and binned.is_binned(found, given):
            axis = binned.save(found, target, given, trials)
            _describe_units(axis, axis.labels is not None, described, target)
        else:
            trains = found if isinstance(found, Table) else _listed_trains(found)
            saved_tables.require_seconds("session", trains.columns, given.get("time_unit"))
            _save_trains(trains, target)
            names_units = isinstance(found, Table) or found.stated.meaning != "events" and found.axes[0].labels is not None
            _describe_units(replace(trains.header, labels=data.vector("session", trains.columns)), names_units, described, target)
    return folder / "session.h5"


def _form(session: Any) -> Union[Array, Table, Nwb]:
    """A Series of numbers is a table, and a DataFrame whose columns are times is an array. One with lists of spikes has spike trains."""
    found: Form = data.described("session", session)
    if isinstance(found, Sparse) or isinstance(found, Table) and found.header.role == TIME:
        return data.array("session", found)
    if isinstance(found, Array) and not found.axes:
        raise TypeError(f"session: takes a file, spike times, an array or a table, which this {type(session).__name__} is not")
    if isinstance(found, Array) and len(found.axes) == 1 and found.axes[0].role != TIME and found.is_labelled and not data.is_nested(found):
        return Table({found.name or "value": found}, found.axes[0])
    if isinstance(found, Table) and "spike_times" in found.columns and data.is_nested(found.columns["spike_times"]):
        return _trains_of_rows(found)
    if isinstance(found, Table) and any(isinstance(label, tuple) for label in found.columns) and found.rows is not None:
        raise EntrainError("session: its columns have several levels; move all but that of the units to the index, with stack()")
    return found


def _has_rows(table: Table) -> bool:
    """Whether it has a row for each spike or bin, and not the spike times of a unit under each key."""
    return table.rows is not None or _unit_column(table.columns) is not None and has_time_column(table.columns)


def _unit_column(names: Iterable[Any]) -> Optional[str]:
    return next((name for name in names if re.fullmatch(r"(?i)(spike.?)?(unit|cluster|neuron|cell)s?.?(id)?", str(name))), None)


def has_time_column(names: Iterable[Any]) -> bool:
    """Whether a table has times, or numbers of bins."""
    return any(re.search(r"(?i)time|^(t|bin|frame)(_?(index|id|number|start|cent(er|re)))?$", str(name)) for name in names)


def _for_each_row(columns: Mapping[Any, Array], units: Optional[Table]) -> Mapping[str, Array]:
    """The attributes of units, as columns for a table with a row for each spike or bin."""
    if units is None:
        return {}
    column = _unit_column(columns)
    if column is None:
        raise EntrainError("units: can only be joined to a table with a column unit, and a row for each spike or bin")
    ids, rows = np.unique(saved_tables.stored_column(columns[column]), return_inverse=True)
    renamed = {"id" if name == column else name: values for name, values in units.columns.items()}
    described = unit_tables.joined(replace(units, columns=renamed), ids.tolist())
    if any(len(values) != len(ids) for values in described.values()):
        raise EntrainError(f"units: must have a column id, or a row for each of the {len(ids)} units in the order of their ids")
    return {name: replace(values, axes=(Axis(),)).taken(rows) for name, values in described.items() if name not in ("id", "unit_id")}


def _nwb_file(nwb: Any, file: Path) -> Path:
    """The file from which an NWB object was read, or a new one if the object was changed or made in memory."""
    if nwb.container_source and not nwb.modified:
        return Path(nwb.container_source)
    from pynwb import NWBHDF5IO

    with NWBHDF5IO(str(file), "w") as target:
        if nwb.read_io is None:
            target.write(nwb)
        else:
            target.export(src_io=nwb.read_io, nwbfile=nwb)
    return file


def is_from(session: Session, nwb: Any) -> bool:
    """Whether a session or a table is this NWBFile, a part of it, or the file from which it was read."""
    if isinstance(session, (str, os.PathLike)):
        return bool(nwb.container_source) and Path(session).resolve() == Path(nwb.container_source).resolve()
    found = None if session is None else data.described("session", session)
    return isinstance(found, Nwb) and found.content is nwb or isinstance(found, (Array, Table)) and found.stated.origin is nwb


def _listed_trains(found: Array) -> Table:
    """The spike times of each unit, by its label or its position. A ``Ts`` of pynapple is one unit."""
    if found.stated.meaning == "events":
        return Table({0: found}, stated=found.stated)
    if len(found.axes) == 1 and len(found) > 0 and not data.is_nested(found):
        raise EntrainError("session: is one vector; give the spike times of a single unit as [times]")
    labels.require_distinct("session", found.axes[0])
    for axis in found.axes[1:]:
        axis.require_used("session")
    if data.is_nested(found):
        parts = [data.array("session", each) for each in found.values]
    else:
        parts = [replace(found.taken([row]), axes=(Axis(), Axis())) for row in range(len(found))]
    return Table(dict(zip(found.axes[0].keys or range(len(parts)), parts)), header=found.axes[0])


def _trains_of_rows(table: Table) -> Table:
    """A table with a row for each unit, as NWB has it. Its other columns of single values describe the units."""
    columns = labels.columns("session", table)
    if "obs_intervals" in columns or "is_good_trials" in columns:
        raise EntrainError("session: this table of units says when they were observed; give their NWBFile, and choose with keep_units")
    trains = columns.pop("spike_times")
    ids = next((columns.pop(name) for name in labels.ID_COLUMNS if name in columns), trains.axes[0].labels)
    metadata = {name: column for name, column in columns.items() if not data.is_nested(column)}
    listed = _listed_trains(replace(trains, axes=(Axis("id", ids, metadata),)))
    return replace(listed, stated=table.stated)


def _save_trains(trains: Table, target: h5py.File) -> None:
    """A masked element is no spike."""
    times = []
    for spikes in trains.columns.values():
        if spikes.values.dtype.kind not in "iuf" or not spikes.axes or spikes.values.size > max(spikes.values.shape):
            raise EntrainError(
                "session: must have one array of spike times for each unit; give spikes by trial as a DataFrame with the columns trial, "
                "unit and spike_time")
        if spikes.unit not in ("", "s") or any(axis.role == TIME for axis in spikes.axes):
            raise EntrainError(
                "session: must have only the times of the spikes of each unit; give binned activity as one array or table of all units, "
                "and of a series with a value for each spike only its times")
        times.append(spikes.values.astype(float).reshape(-1) if spikes.mask is None else spikes.values[~spikes.mask].astype(float))
    target["spike_times"] = np.concatenate(times) if times else np.empty(0)
    target["spike_clusters"] = np.repeat(_ids(list(trains.columns)), [len(spikes) for spikes in times])
    observed_s = _observed_s(trains)
    if observed_s is not None:
        target["obs_intervals"] = observed_s


def _observed_s(trains: Table) -> Optional[np.ndarray]:
    """The time support of a group. By default, a ``Ts`` has that from its first spike to its last one, which says nothing."""
    if trains.stated.observed_s is not None:
        return trains.stated.observed_s
    supports = [(each.stated.observed_s, each.values) for each in trains.columns.values() if each.stated.observed_s is not None]
    stated = [own for own, times in supports if len(times) > 1 and own.tolist() != [[times[0], times[-1]]]]
    if stated and not all(np.array_equal(own, stated[0]) for own in stated):
        raise EntrainError("session: its units differ in their time support; restrict them to one, or give the NWBFile")
    return stated[0] if stated else None


def _ids(keys: Sequence[Any]) -> np.ndarray:
    """The ids of units: their keys if these are different integers, and otherwise their indices."""
    return np.arange(len(keys)) if _are_names(keys) else np.fromiter(keys, np.int64)


def _are_names(keys: Sequence[Any]) -> bool:
    return len(set(keys)) < len(keys) or not all(isinstance(key, (int, np.integer)) for key in keys)


def _describe_units(axis: Axis, names_units: bool, units: Optional[Table], target: h5py.File) -> None:
    """Saves the labels of the units, their metadata, and the table of the user. The command computes the rate in the windows."""
    keys = axis.keys
    columns: Dict[Any, Array] = {name: column for name, column in axis.coordinates.items() if name not in ("id", "rate")}
    axis.require_used("session", columns)
    if keys:
        columns = {**({"name": data.vector("session", keys)} if _are_names(keys) else {}), **columns}
    if units is not None:
        columns.update(unit_tables.joined(units, keys) if names_units else unit_tables.in_their_order(units))
    if "spike_times" in target and "id" in columns:  # the spikes refer to the ids that are there
        columns["given_id"] = columns.pop("id")
    if keys and "id" not in columns:
        target["units/id"] = _ids(keys)
    for name, column in columns.items():
        if keys and len(column) != len(keys):
            raise EntrainError(f"units: column {name} has {len(column)} values: must have one for each of the {len(keys)} units")
        target[f"units/{name}"] = saved_tables.stored_column(column)
