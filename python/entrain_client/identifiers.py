"""Arrays that are known to hold the ids of units, or the indices of neurons."""

import importlib
from typing import Any, Iterable, Union

import numpy as np

from .command import EntrainError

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
        plain = np.asarray(array)
        return plain[()] if plain.ndim == 0 else plain

    def __array_function__(self, function: Any, types: Any, arguments: Any, keywords: Any) -> Any:
        result = super().__array_function__(function, types, arguments, keywords)
        return np.asarray(result) if function in _ALLOCATING else result

    def argsort(self, *arguments: Any, **keywords: Any) -> Any:
        return np.asarray(self).argsort(*arguments, **keywords)

    def argpartition(self, *arguments: Any, **keywords: Any) -> Any:
        return np.asarray(self).argpartition(*arguments, **keywords)

    def __reduce_ex__(self, protocol: Any) -> Any:
        """A pickle keeps the type where this package has been imported, as in a worker process, and a plain array elsewhere."""
        modules = _Call(getattr, _Call(importlib.import_module, "sys"), "modules")
        array_type = _Call(getattr, _Call(dict.get, modules, __name__), type(self).__name__, np.ndarray)
        return np.ndarray.view, (np.asarray(self), array_type)

    def __repr__(self) -> str:
        return repr(np.asarray(self))


class UnitIds(_Marked):
    """The ids of units."""


class NeuronIndices(_Marked):
    """The indices of neurons, from 0."""


def by_index(indices: Union[int, Iterable[Any]]) -> np.ndarray:
    """Names neurons by their indices in the network, from 0. Bare numbers mean the same, but are refused if they are ids of other units.

    ``indices``: one index, or several.

    >>> network.perturb(silence=entrain.by_index([3, 4, 5]))
    """
    numbers = np.atleast_1d(np.asarray(list(indices) if isinstance(indices, Iterable) else indices))
    if isinstance(indices, UnitIds) or numbers.ndim != 1 or numbers.dtype.kind not in "iuf" or (numbers != np.round(numbers)).any():
        raise EntrainError("by_index: takes whole numbers; give ids or a Boolean mask without it")
    return numbers.astype(int).view(NeuronIndices)


def by_id(ids: Union[int, str, Iterable[Any]]) -> np.ndarray:
    """Names units by the ids that they have in the recording. Without this, numbers are the indices of neurons, from 0.

    ``ids``: one id, or several. The arrays ``unit_ids`` and the columns ``unit_id`` of this package are marked in this way already, until
    they are converted to lists or to pandas, or passed through functions such as ``np.unique`` and ``np.concatenate``.

    >>> network.perturb(silence=entrain.by_id([55, 8]))
    """
    listed = list(ids) if isinstance(ids, Iterable) and not isinstance(ids, (str, np.ndarray)) else ids
    return np.atleast_1d(np.asarray(listed)).view(UnitIds)
