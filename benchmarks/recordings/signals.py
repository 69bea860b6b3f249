"""Fits real recordings with the signals of each trial, and prints the bits per spike beside those of the committed table.

Needs NumPy. Results stay in the folder, so that the same call continues. docs/explanation/real-recordings.md describes the data.
"""

import argparse
import csv
import shlex
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
from catalog import NEUROPIXELS, Recording, visual_and_midbrain
from fits import Fit

COMMITTED = Path(__file__).with_name("signals.csv")
BINS = "--bin 50ms --fold-column block"
Find = Callable[[str], Path]


def save(file: Path, columns: dict[str, Any]) -> Path:
    with file.open("w", newline="") as target:
        csv.writer(target).writerows([list(columns), *zip(*columns.values())])
    return file


def table(file: Path) -> dict[str, Any]:
    with file.open(newline="") as source:
        return {name: cells for name, *cells in zip(*csv.reader(source))}


def m1(find: Find, folder: Path) -> list[object]:
    """The conditions are the best grouping for a PSTH. Folds are blocks of ten trials, because the windows overlap."""
    hand, trials = np.load(find("m1-hand.npz")), table(find("real/m1-trials.csv"))
    starts = np.rint(np.array(trials["start_time"], float) / 0.05).astype(int)
    distance = np.hypot(*(hand["position"] - np.median(hand["position"], 0)).T)
    peak = np.hypot(*hand["velocity"].T)[starts[:, None] + np.arange(10, 20)].max(1)
    trials.update(outward=distance[starts + 22] > distance[starts + 8], fast=peak > np.median(peak))
    trials["block"] = np.arange(len(starts)) // 10 % 5 + 1
    options = f"{BINS} --source-bin 50ms --align move --window=-0.5s:1s --by direction,outward,fast --keep-units 'rate > 0.5'"
    signals = [f"--signals={find('m1-hand.npz')}:{name}@50ms" for name in ("velocity", "position")]
    return [find("real/m1.npz"), "--trials", save(folder / "trials.csv", trials), *shlex.split(options), *signals]


def ofc(find: Find, folder: Path) -> list[object]:
    session = dict(np.load(find("real/ofc.npz")))
    np.savez(folder / "session.npz", **session, trial_block=np.arange(len(session["trial_choice"])) % 5 + 1)
    options = f"{BINS} --align odor_out --window=-0.5s:3.5s --by choice --signals water_in --signals water_on --signals water_out"
    return [folder / "session.npz", *options.split()]


def track(find: Find, folder: Path) -> list[object]:
    """The camera's pixels are projected on the track, and smoothed over a quarter of a second."""
    camera, trials = np.load(find("track-position.npz")), table(find("real/track-trials.csv"))
    position = np.convolve(0.8 * camera["x"] + 0.6 * camera["y"], np.ones(15) / 15, "same")
    speed = np.abs(np.gradient(np.convolve(position, np.ones(15) / 15, "same")))
    ticks, first = np.unique(camera["tick"], return_index=True)
    np.savez(folder / "run.npz", time=ticks / 30_000, position=position[first], speed=speed[first])
    trials["block"] = np.arange(len(trials["start_time"])) // 2 % 5 + 1
    options = f"{BINS} --window 0s:5s --by direction --keep-units 'rate > 0.1'"
    signals = [f"--signals={folder / 'run.npz'}:{name}" for name in ("position", "speed")]
    return [find("real/track.npz"), "--trials", save(folder / "trials.csv", trials), *shlex.split(options), *signals]


def contrasts(find: Find, folder: Path) -> list[object]:
    """The conditions already say all that these signals do."""
    session = visual_and_midbrain(dict(np.load(find("neuropixels/hench-2017-06-17.npz"))))
    np.savez(folder / "session.npz", **session)
    both = np.column_stack([session["trial_contrast_left"].ravel(), session["trial_contrast_right"].ravel()])
    np.save(folder / "contrasts.npy", np.repeat(both[:, None], 20, 1))
    options = f"{NEUROPIXELS.replace('--bin 10ms', '--bin 20ms')} contrast_left,contrast_right"
    return [folder / "session.npz", *options.split(), "--signals", folder / "contrasts.npy"]


def clicks(find: Find, folder: Path) -> list[object]:
    """Only the bins during the clicks count, so the later ones are marked as not observed. Nothing tells the choice."""
    study = dict(np.load(find("clicks.npz")))
    counts = np.zeros((len(study["trial_session"]), 20, len(study["unit_session"])))
    during = study["spike_ms"] >= 0
    np.add.at(counts, (study["spike_trial"][during], study["spike_ms"][during] // 50, study["spike_unit"][during]), 1)
    counts[50 * np.arange(1, 21) > study["trial_duration_ms"][:, None]] = np.nan
    files = []
    for session in np.unique(study["trial_session"]):
        trials = np.flatnonzero(study["trial_session"] == session)
        files.append(folder / f"session{session}.npz")
        np.savez(files[-1], counts=counts[trials][:, :, study["unit_session"] == session], trial_trial=trials)
    heard = {"trial": study["click_trial"], "time_ms": study["click_ms"], "side": np.where(study["click_right"], "right", "left")}
    options = "--source-bin 50ms --bin 50ms --values counts --axes trial,time,unit --window 0s:0.7s --keep-silence"
    return [*files, *options.split(), "--signals", save(folder / "clicks.csv", heard)]


CASES = {
    "m1": (m1, "tiled"), "ofc": (ofc, "tiled"), "track": (track, "tiled"), "contrasts": (contrasts, "tiled"), "m1-pulses": (m1, "pulses"),
    "clicks-pulses": (clicks, "pulses")}


def measure(name: str, options: argparse.Namespace) -> dict[str, str]:
    def find(file: str) -> Path:
        for data in options.data:
            if (data / file).is_file():
                return Path(data / file).resolve()
        raise SystemExit(f"{file}: is in none of the folders of --data")

    prepare, inputs = CASES[name]
    folder = options.folder.resolve()
    fit = Fit(Recording(name, "", ""), options.fold, 1, options.entrain.resolve(), folder, folder, True, "", inputs)
    if not fit.converted.exists():
        fit.converted.parent.mkdir(parents=True, exist_ok=True)
        words = prepare(find, fit.converted.parent)
        first_option = next(index for index, word in enumerate(words) if str(word).startswith("--"))
        fit.command("convert", *words[:first_option], fit.converted, *words[first_option:])
    done = fit.run()
    score = done["result"]["signals"]
    bits = {column: score.get(column) for column in ("psth", "glm", "network", "without_recurrence")}
    bits.update(gain_error=score["glm_gain"]["error"], network_error=score["network_minus_glm"]["error"])
    cells = {column: "" if value is None else f"{value:.4f}" for column, value in bits.items()}
    return {"recording": name, **cells, "cpu_seconds": f"{done['cpu_seconds']:.0f}"}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for converted recordings and networks")
    parser.add_argument("--data", type=Path, nargs="+", required=True, help="folders with the recordings and their signals")
    which = parser.add_mutually_exclusive_group()
    which.add_argument("--only", nargs="+", choices=CASES, default=list(CASES))
    which.add_argument("--update", action="store_true", help="replaces the committed table")
    parser.add_argument("--fold", type=int, default=1, help="the held-out fold; the committed table has the first one")
    parser.add_argument("--entrain", type=Path, default=Path(__file__).resolve().parents[2] / "entrain")
    options = parser.parse_args()
    if options.update and options.fold != 1:
        parser.error("--update: the committed table is that of fold 1")
    subprocess.run([options.entrain, "--version"], check=True)  # builds a checkout before its time would count
    print("committed:", COMMITTED.read_text(), "now:", sep="\n", flush=True)
    rows = []
    for name in options.only:
        rows.append(measure(name, options))
        print(",".join(rows[-1].values()), flush=True)
    if options.update:
        COMMITTED.write_text("".join(",".join(cells) + "\n" for cells in [list(rows[0]), *(list(row.values()) for row in rows)]))


if __name__ == "__main__":
    main()
