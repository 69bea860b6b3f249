"""Rates and currents with the axes (conditions, time, neurons), or the last of these."""

from dataclasses import replace
from typing import Any, Optional, Tuple

import numpy as np

from . import data, labels
from .errors import EntrainError
from .forms import CONDITION, TIME, UNIT, Array, Axis, role


def ordered(name: str, given: Any, time_last: bool = False) -> Tuple[Array, Optional[np.ndarray]]:
    """An array with its axes and its rows in this order, and the times of the rows if it states them.

    ``time_last``: whether axes without a name are (conditions, neurons, time).
    """
    array = data.array(name, given)
    if not array.axes:
        raise TypeError(f"{name}: takes a file or an array of real numbers, which this {type(given).__name__} is not")
    for axis in array.axes:
        if any(isinstance(label, tuple) for label in axis.keys[:1]):
            raise EntrainError(f"{name}: has an index with several levels; give each its own axis, as to_xarray() does")
        if any(isinstance(label, str) and label.lower().startswith(TIME) and role(label) == TIME for label in axis.keys):
            raise EntrainError(f"{name}: has a column of times; make it the index, with set_index()")
    found = labels.roles(name, array, (CONDITION, UNIT, TIME) if time_last and len(array.axes) > 1 else (CONDITION, TIME, UNIT))
    for missing in (UNIT, TIME)[:1 + (CONDITION in found)]:
        if missing not in found:
            mask = None if array.mask is None else array.mask[None]
            array, found = replace(array, values=array.values[None], axes=(Axis(), *array.axes), mask=mask), [missing, *found]
    array = array.transposed([found.index(each) for each in (CONDITION, TIME, UNIT) if each in found])
    if TIME not in found or array.values.shape[-2] < 2:
        return array, None
    array, times_s = labels.in_order_of_time(name, array, len(found) - 2)
    rows = array.axes[-2]
    if rows.labels is not None and rows.labels.values.dtype.kind in "iuf":
        labels.step(name, rows.labels.values)
    return array, None if rows.counts_from_zero and not (rows.labels is not None and rows.labels.unit) else times_s


def numbers(name: str, array: Array) -> np.ndarray:
    """The values, which are NaN where they are missing. Only rates have a unit."""
    if array.unit and not name.endswith("rates"):
        raise TypeError(f"{name}: takes numbers without a unit; divide currents by scale.current of the cell, and weights also by 1 ms")
    if array.unit not in ("", "Hz"):
        raise TypeError(f"{name}: takes rates in Hz, not values in {array.unit}")
    values = array.numbers(name)
    return values.astype(float) if values.dtype == bool else values
