"""Fits networks to simulated teachers, predicts perturbations of them, and writes the tables of docs/explanation/validation.md.

Needs gcc, NumPy and h5py, and about an hour of processor time. Results stay in the folder, so that the same call continues.
"""

import argparse
import json
import os
import shutil
import subprocess
from concurrent.futures import ProcessPoolExecutor
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

import numpy as np

import laboratory
from glm import PoissonGlm
from network import PERTURBED_MS, WINDOW_MS, Network
from tables import Effect, Result, write_tables
from teachers import TEACHERS, A

ROOT = Path(__file__).resolve().parents[2]
SILENCED_TRIALS = 40
WITH_SILENCED_TRIALS = ("hidden-driver", "relay-sparse", "apart-strong")
DRIVE_CURRENT = 0.15
GLM_DRIVE_HZ = 4.0
FROM, TO = (f"{ms}ms" for ms in PERTURBED_MS)
PERTURBATIONS = f"""name,silence,drive,from,to
silence-A,area == 'A',,{FROM},{TO}
silence-B,area == 'B',,{FROM},{TO}
drive,,area == 'A' && type == 'inh': {DRIVE_CURRENT},{FROM},{TO}
"""


@dataclass(frozen=True)
class Case:
    teacher: str
    seed: int
    silenced_trials: int
    entrain: Path
    folder: Path

    def run(self, *words: object) -> list[dict[str, Any]]:
        command = [str(self.entrain), *map(str, words), "--output", "json"]
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"{self.folder}: {' '.join(command)}: {done.stderr}")
        return [json.loads(line) for line in done.stdout.splitlines()]


def predict(case: Case) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """Uses Entrain as the manual says. Returns the held-out score, and the result of each perturbation."""
    (case.folder / "perturbations.csv").write_text(PERTURBATIONS)
    (case.folder / "stimulations.csv").write_text(f"name,trials,units,from,to\nlight,light == 'on',area == 'A',{FROM},{TO}\n")
    stimulations = ["--stimulations", "stimulations.csv"] if case.silenced_trials else []
    window = f"--window={WINDOW_MS[0]}ms:{WINDOW_MS[1]}ms"
    case.run("convert", "session.h5", "converted.h5", "--align", "cue", window, "--by", "side", "--folds", 5, *stimulations)
    fit = case.run("fit", "network", "converted.h5", "--seed", 1, "--threads", 1, "--format", "svg")[-1]
    return fit["score"], case.run("perturb", "network", "--perturbations", "perturbations.csv", "-n", 30, "--threads", 1, "--no-plot")


def compare(network: Network, glm: PoissonGlm, predictions: list[dict[str, Any]]) -> dict[str, dict[str, Effect]]:
    rates, changes = laboratory.true_effects(network)
    effects: dict[str, dict[str, Effect]] = {}
    for (name, perturbation), prediction in zip(laboratory.perturbations(network).items(), predictions):
        perturbed = np.isin(network.recorded, perturbation.neurons)
        in_a = network.area[network.recorded] == A
        groups = {"driven": perturbed, "A": in_a & ~perturbed, "B": ~in_a & ~perturbed}
        baseline = glm.effect(perturbed, None if perturbation.current is None else GLM_DRIVE_HZ)
        effects[name] = {}
        for row in prediction["effects"]:
            rate, true, of_glm = (float(values[groups[row["group"]]].mean()) for values in (rates, changes[name], baseline))
            effects[name][row["group"]] = Effect(
                rate, true, of_glm, row["change_hz"], row["low_hz"], row["high_hz"], row["verdict"], row["reason"])
    return effects


def validate(case: Case) -> Result:
    file = case.folder / "result.json"
    if not file.exists():
        shutil.rmtree(case.folder, ignore_errors=True)
        case.folder.mkdir(parents=True)
        network = TEACHERS[case.teacher](case.seed)
        recording = laboratory.record(network, case.folder / "session.h5", case.silenced_trials)
        score, predictions = predict(case)
        result = Result(
            case.teacher, case.seed, case.silenced_trials, score["explained"]["value"], score["explained_by_mean"]["value"],
            compare(network, PoissonGlm(recording), predictions))
        file.with_suffix(".tmp").write_text(json.dumps(asdict(result)))
        file.with_suffix(".tmp").replace(file)
        print("done:", case.folder.name, flush=True)
    return Result.of(json.loads(file.read_text()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for recordings, networks and results")
    parser.add_argument("--seeds", type=int, nargs="+", default=[71, 72, 73], help="of the teachers (default: %(default)s)")
    parser.add_argument("--teachers", nargs="+", choices=TEACHERS, default=list(TEACHERS), metavar="NAME", help="default: all")
    parser.add_argument("--entrain", type=Path, default=ROOT / "entrain", help="the command (default: that of this checkout)")
    parser.add_argument("--page", type=Path, default=ROOT / "docs/explanation/validation.md", help="the page whose tables are replaced")
    parser.add_argument("--processes", type=int, default=os.cpu_count(), help="default: one for each processor")
    options = parser.parse_args()
    runs = [(teacher, seed, 0) for teacher in options.teachers for seed in options.seeds]
    runs += [(teacher, options.seeds[0], SILENCED_TRIALS) for teacher in WITH_SILENCED_TRIALS if teacher in options.teachers]
    cases = [Case(*run, options.entrain.resolve(), options.folder.resolve() / "-".join(map(str, run))) for run in runs]
    subprocess.run([options.entrain.resolve(), "--version"], check=True)  # builds a checkout before several processes need it
    with ProcessPoolExecutor(options.processes) as pool:
        write_tables(list(pool.map(validate, cases)), options.page)


if __name__ == "__main__":
    main()
