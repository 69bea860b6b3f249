"""Saves the signals that calls take in place of files."""

import numbers
import os
from pathlib import Path
from typing import Any, List, Mapping, Optional

import numpy as np

from . import arguments, command, sessions


def saved(given: Any, folder: Path) -> Optional[List[str]]:
    """The values of the option ``signals``, with a file in the folder for each signal that is in memory."""
    if not isinstance(given, Mapping):
        return None if given is None else command.texts("signals", given)
    return [f"{name}={_source(signal, folder / f'signal-{number}')}" for number, (name, signal) in enumerate(given.items(), 1)]


def _source(signal: Any, stem: Path) -> str:
    if isinstance(signal, (str, os.PathLike)):
        return os.fspath(signal)
    if isinstance(signal, tuple) and len(signal) == 2 and np.ndim(signal[0]) > 0 and isinstance(signal[1], (numbers.Real, str)):
        return f"{_source(signal[0], stem)}@{arguments.time(signal[1])}"
    if hasattr(signal, "time_support"):  # a Ts, Tsd or TsdFrame of pynapple
        arrays = {name: np.asarray(getattr(signal, name)) for name in ("t", "d") if hasattr(signal, name)}
        if hasattr(signal, "columns"):
            arrays["columns"] = np.array(list(map(str, signal.columns)))
        np.savez(stem.with_suffix(".npz"), **arrays)
        return str(stem.with_suffix(".npz"))
    if hasattr(signal, "columns") or isinstance(signal, Mapping):
        return str(sessions.save_columns(signal, stem.with_suffix(".csv")))
    np.save(stem.with_suffix(".npy"), np.ascontiguousarray(arguments.array("signals", signal), float))
    return str(stem.with_suffix(".npy"))
