"""Fits networks to simulated teachers, predicts perturbations of them, and writes the results into docs/explanation/validation.md.

Needs gcc, NumPy, h5py and Matplotlib, and about 90 minutes of processor time for each seed.
Results stay in the folder, so that the same call continues.
"""

import argparse
import csv
import functools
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
from network import PERTURBED_MS, WINDOW_MS, Array, Network
from questions import Question, questions
from tables import Effect, Result, write_page
from teachers import TEACHERS

ROOT = Path(__file__).resolve().parents[2]
SILENCED_TRIALS = 40
WITH_SILENCED_TRIALS = ("hidden-driver", "relay-sparse", "apart-strong")
# The fit weakens the loops of this teacher most, so it is recorded with further seeds, which follow the largest one.
WITH_FURTHER_SEEDS, FURTHER_SEEDS = "attractor", 3
GLM_DRIVE_HZ = 4.0
FROM, TO = (f"{ms}ms" for ms in PERTURBED_MS)


@dataclass(frozen=True)
class Case:
    teacher: str
    seed: int
    silenced_trials: int
    variability: bool
    entrain: Path
    folder: Path

    def run(self, *words: object) -> list[dict[str, Any]]:
        command = [str(self.entrain), *map(str, words), "--output", "json"]
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"{self.folder}: {' '.join(command)}: {done.stderr}")
        return [json.loads(line) for line in done.stdout.splitlines()]


def predict(case: Case, asked: list[Question]) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """Uses Entrain as the manual says. Returns the held-out score, and the result of each perturbation."""
    with (case.folder / "perturbations.csv").open("w", newline="") as file:
        table = csv.DictWriter(file, ["silence", "drive", "cut", "from", "to"])
        table.writeheader()
        table.writerows({each.option: each.text} | ({} if each.cut else {"from": FROM, "to": TO}) for each in asked)
    (case.folder / "stimulations.csv").write_text(f"name,trials,units,from,to\nlight,light == 'on',area == 'A',{FROM},{TO}\n")
    stimulations = ["--stimulations", "stimulations.csv"] if case.silenced_trials else []
    window = f"--window={WINDOW_MS[0]}ms:{WINDOW_MS[1]}ms"
    case.run("convert", "session.h5", "converted.h5", "--align", "cue", window, "--by", "side", "--folds", 5, *stimulations)
    variability = "--variability" if case.variability else "--no-variability"
    fit = case.run("fit", "network", "converted.h5", variability, "--seed", 1, "--threads", 1, "--format", "svg")[-1]
    return fit["score"], case.run("perturb", "network", "--perturbations", "perturbations.csv", "-n", 20, "--threads", 1, "--no-plot")


def compare(case: Case, network: Network, glm: PoissonGlm, question: Question, prediction: dict[str, Any]) -> list[Effect]:
    """An effect for each group of neurons. A cut lasts for the whole trial, and the GLM cannot predict it."""
    change = question.perturbation
    period = 1 if change is None else 0
    before = undisturbed(network)[period]
    after = laboratory.rates(network.without(*question.cut) if question.cut else network, change)[period]
    perturbed = np.isin(network.recorded, [] if change is None else change.neurons)
    baseline = np.full(len(before), np.nan) if change is None else glm.effect(perturbed, None if change.current is None else GLM_DRIVE_HZ)
    groups = {name: (network.area[network.recorded] == area) & ~perturbed for area, name in enumerate(laboratory.AREAS)}
    effects = []
    for row in prediction["effects"]:
        group = groups.get(row["group"], perturbed)
        rate, true, of_glm = (round(float(values[group].mean()), 3) for values in (before, after - before, baseline))
        predicted, low, high = (round(row[name], 3) for name in ("change_hz", "low_hz", "high_hz"))
        effects.append(Effect(
            case.teacher, case.seed, case.silenced_trials, question.kind, f"{question.option} {question.text}", row["group"], rate, true,
            of_glm, predicted, low, high, row["verdict"], row["reason"], int(case.variability)))
    return effects


@functools.lru_cache(maxsize=1)
def undisturbed(network: Network) -> tuple[Array, Array]:
    return laboratory.rates(network)


def validate(case: Case) -> Result:
    file = case.folder / "result.json"
    if not file.exists():
        shutil.rmtree(case.folder, ignore_errors=True)
        case.folder.mkdir(parents=True)
        network = TEACHERS[case.teacher](case.seed)
        glm = PoissonGlm(laboratory.record(network, case.folder / "session.h5", case.silenced_trials))
        asked = questions(case.teacher, network)[:1 if case.silenced_trials else None]
        score, predictions = predict(case, asked)
        effects = [effect for pair in zip(asked, predictions) for effect in compare(case, network, glm, *pair)]
        result = Result(score["explained"]["value"], score["explained_by_mean"]["value"], effects)
        file.with_suffix(".tmp").write_text(json.dumps(asdict(result)))
        file.with_suffix(".tmp").replace(file)
        print("done:", case.folder.name, flush=True)
    return Result.of(json.loads(file.read_text()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for recordings, networks and results")
    parser.add_argument("--seeds", type=int, nargs="+", default=[91], help="of the teachers (default: %(default)s)")
    parser.add_argument("--teachers", nargs="+", choices=TEACHERS, default=list(TEACHERS), metavar="NAME", help="default: all")
    parser.add_argument("--entrain", type=Path, default=ROOT / "entrain", help="the command (default: that of this checkout)")
    parser.add_argument("--page", type=Path, default=ROOT / "docs/explanation/validation.md", help="the page whose tables are replaced")
    parser.add_argument("--processes", type=int, default=os.cpu_count(), help="default: one for each processor")
    options = parser.parse_args()
    runs = [(teacher, seed, 0) for teacher in options.teachers for seed in options.seeds]
    runs += [(teacher, options.seeds[0], SILENCED_TRIALS) for teacher in WITH_SILENCED_TRIALS if teacher in options.teachers]
    if WITH_FURTHER_SEEDS in options.teachers:
        runs += [(WITH_FURTHER_SEEDS, max(options.seeds) + 1 + i, 0) for i in range(FURTHER_SEEDS)]
    cases = [
        Case(*run, varies, options.entrain.resolve(), options.folder.resolve() / ("-".join(map(str, run)) + "-variability" * varies))
        for varies in (False, True) for run in runs]
    subprocess.run([options.entrain.resolve(), "--version"], check=True)  # builds a checkout before several processes need it
    with ProcessPoolExecutor(options.processes) as pool:
        write_page(list(pool.map(validate, cases)), options.page)


if __name__ == "__main__":
    main()
