"""Passes new inputs and wanted outputs to a network that has learned a task."""

from pathlib import Path
from typing import Any, Dict, List, Mapping, Optional

import h5py
import numpy as np

from . import arguments, data, task_arrays
from .batches import stored_json
from .errors import EntrainError


def is_task(network: Path) -> bool:
    """Whether the network in a directory has learned a task."""
    if not (network / "readout.h5").exists():
        return False
    with h5py.File(network / "readout.h5", "r") as source:
        return "tau_ms" in source.attrs


def with_inputs(given: Mapping[str, Any], network: Path) -> Dict[str, Any]:
    """The arguments of a call, in which ``signals`` that are the inputs of many trials of a task have become ``inputs``."""
    signals = given.get("signals")
    array = signals.get("inputs") if isinstance(signals, Mapping) and len(signals) == 1 else signals
    if array is None or isinstance(array, (str, Mapping)) or getattr(array, "ndim", 0) != 3 or not is_task(network):
        return dict(given)
    if given.get("inputs") is not None:
        raise EntrainError("inputs, signals: only one can be given")
    return {**given, "inputs": array, "signals": None}


def saved(given: Mapping[str, Any], folder: Path, network: Path) -> Dict[str, Any]:
    """The arguments of a test or a perturbation, with a file in the folder for the ``inputs`` and the ``wanted`` outputs of a task."""
    options = with_inputs(given, network)
    for name in "inputs", "wanted":
        if options.get(name) is not None:
            options[name], names, step_s = task_arrays.described(name, options[name], folder)
            if (names is not None or step_s is not None) and is_task(network):
                _require_learned(name, names, step_s, network)
    if options.get("choice_window") is not None and not data.is_single(options["choice_window"]):
        options["choice_window"] = arguments.window(arguments.pair("choice_window", options["choice_window"]))
    return options


def _require_learned(name: str, names: Optional[List[str]], step_s: Optional[float], network: Path) -> None:
    """Refuses labels that state other channels or steps than the network has learned."""
    with h5py.File(network / "signals.h5", "r") as signals, h5py.File(network / "readout.h5", "r") as readout:
        learned_s = readout["times"][0] / 1000
        learned = (stored_json(signals["signals/layout"]).signals[0] if name == "inputs" else stored_json(readout["description"])).channels
    if step_s is not None and not np.isclose(step_s, learned_s):
        raise EntrainError(f"{name}: has steps of {step_s:g} s, but the network has learned steps of {learned_s:g} s")
    if names is not None and names != learned and set(names) & set(learned):
        raise EntrainError(f"{name}: has the channels {', '.join(names)}, but the network has learned {', '.join(learned)}, in this order")
