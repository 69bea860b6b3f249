"""Prints the slowest test classes of the last build, the skipped tests, and how many tests passed."""

from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
MAX_CLASSES = 20


def main() -> None:
    reports = [file for modules in ("*", "examples/*", "tests/*") for file in ROOT.glob(f"{modules}/target/*-reports/TEST-*.xml")]
    suites = [ElementTree.parse(file).getroot() for file in reports]
    print("Slowest test classes, in seconds (up to two run at the same time):")
    for suite in sorted(suites, key=lambda suite: float(suite.attrib["time"]), reverse=True)[:MAX_CLASSES]:
        print(f"{float(suite.attrib['time']):8.1f}  {suite.attrib['name']}")
    cases = [case for suite in suites for case in suite.iter("testcase")]
    skipped = [case for case in cases if case.find("skipped") is not None]
    failed = [case for case in cases if case.find("failure") is not None or case.find("error") is not None]
    for case in skipped:
        print(f"skipped: {case.attrib['classname']}.{case.attrib['name']}")
    print(f"{len(cases) - len(skipped) - len(failed)} passed, {len(failed)} failed, {len(skipped)} skipped")


if __name__ == "__main__":
    main()
