"""Trains networks on five tasks with the default options, and prints their held-out scores and their processor time. Needs NumPy."""

import argparse
import json
import os
import subprocess
import tempfile
from pathlib import Path

import numpy as np

TRIALS, STEPS = 2000, 160
# Inputs and wanted outputs, (trials, steps of 10 ms, channels).
Task = tuple[np.ndarray, np.ndarray]


def period(begin: "int | np.ndarray", steps: "int | np.ndarray") -> np.ndarray:
    """Whether each step of each trial lies in a period, with an axis for the channels."""
    after = np.arange(STEPS) - np.broadcast_to(begin, TRIALS)[:, None]
    return ((after >= 0) & (after < np.broadcast_to(steps, TRIALS)[:, None]))[..., None]


def asked(begin: "int | np.ndarray", values: np.ndarray) -> np.ndarray:
    """The values of each trial are asked for 200 ms."""
    return np.where(period(begin, 20), values.reshape(TRIALS, 1, -1), np.nan)


def evidence(random: np.random.Generator) -> Task:
    """A noisy input lasts for 0.8 s. 0.4 s later, the output has the sign of its sum."""
    inputs = random.normal(random.uniform(-0.4, 0.4, (TRIALS, 1, 1)), 1, (TRIALS, STEPS, 1)) * period(10, 80)
    return inputs, asked(130, np.sign(inputs.sum(1)))


def comparison(random: np.random.Generator) -> Task:
    """Two vibrations of 0.2 s differ by 4 to 8 Hz, and are 0.3 to 0.8 s apart. The output says which one was faster."""
    first_hz, step_hz = random.uniform(18, 34, TRIALS), random.uniform(4, 8, TRIALS) * random.choice([-1, 1], TRIALS)
    second = random.integers(60, 111, TRIALS)
    inputs = first_hz[:, None, None] * period(10, 20) + (first_hz + step_hz)[:, None, None] * period(second, 20)
    return inputs, asked(second + 30, np.sign(step_hz))


def recall(random: np.random.Generator) -> Task:
    """A tone of 0.2 s has 200 to 800 Hz. 0.4 to 1.1 s later, the output is this frequency in Hz."""
    tone_hz = random.uniform(200, 800, TRIALS)
    return tone_hz[:, None, None] * period(10, 20), asked(random.integers(70, 141, TRIALS), tone_hz)


def go_no_go(random: np.random.Generator) -> Task:
    """Two of four noisy odours of 0.2 s mean go. After a cue, 0.3 to 0.9 s later, the output for go or that for no-go is 1."""
    odour, cue = random.integers(0, 4, TRIALS), random.integers(60, 121, TRIALS)
    odours = np.eye(4)[odour][:, None] * period(10, 20) + random.normal(0, 0.1, (TRIALS, STEPS, 4))
    return np.concatenate([odours, period(cue, 5)], 2), asked(cue + 15, np.eye(2)[odour % 2])


def reach(random: np.random.Generator) -> Task:
    """A target is shown for 0.2 s. The two outputs stay at 0 until a cue, 0.2 to 0.7 s later, and then move there within 0.5 s."""
    angle, cue = random.uniform(0, 2 * np.pi, TRIALS), random.integers(50, 101, TRIALS)
    target = np.column_stack([np.cos(angle), np.sin(angle)])[:, None]
    moved = (1 - np.cos(np.pi * np.clip((np.arange(STEPS) - cue[:, None] - 5) / 50, 0, 1))) / 2
    return np.concatenate([target * period(10, 20), period(cue, 5)], 2), target * moved[..., None]


TASKS = {task.__name__: task for task in (evidence, comparison, recall, go_no_go, reach)}


def scores(score: "dict[str, float | None]") -> str:
    return f"{score['r2']:.3f}" + ("" if score["accuracy"] is None else f", {100 * score['accuracy']:.1f} %")


def row(entrain: str, name: str, seed: int, options: "list[str]") -> str:
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "task.npz")
        np.savez(file, **dict(zip(("inputs", "outputs"), TASKS[name](np.random.default_rng(seed)))))
        before = os.times()
        words = ["train-task", Path(folder, name), "--inputs", file, "--outputs", file, "--seed", seed, "--no-plot", "--output", "json"]
        result = json.loads(subprocess.run([entrain, *map(str, words), *options], check=True, stdout=subprocess.PIPE).stdout)
        after = os.times()
    used_s = after.children_user + after.children_system - before.children_user - before.children_system
    cells = [name, seed, scores(result["network"]), scores(result["control"]), f"{result['network']['rate_hz']:.1f}"]
    return "| " + " | ".join(map(str, cells)) + f" | {used_s:.1f} | {after.elapsed - before.elapsed:.1f} |"


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, epilog="Other options, such as --dale, are passed on to entrain train-task.")
    parser.add_argument("--entrain", default=str(Path(__file__).resolve().parent.parent / "entrain"), help="default: %(default)s")
    parser.add_argument("--tasks", nargs="+", choices=TASKS, default=list(TASKS))
    parser.add_argument("--seeds", type=int, default=1, help="the seeds from 1 to this one (default: %(default)s)")
    known, others = parser.parse_known_args()
    print("| task | seed | R², right choices | without recurrence | rate, Hz | processor, s | elapsed, s |\n" + "| --- " * 7 + "|")
    for task_name in known.tasks:
        for task_seed in range(1, known.seeds + 1):
            print(row(known.entrain, task_name, task_seed, others), flush=True)
