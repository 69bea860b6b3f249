"""Reads the tables that Entrain writes."""

import csv
import re
from pathlib import Path
from typing import Any, Container, Iterable, Sequence

import numpy as np

from .record import Record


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


def read_table(path: Path, whole_numbers: bool = False, skip_rows: Container[int] = ()) -> Record:
    """Reads a CSV file: a record with an array for each column, of numbers if all its cells are numbers or empty.

    ``whole_numbers``: whether columns of whole numbers become integers, which keep all their digits. ``skip_rows``: the indices of
    rows that are left out.
    """
    with path.open(encoding="utf-8", newline="") as file:
        header, *rows = ([_unescaped(cell) for cell in row] for row in csv.reader(file))
    rows = [row for index, row in enumerate(rows) if index not in skip_rows]
    read = read_ids if whole_numbers else read_cells
    return Record((name, read([row[i] for row in rows])) for i, name in enumerate(header))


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
