"""Simple estimates of the responses, and their held-out scores. They share no code with Entrain, so they check its baselines."""

import itertools
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

import h5py
import numpy as np
from numpy.typing import NDArray

Array = NDArray[np.float64]

SCORE_BIN_MS = 50
SPIKE_BIN_MS = 10.0
ROUNDING = 1e-6


class Psth(NamedTuple):
    """Mean spike counts [condition, bin, unit], and the number of trials behind them [condition, 1, unit]."""

    counts: Array
    trials: Array

    def pooled(self) -> Array:
        return np.asarray((self.counts * self.trials).sum(0) / self.trials.sum(0))


class Trials:
    """Spike counts [trial, bin, unit] of a converted recording. A unit counts only in trials in which it was observed throughout."""

    def __init__(self, converted: Path) -> None:
        with h5py.File(converted) as file:
            self.conditions, rows, units = file["rates"].shape
            self.duration_ms = 1000 * float(file.attrs["bin_s"]) * rows
            sessions = [file[f"sessions/{k + 1}"] for k in range(len(file["sessions"]))] if "sessions" in file else [file]
            self.condition = np.concatenate([session["trials/task"][:] for session in sessions])
            self.fold = np.concatenate([session["trials/fold"][:] for session in sessions]) + 1
            parts = [self.of_session(session, units) for session in sessions]
        self.counts = np.concatenate([counts for counts, _ in parts])
        self.observed = np.concatenate([observed for _, observed in parts])
        self.counts *= self.observed[:, None]
        self.bin_ms = self.duration_ms / self.counts.shape[1]
        self.centres_ms = (np.arange(self.counts.shape[1]) + 0.5) * self.bin_ms

    def of_session(self, session: h5py.Group, units: int) -> tuple[NDArray[np.float32], NDArray[np.bool_]]:
        """The counts of all units in the trials of one session, and whether they were observed."""
        trials = len(session["trials/task"])
        own = session["neuron_index"][:] if "neuron_index" in session else np.arange(units)
        if "spikes" in session:
            trial = np.repeat(np.arange(trials), np.diff(session["trials/offsets"][:]).astype(int))
            bins = (session["spikes/network/timestamps"][:] - session["trials/start"][:][trial]) / SPIKE_BIN_MS + ROUNDING
            counts = np.zeros((trials, round(self.duration_ms / SPIKE_BIN_MS), units), np.float32)
            np.add.at(counts, (trial, bins.astype(int).clip(0, counts.shape[1] - 1), own[session["spikes/network/node_ids"][:]]), 1)
        else:
            rates = session.get("trials/fine_rates", session["trials/rates"])[:]
            counts = np.zeros((trials, rates.shape[1], units), np.float32)
            counts[:, :, own] = np.nan_to_num(rates) * self.duration_ms / rates.shape[1] / 1000
        observed = np.zeros((trials, units), bool)
        partly = "trials/observed_ms" in session
        observed[:, own] = np.diff(session["trials/observed_ms"][:])[:, :, 0] > self.duration_ms - 1 if partly else True
        return counts, observed

    def rebinning(self, bin_ms: float) -> Array:
        """The matrix that sums the counts in wider bins."""
        starts = bin_ms * np.arange(int(self.duration_ms / bin_ms + ROUNDING) + 1)
        return np.diff(((starts[:, None] - self.centres_ms) / self.bin_ms + 0.5).clip(0, 1), axis=0)

    def psth(self, chosen: NDArray[np.bool_]) -> Psth:
        groups = [chosen & (self.condition == condition) for condition in range(self.conditions)]
        trials = np.stack([self.observed[group].sum(0, keepdims=True) for group in groups]).clip(1).astype(float)
        return Psth(np.stack([self.counts[group].sum(0) for group in groups]) / trials, trials)

    def gaussian(self, width_ms: float) -> Array:
        weights = np.exp(-np.square(np.subtract.outer(self.centres_ms, self.centres_ms) / (width_ms + ROUNDING)).clip(0, 100) / 2)
        return np.asarray(weights / weights.sum(1)[:, None])

    def score(self, first: Array, second: Array, fold: int, bin_ms: float = SCORE_BIN_MS) -> float:
        """The noise-corrected R² in per cent, as docs/reference/model.md defines it, of two predictions with independent noise."""
        rebinning = self.rebinning(bin_ms)
        signal = error = 0.0
        for condition, (one, other) in enumerate(zip(rebinning @ first, rebinning @ second)):
            chosen = (self.fold == fold) & (self.condition == condition)
            counts = rebinning @ self.counts[chosen]
            for unit, observed in enumerate(self.observed[chosen].T):
                own = counts[observed, :, unit]
                if len(own) > 1:
                    noise = np.diff(own, axis=0) / np.sqrt(2 * len(own))
                    signal += own.mean(0).var() - noise.var(1).mean()
                    error += ((own.mean(0) - one[:, unit]) * (own.mean(0) - other[:, unit])).mean() - np.square(noise).mean()
        return 100 * (1 - error / signal)


def shrinkage(smoothed: Psth, prior_trials: float) -> Array:
    return np.asarray((smoothed.trials * smoothed.counts + prior_trials * smoothed.pooled()) / (smoothed.trials + prior_trials))


def low_rank(smoothed: Psth, threshold: float) -> Array:
    mean = smoothed.pooled().mean(0)
    poisson_error = np.sqrt((mean + 1e-4) / smoothed.trials)
    matrix = np.concatenate((smoothed.counts - mean) / poisson_error)
    wide = matrix.shape[0] < matrix.shape[1]
    tall = matrix.T if wide else matrix
    powers, vectors = np.linalg.eigh(tall.T @ tall)
    edge = (threshold * np.sqrt(matrix.shape).sum()) ** 2
    above = powers > edge
    kept = tall @ vectors[:, above] * (1 - edge / powers[above]) @ vectors[:, above].T
    return np.asarray((mean + (kept.T if wide else kept).reshape(smoothed.counts.shape) * poisson_error).clip(0))


class Method(NamedTuple):
    estimate: Callable[[Psth, float], Array]
    widths_ms: Sequence[float]
    strengths: Sequence[float]


METHODS = (
    Method(shrinkage, (0, 10, 20, 35, 50, 75, 100, 150), (0,)),
    Method(shrinkage, (10, 20, 35, 50), (0, 10, 25, 60)),
    Method(low_rank, (0, 10, 20, 35), (0.5, 0.75, 1, 1.25, 1.5)))


def best_score(trials: Trials, fold: int) -> float:
    """Each method is tuned within the training trials. The best of them is then picked with hindsight, which no fit can do."""
    training = trials.fold != fold
    inner = [(trials.psth(training & (trials.fold != k)), trials.psth(trials.fold == k)) for k in np.unique(trials.fold[training])]
    rebinning = trials.rebinning(SCORE_BIN_MS)
    kernels = {width: trials.gaussian(width) for width in METHODS[0].widths_ms}

    def estimate(method: Method, psth: Psth, width_ms: float, strength: float) -> Array:
        return method.estimate(Psth(kernels[width_ms] @ psth.counts, psth.trials), strength)

    def tuned(method: Method) -> Array:
        losses = {
            setting: sum(np.square(rebinning @ (estimate(method, one, *setting) - other.counts)).sum() for one, other in inner)
            for setting in itertools.product(method.widths_ms, method.strengths)}
        return estimate(method, trials.psth(training), *min(losses, key=losses.__getitem__))

    return max(trials.score(counts, counts, fold) for counts in map(tuned, METHODS))


def rate_error(trials: Trials, model_hz: Array, fold: int) -> float:
    """The absolute error of the units' mean rates against the training trials, in per cent of their sum. Conditions count equally."""
    recorded_hz = trials.psth(trials.fold != fold).counts.mean((0, 1)) * 1000 / trials.bin_ms
    return float(100 * np.abs(model_hz - recorded_hz).sum() / recorded_hz.sum())
