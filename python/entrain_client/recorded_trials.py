"""The single trials of a converted recording, in the same form as simulated ones."""

from typing import Any, Optional, Union

import h5py
import numpy as np

from . import alignment, pynapple_objects
from .command import EntrainError
from .record import Record, with_columns
from .recorded_counts import read_spikes
from .spikes import TOLERANCE_S, Spikes


class RecordedTrials(Spikes):
    """The trials of one session or of all. If the activity was recorded in bins, they have counts, but no spikes."""

    def __init__(self, recording: Any, session: Union[str, float, None]) -> None:
        """``recording``: a :class:`Recording`, whose module imports this one."""
        self._recording, self._session = recording, session
        with recording._open() as source:
            self._bin_s = float(source.attrs["bin_s"])
            begin_s = float(source.attrs["start_s"])
            self.window_s = (begin_s, round(begin_s + self._bin_s * len(recording.times_s), 9))
            groups = recording._groups(source, session)
            if not all("trials/rates" in group or "trials/offsets" in group for group in groups):
                raise EntrainError(f"{recording.file}: has only mean rates, and no single trials")
            used = recording.used_trials(session)
            self.binned = any("trials/rates" in group for group in groups)
            self._pooled = len(groups) > 1
            self._observed_ms = groups[0]["trials/observed_ms"][:] if not self._pooled and "trials/observed_ms" in groups[0] else None
            self._recorded_s = _event_times_s(used, alignment.origin(source).get("settings", {})) if len(groups) == 1 else None
            self._read_spikes([] if self.binned else groups)
            rows = groups[0]["neuron_index"][:] if len(groups) == 1 and "neuron_index" in groups[0] else slice(None)
        self.conditions = [recording.tasks[int(task) - 1] for task in used.task]
        self.trials = with_columns(Record(trial=np.arange(len(used.task)), condition=np.array(self.conditions)), used, "recorded_")
        self.unit_ids = recording.unit_ids[rows]
        columns = Record((name, np.asanyarray(column)[rows]) for name, column in recording.neurons.items() if np.ndim(column) == 1)
        self.units = Record(unit_id=self.unit_ids)
        self.units.update(columns)
        self._alignment = alignment.Alignment(event=recording._event, sessions=self.units.get("session"))

    def _read_spikes(self, groups: "list[h5py.Group]") -> None:
        parts = [(np.empty(0, dtype=int), np.empty(0), np.empty(0, dtype=int))]
        earlier = 0
        for group in groups:
            trial, times_s, neuron = read_spikes(group)
            parts.append((earlier + trial, times_s, group["neuron_index"][:][neuron] if len(groups) > 1 else neuron))
            earlier += len(group["trials/start"])
        trial, times_s, neuron = (np.concatenate([part[column] for part in parts]) for column in range(3))
        inside = times_s < self.window_s[1] - self.window_s[0] - TOLERANCE_S
        self.trial, self.times_s, self.neuron = trial[inside], np.round(self.window_s[0] + times_s[inside], 9), neuron[inside]

    def counts(self, bin_s: Optional[float] = None) -> np.ndarray:
        return self._recording.counts(bin_s, self._session)

    def to_pynapple(self, gap_s: float = 1.0) -> Any:
        if self.binned:
            return pynapple_objects.binned_activity(self.counts(), self.units, self.trials, self._events_s(gap_s), self.window_s)
        return pynapple_objects.spike_trains(
            self.times_s, self.trial, self.neuron, self.units, self.trials, self._events_s(gap_s), self.window_s, self._observed_s())

    def _observed_s(self) -> Optional[np.ndarray]:
        """The part of each window in which the units were observed; None if that is all. A ``TsGroup`` has one such time for all units."""
        problem = f"{self._recording.file}: pynapple would count units as silent while they were not observed"
        if self._pooled:
            raise EntrainError(f"{problem}, in the trials of other sessions; choose one with session=")
        if self._observed_ms is None:
            return None
        if not np.allclose(self._observed_ms, self._observed_ms[:, :1]):
            raise EntrainError(f"{problem}; use counts(), which has NaN there, or convert with keep_units for those observed together")
        return np.asarray(self.window_s[0] + self._observed_ms[:, 0].astype(float) / 1000)

    def _events_s(self, gap_s: float) -> np.ndarray:
        return pynapple_objects.event_times(len(self.conditions), self.window_s, gap_s, self._recorded_s)


def _event_times_s(trials: Record, settings: Record) -> Optional[np.ndarray]:
    """The time of the alignment event in each trial, on the clock of the recording; None if the trials have no such column."""
    times = trials.get(settings.get("align", "start_time"))
    if times is None or times.dtype.kind not in "iuf":
        return None
    return np.asarray(times * trials.get("time_unit_s", settings.get("time_unit_s", 1)), dtype=float)
