"""Fits a recording in which light drives PV interneurons, and compares the effects of the light with the committed table.

Needs NumPy. Results stay in the folder, so that the same call continues. docs/explanation/validation.md describes the data.
"""

import argparse
import csv
import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from catalog import Recording
from fits import Fit

COMMITTED = Path(__file__).with_name("light.csv")
OPTIONS = """--window 0s:1s --keep-trials "light == 'none' || light == 'cosine'" --stimulations light/pv-stimulations.csv"""
LIGHTS = ("weak", "medium", "strong")
AREAS = ("VISal", "VISam", "VISl", "VISp", "VISrl")
SCORES = ("recorded_hz", "recorded_error_hz", "network_hz", "common_factor_hz", "explained", "common_factor_explained")

# Each case has its units, the lights that it learns, and its inputs.
CASES = {"-".join(case): case for case in [
    *(("all", learned, "tiled") for learned in ("none", *LIGHTS, "weak+strong")), ("all", "medium", "pulses"),
    *((area, "medium", "tiled") for area in AREAS)]}


def measure(name: str, options: argparse.Namespace) -> list[dict[str, str]]:
    units, learned, inputs = CASES[name]
    selection = "" if units == "all" else f""" --keep-units "area == '{units}'" """
    predicted = ",".join(light for light in LIGHTS if light not in learned.split("+"))
    recording = Recording(f"pv-{name}", "light/pv.npz", OPTIONS + selection, fit_options=("--predict", predicted))
    entrain, data, folder = (path.resolve() for path in (options.entrain, options.data, options.folder))
    fit = Fit(recording, recording.fold, recording.seed, entrain, data, folder, True, ",".join(options.design), inputs)
    return [
        {"case": name, "light": score["stimulation"]} | {key: "" if score[key] is None else f"{score[key]:.2f}" for key in SCORES}
        for score in fit.run()["result"]["stimulations"]]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", type=Path, help="has the folder light; it is only read")
    parser.add_argument("folder", type=Path, help="for converted recordings, networks and the table")
    parser.add_argument("--only", nargs="+", choices=CASES, default=list(CASES), metavar="NAME", help="of: " + ", ".join(CASES))
    parser.add_argument("--design", nargs="+", default=[], metavar="NAME=VALUE", help="an ablation, such as stimulation_weights=false")
    parser.add_argument("--update", action="store_true", help="replaces the committed table")
    parser.add_argument("--entrain", type=Path, default=COMMITTED.resolve().parents[2] / "entrain", help="default: that of this checkout")
    parser.add_argument("--processes", type=int, default=1, help="fits at a time, each on one thread (default: %(default)s)")
    options = parser.parse_args()
    if options.update and (options.design or options.only != list(CASES)):
        parser.error("--update: the committed table has all cases with the defaults; leave out --only and --design")
    earlier = {(row["case"], row["light"]): row["explained"] for row in csv.DictReader(COMMITTED.read_text().splitlines())}
    options.folder.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor(options.processes) as pool, (options.folder / COMMITTED.name).open("w", newline="") as file:
        table = csv.DictWriter(file, ["case", "light", *SCORES], lineterminator="\n")
        table.writeheader()
        for rows in pool.map(lambda name: measure(name, options), options.only):
            table.writerows(rows)
            for row in rows:
                print(
                    "{case:22} {light:7} {network_hz:>6} of {recorded_hz:>6} Hz, R² {explained:>5}".format_map(row),
                    f"(committed {earlier.get((row['case'], row['light']), '-')}, common factor {row['common_factor_explained'] or '-'})",
                    flush=True)
    if options.update:
        shutil.copyfile(options.folder / COMMITTED.name, COMMITTED)


if __name__ == "__main__":
    main()
