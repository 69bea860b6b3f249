"""Arrays that are known to hold the ids of units, or the indices of neurons."""

import importlib
from typing import Any, Iterable, Union

import numpy as np

from . import data
from .errors import EntrainError

# NumPy would give their results the type of their argument, although these are no ids.
_ALLOCATING = (np.empty_like, np.full_like, np.ones_like, np.zeros_like)


class _Call:
    """Stands in a pickle for the result of a call, which is made when the pickle is loaded."""

    def __init__(self, function: Any, *arguments: Any) -> None:
        self._call = (function, arguments)

    def __reduce__(self) -> Any:
        return self._call


class _Marked(np.ndarray):
    """Numbers whose type says what they mean. A part of them, in any order, keeps this type; what is computed from them does not."""

    def __array_wrap__(self, array: Any, context: Any = None, return_scalar: bool = False) -> Any:
        plain = array.view(np.ndarray)
        return plain[()] if plain.ndim == 0 else plain

    def __array_function__(self, function: Any, types: Any, arguments: Any, keywords: Any) -> Any:
        result = super().__array_function__(function, types, arguments, keywords)
        return result.view(np.ndarray) if function in _ALLOCATING else result

    def argsort(self, *arguments: Any, **keywords: Any) -> Any:
        return self.view(np.ndarray).argsort(*arguments, **keywords)

    def argpartition(self, *arguments: Any, **keywords: Any) -> Any:
        return self.view(np.ndarray).argpartition(*arguments, **keywords)

    def __reduce_ex__(self, protocol: Any) -> Any:
        """A pickle keeps the type where this package has been imported, as in a worker process, and a plain array elsewhere."""
        modules = _Call(getattr, _Call(importlib.import_module, "sys"), "modules")
        array_type = _Call(getattr, _Call(dict.get, modules, __name__), type(self).__name__, np.ndarray)
        return np.ndarray.view, (self.view(np.ndarray), array_type)

    def __repr__(self) -> str:
        return repr(self.view(np.ndarray))


class UnitIds(_Marked):
    """The ids of units."""


class NeuronIndices(_Marked):
    """The indices of neurons, from 0."""


def by_index(indices: Union[int, Iterable[Any]]) -> np.ndarray:
    """Names neurons by their indices in the network, from 0. Bare numbers mean the same, but are refused if they are ids of other units.

    ``indices``: one index, or several.

    >>> network.perturb(silence=entrain.by_index([3, 4, 5]))
    """
    numbers = _values("by_index", indices)
    if isinstance(indices, UnitIds) or numbers.ndim != 1 or numbers.dtype.kind not in "iuf" or (numbers != np.round(numbers)).any():
        raise EntrainError("by_index: takes whole numbers; give ids or a Boolean mask without it")
    return numbers.astype(int).view(NeuronIndices)


def by_id(ids: Union[int, str, Iterable[Any]]) -> np.ndarray:
    """Names units by the ids that they have in the recording. Without this, numbers are the indices of neurons, from 0.

    ``ids``: one id, or several. The arrays ``unit_ids`` and the columns ``unit_id`` of this package are marked in this way already, until
    they are converted to lists or to pandas, or passed through functions such as ``np.unique`` and ``np.concatenate``. If the ids
    are numbers and the units also have names, a text such as ``"1"`` means a name.

    >>> network.perturb(silence=entrain.by_id([55, 8]))
    """
    return _values("by_id", ids).view(UnitIds)


def _values(name: str, given: Any) -> np.ndarray:
    found = data.array(name, given)
    if found.mask is not None or found.unit:
        raise EntrainError(f"{name}: takes no missing values and no unit; give only those that you mean, as from compressed() or dropna()")
    return found.values if found.axes else found.values[None]
