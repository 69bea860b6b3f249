"""How the times, conditions and neurons of a network correspond to those of the recording that it has learned."""

import functools
import hashlib
import json
import re
from collections import Counter
from pathlib import Path
from typing import Any, Container, Dict, List, NamedTuple, Optional, Sequence, Set, Tuple

import h5py
import numpy as np

from . import command, data, units
from .forms import Array
from .identifiers import by_id
from .record import Record, with_columns
from .tables import read_cells, read_column, read_table

_MAX_LISTED_IDS = 8
# The columns of neurons.csv that number the neurons.
_OF_THE_NETWORK = ("neuron", "recorded_neuron")


class Alignment(NamedTuple):
    """``start_s``: where the targets begin, after the ``event``. ``tasks``: the names of the conditions. ``ids``: those of the units.

    ``names``: the keys of the units, if these were no numbers. ``hidden``: the number of hidden neurons, which follow the units.
    ``sessions``: the session of each unit, if they are named. ``directory``: that of the network. ``conditions``: a table with a row for
    each condition, and the columns of the trials that define it.
    """

    start_s: float = 0.0
    event: str = "the stimulus"
    tasks: Optional[List[str]] = None
    ids: Optional[np.ndarray] = None
    names: Optional[np.ndarray] = None
    hidden: int = 0
    sessions: Optional[np.ndarray] = None
    directory: Optional[Path] = None
    conditions: Optional[Record] = None

    def seconds(self, times_ms: np.ndarray) -> np.ndarray:
        """Converts ms after the end of the stimulus to seconds after the event."""
        return np.round(self.start_s + times_ms / 1000, 9)

    def task_names(self, tasks: int) -> List[str]:
        """The names of the conditions, or numbers from 1 if there are none. Perturbations leave out the last, stimulated conditions."""
        if self.tasks is not None and (len(self.tasks) == tasks or len(self.tasks) == tasks + self._stimulated_tasks()):
            return self.tasks[:tasks]
        return [f"task {task + 1}" for task in range(tasks)]

    def _stimulated_tasks(self) -> int:
        if self.directory is None or not (self.directory / "stimulation.h5").is_file():
            return 0
        with h5py.File(self.directory / "stimulation.h5", "r") as source:
            return len(source["stimulation/task"])

    def unit_ids(self, neurons: int) -> np.ndarray:
        """The id of each neuron in the recording, or its number from 0 if there are no ids.

        Hidden neurons, and those around an embedded recording, have negative numbers, or texts such as ``hidden 1`` if the ids are texts.
        """
        if self.ids is None or neurons not in (len(self.ids), len(self.ids) + self.hidden):
            return by_id(np.arange(neurons))
        numbers = np.arange(1, 1 + neurons - len(self.ids))
        return by_id(np.concatenate([self.ids, _other_ids(self.ids, numbers, "hidden")]) if len(numbers) else self.ids)

    def unit_labels(self, neurons: np.ndarray, ids: np.ndarray) -> np.ndarray:
        """What figures call these neurons, which have these ids: their names if there are any. A name of several units gets the id."""
        names = [] if self.names is None else [re.sub("(?i)^unit ", "", str(name)) for name in self.names]
        uses = Counter(names)
        own = [names[neuron] if neuron < len(names) else "" for neuron in neurons]
        return np.array([f"{name} [{unit}]" if name and uses[name] > 1 else name or str(unit) for name, unit in zip(own, ids)])

    def unit_table(self, neurons: int) -> Record:
        """The ``unit_id`` of the first neurons of the network, and the columns that they have in the recording."""
        ids = self.unit_ids(neurons)
        table = Record() if self.directory is None else _read_neurons(self.directory)
        if self.hidden and self.directory is not None and self.ids is not None and neurons == len(self.ids):
            table = _read_neurons(self.directory, skip_rows=_hidden_rows(table))
            del table["role"]
        rows = np.argsort(table.neuron) if "neuron" in table else slice(None)
        columns = {name: column[rows] for name, column in table.items() if len(column) == neurons and name not in _OF_THE_NETWORK}
        if self.directory is not None and "recorded_neuron" in table and not self.hidden:
            columns.update(recorded_neuron=table.recorded_neuron[rows], excitatory=_excitatory(self.directory, neurons))
        return with_columns(Record(unit_id=ids), Record(columns, **({"id": ids} if "id" in columns else {})), "recorded_")

    def trial_table(self, tasks: np.ndarray, conditions: Sequence[str]) -> Record:
        """A row for each simulated trial: its index, its ``condition``, and the columns that define this in the recording."""
        defining = Record((name, column[tasks]) for name, column in (self.conditions or {}).items())
        return with_columns(Record(trial=np.arange(len(tasks)), condition=np.array(conditions)), defining, "recorded_")

    def session_column(self, neurons: np.ndarray) -> Dict[str, np.ndarray]:
        """The column ``session`` for a table of these neurons, if sessions are named. It is empty or NaN for hidden neurons."""
        if self.sessions is None:
            return {}
        recorded = neurons < len(self.sessions)
        names = self.sessions[np.where(recorded, neurons, 0)]
        return {"session": names if recorded.all() else np.where(recorded, names, "" if names.dtype.kind == "U" else np.nan)}

    def indices(self, name: str, given: Any, neurons: int) -> np.ndarray:
        """The indices of the neurons that the argument ``name`` selects. A Boolean mask may leave out the hidden neurons."""
        given = data.read(name, given)
        if self.hidden and isinstance(given, Array) and given.values.shape == (neurons - self.hidden,) and given.values.dtype == bool:
            neurons -= self.hidden
        return units.indices(name, given, self.unit_ids(neurons), self.names)

    def with_ids(self, perturbation: str) -> str:
        """A perturbation of the command, such as ``silence 1:3``, with the ids of the units in place of their numbers from 1."""
        found = re.match(r"(?:silence|drive) (\d+(?:[,:]\d+)*)(?=$|: | from )", perturbation)
        if found is None or self.ids is None:
            return perturbation
        runs = [[int(number) for number in run.split(":")] for run in found[1].split(",")]
        ids = [str(unit) for run in runs for unit in self.unit_ids(len(self.ids) + self.hidden)[run[0] - 1:run[-1]]]
        listed = ", ".join(ids[:_MAX_LISTED_IDS]) + (f" and {len(ids) - _MAX_LISTED_IDS} more" if len(ids) > _MAX_LISTED_IDS else "")
        return perturbation.replace(found[1], f"{'unit' if len(ids) == 1 else 'units'} {listed}", 1)

    def labelled(self, table: Record) -> Record:
        """A table of the command, whose neurons and tasks count from 1, with the columns ``unit_id``, ``session`` and ``condition``."""
        result = Record(table)
        if "neuron" in table:
            rows = table.neuron.astype(int) - 1
            ids = by_id(rows) if self.ids is None else self.unit_ids(len(self.ids) + self.hidden)[rows]
            result.update(neuron=table.neuron.view(units.CountedFromOne), unit_id=ids, **self.session_column(rows))
            if "id" in table:
                result["id"] = by_id(table.id)
        if "task" in table and self.tasks is not None and table.task.dtype.kind in "iuf":
            numbers = np.nan_to_num(table.task)  # a trial that was left out has none
            if np.isin(numbers, np.arange(1 + len(self.tasks))).all():
                result.setdefault("condition", np.array(["", *self.tasks])[numbers.astype(int)])
        return result


def read_json(file: Path) -> Record:
    """The content of a file of a data directory; empty if there is no such file."""
    return json.loads(file.read_text(encoding="utf-8"), object_hook=Record) if file.is_file() else Record()


def recording_files(directory: Path) -> List[Path]:
    """The converted recording of a network, and the copy of its rates in the directory, as far as they exist.

    A recording that was replaced by another file is left out, with a warning.
    """
    provenance = read_json(directory / "provenance.json")
    if not provenance.get("recording"):
        return []
    recording = _locate(directory, provenance.recording.file)
    files = [recording, *(_locate(directory, name) for name in (provenance.get("sources") or {}).get("rates", []))]
    changed = recording.is_file() and fingerprint(recording) != provenance.recording.sha256
    if changed and not _are_same(directory / "estimated-rates.h5", recording):
        command.warn(f"{recording}: has changed since the network in {directory} learned it, so it is not used")
        files = [file for file in files if file != recording]
    return [file for file in files if file.is_file()]


def _locate(directory: Path, stored: str) -> Path:
    """A path that was stored on Windows may have backslashes."""
    return directory / (stored if (directory / stored).exists() else stored.replace("\\", "/"))


def origin(source: h5py.File) -> Record:
    """The source files and the settings of a converted recording; empty if another program has written it."""
    try:
        return Record(json.loads(np.ravel(source["provenance"].asstr()[()])[0], object_hook=Record))
    except (KeyError, TypeError, ValueError):
        return Record()


def event_of(source: h5py.File) -> str:
    """The event that the trials of a converted recording are aligned to."""
    column = str(origin(source).get("settings", {}).get("align", "the event"))
    return "start of trial" if column == "start_time" else column


def identity(source: h5py.File) -> Tuple[Optional[str], ...]:
    """The checksums of the content and of the tables of a converted recording, which stay if it is only converted again."""
    known = origin(source)
    return tuple(known.get(name) for name in ("content_checksum", "tables_checksum"))


def _are_same(learned: Path, recording: Path) -> bool:
    try:
        with h5py.File(learned, "r") as one, h5py.File(recording, "r") as other:
            return all(identity(one)) and identity(one) == identity(other)
    except OSError:
        return False


def fingerprint(file: Path) -> str:
    """Tells the content of a file from that of others, as the engine does."""
    return _checksum(file.resolve(), _version(file))


def _version(file: Path) -> object:
    found = file.stat()
    return found.st_ino, found.st_size, found.st_mtime_ns


@functools.lru_cache(maxsize=64)
def _checksum(file: Path, _version: object) -> str:
    """The first 16 digits of the SHA-256, as in the provenance. Each version of a file is read once."""
    digest = hashlib.sha256()
    with file.open("rb") as source:
        while block := source.read(1 << 20):
            digest.update(block)
    return digest.hexdigest()[:16]


def of(directory: Path) -> Alignment:
    """The alignment of the network in a directory. Without a recording, times count from the end of the stimulus."""
    neurons = _read_neurons(directory)
    hidden = _hidden_rows(neurons)
    if hidden:
        neurons = _read_neurons(directory, skip_rows=hidden)
        neurons.setdefault("id", neurons.neuron - 1)
    elif "recorded_neuron" in neurons:
        neurons["id"] = _embedded_ids(directory, neurons)
    rows = np.argsort(neurons.neuron) if "neuron" in neurons else slice(None)
    ids, names, sessions = (neurons[column][rows] if column in neurons else None for column in ("id", "name", "session"))
    files = recording_files(directory)
    if not files:
        return _without_recording(directory, ids)._replace(names=names, hidden=len(hidden), sessions=sessions, directory=directory)
    first_row = int((read_json(directory / "provenance.json").get("sources") or {}).get("rows", "0:").split(":")[0])
    with h5py.File(files[-1], "r") as source:
        start_s = float(source.attrs["start_s"] + first_row * source.attrs["bin_s"])
        tasks = [str(task) for task in source["tasks"].asstr()[:]]
        return Alignment(start_s, event_of(source), tasks, ids, names, len(hidden), sessions, directory, _conditions(source) or None)


def _other_ids(ids: np.ndarray, numbers: np.ndarray, kind: str) -> np.ndarray:
    """Ids that no recorded unit has, for neurons with these numbers from 1."""
    return np.char.add(f"{kind} ", numbers.astype(str)) if ids.dtype.kind == "U" else min(0, ids.min()) - numbers


def _embedded_ids(directory: Path, neurons: Record) -> np.ndarray:
    """The id of each row. Without ids, a recorded neuron has its column in the rates, from 0. Ids that the user gave all neurons stay."""
    recorded = ~np.isnan(neurons.recorded_neuron)
    if "id" in neurons and len(set(neurons.id[neurons.id == neurons.id].tolist()) - {""}) == len(recorded):
        return np.asarray(neurons.id)
    matched = _read_neurons(directory, skip_rows=set(np.flatnonzero(~recorded)))
    known = matched.get("id", matched.recorded_neuron - 1)
    ids = _other_ids(known, neurons.neuron, "unrecorded")
    ids = ids.astype(np.result_type(ids, known))
    ids[recorded] = known
    return ids


def _excitatory(directory: Path, neurons: int) -> np.ndarray:
    with h5py.File(directory / "init.h5", "r") as source:
        chosen = source["excitatory"][:] if "excitatory" in source else np.arange(int(read_json(directory / "param.json").Ne))
    return np.isin(np.arange(neurons), chosen)


def _read_neurons(directory: Path, skip_rows: Container[int] = ()) -> Record:
    table = directory / "neurons.csv"
    return read_table(table, whole_numbers=True, skip_rows=skip_rows) if table.is_file() else Record()


def _hidden_rows(neurons: Record) -> Set[int]:
    return {row for row, role in enumerate(neurons.get("role", ())) if role == "hidden"}


def _conditions(source: h5py.File) -> Record:
    """For each condition of a converted recording, the values of the columns ``by``. Empty unless each condition has trials."""
    trials = source.get("trial_attributes", {})
    tasks = read_cells(trials["task"].asstr()[:]) if "task" in trials else np.empty(0)
    numbers, first = np.unique(np.nan_to_num(tasks), return_index=True)
    if np.count_nonzero(numbers) != len(source["tasks"]):
        return Record()
    names = str(origin(source).get("settings", {}).get("by", "")).split(",")
    return Record((name, read_column(name, trials[name].asstr()[:])[first[numbers > 0]]) for name in names if name and name in trials)


def _without_recording(directory: Path, ids: Optional[np.ndarray]) -> Alignment:
    """If the recording is gone or was replaced, the rates in the directory still have its conditions and its time 0."""
    if read_json(directory / "provenance.json").get("recording") and (directory / "rates.h5").is_file():
        with h5py.File(directory / "rates.h5", "r") as source:
            if "recorded/conditions" in source:
                conditions = source["recorded/conditions"]
                names = [str(task) for task in conditions.asstr()[:]]
                event = np.ravel(conditions.attrs["aligned_to"])[0]
                start_s = float(conditions.attrs["start_ms"]) / 1000
                return Alignment(start_s, event.decode() if isinstance(event, bytes) else str(event), names, ids)
    return Alignment(event="the start of the trial", ids=ids) if (directory / "task.json").is_file() else Alignment(ids=ids)
