"""Fits networks to simulated teachers, predicts perturbations of them, and writes the results into docs/explanation/validation.md.

Needs gcc, NumPy, h5py and Matplotlib, and about an hour of processor time.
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
from network import PERTURBED_MS, Network, Perturbation
from questions import Question, questions
from tables import Effect, Result, write_page
from teachers import TEACHERS, A

ROOT = Path(__file__).resolve().parents[2]
# These teachers are recorded with so many seeds, and the others with one.
SEEDS = {"mixed": 16, "several-signals": 3}
WITH_SILENCED_TRIALS = (
    "mixed", "several-signals", "hidden-driver", "relay-sparse", "apart-strong", "mutual", "inhibiting", "balanced", "attractor", "chain",
    "hidden-middle")
# So many seeds of the mixed teacher get light that takes only a part of the rate of A, with this current.
DIMMED_SEEDS, DIMMING_MV = 6, -4.0
WITH_TWO_STIMULATIONS = (("relay", "tiled"), ("mutual", "tiled"), ("relay", "pulses"))
WITH_MEMORY, MEMORY_SEEDS = "attractor", 2
GLM_DRIVE_HZ = 4.0


def truth_trials(case: Case, network: Network, question: Question) -> int:
    """A recorded range is narrow, so the truth that tests it needs many more trials than it has itself."""
    change = question.perturbation
    as_recorded = change is not None and change.period_ms[0] == PERTURBED_MS[0] and network.area[change.neurons[0]] == A
    return 10 * laboratory.LIGHT_TRIALS if case.light == "silencing" and as_recorded else laboratory.TRUTH_TRIALS


def experiment(case: Case, network: Network, asked: list[Question]) -> list[dict[str, list[float]]]:
    """Records the teacher. Returns, for each question and group of neurons, its rate, its true change, and the prediction of the GLM."""
    in_a = np.flatnonzero(network.area == A)
    lights = {} if case.light == "none" else {"light": Perturbation(in_a, DIMMING_MV if case.light == "dimming" else None)}
    recording = laboratory.record(network, case.folder, lights)
    glm = None if lights else PoissonGlm(recording)
    undisturbed = functools.cache(functools.partial(laboratory.rates, network))
    truths = []
    for question in asked:
        change, trials = question.perturbation, truth_trials(case, network, question)
        before = undisturbed(question.period_ms, trials)
        after = laboratory.rates(network.without(*question.cut) if question.cut else network, question.period_ms, trials, change)
        perturbed = np.isin(network.recorded, [] if change is None else change.neurons)
        baseline = np.full(len(before), np.nan)
        if glm is not None and change is not None and change.period_ms == PERTURBED_MS:
            baseline = glm.effect(perturbed, None if change.current is None else GLM_DRIVE_HZ)
        groups = {name: (network.area[network.recorded] == area) & ~perturbed for area, name in enumerate(laboratory.AREAS)}
        truths.append({
            name: [round(float(values[group].mean()), 3) for values in (before, after - before, baseline)]
            for name, group in (groups | {"driven": perturbed}).items() if group.any()})
    return truths


def predict(case: Case, asked: list[Question]) -> list[dict[str, Any]]:
    """The result of each perturbation in the network."""
    with (case.folder / "perturbations.csv").open("w", newline="") as file:
        table = csv.DictWriter(file, ["silence", "drive", "cut", "from", "to"])
        table.writeheader()
        for each in asked:
            table.writerow({each.option: each.text} | ({} if each.cut else dict(zip(("from", "to"), map("{}ms".format, each.period_ms)))))
    return case.perturb("--perturbations", "perturbations.csv")


def measure(case: Case) -> dict[str, Any]:
    network = TEACHERS[case.teacher](case.seed)
    if case.light == "two":
        return asdict(Result(together=generalisation.together(case, network)))
    asked = questions(case.teacher, network, case.light != "none")
    truths = case.stored("truth", lambda _: experiment(case, network, asked))
    case.stored("fit", Case.fit)
    effects = []
    for question, truth, prediction in zip(asked, truths, predict(case, asked)):
        for row in prediction["effects"]:
            rate, true, of_glm = truth[row["group"]]
            predicted, low, high = (round(float(row[name] if row[name] is not None else "nan"), 3) for name in Effect.FIELDS)
            effects.append(Effect(
                case.teacher, case.seed, case.light, case.inputs, question.kind, f"{question.option} {question.text}", *question.period_ms,
                row["group"], rate, true, of_glm, predicted, low, high, row["verdict"], row["reason"]))
    return asdict(Result(effects, generalisation.memory(case, network) if case.inputs == "pulses" else []))


def validate(case: Case) -> Result:
    return Result.of(case.stored("result", measure))


def plan(first_seed: int) -> list[tuple[str, int, str, str]]:
    """The teacher, its seed, the light and the inputs of each case."""
    def seeds(teacher: str) -> range:
        return range(first_seed, first_seed + SEEDS.get(teacher, 1))

    runs = [(teacher, seed, "silencing", "tiled") for teacher in WITH_SILENCED_TRIALS for seed in seeds(teacher)]
    runs += [("mixed", seed, "dimming", "tiled") for seed in seeds("mixed")[:DIMMED_SEEDS]]
    runs += [(teacher, seed, "none", "tiled") for teacher in TEACHERS for seed in seeds(teacher)]
    runs += [(WITH_MEMORY, first_seed + i, light, "pulses") for light in ("none", "silencing") for i in range(MEMORY_SEEDS)]
    return runs + [(teacher, first_seed, "two", inputs) for teacher, inputs in WITH_TWO_STIMULATIONS]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for recordings, networks and results")
    parser.add_argument("--seed", type=int, default=301, help="the first one of the teachers (default: %(default)s)")
    parser.add_argument("--teachers", nargs="+", choices=TEACHERS, default=list(TEACHERS), metavar="NAME", help="default: all")
    parser.add_argument("--entrain", type=Path, default=ROOT / "entrain", help="the command (default: that of this checkout)")
    parser.add_argument("--page", type=Path, default=ROOT / "docs/explanation/validation.md", help="the page whose tables are replaced")
    parser.add_argument("--processes", type=int, default=os.cpu_count(), help="default: one for each processor")
    options = parser.parse_args()
    cases = [Case(*run, options.entrain.resolve(), options.folder.resolve()) for run in plan(options.seed) if run[0] in options.teachers]
    subprocess.run([options.entrain.resolve(), "--version"], check=True)  # builds a checkout before several processes need it
    with ProcessPoolExecutor(options.processes) as pool:
        write_page(list(pool.map(validate, cases)), options.page)


if __name__ == "__main__":
    main()
