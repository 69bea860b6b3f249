#!/usr/bin/env python3
"""Writes what a laboratory would have recorded of the teacher: python3 record_session.py TEACHER SESSION.h5

The session has the trials of 'entrain test TEACHER --spikes all', and those in which some neurons were driven, as by light: the trials of
'entrain perturb TEACHER --perturbations TEACHER/perturbations.csv --spikes all'. SESSION.stimulations.csv describes them for
'entrain convert'. Needs NumPy and h5py.
"""
import csv
import random
import sys
from pathlib import Path

import h5py
import numpy as np
from make_teacher import CUE_MS, SETTLE_MS, write_table
from numpy.typing import NDArray

PAUSE_S = 1.0  # between two trials
SIDES = ("left", "right")

Trial = tuple[str, str, NDArray[np.float64], NDArray[np.int64]]  # side, light, times (s) and neurons of the spikes


def trials(file: Path, light: str) -> list[Trial]:
    """The trials in a file of spikes; times count from the beginning of each trial."""
    with h5py.File(file) as spikes:
        times, neurons = spikes["spikes/network/timestamps"][:] / 1000, spikes["spikes/network/node_ids"][:]
        first, start, task = spikes["trials/offsets"][:], spikes["trials/start"][:] / 1000, spikes["trials/task"][:]
    parts = [slice(first[i], first[i + 1]) for i in range(len(task))]
    return [(SIDES[task[i]], light, times[part] - start[i], neurons[part]) for i, part in enumerate(parts)]


def driven(teacher: Path) -> list[dict[str, str]]:
    """The perturbations in which neurons were driven."""
    with open(teacher / "perturbations.csv", newline="") as file:
        return [row for row in csv.DictReader(file) if row["drive"]]


def texts(values: list[str]) -> NDArray[np.object_]:
    return np.array(values, dtype=h5py.string_dtype())


def main(teacher: Path, session: Path) -> None:
    recorded = trials(teacher / "spikes.h5", "none")
    for row in driven(teacher):
        recorded += trials(teacher / "perturbations" / row["name"] / "spikes.h5", row["name"])
    random.Random(1).shuffle(recorded)
    duration = PAUSE_S + max(float(times.max(initial=0)) for _, _, times, _ in recorded)
    starts = duration * np.arange(len(recorded))
    with open(teacher / "neurons.csv", newline="") as file:
        units = list(csv.DictReader(file))
    with h5py.File(session, "w") as file:
        file["spike_times"] = np.concatenate([start + times for start, (_, _, times, _) in zip(starts, recorded)])
        file["spike_clusters"] = np.concatenate([neurons + 1 for _, _, _, neurons in recorded])
        file["units/id"] = np.arange(1, len(units) + 1)
        file["units/area"], file["units/type"] = (texts([unit[column] for unit in units]) for column in ("area", "type"))
        file["trials/start_time"], file["trials/stop_time"] = starts, starts + duration - PAUSE_S
        file["trials/cue"] = starts + (SETTLE_MS + CUE_MS) / 1000
        file["trials/side"], file["trials/light"] = texts([trial[0] for trial in recorded]), texts([trial[1] for trial in recorded])
    rows = []
    for row in driven(teacher):
        numbers = row["drive"].split(":")[:-1]  # '49:60: 0.2' are neurons 49 to 60, '3,8: 0.4' are neurons 3 and 8
        units_of_light = numbers[0] if len(numbers) == 1 else ",".join(str(i) for i in range(int(numbers[0]), int(numbers[1]) + 1))
        begin, end = (float(row[time].removesuffix(" ms")) - CUE_MS for time in ("from", "to"))
        rows.append((row["name"], f"light == '{row['name']}'", units_of_light, f"cue+{begin:g}ms", f"cue+{end:g}ms"))
    write_table(str(session.with_suffix(".stimulations.csv")), ["name", "trials", "units", "from", "to"], rows)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), Path(sys.argv[2]))
