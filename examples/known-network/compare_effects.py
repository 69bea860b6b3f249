#!/usr/bin/env python3
"""Compares the effects of perturbations: python3 compare_effects.py FIGURE.png TEACHER NETWORK...

All networks got the perturbations of the teacher. The change of the rate of each neuron during a perturbation, in each task, is
compared with that in the teacher; perturbed neurons are left out. Correlations are medians over the perturbations.
Needs NumPy, h5py and Matplotlib.
"""
import csv
import sys
from collections.abc import Sequence
from pathlib import Path

import h5py
import matplotlib.pyplot as plt
import numpy as np
from matplotlib.axes import Axes
from numpy.typing import NDArray

COLOURS = {"silenced": "#0072b2", "driven": "#d55e00"}


def changes(network: str, perturbation: dict[str, str]) -> tuple[NDArray[np.float64], float]:
    """Mean change of the rates (Hz) of the neurons in all tasks during the perturbation, and its mean squared standard error."""
    begin, end = (float(perturbation[time].removesuffix(" ms")) for time in ("from", "to"))
    with h5py.File(Path(network, "perturbations", perturbation["name"] + ".h5")) as file:
        edges = file["bin_edges_ms"][:]
        during = (edges[:-1] > begin - 1) & (edges[1:] < end + 1)
        change, error = (np.delete(file[name][:, during], file["neurons"][:], axis=2) for name in ("change_hz", "change_error_hz"))
        return change.mean(axis=1).ravel(), float((error**2).mean() / during.sum())


def correlation(truth: tuple[NDArray[np.float64], float], prediction: tuple[NDArray[np.float64], float]) -> float:
    """Correlation over neurons and tasks for infinitely many trials: the variances are without the noise that is left in the means."""
    signals = [max(0.0, change.var() - noise) for change, noise in (truth, prediction)]
    covariance = np.cov(truth[0], prediction[0], bias=True)[0, 1]
    return float(covariance / np.sqrt(signals[0] * signals[1])) if min(signals) > 0 else float("nan")


def draw(panel: Axes, kind: str, teacher: str, network: str, perturbations: Sequence[dict[str, str]]) -> None:
    correlations = []
    for perturbation in perturbations:
        truth, prediction = changes(teacher, perturbation), changes(network, perturbation)
        correlations.append(correlation(truth, prediction))
        print(f"{perturbation['name']:26}{network:18}{correlations[-1]:5.2f}")
        action = perturbation["name"].split("-")[-1]
        panel.plot(truth[0], prediction[0], ".", markersize=4, markeredgewidth=0, alpha=0.5, color=COLOURS[action])
    median = np.nanmedian(correlations)
    print(f"{kind + ', median':26}{network:18}{median:5.2f}")
    panel.set_title(f"{network}: r = {median:.2f}", fontsize=11)


def main(figure: str, teacher: str, networks: Sequence[str]) -> None:
    with open(Path(teacher, "perturbations.csv"), newline="") as file:
        perturbations = list(csv.DictReader(file))
    kinds = {
        "areas and types": [row for row in perturbations if not row["name"].startswith("tenth")],
        "random tenths": [row for row in perturbations if row["name"].startswith("tenth")],
    }
    plt.rcParams.update({"font.size": 10, "axes.spines.top": False, "axes.spines.right": False})
    drawing, panels = plt.subplots(
        len(kinds), len(networks), figsize=(3.5 * len(networks), 6.6), sharex="row", sharey="row", squeeze=False, layout="constrained")
    for row, (kind, chosen) in zip(panels, kinds.items()):
        for panel, network in zip(row, networks):
            draw(panel, kind, teacher, network, chosen)
            panel.axline((0, 0), slope=1, color="0.6", linewidth=0.8, zorder=0)
            panel.set_xlabel("true change (Hz)")
        row[0].set_ylabel(f"{kind}\npredicted change (Hz)")
    for action, colour in COLOURS.items():
        panels[0, 0].plot([], [], "o", markersize=4, color=colour, label=action)
    panels[0, 0].legend(frameon=False, loc="lower right", handletextpad=0.2)
    drawing.savefig(figure, dpi=200)


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2], sys.argv[3:])
