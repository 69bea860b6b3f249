"""Writes spikes and trials of Poisson units with responses to a cue. Each unit of the second half has inputs from eight of the first."""

import argparse
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

TRIALS = 300
TRIAL_PERIOD_S = 2.0
CUE_S = 0.5
STEP_S = 0.005
TIMES_S = np.arange(-0.3, 1.2 - STEP_S / 2, STEP_S)
INPUTS = 8
TAU_S = 0.05
HZ_PER_SPIKE = 2.0


def responses_hz(random: np.random.Generator, units: int) -> NDArray[np.float64]:
    """A baseline and a bump whose height depends on the condition: [step, condition, unit]."""
    bump = np.exp(-((TIMES_S[:, None] - random.uniform(0.05, 1, units)) / random.uniform(0.08, 0.3, units)) ** 2 / 2)
    rates: NDArray[np.float64] = random.uniform(3, 10, units) + bump[:, None, :] * random.exponential(10, (2, units))
    return rates


def write(folder: Path, units: int) -> None:
    random = np.random.default_rng(1)
    senders = units // 2
    sources = random.integers(senders, size=(INPUTS, units - senders))
    conditions = np.arange(TRIALS) % 2
    fluctuations = np.zeros((TRIALS, senders))
    times, clusters = [], []
    for time, of_conditions in zip(TIMES_S, responses_hz(random, units)):
        expected = of_conditions[conditions] * STEP_S
        for source in sources:
            expected[:, senders:] += HZ_PER_SPIKE * STEP_S * fluctuations[:, source]
        spikes = random.random(expected.shape) < expected
        fluctuations = fluctuations * np.exp(-STEP_S / TAU_S) + (spikes - expected)[:, :senders]
        trial, unit = np.nonzero(spikes)
        times.append(TRIAL_PERIOD_S * trial + CUE_S + time + random.uniform(0, STEP_S, len(trial)))
        clusters.append(unit)
    order = np.argsort(np.concatenate(times))
    np.savez(folder / "spikes.npz", spike_times=np.concatenate(times)[order], spike_clusters=np.concatenate(clusters)[order])
    rows = [f"{cue - 0.3},{cue + 1.2},{cue},{side}\n" for cue, side in zip(TRIAL_PERIOD_S * np.arange(TRIALS) + CUE_S, conditions)]
    (folder / "trials.csv").write_text("start_time,stop_time,cue,side\n" + "".join(rows))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for spikes.npz and trials.csv")
    parser.add_argument("units", type=int)
    options = parser.parse_args()
    write(options.folder, options.units)
