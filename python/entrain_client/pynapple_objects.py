"""Objects of pynapple for recorded and simulated trials, on one clock."""

from typing import Any, Dict, Optional, Tuple

import numpy as np

from .command import EntrainError
from .record import Record, with_columns

# pynapple joins intervals that touch, and rounds times to nanoseconds.
_MIN_GAP_S = 1e-6
_DECIMALS = 9


def event_times(count: int, window_s: Tuple[float, float], gap_s: float, recorded_s: Optional[np.ndarray] = None) -> np.ndarray:
    """The time of the alignment event in each trial: the recorded one if the windows are apart, or else that of consecutive trials."""
    if gap_s <= 0:
        raise EntrainError(f"gap_s = {gap_s}: must be positive, because pynapple joins intervals that touch")
    begin_s, end_s = window_s
    if recorded_s is not None and (np.diff(np.sort(recorded_s)) > end_s - begin_s + _MIN_GAP_S).all():
        return recorded_s
    return (end_s - begin_s + gap_s) * np.arange(count) - begin_s


def _intervals(trials: Record, events_s: np.ndarray, window_s: "Tuple[float, float] | np.ndarray") -> Any:
    """``window_s`` may have a row for each trial. Columns that ``convert`` or pynapple would take for the limits get other names."""
    import pynapple

    limits_s = np.round(events_s[:, None] + np.asarray(window_s), _DECIMALS)
    order = np.argsort(events_s)
    order = order[limits_s[order, 0] < limits_s[order, 1]]
    own = Record(condition=trials.condition, event=events_s)
    columns = with_columns(own, trials, "recorded_", reserved=("start", "end", "start_time", "stop_time"))
    starts, ends = limits_s[order, 0], limits_s[order, 1]
    return pynapple.IntervalSet(starts, ends, metadata={name: np.asarray(column)[order] for name, column in columns.items()})


def _keys(units: Record) -> np.ndarray:
    return np.asarray(units.unit_id) if units.unit_id.dtype.kind in "iu" else np.arange(len(units.unit_id))


def _metadata(units: Record, order: np.ndarray) -> Dict[str, np.ndarray]:
    """pynapple has its own ``rate`` and ``index``, so columns with these names get a prefix."""
    return {name: np.asarray(column)[order] for name, column in with_columns(Record(), units, "recorded_", ("rate", "index")).items()}


def spike_trains(
    times_s: np.ndarray, trial: np.ndarray, neuron: np.ndarray, units: Record, trials: Record, events_s: np.ndarray,
    window_s: Tuple[float, float], observed_s: Optional[np.ndarray] = None,
) -> Any:
    """A ``TsGroup``. The first three arrays have an entry for each spike, and its time counts from the event of its trial.

    ``observed_s``: the beginning and the end of the part of each window that was observed; by default all of it.
    """
    import pynapple

    support = _intervals(trials, events_s, window_s if observed_s is None else observed_s)
    on_clock = np.round(np.clip(times_s, *window_s) + events_s[trial], _DECIMALS)
    keys = _keys(units)
    trains = np.split(on_clock[np.lexsort((on_clock, neuron))], np.cumsum(np.bincount(neuron, minlength=len(keys)))[:-1])
    order = np.argsort(keys)
    members = {int(keys[unit]): pynapple.Ts(trains[unit], time_support=support) for unit in order}
    return pynapple.TsGroup(members, time_support=support, metadata=_metadata(units, order))


def binned_activity(counts: np.ndarray, units: Record, trials: Record, events_s: np.ndarray, window_s: Tuple[float, float]) -> Any:
    """A ``TsdFrame`` of an array (trials, time, neurons), as ``count`` of a ``TsGroup`` gives it: its times are the centres of the bins."""
    import pynapple

    edges_s = np.linspace(*window_s, counts.shape[1] + 1)
    in_time, keys = np.argsort(events_s), _keys(units)
    order = np.argsort(keys)
    times_s = (events_s[in_time, None] + (edges_s[1:] + edges_s[:-1]) / 2).ravel()
    return pynapple.TsdFrame(
        times_s, counts[in_time][..., order].reshape(len(times_s), -1), time_support=_intervals(trials, events_s, window_s),
        columns=keys[order], metadata=_metadata(units, order))
