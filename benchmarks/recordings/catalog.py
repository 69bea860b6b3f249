"""The recordings of the benchmark, and how each is converted. The manual credits their authors, in docs/explanation/real-recordings.md."""

import zlib
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Optional

import numpy as np
from numpy.typing import NDArray

Arrays = dict[str, NDArray[Any]]

FOLDS = 5
NEUROPIXELS = "--source-bin 10ms --bin 10ms --keep-silence --by"
NEUROPIXELS_BIN_S = 0.01
SESSIONS = {
    "cori-2016-12": (14, 17, 18), "forssmann-2017-11": (1, 2, 4, 5), "hench-2017-06": (15, 16, 17, 18),
    "lederberg-2017-12": (5, 6, 7, 8, 9, 10, 11)}
A1 = (
    "--dataset spk --source-bin 5ms --axes unit,time --values counts --trials kinds/a1-trials.csv --align sound_onset "
    "--window=-50ms:250ms --by sound")


@dataclass(frozen=True)
class Recording:
    """The file, and files among the options of `entrain convert`, are relative to the folder of the data."""

    name: str
    file: str
    options: str
    selection: Optional[Callable[[Arrays], Arrays]] = None
    fit_options: tuple[str, ...] = ()

    @property
    def seed(self) -> int:
        """Each case has a seed and a fold of its own, so that no lucky draw is shared. They follow from the name: nobody chooses them."""
        return zlib.crc32(self.name.encode()) % 10_000

    @property
    def fold(self) -> int:
        return self.seed % FOLDS + 1

    def source(self, data: Path, folder: Path) -> Path:
        """The file to be converted. A selection of units is written into the folder."""
        if self.selection is None:
            return data / self.file
        np.savez(folder / "selection.npz", **self.selection(dict(np.load(data / self.file))))
        return folder / "selection.npz"


def fires_above(session: Arrays, rate_hz: float) -> NDArray[np.bool_]:
    return np.asarray(session["counts"].mean((0, 1)) > rate_hz * NEUROPIXELS_BIN_S)


def with_units(session: Arrays, units: NDArray[Any]) -> Arrays:
    return session | {"counts": session["counts"][:, :, units], "unit_area": session["unit_area"][units]}


def evenly_spaced(session: Arrays) -> Arrays:
    active = np.flatnonzero(fires_above(session, 1))
    return with_units(session, active[np.linspace(0, len(active) - 1, 300).astype(int)])


def visual_and_midbrain(session: Arrays) -> Arrays:
    units = np.isin(session["unit_area"], ["VISp", "VISl", "VISrl", "SCsg", "SCm", "MRN"]) & fires_above(session, 2)
    return with_units(session, units) | {"trial_contrast": np.where(session["trial_contrast_right"] >= 0.5, "high", "low")}


RECORDINGS = {each.name: each for each in [
    Recording("hench-six-areas", "neuropixels/hench-2017-06-17.npz", f"{NEUROPIXELS} contrast", visual_and_midbrain),
    Recording("hench-300-units", "neuropixels/hench-2017-06-17.npz", f"{NEUROPIXELS} contrast_right", evenly_spaced),
    Recording("a1", "kinds/a1.mat", A1),
    Recording("a1-5ms", "kinds/a1.mat", f"{A1} --bin 5ms"),
    Recording("reach", "real/reach.npz", "--by condition"),
    Recording("pinene", "real/pinene.npz", "--window 0s:0.5s"),
    Recording("ofc", "real/ofc.npz", "--align odor_out --window=-0.5s:1.5s --by choice"),
    Recording("m1", "real/m1.npz", "--source-bin 50ms --trials real/m1-trials.csv --align move --window=-0.5s:1s --by direction"),
    Recording("track", "real/track.npz", "--trials real/track-trials.csv --by direction --window 0s:5s"),
    Recording(
        "pfc", "real/pfc-event.npz", "--source-bin 50ms --values rates --drop-gaps --by condition --align target --window=-0.5s:1.2s"),
    Recording("it", "kinds/it.npz", "--drop-gaps --by object --align image_onset --window=-0.5s:0.5s"),
    Recording("locust", "kinds/locust.npz", "--drop-gaps --by odour"),
    Recording("locust-6s", "kinds/locust.npz", "--drop-gaps --by odour --align odour_onset --window=-1s:5s"),
    Recording(
        "alm-delay", "light/alm-delay.mat",
        "--dataset record_correct --trials light/alm-delay-trials.csv --align go_time --window=-3s:1.5s --by lick"),
    Recording(
        "human", "light/human.nwb",
        "--trials light/human.nwb:/intervals/encoding_table --align boundary1_time --window=-0.5s:1s --by stimCategory"),
    *(Recording(f"{month}-{day:02}", f"neuropixels/{month}-{day:02}.npz", f"{NEUROPIXELS} contrast_right")
      for month, days in SESSIONS.items() for day in days)]}

QUICK = ("hench-six-areas", "hench-300-units", "a1", "reach", "pinene", "ofc", "m1", "cori-2016-12-17")

# The whole trials of "locust" are too long for pulses.
TILED = tuple(name for name in RECORDINGS if name != "locust-6s")

# The cases for networks with pulses: those with which their method was developed, the other small ones, and one session of each mouse.
DEVELOPED_WITH = ("reach", "pfc", "m1", "hench-300-units", "ofc", "track", "cori-2016-12-17", "a1", "locust-6s")
PULSES = (
    *DEVELOPED_WITH, "hench-six-areas", "pinene", "it", "alm-delay", "human",
    *(f"{month}-{days[0]:02}" for month, days in SESSIONS.items()))
