"""Results of test trials."""

import re
from pathlib import Path
from typing import TYPE_CHECKING, Any, Collection, List, Optional, Sequence, Tuple, Union

import h5py
import numpy as np

from . import display, outputs, stored
from .alignment import Alignment, read_json
from .batches import stored_json, texts
from .command import EntrainError
from .document import Document, document_of
from .identifiers import by_index
from .intracellular import Intracellular
from .kept_file import KeptFile
from .outputs import ReadoutEffect, WithOutputs
from .record import Record
from .spikes import Spikes
from .tables import read_table
from .units import Neurons
from .verdicts import BY_CONSTRUCTION, Verdicts, percent, recovery_notes, span

if TYPE_CHECKING:
    from matplotlib.figure import Figure

_REVIEW_FORMAT = 2


class TestResults(WithOutputs):
    """The content of ``test.h5``. Arguments and axes called ``neuron`` take the number of a tested neuron in the network.

    ``neurons`` (M): the tested neurons. ``times_ms`` (time): times of the rows, ms into the learned window. ``currents`` (conditions,
    trials, time, M) and ``targets`` (conditions, time, M): synaptic currents in units of the threshold, or of the
    ``scale.current`` of equations. ``rates_hz`` (conditions, time, M): recorded rates, or rates predicted from the targets if
    ``recorded`` is false. ``correlation_trial``, ``correlation_mean`` (conditions, N): correlation of the current of every neuron of the
    network with its target, in single trials and for the mean over trials; NaN if the file does not have them.

    ``times_s`` (time): the beginning of each bin in seconds after the alignment event, as in the recording. ``task_names``: the
    conditions. ``unit_ids`` (M): the ids of the tested neurons in the recording. ``readout``: the :class:`Outputs` of the trials, or None.
    """

    __test__ = False  # pytest would take this class for a test

    def __init__(self, file: Union[str, Path], alignment: Alignment = Alignment()) -> None:
        with h5py.File(file, "r") as source:
            self.neurons = by_index(source["ineurons"][:])
            self.currents = source["u_rollave"][:]
            self.targets = source["utarg"][:]
            self.rates_hz = source["rate"][:]
            self.recorded = source["rate"].attrs["source"] in ("recorded", b"recorded")
            self.mean_rate_hz = source["mean_rate"][:]
            unknown = np.full((len(self.currents), 1 + self.neurons.max(initial=0)), np.nan)
            self.correlation_trial = np.array(source.get("correlation_trial", unknown))
            self.correlation_mean = np.array(source.get("correlation_mean", unknown))
            self.checkpoint_loop = int(source.attrs["checkpoint_loop"])
            self._offsets, self._steps = source["times/offsets"][:], source["times/values"][:]
            self._dt_ms, self._stim_off_ms = source.attrs["dt_ms"], source.attrs["stim_off_ms"]
            self.learn_every_ms = float(source.attrs["learn_every_ms"])
        self.tasks, self.trials = self.currents.shape[:2]
        self.times_ms = self.learn_every_ms * np.arange(1, self.targets.shape[1] + 1)
        self.times_s = alignment.seconds(self.times_ms - self.learn_every_ms)
        self.task_names = alignment.task_names(self.tasks)
        self.unit_ids: np.ndarray = alignment.unit_ids(self.correlation_mean.shape[1])[self.neurons]
        self._alignment = alignment
        self._intracellular = KeptFile(Path(file).with_name("intracellular.h5"))
        self.readout = outputs.of_test(Path(file).parent, alignment)

    def __repr__(self) -> str:
        return f"{self.trials} trials of {self.tasks} conditions, {len(self.neurons)} neurons, network of loop {self.checkpoint_loop}"

    def intracellular(self) -> Intracellular:
        """The membrane potentials and currents in these trials, if ``record`` has asked for them."""
        return Intracellular(self._intracellular, self._alignment)

    def position(self, neuron: int) -> int:
        """Position of a neuron on the axes with M elements."""
        (found,) = np.nonzero(self.neurons == neuron)
        if not len(found):
            raise EntrainError(f"neuron {neuron}: not among the tested neurons {self.neurons.tolist()}; see simulate()")
        return int(found[0])

    def spikes(self, trial: int, neuron: int, task: int = 0) -> np.ndarray:
        """Spike times of a neuron in a trial, in ms from the start of the learned window. Earlier ones are negative."""
        if not (0 <= trial < self.trials and 0 <= task < self.tasks):
            raise IndexError(f"trial {trial} of condition {task}: there are {self.trials} trials of {self.tasks} conditions")
        row = (task * self.trials + trial) * len(self.neurons) + self.position(neuron)
        return self._steps[self._offsets[row] : self._offsets[row + 1]] * self._dt_ms - self._stim_off_ms

    def spikes_s(self, trial: int, neuron: int, task: int = 0) -> np.ndarray:
        """As :meth:`spikes`, in seconds after the alignment event."""
        return self._alignment.seconds(self.spikes(trial, neuron, task))

    def psth(self, neuron: int, task: int = 0) -> np.ndarray:
        """Peri-stimulus time histogram of a neuron in Hz, one value for each element of ``times_ms``, the end of its bin."""
        learn_every = round(self.learn_every_ms / self._dt_ms)
        first = round(self._stim_off_ms / self._dt_ms) + 1  # a spike of step s belongs to the bin that ends at s or later
        begin = (task * self.trials) * len(self.neurons) + self.position(neuron)
        counts = np.zeros(len(self.times_ms))
        for row in range(begin, begin + self.trials * len(self.neurons), len(self.neurons)):
            bins = (self._steps[self._offsets[row] : self._offsets[row + 1]].astype(int) - first) // learn_every
            counts += np.bincount(bins[(bins >= 0) & (bins < len(counts))], minlength=len(counts))
        return counts * 1000 / (self.learn_every_ms * self.trials)

    def psths(self, task: int = 0) -> np.ndarray:
        """The histograms of all tested neurons, (time, M)."""
        return np.stack([self.psth(neuron, task) for neuron in self.neurons], axis=1)

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each condition, time and tested neuron: the PSTH ``model_hz`` and ``target_hz``. Needs pandas."""
        model_hz = np.stack([self.psths(task) for task in range(self.tasks)])
        return long_table(
            self.task_names, self.times_s, self.neurons, self.unit_ids, self._alignment, model_hz=model_hz, target_hz=self.rates_hz)

    def plot(self, neurons: Neurons = None, task: int = 0, ax: Any = None) -> "Figure":
        """Draws currents and firing rates of some neurons beside their targets. Needs Matplotlib; returns its figure.

        ``ax``: axes to draw on, two for each neuron: first those for currents, then those for rates.
        """
        chosen = self.neurons[:4] if neurons is None else self._alignment.indices("neurons", neurons, self.correlation_mean.shape[1])
        model_hz = np.stack([self.psth(neuron, task) for neuron in chosen], axis=1)
        target_hz = self.rates_hz[task][:, [self.position(neuron) for neuron in chosen]]
        return self._plot(chosen, task, model_hz, target_hz, "recorded" if self.recorded else "predicted from target", ax)

    def _plot(self, chosen: Collection[int], task: int, model_hz: np.ndarray, target_hz: np.ndarray, label: str, ax: Any) -> "Figure":
        """Draws the currents of some neurons above these rates, (time, neurons). ``label`` names ``target_hz``."""
        from . import figures

        columns = [self.position(neuron) for neuron in chosen]
        currents, targets = (table[task][..., columns] for table in (self.currents, self.targets))
        centres_s = self.times_s + self.learn_every_ms / 2000
        condition = self.task_names[task] if len(self.task_names) > 1 else ""
        units = self._alignment.unit_labels(self.neurons[columns], self.unit_ids[columns])
        return figures.neurons(units, centres_s, currents, targets, model_hz, target_hz, label, self._alignment.event, ax, condition)

    def plot_raster(self, trial: int = 0, task: int = 0, ax: Any = None) -> "Figure":
        """Draws the spikes of all tested neurons in a trial. Needs Matplotlib; returns its figure."""
        from . import figures

        return figures.raster([self.spikes_s(trial, neuron, task) for neuron in self.neurons], self._alignment.event, ax)


class PerturbationResults:
    """What a perturbation changes. Means are those over pairs of trials with equal noise.

    ``name``: the name of its files. ``neurons``: the perturbed neurons. ``times_ms`` (time): centres of bins, ms after the end of the
    stimulus. ``rates_hz``, ``change_hz`` and ``change_error_hz`` (conditions, time, neurons): rate of each neuron of the network without
    the perturbation, its change, and the standard error of the change. ``mean_rate_hz``, ``mean_change_hz`` and ``mean_change_error_hz``
    (conditions, time): the same on average over the other neurons, those that are not perturbed; in a pooled network, over those of the
    sessions that can show the effect. ``beyond`` (conditions, sets, time): share of all other neurons whose rate changed by more than three
    standard errors; sets are the perturbation, a sham that differs only in noise, and the controls.
    ``period_beyond`` (conditions, sets, 3): the same before, during and after the perturbation; likewise ``period_change_hz``,
    ``correlation_alone`` and ``correlation_changed``. ``half_time_ms`` (conditions): time until half of the effect is gone; infinite if it
    is longer than the trial, NaN if there is none.

    With several conditions, ``position`` (conditions, sets, time) is where the activity lies between the nearest other condition (0) and
    where it is without the perturbation (1), ``position_error`` its standard error, ``period_position`` the same before, during and after,
    and ``other_task`` (conditions) that other condition, from 0. ``nearer_other_alone`` and ``nearer_other_changed`` (conditions, sets):
    share of trials that end nearer to another condition.

    ``recovery`` and ``recovery_error``: the fraction of the usual difference between the conditions that the network has after the
    perturbation, and its standard error. It is NaN if the perturbation lasts to the end, or if the ``warnings`` say why there is none.
    ``recovery_during_s``: its period, the last 200 ms in which the conditions differ; None if it is not known. ``recovery_course`` and
    ``recovery_course_error`` (time): both in each bin. ``recovery_draws``: if a percentage of the neurons was perturbed, the recoveries for
    random sets of them, whose mean these are. ``time_jump``: the ``share`` of the trials that go on at another time after the
    perturbation, and their lag ``ahead_ms``; None if there are hardly any.

    ``verdicts``: a record for each area or group of neurons, with its ``group``, ``rate_hz``, the ``change_hz`` in the network, and its
    95 % interval of sampling noise ``low_hz`` to ``high_hz``. The change in the recorded brain lies from ``range_low_hz`` to
    ``range_high_hz``, which are None unless perturbation trials determine it; ``trials_needed`` then says how many would. The ``verdict``
    (``"supported"``, ``"doubted"`` or ``"unchecked"``) says whether such trials agree with the network, and has a ``reason`` and an
    ``explanation``. ``zero_by_construction`` is true if no synapses lead from the perturbation to the group, so that its change of 0 is
    no measurement.

    ``times_s`` (time): the beginning of each bin in seconds after the alignment event, as in the recording. ``task_names``: the
    conditions. ``unit_ids``: the id of each neuron of the network in the recording. ``during_s``: the beginning and the end of the
    perturbation, in seconds after the alignment event; None if they are not known.

    ``readout``: the :class:`ReadoutEffect` on the outputs and choices; None if the network has no readout.
    ``sessions``: in a pooled network, the ``verdicts`` for each ``session``.
    ``warnings``: what must be known before the effect is believed, each with a ``kind`` and a ``message``.
    ``document``: the :class:`Document` with the answer and the figures; None if the result was stored without one.
    """

    def __init__(
        self, file: str, warnings: Sequence[Record] = (), verdicts: Sequence[Record] = (), alignment: Alignment = Alignment(),
        sessions: Sequence[Record] = (),
    ) -> None:
        path = Path(file)
        review = Record(read_json(path.with_suffix(".json")), warnings=warnings, effects=verdicts, sessions=sessions)
        with h5py.File(path, "r") as source:
            self._read(source, path, review, alignment)
        self.during_s = _period_s(path.with_name(f"{self.name}-verdicts.csv"))

    def _read(self, source: h5py.Group, file: Path, review: Record, alignment: Alignment) -> None:
        """``file``: the one that the perturbation has, or would have, by itself."""
        self.warnings: List[Record] = [*review.warnings, *review.get("caveats", ())]
        self.verdicts = Verdicts(review.effects)
        self.sessions = Verdicts(Record(session=row.session, **row.effect) for row in review.sessions)
        perturbation = source.attrs["perturbation"]
        self.perturbation: str = perturbation.decode() if isinstance(perturbation, bytes) else perturbation
        self.pairs = int(source.attrs["trials"])
        self._origin = _origin(source)
        self.neurons: np.ndarray = by_index(source["neurons"][:])
        self.edges_ms: np.ndarray = source["bin_edges_ms"][:]
        self.rates_hz: np.ndarray = source["rate_hz"][:]
        self.change_hz: np.ndarray = source["change_hz"][:]
        self.change_error_hz: np.ndarray = source["change_error_hz"][:]
        self.mean_rate_hz: np.ndarray = source["mean_rate_hz"][:]
        self.mean_change_hz: np.ndarray = source["mean_change_hz"][:]
        self.mean_change_error_hz: np.ndarray = source["mean_change_error_hz"][:]
        self.beyond: np.ndarray = source["beyond"][:]
        self.period_beyond: np.ndarray = source["period_beyond"][:]
        self.period_change_hz: np.ndarray = source["period_change_hz"][:]
        self.correlation_alone: np.ndarray = source["correlation_alone"][:]
        self.correlation_changed: np.ndarray = source["correlation_changed"][:]
        self.half_time_ms: np.ndarray = source["half_time_ms"][:]
        self.other_task: np.ndarray = source["other_task"][:]
        self.position: np.ndarray = source["position"][:]
        self.position_error: np.ndarray = source["position_error"][:]
        self.period_position: np.ndarray = source["period_position"][:]
        self.nearer_other_alone: np.ndarray = source["nearer_other_alone"][:]
        self.nearer_other_changed: np.ndarray = source["nearer_other_changed"][:]
        self.recovery, self.recovery_error = map(float, source.get("recovery", (np.nan, np.nan)))
        self.recovery_course = np.array(source.get("recovery_course", np.full(len(self.edges_ms) - 1, np.nan)))
        self.recovery_course_error = np.array(source.get("recovery_course_error", np.full(len(self.edges_ms) - 1, np.nan)))
        period_s = alignment.seconds(np.array(source.get("recovery_period_ms", (np.nan, np.nan))))
        self.recovery_during_s = None if np.isnan(period_s[0]) else (float(period_s[0]), float(period_s[1]))
        self.recovery_draws = np.array(source.get("recovery_draws", ()))
        jump = source.get("time_jump")
        self.time_jump: Optional[Record] = None if jump is None else Record(share=float(jump[0]), ahead_ms=float(jump[1]))
        self.times_ms: np.ndarray = (self.edges_ms[1:] + self.edges_ms[:-1]) / 2
        self.times_s = alignment.seconds(self.edges_ms[:-1])
        self.task_names = alignment.task_names(len(self.rates_hz))
        self.unit_ids = alignment.unit_ids(self.rates_hz.shape[2])
        self.readout = ReadoutEffect(source["readout"], alignment) if "readout" in source else None
        self.name = file.stem
        self._alignment = alignment
        self._file = file
        self._spikes, self._intracellular = (_kept_trials(source, file, name) for name in ("spikes", "intracellular"))
        self.document: Optional[Document] = document_of(review)

    @classmethod
    def _of_scan(cls, file: Path, alignment: Alignment, only: Optional[str] = None) -> List["PerturbationResults"]:
        """Reads the perturbations in the file of a scan, or only the one with this name."""
        effects = []
        with h5py.File(file, "r") as scan:
            for row, name in enumerate(texts(scan["scanned"]), 1):
                if only in (None, name):
                    source, effect = scan[str(row)], cls.__new__(cls)
                    effect._read(source, file.parents[1] / "perturbations" / f"{name}.h5", stored_json(source["review"]), alignment)
                    effect.during_s = (float(source["period_s"][0]), float(source["period_s"][1]))
                    effects.append(effect)
        return effects

    @classmethod
    def _stored(cls, file: Path, alignment: Alignment) -> "PerturbationResults":
        """Reads the results with the verdicts and warnings beside them."""
        review = read_json(file.with_suffix(".json"))
        for ending in "-verdicts.csv", ".h5":
            if review.get("format_version") != _REVIEW_FORMAT:
                review = stored.upgraded(file.parents[1], f"perturbations/{file.stem}{ending}") or review
        if not review:
            raise EntrainError(f"{file}: has no verdicts, because the perturbation was interrupted; repeat it")
        return cls(str(file), review.warnings, review.effects, alignment, review.sessions)

    def intracellular(self) -> Intracellular:
        """The membrane potentials and currents in the perturbed trials, if ``record`` has asked for them."""
        return Intracellular(self._intracellular, self._alignment)

    def spikes(self, hidden: bool = False) -> Spikes:
        """The spikes in the perturbed trials, if ``spikes="all"`` has kept them. ``hidden``: whether hidden neurons are included."""
        directory, advice = self._alignment.directory or self._file.parents[1], "repeat the perturbation with spikes='all'"
        with self._spikes.open(advice) as source:
            if _origin(source) != self._origin:
                raise EntrainError(f"{self._spikes.path}: has other trials or weights than this result; {advice}")
            bin_ms = float(read_json(directory / "param.json").learn_every.removesuffix(" ms"))
            spikes = Spikes(source, self._alignment, self.edges_ms[-1], bin_ms, hidden)
        spikes.effect, spikes.readout = self, self.readout and self.readout.perturbed
        return spikes

    def __repr__(self) -> str:
        if self.document is not None:
            return repr(self.document)
        return "\n".join([self._title(), *map(display.wrapped, self._recovery_lines()), *([repr(self.verdicts)] if self.verdicts else [])])

    def _repr_html_(self) -> str:
        if self.document is not None:
            return self.document._repr_html_()
        return display.paragraphs(self._title(), *self._recovery_lines()) + (self.verdicts._repr_html_() or "")

    def _recovery_lines(self) -> List[str]:
        known = [] if np.isnan(self.recovery) else [f"recovery {percent(self.recovery, self.recovery_error)} % in the network"]
        return known + recovery_notes(self.warnings)

    def _title(self) -> str:
        """The perturbation, with the ids of its units, and times that count from the alignment event."""
        title = self._alignment.with_ids(self.perturbation)
        if self.during_s is None or self._alignment.tasks is None:
            return title
        period = f" from {self.during_s[0]:g} s to {self.during_s[1]:g} s after {self._alignment.event}"
        return re.sub(r" from -?[\d.]+ ms to -?[\d.]+ ms$", period, title)

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each condition, time and neuron: ``rate_hz``, ``change_hz`` and ``change_error_hz``. Needs pandas.

        Hidden neurons are left out.
        """
        units = np.arange(len(self.unit_ids) - self._alignment.hidden)
        columns = {"rate_hz": self.rates_hz, "change_hz": self.change_hz, "change_error_hz": self.change_error_hz}
        return long_table(
            self.task_names, self.times_s, units, self.unit_ids, self._alignment, **{name: hz[..., units] for name, hz in columns.items()})

    def plot(self, ax: Any = None, *, neurons: Neurons = None) -> "Figure":
        """Draws a mean rate with and without the perturbation, its period, the verdicts, and the course of the recovery if there is one.

        ``ax``: axes to draw on, one for each condition, and perhaps one more for the recovery. ``neurons``: those to average, as rows of a
        table, indices or a Boolean mask; by default those of ``mean_rate_hz``. Only their mean has a band for its standard error. Needs
        Matplotlib; returns its figure. Of a task, it draws the outputs instead, unless ``neurons`` are given.
        """
        from . import figures

        if neurons is None and self.readout is not None and self.readout._of_task and self.document is not None:
            return self.document.plot(0, ax)
        curves = (self.mean_rate_hz, self.mean_change_hz, self.mean_change_error_hz)
        which = "the other neurons"
        if neurons is not None:
            chosen = self._alignment.indices("neurons", neurons, len(self.unit_ids))
            rates_hz, change_hz = (table[:, :, chosen] for table in (self.rates_hz, self.change_hz))
            curves = (rates_hz.mean(axis=2), change_hz.mean(axis=2), np.zeros_like(self.mean_rate_hz))
            which = f"{rates_hz.shape[2]} neurons"
        lines = [self._title(), *map(_verdict_line, self.verdicts)]
        course = None
        if not np.isnan(self.recovery):
            course = (self.recovery_course, self.recovery_course_error)
            lines += self._recovery_lines()
        title = "\n".join(lines)
        times_s = self._alignment.seconds(self.times_ms)
        return figures.effect(times_s, *curves, self.task_names, which, self._alignment.event, self.during_s, title, ax, course)


def _kept_trials(source: h5py.Group, file: Path, name: str) -> KeptFile:
    """The trials of a single perturbation are replaced together with its numbers. A row of a scan outlasts them, and has their checksum."""
    sha256 = None if isinstance(source, h5py.File) else np.bytes_(source.attrs.get(f"{name}_sha256", "")).decode()
    return KeptFile(file.with_suffix("") / f"{name}.h5", sha256)


def _origin(source: h5py.Group) -> Tuple[object, ...]:
    """What the results of a perturbation have in common with its spikes."""
    return tuple(source.file.attrs.get(name) for name in ("trials", "checkpoint_loop", "weights_digest", "parameters_digest"))


def _period_s(verdicts: Path) -> Optional[Tuple[float, float]]:
    table = read_table(verdicts) if verdicts.is_file() else Record(from_ms=())
    return (float(table.from_ms[0]) / 1000, float(table.to_ms[0]) / 1000) if len(table.from_ms) else None


def _verdict_line(effect: Record) -> str:
    brain = "not determined" if effect.range_low_hz is None else span(effect.range_low_hz, effect.range_high_hz) + " Hz"
    change = BY_CONSTRUCTION if effect.get("zero_by_construction") else f"{effect.change_hz:+.2f} Hz"
    return f"{effect.group}: {change} in the network, {brain} in the brain ({effect.verdict_text})"


def long_table(
    tasks: Sequence[str], times_s: np.ndarray, neurons: np.ndarray, ids: np.ndarray, alignment: Alignment, **columns: np.ndarray
) -> Any:
    """A DataFrame of arrays with the axes (conditions, time, neurons)."""
    task, time, neuron = np.indices((len(tasks), len(times_s), len(neurons))).reshape(3, -1)
    labels = Record(task=np.array(tasks)[task], time_s=times_s[time], neuron=neurons[neuron], unit_id=ids[neuron])
    labels.update({name: values.ravel() for name, values in columns.items()}, condition=labels.task)
    return Record(labels, **alignment.session_column(labels.neuron)).to_pandas()
