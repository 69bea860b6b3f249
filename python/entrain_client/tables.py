"""Reads the tables that Entrain writes."""

import csv
import re
from pathlib import Path
from typing import Any, Container, Iterable, Optional, Sequence

import numpy as np

from . import display
from .record import Record

_NAMES = ("session", "recorded_session", "name", "source", "block")
_IDS = ("id", "id_in_session")


class Tables(Record):
    """A record of tables, with the ``warnings`` of the command that wrote them.

    Loops and ``len`` see only the tables, but the warnings can also be looked up like an entry.
    """

    def __init__(self, *tables: Any, warnings: Sequence[Record] = (), **named_tables: Any) -> None:
        super().__init__(*tables, **named_tables)
        self.warnings = list(warnings)

    def __missing__(self, name: str) -> Any:
        return vars(self)[name]

    def __contains__(self, name: object) -> bool:
        return super().__contains__(name) or name in vars(self)

    def get(self, name: str, default: Any = None) -> Any:
        return self[name] if name in self else default

    def to_pandas(self) -> Any:
        """A DataFrame of the main table: ``neurons`` if there is one, otherwise the first. Each table has this method, too."""
        return self["neurons" if "neurons" in self else next(iter(self))].to_pandas()

    def _repr_html_(self) -> Optional[str]:
        shown = {name: table._repr_html_() for name, table in self.items() if isinstance(table, Record)}
        return "".join(display.paragraphs(name) + table for name, table in shown.items() if table) or None


def read_table(path: Path, whole_numbers: bool = False, skip_rows: Container[int] = ()) -> Record:
    """Reads a CSV file: a record with an array for each column, of numbers if all its cells are numbers or empty.

    ``whole_numbers``: whether columns of whole numbers become integers, which keep all their digits. ``skip_rows``: the indices of
    rows that are left out.
    """
    with path.open(encoding="utf-8", newline="") as file:
        header, *rows = ([_unescaped(cell) for cell in row] for row in csv.reader(file))
    rows = [row for index, row in enumerate(rows) if index not in skip_rows]
    return Record((name, read_column(name, [row[i] for row in rows], whole_numbers)) for i, name in enumerate(header))


def read_column(name: str, cells: Sequence[str], whole_numbers: bool = True) -> np.ndarray:
    """An array of numbers or of texts. Names stay texts if numbers would lose a part of them, as with 01 and 3.10."""
    values = read_ids(cells) if whole_numbers else read_cells(cells)
    if values.dtype.kind == "U":
        return values
    written = {re.sub(r"\.0+$", "", cell) for cell in cells if cell}
    changed = any(re.search(r"^0\d|\.\d*0$|[eE]", cell) for cell in written)
    merged = len(set(values[values == values].tolist())) < len(written)
    separated = any("_" in cell for cell in written)  # Python would read 2024_03 as one number
    return np.array(list(cells)) if separated or changed and (name in _NAMES or merged and name in _IDS) else values


def _unescaped(cell: str) -> str:
    """A text without the apostrophe that keeps spreadsheets from running it as a formula."""
    return cell[1:] if re.match(r"'+\s*[=+\-@].", cell, re.DOTALL) else cell


def read_cells(cells: "Iterable[str]") -> np.ndarray:
    """An array of numbers if all cells are numbers or empty, otherwise of texts."""
    cells = list(cells)
    try:
        return np.array([float(cell) if cell else np.nan for cell in cells])
    except ValueError:
        return np.array(cells)


def read_ids(cells: "Iterable[str]") -> np.ndarray:
    """As ``read_cells``, but whole numbers keep all their digits."""
    cells = list(cells)
    try:
        return np.array([int(cell) for cell in cells], dtype=np.int64)
    except (ValueError, OverflowError):
        return read_cells(cells)
