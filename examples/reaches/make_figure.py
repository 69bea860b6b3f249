"""Draws the picture of the README: recorded spikes, those of a network after a pulse, and those of a silencing.

Needs the Python package of Entrain with Matplotlib, and the file of docs/tutorials/reaches.md.
"""

import argparse
import tempfile
from pathlib import Path
from typing import Any

import numpy as np
from matplotlib.figure import Figure

import entrain_client as entrain

# The benchmark of real recordings has this fold and seed for its case "reach".
FOLD, SEED = 4, 618
TRIALS = 10
UNITS = 3
BIN_S = 0.005
SILENCE_S = (0.3, 0.7)
COLOURS = ("#0072b2", "#d55e00")


def selective_units(counts: Any, conditions: Any) -> list[int]:
    """The units that differ most between the conditions in the second half of these trials. One of them prefers the other condition."""
    late = counts[:, counts.shape[1] // 2:].sum(axis=1)
    first, second = (late[conditions == name].mean(axis=0) for name in np.unique(conditions))
    order = np.argsort((second - first) / np.sqrt(first + second + 1))
    return [int(unit) for unit in (*order[:UNITS - 1], order[-1])]


def pulse_times_s(network: Any, condition: int) -> Any:
    """The spikes of the input neuron that names a condition. The simulation begins before the recorded window."""
    with np.load(network.export("npz", task=condition + 1).with_name("network.npz")) as arrays:
        steps = arrays["feedforward_step"][arrays["feedforward_neuron"] == condition]
        return (steps * arrays["dt"] - network.param.stim_off) / 1000


def draw_raster(axis: Any, counts: Any, conditions: Any) -> None:
    """The counts are those of one unit, for each trial and bin."""
    for condition, name in enumerate(np.unique(conditions)):
        times = [(np.flatnonzero(trial) + 0.5) * BIN_S for trial in counts[conditions == name][:TRIALS]]
        rows = -(condition * (TRIALS + 1) + np.arange(len(times)))
        axis.eventplot(times, lineoffsets=rows, linelengths=0.85, linewidths=0.8, colors=COLOURS[condition])
    axis.set(ylim=(-2 * TRIALS - 1, 1), yticks=[])


def draw(network: Any, picture: Path) -> None:
    recording = network.recording
    recorded, directions = recording.counts(BIN_S), np.array(recording.conditions)
    held_out = recording.used_trials().fold == FOLD
    units = selective_units(recorded[~held_out], directions[~held_out])
    simulated = network.simulate(TRIALS, seed=1)
    silenced = network.simulate(TRIALS, seed=1, silence="50%", during_s=SILENCE_S)
    panels = {
        "Recorded: held-out trials": (recorded[held_out], directions[held_out]),
        "Simulated: after one pulse": (simulated.counts(BIN_S), np.array(simulated.conditions)),
        "Simulated: half of the network silenced": (silenced.counts(BIN_S), np.array(silenced.conditions))}
    figure = Figure(figsize=(11, 4.4), layout="constrained")
    axes = figure.subplots(1 + UNITS, len(panels), sharex=True, height_ratios=[1] + [3] * UNITS)
    pulses = [pulse_times_s(network, condition) for condition in range(len(COLOURS))]
    for column, (title, (counts, conditions)) in enumerate(panels.items()):
        top = axes[0, column]
        top.set(title=title, ylim=(-1.6, 0.6), yticks=[])
        for condition, colour in enumerate(COLOURS):
            if column > 0:
                top.eventplot(pulses[condition], lineoffsets=-condition, linelengths=0.8, colors=colour)
            label = "pulse for" if column > 0 else "reach in"
            top.text(0.02, -condition, f"{label} direction {condition + 1}", color=colour, va="center", fontsize=9)
        for axis, unit in zip(axes[1:, column], units):
            draw_raster(axis, counts[:, :, unit], conditions)
            axis.set(ylabel=f"unit {recording.unit_ids[unit]}" if column == 0 else "")
            if column == len(panels) - 1:
                axis.axvspan(*SILENCE_S, color="0.9", zorder=0)
        axes[-1, column].set(xlabel="time (s)", xlim=(-0.04, simulated.window_s[1]))
    for axis in axes.flat:
        axis.spines[["top", "right", "left"]].set_visible(False)
    for axis in axes[:-1].flat:
        axis.tick_params(bottom=False)
        axis.spines["bottom"].set_visible(False)
    figure.savefig(picture, dpi=130)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("recording", type=Path, help="ex2_rawspiketrains.mat")
    parser.add_argument("picture", type=Path, help="the file to write, such as idea.png")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        recording = entrain.convert(
            options.recording, Path(folder, "reach.h5"), dataset="D/data", source_bin="1ms", values="counts", window=(0, 1),
            by="condition", folds=5)
        network = entrain.fit(Path(folder, "network"), recording, inputs="pulses", fold=FOLD, seed=SEED)
        print(network.comparison)
        draw(network, options.picture)


if __name__ == "__main__":
    main()
