"""Finds units by their ids: those that a user selects, and those that a table describes."""

from collections import Counter
from dataclasses import replace
from typing import Any, Dict, Iterable, List, Mapping, Optional, Sequence, Union

import numpy as np

from . import data, labels
from .errors import EntrainError
from .forms import Array, Axis, Form, Table
from .identifiers import NeuronIndices
from .labels import ID_COLUMNS, are_among, listed, positions
from .record import ROW

# A filter expression; ids from by_id; rows of a table with ids; the indices of neurons; or a Boolean mask with an entry for each neuron.
Neurons = Union[str, Mapping[str, Any], Iterable[int], np.ndarray, None]


class CountedFromOne(np.ndarray):
    """The column ``neuron`` of a table that the command has written. A part of it is still known to count from 1."""

    def __array_wrap__(self, array: Any, context: Any = None, return_scalar: bool = False) -> Any:
        """Results of arithmetic are plain arrays, and differences, such as ``neuron - 1``, are indices."""
        plain = array.view(np.ndarray)
        if context is not None and context[0] is np.subtract and (plain == np.round(plain)).all():
            plain = plain.astype(int).view(NeuronIndices)
        return plain[()] if plain.ndim == 0 else plain


def indices(name: str, given: Any, ids: np.ndarray, names: Optional[np.ndarray] = None) -> np.ndarray:
    """The indices of the neurons that the argument ``name`` selects. ``ids``: those of all neurons; ``names``: their keys, if any."""
    found = data.read(name, given)
    chosen_ids = _ids_in(name, found)
    if chosen_ids is not None:
        return _of_ids(name, chosen_ids, ids, names)
    if not isinstance(found, Array):
        raise EntrainError(f"{name}: a table must have the column unit_id or id; if its index has the ids, give by_id(table.index)")
    chosen = _complete(name, data.array(name, found))
    if not found.axes:
        raise EntrainError(f"{name}={chosen}: give by_id({chosen}) for the unit with this id, or by_index({chosen}) for this index")
    if chosen.dtype == bool:
        return _of_mask(name, chosen, found.axes[0], ids, names)
    if found.stated.meaning == "from one":
        chosen = chosen.astype(int) - 1
    elif found.stated.meaning != "indices":
        _require_indices(name, chosen, found.name, ids)
    outside = [index for index in chosen if not 0 <= index < len(ids)]
    if outside:
        raise EntrainError(f"{name}: the indices {listed(outside)} must be 0 to {len(ids) - 1}; for ids, give by_id(...)")
    return chosen.astype(int)


def _complete(name: str, selection: Array) -> np.ndarray:
    if selection.mask is not None or selection.unit:
        raise EntrainError(f"{name}: takes no missing values and no unit; say whether they are selected, as with filled() or fillna()")
    return selection.values


def _of_ids(name: str, wanted: List[Any], ids: np.ndarray, names: Optional[np.ndarray]) -> np.ndarray:
    known = names if names is not None and _are_names(name, wanted, ids, names) else ids
    return np.fromiter(dict.fromkeys(positions(wanted, known, f"{name}: the network has no units with the ids")), int)


def _are_names(name: str, wanted: List[Any], ids: np.ndarray, names: np.ndarray) -> bool:
    """Whether these labels mean names: none of them is an id, or they are texts such as "1", and one is a name while ids are numbers."""
    keys = set(map(labels.key, wanted))
    uses = Counter(map(labels.key, names))
    texts_beside_numbers = ids.dtype.kind in "iuf" and all(isinstance(label, str) for label in wanted)
    if not keys.isdisjoint(map(labels.key, ids)) and (not texts_beside_numbers or keys.isdisjoint(uses)):
        return False
    repeated = [label for label in wanted if uses[labels.key(label)] > 1]
    if repeated:
        raise EntrainError(f"{name}: several units have the name {listed(repeated)}; give their ids")
    return True


def _ids_in(name: str, found: Form) -> Optional[List[Any]]:
    """The ids in a marked array, in a table, in one of its rows, or in a Series or an Index that is named like a column of ids."""
    if isinstance(found, Table):
        if found.stated.meaning == "events":
            return list(found.columns)
        column = _id_column(found.columns if found.rows is None else labels.columns(name, found))
        return None if column is None else list(_complete(name, column).flat)
    if not isinstance(found, Array) or found.values.dtype == bool:
        return None
    if found.stated.meaning == "ids" or found.name in ID_COLUMNS:
        return list(_complete(name, found).flat)
    row = dict(zip(found.axes[0].keys, found.cells())) if len(found.axes) == 1 else {}
    return next(([row[column]] for column in ID_COLUMNS if column in row), None)


def _id_column(columns: Mapping[Any, Array]) -> Optional[Array]:
    return next((columns[name] for name in ID_COLUMNS if name in columns), None)


def _of_mask(name: str, mask: np.ndarray, axis: Axis, ids: np.ndarray, names: Optional[np.ndarray]) -> np.ndarray:
    """A mask is aligned by its labels, which are ids, the rows of a table from ``to_pandas``, or the column ``neuron``."""
    chosen = [label for label, is_chosen in zip(axis.keys, mask) if is_chosen.all()]
    if axis.labels is not None and axis.name in ID_COLUMNS and mask.ndim == 1:
        return np.sort(_of_ids(name, chosen, ids, names))
    if mask.shape != ids.shape:
        raise EntrainError(f"{name}: a Boolean mask of shape {mask.shape}: must have an entry for each of the {len(ids)} neurons")
    rows = np.arange(len(ids))
    if axis.labels is None:
        return np.flatnonzero(mask)
    meanings = {ROW: [rows], "neuron": [rows, rows + 1]}.get(axis.name, [ids] if names is None else [ids, names])
    readings = {tuple(sorted(positions(chosen, keys, name))) for keys in meanings if are_among(keys, axis.keys)}
    may_be_reset = axis.name in ("", "index") and are_among(rows, axis.keys)
    if len(readings) != 1 or may_be_reset:
        raise EntrainError(
            f"{name}: the index of this Boolean mask does not say which units it means, for instance because it was reset; give the rows "
            "with their ids, table[mask], or mask.to_numpy() if the table has the order of the network")
    return np.fromiter(readings.pop(), int)


def _require_indices(name: str, numbers: np.ndarray, column: object, ids: np.ndarray) -> None:
    """Refuses bare numbers that may mean something else than indices."""
    remedy = "give the rows of their table, by_id(...) for ids, or by_index(...) for indices from 0"
    if column == "neuron":
        raise EntrainError(f"{name}: the column neuron counts from 1 in some tables, and from 0 in others; {remedy}")
    if numbers.ndim != 1 or numbers.size > 0 and numbers.dtype.kind not in "iu":
        raise EntrainError(f"{name}: must be a filter expression, a Boolean mask or integers; for other values, {remedy}")
    if len(numbers) == len(ids) > 2 and are_among(numbers, (0, 1)):
        raise EntrainError(f"{name}: has a 0 or 1 for each neuron, but is no Boolean mask; compare it with 1, or give by_index(...)")
    if are_among(numbers, range(len(ids))) and are_among(numbers, ids) and not are_among(numbers, ids[numbers.astype(int)]):
        raise EntrainError(
            f"{name}: the numbers {listed(numbers)} are ids, and also the indices of the units {listed(ids[numbers])}; {remedy}")


def joined(table: Table, keys: Sequence[Any]) -> Dict[str, Array]:
    """The columns of a table of units, with a row for each key.

    Rows are found by a column of ids, or else by the index. A table with neither is taken in its order.
    """
    columns = _described(table)
    ids = _id_column(columns)
    return {name: _ordered(column, ids, keys) for name, column in columns.items()}


def _described(table: Table) -> Dict[Any, Array]:
    """The columns, with the levels of an index that has several."""
    if table.rows is None:
        return dict(table.columns)
    return {**{name: replace(each, axes=(table.rows,)) for name, each in table.rows.coordinates.items()}, **table.columns}


def _ordered(column: Array, ids: Optional[Array], keys: Sequence[Any]) -> Array:
    if len(column.axes) != 1:
        raise EntrainError("units: each column must be a list or a vector, with a value for each unit")
    if ids is None and not column.axes[0].is_labelled:
        return column
    if ids is not None and ids.axes[0] is not column.axes[0]:
        column = labels.columns("units", Table({"id": ids, "column": column}))["column"]
    known = column.axes[0].keys if ids is None else list(ids.cells())
    if len(set(known)) != len(known):
        raise EntrainError("units: must have exactly one row for each id")
    return column.taken(positions(keys, known, "units: is joined by its column id or its index, and has no row for the units"))


def in_their_order(table: Table) -> Dict[str, Array]:
    """The columns of a table of units for a session that does not name its units. Refuses one that seems to have been sorted."""
    columns = labels.columns("units", table)
    ids = _id_column(columns)
    indexes = [column.axes[0] for column in table.columns.values()]
    if ids is not None and ids.values.dtype.kind in "iuf" and np.ptp(ids.values) == len(ids) - 1:
        indexes.append(Axis("id", ids))
    for index in filter(labels.is_shuffled, indexes):
        raise EntrainError(
            f"units: its rows have the order {listed(index.keys)}, but the session does not name its units. If the session has them in "
            "ascending order, sort the table. If it has the order of the table, name them, as in dict(zip(ids, spike_times)), or leave out "
            "the ids and reset the index")
    return columns
