"""Converts the arguments of calls to what the command reads."""

import numbers
from typing import Iterable, Optional, Sequence, Union

import numpy as np

from .command import EntrainError

# A condition; the numbers of neurons; or a Boolean mask with an entry for each neuron.
Neurons = Union[str, Iterable[int], np.ndarray, None]

# Seconds, or a text with a unit such as "20ms".
Time = Union[float, str]


def neurons(name: str, given: Neurons, count: int) -> Optional[str]:
    """Neurons as on the command line, where they count from 1. ``count``: the number of neurons of the network."""
    if given is None or isinstance(given, str):
        return given
    chosen = np.asarray(list(given))
    if chosen.dtype == bool:
        if chosen.shape != (count,):
            raise EntrainError(f"{name}: a Boolean mask of shape {chosen.shape}: must have an entry for each of the {count} neurons")
        chosen = np.flatnonzero(chosen)
    if chosen.size == 0:
        raise EntrainError(f"{name}: selects no neuron")
    if chosen.ndim != 1 or chosen.dtype.kind not in "iuf" or (chosen != np.round(chosen)).any():
        raise EntrainError(f"{name}: must be a condition, a Boolean mask, or numbers of neurons")
    if chosen.min() < 0:
        raise EntrainError(f"{name}: neuron {chosen.min()}: must not be negative")
    # Runs of consecutive neurons keep the command line short.
    runs = np.split(chosen.astype(int) + 1, np.flatnonzero(np.diff(chosen.astype(int)) != 1) + 1)
    return ",".join(f"{run[0]}:{run[-1]}" if len(run) > 8 else ",".join(map(str, run)) for run in runs)


def time(given: object) -> object:
    """A time with its unit. Numbers are seconds."""
    return f"{float(given):.9f}".rstrip("0").rstrip(".") + "s" if isinstance(given, numbers.Real) else given


def window(given: Union[str, Sequence[Time], None]) -> Optional[str]:
    """A beginning and an end, such as ``-0.5s:2s``."""
    if given is None or isinstance(given, str):
        return given
    if len(given) != 2:
        raise EntrainError(f"window: has {len(given)} values: must have a beginning and an end, such as (-0.5, 2)")
    return f"{time(given[0])}:{time(given[1])}"
