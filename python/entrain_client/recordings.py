"""From a recording to a fitted network: ``inspect``, ``convert``, ``fit`` and ``compare``, with the options of the commands."""

import os
import tempfile
from pathlib import Path
from typing import Any, Dict, List, Optional, Sequence, Union

import h5py
import numpy as np

from . import command
from .command import EntrainError
from .experiment import Experiment, read_cells, read_table
from .record import Record
from .sessions import Session, Trials, session_file, trials_file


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

    def plot(self) -> Any:
        """Draws the rates of all neurons, sorted by the time of their peak. Needs Matplotlib; returns its figure."""
        from . import figures

        return figures.recorded_rates(self.rates_hz, self.times_s, self.tasks)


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

    def __repr__(self) -> str:
        return f"{super().__repr__()}: {self.comparison or 'not compared, because the recording has mean rates only'}"

    def plot(self, task: int = 0) -> Any:
        """Draws recorded and model rates of neurons that are well, usually and badly fitted. Needs Matplotlib; returns its figure."""
        results = self.results()
        order = results.neurons[np.argsort(-np.nan_to_num(results.correlation_mean[task][results.neurons]))]
        chosen = order[np.linspace(0, len(order) - 1, min(4, len(order))).astype(int)]
        return results.plot(chosen, task)


def inspect(session: Session, **options: object) -> Record:
    """Says what a recording contains, and what each part of it is read as.

    ``session`` is a file or folder; or spike times in s as a mapping ``{unit: times}``, a list of arrays, a TsGroup of pynapple or an
    NWBFile. Options are those of ``entrain inspect``, such as ``time_unit="ms"``.

    >>> entrain.inspect("session.nwb").trials.columns
    ['cue', 'id', 'side', 'start_time', 'stop_time']
    """
    with tempfile.TemporaryDirectory() as folder:
        (found,) = command.run("inspect", session_file(session, Path(folder)), *command.options(options))
    return found


def convert(
    session: Session, target: Union[str, "os.PathLike[str]"], trials: Optional[Trials] = None, **options: object
) -> Recording:
    """Cuts a recording into trials, and computes mean rates for each task. Writes them to the file ``target``.

    ``session`` is as for :func:`inspect`. ``trials``, for recordings without them: a file, a DataFrame, a mapping of columns or an
    IntervalSet, with ``start_time`` and perhaps ``stop_time``, events and conditions. Options are those of ``entrain convert``.

    >>> entrain.convert("session.nwb", "session.h5", align="cue", window="-0.5s:2s", by="side", folds=5)
    120 neurons, 2 tasks, 125 bins from -0.5 s (session.h5)
    """
    with tempfile.TemporaryDirectory() as folder:
        given: Dict[str, object] = {"trials": None if trials is None else trials_file(trials, Path(folder)), **options}
        (result,) = command.follow("convert", session_file(session, Path(folder)), target, *command.options(given, joined=True))
    return Recording(target, result.warnings)


def fit(
    directory: Union[str, "os.PathLike[str]"], recording: Union[str, "os.PathLike[str]"], **options: object
) -> FittedNetwork:
    """Trains a network on a recording from :func:`convert`, tests it, and compares both.

    If it is interrupted, the same call continues it. Options are those of ``entrain fit``, such as ``nloops=50`` or ``seed=1``.

    >>> network = entrain.fit("my-network", "session.h5")
    >>> network.comparison
    the network explains 95.2 % of the variance that can be explained
    """
    (result,) = command.follow("fit", directory, os.fspath(recording), *command.options(options, joined=True))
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
    return Record((name, _column(source[f"{group}/{name}"].asstr()[:])) for name in names)


def _column(cells: np.ndarray) -> np.ndarray:
    """As ``read_cells``, but whole numbers keep all their digits."""
    try:
        return np.array([int(cell) for cell in cells], dtype=np.int64)
    except ValueError:
        return read_cells(cells)
