"""Fits real recordings with the defaults, and compares the networks with simple models and with the committed table.

Needs NumPy and h5py. Results stay in the folder, so that the same call continues; take a new folder for each version of Entrain.
docs/explanation/real-recordings.md describes the data, and docs/development/evaluation.md the columns.
"""

import argparse
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import results
from catalog import FOLDS, PULSES, QUICK, RECORDINGS, TILED
from fits import CommandError, Fit

ROOT = Path(__file__).resolve().parents[2]
COMMITTED = {"tiled": Path(__file__).with_name("results.csv"), "pulses": Path(__file__).with_name("pulses.csv")}
FIGURE = ROOT / "docs/figures/real-recordings.png"


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", type=Path, help="has the folders neuropixels, real, kinds and light; it is only read")
    parser.add_argument("folder", type=Path, help="for converted recordings, networks and the table")
    which = parser.add_mutually_exclusive_group()
    which.add_argument("--only", nargs="+", choices=RECORDINGS, metavar="NAME", help="default: all recordings of the committed table")
    which.add_argument("--quick", dest="only", action="store_const", const=QUICK, help="a subset that takes a few minutes")
    which.add_argument("--update", action="store_true", help="replaces the committed table and the figure; needs Matplotlib")
    parser.add_argument("--inputs", choices=COMMITTED, default="tiled", help="each kind has its own table (default: %(default)s)")
    parser.add_argument("--fold", type=int, choices=range(1, FOLDS + 1), help="the held-out fold (default: each case has its own)")
    parser.add_argument("--seed", type=int, help="default: each case has its own")
    parser.add_argument("--no-variability", dest="variability", action="store_false", help="fits without trial currents")
    parser.add_argument(
        "--design", nargs="+", default=[], metavar="NAME=VALUE",
        help="an ablation, such as calibration=false or max_loop_gain=0.8; CommonSettings and each FitMethod list the names")
    parser.add_argument("--against", type=Path, help="the table to compare with (default: the committed one)")
    parser.add_argument("--entrain", type=Path, default=ROOT / "entrain", help="the command (default: that of this checkout)")
    parser.add_argument("--processes", type=int, default=1, help="fits at a time, each on one thread (default: %(default)s)")
    options = parser.parse_args()
    options.only = options.only or list(PULSES if options.inputs == "pulses" else TILED)
    options.against = options.against or COMMITTED[options.inputs]
    needed = {options.data / RECORDINGS[name].file for name in options.only} | {options.against, options.entrain}
    if missing := sorted(str(file) for file in needed if not file.is_file()):
        parser.error(f"these files are missing: {', '.join(missing)}")
    if options.processes < 1:
        parser.error(f"--processes {options.processes}: must be at least 1")
    if wrong := [setting for setting in options.design if not re.fullmatch(r"\w+=[\w.+-]+", setting)]:
        parser.error(f"--design {wrong[0]}: must be NAME=VALUE")
    if options.update and (options.design or not options.variability or options.fold or options.seed is not None):
        parser.error("--update: the committed table is that of the defaults; leave out --design, --no-variability, --fold and --seed")
    return options


def main() -> int:
    options = parse()
    entrain, data, folder = (path.resolve() for path in (options.entrain, options.data, options.folder))
    subprocess.run([entrain, "--version"], check=True)  # builds a checkout before its time would count
    folder.mkdir(parents=True, exist_ok=True)
    earlier = results.read(options.against)
    table: results.Table = {}
    print(results.aligned("recording", results.SHOWN[options.inputs]), flush=True)
    pool = ThreadPoolExecutor(options.processes)
    design = ",".join(sorted(options.design))
    fits = {
        each.name: Fit(
            each, options.fold or each.fold, each.seed if options.seed is None else options.seed, entrain, data, folder,
            options.variability, design, options.inputs)
        for each in map(RECORDINGS.__getitem__, options.only)}
    try:
        for name, row in [(name, pool.submit(results.measure, fit)) for name, fit in fits.items()]:
            try:
                table[name] = row.result()
                print(results.line(name, table[name], earlier, options.inputs), flush=True)
            except CommandError as error:
                print(error, file=sys.stderr)
    finally:
        pool.shutdown(cancel_futures=True)
    chosen = [f"{name}{value}" for name in ("fold", "seed") if (value := getattr(options, name)) is not None]
    path = folder / ("-".join(["results", *chosen, *fits[options.only[0]].variant]) + ".csv")
    results.write(table, path)
    print(*results.summary(table, earlier), f"table: {path}", sep="\n")
    if len(table) < len(fits):
        return 1
    if options.update:
        results.write(table, COMMITTED[options.inputs])
    if options.update and options.inputs == "tiled":
        results.draw(table, FIGURE)
    return 0


if __name__ == "__main__":
    sys.exit(main())
