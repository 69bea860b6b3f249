"""The firing rates that a fitted network predicts, beside the recorded ones."""

from pathlib import Path
from typing import Any, List

import h5py
import numpy as np

from .alignment import Alignment
from .results import long_table


class Prediction:
    """The PSTHs of a network and of the recorded trials that it was scored on. Both are smoothed in the same way.

    ``model_hz`` and ``recorded_hz`` (tasks, time, neurons): the rates; NaN where a neuron was not observed. ``held_out``: whether the
    recorded trials are held-out ones, and not all trials. ``times_s`` (time): the beginning of each bin in seconds after the alignment
    event. ``task_names``: the conditions. ``unit_ids``: the id of each neuron in the recording.
    """

    def __init__(self, file: Path, alignment: Alignment, bin_ms: float) -> None:
        with h5py.File(file, "r") as source:
            self.model_hz: np.ndarray = source["model_hz"][:]
            self.recorded_hz: np.ndarray = source["recorded_hz"][:]
            self.held_out = bool(source.attrs["held_out_fold"] > 0)
        tasks, bins, neurons = self.model_hz.shape
        self.times_s: np.ndarray = alignment.seconds(bin_ms * np.arange(bins))
        self.task_names: List[str] = alignment.task_names(tasks)
        self.unit_ids: np.ndarray = alignment.unit_ids(neurons)

    def __repr__(self) -> str:
        return f"rates of {len(self.unit_ids)} neurons in {len(self.task_names)} conditions, {len(self.times_s)} bins"

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each task, time and neuron: ``model_hz`` and ``recorded_hz``. Needs pandas."""
        neurons = np.arange(len(self.unit_ids))
        return long_table(self.task_names, self.times_s, neurons, self.unit_ids, model_hz=self.model_hz, recorded_hz=self.recorded_hz)
