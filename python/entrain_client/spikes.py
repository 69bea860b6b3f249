"""The simulated spikes of all neurons."""

from pathlib import Path
from typing import Any, List, Optional, Tuple

import h5py
import numpy as np

from .alignment import Alignment
from .command import EntrainError
from .record import Record

# Far less than a time step, and more than the rounding error of a spike time.
TOLERANCE_S = 1e-7


def whole_bins(duration_s: float, width_s: float) -> int:
    """The number of complete bins in a trial."""
    if not 0 < width_s <= duration_s + TOLERANCE_S:
        raise EntrainError(f"bin_s = {width_s}: must be positive, and at most the {duration_s:g} s of a trial")
    return int((duration_s + TOLERANCE_S) / width_s)


def histogram(trial: np.ndarray, times_s: np.ndarray, neuron: np.ndarray, shape: Tuple[int, int, int], width_s: float) -> np.ndarray:
    """Counts spikes, whose times count from the beginning of the window, in an array (trials, time, neurons)."""
    bins = ((times_s + TOLERANCE_S) / width_s).astype(int)
    whole = bins < shape[1]
    cells = np.ravel_multi_index((trial[whole], bins[whole], neuron[whole]), shape)
    return np.bincount(cells, minlength=int(np.prod(shape))).reshape(shape)


class Spikes:
    """The spikes of all neurons in simulated trials, within the learned window. Created by :meth:`Experiment.simulate`.

    ``times_s``, ``trial`` and ``neuron`` (spikes): the time of each spike after the alignment event, and the indices of its trial and its
    neuron. ``conditions`` (trials): the condition of each trial. ``unit_ids``: the id of each neuron in the recording. ``window_s``: the
    beginning and the end of the trials.
    """

    def __init__(self, file: Path, alignment: Alignment, duration_ms: float, bin_ms: float, hidden: bool = False) -> None:
        with h5py.File(file, "r") as source:
            tasks = source["trials/task"][:]
            trial = np.repeat(np.arange(len(tasks)), np.diff(source["trials/offsets"][:]))
            times_ms = source["spikes/network/timestamps"][:] - source["trials/start"][:][trial] - source.attrs["stim_off_ms"]
            inside = (times_ms > -1000 * TOLERANCE_S) & (times_ms < duration_ms - 1000 * TOLERANCE_S)
            neurons = int(source.attrs["neurons"]) - (0 if hidden else alignment.hidden)
            neuron = source["spikes/network/node_ids"][:].astype(int)
            inside &= neuron < neurons
            self.neuron: np.ndarray = neuron[inside]
            self.unit_ids: np.ndarray = alignment.unit_ids(neurons)
            names = alignment.task_names(int(source.attrs["tasks"]))
        self.times_s: np.ndarray = alignment.seconds(times_ms[inside])
        self.trial: np.ndarray = trial[inside]
        self.conditions: List[str] = [names[task] for task in tasks]
        self.window_s = (alignment.start_s, round(alignment.start_s + duration_ms / 1000, 9))
        self._bin_s = bin_ms / 1000
        self._alignment = alignment

    def __repr__(self) -> str:
        return f"{len(self.times_s)} spikes of {len(self.unit_ids)} neurons in {len(self.conditions)} trials"

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each spike: ``trial``, ``condition``, ``unit_id`` and ``time_s``. Needs pandas."""
        conditions = np.array(self.conditions, dtype=object)[self.trial]
        table = Record(trial=self.trial, condition=conditions, unit_id=self.unit_ids[self.neuron], time_s=self.times_s)
        return Record(table, **self._alignment.session_column(self.neuron)).to_pandas()

    def counts(self, bin_s: Optional[float] = None) -> np.ndarray:
        """The number of spikes in each bin, (trials, time, neurons). An incomplete last bin is left out.

        ``bin_s``: the width of the bins; by default, that of the targets.
        """
        width_s = self._bin_s if bin_s is None else bin_s
        shape = (len(self.conditions), whole_bins(self.window_s[1] - self.window_s[0], width_s), len(self.unit_ids))
        return histogram(self.trial, self.times_s - self.window_s[0], self.neuron, shape, width_s)

    def to_pynapple(self, gap_s: float = 1.0) -> Any:
        """A ``TsGroup`` whose keys are the ids of the units, or their indices if the ids are no integers. Needs pynapple.

        The trials follow each other on one clock, ``gap_s`` apart. They are its ``time_support``, with the metadata ``condition`` and
        ``event``, the time of the alignment event.
        """
        import pynapple

        if gap_s <= 0:
            raise EntrainError(f"gap_s = {gap_s}: must be positive, because pynapple joins intervals that touch")
        begin_s, end_s = self.window_s
        events_s = (end_s - begin_s + gap_s) * np.arange(len(self.conditions)) - begin_s
        trials = pynapple.IntervalSet(events_s + begin_s, events_s + end_s, metadata={"condition": self.conditions, "event": events_s})
        order = np.argsort(self.neuron, kind="stable")
        ends = np.cumsum(np.bincount(self.neuron, minlength=len(self.unit_ids)))
        trains = np.split((self.times_s + events_s[self.trial])[order], ends[:-1])
        keys = self.unit_ids if self.unit_ids.dtype.kind in "iu" else np.arange(len(self.unit_ids))
        units = {int(key): pynapple.Ts(train, time_support=trials) for key, train in zip(keys, trains)}
        return pynapple.TsGroup(units, time_support=trials)
