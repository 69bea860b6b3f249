"""Fits recordings in which light excites interneurons, and compares the effects of the light with the committed table.

Needs NumPy. Results stay in the folder, so that the same call continues. docs/explanation/validation.md describes the data.
"""

import argparse
import csv
import shlex
import shutil
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

import numpy as np

import dose
from catalog import Recording
from fits import Fit

COMMITTED = Path(__file__).with_name("light.csv")
PV_OPTIONS = """--window 0s:1s --drop-gaps --keep-trials "light == 'none' || light == 'cosine'" """
PV_LEVELS = {"weak": "1.3", "medium": "1.7", "strong": "2"}
AREAS = ("VISal", "VISam", "VISl", "VISp", "VISrl")
SCORES = ("recorded_hz", "recorded_error_hz", "network_hz", "common_factor_hz", "explained", "common_factor_explained")
COLUMNS = ("case", "light", *SCORES, "spikes", "current", "drive_hz", "drive_verdict", "unit_factor_explained")
DRIVE = 0.2


@dataclass(frozen=True)
class Case:
    """`given`: the fit is told nothing, the cell `types`, or these and the `dose`: the direction and intensity of each light."""

    recording: Recording
    learned: tuple[str, ...]
    inputs: str = "tiled"
    given: str = ""

    @property
    def is_poisson(self) -> bool:
        return self.recording.selection is dose.poisson_trials

    def stimulations(self, data: Path) -> list[dict[str, str]]:
        if self.is_poisson:
            return dose.STIMULATIONS
        rows = list(csv.DictReader((data / "light/pv-stimulations.csv").read_text().splitlines()))
        return [row | {"direction": "excite", "intensity": PV_LEVELS[row["name"]]} for row in rows] if self.given == "dose" else rows


def pv_case(units: str, learned: str, inputs: str = "tiled", given: str = "") -> tuple[str, Case]:
    """Cases that differ only in what is given have the same fold and seed."""
    name = f"{units}-{learned}-{inputs}"
    selection = "" if units == "all" else f"""--keep-units "area == '{units}'" """
    case = Case(Recording(f"pv-{name}", "light/pv.npz", PV_OPTIONS + selection), tuple(learned.split("+")), inputs, given)
    return f"{name}-{given}" if given else name, case


def poisson_case(experiment: str, inputs: str = "tiled") -> tuple[str, Case]:
    recording = Recording(f"poisson-{experiment}", f"dose/{experiment}_data.npz", "--window 0s:1s", dose.poisson_trials)
    return f"{recording.name}-{inputs}", Case(recording, (dose.STIMULATIONS[0]["name"],), inputs, "dose")


CASES = dict([
    *(pv_case("all", learned) for learned in ("none", *PV_LEVELS, "weak+strong")), pv_case("all", "medium", "pulses"),
    *(pv_case(area, "medium") for area in AREAS), pv_case("all", "none", given="types"), pv_case("all", "weak", given="types"),
    pv_case("all", "weak", given="dose"), pv_case("VISal", "weak", given="dose"), pv_case("VISal", "medium", given="dose"),
    pv_case("VISl", "medium", given="dose"), *map(poisson_case, dose.EXPERIMENTS), poisson_case("V1", "pulses")])


def measure(name: str, options: argparse.Namespace) -> list[dict[str, str]]:
    case = CASES[name]
    entrain, data, folder = options.entrain.resolve(), options.data.resolve(), options.folder.resolve() / case.given
    lights = case.stimulations(data)
    table = folder / case.recording.name / "stimulations.csv"
    table.parent.mkdir(parents=True, exist_ok=True)
    with table.open("w", newline="") as file:
        writer = csv.DictWriter(file, list(lights[0]))
        writer.writeheader()
        writer.writerows(lights)
    predicted = ",".join(light["name"] for light in lights if light["name"] not in case.learned)
    types = ("--excitatory", f"!({lights[0]['units']})") if case.given and case.inputs != "pulses" else ()  # pulses have no cell types
    recording = replace(
        case.recording, options=f"{case.recording.options} --stimulations {shlex.quote(str(table))}",
        fit_options=("--predict", predicted, *types))
    fit = Fit(recording, recording.fold, recording.seed, entrain, data, folder, True, ",".join(options.design), case.inputs)
    scores = fit.run()["result"]["stimulations"]
    if case.is_poisson:
        trials = dose.poisson_trials(dict(np.load(data / recording.file)))
        for score, explained in zip(scores, dose.unit_factor_scores(trials, recording.fold)):
            score["unit_factor_explained"] = explained
    drive = effect_of_current(fit, lights[0]) if case.given == "dose" else {}
    return [
        {"case": name, "light": score["stimulation"], "spikes": "drawn as Poisson counts" if case.is_poisson else "recorded"} | drive
        | {key: "" if score.get(key) is None else f"{score[key]:.2f}" for key in (*SCORES, "current", "unit_factor_explained")}
        for score in scores]


def effect_of_current(fit: Fit, light: dict[str, str]) -> dict[str, str]:
    """What an exciting current in the stimulated units does to all others, and the reason of the verdict on their largest group."""
    words = ("--drive", f"{light['units']}: {DRIVE}", "--from", light["from"], "--to", light["to"], "-n", 60, "--threads", 1, "--no-plot")
    others = [group for group in fit.command("perturb", fit.network, *words)["result"]["effects"] if group["group"] != "driven"]
    change_hz = sum(group["neurons"] * group["change_hz"] for group in others) / sum(group["neurons"] for group in others)
    return {"drive_hz": f"{change_hz:.2f}", "drive_verdict": max(others, key=lambda group: group["neurons"])["reason"]}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", type=Path, help="has the folders light and dose; it is only read")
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
        table = csv.DictWriter(file, COLUMNS, lineterminator="\n")
        table.writeheader()
        for rows in pool.map(lambda name: measure(name, options), options.only):
            table.writerows(rows)
            for row in rows:
                print(
                    "{case:24} {light:8} {network_hz:>6} of {recorded_hz:>6} Hz, R² {explained:>5}".format_map(row),
                    f"(committed {earlier.get((row['case'], row['light']), '-')}, common factor {row['common_factor_explained'] or '-'})",
                    flush=True)
    if options.update:
        shutil.copyfile(options.folder / COMMITTED.name, COMMITTED)


if __name__ == "__main__":
    main()
