#!/usr/bin/env python3
"""How much faster is a submitted job on two nodes than on one?

    benchmarks/nodes.py fit RECORDING [--pairs N] [OPTION ...]
    benchmarks/nodes.py perturb DIRECTORY [--pairs N] OPTION ...
    benchmarks/nodes.py fit RECORDING --stages FILE [OPTION ...]

Starts two nodes with one core each, and submits the job N times with --nodes 1 and without it, in alternation. Other options are passed on
to the job. With --stages, it runs the job once on one node, and writes the processor time of its parts into a file, from which scaling.py
predicts larger clusters. The nodes listen on loopback, on six ports from FIRST_PORT (default: 26520). Needs Linux.
"""

import argparse
import contextlib
import json
import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field
from pathlib import Path

ENTRAIN = os.environ.get("ENTRAIN", str(Path(__file__).resolve().parents[1] / "entrain"))
PORT = int(os.environ.get("FIRST_PORT", "26520"))
INTERVAL_S = 0.1
# Each step of a job that is divided has a folder of its own among these.
STEP_FOLDERS = (".tasks/*", ".calibration/.tasks/*", ".trials/*", ".calibration/*/.trials/*")


@dataclass
class Stages:
    """The processor time of a fit, s, and the size of its training. `sessions` has the time of each task of each step with sessions."""

    serial: float = 0
    training: float = 0
    trials: float = 0
    sessions: list[list[float]] = field(default_factory=list)
    neurons: int = 0
    exchanges: int = 0

    def total(self) -> float:
        return self.serial + self.training + self.trials + sum(seconds for tasks in self.sessions for seconds in tasks)


def entrain(*words: object) -> str:
    done = subprocess.run([ENTRAIN, *map(str, words)], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(done.stderr)
    return done.stdout


@contextlib.contextmanager
def cluster(work: Path, count: int, tls: bool = False, pinned: bool = False) -> Iterator[list[int]]:
    """Runs nodes with one thread each, whose root is the folder ``runs``, and yields their process ids. Pinned nodes have one core."""
    os.environ.update(ENTRAIN_ADDRESS=f"{'https' if tls else 'http'}://localhost:{PORT + 2}", ENTRAIN_TOKEN=str(work / "token"))
    options = ["--root", work / "runs", "--token", work / "token", "--threads", 1, "--host", "localhost", "--join", f"localhost:{PORT}"]
    if tls:
        entrain("certs", work / "certs", "--node", "localhost")
        os.environ["ENTRAIN_CA"] = str(work / "certs" / "ca" / "ca.pem")
        options += ["--tls", work / "certs" / "localhost"]
    nodes: list["subprocess.Popen[bytes]"] = []
    try:
        for node in range(count):
            ports = ["--port", PORT + node, "--api-port", PORT + 2 + node, "--data-port", PORT + 4 + node]
            words = [ENTRAIN, "node", "--name", f"node{node + 1}", "--log", work / f"node{node + 1}.log", *options, *ports]
            core = ["taskset", "-c", sorted(os.sched_getaffinity(0))[node]] if pinned else []
            nodes.append(subprocess.Popen([*map(str, core + words)], stdout=subprocess.DEVNULL))
            while nodes_up() <= node:
                if nodes[-1].poll() is not None:
                    raise RuntimeError(f"node {node + 1} has ended")
                time.sleep(0.5)
        yield [process.pid for process in nodes]
    finally:
        for process in nodes:
            process.terminate()
        for process in nodes:
            process.wait()


def nodes_up() -> int:
    try:
        return sum(line.split()[1:2] == ["up"] for line in entrain("nodes").splitlines())
    except RuntimeError:
        return 0


def has_ended(directory: Path) -> bool:
    """Reads the events of the run, because a client would take processor time from the nodes."""
    events = directory / "events.jsonl"
    ends = [line for line in (events.read_text() if events.exists() else "").splitlines() if '"kind":"ended"' in line]
    if ends and '"state":"completed"' not in ends[-1]:
        raise RuntimeError(ends[-1])
    return bool(ends)


def processor_seconds(process_or_thread: Path) -> float:
    user, system = (process_or_thread / "stat").read_text().rpartition(") ")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def threads(process: Path, prefix: str) -> list[Path]:
    found = []
    for name in process.glob("task/*/comm"):
        with contextlib.suppress(OSError):  # the thread may have ended
            if name.read_text().startswith(prefix):
                found.append(name.parent)
    return found


def measure_stages(pid: int, directory: Path) -> Stages:
    """Samples the node and the process of its job, with their compilers and garbage collectors, until the run has ended."""
    stages = Stages()
    steps: dict[Path, dict[Path, float]] = {}
    node = Path(f"/proc/{pid}")
    before = {node: processor_seconds(node)}
    while not has_ended(directory):
        time.sleep(INTERVAL_S)
        with contextlib.suppress(OSError, ValueError):  # the process of the job, or the folder of a step, has not begun or has ended
            job = Path("/proc", str(int(" ".join(file.read_text() for file in node.glob("task/*/children")))))
            # A node with one core runs one task at a time. Beside it, workers write the network or draw figures, which no other node can.
            task, workers = next(iter(threads(job, "entrain-task-")), None), threads(job, "entrain-worker-")
            folders = [folder for pattern in STEP_FOLDERS for folder in directory.glob(pattern)]
            step = max(folders, key=lambda folder: folder.stat().st_mtime) if task else directory
            now = {path: processor_seconds(path) for path in (node, job, *workers)}
            of_node, of_job, *of_workers = (now[path] - before.get(path, 0) for path in now)
            before = now
            stages.serial += sum(of_workers)
            of_job -= sum(of_workers)
            if task and step.parent.name == ".trials":
                stages.trials += of_node + of_job
            elif task:
                steps.setdefault(step, {})[task] = steps.get(step, {}).get(task, 0) + of_node + of_job
            elif of_node > of_job:
                stages.training += of_node + of_job
            else:
                stages.serial += of_node + of_job
    stages.sessions = [[round(seconds, 2) for seconds in tasks.values()] for tasks in steps.values()]
    loops = len((directory / "learning-curve.csv").read_text().splitlines()) - 1
    parameters = json.loads((directory / "param.json").read_text())
    trial_ms, delay_ms = (float(parameters[name].removesuffix(" ms")) for name in ("train_time", "synaptic_delay"))
    stages.neurons, stages.exchanges = int(parameters["Ncells"]), loops * round(trial_ms / delay_ms)
    return stages


def submit(job: str, source: Path, options: list[str], directory: Path) -> None:
    """Submits the job in a new directory of the root, with a copy of its recording or its network."""
    if job == "fit":
        options = [str(shutil.copy(source, directory.parent)), "--seed", "1", *options]
    else:
        shutil.copytree(source, directory, ignore=shutil.ignore_patterns(".*", "events.jsonl", "perturbations", "spikes.h5"))
    entrain(job, directory, *options, "--submit")


def seconds(job: str, source: Path, options: list[str], directory: Path) -> float:
    submit(job, source, options, directory)
    began = time.monotonic()
    while not has_ended(directory):
        time.sleep(2 * INTERVAL_S)
    return time.monotonic() - began


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, allow_abbrev=False)
    parser.add_argument("job", choices=["fit", "perturb"])
    parser.add_argument("source", type=Path, help="a converted recording, or a data directory that is copied")
    parser.add_argument("--pairs", type=int, default=3)
    parser.add_argument("--stages", type=Path, metavar="FILE")
    given, options = parser.parse_known_args()
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder) / "runs"
        root.mkdir()
        with cluster(Path(folder), 1 if given.stages else 2, pinned=True) as processes:
            if given.stages:
                submit(given.job, given.source, options, root / "network")
                stages = measure_stages(processes[0], root / "network")
                given.stages.write_text(json.dumps(asdict(stages)) + "\n")
                print(f"{stages.total():.0f} s of processor time, of which {100 * stages.serial / stages.total():.1f} % stay on one node")
                return
            for pair in range(given.pairs):
                one = seconds(given.job, given.source, [*options, "--nodes", "1"], root / f"one-{pair}")
                two = seconds(given.job, given.source, options, root / f"two-{pair}")
                print(f"one node {one:.1f} s  two nodes {two:.1f} s  ratio {two / one:.2f}", flush=True)


if __name__ == "__main__":
    main()
