"""Reads the signals that recordings and networks have stored."""

import collections
import functools
import hashlib
import json
from pathlib import Path
from typing import Any, Deque, Dict, List, Mapping, Sequence, Tuple

import h5py
import numpy as np

from . import alignment
from .record import Record
from .tables import read_cells

# The steps in which the engine stores signals.
_STEP_S = 0.005


def read_signals(source: h5py.File, rows: np.ndarray, margins: bool = False) -> Record:
    """The signals of the trials in these rows of the table of trials, as :meth:`Recording.signals` describes them."""
    layout = json.loads(source["signals/layout"][()])
    timing = layout["timing"]
    steps = source["signals/values"].shape[1]
    margin = (steps - int(np.ceil(timing["rows"] * timing["bin_width_s"] / _STEP_S - 1e-6))) // 2
    kept = np.arange(steps) if margins else np.arange(margin, steps - margin)
    values = source["signals/values"][:][np.searchsorted(source["signals/trial"][:], rows)][:, kept]
    times_s = np.round(timing["start_s"] + _STEP_S * (kept - margin), 9)
    ends = np.cumsum([len(signal["channels"]) for signal in layout["signals"]])
    return Record(
        (signal["name"], Record(data=own, times_s=times_s, channels=signal["channels"], events=signal["events"], trial=rows))
        for signal, own in zip(layout["signals"], np.split(values, ends[:-1], axis=2))
    )


def sources_of_trials(directory: Path, conditions: Sequence[str], given: Any) -> Dict[str, np.ndarray]:
    """The column ``signals_of`` for simulated trials of these conditions; none unless the network and its recording have signals.

    ``given``: the signals that have replaced recorded ones, as :meth:`Experiment.simulate` takes them.
    """
    learned = directory / "signals.h5"
    files = alignment.recording_files(directory) if learned.is_file() else []
    if not files:
        return {}
    fold = alignment.read_json(directory / "provenance.json").get("held_out_fold") or 0
    network, recording = ((file.resolve(), alignment.fingerprint(file)) for file in (learned, files[0]))
    rows, signals = _learned_rows(network, recording, fold)
    if not rows:
        return {}
    names = alignment.of(directory).task_names(len(rows))
    new_signals = len(given) if isinstance(given, (Mapping, list, tuple)) else int(given is not None)
    turns: Dict[str, int] = collections.Counter()
    found = []
    for condition in conditions:
        own = rows[names.index(condition)]
        found.append(own[turns[condition] % len(own)] if new_signals < signals else -1)
        turns[condition] += 1
    return {"signals_of": np.array(found)}


@functools.lru_cache(maxsize=16)
def _learned_rows(learned: Tuple[Path, str], recording: Tuple[Path, str], fold: int) -> Tuple[List[List[int]], int]:
    """For each condition, the rows of the trials whose signals a network has kept, in its order; and the number of signals.

    The network has copies of the values, so they identify the trials. Each file comes with its fingerprint, for the cache.
    """
    with h5py.File(learned[0], "r") as network, h5py.File(recording[0], "r") as source:
        if "signals" not in source:
            return [], 0
        columns = source["trial_attributes"]
        tasks = read_cells(columns["task"].asstr()[:])
        folds = read_cells(columns["fold"].asstr()[:]) if "fold" in columns else np.full(len(tasks), np.nan)
        training: Dict[object, Deque[int]] = collections.defaultdict(collections.deque)
        for row, values in zip(source["signals/trial"][:], source["signals/values"]):
            if folds[row] != fold:
                training[tasks[row] - 1, hashlib.sha256(values).digest()].append(int(row))
        conditions = network["signals/trial"][:]
        rows: List[List[int]] = [[] for _ in range(1 + conditions.max())]
        for condition, values in zip(conditions, network["signals/values"]):
            equal = training[condition, hashlib.sha256(values).digest()]
            if not equal:
                return [], 0
            rows[condition].append(equal.popleft())
        return rows, len(json.loads(source["signals/layout"][()])["signals"])
