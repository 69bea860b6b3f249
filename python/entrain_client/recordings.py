"""From a recording to a fitted network: ``inspect``, ``convert``, ``fit`` and ``compare``, with the options of the commands."""

import os
from pathlib import Path
from typing import Any, ContextManager, Dict, List, Mapping, Optional, Sequence, Union, cast

import h5py
import numpy as np

from . import alignment, arguments, command, display, pooling, stored
from .arguments import Time
from .command import EntrainError
from .data_directory import Experiment
from .decoding import readout_scores
from .document import Document, document_of
from .identifiers import by_id
from .messages import folder_for_arguments
from .options import CompareOptions, ConvertOptions, FitOptions, InspectOptions
from .prediction import MeansOfTrials, Prediction
from .record import Record
from .recorded_counts import read_counts
from .recorded_trials import RecordedTrials
from .results import long_table
from .saved_tables import Trials, periods_file, trials_file, trials_in_memory
from .sessions import Session, is_from, session_file
from .signals import Context, options as signal_options
from .signatures import Unpack, takes
from .spikes import Spikes
from .tables import Tables, read_column, read_table
from .trial_prediction import TrialPrediction
from .trial_signals import read_signals

_COMPARED_RATES = "comparison-rates.h5"
_COMPARISON = "comparison-variance.csv"
_HELD_OUT_TRIALS = "held-out-trials.h5"
_VARIABILITY = "comparison-variability.csv"
_STIMULATIONS = "comparison-stimulations.csv"


class Recording:
    """A recording that was cut into trials by :func:`convert`.

    ``rates_hz`` (conditions, time, neurons): mean rates of the trials of each condition. ``times_s`` (time): the beginning of each bin,
    after the event. ``tasks``: what the trials of each condition have in common. ``neurons`` and ``trials``: records with an array for each
    column.
    ``unit_ids``: the id of each neuron.
    ``warnings``: those of the conversion, each with a ``kind`` and a ``message``. They name the units and trials that were dropped
    although no filter expression excludes them.
    """

    def __init__(self, file: Union[str, "os.PathLike[str]"], warnings: Sequence[Record] = ()) -> None:
        self.file = Path(file)
        self.warnings = list(warnings)
        with h5py.File(self.file, "r") as source:
            if "targets" not in source.attrs or "tasks" not in source:
                raise EntrainError(f"{file}: was not written by convert()")
            self.rates_hz: np.ndarray = source["rates"][:]
            self.tasks: List[str] = [str(task) for task in source["tasks"].asstr()[:]]
            self.neurons = _columns(source, "neurons")
            self.neurons.setdefault("unit_id", self.neurons.get("id", np.arange(self.rates_hz.shape[2])))
            self.neurons.update({name: by_id(self.neurons[name]) for name in ("id", "unit_id") if name in self.neurons})
            self.unit_ids: np.ndarray = self.neurons.unit_id
            self.trials = alignment.Alignment(tasks=self.tasks).labelled(_columns(source, "trial_attributes"))
            self._identity = alignment.identity(source)
            self._event = alignment.event_of(source)
            self._sessions: List[str] = alignment.origin(source).get("sessions", [])
            self.times_s: np.ndarray = source.attrs["start_s"] + source.attrs["bin_s"] * np.arange(self.rates_hz.shape[1])

    def __fspath__(self) -> str:
        if self.file.exists():
            self._open().close()
        return str(self.file)

    def _open(self) -> h5py.File:
        """Opens the file, unless another conversion has taken its place."""
        source = h5py.File(self.file, "r")
        if alignment.identity(source) != self._identity:
            source.close()
            raise EntrainError(f"{self.file}: was replaced by another recording since; give each conversion its own target")
        return source

    def __repr__(self) -> str:
        tasks, rows, neurons = self.rates_hz.shape
        return f"{neurons} neurons, {tasks} conditions, {rows} bins from {self.times_s[0]:g} s ({self.file})"

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each condition, time and neuron: ``rate_hz``. Needs pandas."""
        aligned = alignment.Alignment(sessions=self.neurons.get("session"))
        return long_table(self.tasks, self.times_s, np.arange(len(self.unit_ids)), self.unit_ids, aligned, rate_hz=self.rates_hz)

    def counts(self, bin_s: Optional[float] = None, session: Union[str, float, None] = None) -> np.ndarray:
        """The number of spikes in each bin, (trials, time, neurons), as :meth:`Spikes.counts` gives those of a network.

        It is NaN where a neuron was not observed, as in the trials of other sessions. Deconvolved traces give their scaled sums.
        ``bin_s``: the width of the bins; by default, that of the rates. ``session``: the name of a pooled session, for only its trials
        and neurons. :meth:`used_trials` describes the trials.
        """
        with self._open() as source:
            stored_s = float(source.attrs["bin_s"])
            groups = self._groups(source, session)
            parts = [read_counts(group, stored_s * len(self.times_s), stored_s if bin_s is None else bin_s) for group in groups]
            if len(parts) == 1:
                return parts[0]
            counts = np.full((sum(map(len, parts)), parts[0].shape[1], len(self.unit_ids)), np.nan)
            for group, part, end in zip(groups, parts, np.cumsum([len(part) for part in parts])):
                counts[end - len(part):end, :, group["neuron_index"][:]] = part
        return counts

    def used_trials(self, session: Union[str, float, None] = None) -> Record:
        """The rows of ``trials`` in the order of :meth:`counts`, which is by session and condition. ``session``: as there."""
        rows = self._used_rows(session)
        return Record((name, column[rows]) for name, column in self.trials.items())

    def _used_rows(self, session: Union[str, float, None]) -> np.ndarray:
        tasks = np.nan_to_num(self.trials.task)
        rows = np.argsort(tasks, kind="stable")[np.count_nonzero(tasks == 0):]
        if names := self._chosen(session):
            of_rows = self.trials.session[rows]
            rows = np.concatenate([rows[of_rows == of_rows.dtype.type(name)] for name in names])
        return rows

    def signals(self, session: Union[str, float, None] = None, *, margins: bool = False) -> Record:
        """The signals of the trials by their names, as a fit gets them. The trials and ``session`` are as for :meth:`counts`.

        Each signal has its ``data`` (trials, time, channels) in steps of 5 ms, which begin at ``times_s``. A time series has its mean in
        each step. A list of ``events`` has their number, or the sum of their sizes. The names of the channels are in ``channels``, and the
        row of each trial in the table ``trials`` is in ``trial``, from 0.

        ``margins``: whether the 0.3 s before and after the window are included.

        >>> recording.signals()["clicks"].data.sum(axis=1)
        """
        with self._open() as source:
            if "signals" not in source:
                raise EntrainError(f"{self.file}: has no signals; convert it with signals=")
            return read_signals(source, self._used_rows(session), margins)

    @property
    def conditions(self) -> List[str]:
        """The condition of each trial in :meth:`counts`."""
        return [self.tasks[int(task) - 1] for task in self.used_trials().task]

    def spikes(self, session: Union[str, float, None] = None) -> Spikes:
        """The spikes in the windows of the trials, as :meth:`Experiment.simulate` gives those of a network.

        ``session``: as for :meth:`counts`, which also has the same order of trials.
        """
        trials = RecordedTrials(self, session)
        if trials.binned:
            raise EntrainError(f"{self.file}: has binned activity, and no spike times; use counts() or to_pynapple()")
        return trials

    def to_pynapple(self, gap_s: float = 1.0, *, session: Union[str, float, None] = None) -> Any:
        """A ``TsGroup`` of the :meth:`spikes`, as :meth:`Spikes.to_pynapple` describes it. Binned activity gives a ``TsdFrame``."""
        return RecordedTrials(self, session).to_pynapple(gap_s)

    def _groups(self, source: h5py.File, session: Union[str, float, None]) -> List[h5py.Group]:
        """The groups of the file with the activity of a session, or of each session."""
        return [source[f"sessions/{self._sessions.index(name) + 1}"] for name in self._chosen(session)] or [source]

    def _chosen(self, session: Union[str, float, None]) -> List[str]:
        name = str(int(session) if isinstance(session, float) and session.is_integer() else session)
        if session is not None and name not in self._sessions:
            raise EntrainError(f"session = {session!r}: must be one of the pooled sessions {self._sessions}")
        return self._sessions if session is None else [name]

    def plot(self, ax: Any = None) -> Any:
        """Draws the rates of all neurons, sorted by the time of their peak, on an axes for each condition. Needs Matplotlib."""
        from . import figures

        return figures.recorded_rates(self.rates_hz, self.times_s, self.tasks, ax, self._event)


class Comparison(Tables):
    """How well a network explains a recording: the tables of ``entrain compare``, with an array for each column.

    ``variance``: the noise-corrected R² (``explained``) and the share of the variance that is not noise (``explainable``), in percent,
    in a row for each group of trials and neurons.
    ``neurons``: the ``unit_id``, rates, correlations and R² of each neuron; here, ``explained`` is a fraction and ``explained_percent``
    the same in percent, and the column ``neuron`` counts from 1.
    ``areas``, ``sessions``: as ``variance``, with the ``name`` of each area or session, if there are several.
    ``variability``: the ``fano_factor``, ``noise_correlation_match`` and ``shared_variance`` of the simulated, the training and the
    held-out ``trials``; None if they were not measured. Like the warnings, it is left out of loops.
    ``stimulations``: for each ``stimulation``, the mean change of the other neurons (``network_hz``, ``recorded_hz``), its relative
    ``size_error``, and the R² of the network (``explained``) and of the baseline (``common_factor_explained``), as fractions; its
    ``direction`` and ``intensity``, and whether it is ``extrapolated`` or ``paradoxical``. It is None without stimulations, and is left out
    of loops, too.
    ``warnings``: each with a ``kind`` and a ``message``.
    """

    variability: Optional[Record] = None
    stimulations: Optional[Record] = None

    @property
    def explained(self) -> float:
        """The noise-corrected R² in percent: of the trained neurons, in the held-out trials. NaN if only learned ones were compared."""
        return self._main_score("explained")

    @property
    def psth_baseline(self) -> float:
        """The same for the PSTH of the training trials; NaN if no trials were held out."""
        return self._main_score("psth_explained")

    @property
    def denoised_baseline(self) -> float:
        """The same for the denoised estimate from the training trials. Judge the network by this one. NaN if it was not computed."""
        return self._main_score("denoised_explained")

    @property
    def denoised_difference(self) -> float:
        """The network minus the denoised baseline, in points. It depends far less on the held-out trials than either score."""
        return self.explained - self.denoised_baseline

    @property
    def denoised_difference_error(self) -> float:
        """Its paired standard error over the held-out, the training and the simulated trials.

        It is NaN if they have too little signal, or if the stored comparison lacks it.
        """
        return self._main_score("denoised_difference_error")

    def _main_score(self, column: str) -> float:
        variance = self["variance"]
        trained = np.flatnonzero(np.char.endswith(variance.group, ", trained neurons"))
        return float(variance[column][trained[-1] if len(trained) else -1]) if column in variance else np.nan

    def __repr__(self) -> str:
        baselines = {"PSTH baseline": self.psth_baseline, "denoised baseline": self.denoised_baseline}
        known = ", ".join(f"{name} {value:.1f} %" for name, value in baselines.items() if not np.isnan(value))
        difference = display.difference(self.denoised_difference, self.denoised_difference_error)
        return f"{difference}noise-corrected R² {self.explained:.1f} %" + (f" ({known})" if known else "")

    def _repr_html_(self) -> str:
        """The scores of the areas if there are several, or else of all neurons."""
        table = self.get("areas", self["variance"])
        shown = ("group", "neurons", "explained", "psth_explained", "denoised_explained")
        scores = display.table({name: table[name] for name in shown if name in table})
        return display.paragraphs(*repr(self).splitlines()) + scores


class FittedNetwork(Experiment):
    """A network that :func:`fit` has trained on a recording, with everything that an :class:`Experiment` offers.

    ``held_out_fold``: the fold in which it was scored, from 1; None if no trials are known to be held out. ``warnings``: those of the fit,
    each with a ``kind`` and a ``message``. ``notes``: their messages.
    """

    def __init__(
        self, directory: Union[str, "os.PathLike[str]"], recording: Recording, notes: Sequence[str] = (), result: Optional[Record] = None
    ) -> None:
        super().__init__(directory)
        self.recording = recording
        self.notes = list(notes)
        fields = result or Record()
        self._fit = fields
        self._comparison: Optional[Comparison] = None
        self._comparison_version: object = None
        self.held_out_fold: Optional[int] = fields.get("held_out_fold")
        self.warnings: List[Record] = fields.get("warnings", [])

    @property
    def comparison(self) -> Optional[Comparison]:
        """How well it explains the mean responses. None if it was not compared, as with signals, or if its weights were replaced since."""
        with self._reading():
            version = stored.version(self.directory)
            current = (self.directory / _COMPARISON).exists() and self._state(_COMPARISON) != "stale"
            if version != self._comparison_version:
                self._comparison = read_comparison(self.directory, self.directory, self.warnings) if current else None
                self._comparison_version = version
            return self._comparison

    @property
    def document(self) -> Optional[Document]:
        """The answer, findings and notes of the fit. None if the network was trained since, or if the fit was stored without them."""
        return document_of(self._fit) if self._state("fit.json") == "current" else None

    @property
    def verdict(self) -> Optional[Record]:
        """What limits the score, with a ``limit`` and a ``text``. None if that is not known, or if the network was trained since."""
        return self._fit.get("verdict") if self._state("fit.json") == "current" else None

    @property
    def checkpoint_loop(self) -> Optional[int]:
        """The checkpoint that was scored, and that other calls use by default. None if the network was trained since."""
        return self._fit.get("checkpoint_loop") if self._state("fit.json") == "current" else None

    @property
    def connectivity_check(self) -> Optional[Record]:
        """Whether the weights predict the residuals of held-out single trials. None if that was not checked for the current weights.

        It has their ``correlation``, those of the ``shuffle_control``, the ``factor_control`` and the ``jitter_control``, and whether the
        check has ``passed``. To pass, the correlation must reach the ``threshold``; ``error`` is the standard error of their difference.
        A value that the fit has not stored is None.
        """
        found = alignment.read_json(self.directory / "fit.json").get("single_trials") if self._state("fit.json") == "current" else None
        if not found:
            return None
        return Record(
            correlation=found.network, shuffle_control=found.chance, factor_control=found.get("factors"),
            jitter_control=found.get("jitter"), passed=found.determined, threshold=found.get("threshold"), error=found.get("error"))

    @property
    def ablation(self) -> Optional[Record]:
        """Where the responses come from. None if the network has no score, or if it was trained since.

        It has the scores ``intact``, ``without_recurrence`` and, with ``hidden_neurons``, ``without_recorded_outputs``, as fractions, and a
        ``text``. Mean rates are restored after each cut. With pulses, ``shifts`` says for each ``event`` whether the response ``follows``
        it, or None if the ``error`` is too large to tell. It has the scores at the ``usual`` time, and ``shift_ms`` ``earlier`` and
        ``later``.
        """
        return self._fit.get("ablation") if self._state("fit.json") == "current" else None

    @property
    def signal_score(self) -> Optional[Record]:
        """Bits per spike in held-out single trials. None if the network has learned no signals, or if it was trained since.

        It has the scores ``psth``, ``glm``, ``network`` and ``without_recurrence``, and the differences ``glm_gain``, ``network_gain`` and
        ``network_minus_glm``, each with a ``value`` and an ``error``. ``leads`` lists each time series that the units lead: its ``signal``,
        its ``lead_ms``, and ``read_ms``, up to which the network gets it early.
        """
        return self._fit.get("signals") if self._state("fit.json") == "current" else None

    @property
    def readout(self) -> Optional[Record]:
        """How well the readout decodes. None if the fit has none, or if the network was trained since.

        It has the ``name``, the ``kind`` and the ``channels`` of what is decoded. ``held_out`` and ``simulated`` are the balanced accuracy
        or the R² in recorded and in simulated trials, each with a ``value`` and an ``error``, or None if it is not known; ``chance`` is
        that of a guess. For a column, they are means over the table ``windows``, which has ``from_s``, ``to_s`` and both scores.
        """
        current = self._state("fit.json") == "current"
        return readout_scores(alignment.read_json(self.directory / "fit.json").get("readout")) if current else None

    def _reading(self) -> ContextManager[None]:
        """A block in which no other call can replace the last test or a comparison."""
        return command.reading(self._ready() / "test.h5")

    def _state(self, file: str) -> str:
        """The state of a result. Warns unless it is current."""
        found = stored.state(self._ready(), file)
        if found.message:
            command.warn(f"{self.directory}: {found.message}")
        return str(found.state)

    @classmethod
    def open(cls, directory: Union[str, "os.PathLike[str]"]) -> "FittedNetwork":  # noqa: A003
        """Opens a directory that ``fit`` has made."""
        directory = Path(directory)
        provenance = alignment.read_json(directory / "provenance.json")
        files = alignment.recording_files(directory)
        if not provenance.get("selection") or not files:
            raise EntrainError(f"{directory}: has no complete fit, or its recording is missing")
        result = Record(checkpoint_loop=provenance.selection.loop, held_out_fold=provenance.get("held_out_fold") or None, warnings=[])
        summary = alignment.read_json(directory / "fit.json")
        if summary.get("checkpoint_loop") == result.checkpoint_loop:
            result.update(summary)
        return cls(directory, Recording(files[0]), [warning.message for warning in result.warnings], result)

    def _has_signals(self) -> bool:
        return (self._ready() / "signals.h5").exists()

    def __repr__(self) -> str:
        if self._has_signals():
            answer = stored.state(self.directory, "fit.json").message or self._fit.get("document", {}).get("answer", "not scored")
            return f"{super().__repr__()}: {answer}"
        score = stored.state(self._ready(), _COMPARISON).message or self.comparison
        return f"{super().__repr__()}: {score or 'not compared, because the recording has mean rates only'}"

    def predict_trials(self, session: Union[str, float, None] = None) -> TrialPrediction:
        """The rates of the network and of its GLM in all held-out trials, as a fit with signals has scored them. Nothing is simulated.

        ``session``: the name of a pooled session, for only its trials and neurons.
        """
        if not self._has_signals():
            raise EntrainError(f"{self.directory}: has learned no signals, so all trials of a condition are alike; use predict()")
        with self._reading():
            if not (self.directory / _HELD_OUT_TRIALS).exists():
                raise EntrainError(
                    f"{self.directory}: was stored without the predictions of its trials; fit({str(self.directory)!r}) adds them, and "
                    "keeps the network")
            stored.check(self.directory, _HELD_OUT_TRIALS)
            return TrialPrediction(self.directory / _HELD_OUT_TRIALS, alignment.of(self.directory), session)

    def _has_trials(self) -> bool:
        """Whether it was scored in single trials, and has kept them."""
        return bool(self.held_out_fold) and (self._ready() / _HELD_OUT_TRIALS).exists()

    def predict(self) -> Prediction:
        """The PSTHs of all neurons in the network and in the held-out trials, as ``fit`` or the last :func:`compare` has scored them.

        With signals, they are the means of :meth:`predict_trials`, which are not smoothed.
        """
        with self._reading():
            folder = stored.last_comparison(self.directory)
            if folder == self.directory:
                if self._has_trials():
                    return MeansOfTrials(self.predict_trials(), alignment.of(self.directory))
                return self._own_prediction()
            return Prediction(folder / _COMPARED_RATES, alignment.of(self.directory), self._stored_test().learn_every_ms)

    def _own_prediction(self) -> Prediction:
        file = self._file(_COMPARED_RATES, "test the network with spikes='all', and compare() it with its recording")
        stored.check(self.directory, _COMPARISON)
        return Prediction(file, alignment.of(self.directory), self.results().learn_every_ms)

    def plot(self, task: int = 0, ax: Any = None) -> Any:
        """Draws currents, and rates beside those of the held-out trials, of four neurons from the best to the worst fitted one.

        ``ax``: two rows of four axes to draw on. With signals, it draws the first held-out trial of the condition ``task`` instead, as
        :meth:`TrialPrediction.plot` does. Needs Matplotlib; returns its figure.
        """
        if self._has_trials():
            held, condition = self.predict_trials(), self.recording.tasks[task]
            if condition not in held.conditions:
                raise EntrainError(f"task = {task}: has no held-out trial")
            return held.plot(held.conditions.index(condition), ax=ax)
        with self._reading():
            results = self._stored_test()
            compared = stored.state(self.directory, _COMPARISON)
            same_weights = compared.state != "stale" and compared.get("checkpoint_loop") in (None, results.checkpoint_loop)
            rates = self._own_prediction() if same_weights and (self.directory / _COMPARED_RATES).exists() else None
        order = results.neurons[np.argsort(-np.nan_to_num(results.correlation_mean[task][results.neurons]))]
        chosen = order[np.linspace(0, len(order) - 1, min(4, len(order))).astype(int)]
        if rates is None:
            return results.plot(self.recording.unit_ids[chosen], task, ax)
        label = "held-out trials" if rates.held_out else "recorded"
        return results._plot(chosen, task, rates.model_hz[task][:, chosen], rates.recorded_hz[task][:, chosen], label, ax)


@takes(InspectOptions)
def inspect(session: Session, *, source_bin: Optional[Time] = None, **options: "Unpack[InspectOptions]") -> Record:
    """Says what a recording contains, and what each part of it is read as.

    ``session``: a file or folder; spike times in s as a mapping ``{unit: times}``, a list of arrays, a DataFrame, a TsGroup of pynapple, a
    SpikeMonitor of Brian2 or an NWBFile; or binned activity as a long or wide DataFrame, a TsdFrame, a DataArray of xarray, an array (time,
    units) or (trials, time, units), or a list with an array for each trial. Masked bins were not observed.
    ``source_bin``: the width of the bins of such an array. An array of integers has spike counts; one of floats
    needs ``values``. ``time_unit``: that of spike times and trials, ``"s"`` or ``"ms"``. ``dataset``: the array, table or columns to read,
    if there are several. Other options, such as ``values="rates"`` or ``axes="unit,time"``, are those of ``entrain inspect``.

    >>> entrain.inspect("session.nwb").trials.columns
    ['cue', 'id', 'side', 'start_time', 'stop_time']
    """
    with folder_for_arguments() as folder:
        given: Dict[str, object] = {"source_bin": arguments.time(source_bin, "source_bin"), **options}
        file = session_file(session, Path(folder), given)
        (found,) = command.run("inspect", file, *command.options(given, joined=True))
    return found


@takes(ConvertOptions)
def convert(
    session: Session,
    target: Union[str, "os.PathLike[str]"],
    trials: Optional[Trials] = None,
    *,
    units: Union[Mapping[str, Any], Sequence[Any], None] = None,
    window: Union[str, Sequence[Time], None] = None,
    stimulations: Optional[Trials] = None,
    signals: Any = None,
    bin: Optional[Time] = None,  # noqa: A002
    smooth: Optional[Time] = None,
    source_bin: Optional[Time] = None,
    clock_offset: Optional[Time] = None,
    simultaneous: bool = False,
    blocks: bool = False,
    sessions: Any = None,
    **options: "Unpack[ConvertOptions]",
) -> Recording:
    """Cuts a recording into trials, and computes the PSTHs of each condition. Writes them to the file ``target``.

    ``session``, ``source_bin``, ``time_unit`` and ``dataset``: as for :func:`inspect`. ``trials``, for recordings without them: a file, a
    DataFrame, a mapping of columns or an IntervalSet, with ``start_time`` and perhaps ``stop_time``, events and conditions. ``units``, for
    sessions in memory: a DataFrame or a mapping of columns, such as ``area``, with a row for each unit. If the session names
    its units, the rows are joined to them by a column ``id`` or ``unit_id``, or else by the index; a table with neither is taken in its
    order. If it does not name them, a table that seems to have been sorted is refused.

    A list of any of these pools several sessions; ``trials`` and ``units`` are then lists, too, or one table of trials has a column
    ``session``, from 1 for sessions in memory. ``simultaneous``: says that they are the parts of one session instead, such as probes.
    ``blocks``: says that they are consecutive blocks of the same units. ``sessions``, with None as the session: a file, a DataFrame or a
    mapping with the column ``source``, and perhaps ``trials``, ``units``, ``session``, reading options such as ``clock_offset``, and
    attributes such as ``animal``. An attribute can be a list with a value for each unit.

    ``align``: the event that is time 0. ``window``: beginning and end of the part to learn. ``by``: the columns whose values make a
    condition. ``folds``: number of interleaved folds, by default 5; 1: none. ``contiguous``: makes each fold a block of consecutive trials.
    ``fold_column``: a column with your own folds, in place of ``folds``. ``keep_units``, ``keep_trials``: filter expressions such as
    ``"quality == 'good' and rate > 1"``. ``bin``: width of the bins of the
    PSTHs. ``smooth``: standard deviation of their Gaussian kernel, or a text such as ``"box:50ms"``. ``clock_offset``: what is added to
    spike times. ``replace``: whether a different recording may replace one that a trained network has learned. Other options are those of
    :func:`inspect` and ``entrain convert``.

    ``stimulations``: a file, a DataFrame or a mapping of columns that describes optogenetic trials, with ``name``, ``trials``, ``units``,
    ``from`` and ``to``, and perhaps ``direction`` (``"excite"`` or ``"inhibit"``) and ``intensity``.

    ``signals``: inputs that differ between trials, as ``{name: signal}``. A signal is a column of the trials, a file, a table with a column
    ``time`` or with ``start_time`` and ``stop_time``, a Series or a DataArray with times as its labels, an object of pynapple, a TimeSeries
    or TimeIntervals of PyNWB, a vector with the times of events, an array (trials, bins, channels), or a pair of an array and the time
    between its rows. ``signal_kind``: ``{name: kind}``, such as ``{"reward": "events"}``, for signals that do not state their kind.

    >>> entrain.convert("session.nwb", "session.h5", align="cue", window=(-0.5, 2), by="side", folds=5)
    120 neurons, 2 conditions, 125 bins from -0.5 s (session.h5)
    """
    if sessions is None and pooling.is_list_of_sources(session, trials, units):
        sessions = pooling.table_of(cast(Sequence[Session], session), trials, units, simultaneous or blocks)
        session, units, trials = None, None, None if "trials" in sessions else trials
        simultaneous = simultaneous and blocks
    if sessions is not None and (session is not None or units is not None):
        raise EntrainError("session, units: must be None with a table of sessions; its columns source and units take their place")
    passed: Dict[str, object] = {**options, "simultaneous": simultaneous, "blocks": blocks}

    def offset_s(nwb: Any) -> float:
        """A signal moves with the spikes of its file, unless the trials are from that file, too."""
        moves = clock_offset is not None and trials is not None and is_from(session, nwb) and not is_from(trials, nwb)
        return (arguments.seconds(clock_offset) or 0) if moves else 0

    with folder_for_arguments() as folder:
        times = {"bin": bin, "source_bin": source_bin, "clock_offset": clock_offset, "smooth": smooth}
        given: Dict[str, object] = {name: arguments.time(each, name) for name, each in times.items()}
        reading = {**passed, "source_bin": given["source_bin"]}
        table = trials_in_memory(trials)
        trials = table or trials  # its columns may be iterators, which can be read only once
        context = Context(offset_s, table, passed.get("event_time_unit") or passed.get("time_unit"))
        given.update(
            passed, window=arguments.window(window), trials=None if trials is None else trials_file(trials, Path(folder), reading),
            sessions=None if sessions is None else pooling.table_file(sessions, Path(folder), reading),
            stimulations=None if stimulations is None else periods_file("stimulations", stimulations, Path(folder)),
            **signal_options(signals, passed.get("signal_kind"), Path(folder), context))
        files = [session_file(session, Path(folder), given, units, trials)] if sessions is None else []
        with command.holding():
            (result,) = command.follow("convert", *files, target, *command.options(given, joined=True))
            return Recording(target, result.warnings)


@takes(FitOptions)
def fit(
    directory: Union[str, "os.PathLike[str]"], recording: Union[str, "os.PathLike[str]", None] = None, **options: "Unpack[FitOptions]"
) -> FittedNetwork:
    """Trains a network on a recording from :func:`convert`, tests it, and compares both.

    If it is interrupted, the same call continues it. An option that is left out has its default, and a network that was trained with other
    options is refused. ``directory``: where the network is stored. ``recording``: a result of :func:`convert`, or its file; without one,
    the fit goes on with its recorded options, and ``nloops`` can change.
    ``seed``: the seed of all random numbers; by default, one is drawn. ``threads``: how many compute; by
    default, one for each processor. ``fold``: the fold that is held out, from 1; 0 learns all trials. ``nloops``: the largest number of
    training loops. ``excitatory``: a filter expression such as ``"type == 'exc'"``. ``inputs``: how input neurons signal time and
    condition, ``"tiled"``, ``"pulses"`` or ``"none"``; with pulses, the network has to generate the activity. ``hidden``: the
    number of hidden neurons of such a network. ``events``: the events that they follow. ``predict``: stimulations that are left out
    of training. ``no_couplings``: fit the PSTHs only. ``variability``: whether currents that vary between trials give the network the Fano
    factors and noise correlations of the recording. ``set``: parameters, such as ``{"penlambda": 0.1}``. ``readout``: a column of the
    trials or a signal to decode, which can also be added to a complete fit; ``"none"`` removes it. ``readout_windows``: when it counts
    spikes, such as ``[(0, 0.5), (0.5, 1)]``. Other options are those of ``entrain fit``.

    >>> network = entrain.fit("areas", "two-areas.h5", seed=1)
    >>> network.comparison
    network minus denoised baseline: +0.2 ± 0.5 points
    noise-corrected R² 99.2 % (PSTH baseline 96.5 %, denoised baseline 99.1 %)
    """
    named = [] if recording is None else [os.fspath(recording)]
    (result,) = command.follow("fit", directory, *named, *command.options(arguments.fit(options, recording), joined=True))
    learned = Recording(recording or alignment.recording_files(Path(directory))[0])
    return FittedNetwork(directory, learned, [warning.message for warning in result.warnings], result)


@takes(CompareOptions)
def compare(
    directory: Union[str, "os.PathLike[str]"], recording: Union[str, "os.PathLike[str]", None] = None, **options: "Unpack[CompareOptions]"
) -> Any:
    """Compares the last test of a network with a recording, after ``fit``, ``simulate(100)`` or ``test(100, spikes="all")``.

    ``directory``: that of the network. ``recording``: a result of :func:`convert`, or its file. ``perturbation``: the name of a
    perturbation whose spikes were kept. ``fold``: the fold that is scored separately; by default the held-out one. Other options are those
    of ``entrain compare``. Returns a :class:`Comparison`.

    Without a recording, the network is compared with the mean rates that it has learned. The result is then one table, with a row for each
    ``task`` and ``role`` of neurons: ``network_hz``, ``recorded_hz``, and the fraction of the variance over time that is ``explained``.

    >>> entrain.compare("my-network", "session.h5").neurons.to_pandas()

    Recorded trials with the same perturbation are compared with its result:

    >>> late = network.perturb(100, shift=("go", 300), spikes="all")
    >>> entrain.compare("my-network", "late-trials.h5", perturbation=late.name)
    """
    with command.holding():
        if recording is None:
            command.run("compare", directory, *command.options(options, joined=True))
            return mean_rate_scores(Path(directory))
        simulated = stored.last_simulation(Path(directory)) if options.get("perturbation") is None else None
        given: Dict[str, object] = {"saved_in": simulated, **options}
        scores = command.follow("compare", directory, os.fspath(recording), *command.options(given, joined=True))
        return read_comparison(Path(directory), Path(scores[0].folder), scores[0].warnings)


def mean_rate_scores(directory: Path) -> Record:
    """The stored comparison of a network with the mean rates that it has learned."""
    return alignment.of(directory).labelled(read_table(directory / "comparison-mean-rates.csv", whole_numbers=True))


def read_comparison(directory: Path, folder: Path, warnings: List[Record]) -> Comparison:
    """The tables in a folder, for the network in a directory."""
    files = {"variance": _COMPARISON, "neurons": "comparison.csv"}
    files.update({name: f"comparison-{name}.csv" for name in ("areas", "sessions")})
    aligned = alignment.of(directory)
    tables = {name: aligned.labelled(read_table(folder / file)) for name, file in files.items() if (folder / file).exists()}
    if "explained" in tables.get("neurons", ()):
        tables["neurons"]["explained_percent"] = 100 * tables["neurons"].explained
    comparison = Comparison(tables, warnings=warnings)
    if (folder / _VARIABILITY).exists():
        comparison.variability = read_table(folder / _VARIABILITY)
    if (folder / _STIMULATIONS).exists():
        comparison.stimulations = read_table(folder / _STIMULATIONS)
    return comparison


def _columns(source: h5py.File, group: str) -> Record:
    names = source[group] if group in source else ()
    return Record((name, read_column(name, source[f"{group}/{name}"].asstr()[:])) for name in names)
