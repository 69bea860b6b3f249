"""The baseline: a coupled Poisson GLM. Its offset is the PSTH, and its regressors are the fluctuations of all spike traces."""

import numpy as np

from laboratory import BIN_MS, Recording
from network import PERTURBED_MS, WINDOW_MS, Array

DECAYS = np.exp(-BIN_MS / np.array([[20], [100]], np.float32))
SMOOTHING_MS = 30
PENALTIES = (0.003, 0.01, 0.03, 0.1, 0.3)
ITERATIONS = 10
STEP_SIZE = 0.6
MAX_LOG_GAIN = 4


def spike_traces(counts: Array) -> Array:
    """Of the earlier bins, [trial, bin, time constant x unit]."""
    traces = np.zeros((*counts.shape[:2], len(DECAYS), counts.shape[2]), np.float32)
    for step in range(1, counts.shape[1]):
        traces[:, step] = DECAYS * traces[:, step - 1] + (1 - DECAYS) * counts[:, step - 1, None]
    return traces.reshape(*counts.shape[:2], -1)


def ridge_penalty(x: Array, residuals: Array) -> float:
    """The penalty with which linear regression on four fifths of the bins best predicts the others."""
    fitted, validated = slice(len(x) // 5, None), slice(len(x) // 5)
    (gram, products), (other_gram, other_products) = (
        (x[part].T @ x[part] / len(x[part]), x[part].T @ residuals[part] / len(x[part])) for part in (fitted, validated))

    def loss(penalty: float) -> float:
        weights = np.linalg.solve(gram + penalty * np.eye(len(gram)), products)
        return float((weights * (other_gram @ weights - 2 * other_products)).sum())

    return min(PENALTIES, key=loss)


class PoissonGlm:
    def __init__(self, recording: Recording) -> None:
        counts, task = recording.counts, (recording.sides > 0).astype(int)
        mean = np.array([counts[task == each].mean(axis=0) for each in (0, 1)])
        ms = np.arange(counts.shape[1]) * BIN_MS
        kernel = np.exp(-0.5 * ((ms[:, None] - ms) / SMOOTHING_MS) ** 2)
        self.psth = ((kernel / kernel.sum(axis=1, keepdims=True)) @ mean + 1e-4).astype(np.float32)
        y, offset, residuals = (values.reshape(-1, counts.shape[2]) for values in (counts, self.psth[task], counts - mean[task]))
        x = spike_traces(counts - mean[task]).reshape(len(y), -1)
        scale = x.std(axis=0) + 1e-6
        x /= scale
        penalty = ridge_penalty(x, residuals)
        # Newton's method, with the curvature that the likelihood has at the mean rates.
        inverse = np.linalg.inv(x.T @ x / len(x) + penalty * np.eye(x.shape[1])).astype(np.float32)
        rates = y.mean(axis=0) + 1e-4
        weights = np.zeros((x.shape[1], y.shape[1]), np.float32)
        for _ in range(ITERATIONS):
            expected = offset * np.exp(np.minimum(x @ weights, MAX_LOG_GAIN))
            expected *= rates / expected.mean(axis=0)
            weights += STEP_SIZE * inverse @ (x.T @ (y - expected) / len(x) / rates - penalty * weights)
        self.weights = weights / scale[:, None]

    def effect(self, units: Array, drive_hz: "float | None") -> Array:
        """The mean change of each rate if some units are silenced, or get an input that alone would add this rate, Hz."""
        first, last = (int((ms - WINDOW_MS[0]) / BIN_MS) for ms in PERTURBED_MS)
        traces = np.zeros((len(self.psth), len(DECAYS), self.psth.shape[2]))
        changes = []
        for step in range(first, last):
            undisturbed = self.psth[:, step]
            driven = undisturbed * ~units if drive_hz is None else undisturbed + units * drive_hz * BIN_MS / 1000
            gain = np.exp(np.minimum(traces.reshape(len(traces), -1) @ self.weights, MAX_LOG_GAIN))
            changes.append(np.minimum(driven * gain, 2) - undisturbed)
            traces = DECAYS * traces + (1 - DECAYS) * changes[-1][:, None]
        return np.asarray(np.mean(changes, axis=(0, 1)) * 1000 / BIN_MS)
