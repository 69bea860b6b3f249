"""Recorded sessions in memory, saved as files that the command reads."""

import csv
import os
import re
import sys
from pathlib import Path
from typing import Any, Iterable, List, Mapping, Optional, Sequence, Union, cast

import h5py
import numpy as np

from . import arguments
from .command import EntrainError
from .units import joined

# A file or folder; spike times (s) of each unit, as a mapping from its number or name, or as a sequence; an array of binned activity, or
# a list with one for each trial; a DataFrame; a TsGroup or TsdFrame of pynapple; an NWBFile.
Session = Union[str, "os.PathLike[str]", Mapping[Any, Any], Sequence[Any], Any]

# A file; or a table with a row for each trial: a mapping of columns, a DataFrame, or an IntervalSet of pynapple.
Trials = Union[str, "os.PathLike[str]", Mapping[str, Any], Any]

_PYNAPPLE_NAMES = {"start": "start_time", "end": "stop_time"}

# The options that only binned activity has.
_OF_BINS = ("source_bin", "values", "axes")


def session_file(
        session: Session, folder: Path, given: Optional[Mapping[str, object]] = None, units: Optional[Mapping[str, Any]] = None) -> Path:
    """The file of a session, which is saved in ``folder`` if it is in memory.

    ``given``: the reading options of the caller, which are None if they are not given. ``units``: columns that describe the units.
    """
    file = folder / "session.h5"
    given = given or {}
    keys = None  # lists and arrays do not name their units
    if _is_grouped_series(session):
        series = cast(Any, session)
        session = series.to_frame(series.name or "value")
    if isinstance(session, (str, os.PathLike)):
        file = Path(session)
    elif hasattr(session, "session_start_time"):
        file = _nwb_file(session, folder / "session.nwb")
    elif hasattr(session, "to_csv") and getattr(session, "ndim", 0) == 2:
        return _save_table(session, _for_each_spike(session, units), folder / "session.csv")
    elif isinstance(session, Mapping) and _unit_column(session) and has_time_column(session):
        return save_columns({**session, **_for_each_spike(session, units)}, folder / "session.csv")
    elif hasattr(session, "time_support") and hasattr(session, "d"):
        _save_frame(session, file)
        keys = list(getattr(session, "columns", ())) or None
        _state_meaning(file, "d", given, counts=bool(np.all(np.nan_to_num(session.d) % 1 == 0)))
    elif not hasattr(session, "items") and (any(given.get(name) for name in _OF_BINS) or _has_matrices(session) or _is_binned(session)):
        _save_array(session, file, given)
    else:
        trains = _spike_trains(session)
        keys = list(trains) if hasattr(session, "items") else None
        _save_units(trains, file)
        if hasattr(session, "time_support"):
            with h5py.File(file, "a") as target:
                target["obs_intervals"] = np.column_stack([session.time_support.start, session.time_support.end])
    if file != folder / "session.h5":
        if units is not None:
            raise EntrainError("units: applies to spike times and arrays in memory; files describe their units themselves")
        return file
    columns = {} if units is None else dict(units.items()) if keys is None else joined(units, keys)
    _describe_units({**_metadata(session), **columns}, file)
    return file


def _is_grouped_series(session: Any) -> bool:
    """Whether it is a Series of numbers with several levels in its index, as ``groupby`` returns it."""
    return hasattr(session, "to_frame") and getattr(getattr(session, "index", None), "nlevels", 1) > 1 and session.dtype != object


def _spike_trains(session: Any) -> Mapping[Any, Any]:
    """The spike times of each unit, by its key or its position. A ``Ts`` of pynapple is one unit."""
    if hasattr(session, "items"):
        return dict(session.items())
    return {0: session} if hasattr(session, "time_support") else dict(enumerate(session))


def _unit_column(table: Any) -> Optional[str]:
    return next((name for name in table.keys() if re.fullmatch(r"(?i)(spike.?)?(unit|cluster|neuron|cell)s?.?(id)?", str(name))), None)


def has_time_column(names: Iterable[Any]) -> bool:
    """Whether a table has times, or numbers of bins."""
    return any(re.search(r"(?i)time|^(t|bin|frame)(_?(index|id|number|start|cent(er|re)))?$", str(name)) for name in names)


def _for_each_spike(table: Any, units: Optional[Mapping[str, Any]]) -> Mapping[str, Any]:
    """The attributes of units, as columns for a table with a row for each spike."""
    if units is None:
        return {}
    column = _unit_column(table)
    if column is None:
        raise EntrainError("units: can only be joined to a table with a column unit, and a row for each spike or bin")
    ids, rows = np.unique(np.asarray(table[column]), return_inverse=True)
    described = joined({"id" if name == column else name: values for name, values in units.items()}, ids.tolist())
    if any(len(values) != len(ids) for values in described.values()):
        raise EntrainError(f"units: must have a column id, or a row for each of the {len(ids)} units in the order of their ids")
    return {name: _column(values)[rows] for name, values in described.items() if name not in ("id", "unit_id")}


def _has_matrices(session: Any) -> bool:
    """Whether it lists a matrix of numbers for each trial. Spike times may come as single rows or columns."""
    is_list = isinstance(session, (list, tuple)) or isinstance(session, np.ndarray) and session.dtype == object and session.ndim == 1
    return is_list and all(getattr(each, "ndim", 0) == 2 for each in session) and any(min(each.shape) > 1 for each in session)


def _save_array(session: Any, file: Path, given: Mapping[str, object]) -> None:
    """Saves binned activity. Matrices stay a list, as in a MATLAB file; of its axes, only that of the trials is documented."""
    is_list = _has_matrices(session)
    if not is_list and np.ndim(session) == 2 and not any(given.get(name) for name in (*_OF_BINS, "sampling_rate")):
        raise EntrainError(
            "session: source_bin: must be given if the array is binned activity; if its rows are unsorted spike times, pass list(array)")
    with h5py.File(file, "w") as target:
        if is_list:
            trials = [target.create_dataset(f"#refs#/{i}", data=np.asarray(matrix, dtype=float)).ref for i, matrix in enumerate(session)]
            target.create_dataset("activity", data=trials, dtype=h5py.ref_dtype)
        else:
            target["activity"] = np.asarray(session, dtype=float)
    counts = all(np.asarray(part).dtype.kind in "biu" for part in session)
    _state_meaning(file, "activity", given, counts, "trial,," if is_list else None)


def _state_meaning(file: Path, name: str, given: Mapping[str, object], counts: bool, axes: Optional[str] = None) -> None:
    """Attaches to an array the order of axes that this package documents, and whether it has counts, unless the caller says it."""
    with h5py.File(file, "a") as target:
        if not given.get("axes"):
            target[name].attrs["axes"] = axes or ("time,unit" if target[name].ndim == 2 else "trial,time,unit")
        if counts and not given.get("values"):
            target[name].attrs["unit"] = "counts"


def _is_binned(session: Any) -> bool:
    """Whether it is an array, but not one with a row of ascending spike times for each unit."""
    if not isinstance(session, np.ndarray) or session.dtype == object or session.ndim < 2:
        return False
    return session.ndim > 2 or session.dtype == bool or bool((np.diff(session.astype(float), axis=1) < 0).any())


def trials_file(trials: Trials, folder: Path) -> str:
    """The file of a table of trials, which is saved in ``folder`` if it is in memory."""
    if isinstance(trials, (str, os.PathLike)):
        return os.fspath(trials)
    table = trials.as_dataframe() if hasattr(trials, "as_dataframe") else trials
    renamed = {name: other for name, other in _PYNAPPLE_NAMES.items() if other not in table.keys()}
    return str(save_columns({renamed.get(name, name): table[name] for name in table.keys()}, folder / "trials.csv"))


def stimulations_file(stimulations: Trials, folder: Path) -> str:
    """The file of a table of stimulations, which is saved in ``folder`` if it is in memory. There, times may be numbers of seconds."""
    if isinstance(stimulations, (str, os.PathLike)):
        return os.fspath(stimulations)
    columns = {name: cells_of(stimulations[name]) for name in stimulations.keys()}
    for name in {"from", "to"} & set(columns):
        columns[name] = [arguments.time(cell) for cell in columns[name]]
    if "units" in columns:
        columns["units"] = [", ".join(map(str, cell)) if np.ndim(cell) else cell for cell in columns["units"]]
    return str(save_columns(columns, folder / "stimulations.csv"))


def cells_of(column: Iterable[Any]) -> List[Any]:
    """The cells of a column, with an empty text for each missing value: None, NaN, and ``NA`` and ``NaT`` of pandas."""
    pandas = sys.modules.get("pandas")
    na, nat = getattr(pandas, "NA", None), getattr(pandas, "NaT", None)
    return [
        "" if cell is None or cell is na or cell is nat or isinstance(cell, (float, np.floating)) and cell != cell else cell
        for cell in column]


def save_columns(table: Mapping[str, Any], file: Path) -> Path:
    columns = {name: cells_of(cells) for name, cells in table.items()}
    if len({len(cells) for cells in columns.values()}) > 1:
        lengths = ", ".join(f"{name} ({len(cells)})" for name, cells in columns.items())
        raise EntrainError(f"{file.stem}: all columns must be equally long; they are {lengths}")
    with file.open("w", encoding="utf-8-sig", newline="") as target:
        rows = csv.writer(target)
        rows.writerow(columns)
        rows.writerows(zip(*columns.values()))
    return file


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


def _save_units(units: Mapping[Any, Any], file: Path) -> Path:
    try:
        times = [np.asarray(getattr(spikes, "t", spikes), dtype=float) for spikes in units.values()]
    except ValueError:
        raise EntrainError(
            "session: must have one array of spike times for each unit; give spikes by trial as a DataFrame with the columns trial, unit "
            "and spike_time") from None
    with h5py.File(file, "w") as target:
        target["spike_times"] = np.concatenate(times) if times else np.empty(0)
        target["spike_clusters"] = np.repeat(_save_ids(list(units), target), [len(spikes) for spikes in times])
    return file


def _save_table(table: Any, added: Mapping[str, Any], file: Path) -> Path:
    """Saves a DataFrame with further columns. Its index is a column if it has a name, or if it has times."""
    table = table.assign(**added) if added else table
    named = any(name is not None for name in table.index.names)
    table.to_csv(file, index=named or table.index.dtype.kind == "f", index_label=None if named else "time")
    return file


def _metadata(session: Any) -> Mapping[str, Any]:
    """The metadata of pynapple, without the rate, which the command computes in the windows of the trials."""
    return {name: session.get_info(name) for name in getattr(session, "metadata_columns", ()) if name not in ("id", "rate")}


def _save_frame(frame: Any, file: Path) -> None:
    """Saves binned activity of pynapple, whose times are the centres of the bins."""
    with h5py.File(file, "w") as target:
        target["bin_centers"], target["d"] = np.asarray(frame.t), np.asarray(frame.d, dtype=float)
        target["start"], target["end"] = np.asarray(frame.time_support.start), np.asarray(frame.time_support.end)
        if hasattr(frame, "columns"):
            _save_ids(list(frame.columns), target)


def _save_ids(keys: Sequence[Any], target: Any) -> np.ndarray:
    """Saves and returns the ids of units: their keys if these are different integers, and otherwise their indices, beside the keys."""
    named = len(set(keys)) < len(keys) or not all(isinstance(key, (int, np.integer)) for key in keys)
    numbers = np.arange(len(keys)) if named else np.array(keys, dtype=np.int64)
    target["units/id"] = numbers
    if named:
        target["units/name"] = _column(keys)
    return numbers


def _describe_units(columns: Mapping[str, Any], file: Path) -> None:
    with h5py.File(file, "a") as target:
        count = len(target["units/id"]) if "spike_times" in target else None
        for name, values in columns.items():
            if count is not None and len(values) != count:
                raise EntrainError(f"units: column {name} has {len(values)} values: must have one for each of the {count} units")
            if name == "id" and "spike_times" in target:  # the spikes refer to the ids that are there
                name = "given_id"
            target.pop(f"units/{name}", None)
            target[f"units/{name}"] = _column(values)


def _column(values: Iterable[Any]) -> Any:
    """Numbers as they are, and everything else as texts. A missing value is NaN among numbers, and empty among texts."""
    cells = cells_of(values)
    numbers = np.asarray([np.nan if isinstance(cell, str) and not cell else cell for cell in cells])
    return numbers if numbers.dtype.kind in "biuf" else np.array([str(cell) for cell in cells], dtype=h5py.string_dtype())
