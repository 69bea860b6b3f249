"""One fit to a recording of a teacher, made as the manual says."""

import json
import os
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from network import WINDOW_MS

# The number of scored trials has no effect on the weights.
FEW_TEST_TRIALS = "-Dentrain.fit.design=max_test_trials=50"


@dataclass(frozen=True)
class Case:
    """light: the kind of perturbation trials in the recording: "none", "silencing" or "dimming" of area A, or "two" stimulations."""

    teacher: str
    seed: int
    light: str
    inputs: str
    entrain: Path
    results: Path

    @property
    def folder(self) -> Path:
        return self.results / f"{self.teacher}-{self.seed}-{self.light}-{self.inputs}"

    def run(self, *words: object) -> list[dict[str, Any]]:
        command = [str(self.entrain), *map(str, words), "--output", "json"]
        environment = os.environ if self.light == "two" else os.environ | {"ENTRAIN_JAVA_OPTS": FEW_TEST_TRIALS}
        done = subprocess.run(command, cwd=self.folder, env=environment, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"{self.folder}: {' '.join(command)}: {done.stderr}")
        return [json.loads(line) for line in done.stdout.splitlines()]

    def fit(self, *options: str) -> dict[str, Any]:
        stimulations = [] if self.light == "none" else ["--stimulations", "stimulations.csv"]
        window = f"--window={WINDOW_MS[0]}ms:{WINDOW_MS[1]}ms"
        self.run("convert", "session.h5", "converted.h5", "--align", "cue", window, "--by", "side", "--folds", 5, *stimulations)
        options += ("--inputs", self.inputs)
        return self.run("fit", "network", "converted.h5", *options, "--seed", 1, "--threads", 1, "--format", "svg")[-1]

    def perturb(self, *options: str) -> list[dict[str, Any]]:
        return self.run("perturb", "network", *options, "-n", 20, "--threads", 1, "--no-plot")

    def stored(self, name: str, measure: Callable[["Case"], Any]) -> Any:
        """What a step has measured. It is kept in the folder, so that no step runs twice."""
        file = self.folder / f"{name}.json"
        if not file.exists():
            self.folder.mkdir(parents=True, exist_ok=True)
            file.with_suffix(".tmp").write_text(json.dumps(measure(self)))
            file.with_suffix(".tmp").replace(file)
            print("done:", self.folder.name, name, flush=True)
        return json.loads(file.read_text())
