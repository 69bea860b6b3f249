"""Finds units by their ids: those that a user selects, and those that a table describes."""

from typing import Any, Dict, Iterable, List, Mapping, Optional, Sequence, Union

import numpy as np

from .command import EntrainError, warn
from .identifiers import UnitIds

# A filter expression; ids from by_id; rows of a table with ids; the indices of neurons; or a Boolean mask with an entry for each neuron.
Neurons = Union[str, Mapping[str, Any], Iterable[int], np.ndarray, None]

_ID_COLUMNS = ("unit_id", "id", "cluster_id", "unit")
_MAX_NAMED = 5


class CountedFromOne(np.ndarray):
    """The column ``neuron`` of a table that the command has written. A part of it is still known to count from 1."""

    def __array_wrap__(self, array: Any, context: Any = None, return_scalar: bool = False) -> Any:
        """Results of arithmetic are plain arrays, and differences, such as ``neuron - 1``, are indices."""
        plain = np.asarray(array)
        if context is not None and context[0] is np.subtract and (plain == np.round(plain)).all():
            plain = plain.astype(int)
        return plain[()] if plain.ndim == 0 else plain


def indices(name: str, given: Any, ids: np.ndarray, names: Optional[np.ndarray] = None) -> np.ndarray:
    """The indices of the neurons that the argument ``name`` selects. ``ids``: those of all neurons; ``names``: their keys, if any."""
    chosen_ids = _ids_in(given)
    if chosen_ids is not None:
        known = ids if names is None or np.isin(chosen_ids, ids).any() else names
        # Release 0.4.0 took the numbers in any Series for indices, and "unit" does not say which of the two is meant.
        ambiguous = getattr(given, "name", None) == "unit" and _are_among(chosen_ids, range(len(ids)))
        if not ambiguous or _are_among(chosen_ids, known):
            found = list(dict.fromkeys(_positions(chosen_ids, known, f"{name}: the network has no units with the ids")))
            if ambiguous and not _are_among(found, chosen_ids):
                warn(f"{name}: the column unit is taken as ids; as indices, it would select other neurons. Give by_id(...) or a list")
            return np.array(found, dtype=int)
        warn(f"{name}: the column unit is taken as indices from 0, because not all of its numbers are ids of this network")
    elif isinstance(given, Mapping) or hasattr(given, "columns"):
        raise EntrainError(f"{name}: a table must have the column unit_id or id; if its index has the ids, give by_id(table.index)")
    if not np.iterable(given):
        raise EntrainError(f"{name}={given}: give by_id({given}) for the unit with this id, or [{given}] for the neuron with this index")
    chosen = np.asarray(list(given))
    if chosen.dtype == bool:
        return _of_mask(name, given, len(ids))
    if chosen.ndim != 1 or chosen.dtype.kind not in "iuf" or (chosen != np.round(chosen)).any():
        raise EntrainError(
            f"{name}: must be a filter expression, rows of a table with ids, a Boolean mask, or indices of neurons; for ids, give by_id()")
    return _from_zero(name, given, chosen, ids)


def _ids_in(given: Any) -> Optional[List[Any]]:
    """The ids in a marked array, in a table, in one of its rows, or in a Series or an Index that is named like a column of ids."""
    if isinstance(given, np.ndarray):
        return list(given.flat) if isinstance(given, UnitIds) and given.dtype != bool else None
    if getattr(given, "name", None) in _ID_COLUMNS and given.dtype != bool:
        return list(given)
    column = _id_column(given)
    return None if column is None else np.atleast_1d(given[column]).tolist()


def _id_column(table: Any) -> Optional[str]:
    return next((name for name in _ID_COLUMNS if name in table.keys()), None) if hasattr(table, "keys") else None


def _labels(given: Any) -> Optional[Any]:
    """The index of an object of pandas."""
    return given.index if hasattr(given, "iloc") else None


def _of_mask(name: str, given: Any, count: int) -> np.ndarray:
    mask = np.asarray(list(given))
    if mask.shape != (count,):
        raise EntrainError(f"{name}: a Boolean mask of shape {mask.shape}: must have an entry for each of the {count} neurons")
    labels = _labels(given)
    if labels is not None and labels.dtype.kind in "iu" and not labels.is_monotonic_increasing:
        warn(f"{name}: a Boolean mask selects by position, but the rows of its table may have been sorted; if so, give table[mask]")
    return np.flatnonzero(mask)


def _from_zero(name: str, given: Any, chosen: np.ndarray, ids: np.ndarray) -> np.ndarray:
    """In the tables of the command, the column ``neuron`` counts from 1 and has floating-point numbers. Other numbers are indices."""
    labels = _labels(given) if getattr(given, "name", None) == "neuron" else None
    above_rows = labels is not None and np.array_equal(chosen - 1, labels)
    if isinstance(given, CountedFromOne) or above_rows and chosen.dtype.kind == "f":
        return chosen.astype(int) - 1
    if above_rows or chosen.dtype.kind == "f" and chosen.size > 0 and not np.array_equal(chosen, labels):  # type: ignore[arg-type]
        doubt = "may be those of a column neuron that counts from 1; give the rows of the table, by_id(...), or a list of integers"
        if labels is not None:
            raise EntrainError(f"{name}: these numbers {doubt} that count from 0")
        warn(f"{name}: these numbers are taken as indices from 0, but they {doubt}")
    found = chosen.astype(int)
    if _are_among(found, range(len(ids))) and _are_among(found, ids) and not _are_among(found, ids[found]):
        warn(
            f"{name}: the numbers {_listed(found)} are taken as indices from 0, and select the units {_listed(ids[found])}. "
            "If they are ids, give by_id(...)")
    return found


def _are_among(wanted: Iterable[Any], ids: Iterable[Any]) -> bool:
    return set(map(_key, wanted)) <= set(map(_key, ids))


def _listed(ids: Iterable[Any]) -> str:
    keys = [_key(unit) for unit in ids]
    return ", ".join(keys[:_MAX_NAMED]) + (", ..." if len(keys) > _MAX_NAMED else "")


def joined(table: Any, keys: Sequence[Any]) -> Dict[str, Any]:
    """The columns of a table of units, with a row for each key.

    Rows are found by a column of ids, or else by the index. A table with neither is taken in its order.
    """
    column = _id_column(table)
    return {name: _ordered(values, None if column is None else list(table[column]), keys) for name, values in table.items()}


def _ordered(values: Any, ids: Optional[List[Any]], keys: Sequence[Any]) -> Any:
    labels = _labels(values)
    if ids is None and isinstance(values, Mapping):
        ids, values = list(values), list(values.values())
    elif ids is None and labels is not None and (labels.name is not None or list(labels) != list(range(len(labels)))):
        ids = list(labels)
    if ids is None:
        return values
    rows = list(values)
    if len(rows) != len(ids) or len(set(ids)) != len(ids):
        raise EntrainError("units: must have exactly one row for each id")
    return [rows[row] for row in _positions(keys, ids, "units: is joined by its column id or its index, and has no row for the units")]


def _positions(wanted: Iterable[Any], ids: Iterable[Any], message: str) -> List[int]:
    position = {_key(unit): index for index, unit in enumerate(ids)}
    keys = [_key(unit) for unit in wanted]
    missing = [key for key in keys if key not in position]
    if missing:
        raise EntrainError(f"{message} {_listed(missing)}")
    return [position[key] for key in keys]


def _key(unit: Any) -> str:
    """The same for 7, 7.0 and "7"."""
    return str(int(unit) if isinstance(unit, (float, np.floating)) and float(unit).is_integer() else unit)
