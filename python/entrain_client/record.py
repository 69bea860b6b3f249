"""Results that Entrain gives as JSON objects."""

from typing import Any, Container, Dict, List, Optional

import numpy as np

from . import display

# The name of the index of a DataFrame with a row for each unit. pandas drops it when it resets the index, and a mask then shows that.
ROW = "row"


def renamed(name: str, known: Container[str]) -> Optional[str]:
    """The message for a score that does not say which baseline it means; None for other names."""
    if name not in ("baseline", "difference") or f"psth_{name}" not in known:
        return None
    return f"there is no {name!r}: use 'psth_{name}' for the PSTH of the training trials, or 'denoised_{name}' for the denoised one"


class Record(Dict[str, Any]):
    """A dictionary whose entries can also be read as attributes: ``loop.correlation`` is ``loop["correlation"]``."""

    def __getattr__(self, name: str) -> Any:
        try:
            return self[name]
        except KeyError:
            known = f"there are {', '.join(map(str, self))}"
            raise AttributeError(renamed(name, [*self, *dir(type(self))]) or f"there is no {name!r}; {known}") from None

    def __missing__(self, name: str) -> Any:
        raise KeyError(renamed(name, self) or name)

    def to_pandas(self) -> Any:
        """A DataFrame: of the columns, if this is a table with an array for each; otherwise with one row. Needs pandas."""
        import pandas

        # A user may have added lists and constants to the columns.
        if isinstance(next(iter(self.values()), np.empty(0)), np.ndarray):
            table = pandas.DataFrame({name: np.asarray(each) if isinstance(each, np.ndarray) else each for name, each in self.items()})
            table.index.name = ROW if "unit_id" in table and table.unit_id.is_unique else None
            return table
        return pandas.json_normalize(dict(self))

    def __dir__(self) -> List[str]:
        return [*super().__dir__(), *self]

    def __repr__(self) -> str:
        return ", ".join(f"{name}={value!r}" for name, value in self.items())

    def _repr_html_(self) -> Optional[str]:
        """Notebooks show a table as such, and any other record as text."""
        first = next(iter(self.values()), None)
        if not isinstance(first, np.ndarray) or first.ndim != 1:
            return None
        columns = {name: np.asarray(each, dtype=object) for name, each in self.items()}
        return display.table(columns) if all(each.shape == first.shape for each in columns.values()) else None


class Records(List[Record]):
    """A list of records with the same entries."""

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each record. Needs pandas."""
        import pandas

        return pandas.DataFrame([dict(record) for record in self])

    def _repr_html_(self) -> Optional[str]:
        return display.table({name: [record.get(name) for record in self] for name in self[0]}) if self else None


def with_columns(table: Record, others: Record, prefix: str, reserved: Container[str] = ()) -> Record:
    """A table with further columns. One whose name is reserved, or is that of a different column of the table, gets the prefix."""
    result = Record(table)
    for name, column in others.items():
        if name not in result or not np.array_equal(np.asarray(result[name]).astype(str), np.asarray(column).astype(str)):
            while name in result or name in reserved:
                name = prefix + name
            result[name] = column
    return result
