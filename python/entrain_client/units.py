"""Finds units by their ids: those that a user selects, and those that a table describes."""

from typing import Any, Dict, Iterable, List, Mapping, Optional, Sequence, Union

import numpy as np

from .command import EntrainError
from .identifiers import NeuronIndices, UnitIds
from .record import ROW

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
            plain = plain.astype(int).view(NeuronIndices)
        return plain[()] if plain.ndim == 0 else plain


def indices(name: str, given: Any, ids: np.ndarray, names: Optional[np.ndarray] = None) -> np.ndarray:
    """The indices of the neurons that the argument ``name`` selects. ``ids``: those of all neurons; ``names``: their keys, if any."""
    if hasattr(given, "dims") and hasattr(given, "to_series"):  # an array of xarray
        given = given.to_series() if given.indexes or given.dtype != bool else given.to_numpy()
    chosen_ids = _ids_in(given)
    if chosen_ids is not None:
        return _of_ids(name, chosen_ids, ids, names)
    if isinstance(given, Mapping) or hasattr(given, "columns"):
        raise EntrainError(f"{name}: a table must have the column unit_id or id; if its index has the ids, give by_id(table.index)")
    if not np.iterable(given):
        raise EntrainError(f"{name}={given}: give by_id({given}) for the unit with this id, or by_index({given}) for this index")
    chosen = np.asarray(list(given))
    if chosen.dtype == bool:
        return _of_mask(name, chosen, _labels(given), ids, names)
    if isinstance(given, CountedFromOne):
        chosen = chosen.astype(int) - 1
    elif not isinstance(given, NeuronIndices):
        _require_indices(name, chosen, getattr(given, "name", None), ids)
    outside = [index for index in chosen if not 0 <= index < len(ids)]
    if outside:
        raise EntrainError(f"{name}: the indices {_listed(outside)} must be 0 to {len(ids) - 1}; for ids, give by_id(...)")
    return chosen.astype(int)


def _of_ids(name: str, wanted: List[Any], ids: np.ndarray, names: Optional[np.ndarray]) -> np.ndarray:
    known = ids if names is None or np.isin(wanted, ids).any() else names
    return np.array(list(dict.fromkeys(_positions(wanted, known, f"{name}: the network has no units with the ids"))), dtype=int)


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


def _of_mask(name: str, mask: np.ndarray, labels: Any, ids: np.ndarray, names: Optional[np.ndarray]) -> np.ndarray:
    """A mask of pandas is aligned by its index, whose labels are ids, the rows of a table from ``to_pandas``, or the column ``neuron``."""
    if labels is not None and labels.name in _ID_COLUMNS:
        return np.sort(_of_ids(name, list(labels[mask]), ids, names))
    if mask.shape != ids.shape:
        raise EntrainError(f"{name}: a Boolean mask of shape {mask.shape}: must have an entry for each of the {len(ids)} neurons")
    rows = np.arange(len(ids))
    if labels is None:
        return np.flatnonzero(mask)
    meanings = {ROW: [rows], "neuron": [rows, rows + 1]}.get(labels.name, [ids] if names is None else [ids, names])
    readings = {tuple(sorted(_positions(labels[mask], keys, name))) for keys in meanings if _are_among(keys, labels)}
    may_be_reset = labels.name in (None, "index") and _are_among(rows, labels)
    if len(readings) != 1 or may_be_reset:
        raise EntrainError(
            f"{name}: the index of this Boolean mask does not say which units it means, for instance because it was reset; give the rows "
            "with their ids, table[mask], or mask.to_numpy() if the table has the order of the network")
    return np.array(readings.pop(), dtype=int)


def _require_indices(name: str, numbers: np.ndarray, column: object, ids: np.ndarray) -> None:
    """Refuses bare numbers that may mean something else than indices."""
    remedy = "give the rows of their table, by_id(...) for ids, or by_index(...) for indices from 0"
    if column == "neuron":
        raise EntrainError(f"{name}: the column neuron counts from 1 in some tables, and from 0 in others; {remedy}")
    if numbers.ndim != 1 or numbers.size > 0 and numbers.dtype.kind not in "iu":
        raise EntrainError(f"{name}: must be a filter expression, a Boolean mask or integers; for other values, {remedy}")
    if len(numbers) == len(ids) > 2 and _are_among(numbers, (0, 1)):
        raise EntrainError(f"{name}: has a 0 or 1 for each neuron, but is no Boolean mask; compare it with 1, or give by_index(...)")
    if _are_among(numbers, range(len(ids))) and _are_among(numbers, ids) and not _are_among(numbers, ids[numbers.astype(int)]):
        raise EntrainError(
            f"{name}: the numbers {_listed(numbers)} are ids, and also the indices of the units {_listed(ids[numbers])}; {remedy}")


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
    elif ids is None and labels is not None and (labels.name not in (None, ROW) or list(labels) != list(range(len(labels)))):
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
