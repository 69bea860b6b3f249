"""How the times, tasks and neurons of a network correspond to those of the recording that it has learned."""

import json
from pathlib import Path
from typing import List, NamedTuple, Optional

import h5py
import numpy as np

from .record import Record
from .tables import read_table


class Alignment(NamedTuple):
    """``start_s``: where the targets begin, after the ``event``. ``tasks``: the names of the conditions. ``ids``: those of the units."""

    start_s: float = 0.0
    event: str = "the stimulus"
    tasks: Optional[List[str]] = None
    ids: Optional[np.ndarray] = None

    def seconds(self, times_ms: np.ndarray) -> np.ndarray:
        """Converts ms after the end of the stimulus to seconds after the event."""
        return np.round(self.start_s + times_ms / 1000, 9)

    def milliseconds(self, time_s: float) -> float:
        """The inverse of :meth:`seconds`."""
        return round(1000 * (time_s - self.start_s), 6)

    def task_names(self, tasks: int) -> List[str]:
        """The names of the conditions, or numbers from 1 if there are none."""
        return self.tasks if self.tasks is not None and len(self.tasks) == tasks else [f"task {task + 1}" for task in range(tasks)]

    def unit_ids(self, neurons: int) -> np.ndarray:
        """The id of each neuron in the recording, or its number from 0 if there are no ids."""
        return self.ids if self.ids is not None and len(self.ids) == neurons else np.arange(neurons)


def read_json(file: Path) -> Record:
    """The content of a file of a data directory; empty if there is no such file."""
    return json.loads(file.read_text(encoding="utf-8"), object_hook=Record) if file.is_file() else Record()


def recording_files(directory: Path) -> List[Path]:
    """The converted recording of a network, and the copy of its rates in the directory, as far as they exist."""
    provenance = read_json(directory / "provenance.json")
    if not provenance.get("recording"):
        return []
    names = [provenance.recording.file, *(provenance.get("sources") or {}).get("rates", [])]
    return [directory / name for name in names if (directory / name).is_file()]


def of(directory: Path) -> Alignment:
    """The alignment of the network in a directory. Without a recording, times count from the end of the stimulus."""
    table = directory / "neurons.csv"
    ids = read_table(table, whole_numbers=True).get("id") if table.is_file() else None
    files = recording_files(directory)
    if not files:
        return Alignment(ids=ids)
    first_row = int((read_json(directory / "provenance.json").get("sources") or {}).get("rows", "0:").split(":")[0])
    with h5py.File(files[-1], "r") as source:
        start_s = float(source.attrs["start_s"] + first_row * source.attrs["bin_s"])
        return Alignment(start_s, "the event", [str(task) for task in source["tasks"].asstr()[:]], ids)
