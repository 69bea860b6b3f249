"""Measures the stages of a fit, and how much of their work is serial. Needs Linux and at least two idle cores.

The serial share is the fraction of the running time of the threads in which no second thread was ready to run. The compilers and the
garbage collector of the JVM do not count. Threads that spin while they wait count as running, so the share of training is too low.
"""

import argparse
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

# Each stage but the last one ends when the fit prints a line that begins with this text.
ENDS = {"estimation": "created ", "calibration": "[1/4]", "training": "[2/4]", "test trials": "[3/4]", "comparison": "[4/4]"}
LAST_STAGE = "ablation and figures"
INTERVAL_S = 0.05


@dataclass
class Stage:
    name: str
    began: float = field(default_factory=time.monotonic)
    running: list[int] = field(default_factory=list)  # the number of running threads in each sample


def running_threads(pid: int) -> int:
    count = 0
    for file in Path(f"/proc/{pid}/task").glob("*/stat"):
        with suppress(OSError):  # the thread may have ended
            name, _, rest = file.read_text().partition("(")[2].rpartition(") ")
            count += name.startswith(("java", "entrain")) and rest.startswith("R")
    return count


def sample(process: "subprocess.Popen[str]", stages: list[Stage]) -> None:
    while process.poll() is None:
        stages[-1].running.append(running_threads(process.pid))
        time.sleep(INTERVAL_S)


def measure(command: list[str]) -> list[Stage]:
    names = [*ENDS, LAST_STAGE]
    stages = [Stage(names[0])]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        threading.Thread(target=sample, args=(process, stages), daemon=True).start()
        lines = []
        for line in process.stdout or []:
            lines.append(line)
            if stages[-1].name in ENDS and line.startswith(ENDS[stages[-1].name]):
                stages.append(Stage(names[len(stages)]))
    if process.returncode != 0:
        sys.exit("".join(lines))
    return stages


def row(stage: Stage, ended: float) -> str:
    return f"{stage.name:<22}{ended - stage.began:6.1f} s   serial share {stage.running.count(1) / max(1, sum(stage.running)):.2f}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, epilog="Other options are passed on to the fit.", allow_abbrev=False)
    parser.add_argument("recording", help="a converted recording")
    parser.add_argument("--entrain", default=str(Path(__file__).resolve().parents[1] / "entrain"), help="default: that of this checkout")
    options, of_fit = parser.parse_known_args()
    with tempfile.TemporaryDirectory() as folder:
        stages = measure([options.entrain, "fit", f"{folder}/network", options.recording, "--seed", "1", *of_fit])
        ends = [stage.began for stage in stages[1:]] + [time.monotonic()]
    whole = Stage("whole fit", stages[0].began, [count for stage in stages for count in stage.running])
    print(*map(row, [*stages, whole], [*ends, ends[-1]]), sep="\n")


if __name__ == "__main__":
    main()
