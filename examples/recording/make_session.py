#!/usr/bin/env python3
"""Writes a synthetic recording: python3 make_session.py FOLDER

The folder is like that of Kilosort and Phy: 240 units of two areas, of which 200 are good. The table trials.csv has 80 trials, in which a
cue says 'left' or 'right'. After the cue, the rate of each unit follows a course of its own for each side. Only Python itself is needed.
"""
import array
import math
import os
import random
import sys

UNITS, GOOD, TRIALS = 240, 200, 80
SAMPLING_RATE = 30000
TRIAL_S, PAUSE_S, CUE_S, DELAY_S = 2.5, 0.5, 0.5, 2.0


def save(path: str, code: str, values: "array.array[int]") -> None:
    """Writes a one-dimensional array in NumPy's format."""
    header = f"{{'descr': '{code}', 'fortran_order': False, 'shape': ({len(values)},), }}"
    header += " " * (-(len(header) + 11) % 64) + "\n"
    with open(path, "wb") as file:
        file.write(b"\x93NUMPY\x01\x00" + len(header).to_bytes(2, "little") + header.encode())
        values.tofile(file)


def main(folder: str) -> None:
    os.makedirs(folder)
    rng = random.Random(1)
    starts = [1 + trial * (TRIAL_S + PAUSE_S) for trial in range(TRIALS)]
    sides = ["left", "right"] * (TRIALS // 2)
    rng.shuffle(sides)
    end = starts[-1] + TRIAL_S + PAUSE_S

    spikes = []
    for unit in range(UNITS):
        base = rng.uniform(2, 8)
        course = {side: (rng.uniform(4, 16), rng.uniform(0.3, 1.2), rng.uniform(0, 2 * math.pi)) for side in ("left", "right")}
        highest = base + max(height for height, _, _ in course.values())
        time = rng.expovariate(highest)
        while time < end:
            trial = min(TRIALS - 1, max(0, int((time - starts[0]) / (TRIAL_S + PAUSE_S))))
            since = time - starts[trial] - CUE_S
            rate = base
            if 0 <= since < DELAY_S:
                height, cycles, phase = course[sides[trial]]
                rate += height * (1 + math.sin(2 * math.pi * cycles * since / DELAY_S + phase)) / 2
            if rng.random() * highest < rate:
                spikes.append((int(time * SAMPLING_RATE), unit))
            time += rng.expovariate(highest)
    spikes.sort()

    save(f"{folder}/spike_times.npy", "<i8", array.array("q", [sample for sample, _ in spikes]))
    save(f"{folder}/spike_clusters.npy", "<i4", array.array("i", [unit for _, unit in spikes]))
    with open(f"{folder}/params.py", "w") as file:
        file.write(f"sample_rate = {SAMPLING_RATE}.\n")
    with open(f"{folder}/cluster_info.tsv", "w") as file:
        file.write("cluster_id\tarea\tdepth\tgroup\n")
        for unit in range(UNITS):
            group = "good" if unit % 6 else "mua"
            file.write(f"{unit}\t{'ALM' if unit < UNITS // 2 else 'M1'}\t{20 * unit}\t{group}\n")
    with open(f"{folder}/trials.csv", "w") as file:
        file.write("start_time,stop_time,cue,side\n")
        for start, side in zip(starts, sides):
            file.write(f"{start},{start + TRIAL_S},{start + CUE_S},{side}\n")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
