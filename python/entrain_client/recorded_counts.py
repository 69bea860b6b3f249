"""Reads the single trials of a converted recording."""

from typing import Tuple

import h5py
import numpy as np

from .command import EntrainError
from .spikes import TOLERANCE_S, histogram, whole_bins


def read_counts(group: h5py.Group, duration_s: float, width_s: float) -> np.ndarray:
    """The spike counts of the session in a group of the file, (trials, time, neurons); NaN where a neuron was not observed."""
    bins = whole_bins(duration_s, width_s)
    if "trials/rates" in group:
        counts = _rebinned(group, duration_s, width_s, bins)
    elif "trials/offsets" in group:
        shape: Tuple[int, int, int] = (len(group["trials/start"]), bins, int(group.attrs["neurons"]))
        counts = histogram(*read_spikes(group), shape, width_s)
    else:
        raise EntrainError(f"{group.file.filename}: has only mean rates, and no single trials")
    if "trials/observed_ms" not in group:
        return counts
    observed_s = group["trials/observed_ms"][:][:, None] / 1000
    begin_s = width_s * np.arange(bins)[:, None]
    return np.where((observed_s[..., 0] < begin_s + TOLERANCE_S) & (observed_s[..., 1] > begin_s + width_s - TOLERANCE_S), counts, np.nan)


def read_spikes(group: h5py.Group) -> Tuple[np.ndarray, np.ndarray, np.ndarray]:
    """For each spike of the session in a group: its trial, its time in seconds from the beginning of the window, and its neuron."""
    starts_ms = group["trials/start"][:]
    trial = np.repeat(np.arange(len(starts_ms)), np.diff(group["trials/offsets"][:]))
    return trial, (group["spikes/network/timestamps"][:] - starts_ms[trial]) / 1000, group["spikes/network/node_ids"][:].astype(int)


def _rebinned(group: h5py.Group, duration_s: float, width_s: float, bins: int) -> np.ndarray:
    """The file has rates in single precision, so counts that are nearly whole numbers are rounded."""
    rates_hz = group["trials/fine_rates" if "trials/fine_rates" in group else "trials/rates"]
    trials, rows, neurons = rates_hz.shape
    stored_s = duration_s / rows
    factor = round(width_s / stored_s)
    if abs(factor * stored_s - width_s) > TOLERANCE_S:
        raise EntrainError(f"bin_s = {width_s}: must be a multiple of the {stored_s:g} s in which the activity is stored")
    counts: np.ndarray = stored_s * rates_hz[:, :bins * factor].reshape(trials, bins, factor, neurons).sum(axis=2, dtype=float)
    return np.rint(counts).astype(int) if np.allclose(counts, np.rint(counts), rtol=1e-5, atol=0) else counts
