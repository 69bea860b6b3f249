"""Networks that learn a task from its inputs and wanted outputs."""

import os
from pathlib import Path
from typing import Any, Dict, Iterable, Mapping, Optional, Union

import h5py
import numpy as np

from . import alignment, arguments, command, data, task_arrays
from .data_directory import Experiment
from .document import Document
from .errors import EntrainError
from .messages import folder_for_arguments
from .options import FileOrData, Time, TrainTaskOptions
from .record import Record
from .signatures import Unpack, takes

RESULT = "task.json"


class TaskNetwork(Experiment):
    """A network that :func:`train_task` has made, with its score, and everything that an :class:`Experiment` offers except training.

    ``score``: in single trials of the spiking network, the ``r2`` of the outputs, the ``accuracy`` of the choices with its
    ``accuracy_error``, and the mean ``rate_hz``. The accuracy is None if the outputs are no choices. ``control``: the same for a network
    that was trained without recurrence. ``scored_trials``: the indices of these trials in the arrays of the task; they were held out,
    unless ``held_out`` was 0. ``scored_outputs``: the outputs in them, (trials, time, channels). ``losses``: the error of the teacher in
    each batch, as a share of the variance. ``seed``: that of the training. ``document``: the answer, findings and notes. ``warnings``:
    each with a ``kind`` and a ``message``.
    """

    def __init__(self, directory: Union[str, "os.PathLike[str]"]) -> None:
        super().__init__(directory)
        stored = alignment.read_json(self.directory / RESULT)
        if "settings" not in stored:
            raise EntrainError(f"{self.directory}: has no readable {RESULT}; train_task() makes a network that has learned a task")
        self.score: Record = stored.network
        self.control: Record = stored.control
        self.seed: int = stored.settings.seed
        self.document = Document(stored.document)
        self.warnings = stored.warnings
        with h5py.File(self.directory / "task.h5", "r") as source:
            self.scored_trials: np.ndarray = source["trial"][:]
            self.scored_outputs: np.ndarray = source["outputs"][:]
            self.losses: np.ndarray = source["loss"][:]

    def __repr__(self) -> str:
        return repr(self.document)

    def plot(self, index: int = 0, ax: Any = None) -> Any:
        """Draws the outputs of some scored trials, and the course of the training. ``ax``: one axes for each panel. Needs Matplotlib."""
        return self.document.plot(index, ax)


@takes(TrainTaskOptions)
def train_task(
    directory: Union[str, "os.PathLike[str]"],
    inputs: FileOrData,
    outputs: FileOrData,
    *,
    step: Optional[Time] = None,
    held_out_trials: Optional[Iterable[Any]] = None,
    **options: "Unpack[TrainTaskOptions]",
) -> TaskNetwork:
    """Trains a spiking network to produce the wanted ``outputs`` from the ``inputs``, and scores it in held-out single trials.

    Both are arrays (trials, time, channels), or files with such an array. ``outputs`` is NaN or masked where nothing is asked. ``step``:
    the length of a row, in seconds or as a text; by default, 10 ms. The labels of an xarray give the step and the names of the channels.
    ``held_out``: the number of random trials that are not learned. ``held_out_trials``: in its place, their indices or a Boolean mask.
    ``dale``: whether the weights obey Dale's law. Other options, such as ``seed`` and ``neurons``, are those of ``entrain train-task``.

    The same call returns the stored network at once. Other arrays or options need another ``directory``.

    >>> network = entrain.train_task("match", inputs, wanted, seed=1)
    >>> network.score.accuracy, network.control.accuracy
    >>> network.simulate(inputs=new_inputs).outputs
    """
    with folder_for_arguments() as folder, command.holding(directory):
        passed = saved_task(Path(folder), inputs, outputs, {"no_plot": "format" not in options, **options}, step, held_out_trials)
        command.follow("train-task", directory, *command.options(passed, joined=True))
        return TaskNetwork(directory)


def saved_task(
    folder: Path, inputs: Any, outputs: Any, options: Mapping[str, Any], step: Optional[Time], held_out_trials: Optional[Iterable[Any]]
) -> Dict[str, Any]:
    """The options of the command, with a file in the folder for each array."""
    passed: Dict[str, Any] = {**options, "step": arguments.time(step, "step")}
    step_s = arguments.seconds(passed["step"])
    for name, given in (("inputs", inputs), ("outputs", outputs)):
        passed[name], names, own_s = task_arrays.described(name, given, folder)
        option = f"{name[:-1]}_names"
        listed = passed.get(option)
        passed[option] = names if listed is None else listed if isinstance(listed, str) else [str(each) for each in listed]
        if own_s is not None and step_s is not None and not np.isclose(own_s, step_s):
            raise EntrainError(f"{name}: has steps of {own_s} s, but step or the other array has {step_s} s")
        if own_s is not None:
            step_s, passed["step"] = own_s, arguments.time(own_s, "step")
    if held_out_trials is not None:
        passed["held_out_trials"] = _trials(held_out_trials, passed["inputs"], folder)
    return passed


def _trials(given: Iterable[Any], inputs: str, folder: Path) -> str:
    """Indices or a mask as the command takes them: counted from 1, with a range for each run of neighbours."""
    array = data.array("held_out_trials", given)
    chosen = array.numbers("held_out_trials")
    if chosen.dtype == bool and not all(axis.counts_from_zero for axis in array.axes):
        raise EntrainError("held_out_trials: is a mask with labels, which the trials do not have; give its to_numpy()")
    if chosen.dtype == bool and chosen.ndim == 1:
        if Path(inputs).parent == folder and len(chosen) != len(np.load(inputs, mmap_mode="r")):
            raise EntrainError(f"held_out_trials: is a mask of {len(chosen)} trials: must have a value for each trial")
        chosen = np.flatnonzero(chosen)
    if chosen.ndim != 1 or chosen.dtype.kind not in "iu" or not len(chosen) or chosen.min() < 0:
        raise EntrainError("held_out_trials: must be the indices of one or more trials, counted from 0, or a Boolean mask")
    numbers = np.sort(chosen).astype(np.int64) + 1
    runs = np.split(numbers, np.flatnonzero(np.diff(numbers) != 1) + 1)
    return ",".join(f"{run[0]}:{run[-1]}" for run in runs)
