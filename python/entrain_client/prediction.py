"""The firing rates that a fitted network predicts, beside the recorded ones."""

from pathlib import Path
from typing import Any, List, Tuple

import h5py
import numpy as np

from .alignment import Alignment
from .command import EntrainError
from .record import Record
from .results import long_table
from .trial_prediction import TrialPrediction


class Prediction:
    """The PSTHs of a network and of the recorded trials that it was scored on. Both are smoothed in the same way.

    ``model_hz`` and ``recorded_hz`` (conditions, time, neurons): the rates; NaN where a neuron was not observed. ``held_out``: whether the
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
        self._alignment = alignment
        self.task_names: List[str] = alignment.task_names(tasks)
        self.unit_ids: np.ndarray = alignment.unit_ids(neurons)

    def __repr__(self) -> str:
        return f"rates of {len(self.unit_ids)} neurons in {len(self.task_names)} conditions, {len(self.times_s)} bins"

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each condition, time and neuron: ``model_hz`` and ``recorded_hz``. Needs pandas."""
        neurons = np.arange(len(self.unit_ids))
        return long_table(
            self.task_names, self.times_s, neurons, self.unit_ids, self._alignment, model_hz=self.model_hz, recorded_hz=self.recorded_hz)

    def trajectories(self, components: int = 3) -> Record:
        """Projects both PSTHs onto the first principal components of the recorded ones, over all conditions.

        Returns a table with a row for each ``condition``, ``time_s`` and ``component`` (from 1): the projections ``model_hz`` and
        ``recorded_hz``, and the fraction of the recorded variance that the component has, ``variance``. Where a neuron was not observed,
        both count it with its mean rate.
        """
        model, recorded, variance = self._projections(components)
        task, time, component = np.indices(model.shape).reshape(3, -1)
        return Record(
            condition=np.array(self.task_names)[task], time_s=self.times_s[time], component=component + 1, model_hz=model.ravel(),
            recorded_hz=recorded.ravel(), variance=variance[component])

    def plot_trajectories(self, ax: Any = None) -> Any:
        """Draws the :meth:`trajectories` in the plane of the first two components, and each of these over time.

        ``ax``: three axes to draw on. Needs Matplotlib; returns its figure.
        """
        from . import figures

        label = "held-out trials" if self.held_out else "recorded"
        return figures.trajectories(self.times_s, *self._projections(2), self.task_names, label, ax, self._alignment.event)

    def _projections(self, components: int) -> Tuple[np.ndarray, np.ndarray, np.ndarray]:
        tasks, bins, neurons = self.recorded_hz.shape
        if not 1 <= components <= min(tasks * bins, neurons):
            raise EntrainError(f"components = {components}: must be from 1 to {min(tasks * bins, neurons)}")
        observed = np.isfinite(self.recorded_hz) & np.isfinite(self.model_hz)
        mean_hz = np.where(observed, self.recorded_hz, 0).sum(axis=(0, 1), dtype=float) / np.maximum(1, observed.sum(axis=(0, 1)))
        model, recorded = (np.where(observed, rates_hz - mean_hz, 0) for rates_hz in (self.model_hz, self.recorded_hz))
        _, spread, directions = np.linalg.svd(recorded.reshape(-1, neurons), full_matrices=False)
        axes = directions[:components].T * np.where(directions[:components].sum(axis=1) < 0, -1, 1)
        model, recorded = (np.where(observed.any(axis=2)[..., None], rates @ axes, np.nan) for rates in (model, recorded))
        return model, recorded, spread[:components] ** 2 / (spread**2).sum()


class MeansOfTrials(Prediction):
    """The means of predicted single trials in each condition."""

    def __init__(self, trials: TrialPrediction, alignment: Alignment) -> None:
        self.task_names = alignment.tasks or sorted(set(trials.conditions))
        observed = ~np.isnan(trials.counts)
        chosen = np.array([[own == name for own in trials.conditions] for name in self.task_names], dtype=float)
        sizes = np.tensordot(chosen, observed, 1)
        self.model_hz, self.recorded_hz = (
            np.tensordot(chosen, np.where(observed, rates_hz, 0), 1) / np.where(sizes > 0, sizes, np.nan)
            for rates_hz in (trials.network_hz, trials.counts / trials.bin_s))
        self.held_out = True
        self.times_s, self.unit_ids, self._alignment = trials.times_s, trials.unit_ids, alignment
