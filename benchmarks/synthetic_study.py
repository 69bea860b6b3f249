"""Writes the sessions of a synthetic study, each in a file with its spikes, trials and areas.

Units fire Poisson spikes. Their mean rates are log-normal, and each has a bump and a ramp whose heights depend on the condition.
"""

import argparse
from pathlib import Path

import numpy as np

TRIAL_S = 3.0
PERIOD_S = 4.0
STEP_S = 0.02
MEDIAN_HZ = 2.0
LOG_SD = 1.0
MAX_HZ = 110.0
AREAS = ("ALM", "M1", "striatum", "thalamus")


def write_session(file: Path, random: np.random.Generator, units: int, trials: int) -> None:
    """Each trial begins half a second after its period, and the conditions alternate."""
    margin_s = (PERIOD_S - TRIAL_S) / 2
    times_s = np.arange(0, PERIOD_S, STEP_S)[:, None] - margin_s
    bump = np.exp(-((times_s - random.uniform(0, TRIAL_S, units)) / random.uniform(0.1, 0.4, units)) ** 2 / 2)
    ramp = np.clip(times_s / TRIAL_S, 0, 1)
    gain = 1 + bump * random.exponential(1.5, (2, 1, units)) + ramp * random.uniform(-0.8, 1.5, (2, 1, units))
    rates_hz = MAX_HZ * np.tanh(random.lognormal(np.log(MEDIAN_HZ), LOG_SD, units) * gain / MAX_HZ)
    counts = random.poisson(rates_hz * STEP_S * (trials // 2))
    side, step, unit = (np.repeat(index, counts[counts > 0]) for index in np.nonzero(counts))
    trial = 2 * random.integers(trials // 2, size=len(unit)) + side
    spikes_s = PERIOD_S * trial + STEP_S * (step + random.random(len(unit)))
    order = np.argsort(spikes_s)
    starts_s = PERIOD_S * np.arange(trials // 2 * 2) + margin_s
    np.savez(
        file, spike_times=spikes_s[order], spike_clusters=unit[order].astype(np.int32), unit_id=np.arange(units),
        unit_area=np.sort(random.choice(random.choice(AREAS, 2, replace=False), units)), trial_start_time=starts_s,
        trial_stop_time=starts_s + TRIAL_S, trial_side=np.resize(["left", "right"], len(starts_s)))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for session-001.npz and so on")
    parser.add_argument("--sessions", type=int, default=100, help="default: %(default)s")
    parser.add_argument("--units", type=int, default=660, help="of each session; default: %(default)s")
    parser.add_argument("--trials", type=int, default=100, help="of each session; default: %(default)s")
    parser.add_argument("--seed", type=int, default=1, help="default: %(default)s")
    options = parser.parse_args()
    options.folder.mkdir(parents=True, exist_ok=True)
    for number in range(1, options.sessions + 1):
        generator = np.random.default_rng([options.seed, number])
        write_session(options.folder / f"session-{number:03}.npz", generator, options.units, options.trials)
