"""The forms in which ``data.read`` hands on the data of users. They have a place for everything that a known type can state."""

import re
from dataclasses import dataclass, field, replace
from typing import Any, Container, Dict, Iterator, List, Mapping, Optional, Sequence, Tuple, Union

import numpy as np

from .errors import EntrainError
from .record import ROW

TIME, TRIAL, UNIT, CONDITION = "time", "trial", "unit", "condition"
_ROLES = {
    TIME: {"time", "t", "timestamp", "bin", "frame"}, TRIAL: {"trial"}, CONDITION: {"condition", "task"},
    UNIT: {"unit", "neuron", "cell", "cluster", "id"},
}
_PRE = {"pre", "presynaptic", "from", "source", "src", "sender"}
_POST = {"post", "postsynaptic", "to", "target", "receiver"}
SECONDS = {"s": 1, "sec": 1, "second": 1, "ms": 1e-3, "msec": 1e-3, "millisecond": 1e-3, "us": 1e-6, "µs": 1e-6, "microsecond": 1e-6}


def words(name: object) -> List[str]:
    """The words of a name, in lower case and in the singular."""
    found = (word.lower() for word in re.findall(r"[A-Z]+(?![a-z])|[A-Z]?[a-zµ]+", str(name)))
    return [word[:-1] if len(word) > 2 and word.endswith("s") else word for word in found]


def role(name: object) -> str:
    """What an axis or a column with this name counts: ``TIME``, ``TRIAL``, ``UNIT``, ``CONDITION``, or nothing that is known."""
    return next((each for each, known in _ROLES.items() if known.intersection(words(name))), "")


def end(name: object) -> str:
    """Which end of a synapse an axis or a column names, if any."""
    named = set(words(name))
    return "" if bool(named & _PRE) == bool(named & _POST) else "pre" if named & _PRE else "post"


@dataclass(frozen=True, eq=False)
class Axis:
    """``coordinates``: further values for each position, such as metadata, or the levels of an index that has several.

    ``binding``: the names of those that must be used or refused. ``dimension``: what xarray calls the axis.
    """

    name: str = ""
    labels: Optional["Array"] = None
    coordinates: Mapping[str, "Array"] = field(default_factory=dict)
    binding: Tuple[str, ...] = ()
    dimension: str = ""

    @property
    def role(self) -> str:
        """Without a name, durations and floating-point numbers are times, as in the objects that pynapple makes for pandas."""
        if self.labels is not None and (self.labels.unit == "s" or not self.name and self.labels.values.dtype.kind in "fM"):
            return TIME
        return role(self.name)

    @property
    def keys(self) -> List[Any]:
        return [] if self.labels is None else list(self.labels.cells())

    @property
    def counts_from_zero(self) -> bool:
        """Whether its labels, if it has any, only number the positions."""
        labels = self.labels
        return labels is None or labels.values.dtype.kind in "iu" and np.array_equal(labels.values, np.arange(len(labels)))

    @property
    def is_labelled(self) -> bool:
        """pandas labels every axis, so numbers from 0 say something only under a name."""
        return self.labels is not None and (self.name not in ("", ROW) or not self.counts_from_zero)

    def times_s(self, argument: str) -> Optional[np.ndarray]:
        """Its labels in seconds; None unless they are times. Those of bins and frames are only their numbers."""
        if self.labels is None or self.role != TIME:
            return None
        if self.labels.values.dtype.kind == "M":
            raise EntrainError(f"{argument}: has dates as its times; subtract the date at which the clock of the trials shows 0")
        if self.labels.unit not in ("", "s"):
            raise EntrainError(f"{argument}: its axis {self.name} has the unit {self.labels.unit}; give the times in seconds")
        named = words(self.name)
        if not self.labels.unit and {"bin", "frame"}.intersection(named) and self.labels.values.dtype.kind != "f":
            return None
        return self.labels.numbers(argument).astype(float) * (1 if self.labels.unit or not named else SECONDS.get(named[-1], 1))

    def columns(self) -> Dict[str, "Array"]:
        """What it states, as the columns of a table."""
        name = self.name or (TIME if self.role == TIME else "")
        return {**({} if self.labels is None or name in ("", ROW) else {name: self.labels}), **self.coordinates}

    def require_used(self, argument: str, used: Container[str] = ()) -> None:
        """Refuses a binding coordinate that is not among those that the caller uses."""
        for name in (each for each in self.binding if each not in used):
            method = "swap_dims" if role(name) == TIME else "set_index"
            raise EntrainError(
                f"{argument}: cannot use its coordinate {name}; give its {method}({self.dimension}={name!r}) if these are the labels of "
                f"the axis, or else its drop_vars({name!r})")

    def taken(self, order: Any) -> "Axis":
        coordinates = {name: each.taken(order) for name, each in self.coordinates.items()}
        return replace(self, labels=None if self.labels is None else self.labels.taken(order), coordinates=coordinates)


@dataclass(frozen=True, eq=False)
class Stated:
    """``meaning``: what the type says of its values, such as ``ids``, or the kind of a signal.

    ``observed_s``: the beginning and the end of each period that was recorded. ``origin``: the NWBFile on whose clock the times are.
    """

    meaning: str = ""
    observed_s: Optional[np.ndarray] = None
    origin: Any = None


@dataclass(frozen=True, eq=False)
class Array:
    """Values with any number of axes. If their type is ``object``, they are texts, or are still to be read, as in a list of arrays.

    ``mask``: true where a value is missing. ``unit``: ``s``, ``Hz``, ``radians``, ``degrees``, or another one as it was written.
    """

    values: np.ndarray
    axes: Tuple[Axis, ...]
    mask: Optional[np.ndarray] = None
    unit: str = ""
    name: str = ""
    stated: Stated = Stated()

    def __len__(self) -> int:
        return len(self.values)

    @property
    def is_labelled(self) -> bool:
        return any(axis.is_labelled for axis in self.axes)

    def numbers(self, argument: str) -> np.ndarray:
        """The values, with NaN for those that are missing."""
        if self.values.dtype.kind not in "biuf":
            raise TypeError(f"{argument}: takes real numbers, not values such as {next(iter(self.values.flat), None)!r}")
        return self.values if self.mask is None else np.where(self.mask, np.nan, self.values)

    def cells(self) -> Iterator[Any]:
        """The values of a vector, with an empty text for those that are missing."""
        missing = np.isnan(self.values) if self.values.dtype.kind == "f" else np.zeros(self.values.shape, bool)
        missing = missing if self.mask is None else missing | self.mask
        return ("" if is_missing else cell for cell, is_missing in zip(self.values, missing))

    def taken(self, order: Any, axis: int = 0) -> "Array":
        """The positions of one axis in another order."""
        axes = tuple(each.taken(order) if index == axis else each for index, each in enumerate(self.axes))
        mask = None if self.mask is None else self.mask.take(order, axis)
        return replace(self, values=self.values.take(order, axis), axes=axes, mask=mask)

    def transposed(self, order: Sequence[int]) -> "Array":
        mask = None if self.mask is None else self.mask.transpose(order)
        return replace(self, values=self.values.transpose(order), axes=tuple(self.axes[axis] for axis in order), mask=mask)


@dataclass(frozen=True, eq=False)
class Table:
    """Named arrays. ``rows``: the index of a DataFrame. A mapping has none, and its arrays may differ in length and labels.

    ``header``: the axis of the names, with what is known of each column.
    """

    columns: Mapping[Any, Array]
    rows: Optional[Axis] = None
    header: Axis = Axis()
    stated: Stated = Stated()


@dataclass(frozen=True, eq=False)
class Sparse:
    """The stored elements of a matrix. ``oriented``: whether its type says that the rows are postsynaptic neurons."""

    rows: np.ndarray
    columns: np.ndarray
    values: np.ndarray
    shape: Tuple[int, int]
    oriented: bool = False


@dataclass(frozen=True, eq=False)
class Nwb:
    """An NWBFile, which the command reads as a file."""

    content: Any


Form = Union[Array, Table, Sparse, Nwb]
