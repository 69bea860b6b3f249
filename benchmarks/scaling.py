#!/usr/bin/env python3
"""How long does a training loop take on one thread, on two threads, and on two nodes with one thread each?

    benchmarks/scaling.py [--rounds N] [--tls] [--ways WAY ...] [NEURONS ...]
    benchmarks/scaling.py --fit FILE

Each round trains a network in each way, one after the other. The ways are "thread", "threads", "node", "nodes", and "default", which
leaves the number of nodes to the run. Prints the median seconds of the later loops, and predictions for larger clusters. The nodes listen
on loopback, on six ports from FIRST_PORT (default: 26520). With --fit, it only predicts the time of a whole fit, from the stages that
"nodes.py --stages FILE" has measured.
"""

import argparse
import csv
import itertools
import json
import math
import os
import shutil
import statistics
import tempfile
import time
from pathlib import Path
from typing import Dict, List, NamedTuple

from nodes import Stages, cluster, entrain

WAYS = ("thread", "threads", "node", "nodes", "default")
LATENCIES_US = (5, 50)
CLUSTERS = (8, 64)
# On two nodes, this network does hardly anything but exchange spikes.
SMALLEST = 200
# As in ExchangePlan, up to so many nodes send their spikes directly to each other.
MOST_DIRECT = 8
# The time of an exchange between two nodes on loopback.
EXCHANGE_S = 23e-6
# A node works on at most so many sessions at a time. Of the work on one, this share is serial, as stages.py measures it.
MAX_SESSIONS = 4
SERIAL_SHARE = 0.15
# A cluster trains with at least this number of neurons on each node.
NEURONS_PER_NODE = 2000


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
    return statistics.median(seconds[-max(2, loops // 2):])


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
            seconds[way].append(train(directory, way, network.loops))
            print(f"{neurons} neurons, {way}: {seconds[way][-1]:.3f} s", flush=True)
            shutil.rmtree(directory)
    return seconds


def exchange_seconds(on_two: float, nodes: int, latency_us: float) -> float:
    """Seconds of an exchange, from those on two nodes on loopback, which is one frame in each direction. Each round adds the latency."""
    rounds = 1 if nodes <= MOST_DIRECT else math.ceil(math.log2(nodes))
    frames = nodes - 1 if nodes <= MOST_DIRECT else rounds
    return 0 if nodes == 1 else frames * on_two + rounds * latency_us * 1e-6


def predicted(network: Network, two_nodes: float, exchange: float, nodes: int, latency_us: float) -> float:
    """Seconds of a loop, from those of a loop on two nodes and of one exchange on loopback."""
    computing = 2 * (two_nodes - network.steps * exchange)
    return computing / nodes + network.steps * exchange_seconds(exchange, nodes, latency_us)


def step_seconds(tasks: List[float], nodes: int, cores: int) -> float:
    """Seconds of a step that is divided by sessions. The longest task begins first, in the slot that becomes free first."""
    slots = min(MAX_SESSIONS, cores, math.ceil(len(tasks) / nodes))
    slowness = SERIAL_SHARE + (1 - SERIAL_SHARE) / (cores // slots)
    ends = [0.0] * (nodes * slots)
    for seconds in sorted(tasks, reverse=True):
        ends[ends.index(min(ends))] += seconds * slowness
    return max(ends)


def fit_seconds(stages: Stages, nodes: int, cores: int) -> float:
    """Seconds of a whole fit. What stays on one node is taken to use one core."""
    trainers = min(nodes, max(1, stages.neurons // NEURONS_PER_NODE))
    training = stages.training / (trainers * cores) + stages.exchanges * exchange_seconds(EXCHANGE_S, trainers, max(LATENCIES_US))
    sessions = sum(step_seconds(tasks, nodes, cores) for tasks in stages.sessions)
    return stages.serial + training + sessions + stages.trials / (nodes * cores)


def report_fit(stages: Stages) -> None:
    for cores, nodes in itertools.product((1, 16), (1, 2, *CLUSTERS)):
        seconds = fit_seconds(stages, nodes, cores)
        gain = fit_seconds(stages, 1, cores) / seconds
        print(f"predicted for {nodes:2} nodes with {cores:2} cores: {seconds:4.0f} s, {gain:.1f} times as fast as one such node")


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
    parser.add_argument("--fit", type=Path, metavar="FILE", help="the stages of a fit")
    given = parser.parse_args()
    if given.fit:
        report_fit(Stages(**json.loads(given.fit.read_text())))
        return
    if not set(given.neurons) <= set(NETWORKS):
        parser.error(f"the networks have {list(NETWORKS)} neurons")
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        (work / "runs").mkdir()
        with cluster(work, 2, given.tls):
            results = {neurons: measure(work, neurons, given.ways, given.rounds) for neurons in given.neurons}
    report(results)


if __name__ == "__main__":
    main()
