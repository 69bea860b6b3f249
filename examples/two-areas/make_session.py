#!/usr/bin/env python3
"""Writes a synthetic recording of two areas: python3 make_session.py FOLDER

After a cue, which says 'left' or 'right', area A responds and drives area B; B sends nothing back. Each area has 40 excitatory and 10
inhibitory neurons, which fire at random; a spike changes the rates of other neurons for about 50 ms. Only Python itself is needed.
The folder gets spikes.csv, a line for each spike, and trials.csv.
"""
import csv
import math
import os
import random
import sys

EXCITATORY, INHIBITORY = 40, 10  # neurons of each area
TRIALS, TRIAL_S, CUE_S = 240, 1.6, 0.4
WITHIN_AREA, BETWEEN_AREAS = 1 / 3, 1 / 10  # connection probabilities
STEP_S, DECAY_S = 0.002, 0.05
# How many spikes a neuron fires more or less if all neurons of a group fire once, by the areas: (from, onto).
EFFECTS = {
    "exc": {("A", "A"): 0.6, ("A", "B"): 1.0, ("B", "B"): 0.3},
    "inh": {("A", "A"): -0.4, ("B", "B"): -0.4},
}


def synapses(neurons: list[tuple[str, str]], rng: random.Random) -> list[list[tuple[int, float]]]:
    """For each neuron, those that it has a synapse onto, and how much a spike changes their rates (Hz)."""
    found: list[list[tuple[int, float]]] = []
    for source, (area, kind) in enumerate(neurons):
        found.append([])
        for target, (onto, _) in enumerate(neurons):
            effect = EFFECTS[kind].get((area, onto), 0) / neurons.count((area, kind))
            probability = WITHIN_AREA if area == onto else BETWEEN_AREAS
            if effect and source != target and rng.random() < probability:
                found[source].append((target, effect / probability / DECAY_S))
    return found


def main(folder: str) -> None:
    os.makedirs(folder)
    rng = random.Random(1)
    neurons = [(area, kind) for area in "AB" for kind in ["exc"] * EXCITATORY + ["inh"] * INHIBITORY]
    targets = synapses(neurons, rng)
    spontaneous = [rng.uniform(3, 8) for _ in neurons]  # Hz
    responses = {side: [rng.expovariate(1 / 12) if area == "A" else 0 for area, _ in neurons] for side in ("left", "right")}  # Hz
    sides = list(responses) * (TRIALS // 2)
    rng.shuffle(sides)

    with open(f"{folder}/trials.csv", "w", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["start_time", "stop_time", "cue", "side"])
        for trial, side in enumerate(sides):
            writer.writerow([round(trial * TRIAL_S + after, 3) for after in (0, TRIAL_S, CUE_S)] + [side])

    chance, decay = rng.random, math.exp(-STEP_S / DECAY_S)
    with open(f"{folder}/spikes.csv", "w", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["spike_time", "unit", "area", "type"])
        changes = [0.0] * len(neurons)  # of the rates, by spikes of other neurons
        for step in range(round(TRIALS * TRIAL_S / STEP_S)):
            now, after = divmod(step * STEP_S, TRIAL_S)
            since = max(0.0, after - CUE_S) / 0.1
            course = since * math.exp(1 - since)  # highest 100 ms after the cue
            parts = zip(spontaneous, responses[sides[int(now)]], changes)
            rates = [rate + response * course + change for rate, response, change in parts]
            firing = [neuron for neuron, rate in enumerate(rates) if chance() < STEP_S * rate]
            changes = [change * decay for change in changes]
            for neuron in firing:
                writer.writerow([f"{(step + chance()) * STEP_S:.5f}", neuron + 1, *neurons[neuron]])
                for target, effect in targets[neuron]:
                    changes[target] += effect


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
