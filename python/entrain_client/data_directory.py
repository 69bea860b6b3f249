"""Experiments in data directories on this machine."""

import contextlib
import csv
import json
import numbers
import os
import secrets
import tempfile
import weakref
from pathlib import Path
from typing import Any, Dict, Iterable, Iterator, List, Mapping, Optional, Sequence, Tuple, Union

import h5py
import numpy as np

from . import alignment, arguments, batches, atomic_file, checkpoints, command, data, new_trials, stored
from .arguments import Drive
from .checkpoints import Checkpoint
from .command import EntrainError
from .given_tables import saved_perturbation, saved_sources
from .messages import folder_for_arguments
from .options import AnalyseOptions, ExportOptions, FileOrData, InitOptions, PerturbOptions, TestOptions, Texts, Time, Wiring
from .record import Record
from .results import PerturbationResults, TestResults
from .scan import Scan, run_scan
from .screen import Screen
from .signals import saved as saved_signals
from .signatures import Unpack, takes
from .spikes import Spikes
from .synapses import Synapses
from .tables import Tables, read_table
from .training import Training
from .trial_signals import sources_of_trials
from .units import Neurons

PARAMETERS = "entrain.conf"
_OF_A_FIT = ("fit.json", "test.h5", "spikes.h5")
# A seed that is drawn stays the same in a table of floating-point numbers.
_SEED_BITS = 53


class Experiment:
    """The network, the targets and the results in a data directory. Created by :func:`open`."""

    def __init__(self, directory: "Union[str, os.PathLike[str]]") -> None:
        self.directory = Path(directory)
        self._training: "Optional[weakref.ref[Training]]" = None
        self._failures: List[EntrainError] = []
        # The parameters that open() was given, until the network is known to have them and no others.
        self._stated: Mapping[str, object] = {}

    def _ready(self) -> Path:
        """As ``_settled``, and refuses a network that an earlier script has made with parameters that this one does not state."""
        if self._stated and self.initialised:
            (shown,) = command.run("param", self.directory)
            if others := [f"{name} = {each.value}" for name, each in shown.items() if _is_left_over(each, self._stated.get(name))]:
                raise EntrainError(
                    f"{self.directory}: was initialised with {', '.join(others)}, unlike the parameters of open(); give these values, "
                    "call init(), or open the directory without parameters")
            self._stated = {}
        return self._settled()

    def _settled(self) -> Path:
        """The directory, after a training that nobody iterates has run. Raises the error of such a training."""
        training = None if self._training is None else self._training()
        if training is not None:
            training.wait_unless_begun()
        if self._failures:
            raise self._failures.pop()
        return self.directory

    def __getstate__(self) -> Dict[str, Any]:
        """A copy, as a worker gets it, has no share in a training. One that nobody iterates runs first."""
        training = None if self._training is None else self._training()
        try:
            if training is not None:
                training.wait_unless_begun()
        except EntrainError as error:
            self._failures.append(error)
        return {**vars(self), "_training": None, "_failures": list(self._failures)}

    def _neurons(self, name: str, given: Neurons) -> Optional[str]:
        return arguments.neurons(name, given, self._ready())

    def __repr__(self) -> str:
        return f"experiment in {self.directory}" + ("" if self.directory.exists() else ", which does not exist yet")

    @property
    def initialised(self) -> bool:
        """Whether the network exists. :meth:`init` refuses to replace one that is trained."""
        return (self._settled() / "param.json").exists()

    # --- commands ---

    @property
    def param(self) -> Record:
        """All parameters with their values, with times in ms and rates in Hz: ``net.param.dt`` or ``net.param["stimulus.args.mu"]``."""
        (shown,) = command.run("param", self.directory)
        return Record((name, parameter["value"]) for name, parameter in shown.items())

    @takes(InitOptions)
    def init(self, rates: FileOrData = None, targets: FileOrData = None, **options: "Unpack[InitOptions]") -> Record:
        """Generates network, stimulus and targets. Returns the firing rates of the static network.

        ``rates``, ``targets``: recorded activity to learn, in Hz or as currents: files, or arrays with the shape (time, neurons) or
        (conditions, time, neurons), with one row for each ``learn_every``. ``bin``: the time between rows of rates, for which a new network
        then gets its parameters. ``feedforward_rates``: the rates of the input neurons, in the same form. ``stimulus``: the external
        current, in the same form, with rows that divide the time from ``stim_on`` to ``stim_off`` evenly.

        ``wiring``, ``static_wiring``: the plastic and the static synapses: a file; an array or a sparse matrix ``matrix[post, pre]`` of
        weights in ms, or of Booleans for the default weights; a table with the columns ``from``, ``to`` and ``weight``, in which neurons
        count from 1; or :class:`Synapses`. A matrix with labels is read by them, and by the names of its axes, such as ``pre`` and
        ``post``. Masked elements are no synapses.

        ``neuron_map``: for each neuron, the column that it learns, or -1. ``sigma``: a number, or one for each column. ``excitatory``,
        ``train_only``, ``hold_out_neurons``: a filter expression, a Boolean mask, ids or indices. Other options are those of
        ``entrain init``, such as ``tasks=2``.

        Arrays are saved in the data directory, so that :meth:`sweep` can use them.
        """
        with saved_sources(self._settled(), dict(options, rates=rates, targets=targets)) as passed:
            (report,) = command.run("init", self.directory, *command.options(passed))
        self._stated = {}
        return report

    def rewire(
        self,
        directory: "Union[str, os.PathLike[str]]",
        *,
        wiring: Wiring = None,
        static_wiring: Wiring = None,
        restore: Optional[Checkpoint] = None,
        wiring_columns: Texts = None,
        wiring_axes: Optional[str] = None,
        static_wiring_columns: Texts = None,
        static_wiring_axes: Optional[str] = None,
    ) -> "Experiment":
        """Makes a network with other weights in a new ``directory``, and returns it. This network stays as it is.

        ``wiring``, ``static_wiring``: the plastic and the static weights, in any form that :meth:`init` takes. What is not given is kept,
        as are the weights from feed-forward neurons unless the matrix has their columns. ``restore``: the checkpoint with these weights.
        ``wiring_columns``, ``static_wiring_columns``: the columns of a table that are read. ``wiring_axes``, ``static_wiring_axes``:
        ``"post,pre"`` or ``"pre,post"``, the rows and the columns of a matrix that does not name them.

        The new network can be simulated, perturbed and trained further. It has no checkpoint, score or verdict of this one. The same
        call opens it again; other weights need another directory.

        >>> weights = network.plastic_synapses().to_matrix()
        >>> halved = network.rewire("halved", wiring=weights / 2)
        """
        given = dict(
            wiring=wiring, wiring_columns=wiring_columns, wiring_axes=wiring_axes, static_wiring=static_wiring,
            static_wiring_columns=static_wiring_columns, static_wiring_axes=static_wiring_axes, restore=restore)
        with folder_for_arguments() as folder, saved_sources(Path(folder), given, self._ready()) as passed:
            command.run("rewire", self.directory, os.fspath(directory), *command.options(passed))
        return Experiment(directory)

    def plan(self, tasks: int = 1) -> Record:
        """Estimates memory, disk space and time before :meth:`init`, in bytes and seconds. ``tasks``: the number of conditions."""
        (estimate,) = command.run("plan", self._settled(), "--tasks", tasks)
        return estimate

    def train(
        self,
        loops: int = 1,
        restore: Optional[Checkpoint] = None,
        *,
        until: Optional[int] = None,
        save_best: bool = False,
        validate_every: Optional[int] = None,
        patience: Optional[int] = None,
        threads: Optional[int] = None,
        **options: object,
    ) -> Training:
        """Trains the network: ``net.train(100)``, or to see each loop, ``for loop in net.train(100): print(loop.correlation)``.

        Leaving the iteration early, or interrupting it, stops training after the current loop. A checkpoint is saved in any case.
        ``restore``: ``"latest"``, ``"best"`` or a loop to continue from; otherwise, training begins with the initial weights.
        ``until``: in place of both, the loop up to which it continues, so that the same call does nothing a second time.
        ``save_best``: also keep the best checkpoint. ``validate_every``: loops between simulations with frozen weights. ``patience``: loops
        without improvement before early stopping. Other options are those of ``entrain train``.
        """
        given = {"save_best": save_best, "validate_every": validate_every, "patience": patience, "threads": threads}
        words = command.options({"nloops": None if until and loops == 1 else loops, "until": until, "restore": restore, **given, **options})
        training = Training(command.lines("train", self._ready(), *words), until or loops, self._failures.append)
        self._training = weakref.ref(training)
        return training

    @takes(TestOptions)
    def test(self, trials: Optional[int] = None, neurons: Neurons = None, **options: "Unpack[TestOptions]") -> TestResults:
        """Simulates trials with frozen weights (by default, one of each condition) and returns the results.

        ``neurons``: the neurons whose currents are recorded, or ``"all"``; by default, the first ``example_neurons``, and some that
        figures show. :meth:`simulate` gives the spikes of all neurons. Other options are those of ``entrain test``, such as ``seed``.
        """
        everything = isinstance(neurons, str) and neurons == "all"
        chosen = f"1:{int(self.param.Ncells)}" if everything else self._neurons("neurons", neurons)
        sampling = arguments.sampling(options, self._ready())
        given: Mapping[str, object] = {"ntrials": trials, "neurons": chosen, "no_plot": True, **options, **sampling}
        with folder_for_arguments() as folder, command.holding():
            given = new_trials.saved(given, Path(folder), self.directory)
            signals = saved_signals(given.get("signals"), Path(folder), self.directory)
            command.run("test", self.directory, *command.options({**given, "signals": signals}))
            return TestResults(Path(options.get("save_in") or self.directory, "test.h5"), alignment.of(self.directory))

    def simulate(
        self,
        trials: Optional[int] = None,
        *,
        seed: Optional[int] = None,
        restore: Optional[Checkpoint] = None,
        hidden: bool = False,
        record: Neurons = None,
        record_every: Optional[Time] = None,
        silence: Neurons = None,
        drive: Drive = None,
        cut: Optional[str] = None,
        during_s: Optional[Tuple[Time, Time]] = None,
        shift: Optional[Tuple[str, float]] = None,
        strength: Optional[Tuple[str, float]] = None,
        mix: Optional[Mapping[str, float]] = None,
        signals: Any = None,
        inputs: FileOrData = None,
        wanted: FileOrData = None,
        choice_window: Union[str, Tuple[Time, Time], None] = None,
        **options: Any,
    ) -> Spikes:
        """Simulates independent trials of each condition with frozen weights, and returns the spikes of all neurons.

        ``trials``: by default 20, or for a task, one for each of its inputs. If the network has a readout, the result has ``outputs`` and
        ``choices``. ``inputs``: for a task, an array (trials, time, channels) of any length, in place of its held-out inputs; nothing is
        then stored. ``wanted``: their wanted outputs, which say when a trial chooses. ``choice_window``: a beginning and an end in
        seconds, between which all trials choose instead.

        ``seed``: the seed of the noise in these trials; the same seed gives the same spikes. Without one, a new one is drawn, which the
        result has as ``seed``. ``restore``: the checkpoint. ``hidden``: whether hidden neurons are included,
        with negative ids.

        ``record``: neurons whose membrane potentials and synaptic currents the result has as ``intracellular``. ``record_every``: the time
        between their samples; by default, one step. Trials x times x neurons must not exceed 25 million.

        ``signals``: ``{name: signal}``, in the forms of :func:`convert`, for one trial whose times count from the alignment event. All
        trials get them in place of the recorded ones, and nothing is stored. Other signals are those of the training trials in turn: the
        column ``signals_of`` of ``trials`` has the row of that trial in ``Recording.trials``, or -1 if all signals were given. The column
        is missing if the recording is.

        :meth:`results` and :func:`compare` otherwise use these trials. A fit keeps those that it has scored, with its score, its report
        and its figures, unless ``restore`` is given.

        The other arguments are those of :meth:`perturb`, and give perturbed trials, whose ``effect`` has the verdicts. With the same seed,
        each has the noise of the unperturbed trial with its index. They replace no stored result. A spike has the time at which its step
        ends, so one can lie exactly at the beginning of a silence.

        >>> network.simulate(20, seed=1).to_pandas()
        >>> network.simulate(5, seed=1, record=entrain.by_id([55, 8])).intracellular.potential
        >>> network.simulate(20, seed=1, silence="area == 'A'", during_s=(0.2, 0.6)).plot()
        """
        directory = self._ready()
        given = {**options, **arguments.sampling({"record": record, "record_every": record_every}, directory)}
        given.update(seed=_given_or_drawn(seed), restore=restore, spikes="all", wanted=wanted, choice_window=choice_window)
        given = new_trials.with_inputs({**given, "inputs": inputs, "signals": signals}, directory)
        signals = given.pop("signals")
        trials = 20 if trials is None and not new_trials.is_task(directory) else trials
        if given.get("spikes_format") not in (None, "sonata"):
            raise EntrainError("spikes_format: simulate() returns the spikes; test() and perturb() write them in other formats")
        change = dict(silence=silence, drive=drive, cut=cut, during_s=during_s, shift=shift, strength=strength, mix=mix)
        if "during" in options or any(value is not None for value in change.values()):
            spikes = self._perturbed_spikes(trials, hidden, {**given, **change, "signals": signals})
        elif signals is not None or any(given.get(name) is not None for name in ("inputs", "wanted", "choice_window", "save_in")):
            with self._trial_folder(signals, {**given, "ntrials": trials}) as folder:
                spikes = self._spikes(folder, hidden, record)
        else:
            spikes = self._stored_spikes(hidden, record, {**given, "ntrials": trials})
        spikes.seed = given["seed"]
        spikes.trials.update(sources_of_trials(directory, spikes.conditions, signals))
        return spikes

    def _stored_spikes(self, hidden: bool, record: Neurons, options: Mapping[str, object]) -> Spikes:
        """Simulates trials that become the last test."""
        scored = options["restore"] is None and all(
            (self.directory / name).exists() and stored.state(self.directory, name).state == "current" for name in _OF_A_FIT)
        folder = self.directory / stored.SIMULATED if scored else self.directory
        with command.holding():
            command.run("test", self.directory, *command.options({**options, "save_in": folder}))
            if scored:
                atomic_file.write(folder / "version", str(stored.test_version(self.directory)).encode("ascii"))
            return self._spikes(folder, hidden, record)

    def simulate_rates(self, trials: int = 100, *, signals: Any = None, seed: Optional[int] = None, **options: Any) -> Record:
        """As :meth:`simulate`, but returns only the mean ``rates_hz`` (conditions, time, neurons), their ``times_s``, and the ``seed``."""
        seed = _given_or_drawn(seed)
        with self._trial_folder(signals, {**options, "ntrials": trials, "seed": seed, "mean_rates": True}) as folder:
            with h5py.File(folder / "test.h5", "r") as source:
                rates_hz = source["population/rate_model"][:]
            return Record(rates_hz=rates_hz, times_s=TestResults(folder / "test.h5", alignment.of(self.directory)).times_s, seed=seed)

    @contextlib.contextmanager
    def _trial_folder(self, signals: Any, options: Mapping[str, Any]) -> Iterator[Path]:
        """The folder with the files of a test: that of ``save_in``, or a temporary one."""
        directory = self._ready()
        with folder_for_arguments() as folder, command.holding():
            trials = Path(options.get("save_in") or Path(folder, "trials"))
            given = new_trials.saved({**options, "signals": signals, "save_in": trials}, Path(folder), directory)
            given["signals"] = saved_signals(given["signals"], Path(folder), directory)
            command.run("test", directory, *command.options(given))
            yield trials

    def _spikes(self, folder: Path, hidden: bool, record: Neurons) -> Spikes:
        aligned = alignment.of(self.directory)
        results = TestResults(folder / "test.h5", aligned)
        with h5py.File(folder / "spikes.h5", "r") as source:
            spikes = Spikes(source, aligned, results.times_ms[-1], results.learn_every_ms, hidden)
        spikes.intracellular = None if record is None else results.intracellular()
        spikes.readout = results.readout
        return spikes

    def _perturbed_spikes(self, trials: Optional[int], hidden: bool, options: Mapping[str, Any]) -> Spikes:
        """The standard errors of an effect need two pairs of trials, so a single trial is the first of two."""
        with tempfile.TemporaryDirectory() as folder, command.holding():
            options = {**options, "save_in": options.get("save_in") or folder}
            spikes = self.perturb(2 if trials == 1 else trials, **options).spikes(hidden)
            spikes.intracellular = None if options["record"] is None else spikes.effect.intracellular()
        if trials == 1 or trials is None and spikes.inputs_of.tolist() == [spikes.inputs_of[0]] * 2:
            spikes._keep(np.arange(0, len(spikes.conditions), 2))
        return spikes

    @takes(PerturbOptions)
    def perturb(
        self,
        trials: Optional[int] = None,
        silence: Neurons = None,
        drive: Drive = None,
        cut: Optional[str] = None,
        **options: "Unpack[PerturbOptions]",
    ) -> PerturbationResults:
        """Simulates trials with and without a perturbation, in pairs that differ in nothing else. Returns what it changes.

        ``trials``: the number of pairs for each condition. ``silence``: neurons that fire no spikes. ``drive``: neurons, and a current that
        they receive in addition. ``cut``: synapses that have no effect. Neurons are a filter such as ``"area == 'ALM'"`` or ``"10%"``, rows
        of a table with their ids, ids such as ``by_id([55, 8])``, indices such as ``by_index([0, 1])``, or a Boolean mask; synapses are a
        filter such as ``"from.area == 'TH' and to.area == 'ALM'"``. ``during_s``: beginning and end of the perturbation, in seconds after
        the event that the recorded trials are aligned to, or as texts such as ``"go+100ms"``; by default, it lasts for the whole
        trial.

        The current of ``drive`` may be an array: (neurons), in the order of the chosen neurons; (time, neurons); or (time, 1) for all of
        them. Its rows divide ``during_s`` evenly, by default the learned window. An array alone is for all neurons, or for those whose
        ``unit_id`` labels it. ``drive_pattern``: such an array, which multiplies a current that is a number.

        Networks that have learned recorded trials can also be shown other events: ``shift=("go", 300)`` lets an event come 300 ms later,
        ``strength=("cue", 0.5)`` makes it weaker (0 leaves it out), and ``mix={"left": 0.75, "right": 0.25}`` shows a condition between two
        others. ``signals``, as for :meth:`simulate`, replace the recorded ones in both trials of each pair.

        If the network has a readout, the ``readout`` of the result has the change of its outputs and choices. A task has by default a pair
        for each held-out input, and takes ``inputs``, ``wanted`` and ``choice_window`` as in :meth:`simulate`.

        ``controls``: the number of random sets of neurons with the same rates that are perturbed for comparison. ``restore``: the
        checkpoint. ``spikes``: ``"all"`` keeps the spikes, for :func:`compare` and :meth:`PerturbationResults.spikes`. Other options
        are those of ``entrain perturb``.
        """
        given: Mapping[str, object] = {"ntrials": trials, "no_plot": True, "silence": silence, "drive": drive, "cut": cut, **options}
        if given.get("each"):
            raise EntrainError("each: call screen(), which returns the matrix of the effects")
        with saved_perturbation(given, self._ready()) as passed, command.holding(), tempfile.TemporaryDirectory() as folder:
            # Spikes and potentials are read later, so they need a folder of the user.
            if passed["signals"] and not any(passed.get(name) for name in ("save_in", "spikes", "record")):
                passed["save_in"] = folder
            shown, *_ = command.run("perturb", self.directory, *command.options(passed, joined=True))
            if Path(shown.files[0]).parent.name == "scans":
                return PerturbationResults._of_scan(Path(shown.files[0]), alignment.of(self.directory), shown.name)[0]
            return PerturbationResults(shown.files[0], shown.warnings, shown.effects, alignment.of(self.directory), shown.sessions)

    def scan(
        self,
        trials: Optional[int] = None,
        *,
        silence: Any = None,
        drive: Optional[Tuple[Any, Any]] = None,
        cut: Union[str, Sequence[str], None] = None,
        during_s: Any = None,
        shift: Optional[Tuple[Any, Any]] = None,
        strength: Optional[Tuple[Any, Any]] = None,
        mix: Union[Mapping[str, float], Sequence[Mapping[str, float]], None] = None,
        name: str = "scan",
        **options: object,
    ) -> Scan:
        """Tests many perturbations of one kind in one job, which simulates the unperturbed trials only once.

        The arguments are those of :meth:`perturb`, with a list in place of what is scanned; all combinations are tested. ``silence``: a
        list of filters or sets of neurons; a list of numbers is one set. ``during_s``: a list of periods. ``drive``, ``shift`` and
        ``strength``: a pair, in which both parts may be lists. ``name``: that under which :meth:`Scan.open` finds it again. Other options
        are those of ``entrain perturb``, such as ``spikes="all"``.

        The numbers of ``drive`` multiply a ``drive_pattern``, if there is one.

        The scan is stored in one file when all of it is complete. A repeated call simulates all of it again.

        >>> network.scan(silence=["area == 'A'", "area == 'B'"], during_s=[(0, 0.4), (0.2, 0.6), (0.4, 0.8)]).plot()
        >>> network.scan(drive=("type == 'inh'", [0.1, 0.2, 0.4]), during_s=(0.2, 0.6)).to_pandas()
        """
        given = dict(silence=silence, drive=drive, cut=cut, during_s=during_s, shift=shift, strength=strength, mix=mix)
        return run_scan(self._ready(), trials, name, given, options)

    @takes(PerturbOptions)
    def screen(
        self, trials: Optional[int] = None, silence: Neurons = None, drive: Drive = None, **options: "Unpack[PerturbOptions]"
    ) -> Screen:
        """Silences or drives each of some neurons by itself, and returns the matrix of their effects on all units.

        The arguments are those of :meth:`perturb`. A screen keeps no spikes or potentials, and has no ``controls``.

        >>> screen = network.screen(silence="area == 'A'", during_s=(0.2, 0.6))
        >>> screen.change_hz[screen.found]
        >>> network.screen(100, drive=("neuron > 0", 0.5)).plot()
        """
        given: Mapping[str, object] = {"ntrials": trials, "no_plot": True, "silence": silence, "drive": drive, **options, "each": True}
        with saved_perturbation(given, self._ready()) as passed, command.holding(), tempfile.TemporaryDirectory() as folder:
            if passed["signals"] and not passed.get("save_in"):
                passed["save_in"] = folder
            (shown,) = command.run("perturb", self.directory, *command.options(passed, joined=True))
            return Screen(Path(shown.files[0]), alignment.of(self.directory))

    def sweep(
        self,
        loops: int = 100,
        seeds: "int | None" = None,
        trials: int = 40,
        threads: "int | None" = None,
        *,
        format: Optional[str] = None,  # noqa: A002
        **parameters: object,
    ) -> Record:
        """Trains networks that differ in seeds and parameters, several side by side, and compares them.

        ``net.sweep(seeds=10, penlambda=[0.01, 0.04])`` trains 20 networks. A list gives the values of a parameter; a list in a list is one
        value. Write ``**{"stimulus.args.mu": [0, 0.1]}`` for names with dots. Returns a record with an array for each column, with one
        entry for each network: ``network`` (its data directory, for :func:`open`), ``seed``, the parameters, ``state``, ``rate_hz``,
        ``correlation``, ``explained``, the ``release`` that made it, and others. A network that has failed has NaN, and a ``reason``. If
        the sweep is interrupted, the same call continues it.
        """
        values = [f"{name} = {_values(name, given)}" for name, given in parameters.items()]
        words = command.options({"nloops": loops, "seeds": seeds, "ntrials": trials, "threads": threads, "format": format, "set": values})
        networks: List[Record] = []
        try:
            networks.extend(command.lines("sweep", self._ready(), *words))
        except EntrainError:
            if not networks:  # otherwise, some networks have failed
                raise
        names = [name for name in networks[0] if name not in ("settings", "warnings", "document")]
        columns = {name: np.array([_or_nan(network[name]) for network in networks]) for name in names}
        swept = {name: np.array([_number(network.settings[name]) for network in networks]) for name in networks[0].settings}
        return Record({"network": columns.pop("network"), **swept, **columns})

    @takes(AnalyseOptions)
    def analyse(self, trials: int = 20, **options: "Unpack[AnalyseOptions]") -> Record:
        """Measures what the network has learned and how it works. Returns a record of tables, each of which has an array for each column.

        ``analysis.neurons.excitation`` is the column ``excitation`` of ``analysis-neurons.csv``; the other tables are ``weights``,
        ``similarity``, ``eigenvalues`` and ``currents``. If some neurons are untrained, ``components`` and ``selectivity`` compare the
        populations. Its attribute ``warnings`` is a list. Other options are those of ``entrain analyse``.
        """
        directory = self._ready()
        with command.holding():
            (result,) = command.run("analyse", directory, *command.options({"ntrials": trials, **options}))
            aligned = alignment.of(directory)
            tables = {name.removeprefix("analysis-"): aligned.labelled(read_table(directory / f"{name}.csv")) for name in result.tables}
        return Tables(tables, warnings=result.warnings)

    @takes(ExportOptions)
    def export(self, to: str, **options: "Unpack[ExportOptions]") -> Path:
        """Writes the trained network for another simulator: ``"sonata"``, ``"brian2"`` or ``"npz"``.

        Returns the path of a script that runs it. Other options are those of ``entrain export``.
        """
        (exported,) = command.run("export", self._ready(), *command.options({"to": to, **options}))
        return Path(exported.script)

    def report(self, **options: object) -> Path:
        """Writes all results to one HTML page, and returns its path. Options are those of ``entrain report``."""
        (written,) = command.run("report", self._ready(), *command.options(options))
        return Path(written.file)

    # --- files ---

    def results(self) -> TestResults:
        """Results of the last test. Warns if it was not one of the default checkpoint, and fails if its weights were replaced since."""
        if folder := stored.last_simulation(self._ready()):
            with command.reading(folder / "test.h5"):
                return TestResults(folder / "test.h5", alignment.of(self.directory))
        return self._stored_test()

    def _stored_test(self) -> TestResults:
        file = self._file("test.h5", "run test() first")
        with command.reading(file):
            stored.check(self.directory, file.name)
            return TestResults(file, alignment.of(self.directory))

    @property
    def perturbations(self) -> List[str]:
        """The names of the stored perturbations, also of those in scans."""
        return sorted({*(file.stem for file in self._ready().glob("perturbations/*.h5")), *batches.scanned(self.directory)})

    def perturbation(self, name: str) -> PerturbationResults:
        """Opens a stored perturbation. Warns if it is not one of the default checkpoint, and fails if its weights were replaced since.

        ``name``: one of ``perturbations``, as the ``name`` of a result has it. If several calls have simulated it, the last one counts.
        """
        if name not in self.perturbations:
            known = ", ".join(self.perturbations) or "there are none"
            raise EntrainError(f"name = {name!r}: must be one of the perturbations in {self.directory}: {known}")
        file, scan = self.directory / "perturbations" / f"{name}.h5", batches.scanned(self.directory).get(name)
        if scan is not None and not (file.exists() and file.stat().st_mtime_ns >= scan.stat().st_mtime_ns):
            with command.reading(scan):
                stored.check(self.directory, f"scans/{scan.name}")
                found = PerturbationResults._of_scan(scan, alignment.of(self.directory), name)
            return found[0] if found else self.perturbation(name)  # another call has just replaced the scan
        with command.reading(file):
            stored.check(self.directory, f"perturbations/{name}-verdicts.csv")
            return PerturbationResults._stored(file, alignment.of(self.directory))

    def learning_curve(self) -> Record:
        """The learning curve: a record with an array for each column of ``learning-curve.csv``."""
        with self._file("learning-curve.csv", "run train() first").open(encoding="ascii", newline="") as file:
            header, *rows = csv.reader(file)
        curve = Record((name, _column(name, [row[i] for row in rows])) for i, name in enumerate(header))
        return alignment.of(self.directory).labelled(curve)

    def plastic_synapses(self, checkpoint: Optional[Checkpoint] = None) -> Synapses:
        """The synapses that learn, by postsynaptic neuron.

        ``checkpoint``: ``"latest"`` (the initial weights if there is none), ``"best"``, a loop, or 0 for the initial weights. By default,
        it is the one that ``fit`` has selected, unless the network was trained since; otherwise the latest.
        """
        manifest = None if checkpoint == 0 else checkpoints.find(self._ready(), checkpoint)
        synapses = self._synapses("wpIndexIn", "wpWeightIn")
        if manifest is not None:
            synapses.data = checkpoints.weights(self.directory, manifest)
        return synapses

    def static_synapses(self) -> Synapses:
        """The synapses that do not learn, by presynaptic neuron. A network without them, such as a fit, has empty rows."""
        if self.initialised and not (self.directory / "w0Index.h5").exists() and self.param.K == 0:
            plastic = self.plastic_synapses(0)
            return Synapses(np.zeros_like(plastic.indptr), plastic.indices[:0], plastic.data[:0], len(plastic), plastic.unit_ids, False)
        return self._synapses("w0Index", "w0Weights")

    def covariance(self, neuron: int, checkpoint: Optional[Checkpoint] = None) -> np.ndarray:
        """The covariance P of a neuron, a matrix over its plastic inputs in the order of :meth:`plastic_synapses`."""
        manifest = checkpoints.find(self._ready(), checkpoint)
        if manifest is None:
            raise EntrainError(f"{self.directory}: there is no checkpoint; run train() first")
        return checkpoints.covariance(self.directory, manifest, neuron)

    def targets(self) -> np.ndarray:
        """Target currents, (conditions, time, neurons); NaN for neurons that are not trained.

        They are in units of the threshold, or of the ``scale.current`` of equations.
        """
        return self._table("utarg")

    def stimulus(self) -> np.ndarray:
        """External stimulus, (conditions, steps, neurons), in the unit of :meth:`targets`. One that is not stored is generated again."""
        file = self._ready() / "X_stim.h5"
        if file.exists():
            with h5py.File(file, "r") as opened:
                if "X_stim" in opened:
                    return opened["X_stim"][:]
        with tempfile.TemporaryDirectory() as folder, h5py.File(self.export("stimulus", into=folder), "r") as opened:
            return opened["X_stim"][:]

    def rates(self) -> np.ndarray:
        """Recorded rates that the targets were computed from, (conditions, time, neurons), in Hz."""
        return self._table("rates")

    def _table(self, name: str) -> np.ndarray:
        with h5py.File(self._file(name + ".h5", "it does not exist for this network, or init() has not run"), "r") as file:
            return file[name][:]

    def _synapses(self, index: str, weights: str) -> Synapses:
        advice = "it does not exist for this network, or init() has not run"
        with h5py.File(self._file(index + ".h5", advice), "r") as partners, h5py.File(self._file(weights + ".h5", advice), "r") as values:
            offsets, indices = partners[index + "/offsets"][:], partners[index + "/values"][:]
            neurons = len(offsets) - 1
            columns, ids = max(neurons, int(indices.max(initial=-1)) + 1), alignment.of(self.directory).unit_ids(neurons)
            return Synapses(offsets, indices, values[weights + "/values"][:], columns, ids, rows_are_postsynaptic=index == "wpIndexIn")

    def _file(self, name: str, advice: str) -> Path:
        file = self._ready() / name
        if not file.exists():
            raise EntrainError(f"{file}: there is no such file; {advice}")
        return file


def _is_left_over(parameter: Record, stated: object) -> bool:
    """Whether a parameter has its value only from the initialisation, and neither from its default nor from the ``stated`` one."""
    overridden = parameter.origin.startswith("init-set.conf") and isinstance(stated, numbers.Real) and stated != parameter.value
    return bool(overridden or parameter.origin.startswith("param.json"))


def _given_or_drawn(seed: Optional[int]) -> int:
    """The system draws it, because workers inherit or reset the state of other generators."""
    return secrets.randbits(_SEED_BITS) if seed is None else seed


def _values(name: str, given: object) -> str:
    """The values of a parameter, separated by commas, as ``entrain sweep --set`` reads them."""
    return ", ".join(json.dumps(value, ensure_ascii=False) for value in data.parameters(name, given))


def _or_nan(value: object) -> object:
    return np.nan if value is None else value


def _number(text: str) -> object:
    """A number if the text is one."""
    try:
        return json.loads(text)
    except ValueError:
        return text


def _column(name: str, texts: Iterable[str]) -> np.ndarray:
    if name == "digest":
        return np.array([str(text) for text in texts])
    if name in ("loop", "task"):
        return np.array([int(text) for text in texts])
    return np.array([float(text) if text else np.nan for text in texts])
