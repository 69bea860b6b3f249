"""Experiments in data directories on this machine."""

import csv
import json
import os
import re
import tempfile
from pathlib import Path
from typing import Any, Generator, Iterable, List, Mapping, Optional, Sequence, Tuple, Union

import h5py
import numpy as np

from . import checkpoints, command
from .checkpoints import Checkpoint
from .command import EntrainError
from .record import Record
from .results import PerturbationResults, TestResults
from .synapses import Synapses

# A condition, or the numbers of neurons.
Neurons = Union[str, Iterable[int], None]

# Recorded activity: an array, a file, or several files.
Activity = Union[np.ndarray, str, "os.PathLike[str]", Sequence[Union[str, "os.PathLike[str]"]], None]

_PARAMETERS = "entrain.conf"
_WRITTEN_HERE = "# Written by entrain_client. Parameters that are given to open() replace this file.\n"


def open(directory: "Union[str, os.PathLike[str]]", **parameters: object) -> "Experiment":  # noqa: A001
    """Opens a data directory.

    ``parameters`` are written to its ``entrain.conf``: ``open("my-data", Ncells=1000, stim_off="1 s")``. Numbers without a unit have that
    of the parameter list. A file that you have written yourself is never replaced. Without parameters, the file is used as it is; ``init``
    creates one with default parameters if there is none.
    """
    directory = Path(directory)
    if parameters:
        _write_parameters(directory / _PARAMETERS, parameters)
    return Experiment(directory)


def perturb(directory: "Union[str, os.PathLike[str]]", trials: Optional[int] = None, **options: Any) -> PerturbationResults:
    """Tests what a change to some neurons or synapses does; see :meth:`Experiment.perturb`.

    >>> entrain.perturb("my-network", 40, silence="area == 'ALM'", during=(0, 500)).plot()
    """
    return Experiment(directory).perturb(trials, **options)


def _write_parameters(file: Path, parameters: Mapping[str, object]) -> None:
    if file.exists() and not file.read_text(encoding="utf-8").startswith(_WRITTEN_HERE):
        raise EntrainError(f"{file}: was not written by Python; change the parameters there, or give another directory")
    command.ready()  # nothing is created if it cannot be used
    file.parent.mkdir(parents=True, exist_ok=True)
    lines = [f"{name} = {json.dumps(_plain(value), ensure_ascii=False)}\n" for name, value in parameters.items()]
    file.write_text(_WRITTEN_HERE + "".join(lines), encoding="utf-8")


def _plain(value: object) -> object:
    return value.tolist() if isinstance(value, (np.ndarray, np.generic)) else value


class Experiment:
    """The network, the targets and the results in a data directory. Created by :func:`open`."""

    def __init__(self, directory: "Union[str, os.PathLike[str]]") -> None:
        self.directory = Path(directory)

    def __repr__(self) -> str:
        return f"experiment in {self.directory}"

    # --- commands ---

    @property
    def param(self) -> Record:
        """All parameters with their values, in ms, mV and Hz: ``net.param.dt`` or ``net.param["stimulus.args.mu"]``."""
        (shown,) = command.run("param", self.directory)
        return Record((name, parameter["value"]) for name, parameter in shown.items())

    def init(self, rates: Activity = None, targets: Activity = None, **options: object) -> Record:
        """Generates network, stimulus and targets. Returns the firing rates of the static network.

        ``rates`` (Hz) or ``targets`` (currents) are recorded activity to learn: files, or arrays with the shape (time, neurons) or (tasks,
        time, neurons), with one row for each ``learn_every``. Other options are those of ``entrain init``, such as ``tasks=2``.

        An array is saved in the data directory, so that :meth:`sweep` can use it.
        """
        with tempfile.TemporaryDirectory() as temporary:
            # A directory without parameter file must be empty.
            folder = self.directory if (self.directory / _PARAMETERS).exists() else Path(temporary)
            for name, given in (("rates", rates), ("targets", targets)):
                if isinstance(given, np.ndarray):
                    options["time_axis"] = "first"
                    given = _save(folder / f"given-{name}.h5", given)
                options[name] = given
            (report,) = command.run("init", self.directory, *command.options(options))
        return report

    def train(self, loops: int = 1, restore: Optional[Checkpoint] = None, **options: object) -> Generator[Record, None, None]:
        """Trains the network. Yields the result of each loop: ``for loop in net.train(100): print(loop.correlation)``.

        Leaving the iteration early, or interrupting it, stops training after the current loop. A checkpoint is saved in any case.
        ``restore``: ``"latest"``, ``"best"`` or a loop to continue from; otherwise, training begins with the initial weights. Other options
        are those of ``entrain train``, such as ``save_best=True``.
        """
        words = command.options({"nloops": loops, "restore": restore, **options})
        return command.lines("train", self.directory, *words)

    def test(
        self, trials: Optional[int] = None, neurons: Optional[Iterable[int]] = None, **options: Any
    ) -> Union[TestResults, PerturbationResults]:
        """Simulates trials without learning (by default, one of each task) and returns the results.

        ``neurons``: the neurons to record; by default, the first ``example_neurons``, and some that figures show. Other options are those
        of ``entrain test``. With ``silence``, ``drive``, ``cut``, ``shift``, ``strength`` or ``mix``, see :meth:`perturb`.
        """
        if options.keys() & {"silence", "drive", "cut", "shift", "strength", "mix"}:
            return self.perturb(trials, **options)
        chosen = None if neurons is None else _numbers(neurons)
        words = command.options({"ntrials": trials, "neurons": chosen, "no_plot": True, **options})
        command.run("test", self.directory, *words)
        return self.results()

    def perturb(
        self,
        trials: Optional[int] = None,
        silence: Neurons = None,
        drive: Optional[Tuple[Neurons, float]] = None,
        cut: Optional[str] = None,
        during: Optional[Tuple[float, float]] = None,
        shift: Optional[Tuple[str, float]] = None,
        strength: Optional[Tuple[str, float]] = None,
        mix: Optional[Mapping[str, float]] = None,
        **options: Any,
    ) -> PerturbationResults:
        """Simulates trials with and without a perturbation, in pairs that differ in nothing else. Returns what it changes.

        ``silence``: neurons that fire no spikes. ``drive``: neurons, and a current that they receive in addition. ``cut``: synapses that
        have no effect. Neurons are a condition such as ``"area == 'ALM'"`` or ``"10%"``, or an array of their numbers; synapses are a
        condition such as ``"from.area == 'TH' and to.area == 'ALM'"``. ``during``: begin and end of the perturbation, ms after the end of
        the stimulus; by default, it lasts for the whole trial.

        Networks that have learned recorded trials can also be shown other events: ``shift=("go", 300)`` lets an event come 300 ms later,
        ``strength=("cue", 0.5)`` makes it weaker (0 leaves it out), and ``mix={"left": 0.75, "right": 0.25}`` shows a condition between two
        others. Other options are those of ``entrain test``, such as ``controls=20``.
        """
        begin, end = (None, None) if during is None else during
        driven = None if drive is None else f"{_chosen(drive[0])}: {drive[1]}"
        given = {"ntrials": trials, "silence": _chosen(silence), "drive": driven, "cut": cut, "from": begin, "to": end, "no_plot": True}
        given["shift"] = None if shift is None else f"{shift[0]}: {shift[1]}"
        given["strength"] = None if strength is None else f"{strength[0]}: {100 * strength[1]}%"
        given["mix"] = None if mix is None else ", ".join(f"{task}: {100 * share}%" for task, share in mix.items())
        shown = command.run("test", self.directory, *command.options({**given, **options}))
        return PerturbationResults(shown[0].file, shown[0].warnings, shown[0].effects)

    def sweep(
        self, loops: int = 100, seeds: "int | None" = None, trials: int = 40, threads: "int | None" = None, **parameters: object
    ) -> Record:
        """Trains networks that differ in seeds and parameters, several side by side, and compares them.

        ``net.sweep(seeds=10, penlambda=[0.01, 0.04])`` trains 20 networks. A list gives the values of a parameter; a list in a list is one
        value. Write ``**{"stimulus.args.mu": [0, 0.1]}`` for names with dots. Returns a record with an array for each column, with one
        entry for each network: ``network`` (its data directory, for :func:`open`), ``seed``, the parameters, ``state``, ``rate_hz``,
        ``correlation``, ``explained`` and others. A network that has failed has NaN, and a ``reason``. If the sweep is interrupted, the
        same call continues it.
        """
        values = [f"{name} = {_values(given)}" for name, given in parameters.items()]
        words = command.options({"nloops": loops, "seeds": seeds, "ntrials": trials, "threads": threads, "set": values})
        networks: List[Record] = []
        try:
            networks.extend(command.lines("sweep", self.directory, *words))
        except EntrainError:
            if not networks:  # otherwise, some networks have failed
                raise
        names = [name for name in networks[0] if name not in ("settings", "warnings")]
        columns = {name: np.array([_or_nan(network[name]) for network in networks]) for name in names}
        swept = {name: np.array([_number(network.settings[name]) for network in networks]) for name in networks[0].settings}
        return Record({"network": columns.pop("network"), **swept, **columns})

    def analyse(self, trials: int = 20, **options: object) -> Record:
        """Measures what the network has learned and how it works. Returns a record of tables, each of which has an array for each column.

        ``analysis.neurons.excitation`` is the column ``excitation`` of ``analysis-neurons.csv``; the other tables are ``weights``,
        ``similarity``, ``eigenvalues`` and ``currents``. The record also has ``warnings``. Other options are those of ``entrain analyse``.
        """
        (result,) = command.run("analyse", self.directory, *command.options({"ntrials": trials, **options}))
        names = ("neurons", "weights", "similarity", "eigenvalues", "currents")
        return Record({name: read_table(self.directory / f"analysis-{name}.csv") for name in names}, warnings=result.warnings)

    def export(self, to: str, **options: object) -> Path:
        """Writes the trained network for another simulator: ``"sonata"``, ``"brian2"`` or ``"npz"``.

        Returns the path of a script that runs it. Other options are those of ``entrain export``.
        """
        (exported,) = command.run("export", self.directory, *command.options({"to": to, **options}))
        return Path(exported.script)

    # --- files ---

    def results(self) -> TestResults:
        """Results of the last test."""
        return TestResults(self._file("test.h5", "run test() first"))

    def learning_curve(self) -> Record:
        """The learning curve: a record with an array for each column of ``learning-curve.csv``."""
        with self._file("learning-curve.csv", "run train() first").open(encoding="ascii", newline="") as file:
            header, *rows = csv.reader(file)
        return Record((name, _column(name, [row[i] for row in rows])) for i, name in enumerate(header))

    def plastic_synapses(self, checkpoint: Optional[Checkpoint] = None) -> Synapses:
        """The synapses that learn, by postsynaptic neuron.

        ``checkpoint``: ``"latest"`` (the initial weights if there is none), ``"best"``, a loop, or 0 for the initial weights. By default,
        it is the one that ``fit`` has selected, unless the network was trained since; otherwise the latest.
        """
        manifest = None if checkpoint == 0 else checkpoints.find(self.directory, checkpoint)
        synapses = self._synapses("wpIndexIn", "wpWeightIn")
        if manifest is not None:
            synapses.data = checkpoints.weights(self.directory, manifest)
        return synapses

    def static_synapses(self) -> Synapses:
        """The synapses that do not learn, by presynaptic neuron."""
        return self._synapses("w0Index", "w0Weights")

    def covariance(self, neuron: int, checkpoint: Optional[Checkpoint] = None) -> np.ndarray:
        """The covariance P of a neuron, a matrix over its plastic inputs in the order of :meth:`plastic_synapses`."""
        manifest = checkpoints.find(self.directory, checkpoint)
        if manifest is None:
            raise EntrainError(f"{self.directory}: there is no checkpoint; run train() first")
        return checkpoints.covariance(self.directory, manifest, neuron)

    def targets(self) -> np.ndarray:
        """Target currents, (tasks, time, neurons), in units of the threshold; NaN for neurons that are not trained."""
        return self._table("utarg")

    def stimulus(self) -> np.ndarray:
        """External stimulus, (tasks, steps, neurons), in units of the threshold."""
        return self._table("X_stim")

    def rates(self) -> np.ndarray:
        """Recorded rates that the targets were computed from, (tasks, time, neurons), in Hz."""
        return self._table("rates")

    def _table(self, name: str) -> np.ndarray:
        with h5py.File(self._file(name + ".h5", "it does not exist for this network, or init() has not run"), "r") as file:
            if name not in file:
                raise EntrainError(f"{self.directory}: {name} is not stored, because it is large")
            return file[name][:]

    def _synapses(self, index: str, weights: str) -> Synapses:
        advice = "it does not exist for this network, or init() has not run"
        with h5py.File(self._file(index + ".h5", advice), "r") as partners, h5py.File(self._file(weights + ".h5", advice), "r") as stored:
            offsets, indices = partners[index + "/offsets"][:], partners[index + "/values"][:]
            neurons = len(offsets) - 1
            return Synapses(offsets, indices, stored[weights + "/values"][:], max(neurons, int(indices.max(initial=-1)) + 1))

    def _file(self, name: str, advice: str) -> Path:
        file = self.directory / name
        if not file.exists():
            raise EntrainError(f"{file}: there is no such file; {advice}")
        return file


def _chosen(neurons: Neurons) -> Optional[str]:
    return neurons if neurons is None or isinstance(neurons, str) else _numbers(neurons)


def _numbers(neurons: Iterable[int]) -> str:
    """Neurons as on the command line, where they count from 1."""
    return ",".join(str(neuron + 1) for neuron in neurons)


def _values(given: object) -> str:
    """The values of a parameter, separated by commas, as ``entrain sweep --set`` reads them."""
    plain = _plain(given)
    return ", ".join(json.dumps(_plain(value), ensure_ascii=False) for value in (plain if isinstance(plain, (list, tuple)) else [plain]))


def _or_nan(value: object) -> object:
    return np.nan if value is None else value


def _number(text: str) -> object:
    """A number if the text is one."""
    try:
        return json.loads(text)
    except ValueError:
        return text


def _save(file: Path, table: np.ndarray) -> Path:
    with h5py.File(file, "w") as target:
        target["table"] = table
    return file


def read_table(path: Path) -> Record:
    """Reads a CSV file: a record with an array for each column, of numbers if all its cells are numbers or empty."""
    with path.open(encoding="utf-8", newline="") as file:
        header, *rows = ([_unescaped(cell) for cell in row] for row in csv.reader(file))
    return Record((name, read_cells([row[i] for row in rows])) for i, name in enumerate(header))


def _unescaped(cell: str) -> str:
    """A text without the apostrophe that keeps spreadsheets from running it as a formula."""
    return cell[1:] if re.match(r"'+\s*[=+\-@].", cell, re.DOTALL) else cell


def read_cells(cells: "Iterable[str]") -> np.ndarray:
    """An array of numbers if all cells are numbers or empty, otherwise of texts."""
    cells = list(cells)
    try:
        return np.array([float(cell) if cell else np.nan for cell in cells])
    except ValueError:
        return np.array(cells)


def _column(name: str, texts: Iterable[str]) -> np.ndarray:
    if name == "digest":
        return np.array(texts)
    if name in ("loop", "task"):
        return np.array([int(text) for text in texts])
    return np.array([float(text) if text else np.nan for text in texts])
