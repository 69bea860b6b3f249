"""Saves tables in memory as files that the command reads."""

import csv
import os
from pathlib import Path
from typing import Any, Dict, Iterator, Mapping, Optional, Union

import h5py
import numpy as np

from . import arguments, data, labels
from .errors import EntrainError
from .forms import SECONDS, Array, Table, words

# A file; or a table with a row for each trial: a mapping of columns, a DataFrame, an IntervalSet of pynapple, or a table of PyNWB.
Trials = Union[str, "os.PathLike[str]", Mapping[str, Any], Any]

_PYNAPPLE_NAMES = {"start": "start_time", "end": "stop_time"}


def is_path(value: object) -> bool:
    return isinstance(value, (str, os.PathLike))


def columns_of(name: str, given: Any) -> Dict[Any, Array]:
    return labels.columns(name, data.table(name, given))


def trials_in_memory(trials: Any) -> Optional[Table]:
    return None if trials is None or is_path(trials) else data.table("trials", trials)


def with_limits(columns: Mapping[Any, Array]) -> Dict[Any, Array]:
    """The columns, with the names that the command has for the beginning and the end of a period."""
    renamed = {name: other for name, other in _PYNAPPLE_NAMES.items() if other not in columns}
    return {renamed.get(name, name): column for name, column in columns.items()}


def trials_file(trials: Trials, folder: Path, options: Optional[Mapping[str, object]] = None) -> str:
    """The file of a table of trials, which is saved in ``folder`` if it is in memory. ``options``: those for reading it."""
    if isinstance(trials, (str, os.PathLike)):
        return os.fspath(trials)
    columns, options = with_limits(columns_of("trials", trials)), options or {}
    require_seconds("trials", columns, options.get("event_time_unit") or options.get("time_unit"))
    return str(save(columns, folder / "trials.csv"))


def require_seconds(name: str, columns: Mapping[Any, Array], time_unit: object) -> None:
    """Times that have a unit are saved in seconds, so no option may say something else."""
    if time_unit not in (None, "s") and any(column.unit == "s" for column in columns.values()):
        raise EntrainError(
            f"{name}: states the unit of its times, so {time_unit!r} cannot apply to it; give time_unit for the session alone, and "
            "event_time_unit for the trials, with 's' for the one that has a unit")


def periods_file(name: str, given: Trials, folder: Path) -> str:
    """The file of a table of stimulations or perturbations, which is saved in ``folder`` if it is in memory.

    There, the times ``from`` and ``to`` may be numbers of seconds, and ``units`` may have lists.
    """
    if isinstance(given, (str, os.PathLike)):
        return os.fspath(given)
    columns = columns_of(name, given)
    for label, column in columns.items():
        if label in ("from", "to") and column.unit in ("", "s"):
            columns[label] = data.vector(name, (arguments.time(cell, name) for cell in column.cells()))
        elif label == "units":
            columns[label] = data.vector(name, (_listed(name, cell) for cell in column.cells()))
        elif column.unit:
            unit, factor = data.WRITTEN_UNITS.get(column.unit, (column.unit, 1))
            texts = (cell if isinstance(cell, str) else f"{factor * cell:.12g} {unit}" for cell in column.cells())
            columns[label] = data.vector(name, texts)
    return str(save(columns, folder / f"{name}.csv"))


def _listed(name: str, cell: Any) -> Any:
    if data.is_single(cell):
        return cell
    found = data.array(name, cell)
    if found.mask is not None or found.values.dtype == bool or found.stated.meaning not in ("", "ids"):
        raise EntrainError(f"{name}: the column units takes filter expressions, or lists of ids")
    return ", ".join(map(str, found.cells()))


def save(columns: Mapping[Any, Array], file: Path) -> Path:
    """Writes a CSV file. Times with a unit are in the one that the name of their column states, or else in seconds."""
    with file.open("w", encoding="utf-8-sig", newline="") as target:
        rows = csv.writer(target)
        rows.writerow(columns)
        rows.writerows(zip(*(_texts(label, column) for label, column in columns.items())))
    return file


def _texts(label: object, column: Array) -> Iterator[str]:
    unit_s = SECONDS.get(["", *words(label)][-1], 1) if column.unit == "s" else 1
    return (str(cell if unit_s == 1 or isinstance(cell, str) else round(cell / unit_s, 9)) for cell in column.cells())


def stored_column(column: Array) -> np.ndarray:
    """For HDF5: numbers as they are, and everything else as texts. A missing value is NaN among numbers, and empty among texts."""
    if column.values.dtype.kind not in "biuf":
        column = data.vector("units", (None if isinstance(cell, str) and not cell else cell for cell in column.cells()))
    if column.values.dtype.kind in "biuf":
        return column.numbers("units")
    return data.vector("units", map(str, column.cells())).values.astype(h5py.string_dtype())
