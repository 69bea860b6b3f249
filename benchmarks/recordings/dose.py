"""Makes trials from the responses of single units to several levels of light, which Sanzeni et al. (2020) have recorded.

Their data are mean rates. The spikes are drawn from these as independent Poisson counts, so they have no correlations and no time course.
"""

import numpy as np

from catalog import FOLDS, Arrays

EXPERIMENTS = ("V1", "S1", "M1M2", "PVReacher", "PVChronos")
LEVELS = (0.5, 1.0, 2.0, 4.0)
CONTROL_TRIALS, TRIALS_PER_LEVEL = 120, 40
BIN_S, BINS = 0.01, 100
FIRST_LIT_BIN, END_LIT_BIN = 30, 80
RATE_FLOOR_HZ = 0.1
STIMULATIONS = [
    {"name": f"level{level:g}", "trials": f"level == {level}", "units": "type == 'inh'", "from": f"{FIRST_LIT_BIN * BIN_S:g}s",
     "to": f"{END_LIT_BIN * BIN_S:g}s", "direction": "excite", "intensity": f"{level:g}"} for level in LEVELS]


def poisson_trials(source: Arrays) -> Arrays:
    """Trials without light, and with each level. The source has interpolated its rates, so a few are below 0."""
    levels = np.repeat([0, *LEVELS], [CONTROL_TRIALS, *[TRIALS_PER_LEVEL] * len(LEVELS)])
    rates_hz = np.maximum(source["rates"], 0)
    trials_hz = np.empty((len(levels), BINS, len(rates_hz)))
    for trial, level in enumerate(levels):
        trials_hz[trial] = rates_hz[:, 0]
        trials_hz[trial, FIRST_LIT_BIN:END_LIT_BIN] = rates_hz[:, np.abs(source["powers"] - level).argmin()]
    return {
        "counts": np.random.default_rng(1).poisson(trials_hz * BIN_S).astype(np.uint8), "time": BIN_S * np.arange(BINS),
        "trial_level": levels, "unit_type": np.where(source["isInhibitory"] == 1, "inh", "exc")}


def unit_factor_scores(trials: Arrays, fold: int) -> list[float]:
    """The R² at each level of a rule without a network: each unit's own factor at the first level, at most 1, raised to the relative dose.

    As in the score of a network, the trials of the first level and those without light are split by the fold, which counts from 1.
    """
    levels = trials["trial_level"]
    rates_hz = trials["counts"][:, FIRST_LIT_BIN:END_LIT_BIN, trials["unit_type"] == "exc"].mean(axis=1) / BIN_S
    held_out = np.arange(len(levels)) % FOLDS == fold - 1
    control_hz, learned_hz = (rates_hz[(levels == level) & ~held_out].mean(axis=0) for level in (0, LEVELS[0]))
    factors = np.minimum(1, (learned_hz + RATE_FLOOR_HZ) / (control_hz + RATE_FLOOR_HZ))
    scores = []
    for level in LEVELS:
        scored = (levels == level) & (held_out | (level != LEVELS[0]))
        recorded_hz = rates_hz[scored].mean(axis=0) - rates_hz[(levels == 0) & held_out].mean(axis=0)
        predicted_hz = control_hz * (factors ** (level / LEVELS[0]) - 1)
        scores.append(float(1 - np.sum((predicted_hz - recorded_hz) ** 2) / np.sum(recorded_hz**2)))
    return scores
