"""The spikes of all neurons in simulated or recorded trials."""

from typing import TYPE_CHECKING, Any, List, Optional, Tuple

import h5py
import numpy as np

from . import pynapple_objects
from .alignment import Alignment
from .command import EntrainError
from .outputs import WithOutputs
from .record import Record, with_columns

if TYPE_CHECKING:
    from matplotlib.figure import Figure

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


class Spikes(WithOutputs):
    """The spikes of all neurons within the window of some trials. Created by :meth:`Experiment.simulate` and :meth:`Recording.spikes`.

    ``times_s``, ``trial`` and ``neuron`` (spikes): the time of each spike after the alignment event, and the indices of its trial and its
    neuron. ``conditions`` (trials): the condition of each trial. ``unit_ids``: the id of each neuron in the recording. ``window_s``: the
    beginning and the end of the trials. A simulated spike has the time at which its step ends, so the window and each of its bins include
    their end, and not their beginning.

    ``units``: a table with the ``unit_id`` of each neuron, and its columns in the recording. ``trials``: one with the index ``trial`` and
    the ``condition`` of each trial. Recorded trials also have all their columns, and simulated ones those of ``by``. If the recording has
    another column with one of these three names, it gets the prefix ``recorded_``.

    ``seed``: the one with which :meth:`Experiment.simulate` gives these trials again; None for other trials.

    ``effect``: for perturbed trials, the :class:`PerturbationResults` with their verdicts; otherwise None. ``intracellular``: the
    :class:`Intracellular` potentials and currents in the same trials, if ``record`` has asked for them; otherwise None. ``readout``: the
    :class:`Outputs` of simulated trials, or None. Its ``outputs``, ``choices``, ``wanted`` and ``inputs_of`` are also attributes here.
    """

    seed: Optional[int] = None
    effect: Any = None
    intracellular: Any = None

    def __init__(self, source: h5py.File, alignment: Alignment, duration_ms: float, bin_ms: float, hidden: bool = False) -> None:
        tasks = source["trials/task"][:]
        trial = np.repeat(np.arange(len(tasks)), np.diff(source["trials/offsets"][:]))
        times_ms = source["spikes/network/timestamps"][:] - source["trials/start"][:][trial] - source.attrs["stim_off_ms"]
        inside = (times_ms > 1000 * TOLERANCE_S) & (times_ms < duration_ms + 1000 * TOLERANCE_S)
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
        self.units: Record = alignment.unit_table(neurons)
        self.trials: Record = alignment.trial_table(tasks, self.conditions)
        self._bin_s = bin_ms / 1000
        self._alignment = alignment

    def __repr__(self) -> str:
        size = f"{len(self.times_s)} spikes of {len(self.unit_ids)} neurons in {len(self.conditions)} trials"
        return size if self.effect is None else f"{size}\n{self.effect}"

    def _keep(self, trials: np.ndarray) -> None:
        """Removes all trials but those with these indices, which ascend."""
        kept = np.isin(self.trial, trials)
        self.times_s, self.neuron, self.trial = self.times_s[kept], self.neuron[kept], np.searchsorted(trials, self.trial[kept])
        self.conditions = [self.conditions[trial] for trial in trials]
        self.trials = Record({name: column[trials] for name, column in self.trials.items()}, trial=np.arange(len(trials)))
        self.readout = self.readout and self.readout._of(trials)
        if self.intracellular is not None:
            self.intracellular._keep(trials)

    def to_pandas(self, metadata: bool = False) -> Any:
        """A DataFrame with a row for each spike: ``trial``, ``condition``, ``unit_id`` and ``time_s``. Needs pandas.

        ``metadata``: whether it also has the columns of ``units`` and ``trials``. If a name is taken, as ``id`` may be, it gets the prefix
        ``unit_`` or ``trial_``.
        """
        conditions = np.array(self.conditions, dtype=object)[self.trial]
        table = Record(trial=self.trial, condition=conditions, unit_id=self.unit_ids[self.neuron], time_s=self.times_s)
        table.update(self._alignment.session_column(self.neuron))
        if metadata:
            for described, rows, prefix in ((self.units, self.neuron, "unit_"), (self.trials, self.trial, "trial_")):
                own = [name for name in described if name not in ("trial", "condition", "unit_id", "session")]
                table = with_columns(table, Record((name, np.asarray(described[name])[rows]) for name in own), prefix)
        return table.to_pandas()

    def counts(self, bin_s: Optional[float] = None) -> np.ndarray:
        """The number of spikes in each bin, (trials, time, neurons). An incomplete last bin is left out.

        ``bin_s``: the width of the bins; by default, that of the targets.
        """
        width_s = self._bin_s if bin_s is None else bin_s
        shape = (len(self.conditions), whole_bins(self.window_s[1] - self.window_s[0], width_s), len(self.unit_ids))
        within_step_s = self.times_s - self.window_s[0] - 2 * TOLERANCE_S
        return histogram(self.trial, within_step_s, self.neuron, shape, width_s)

    def to_pynapple(self, gap_s: float = 1.0) -> Any:
        """A ``TsGroup`` with the metadata ``units``, whose keys are their ids, or their indices if the ids are no integers. Needs pynapple.

        The windows of the trials are its ``time_support``, with the metadata ``trials``, and ``event``, the time of the alignment event.
        The columns ``rate``, ``index``, ``start_time`` and ``stop_time`` of the recording get the prefix ``recorded_``.

        Simulated trials follow each other on one clock, ``gap_s`` apart. Recorded ones keep their times, unless their windows touch.
        Then they also follow each other, but the times in their columns stay those of the recording. Time that was not observed is left
        out; units that were observed at different times, as in several sessions, are refused.
        """
        return pynapple_objects.spike_trains(
            self.times_s, self.trial, self.neuron, self.units, self.trials, self._events_s(gap_s), self.window_s)

    def _events_s(self, gap_s: float) -> np.ndarray:
        return pynapple_objects.event_times(len(self.conditions), self.window_s, gap_s)

    def plot(self, trial: int = 0, ax: Any = None, *, by: Optional[str] = None) -> "Figure":
        """Draws a raster of all neurons in one trial, and the period of its perturbation. Needs Matplotlib; returns its figure.

        ``trial``: its index. ``by``: the column of ``units`` by which the neurons are sorted and coloured; by default ``area``, if there
        is one.
        """
        from . import figures

        if not 0 <= trial < len(self.conditions):
            raise EntrainError(f"trial = {trial}: must be from 0 to {len(self.conditions) - 1}")
        if by is not None and by not in self.units:
            raise EntrainError(f"by = {by!r}: must be one of the columns of the units: {', '.join(self.units)}")
        groups = np.asarray(self.units.get(by or "area", np.full(len(self.unit_ids), "")))
        own = self.trial == trial
        title = f"trial {trial}, {self.conditions[trial]}" + ("" if self.effect is None else f"\n{self.effect._title()}")
        during_s = None if self.effect is None else self.effect.during_s
        return figures.population_raster(
            self.times_s[own], self.neuron[own], groups, self.window_s, during_s, self._alignment.event, title, ax)
