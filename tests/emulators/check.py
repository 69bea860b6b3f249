"""Checks Entrain for Windows in Wine, and for ARM in QEMU, against its results on this machine.

Needs Debian with the packages wine, wine64 and qemu-user, javac and micromamba. Downloads stay in target/emulators.
Arguments are those of unittest, such as the name of a class.
"""

import csv
import random
import shutil
import socket
import unittest
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import cache

import systems
from systems import ROOT, WINE, System

CACHE = ROOT / "target/emulators"
WORK = CACHE / "work"
CONVERT = ("--trials", "trials.csv", "--window", "0s:0.2s", "--folds", 5)
FIT = ("--seed", 1, "-n", 4)
HOST = System([], {}, ROOT)
TEST_LIBRARIES = (
    "org.junit.platform:junit-platform-console-standalone:1.14.4", "org.assertj:assertj-core:3.27.7", "com.google.jimfs:jimfs:1.3.2",
    "com.google.guava:guava:33.5.0-jre", "com.google.guava:failureaccess:1.0.3")


@cache
def linux() -> System:
    """Builds the program, and makes the fit that the others must equal."""
    HOST.run(ROOT / "entrain", "--version")
    shutil.rmtree(WORK, ignore_errors=True)
    WORK.mkdir(parents=True)
    draw = random.Random(7)
    spikes = [(unit, trial + 0.2 * draw.betavariate(1 + unit % 4, 2)) for trial in range(30) for unit in range(12) for _ in range(4)]
    (WORK / "spikes.csv").write_text("unit,spike_time\n" + "".join(f"{unit},{time:.4f}\n" for unit, time in spikes))
    (WORK / "trials.csv").write_text("start_time,stop_time\n" + "".join(f"{trial},{trial + 0.2}\n" for trial in range(30)))
    system = systems.linux(CACHE, WORK)
    system.entrain("convert", "spikes.csv", "session.h5", *CONVERT)
    system.entrain("fit", "linux", "session.h5", *FIT)
    return system


def digest(network: str) -> str:
    with (WORK / network / "learning-curve.csv").open() as curve:
        return list(csv.DictReader(curve))[-1]["digest"]


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


@contextmanager
def node(system: System, name: str) -> Iterator[tuple[str, ...]]:
    """Runs a node on loopback, and gives the options of its clients."""
    (WORK / name).mkdir()
    port = free_port()
    token = ("--token", f"{name}-secrets/token")
    command = [*system.launcher, "node", "--root", name, "--port", 0, "--api-port", port, *token]
    with system.start(*command) as process, ThreadPoolExecutor() as reader:
        try:
            assert process.stdout is not None
            output = ""
            while f":{port}" not in output:
                line = process.stdout.readline()
                assert line, output
                output += line
            reader.submit(lambda log: (WORK / f"{name}.log").write_text(log.read()), process.stdout)
            yield ("--address", f"http://127.0.0.1:{port}", *token)
        finally:
            process.terminate()


class Windows(unittest.TestCase):
    system: System

    @classmethod
    def setUpClass(cls) -> None:
        linux()
        cls.system = systems.windows(CACHE, WORK)

    def test_fit_has_the_weights_of_linux_and_can_be_used_there(self) -> None:
        self.system.entrain("convert", "spik*.csv", "\u9f20.h5", *CONVERT)
        self.system.entrain("fit", "V1&LM", "\u9f20.h5", *FIT)
        self.assertEqual(digest("V1&LM"), digest("linux"))
        self.assertEqual((WORK / "\u9f20.h5").read_bytes(), (WORK / "session.h5").read_bytes())
        self.assertEqual([file.name for file in WORK.glob("V1&LM/*.json") if {*b"\r\\"} & {*file.read_bytes()}], [])
        self.assertNotIn("not found", linux().entrain("perturb", "V1&LM", "--silence", "25%", "-n", 2))

    def test_python_starts_and_stops_the_engine(self) -> None:
        self.assertIn("OK", self.system.run(WINE, "C:/conda/python.exe", "C:/R&D/entrain/python/tests/test_process.py"))

    def test_client_of_a_linux_node(self) -> None:
        self.submit_and_fetch(linux(), "linux-node")

    def test_node(self) -> None:
        self.submit_and_fetch(self.system, "windows-node")

    def submit_and_fetch(self, server: System, name: str) -> None:
        with node(server, name) as cluster:
            self.system.entrain("fit", f"on-{name}", ".\\session.h5", *FIT, "--submit", "--wait", *cluster)
            self.system.entrain("fetch", f"on-{name}", *cluster)
        self.assertEqual(digest(f"on-{name}"), digest("linux"))

    def test_unit_tests_of_tokens_and_files(self) -> None:
        folder = CACHE / "junit"
        if not folder.exists():
            for library in TEST_LIBRARIES:
                HOST.run(ROOT / "mvnw", "-N", "dependency:copy", f"-Dartifact={library}", f"-DoutputDirectory={folder}")
        HOST.run(ROOT / "mvnw", "test-compile", "-pl", "cluster", "-am")
        tops = [ROOT / module / "target/test-classes" for module in ("config", "cluster")]
        classes = {str(file.relative_to(top)): file.read_bytes() for top in tops for file in top.rglob("*.class")}
        systems.write_for_java_24(folder / "tests.jar", classes)
        print(self.system.run(
            WINE, "C:/conda/Library/lib/jvm/bin/java.exe", *self.system.variables["ENTRAIN_JAVA_OPTS"].split(),
            "-cp", f"C:/R&D/entrain/lib/*;Z:{folder}/*", "org.junit.platform.console.ConsoleLauncher", "execute", "--fail-if-no-tests",
            "--details=summary", f"--scan-classpath=Z:{folder}/tests.jar",
            "--include-classname=.+[.](files[.].+|transfer[.].+|Access.+|PrivateFile|AclProtection|ConfinedRoots)Test"))


class Arm(unittest.TestCase):
    def test_fit_has_the_weights_of_x86(self) -> None:
        linux()
        system = systems.arm(CACHE, WORK)
        self.assertIn("aarch64", system.entrain("--version"))
        system.entrain("fit", "arm", "session.h5", *FIT)
        self.assertEqual(digest("arm"), digest("linux"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
