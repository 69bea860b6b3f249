"""Several sessions, listed in a table that the command reads."""

import os
from pathlib import Path
from typing import Any, Dict, List, Mapping, Sequence

from .command import EntrainError
from .sessions import Session, session_file, trials_file


def is_path(value: object) -> bool:
    return isinstance(value, (str, os.PathLike))


def is_list_of_sources(session: Session) -> bool:
    """Whether it lists recordings, and not the spike times of units."""
    return isinstance(session, (list, tuple)) and len(session) > 0 and all(
        is_path(each) or isinstance(each, Mapping) or hasattr(each, "session_start_time") for each in session)


def table_of(sources: Sequence[Session], trials: Any, simultaneous: bool) -> Dict[str, List[Any]]:
    """The table of some sources. ``trials``: None, a list with the trials of each, or those that simultaneous sources share."""
    table = {"source": list(sources)}
    if simultaneous or len(sources) == 1 and not isinstance(trials, (list, tuple)):
        table.update(session=["1"] * len(sources), trials=[trials] + [None] * (len(sources) - 1))
    elif isinstance(trials, (list, tuple)):
        table["trials"] = list(trials)
    elif trials is not None:
        raise EntrainError("trials: must be a list with the trials of each session; if the sources share one clock, give simultaneous=True")
    return table


def table_file(table: Any, folder: Path, binned: bool) -> str:
    """The file of a table of sessions. A table in memory is saved in ``folder``, with the sources and trials that it has in memory."""
    if is_path(table):
        return str(os.fspath(table))
    columns = {name: [_cell(value) for value in table[name]] for name in table.keys()}
    if "source" not in columns or len({len(cells) for cells in columns.values()}) > 1:
        lengths = ", ".join(f"{name} ({len(cells)})" for name, cells in columns.items())
        raise EntrainError(f"the sessions must have a column source, and as many values in each other column; they have {lengths}")
    rows = range(len(columns["source"]))
    if not all(is_path(source) for source in columns["source"]):
        columns.setdefault("session", [row + 1 for row in rows])
    for row in rows:
        source = session_file(columns["source"][row], folder, binned)
        columns["source"][row] = _kept(source, folder, f"source{row + 1}")
        trials = trials_file(columns["trials"][row], folder) if "trials" in columns else ""
        if trials:
            columns["trials"][row] = _kept(Path(trials), folder, f"trials{row + 1}")
    return _kept(Path(trials_file(columns, folder)), folder, "sessions")


def _cell(value: Any) -> Any:
    """A missing value is None, or NaN in a DataFrame."""
    return "" if value is None or isinstance(value, float) and value != value else value


def _kept(file: Path, folder: Path, name: str) -> str:
    """The absolute path of a file. If it was just saved in ``folder``, it is renamed, so that the next one does not replace it."""
    return (file.rename(folder / (name + file.suffix)) if file.parent == folder else file).absolute().as_posix()
