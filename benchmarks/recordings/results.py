"""The table of the benchmark: one row for each fit, its differences to another table, and the figure of the manual."""

import csv
import json
import math
import statistics
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import numpy as np

import reference
import spikes
from fits import Fit

Row = dict[str, float]
Table = dict[str, Row]

DECIMALS = {
    "fold": 0, "seed": 0, "units": 0, "conditions": 0, "trials": 0, "psth": 1, "reference": 1, "denoised": 1, "targets": 1, "network": 1,
    "error": 1, "loss": 1, "fine_targets": 1, "fine_network": 1, "runaways": 0, "worst_fano": 2,
    "rate_error": 1, "single_trials": 3, "factor_control": 3, "jitter_control": 3, "check_needs": 3,
    "fano": 2, "correlations": 2, "shared": 2,
    "seconds": 0, "cpu_seconds": 0, "memory_mb": 0, "hidden": 0, "no_recurrence": 1, "no_outputs": 1, "shift_loss": 1,
    "difference": 1, "paired_error": 1}
SHOWN = {
    "tiled": (
        "difference", "paired_error", "reference", "targets", "network", "loss", "runaways", "worst_fano", "correlations", "single_trials",
        "cpu_seconds"),
    "pulses": (
        "difference", "paired_error", "denoised", "network", "loss", "no_recurrence", "no_outputs", "shift_loss", "runaways",
        "cpu_seconds")}
MAX_GAP = 5
MAX_FANO_RATIO = 1.25
# The variability of a network matches that of its recording if all ratios are within these bounds.
MATCHING = {"fano": (0.85, 1.15), "correlations": (0.75, math.inf), "shared": (0.6, 1.5)}
NAME_WIDTH = 21
COLUMN_WIDTH = 15


def measure(fit: Fit) -> Row:
    """Fits and scores a recording, unless this is stored."""
    stored = fit.network.with_suffix(".csv")
    if not stored.exists():
        write({fit.recording.name: scores(fit)}, stored)
    return read(stored)[fit.recording.name]


def scores(fit: Fit) -> Row:
    done = fit.run()
    score = done["result"]["score"]
    trials = reference.Trials(fit.converted)
    with (fit.network / "comparison.csv").open(newline="") as file:
        model_hz = np.array([float(neuron["model_hz"]) for neuron in csv.DictReader(file)])
    single_trials = json.loads((fit.network / "single-trials.json").read_text())["scores"]
    check = json.loads((fit.network / "fit.json").read_text()).get("single_trials") or {}

    def percent(name: str, part: str = "value") -> float:
        value = score.get(name, {}).get(part)
        return math.nan if value is None else 100 * float(value)

    return {
        "fold": fit.fold, "seed": fit.seed, "units": len(model_hz), "conditions": trials.conditions, "trials": len(trials.fold),
        "psth": percent("explained_by_mean"), "reference": reference.best_score(trials, fit.fold),
        "denoised": percent("explained_by_denoised"), **spikes.measure(trials, fit.network, fit.fold),
        "network": percent("explained"), "error": percent("explained", "error"),
        "difference": percent("denoised_difference"), "paired_error": percent("denoised_difference", "error"),
        "rate_error": reference.rate_error(trials, model_hz, fit.fold),
        "single_trials": single_trials[-1]["network"] if single_trials else math.nan,
        "factor_control": single_trials[-1].get("factors", math.nan) if single_trials else math.nan,
        "jitter_control": check.get("jitter", math.nan), "check_needs": check.get("needed", math.nan), **variability(fit),
        "seconds": done["seconds"], "cpu_seconds": done["cpu_seconds"], "memory_mb": done["memory_mb"],
        **ablation(done["result"].get("ablation") or {})}


def ablation(scores: dict[str, Any]) -> Row:
    known = defaultdict(lambda: math.nan, {name: value for name, value in scores.items() if value is not None})
    decided = [shift for shift in scores.get("shifts", ()) if shift["follows"] is not None]
    losses = [shift["usual"] - min(shift["earlier"], shift["later"]) for shift in decided]
    return {
        "hidden": known["hidden_neurons"], "no_recurrence": 100 * known["without_recurrence"],
        "no_outputs": 100 * known["without_recorded_outputs"], "shift_loss": 100 * max(losses, default=math.nan)}


def variability(fit: Fit) -> Row:
    """The measures of the network, divided by those of the held-out trials or by the ceiling."""
    path = fit.network / "comparison-variability.csv"
    if not path.exists():
        return dict.fromkeys(MATCHING, math.nan)
    with path.open(newline="") as file:
        rows = {row["trials"]: row for row in csv.DictReader(file)}

    def ratio(measure: str, trials: str) -> float:
        return float(rows["network"][measure] or "nan") / float(rows[trials][measure] or "nan")

    return {
        "fano": ratio("fano_factor", "held out"), "correlations": ratio("noise_correlation_match", "training"),
        "shared": ratio("shared_variance", "held out")}


def text(column: str, value: float, sign: str = "") -> str:
    return "" if math.isnan(value) else f"{value:{sign}.{DECIMALS[column]}f}"


def write(table: Table, path: Path) -> None:
    with path.with_suffix(".tmp").open("w", newline="") as file:
        rows = [[name, *(text(column, row[column]) for column in DECIMALS)] for name, row in table.items()]
        csv.writer(file, lineterminator="\n").writerows([["recording", *DECIMALS], *rows])
    path.with_suffix(".tmp").replace(path)


def read(path: Path) -> Table:
    with path.open(newline="") as file:
        return {row["recording"]: {column: float(row.get(column) or "nan") for column in DECIMALS} for row in csv.DictReader(file)}


def aligned(name: str, cells: Iterable[str]) -> str:
    return name.ljust(NAME_WIDTH) + "".join(cell.rjust(COLUMN_WIDTH) for cell in cells)


def line(name: str, row: Row, earlier: Table, inputs: str) -> str:
    """Each value is followed by its difference to the earlier table, if that has the same fold."""
    def cell(column: str) -> str:
        comparable = name in earlier and earlier[name]["fold"] == row["fold"]
        change = text(column, row[column] - earlier[name][column], "+") if comparable else ""
        return text(column, row[column]) + (f" ({change})" if change else "")

    return aligned(name, map(cell, SHOWN[inputs]))


def summary(table: Table, earlier: Table) -> Iterable[str]:
    paired = {name: row for name, row in table.items() if not math.isnan(row["paired_error"])}
    if paired:
        difference, error = (statistics.median(row[column] for row in paired.values()) for column in ("difference", "paired_error"))
        below = [name for name, row in paired.items() if row["difference"] < -2 * row["paired_error"]]
        yield f"network minus denoised baseline: median {difference:+.1f}, with a median paired standard error of {error:.1f}"
        yield f"networks that are more than two of these errors below their baselines: {', '.join(below) or 'none'}"
    for column in ("denoised", "network"):
        gaps = {name: row[column] - row["reference"] for name, row in table.items() if not math.isnan(row[column])}
        if gaps:
            worst = min(gaps, key=gaps.__getitem__)
            yield f"{column} minus reference: median {statistics.median(gaps.values()):+.1f}, lowest {gaps[worst]:+.1f} ({worst})"
    kept = [row["no_recurrence"] / row["network"] for row in table.values() if row["network"] > 0 and not math.isnan(row["no_recurrence"])]
    if kept:
        yield f"without recurrent synapses, the networks keep a median of {statistics.median(kept):.0%} of their scores"
    faults = {
        f"networks that are more than {MAX_GAP} points below their targets": [
            name for name, row in table.items() if not row["network"] >= row["targets"] - MAX_GAP],
        "networks with a runaway": [name for name, row in table.items() if row["runaways"] > 0],
        f"Fano factors that are off by more than a factor of {MAX_FANO_RATIO}": [
            name for name, row in table.items() if not 1 / MAX_FANO_RATIO <= row["worst_fano"] <= MAX_FANO_RATIO]}
    yield from (f"{fault}: {', '.join(names) or 'none'}" for fault, names in faults.items())
    measured = [name for name in table if not math.isnan(table[name]["shared"])]
    other = [name for name in measured if not all(low <= table[name][column] <= high for column, (low, high) in MATCHING.items())]
    yield f"the variability matches in {len(measured) - len(other)} of {len(measured)} cases, but not in: {', '.join(other) or 'none'}"
    both = [name for name in table if name in earlier and earlier[name]["fold"] == table[name]["fold"]]
    if both:
        change = statistics.median(table[name]["network"] - earlier[name]["network"] for name in both)
        yield f"network minus the earlier one: median {change:+.1f}"
        losses = [name for name in both if table[name]["network"] < earlier[name]["network"] - earlier[name]["error"]]
        yield f"networks that have lost more than a standard error: {', '.join(losses) or 'none'}"
        ratio = statistics.median(table[name]["cpu_seconds"] / earlier[name]["cpu_seconds"] for name in both)
        yield f"processor time: a median of {ratio:.2f} times the earlier one, which means something only on the same machine"


def draw(table: Table, path: Path) -> None:
    from matplotlib.figure import Figure  # only this needs Matplotlib

    names = sorted(table, key=lambda name: table[name]["denoised"])
    labels = [f"{name} ({table[name]['units']:.0f})" for name in names]
    values = {column: [table[name][column] for name in names] for column in DECIMALS}
    figure = Figure(figsize=(7.5, 7.5), layout="constrained")
    axes = figure.subplots()
    axes.plot(values["psth"], labels, "x", color="0.55", label="PSTH baseline")
    axes.plot(values["reference"], labels, "o", color="black", fillstyle="none", markersize=8, label="best simple model")
    axes.plot(values["denoised"], labels, "|", color="#d55e00", markersize=13, markeredgewidth=2, label="denoised baseline")
    axes.errorbar(values["network"], labels, xerr=values["error"], fmt=".", color="#0072b2", elinewidth=0.7, label="network ± s.e.")
    axes.set(xlabel="noise-corrected R² in held-out trials (%)", ylabel="recording (units)", ymargin=0.02)
    axes.grid(color="0.92")
    axes.legend(loc="upper left")
    figure.savefig(path, dpi=110)
