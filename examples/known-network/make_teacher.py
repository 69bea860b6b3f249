#!/usr/bin/env python3
"""Writes a network whose synapses are known: python3 make_teacher.py FOLDER [SEED]

It has 120 neurons in two areas, 80 % of them excitatory. In area A, two groups of excitatory neurons excite themselves, so that the
response to a cue outlasts it; area B reads area A. The cue differs between two tasks. Only Python itself is needed. The folder gets

entrain.conf       parameters
neurons.csv        area and type of each neuron
synapses.csv       the wiring, for 'entrain init --wiring'
trials.csv         when each trial of 'entrain test -n 100' begins, and its cue: what a laboratory would write down
perturbations.csv  neurons to silence or to drive
"""
import csv
import os
import random
import sys
from collections.abc import Iterable, Sequence

AREAS = "AB"
EXCITATORY, INHIBITORY = 48, 12  # neurons of each area
SETTLE_MS, WINDOW_MS, CUE_MS = 300, 1500, 300
TRIALS = 100  # of each task

# Charge (ms) that a neuron receives from each group if all of its neurons fire once; share of the possible synapses that exist.
CHARGES = {
    ("A exc", "A exc"): (25, 0.3),
    ("A exc", "B exc"): (20, 0.3),
    ("B exc", "B exc"): (10, 0.3),
    ("B exc", "A exc"): (2, 0.3),
    ("A exc", "A inh"): (30, 0.5),
    ("B exc", "B inh"): (30, 0.5),
    ("A inh", "A exc"): (-30, 0.5),
    ("B inh", "B exc"): (-30, 0.5),
    ("A inh", "A inh"): (-15, 0.5),
    ("B inh", "B inh"): (-15, 0.5),
}
PREFERENCE = 0.8  # how much stronger excitatory neurons of the same group are connected, and how much weaker the others

PARAMETERS = """\
# A network with known synapses, which is not trained. make_teacher.py has written it.
Ncells = {neurons}
Ne = {excitatory}
K = 0                            # no static synapses: synapses.csv lists all
sig = 0.65                       # noise makes the neurons fire
X_bale = {external}
X_bali = {external}
tau_plas = 100 ms                # decay of the synaptic currents
stimulus.args.sig = 0            # no stimulus; the network settles before the window that is recorded
stim_on = 100 ms
stim_off = {settle} ms
u0_skip_time = {settle} ms
train_duration = {window} ms

LX = 20                          # neurons that respond to the cue; nobody records them
wpX = 0.7                        # spread of their weights, ms
feedforward_rates {{
  plugin = io.entrain.input.EventResponses
  args {{
    events = cue
    cue = [{cue} ms, {cue} ms]   # one time for each task: the responses differ
    responses = cues
    narrowest = 50 ms
    widest = 100 ms
    peak = 400 Hz
    base = 1 Hz
  }}
}}
seed = {seed}
"""


def write_table(path: str, header: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
    with open(path, "w", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(header)
        writer.writerows(rows)


def synapses(groups: list[str], rng: random.Random) -> Iterable[tuple[int, int, float]]:
    """Random synapses with log-normal weights. Excitatory neurons with even and odd numbers form two groups in each area."""
    for source, from_group in enumerate(groups):
        for target, to_group in enumerate(groups):
            charge, share = CHARGES.get((from_group, to_group), (0, 0))
            if source == target or rng.random() >= share:
                continue
            weight = charge / share / groups.count(from_group) * rng.lognormvariate(-0.125, 0.5)
            if from_group.endswith("exc") and to_group.endswith("exc"):
                weight *= 1 + PREFERENCE * (1 if source % 2 == target % 2 else -1)
            yield source + 1, target + 1, round(weight, 4)


def trials() -> Iterable[tuple[float, float, float, str]]:
    """The trials of 'entrain test' follow each other, first those of task 1. Times are in seconds."""
    duration = SETTLE_MS + WINDOW_MS
    for trial in range(2 * TRIALS):
        start = trial * duration
        yield start / 1000, (start + duration) / 1000, (start + SETTLE_MS + CUE_MS) / 1000, "left" if trial < TRIALS else "right"


def perturbations(groups: list[str], rng: random.Random) -> Iterable[tuple[str, str, str]]:
    """What is done for 400 ms after the cue. Neurons are given by their numbers, which are the same in the networks that learn this one."""
    for group in sorted(set(groups)):
        first = groups.index(group) + 1
        numbers = f"{first}:{first + groups.count(group) - 1}"
        name = group.replace(" ", "-")
        # Without inhibition, the neurons would fire much faster than in any recorded trial.
        yield (f"{name}-silenced", numbers, "") if group.endswith("exc") else (f"{name}-driven", "", f"{numbers}: 0.2")
    for tenth in range(1, 5):
        numbers = ",".join(map(str, sorted(rng.sample(range(1, len(groups) + 1), len(groups) // 10))))
        yield (f"tenth{tenth}-silenced", numbers, "") if tenth % 2 else (f"tenth{tenth}-driven", "", f"{numbers}: 0.4")


def main(folder: str, seed: int) -> None:
    os.makedirs(folder)
    groups = [f"{area} {kind}" for area in AREAS for kind in ["exc"] * EXCITATORY + ["inh"] * INHIBITORY]
    parameters = PARAMETERS.format(
        neurons=len(groups), excitatory=len(AREAS) * EXCITATORY, external=0.25, settle=SETTLE_MS, window=WINDOW_MS, cue=CUE_MS, seed=seed)
    with open(f"{folder}/entrain.conf", "w") as file:
        file.write(parameters)
    write_table(f"{folder}/neurons.csv", ["neuron", "area", "type"], ([i + 1, *group.split()] for i, group in enumerate(groups)))
    rng = random.Random(seed)
    write_table(f"{folder}/synapses.csv", ["from", "to", "weight"], synapses(groups, rng))
    write_table(f"{folder}/trials.csv", ["start_time", "stop_time", "cue", "side"], trials())
    changes = list(perturbations(groups, rng))
    # The times of the teacher count from the end of its stimulus, and those of a network that has learned its trials from the cue.
    for name, cue_ms in (("perturbations", CUE_MS), ("perturbations-from-cue", 0)):
        rows = ((*change, f"{cue_ms + 100} ms", f"{cue_ms + 500} ms") for change in changes)
        write_table(f"{folder}/{name}.csv", ["name", "silence", "drive", "from", "to"], rows)


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(sys.argv[1], int(sys.argv[2]) if len(sys.argv) == 3 else 1)
