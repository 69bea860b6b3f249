"""Converts and fits one recording as a user would, and measures the time and the memory of the fit."""

import json
import os
import shlex
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from catalog import FOLDS, Recording

MAX_RSS_BYTES = 1 if sys.platform == "darwin" else 1024


class CommandError(Exception):
    """A command of Entrain has failed."""


@dataclass(frozen=True)
class Fit:
    recording: Recording
    fold: int
    seed: int
    entrain: Path
    data: Path
    results: Path
    variability: bool
    design: str
    inputs: str

    @property
    def converted(self) -> Path:
        return self.results / self.recording.name / "converted.h5"

    @property
    def variant(self) -> list[str]:
        """How the method differs from the default. It has no dot, because the files beside the network differ from it in their suffixes."""
        inputs = "" if self.inputs == "tiled" else self.inputs
        return list(filter(None, [inputs, "" if self.variability else "no-variability", self.design.replace(".", "_")]))

    @property
    def network(self) -> Path:
        return self.converted.with_name("-".join([f"fold{self.fold}", f"seed{self.seed}", *self.variant]))

    def run(self) -> dict[str, Any]:
        """The result of `entrain fit`, and its cost. An interrupted fit begins again, so that all of its time is measured."""
        stored = self.network.with_suffix(".json")
        if not stored.exists():
            self.converted.parent.mkdir(parents=True, exist_ok=True)
            if not self.converted.exists():
                source = self.recording.source(self.data, self.converted.parent)
                self.command("convert", source, self.converted, *shlex.split(self.recording.options), "--folds", FOLDS)
            shutil.rmtree(self.network, ignore_errors=True)
            options = ["--fold", self.fold, "--seed", self.seed, "--threads", 1, *([] if self.variability else ["--no-variability"])]
            result = self.command("fit", self.network, self.converted, "--inputs", self.inputs, *options, *self.recording.fit_options)
            if self.design and not json.loads((self.network / "fit-plan.json").read_text()).get("design_overrides"):
                raise CommandError(f"{self.entrain}: has ignored --design")
            stored.with_suffix(".tmp").write_text(json.dumps(result))
            stored.with_suffix(".tmp").replace(stored)
        return dict(json.loads(stored.read_text()))

    def command(self, *words: object) -> dict[str, Any]:
        output, log = self.network.with_suffix(".out"), self.network.with_suffix(".log")
        command = [str(self.entrain), *map(str, words), "--output", "json"]
        java_options = f"{os.environ.get('ENTRAIN_JAVA_OPTS', '')} -Dentrain.fit.design={self.design}"
        environment = os.environ | {"ENTRAIN_JAVA_OPTS": java_options}
        start = time.monotonic()
        with output.open("w") as stdout, log.open("w") as stderr:
            with subprocess.Popen(command, cwd=self.data, env=environment, stdout=stdout, stderr=stderr) as child:
                _, status, usage = os.wait4(child.pid, 0)
        if status != 0:
            raise CommandError(f"{self.recording.name}: entrain {words[0]} has failed: {log.read_text().strip()}")
        return {
            "result": json.loads(output.read_text().splitlines()[-1]), "seconds": time.monotonic() - start,
            "cpu_seconds": usage.ru_utime + usage.ru_stime, "memory_mb": usage.ru_maxrss * MAX_RSS_BYTES / 1e6}
