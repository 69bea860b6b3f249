#!/usr/bin/env python3
"""How long does a training loop take on one thread, on two threads, and on two nodes with one thread each?

    benchmarks/scaling.py [--rounds N] [--tls] [--ways WAY ...] [NEURONS ...]

Each round trains a network in each way, one after the other. The ways are "thread", "threads", "node", "nodes", and "default", which
leaves the number of nodes to the run. Prints the median seconds of the later loops, and what the model of RunSize predicts for larger
clusters. The nodes listen on loopback, on six ports from FIRST_PORT (default: 26520).
"""

import argparse
import contextlib
import csv
import itertools
import math
import os
import shutil
import statistics
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Dict, Iterator, List, NamedTuple

ENTRAIN = os.environ.get("ENTRAIN", str(Path(__file__).resolve().parents[1] / "entrain"))
PORT = int(os.environ.get("FIRST_PORT", "26520"))
WAYS = ("thread", "threads", "node", "nodes", "default")
LATENCIES_US = (5, 50)
CLUSTERS = (8, 64)
# On two nodes, this network does hardly anything but exchange spikes.
SMALLEST = 200


class Network(NamedTuple):
    parameters: str
    steps: int
    loops: int


# The largest one is that of Arthur, Kim, Chen, Preibisch and Darshan (2023), with shared inputs.
NETWORKS = {
    SMALLEST: Network("pree = 0.2, L = 10", 20_000, 100),
    4096: Network("", 20_000, 24),
    10_000: Network("K = 512, L = 45", 20_000, 8),
    66_002: Network(
        "K = 0, L = 64, sig = 0.65, stim_on = 800 ms, stim_off = 1 s, train_duration = 3 s, learn_every = 20 ms\n"
        "plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args.group = 16 }",
        40_000,
        3,
    ),
}


def entrain(*words: object) -> str:
    done = subprocess.run([ENTRAIN, *map(str, words)], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(done.stderr)
    return done.stdout


@contextlib.contextmanager
def cluster(work: Path, tls: bool) -> Iterator[None]:
    """Runs two nodes with one thread each, whose root is the folder ``runs``."""
    os.environ.update(ENTRAIN_ADDRESS=f"{'https' if tls else 'http'}://localhost:{PORT + 2}", ENTRAIN_TOKEN=str(work / "token"))
    options = ["--root", work / "runs", "--token", work / "token", "--threads", 1, "--host", "localhost", "--join", f"localhost:{PORT}"]
    if tls:
        entrain("certs", work / "certs", "--node", "localhost")
        os.environ["ENTRAIN_CA"] = str(work / "certs" / "ca" / "ca.pem")
        options += ["--tls", work / "certs" / "localhost"]
    nodes: List["subprocess.Popen[bytes]"] = []
    try:
        for node in range(2):
            ports = ["--port", PORT + node, "--api-port", PORT + 2 + node, "--data-port", PORT + 4 + node]
            words = ["node", "--name", f"node{node + 1}", "--log", work / f"node{node + 1}.log", *options, *ports]
            nodes.append(subprocess.Popen([ENTRAIN, *map(str, words)], stdout=subprocess.DEVNULL))
            while nodes_up() <= node:
                if nodes[-1].poll() is not None:
                    raise RuntimeError(f"node {node + 1} has ended")
                time.sleep(0.5)
        yield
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


def train(directory: Path, way: str, loops: int) -> float:
    """Trains from the beginning, and returns the median seconds of the later loops."""
    if way in ("thread", "threads"):
        entrain("train", directory, "-n", loops, "--threads", 1 if way == "thread" else 2)
    else:
        size = [] if way == "default" else ["--nodes", "1" if way == "node" else "2"]
        entrain("submit", directory, "-n", loops, *size)
        events = directory / "events.jsonl"
        while '"kind":"ended"' not in (events.read_text() if events.exists() else ""):  # a client would take time from the nodes
            time.sleep(0.5)
    with (directory / "learning-curve.csv").open() as file:
        seconds = [float(row["elapsed_s"]) for row in csv.DictReader(file)]
    if len(seconds) != loops:
        raise RuntimeError(f"{directory}: has {len(seconds)} of {loops} loops")
    return statistics.median(seconds[-max(2, loops // (4 if way == "default" else 2)):])


def measure(work: Path, neurons: int, ways: List[str], rounds: int) -> Dict[str, List[float]]:
    network = NETWORKS[neurons]
    original = work / str(neurons)
    original.mkdir()
    (original / "entrain.conf").write_text(f"seed = 1\nNcells = {neurons}\n{network.parameters}\n")
    entrain("init", original)
    seconds: Dict[str, List[float]] = {way: [] for way in ways}
    for number in range(rounds):
        for way in ways:
            directory = work / "runs" / f"{neurons}-{way}-{number}"
            shutil.copytree(original, directory, copy_function=os.link)
            # A run needs time to try both sizes.
            loops = network.loops if way != "default" else max(24, round(45 / min(times[-1] for times in seconds.values() if times)))
            seconds[way].append(train(directory, way, loops))
            print(f"{neurons} neurons, {way}: {seconds[way][-1]:.3f} s", flush=True)
            shutil.rmtree(directory)
    return seconds


def predicted(network: Network, two_nodes: float, exchange: float, nodes: int, latency_us: float) -> float:
    """Seconds of a loop, from those of a loop on two nodes and of one exchange on loopback. Each round of an exchange adds the latency."""
    computing = 2 * (two_nodes - network.steps * exchange)
    return computing / nodes + network.steps * (exchange + latency_us * 1e-6) * math.log2(nodes)


def report(results: Dict[int, Dict[str, List[float]]]) -> None:
    medians = {neurons: {way: statistics.median(times) for way, times in seconds.items()} for neurons, seconds in results.items()}
    for neurons, seconds in results.items():
        for way, times in seconds.items():
            ratios = [own / first for own, first in zip(times, next(iter(seconds.values())))]
            spread = f"{min(ratios):.2f} to {max(ratios):.2f}"
            print(f"{neurons:6} {way:8} {medians[neurons][way]:7.3f} s  ratio {statistics.median(ratios):.2f} ({spread})")
    smallest = medians.pop(SMALLEST, {})
    if "nodes" in smallest:
        exchange = (smallest["nodes"] - min(smallest.values()) / 2) / NETWORKS[SMALLEST].steps
        print(f"one exchange: {exchange * 1e6:.1f} µs")
        for neurons, nodes, latency in itertools.product(medians, CLUSTERS, LATENCIES_US):
            loop = predicted(NETWORKS[neurons], medians[neurons]["nodes"], exchange, nodes, latency)
            print(f"{neurons:6} predicted for {nodes} nodes and a latency of {latency} µs: {loop:.2f} s")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("neurons", type=int, nargs="*", default=list(NETWORKS), help=f"of {list(NETWORKS)}")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--ways", nargs="+", choices=WAYS, default=["thread", "threads", "nodes"])
    parser.add_argument("--tls", action="store_true", help="encrypt the links between the nodes")
    given = parser.parse_args()
    if given.ways[0] == "default" or not set(given.neurons) <= set(NETWORKS):
        parser.error(f"the first way must not be 'default', and the networks have {list(NETWORKS)} neurons")
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        (work / "runs").mkdir()
        with cluster(work, given.tls):
            results = {neurons: measure(work, neurons, given.ways, given.rounds) for neurons in given.neurons}
    report(results)


if __name__ == "__main__":
    main()
