"""Several sessions, listed in a table that the command reads."""

import os
from pathlib import Path
from typing import Any, Dict, List, Mapping, Sequence

from . import arguments, command, data, saved_tables
from .errors import EntrainError
from .forms import Array, Nwb, Table
from .saved_tables import is_path, trials_file
from .sessions import Session, has_time_column, session_file

_TIMES = ("clock_offset", "source_bin")
_LISTS_OF_NAMES = ("unit_id", "trial_id", "axes")


def _is_list(value: object) -> bool:
    return isinstance(value, (list, tuple))


def is_list_of_sources(session: Any, trials: object, units: object) -> bool:
    """Whether it lists recordings, and not the spike times of units or the matrices of trials."""
    return _is_list(session) and len(session) > 0 and (_is_list(trials) or _is_list(units) or all(map(_is_source, session)))


def _is_source(each: Any) -> bool:
    found = None if is_path(each) else data.described("session", each)
    if isinstance(found, Table):
        return found.rows is None or has_time_column(found.columns)
    return found is None or isinstance(found, Nwb) or isinstance(found, Array) and len(found.axes) == 3


def table_of(sources: Sequence[Session], trials: Any, units: Any, one_session: bool) -> Dict[str, List[Any]]:
    """The table of some sources. It has no column ``trials`` if they share one table of trials."""
    table = {"source": list(sources)}
    shares_trials = trials is not None and not _is_list(trials)
    if one_session or len(sources) == 1 and not _is_list(trials):
        table["session"] = ["1"] * len(sources)
    elif shares_trials and not _names_sessions(trials):
        raise EntrainError(
            "trials: must be a list with the trials of each session, or have a column session; if the sources share one clock, give "
            "simultaneous=True")
    if _is_list(trials):
        table["trials"] = list(trials)
    if units is not None and not _is_list(units):
        raise EntrainError("units: must be a list with a table, or None, for each source")
    if units is not None:
        table["units"] = list(units)
    return table


def _names_sessions(trials: Any) -> bool:
    columns = command.run("inspect", trials)[0].get("columns", ()) if is_path(trials) else saved_tables.columns_of("trials", trials)
    return any(str(name).lower().startswith("session") for name in columns)


def table_file(table: Any, folder: Path, given: Mapping[str, object]) -> str:
    """The file of a table of sessions. A table in memory is saved in ``folder``, with the sources and trials that it has in memory."""
    if is_path(table):
        return str(os.fspath(table))
    columns = {name: _cells(column) for name, column in saved_tables.columns_of("sessions", table).items()}
    if "source" not in columns:
        raise EntrainError(f"the sessions must have a column source; they have {', '.join(map(str, columns))}")
    rows = range(len(columns["source"]))
    if not all(is_path(source) for source in columns["source"]):
        columns.setdefault("session", [row + 1 for row in rows])
    for row in rows:
        units = _take_units(columns, row)
        for name in columns.keys() & _TIMES:
            columns[name][row] = arguments.time(columns[name][row], name)
        own = {name: cells[row] for name, cells in columns.items() if isinstance(cells[row], (str, list, tuple)) and cells[row]}
        own_trials = columns["trials"][row] if "trials" in columns else ""
        has_trials = not isinstance(own_trials, str) or own_trials
        source = session_file(columns["source"][row], folder, {**given, **own}, units, own_trials if has_trials else None)
        columns["source"][row] = _kept(source, folder, f"source{row + 1}")
        trials = trials_file(own_trials, folder, {**given, **own})
        if trials:
            columns["trials"][row] = _kept(Path(trials), folder, f"trials{row + 1}")
    if not any(columns.get("units", ())):
        columns.pop("units", None)
    return saved_tables.save(data.table("sessions", columns).columns, folder / "sessions.csv").absolute().as_posix()


def _cells(column: Array) -> List[Any]:
    """Durations become texts."""
    return [arguments.time(cell) if column.unit == "s" else cell for cell in column.cells()]


def _take_units(columns: Dict[str, List[Any]], row: int) -> Any:
    """Removes the cells of a row that have a value for each unit, and returns them as a table; None if there are none."""
    units: Dict[str, Any] = {}
    for name, cells in columns.items():
        cell = cells[row]
        if name in ("source", "trials") or data.is_single(cell):
            continue
        cells[row] = ",".join(cell) if name in _LISTS_OF_NAMES and all(isinstance(each, str) for each in cell) else ""
        if not cells[row]:
            found = data.read(name, cell) if name == "units" else cell
            units.update(found.columns if isinstance(found, Table) else {name: cell})
    return units or None


def _kept(file: Path, folder: Path, name: str) -> str:
    """The absolute path of a file. If it was just saved in ``folder``, it is renamed, so that the next one does not replace it."""
    return (file.rename(folder / (name + file.suffix)) if file.parent == folder else file).absolute().as_posix()
