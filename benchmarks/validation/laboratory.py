"""Records a teacher as a laboratory would, and measures the true effects of perturbations."""

from dataclasses import dataclass
from pathlib import Path
from typing import Optional

import h5py
import numpy as np

from network import WINDOW_MS, Array, Network, Perturbation

AREAS = "ABC"
TRIALS = 300
LIGHT_TRIALS = 40
TRUTH_TRIALS = 60
TRIAL_PERIOD_S = 3.0
BIN_MS = 10.0


@dataclass(frozen=True)
class Recording:
    """counts: [trial, bin, unit] of the trials without a perturbation; sides: 1 or -1 for each of them."""

    counts: Array
    sides: Array


def count(network: Network, spikes: tuple[Array, Array], edges_ms: Array) -> Array:
    """The spikes of a trial, [bin, unit]."""
    return np.histogram2d(*spikes, bins=[edges_ms, np.arange(len(network.recorded) + 1)])[0].astype(np.float32)


def record(network: Network, folder: Path, lights: dict[str, Perturbation]) -> Recording:
    """Writes session.h5 and stimulations.csv for 'entrain convert'. The last trials have the lights."""
    random = np.random.default_rng(network.seed)
    dark = network.trials or TRIALS
    names = ["off"] * dark + [name for name in lights for _ in range(LIGHT_TRIALS)]
    sides = np.concatenate([random.permutation(np.resize([1, -1], trials)) for trials in [dark] + [LIGHT_TRIALS] * len(lights)])
    trials = [network.trial(number, side, WINDOW_MS[1], lights.get(names[number])) for number, side in enumerate(sides)]
    with (folder / "stimulations.csv").open("w") as table:
        print("name,trials,units,from,to", file=table)
        for name, light in lights.items():
            ids = ",".join(map(str, np.flatnonzero(np.isin(network.recorded, light.neurons))))
            print(name, f"light == '{name}'", f'"{ids}"', *(f"{ms}ms" for ms in light.period_ms), sep=",", file=table)
    cues = TRIAL_PERIOD_S * (1 + np.arange(len(trials)))
    texts = {
        "units/area": np.array(list(AREAS))[network.area[network.recorded]],
        "units/type": np.where(network.is_excitatory[network.recorded], "exc", "inh"),
        "trials/side": np.where(sides > 0, "left", "right"), "trials/light": np.array(names),
    }
    with h5py.File(folder / "session.h5", "w") as session:
        session["spike_times"] = np.concatenate([cue + times / 1000 for cue, (times, _) in zip(cues, trials)])
        session["spike_clusters"] = np.concatenate([units for _, units in trials])
        session["units/id"] = np.arange(len(network.recorded))
        session["trials/cue"] = cues
        session["trials/start_time"], session["trials/stop_time"] = (cues + edge / 1000 for edge in WINDOW_MS)
        for name, values in texts.items():
            session.create_dataset(name, data=values.tolist(), dtype=h5py.string_dtype())
    edges = np.arange(WINDOW_MS[0], WINDOW_MS[1] + BIN_MS / 2, BIN_MS)
    return Recording(np.array([count(network, trial, edges) for trial in trials[:dark]]), sides[:dark])


def rates(network: Network, period_ms: tuple[float, float], number: int, perturbation: Optional[Perturbation] = None) -> Array:
    """The rate of each recorded neuron in a period of this number of new trials, Hz."""
    trials = (network.trial(10 * TRIALS + trial, (-1) ** trial, period_ms[1], perturbation) for trial in range(number))
    return np.asarray(np.mean([count(network, spikes, np.array(period_ms))[0] for spikes in trials], axis=0) * 1000 / np.ptp(period_ms))


def final_selectivity(network: Network, perturbation: Optional[Perturbation] = None) -> Array:
    """The difference between the two sides in the spike count of each recorded neuron, in the last 200 ms of new trials."""
    edges = np.array([WINDOW_MS[1] - 200, WINDOW_MS[1]])
    return np.asarray(sum(
        (-1) ** trial * count(network, network.trial(10 * TRIALS + trial, (-1) ** trial, WINDOW_MS[1], perturbation), edges)[0]
        for trial in range(TRUTH_TRIALS)))
