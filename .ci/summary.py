"""Summarises the last check: the time of each module and phase, the slowest test classes, and the results. Fails if a test has failed."""

import argparse
import re
import sys
from collections import defaultdict
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
MAX_CLASSES = 20

# A line with which Maven begins a goal or ends the build, after the milliseconds since its start.
STEP = re.compile(r"(\d+) \[INFO] (?:--- (?:maven-)?([a-z]+)\S* .*@ (\S+) ---|BUILD )")
PHASES = {"compiler": "compile", "surefire": "unit tests", "failsafe": "integration", "assembly": "archives", "exec": "programs"}
COLUMNS = [*PHASES.values(), "other", "total"]


def read_suites(plugin: str = "*") -> list[ElementTree.Element]:
    patterns = [f"{modules}/target/{plugin}-reports/TEST-*.xml" for modules in ("*", "examples/*", "tests/*")]
    return [ElementTree.parse(file).getroot() for pattern in patterns for file in ROOT.glob(pattern)]


def has_failed(element: ElementTree.Element) -> bool:
    return element.find(".//failure") is not None or element.find(".//error") is not None


def failed_classes(plugin: str) -> list[str]:
    """The report of a class can contain tests of another one that ran at the same time, so both are named."""
    names = {
        name for suite in read_suites(plugin) for case in suite.iter("testcase") if has_failed(case)
        for name in (suite.attrib["name"], case.attrib["classname"])}
    return sorted({name.split("$")[0] for name in names})


def print_phases() -> None:
    seconds: dict[str, dict[str, float]] = defaultdict(lambda: defaultdict(float))
    for log in sorted(ROOT.glob("target/check/maven-*.log")):
        steps = STEP.findall(log.read_text(errors="replace"))
        for (start_ms, plugin, module), (end_ms, _, _) in zip(steps, steps[1:]):
            for column in (PHASES.get(plugin, "other"), "total"):
                seconds[module][column] += (int(end_ms) - int(start_ms)) / 1000
    seconds["total"] = {column: sum(row[column] for row in seconds.values()) for column in COLUMNS}
    print(f"{'Seconds by module and phase':30}" + "".join(f"{column:>13}" for column in COLUMNS))
    for module, row in seconds.items():
        print(f"{module:30}" + "".join(f"{row[column]:13.0f}" for column in COLUMNS))


def print_tests() -> bool:
    """Returns whether there are tests, of which none has failed."""
    suites = read_suites()
    print("Slowest test classes, in seconds (several run at the same time):")
    for suite in sorted(suites, key=lambda suite: float(suite.attrib["time"]), reverse=True)[:MAX_CLASSES]:
        print(f"{float(suite.attrib['time']):8.1f}  {suite.attrib['name']}")
    cases = [case for suite in suites for case in suite.iter("testcase")]
    skipped = [case for case in cases if case.find("skipped") is not None]
    failed = [case for case in cases if has_failed(case)]
    for outcome, listed in (("skipped", skipped), ("failed", failed)):
        for case in listed:
            print(f"{outcome}: {case.attrib['classname']}.{case.attrib['name']}")
    print(f"{len(cases) - len(skipped) - len(failed)} passed, {len(failed)} failed, {len(skipped)} skipped")
    return bool(cases) and not failed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--failed", choices=("surefire", "failsafe"), help="only lists the failed classes of this Maven plugin")
    if plugin := parser.parse_args().failed:
        print(",".join(failed_classes(plugin)))
        return 0
    print_phases()
    return 0 if print_tests() else 1


if __name__ == "__main__":
    sys.exit(main())
