"""Converts the arguments of calls to what the command reads."""

import numbers
from pathlib import Path
from typing import Any, Dict, Mapping, Optional, Sequence, Tuple, Union

import h5py
import numpy as np

from . import alignment
from .command import EntrainError
from .units import Neurons

# Seconds, or a text with a unit such as "20ms".
Time = Union[float, str]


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


def perturbation(given: Mapping[str, Any], network: Path) -> Dict[str, object]:
    """The options of ``entrain perturb`` for the arguments of ``Experiment.perturb``. ``network``: the one whose neurons are meant."""
    options = dict(given)
    if "during" in options:
        raise EntrainError("during: give during_s, in seconds after the alignment event, or as texts such as 'go+100ms'")
    period = options.pop("during_s", None)
    begin, end = (None, None) if period is None else period
    drive = options.get("drive")
    return {
        **options, "from": time(begin), "to": time(end), "silence": neurons("silence", options.get("silence"), network),
        "drive": None if drive is None else f"{neurons('drive', drive[0], network)}: {drive[1]}",
        **changed_inputs(options.get("shift"), options.get("strength"), options.get("mix")),
    }  # fmt: skip


def fit(given: Mapping[str, object]) -> Dict[str, object]:
    """The options of a fit. ``no_couplings=False`` asks for couplings, whatever the directory has recorded."""
    refused = given.get("no_couplings")
    return dict(given) if refused is None else {**given, "no_couplings": None, "no_couplings" if refused else "couplings": True}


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
