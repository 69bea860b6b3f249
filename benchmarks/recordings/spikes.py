"""Measures the simulated trials of a fit against its targets and its recording. This shares no code with Entrain."""

import json
import math
from pathlib import Path
from typing import Any

import h5py
import numpy as np
from numpy.typing import NDArray

from reference import ROUNDING, SCORE_BIN_MS, Array, Trials

FINE_BIN_MS = 10
FANO_WINDOWS_MS = (100, 200, 400, 1000, 2000, 4000)
MIN_RATE_HZ = 1
RUNAWAY_WINDOW_MS, RUNAWAY_SPIKES = 100, 20


def targets(trials: Trials, network: Path) -> Array:
    """The counts [condition, bin, unit] that a network was given to learn."""
    with h5py.File(network / "estimated-rates.h5") as file:
        rates_hz = file["estimated_rates"][:]
    rows = rates_hz.shape[1]
    after_ms = json.loads((network / "provenance.json").read_text())["pilot_run"]["after_ms"]
    times_ms = (np.arange(rows) + 0.5) * trials.duration_ms / rows + after_ms
    samples_ms = np.add.outer(trials.centres_ms, np.linspace(-0.45, 0.45, 10) * trials.bin_ms)
    interpolation = np.stack([np.interp(samples_ms, times_ms, row).mean(1) for row in np.eye(rows)], 1)
    return np.asarray(interpolation @ rates_hz * trials.bin_ms / 1000)


def simulated(trials: Trials, network: Path) -> Array:
    """The counts [condition, trial, bin, unit] of the test, in the bins of the recording."""
    with h5py.File(network / "spikes.h5") as file:
        spikes_per_trial = np.diff(file["trials/offsets"][:]).astype(int)
        trial = np.repeat(np.arange(len(spikes_per_trial)), spikes_per_trial)
        times_ms = file["spikes/network/timestamps"][:] - file["trials/start"][:][trial] - file.attrs["stim_off_ms"]
        unit = file["spikes/network/node_ids"][:]
    bins = np.floor(times_ms / trials.bin_ms - ROUNDING).astype(int)  # a spike has the time at which its step ends
    counts = np.zeros((len(spikes_per_trial), *trials.counts.shape[1:]), np.uint8)
    kept = (bins >= 0) & (unit < counts.shape[2])  # hidden neurons follow the units
    np.add.at(counts, (trial[kept], bins[kept], unit[kept]), 1)
    return np.asarray(counts.reshape(trials.conditions, -1, *counts.shape[1:]))


def in_windows(counts: NDArray[Any], bins: int) -> Array:
    """Sums [..., bin, unit] over consecutive windows of this number of bins."""
    whole = counts[..., :counts.shape[-2] // bins * bins, :]
    return np.asarray(whole.reshape(*counts.shape[:-2], -1, bins, counts.shape[-1]).sum(-2, dtype=float))


def fano_ratios(trials: Trials, model: Array) -> list[float]:
    """The median Fano factor of the network over that of all recorded trials, in windows from 100 ms to the whole trial."""
    active = trials.counts.sum((0, 1)) > MIN_RATE_HZ * trials.observed.sum(0) * trials.duration_ms / 1000
    ratios = []
    for window_ms in [*(ms for ms in FANO_WINDOWS_MS if ms < 0.9 * trials.duration_ms), trials.duration_ms]:
        bins = round(window_ms / trials.bin_ms)
        own, counts = in_windows(model, bins), in_windows(trials.counts, bins)
        recorded = []
        for unit in np.flatnonzero(active):
            groups = [counts[(trials.condition == condition) & trials.observed[:, unit], :, unit] for condition in range(len(own))]
            repeated = [group for group in groups if len(group) > 1]
            recorded.append(sum(len(group) * group.var(0, ddof=1).sum() for group in repeated) / sum(group.sum() for group in repeated))
        network = own.var(1, ddof=1).sum((0, 1))[active] / own.mean(1).sum((0, 1))[active]
        ratios.append(float(np.median(network) / np.median(recorded)))
    return ratios


def measure(trials: Trials, network: Path, fold: int) -> dict[str, float]:
    """Odd trials are independent of even ones, so the noise of the simulation cancels in the product of their errors."""
    wanted, model = targets(trials, network), simulated(trials, network)
    odd, even = model[:, ::2].mean(1), model[:, 1::2].mean(1)
    coarse = trials.rebinning(SCORE_BIN_MS)
    loss = ((coarse @ (odd - wanted)) * (coarse @ (even - wanted))).mean() / (coarse @ wanted).var(1).mean()
    bins = round(RUNAWAY_WINDOW_MS / trials.bin_ms)
    limits = np.maximum(RUNAWAY_SPIKES, 2 * in_windows(trials.counts, bins).max((0, 1)))
    fine = trials.bin_ms < FINE_BIN_MS + ROUNDING
    return {
        "targets": trials.score(wanted, wanted, fold), "loss": float(100 * loss),
        "fine_targets": trials.score(wanted, wanted, fold, FINE_BIN_MS) if fine else math.nan,
        "fine_network": trials.score(odd, even, fold, FINE_BIN_MS) if fine else math.nan,
        "runaways": float((in_windows(model, bins) > limits).any((2, 3)).sum()),
        "worst_fano": max(fano_ratios(trials, model), key=lambda ratio: abs(math.log(ratio)))}
