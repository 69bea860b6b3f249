"""Recorded sessions in memory, saved as files that the command reads."""

import csv
import os
from pathlib import Path
from typing import Any, Iterable, Mapping, Sequence, Union

import h5py
import numpy as np

# A file or folder; spike times (s) of each unit, as a mapping from its number or name, or as a sequence; a TsGroup of pynapple; an NWBFile.
Session = Union[str, "os.PathLike[str]", Mapping[Any, Any], Sequence[Any], Any]

# A file; or a table with a row for each trial: a mapping of columns, a DataFrame, or an IntervalSet of pynapple.
Trials = Union[str, "os.PathLike[str]", Mapping[str, Any], Any]

_PYNAPPLE_NAMES = {"start": "start_time", "end": "stop_time"}


def session_file(session: Session, folder: Path) -> Path:
    """The file of a session, which is saved in ``folder`` if it is in memory."""
    if isinstance(session, (str, os.PathLike)):
        return Path(session)
    if hasattr(session, "session_start_time"):
        return _nwb_file(session, folder / "session.nwb")
    units = dict(session.items()) if hasattr(session, "items") else dict(enumerate(session))
    file = _save_units(units, folder / "session.h5")
    if hasattr(session, "time_support"):
        _add_pynapple_attributes(session, file)
    return file


def trials_file(trials: Trials, folder: Path) -> str:
    """The file of a table of trials, which is saved in ``folder`` if it is in memory."""
    if isinstance(trials, (str, os.PathLike)):
        return os.fspath(trials)
    table = trials.as_dataframe() if hasattr(trials, "as_dataframe") else trials
    file = folder / "trials.csv"
    with file.open("w", encoding="utf-8", newline="") as target:
        rows = csv.writer(target)
        rows.writerow([_PYNAPPLE_NAMES.get(name, name) for name in table.keys()])
        rows.writerows(zip(*(table[name] for name in table.keys())))
    return str(file)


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
    times = [np.asarray(getattr(spikes, "t", spikes), dtype=float) for spikes in units.values()]
    named = not all(isinstance(unit, (int, np.integer)) for unit in units)
    numbers = np.arange(len(units)) if named else np.array(list(units), dtype=np.int64)
    with h5py.File(file, "w") as target:
        target["spike_times"] = np.concatenate(times) if times else np.empty(0)
        target["spike_clusters"] = np.repeat(numbers, [len(spikes) for spikes in times])
        target["units/id"] = numbers
        if named:
            target["units/name"] = _column(units)
    return file


def _add_pynapple_attributes(group: Any, file: Path) -> None:
    """Adds when the units of a TsGroup were observed, and their metadata."""
    with h5py.File(file, "a") as target:
        target["obs_intervals"] = np.column_stack([group.time_support.start, group.time_support.end])
        for name in getattr(group, "metadata_columns", ()):
            if name not in ("id", "rate"):  # the command computes the rate in the windows of the trials
                target[f"units/{name}"] = _column(group.get_info(name))


def _column(values: Iterable[Any]) -> Any:
    """Numbers as they are, and everything else as texts."""
    column = np.asarray(list(values))
    return column if column.dtype.kind in "biuf" else np.array([str(value) for value in column.tolist()], dtype=h5py.string_dtype())
