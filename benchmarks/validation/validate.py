"""Fits networks to simulated teachers, predicts perturbations of them, and writes the results into docs/explanation/validation.md.

Needs gcc, NumPy, h5py and Matplotlib, and about an hour of processor time for each seed.
Results stay in the folder, so that the same call continues.
"""

import argparse
import csv
import functools
import os
import subprocess
from concurrent.futures import ProcessPoolExecutor
from dataclasses import asdict
from pathlib import Path
from typing import Any

import numpy as np

import generalisation
import laboratory
from cases import Case
from glm import PoissonGlm
from network import PERTURBED_MS, Array, Network, Perturbation
from questions import Question, questions
from tables import Effect, Result, write_page
from teachers import TEACHERS, A

ROOT = Path(__file__).resolve().parents[2]
WITH_SILENCED_TRIALS = ("hidden-driver", "relay-sparse", "apart-strong")
WITH_TWO_STIMULATIONS = (("relay", "tiled"), ("mutual", "tiled"), ("relay", "pulses"))
# The fit weakens the loops of this teacher most, so it is recorded with further seeds, which follow the largest one. It also gets pulses.
WITH_MEMORY, FURTHER_SEEDS = "attractor", 1
GLM_DRIVE_HZ = 4.0
FROM, TO = (f"{ms}ms" for ms in PERTURBED_MS)


def predict(case: Case, asked: list[Question]) -> list[dict[str, Any]]:
    """Fits the network, and returns the result of each perturbation."""
    with (case.folder / "perturbations.csv").open("w", newline="") as file:
        table = csv.DictWriter(file, ["silence", "drive", "cut", "from", "to"])
        table.writeheader()
        table.writerows({each.option: each.text} | ({} if each.cut else {"from": FROM, "to": TO}) for each in asked)
    case.fit()
    return case.perturb("--perturbations", "perturbations.csv")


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
            case.teacher, case.seed, case.light, question.kind, f"{question.option} {question.text}", row["group"], rate, true,
            of_glm, predicted, low, high, row["verdict"], row["reason"], case.inputs))
    return effects


@functools.lru_cache(maxsize=1)
def undisturbed(network: Network) -> tuple[Array, Array]:
    return laboratory.rates(network)


def measure(case: Case) -> dict[str, Any]:
    network = TEACHERS[case.teacher](case.seed)
    if case.light == "two":
        return asdict(Result(together=generalisation.together(case, network)))
    lights = {} if case.light == "none" else {"light": Perturbation(np.flatnonzero(network.area == A))}
    glm = PoissonGlm(laboratory.record(network, case.folder, lights))
    asked = questions(case.teacher, network)
    predictions = predict(case, asked)
    effects = [effect for pair in zip(asked, predictions) for effect in compare(case, network, glm, *pair)]
    memory = generalisation.memory(case, network) if case.inputs == "pulses" else []
    return asdict(Result(effects, memory))


def validate(case: Case) -> Result:
    return Result.of(case.stored(measure))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for recordings, networks and results")
    parser.add_argument("--seeds", type=int, nargs="+", default=[131], help="of the teachers (default: %(default)s)")
    parser.add_argument("--teachers", nargs="+", choices=TEACHERS, default=list(TEACHERS), metavar="NAME", help="default: all")
    parser.add_argument("--entrain", type=Path, default=ROOT / "entrain", help="the command (default: that of this checkout)")
    parser.add_argument("--page", type=Path, default=ROOT / "docs/explanation/validation.md", help="the page whose tables are replaced")
    parser.add_argument("--processes", type=int, default=os.cpu_count(), help="default: one for each processor")
    options = parser.parse_args()
    further = [max(options.seeds) + 1 + i for i in range(FURTHER_SEEDS)]
    runs = [(teacher, seed, "none", "tiled") for teacher in TEACHERS for seed in options.seeds + further * (teacher == WITH_MEMORY)]
    runs += [(teacher, options.seeds[0], "silencing", "tiled") for teacher in WITH_SILENCED_TRIALS]
    runs += [(WITH_MEMORY, seed, light, "pulses") for light in ("none", "silencing") for seed in options.seeds + further]
    runs += [(teacher, options.seeds[0], "two", inputs) for teacher, inputs in WITH_TWO_STIMULATIONS]
    cases = [Case(*run, options.entrain.resolve(), options.folder.resolve()) for run in runs if run[0] in options.teachers]
    subprocess.run([options.entrain.resolve(), "--version"], check=True)  # builds a checkout before several processes need it
    with ProcessPoolExecutor(options.processes) as pool:
        write_page(list(pool.map(validate, cases)), options.page)


if __name__ == "__main__":
    main()
