"""Saves the inputs and wanted outputs of a task, which calls take in place of files."""

import os
from pathlib import Path
from typing import Any, List, NamedTuple, Optional

import numpy as np

from . import data, labels
from .errors import EntrainError
from .forms import TIME, TRIAL, Array


class Saved(NamedTuple):
    """A file for the command, and what the array has stated: the names of its channels, and the length of its steps."""

    file: str
    names: Optional[List[str]] = None
    step_s: Optional[float] = None


def described(name: str, given: Any, folder: Path) -> Saved:
    """Saves an array (trials, time, channels) or (trials, time), whose named axes may have any order. ``name``: that of the argument."""
    if isinstance(given, (str, os.PathLike)):
        return Saved(os.fspath(given))
    array = data.array(name, given)
    if len(array.axes) not in (2, 3):
        raise EntrainError(f"{name}: has the shape {array.values.shape}: must be (trials, time, channels)")
    array = _ordered(name, array)
    for axis in array.axes:
        axis.require_used(name)
    if labels.is_shuffled(array.axes[0]):
        raise EntrainError(f"{name}: its trials have the order {labels.listed(array.axes[0].keys)}; sort them, or give it without labels")
    file = folder / f"{name}.npy"
    with np.errstate(over="ignore"):  # the command refuses what becomes infinite
        np.save(file, array.numbers(name).astype(np.float32, order="C"))
    channels = array.axes[2] if len(array.axes) == 3 else None
    names = None if channels is None or channels.counts_from_zero else [str(key) for key in channels.keys]
    return Saved(str(file), names, _step_s(name, array))


def _ordered(name: str, array: Array) -> Array:
    roles = [axis.role for axis in array.axes]
    if roles.count(TRIAL) > 1 or roles.count(TIME) > 1:
        raise EntrainError(f"{name}: has the axes {', '.join(axis.name for axis in array.axes)}: must have trial, time and channel")
    others = iter(axis for axis, role in enumerate(roles) if role not in (TRIAL, TIME))
    return array.transposed([roles.index(role) if role in roles else next(others) for role in (TRIAL, TIME, None)[:len(roles)]])


def _step_s(name: str, array: Array) -> Optional[float]:
    axis = array.axes[1]
    times_s = None if axis.counts_from_zero else axis.times_s(name)
    if times_s is None or len(times_s) < 2:
        return None
    step_s = float(times_s[-1] - times_s[0]) / (len(times_s) - 1)
    if step_s <= 0 or not np.allclose(np.diff(times_s), step_s, rtol=0.01, atol=0):
        raise EntrainError(f"{name}: its times must ascend in equal steps")
    return round(step_s, 6)
