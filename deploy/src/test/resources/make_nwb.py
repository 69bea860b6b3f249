"""Writes a small session.nwb with all that the manual expects of the recording of its reader: python3 make_nwb.py"""
import h5py
import numpy as np
from numpy.typing import NDArray

UNITS, TRIALS = 16, 120
TRIAL_S, CUE_S = 3.0, 0.6
AREAS = np.repeat(["ALM", "M1"], UNITS // 2)
TYPES = np.tile(["exc", "exc", "exc", "inh"], UNITS // 4)
SIDES = np.tile(["left", "right"], TRIALS // 2)
DELAYS_S = np.tile([1.2, 1.2, 1.5, 1.5], TRIALS // 4)
LIGHTS = np.repeat(["none", "ALM", "none", "M1", "none"], TRIALS // 5)


def spikes(unit: int, random: np.random.Generator) -> NDArray[np.float64]:
    """Spike times (s) of a unit that responds to the cue and to the go cue. Light drives the inhibitory units of an area."""
    time = np.arange(0, TRIAL_S, 0.001) - CUE_S
    to_cue, to_go, latency = random.uniform(0, 30, 2), random.uniform(0, 30), random.uniform(0.1, 0.5)
    trials = []
    for trial in range(TRIALS):
        rate = 8 + to_cue[int(SIDES[trial] == "left")] * np.exp(-(((time - latency) / 0.15) ** 2))
        rate += to_go * np.exp(-(((time - DELAYS_S[trial] - 0.2) / 0.1) ** 2))
        if LIGHTS[trial] == AREAS[unit]:
            rate[(time > 0.5) & (time < 0.9)] *= 4 if TYPES[unit] == "inh" else 0.3
        trials.append(trial * TRIAL_S + CUE_S + time[random.random(len(time)) < rate * 0.001])
    return np.concatenate(trials)


def main() -> None:
    random = np.random.default_rng(1)
    units = [spikes(unit, random) for unit in range(UNITS)]
    starts = TRIAL_S * np.arange(TRIALS)
    tables = {
        "units": {
            "id": np.arange(UNITS), "area": AREAS, "type": TYPES,
            "spike_times": np.concatenate(units), "spike_times_index": np.cumsum([len(times) for times in units]),
        },
        "intervals/trials": {
            "id": np.arange(TRIALS), "start_time": starts, "stop_time": starts + TRIAL_S, "cue": starts + CUE_S,
            "go": starts + CUE_S + DELAYS_S, "delay": DELAYS_S, "side": SIDES, "stim": LIGHTS,
        },
    }
    with h5py.File("session.nwb", "w") as file:
        file.attrs.update(neurodata_type="NWBFile", nwb_version="2.7.0")
        for path, columns in tables.items():
            for name, values in columns.items():
                file[f"{path}/{name}"] = values.astype(h5py.string_dtype()) if values.dtype.kind == "U" else values


if __name__ == "__main__":
    main()
