"""Writes the spikes and trials of a synthetic recording with the statistics of a sorted Neuropixels recording.

Units respond to a cue, and each unit of the second half has inputs from eight of the first. Mean rates are log-normal, so a quarter of the
units are nearly silent. Units drift and share a gain that differs from trial to trial. Some fire bursts, alone or together with their
neighbours, and some were split in two by the spike sorter.
"""

import argparse
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

TRIAL_PERIOD_S = 2.0
CUE_S = 0.5
STEP_S = 0.005
TIMES_S = np.arange(-0.3, 1.2 - STEP_S / 2, STEP_S)

MEDIAN_HZ = 2.0
LOG_SD = 1.6
MAX_HZ = 110.0
# The mean height of a response, relative to the baseline.
MEAN_RESPONSE = 0.6
DRIFT_LOG_SD = 0.5
SHARED_GAIN_LOG_SD = 0.15

INPUTS = 8
TAU_S = 0.05
# The fraction by which an input spike raises a low rate, and the rate above which its effect grows ever less.
SPIKE_EFFECT = 0.4
LINEAR_HZ = 25.0

# In this fraction of the units, a spike is followed by another one in the next step with this probability.
BURSTING_FRACTION = 0.2
BURST_PROBABILITY = 0.5

# In each block of units, the first few are an ensemble: they are nearly silent except for rare common bursts.
ENSEMBLE_BLOCK = 50
ENSEMBLE_SIZE = 8
ENSEMBLE_REST_HZ = 0.03
ENSEMBLE_BURST_HZ = 150.0
ENSEMBLE_BURSTS_PER_S = 0.02
ENSEMBLE_BURST_S = 0.05

# One unit in so many is a part of its predecessor, and gets half of its spikes.
SPLIT_EVERY = 25


def responses_hz(random: np.random.Generator, units: int) -> NDArray[np.float64]:
    """A baseline and a bump whose height depends on the condition: [step, condition, unit]."""
    baseline = random.lognormal(np.log(MEDIAN_HZ), LOG_SD, units)
    baseline[np.arange(units) % ENSEMBLE_BLOCK < ENSEMBLE_SIZE] = ENSEMBLE_REST_HZ
    bump = np.exp(-((TIMES_S[:, None] - random.uniform(0.05, 1, units)) / random.uniform(0.08, 0.3, units)) ** 2 / 2)
    rates = baseline * (1 + bump[:, None, :] * random.exponential(MEAN_RESPONSE, (2, units)))
    saturated: NDArray[np.float64] = MAX_HZ * np.tanh(rates / MAX_HZ)
    return saturated


def gains(random: np.random.Generator, trials: int, units: int) -> NDArray[np.float64]:
    """The factor of each rate, from the drift of the unit and the state of the trial: [trial, unit]."""
    drift = np.outer(np.linspace(-0.5, 0.5, trials), random.normal(0, DRIFT_LOG_SD, units))
    factors: NDArray[np.float64] = np.exp(drift + random.normal(0, SHARED_GAIN_LOG_SD, (trials, 1)))
    return factors


def simulate(random: np.random.Generator, trials: int, units: int) -> tuple[NDArray[np.float64], NDArray[np.int64]]:
    """Returns the time and the unit of each spike."""
    senders = units // 2
    sources = random.integers(senders, size=(INPUTS, units - senders))
    gain = gains(random, trials, units)
    bursting = BURST_PROBABILITY * (random.random(units) < BURSTING_FRACTION)
    members = np.flatnonzero(np.arange(units) % ENSEMBLE_BLOCK < ENSEMBLE_SIZE)
    burst_ends = np.full((trials, units // ENSEMBLE_BLOCK + 1), -np.inf)
    fluctuations = np.zeros((trials, senders))
    spikes = np.zeros((trials, units), dtype=np.int64)
    times, clusters = [], []
    for time, of_conditions in zip(TIMES_S, responses_hz(random, units)):
        mean_hz = of_conditions[np.arange(trials) % 2] * gain
        rates_hz = mean_hz.copy()
        sensitivity = SPIKE_EFFECT * mean_hz[:, senders:] / (1 + mean_hz[:, senders:] / LINEAR_HZ)
        rates_hz[:, senders:] += sensitivity * sum(fluctuations[:, source] for source in sources)
        burst_ends[random.random(burst_ends.shape) < ENSEMBLE_BURSTS_PER_S * STEP_S] = time + ENSEMBLE_BURST_S
        rates_hz[:, members] += ENSEMBLE_BURST_HZ * (burst_ends > time)[:, members // ENSEMBLE_BLOCK]
        spikes = random.poisson(np.maximum(rates_hz, 0) * STEP_S * (1 - bursting)) + (random.random(spikes.shape) < bursting * spikes)
        fluctuations = fluctuations * np.exp(-STEP_S / TAU_S) + (spikes - mean_hz * STEP_S)[:, :senders]
        trial, unit = (np.repeat(index, spikes[spikes > 0]) for index in np.nonzero(spikes))
        times.append(TRIAL_PERIOD_S * trial + CUE_S + time + random.uniform(0, STEP_S, len(trial)))
        clusters.append(unit)
    return np.concatenate(times), np.concatenate(clusters)


def write(folder: Path, units: int, trials: int, seed: int) -> None:
    random = np.random.default_rng(seed)
    times, clusters = simulate(random, trials, units)
    clusters += (clusters % SPLIT_EVERY == SPLIT_EVERY - 2) & (clusters + 1 < units) & (random.random(len(clusters)) < 0.5)
    order = np.argsort(times)
    np.savez(folder / "spikes.npz", spike_times=times[order], spike_clusters=clusters[order])
    rows = [f"{cue - 0.3},{cue + 1.2},{cue},{trial % 2}\n" for trial, cue in enumerate(TRIAL_PERIOD_S * np.arange(trials) + CUE_S)]
    (folder / "trials.csv").write_text("start_time,stop_time,cue,side\n" + "".join(rows))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for spikes.npz and trials.csv")
    parser.add_argument("units", type=int)
    parser.add_argument("--trials", type=int, default=300, help="default: %(default)s")
    parser.add_argument("--seed", type=int, default=1, help="default: %(default)s")
    options = parser.parse_args()
    write(options.folder, options.units, options.trials, options.seed)
