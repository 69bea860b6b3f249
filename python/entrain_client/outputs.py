"""The outputs and choices of simulated trials, and what a perturbation does to them."""

import copy
from pathlib import Path
from typing import Any, List, Optional

import h5py
import numpy as np

from .alignment import Alignment
from .batches import stored_json, texts
from .record import Record


class Outputs:
    """What is read from the spikes of single trials: the outputs of a task, or those of the decoder of a fit.

    ``outputs`` (trials, time, channels), with their ``channels`` and ``times_s``, the end of each step or window. ``wanted``: what they
    should be, with NaN where nothing is asked; None if that is not known.

    ``choices`` (trials), or for a decoder (trials, windows): one of the ``labels``, which are ``"-"`` and ``"+"`` for a single output and
    otherwise the channels, or ``""`` if nothing says when the trial chooses. ``right_choices``: those of the wanted outputs. Both are None
    for continuous outputs, and the latter if the wanted ones are not known.

    ``conditions`` (trials): the condition of each trial. ``inputs_of`` (trials): for a task, the index of the trial whose inputs it got,
    in the given ``inputs`` or else in the arrays of :func:`train_task`; -1 if there is none. ``notes``: what to know about a decoder.
    """

    def __init__(self, source: h5py.Group, alignment: Alignment, prefix: str = "") -> None:
        self.name: str = texts(source["name"])[0]
        self.channels: List[str] = texts(source["channels"])
        self.labels: List[str] = texts(source["labels"])
        self.notes: List[str] = texts(source["notes"])
        self.times_s: np.ndarray = alignment.seconds(source["times"][:])
        self.outputs: np.ndarray = source[f"{prefix}outputs"][:]
        self.wanted: Optional[np.ndarray] = source["wanted"][:] if "wanted" in source else None
        self.choices = self._labelled(source, f"{prefix}choices")
        self.right_choices = self._labelled(source, "right_choices")
        self._of_task = bool(source.attrs["of_task"])
        tasks = source["task"][:]
        self.conditions: np.ndarray = np.array(alignment.task_names(1 + int(tasks.max())))[tasks]
        self.inputs_of: np.ndarray = _inputs_of(source, alignment.directory)

    def _labelled(self, source: h5py.Group, name: str) -> Optional[np.ndarray]:
        if name not in source:
            return None
        choices = np.array([*self.labels, ""])[source[name][:]]
        return choices if _text(source, "rule") == "largest_at_each_time" else choices[:, 0]

    def __repr__(self) -> str:
        return "outputs of {} trials x {} times x {} channels".format(*self.outputs.shape)

    def _of(self, trials: np.ndarray) -> "Outputs":
        """Only the trials with these indices."""
        kept = copy.copy(self)
        for name in "outputs", "wanted", "choices", "right_choices", "conditions", "inputs_of":
            setattr(kept, name, None if getattr(self, name) is None else getattr(self, name)[trials])
        return kept


class ReadoutEffect(Outputs):
    """What a perturbation does to the outputs and choices. As :class:`Outputs`, it has those of the unperturbed trials.

    ``perturbed``: the :class:`Outputs` of their perturbed twins, whose arrays are also here as ``perturbed_outputs`` and
    ``perturbed_choices``. ``deleted_outputs`` and ``deleted_choices``: those of the unperturbed trials if the readout merely loses the
    spikes of the silenced neurons; None for other perturbations.

    ``spared_outputs``, ``spared_choices``, ``spared_perturbed_outputs`` and ``spared_perturbed_choices``: those of a decoder that was
    fitted without the perturbed units; None for a task, if no recorded unit is perturbed, or if there is no such decoder.

    ``effects``: a table of the changes, whose columns are those of the file ``NAME-readout.csv``, with ``time_s``, ``condition`` and
    ``change_error``. ``controls``: for each random set of neurons of a task, the change of the measure that the answer names.
    """

    def __init__(self, source: h5py.Group, alignment: Alignment) -> None:
        super().__init__(source, alignment)
        self.perturbed = Outputs(source, alignment, "perturbed_")
        self.perturbed.wanted, self.perturbed_outputs, self.perturbed_choices = self.wanted, self.perturbed.outputs, self.perturbed.choices
        self.deleted_outputs, self.spared_outputs, self.spared_perturbed_outputs = (
            source[name][:] if name in source else None for name in ("deleted_outputs", "spared_outputs", "spared_perturbed_outputs"))
        self.deleted_choices, self.spared_choices, self.spared_perturbed_choices = (
            self._labelled(source, name) for name in ("deleted_choices", "spared_choices", "spared_perturbed_choices"))
        self.controls: np.ndarray = source["controls"][:]
        rows = stored_json(source["changes"]).rows
        table = Record((name, np.array([np.nan if row[name] is None else row[name] for row in rows])) for name in rows[0])
        names = np.array(["", *alignment.task_names(1 + int(source["task"][:].max()))])
        labels = Record((name, table.pop(name)) for name in ("route", "measure", "of"))
        self.effects = Record(labels, time_s=alignment.seconds(table.pop("time_ms")), condition=names[table.pop("task")], **table)

    def to_pandas(self) -> Any:
        """The ``effects`` as a DataFrame. Needs pandas."""
        return self.effects.to_pandas()


class WithOutputs:
    """Trials that have the main arrays of their ``readout`` as attributes, all of which are None if the network has none."""

    readout: Optional[Outputs] = None

    @property
    def outputs(self) -> Any:
        """The outputs of each trial, (trials, time, channels)."""
        return self.readout and self.readout.outputs

    @property
    def output_times_s(self) -> Any:
        """The times of the ``outputs``."""
        return self.readout and self.readout.times_s

    @property
    def choices(self) -> Any:
        """The choice of each trial, as in :class:`Outputs`."""
        return self.readout and self.readout.choices

    @property
    def wanted(self) -> Any:
        """The wanted outputs of each trial, as in :class:`Outputs`."""
        return self.readout and self.readout.wanted

    @property
    def inputs_of(self) -> Any:
        """For each trial of a task, the index of the trial whose inputs it got, as in :class:`Outputs`."""
        return self.readout and self.readout.inputs_of


def of_test(folder: Path, alignment: Alignment) -> Optional[Outputs]:
    """Those of the test in a folder; None if it has none."""
    if not (folder / "outputs.h5").exists():
        return None
    with h5py.File(folder / "outputs.h5", "r") as source:
        return Outputs(source, alignment) if "of_test" in source.attrs else None


def _text(source: h5py.Group, attribute: str) -> str:
    return np.bytes_(source.attrs[attribute]).decode()


def _inputs_of(source: h5py.Group, network: Optional[Path]) -> np.ndarray:
    rows: np.ndarray = source["input_trial"][:]
    if _text(source, "inputs") != "stored":
        return rows
    if network is None or not (network / "task.h5").exists():
        return np.full(len(rows), -1)
    with h5py.File(network / "task.h5", "r") as task:
        return task["trial"][:][rows]
