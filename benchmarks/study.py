"""Times the steps of a study in this source tree and in that of another release, in alternation. Needs Linux and two idle cores.

SESSION is a session of Steinmetz et al. with an area VISl, as counts in bins of 10 ms. Each line has the seconds and the processor seconds
of one step in both trees, and their ratios. Both trees make their start-up caches first.
"""

import argparse
import json
import os
import resource
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any, Callable, Dict, List, NamedTuple

HERE = Path(__file__).resolve()
READING = ["--source-bin", "10ms", "--bin", "10ms", "--keep-silence", "--by", "contrast_left", "--folds", "4"]
PUBLISHED = """seed = 1, Ncells = 66002, K = 0, L = 64, sig = 0.65
stim_on = 800 ms, stim_off = 1 s, train_duration = 3 s, learn_every = 20 ms"""
AREA, PERIOD_S = "area == 'VISl'", (0.1, 0.3)
MANY_TRIALS, SCREENED_UNITS, SCREEN_TRIALS = 400, 500, 20
WATCH_S = 0.05


class Cost(NamedTuple):
    seconds: float
    processor: float


class Outcome(NamedTuple):
    """printed: the objects of JSON. simulating: the seconds in which the command had a second thread for a trial."""

    cost: Cost
    printed: List[Any]
    simulating: float


def is_simulating(pid: int) -> bool:
    try:
        return any(name.read_text().startswith("entrain-partit") for name in Path(f"/proc/{pid}/task").glob("*/comm"))
    except OSError:  # A thread has just ended.
        return False


def command(tree: Path, *arguments: object, watch: bool = False) -> Outcome:
    before, began = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]), time.monotonic()
    words = [str(each) for each in (tree / "entrain", *arguments)]
    seen = []
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        while watch and process.poll() is None:
            seen += [time.monotonic()] if is_simulating(process.pid) else []
            time.sleep(WATCH_S)
        output = process.communicate()[0]
    if process.returncode:
        sys.exit(output)
    cost = Cost(time.monotonic() - began, sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before)
    return Outcome(cost, [json.loads(line) for line in output.splitlines() if line.startswith("{")], seen[-1] - seen[0] if seen else 0)


def convert(tree: Path, session: Path, work: Path) -> Dict[str, Cost]:
    return {"convert": command(tree, "convert", session, work / "session.h5", *READING).cost}


def published(tree: Path, _: Path, work: Path) -> Dict[str, Cost]:
    """The loop and the initial pass count as keeping all cores busy."""
    (work / "entrain.conf").write_text(PUBLISHED)
    init, _printed, initial_pass = command(tree, "init", work, watch=True)
    train, loops, _simulating = command(tree, "train", work, "-n", 1, "--output", "json")
    test = command(tree, "test", work, "-n", 1).cost
    left_out = loops[0]["elapsed_seconds"] + initial_pass
    cores = len(os.sched_getaffinity(0))
    rest = Cost(init.seconds + train.seconds + test.seconds - left_out,
                init.processor + train.processor + test.processor - left_out * cores)
    passing = Cost(initial_pass, initial_pass * cores)
    return {"init": init, "train": train, "test": test, "initial pass": passing, "all, without loop and initial pass": rest}


def trials(tree: Path, session: Path, work: Path) -> Dict[str, Cost]:
    convert(tree, session, work)
    command(tree, "fit", work / "network", work / "session.h5", "--seed", 1)
    environment = {**os.environ, "PYTHONPATH": str(tree / "python"), "ENTRAIN_HOME": str(tree)}
    printed = subprocess.check_output([sys.executable, "-c", f"import runpy; runpy.run_path({str(HERE)!r})['questions']()"],
                                      cwd=work, env=environment)
    return {name: Cost(*cost) for name, cost in json.loads(printed).items()}


def processor_seconds() -> float:
    """Those of this process and of its engines."""
    children = [pid for file in Path("/proc/self/task").glob("*/children") for pid in file.read_text().split()]
    ticks = sum(int(field) for pid in children for field in Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].split()[11:13])
    return time.process_time() + ticks / os.sysconf("SC_CLK_TCK")


def questions() -> None:
    """Asks the network in the working directory, with the client of one tree, and prints the costs."""
    import entrain_client as entrain

    network = entrain.open("network")
    calls: Dict[str, Callable[[], object]] = {
        "first perturb": lambda: network.perturb(silence=AREA, during_s=PERIOD_S),
        "simulate(20)": lambda: network.simulate(20),
        "scan of 20": lambda: network.scan(drive=(AREA, [step / 50 for step in range(1, 21)]), during_s=PERIOD_S),
        "test(400)": lambda: network.test(MANY_TRIALS),
        "perturb(400)": lambda: network.perturb(MANY_TRIALS, silence=AREA, during_s=PERIOD_S),
    }
    if hasattr(network, "screen"):
        calls["screen"] = lambda: network.screen(SCREEN_TRIALS, silence=entrain.by_index(list(range(SCREENED_UNITS))), during_s=PERIOD_S)
    costs = {}
    for name, call in calls.items():
        began, before = time.monotonic(), processor_seconds()
        call()
        costs[name] = Cost(time.monotonic() - began, processor_seconds() - before)
    if "screen" in costs:
        share = (SCREENED_UNITS + 1) * SCREEN_TRIALS / MANY_TRIALS
        costs["as many test trials as in the screen"] = Cost(*(share * each for each in costs["test(400)"]))
    print(json.dumps(costs))


def main() -> None:
    parts = {part.__name__: part for part in (convert, trials, published)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=parts)
    parser.add_argument("session", type=Path)
    parser.add_argument("other", type=Path, help="the source tree of another release")
    parser.add_argument("--pairs", type=int, default=3)
    given = parser.parse_args()
    os.environ["ENTRAIN_CACHE"] = "now"
    trees = [HERE.parents[1], given.other.resolve()]

    def measure(part: Callable[[Path, Path, Path], Dict[str, Cost]], tree: Path) -> Dict[str, Cost]:
        work = Path(tempfile.mkdtemp())
        try:
            return part(tree, given.session.resolve(), work)
        finally:
            shutil.rmtree(work)

    for tree in trees:
        for name in ("convert", "train", "fit"):  # Each makes the cache of its kind, before it misses its arguments.
            subprocess.run([tree / "entrain", name], capture_output=True, check=False)
    for _ in range(given.pairs):
        own, other = (measure(parts[given.part], tree) for tree in trees)
        for name, cost in own.items():
            line = f"{name:38} {cost.seconds:6.2f} s, processor {cost.processor:6.2f} s"
            if name in other:
                seconds, processor = other[name]
                line += f"; other {seconds:6.2f} s, {processor:6.2f} s"
                line += f"; ratios {cost.seconds / seconds:.2f}, {cost.processor / processor:.2f}"
            print(line, flush=True)


if __name__ == "__main__":
    main()
