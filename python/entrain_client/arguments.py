"""Converts the arguments of calls to what the command reads."""

import numbers
from pathlib import Path
from typing import Dict, Mapping, Optional, Sequence, Tuple, Union

import h5py
import numpy as np

from . import alignment
from .command import EntrainError
from .units import Neurons

# Seconds, or a text with a unit such as "20ms".
Time = Union[float, str]
# Smaller numbers without a unit are more likely to be seconds than ms.
_MIN_BARE_MS = 10


def neurons(name: str, given: Neurons, directory: Path) -> Optional[str]:
    """Neurons of the network in a directory, as on the command line, where they count from 1."""
    if given is None or isinstance(given, str):
        return given
    if not (directory / "wpIndexIn.h5").exists():
        raise EntrainError(f"{directory}: has no network; run init() first")
    with h5py.File(directory / "wpIndexIn.h5", "r") as file:
        chosen = alignment.of(directory).indices(name, given, len(file["wpIndexIn/offsets"]) - 1)
    if chosen.size == 0:
        raise EntrainError(f"{name}: selects no neuron")
    # Runs of consecutive neurons keep the command line short.
    runs = np.split(chosen + 1, np.flatnonzero(np.diff(chosen) != 1) + 1)
    return ",".join(f"{run[0]}:{run[-1]}" if len(run) > 8 else ",".join(map(str, run)) for run in runs)


def changed_inputs(
    shift: Union[str, Tuple[str, float], None], strength: Union[str, Tuple[str, float], None], mix: Union[str, Mapping[str, float], None]
) -> Dict[str, Optional[str]]:
    """The options that show a network other events or conditions. Texts are passed on as they are."""
    return {
        "shift": shift if shift is None or isinstance(shift, str) else f"{shift[0]}: {shift[1]}",
        "strength": strength if strength is None or isinstance(strength, str) else f"{strength[0]}: {100 * strength[1]}%",
        "mix": mix if mix is None or isinstance(mix, str) else ", ".join(f"{task}: {100 * share}%" for task, share in mix.items()),
    }


def check_period(during: Optional[Tuple[object, object]], during_s: object) -> None:
    """Refuses a perturbation with two periods, or with a ``during`` that seems to be in seconds."""
    if during is None:
        return
    if during_s is not None:
        raise EntrainError("during and during_s: only one of them can be given")
    if 0 < max((abs(float(time)) for time in during if isinstance(time, numbers.Real)), default=0) < _MIN_BARE_MS:
        begin, end = during
        raise EntrainError(
            f"during=({begin}, {end}) is in ms; for seconds after the alignment event, write during_s=({begin}, {end}), "
            'and for such short times, texts such as "2ms"')


def time_ms(given: object) -> object:
    """A time with its unit. Numbers are ms."""
    return f"{given}ms" if isinstance(given, numbers.Real) else given


def couplings(no_couplings: Optional[bool]) -> Dict[str, bool]:
    """The option for a fit with or without couplings. None leaves the choice to the directory."""
    return {} if no_couplings is None else {"no_couplings" if no_couplings else "couplings": True}


def variability(wanted: Optional[bool]) -> Dict[str, bool]:
    """The option for a fit with or without trial currents. None leaves the choice to the directory."""
    return {} if wanted is None else {"variability" if wanted else "no_variability": True}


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
