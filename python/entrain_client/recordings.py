"""From a recording to a fitted network: ``inspect``, ``convert``, ``fit`` and ``compare``, with the options of the commands."""

import os
import tempfile
from pathlib import Path
from typing import Any, Dict, List, Mapping, Optional, Sequence, Union

import h5py
import numpy as np

from . import alignment, arguments, command
from .arguments import Time
from .command import EntrainError
from .experiment import Experiment
from .record import Record
from .sessions import Session, Trials, session_file, trials_file
from .tables import read_ids, read_table


class Recording:
    """A recording that was cut into trials by :func:`convert`.

    ``rates_hz`` (tasks, time, neurons): mean rates of the trials of each task. ``times_s`` (time): the beginning of each bin, after the
    event. ``tasks``: what the trials of each task have in common. ``neurons`` and ``trials``: records with an array for each column.
    ``warnings``: those of the conversion, each with a ``kind`` and a ``message``.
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
            self.trials = _columns(source, "trial_attributes")
            self.times_s: np.ndarray = source.attrs["start_s"] + source.attrs["bin_s"] * np.arange(self.rates_hz.shape[1])

    def __fspath__(self) -> str:
        return str(self.file)

    def __repr__(self) -> str:
        tasks, rows, neurons = self.rates_hz.shape
        return f"{neurons} neurons, {tasks} tasks, {rows} bins from {self.times_s[0]:g} s ({self.file})"

    def plot(self, ax: Any = None) -> Any:
        """Draws the rates of all neurons, sorted by the time of their peak, on an axes for each task. Needs Matplotlib."""
        from . import figures

        return figures.recorded_rates(self.rates_hz, self.times_s, self.tasks, ax)


class Comparison(Record):
    """How well a network explains a recording: the tables of ``entrain compare``, with an array for each column.

    ``variance``: the explained and the explainable share of the variance, in percent, in a row for each group of trials and neurons.
    ``neurons``: rates, correlations and explained share of each neuron. ``areas``: as ``variance``, for each area, if there are several.
    ``warnings``: each with a ``kind`` and a ``message``.
    """

    @property
    def explained(self) -> float:
        """The explained share of the explainable variance in percent: of the trained neurons, in the held-out trials if there are any."""
        variance = self["variance"]
        trained = np.flatnonzero(np.char.endswith(variance.group, ", trained neurons"))
        return float(variance.explained[trained[-1] if len(trained) else -1])

    def __repr__(self) -> str:
        return f"the network explains {self.explained:.1f} % of the variance that can be explained"


class FittedNetwork(Experiment):
    """A network that :func:`fit` has trained on a recording, with everything that an :class:`Experiment` offers.

    ``comparison``: how well it explains the recording; see :class:`Comparison`. ``verdict``: what limits this, with a ``limit`` and a
    ``text``; None if that is not known. ``checkpoint_loop``: the checkpoint that was scored, and that other calls use by default.
    ``held_out_fold``: the fold in which it was scored, from 1; None if no trials are known to be held out. ``warnings``: each with a
    ``kind`` and a ``message``. ``notes``: their messages.
    """

    def __init__(
        self, directory: Union[str, "os.PathLike[str]"], recording: Recording, notes: Sequence[str] = (), result: Optional[Record] = None
    ) -> None:
        super().__init__(directory)
        self.recording = recording
        self.notes = list(notes)
        fields = result or Record()
        self.verdict: Optional[Record] = fields.get("verdict")
        self.checkpoint_loop: Optional[int] = fields.get("checkpoint_loop")
        self.held_out_fold: Optional[int] = fields.get("held_out_fold")
        self.warnings: List[Record] = fields.get("warnings", [])
        compared = (self.directory / "comparison-variance.csv").exists()
        self.comparison = _comparison(self.directory, self.warnings) if compared else None

    @classmethod
    def open(cls, directory: Union[str, "os.PathLike[str]"]) -> "FittedNetwork":  # noqa: A003
        """Opens a directory that ``fit`` has made. ``verdict`` and ``warnings`` are missing if a release before 0.4.0 made it."""
        directory = Path(directory)
        provenance = alignment.read_json(directory / "provenance.json")
        files = alignment.recording_files(directory)
        if not provenance.get("selection") or not files:
            raise EntrainError(f"{directory}: has no complete fit, or its recording is missing")
        result = Record(checkpoint_loop=provenance.selection.loop, held_out_fold=provenance.get("held_out_fold") or None, warnings=[])
        stored = alignment.read_json(directory / "fit.json")
        if stored.get("checkpoint_loop") == result.checkpoint_loop:
            result.update(stored)
        return cls(directory, Recording(files[0]), [warning.message for warning in result.warnings], result)

    def __repr__(self) -> str:
        return f"{super().__repr__()}: {self.comparison or 'not compared, because the recording has mean rates only'}"

    def plot(self, task: int = 0, ax: Any = None) -> Any:
        """Draws recorded and model rates of neurons that are well, usually and badly fitted. Needs Matplotlib; returns its figure."""
        results = self.results()
        order = results.neurons[np.argsort(-np.nan_to_num(results.correlation_mean[task][results.neurons]))]
        chosen = order[np.linspace(0, len(order) - 1, min(4, len(order))).astype(int)]
        return results.plot(chosen, task, ax)


def inspect(session: Session, *, source_bin: Optional[Time] = None, **options: object) -> Record:
    """Says what a recording contains, and what each part of it is read as.

    ``session`` is a file or folder; spike times in s as a mapping ``{unit: times}``, a list of arrays, a DataFrame, a TsGroup of pynapple
    or an NWBFile; or binned activity as a TsdFrame, or as an array (time, units) or (trials, time, units) with the width ``source_bin``
    of its bins. Other options are those of ``entrain inspect``, such as ``time_unit="ms"``.

    >>> entrain.inspect("session.nwb").trials.columns
    ['cue', 'id', 'side', 'start_time', 'stop_time']
    """
    with tempfile.TemporaryDirectory() as folder:
        file = session_file(session, Path(folder), binned=source_bin is not None)
        (found,) = command.run("inspect", file, *command.options({"source_bin": arguments.time(source_bin), **options}, joined=True))
    return found


def convert(
    session: Session,
    target: Union[str, "os.PathLike[str]"],
    trials: Optional[Trials] = None,
    *,
    units: Optional[Mapping[str, Any]] = None,
    align: Optional[str] = None,
    window: Union[str, Sequence[Time], None] = None,
    by: Union[str, Sequence[str], None] = None,
    folds: Optional[int] = None,
    bin: Optional[Time] = None,  # noqa: A002
    source_bin: Optional[Time] = None,
    clock_offset: Optional[Time] = None,
    **options: object,
) -> Recording:
    """Cuts a recording into trials, and computes mean rates for each task. Writes them to the file ``target``.

    ``session`` is as for :func:`inspect`. ``trials``, for recordings without them: a file, a DataFrame, a mapping of columns or an
    IntervalSet, with ``start_time`` and perhaps ``stop_time``, events and conditions. ``units``, for spike times or arrays in memory: a
    DataFrame or a mapping of columns, such as ``area``, with a row for each unit.

    ``align``: the event that is time 0. ``window``: beginning and end of the part to learn. ``by``: the columns whose values make a
    condition. ``folds``: number of folds for cross-validation. ``bin``: width of the bins of the mean rates. ``clock_offset``: as in
    ``entrain convert``, whose other options can be given too. Times are seconds, or texts with a unit.

    >>> entrain.convert("session.nwb", "session.h5", align="cue", window=(-0.5, 2), by="side", folds=5)
    120 neurons, 2 tasks, 125 bins from -0.5 s (session.h5)
    """
    with tempfile.TemporaryDirectory() as folder:
        given: Dict[str, object] = {
            "trials": None if trials is None else trials_file(trials, Path(folder)), "align": align, "window": arguments.window(window),
            "by": by, "folds": folds, "bin": arguments.time(bin), "source_bin": arguments.time(source_bin),
            "clock_offset": arguments.time(clock_offset), **options,
        }  # fmt: skip
        file = session_file(session, Path(folder), binned=source_bin is not None, units=units)
        (result,) = command.follow("convert", file, target, *command.options(given, joined=True))
    return Recording(target, result.warnings)


def fit(
    directory: Union[str, "os.PathLike[str]"],
    recording: Union[str, "os.PathLike[str]"],
    *,
    fold: Optional[int] = None,
    nloops: Optional[int] = None,
    seed: Optional[int] = None,
    excitatory: Optional[str] = None,
    **options: object,
) -> FittedNetwork:
    """Trains a network on a recording from :func:`convert`, tests it, and compares both.

    If it is interrupted, the same call continues it. ``fold``: the fold that is held out, from 1; 0 learns all trials. ``nloops``: the
    largest number of training loops. ``excitatory``: a condition such as ``"type == 'exc'"``. Other options are those of ``entrain fit``.

    >>> network = entrain.fit("my-network", "session.h5")
    >>> network.comparison
    the network explains 95.2 % of the variance that can be explained
    """
    given: Dict[str, object] = {"fold": fold, "nloops": nloops, "seed": seed, "excitatory": excitatory, **options}
    (result,) = command.follow("fit", directory, os.fspath(recording), *command.options(given, joined=True))
    return FittedNetwork(directory, Recording(recording), [warning.message for warning in result.warnings], result)


def compare(
    directory: Union[str, "os.PathLike[str]"], recording: Union[str, "os.PathLike[str]"], **options: object
) -> Comparison:
    """Compares the last test of a network with a recording, after ``test(100, spikes="all")``. Options are those of ``entrain compare``.

    >>> entrain.compare("my-network", "session.h5").neurons.explained
    array([0.97, 0.91, ...

    Recorded trials with the same perturbation are compared with its result:

    >>> late = network.perturb(100, shift=("go", 300), spikes="all")
    >>> entrain.compare("my-network", "late-trials.h5", perturbation=late.name)
    the network explains 76.6 % of the variance that can be explained
    """
    scores = command.follow("compare", directory, os.fspath(recording), *command.options(options, joined=True))
    perturbation = options.get("perturbation")
    folder = Path(directory) if perturbation is None else Path(directory) / "perturbations" / str(perturbation)
    return _comparison(folder, scores[0].warnings)


def _comparison(directory: Path, warnings: List[Record]) -> Comparison:
    files = {"variance": "comparison-variance.csv", "neurons": "comparison.csv", "areas": "comparison-areas.csv"}
    tables = {name: read_table(directory / file) for name, file in files.items() if (directory / file).exists()}
    return Comparison(tables, warnings=warnings)


def _columns(source: h5py.File, group: str) -> Record:
    names = source[group] if group in source else ()
    return Record((name, read_ids(source[f"{group}/{name}"].asstr()[:])) for name in names)
