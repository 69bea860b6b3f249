"""Tests of when Python keeps its engine and when it takes another one. They need Linux, and an unpacked archive."""

import os
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import unittest
import warnings
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from pathlib import Path
from typing import Any, ContextManager
from unittest import mock

from entrain_client import command, engine_process

PARAMETERS = "seed = 3, Ncells = 64, K = 8, L = 4, train_duration = 100 ms, stim_on = 30, stim_off = 40, u0_skip_time = 50\n"
PLUGIN = """
public final class Constant implements io.entrain.input.Stimulus {
  public void draw(int task, int neuron, double[] rows) {
    System.out.println("end 7");
    java.util.Arrays.fill(rows, %s);
  }
}
"""
# The fork outlives its parent, until the test closes standard input.
FORKING = """
import os, sys
from entrain_client import command, engine_process
command.ready()
if os.fork():
    print(engine_process._idle[-1].process.pid, flush=True)
sys.stdin.read()
"""


def engine() -> "subprocess.Popen[bytes]":
    """The process that has run the last command."""
    return engine_process._idle[-1].process


def java_options(options: str) -> ContextManager[Any]:
    return mock.patch.dict(os.environ, ENTRAIN_JAVA_OPTS=f"{os.environ.get('ENTRAIN_JAVA_OPTS', '')} {options}")


class EngineTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name).resolve()
        self.network = self.directory("network")
        warnings.simplefilter("ignore", command.EntrainWarning)

    def directory(self, name: str, parameters: str = "") -> Path:
        (self.folder / name).mkdir(parents=True)
        (self.folder / name / "entrain.conf").write_text(PARAMETERS + parameters)
        return self.folder / name

    def seed(self, directory: object = None) -> int:
        return int(command.run("param", directory or self.network)[0].seed.value)

    def test_is_kept_after_a_command_and_after_a_refusal(self) -> None:
        self.seed()
        first = engine()
        self.assertRaisesRegex(command.EntrainError, "missing", self.seed, self.folder / "missing")
        with warnings.catch_warnings():
            warnings.simplefilter("error")  # the message is not repeated
            self.assertEqual(self.seed(), 3)
        self.assertIs(engine(), first)

    def test_reads_a_file_that_has_changed_with_the_same_size_and_time(self) -> None:
        self.seed()
        file = self.network / "entrain.conf"
        before = file.stat()
        file.write_text(PARAMETERS.replace("seed = 3", "seed = 4"))
        os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))
        self.assertEqual(self.seed(), 4)

    def test_gives_the_bits_of_a_new_process_and_keeps_no_file_open(self) -> None:
        other, alone = self.directory("other", "seed = 5, sig = 0.3, FloatPrecision = float64"), self.directory("alone")
        for directory in (other, self.network):
            command.run("init", directory)
            command.run("train", directory, "-n", 2)
            command.run("test", directory, "--no-plot")
        for words in (["init"], ["train", "-n", "2"]):
            subprocess.run([command.find(), *words, alone], check=True, capture_output=True)
        for file in ("wpWeightIn-ckpt2.h5", "P-ckpt2.h5"):
            self.assertEqual((self.network / file).read_bytes(), (alone / file).read_bytes())
        process = Path(f"/proc/{engine().pid}")
        held = (process / "maps").read_text() + "".join(os.path.realpath(file) for file in (process / "fd").iterdir())
        self.assertNotIn(str(self.folder), held)

    def test_compiles_a_changed_plugin_and_does_not_take_its_output_for_an_answer(self) -> None:
        directory = self.directory("plugin", "stimulus { plugin = Constant.java }")
        stimuli = set()
        for current in ("0.25", "0.75"):
            (directory / "Constant.java").write_text(PLUGIN % current)
            with self.assertWarnsRegex(command.EntrainWarning, "end 7"):
                command.run("init", directory)
            stimuli.add((directory / "X_stim.h5").read_bytes())
        self.assertEqual(len(stimuli), 2)

    def test_is_replaced_if_a_library_is_added(self) -> None:
        libraries = self.folder / "installation" / "lib"
        shutil.copytree(Path(command.find()).parents[1] / "lib", libraries, copy_function=os.symlink)
        shutil.copy(command.find(), libraries.parent)
        with mock.patch.dict(os.environ, ENTRAIN_HOME=str(libraries.parent)):
            self.seed()
            first = engine()
            shutil.make_archive(str(self.folder / "plugin"), "zip", self.network)
            shutil.move(self.folder / "plugin.zip", libraries / "plugin.jar")
            self.assertEqual(self.seed(), 3)
            self.assertIn("plugin.jar", "".join(os.path.realpath(file) for file in Path(f"/proc/{engine().pid}/fd").iterdir()))
            self.assertEqual(first.returncode, 0)

    def test_follows_the_working_directory_even_if_it_is_made_again(self) -> None:
        self.addCleanup(os.chdir, os.getcwd())
        for seed in (5, 6):
            shutil.rmtree(self.folder / "work", ignore_errors=True)
            os.chdir(self.directory("work/relative", f"seed = {seed}").parent)
            self.assertEqual(self.seed("relative"), seed)

    def test_follows_the_environment(self) -> None:
        self.seed()
        first = engine()
        with java_options("-XX:+NoSuchOption"), mock.patch("sys.stderr"):
            self.assertRaises(command.EntrainError, self.seed)
        self.assertIsNotNone(first.returncode)

    def test_follows_the_umask(self) -> None:
        self.seed()
        self.addCleanup(os.umask, os.umask(0o027))
        command.run("init", self.network)
        self.assertEqual((self.network / "param.json").stat().st_mode & 0o777, 0o640)

    def test_is_replaced_if_it_has_died_even_if_python_has_not_noticed(self) -> None:
        self.seed()
        first = engine()
        first.kill()
        with mock.patch.object(first, "poll", side_effect=[None, -signal.SIGKILL, -signal.SIGKILL, -signal.SIGKILL]):
            self.assertEqual(self.seed(), 3)

    def test_reports_a_death_during_a_command(self) -> None:
        command.run("init", self.network)
        first = engine()
        with closing(command.lines("train", self.network, "--until", 10_000_000)) as loops:
            next(loops)
            first.kill()
            self.assertRaises(command.EntrainError, list, loops)
        self.assertEqual(self.seed(), 3)

    def test_is_replaced_after_a_lack_of_memory(self) -> None:
        directory = self.directory("plugin", "stimulus { plugin = Constant.java }")
        (directory / "Constant.java").write_text(PLUGIN % "new double[1 << 30][8].length")
        self.seed()
        first = engine()
        self.assertRaisesRegex(command.EntrainError, "memory", command.run, "init", directory)
        self.assertEqual(first.returncode, 1)
        self.assertEqual(self.seed(), 3)

    def test_ends_after_a_command_with_a_large_heap_or_for_gpus(self) -> None:
        command.run("init", self.network)
        first = engine()
        command.run("test", self.network, "--no-plot", "--gpu")
        self.assertEqual(first.returncode, 0)
        with java_options("-Dentrain.engine.max-kept-heap-bytes=1000000"):
            self.assertEqual(self.seed(), 3)
            self.assertEqual(engine_process._idle, [])

    def test_shrinks_its_heap_and_then_ends_if_it_is_idle(self) -> None:
        log = self.folder / "collections.log"
        at_once = "-Dentrain.engine.shrink-after-ms=0 -Dentrain.engine.end-after-ms=0"
        with java_options(f"{at_once} -XX:InitialHeapSize=500m -Xlog:gc:file={log}"):
            command.ready()
            self.assertEqual(engine().wait(), 0)
        last_heap_mb = int(log.read_text().rpartition("M)")[0].rpartition("(")[2])
        self.assertLess(last_heap_mb, 100)

    def test_ignores_ctrl_c_while_it_is_idle(self) -> None:
        self.seed()
        idle = engine_process._idle.pop()
        idle.process.send_signal(signal.SIGINT)
        idle.stop()
        self.assertIn(idle.process.returncode, (0, 128 + signal.SIGTERM))

    def test_runs_calls_of_several_threads_side_by_side(self) -> None:
        directories = [self.directory(f"of-thread-{seed}", f"seed = {seed}") for seed in (5, 6)]
        both_running = threading.Barrier(2)

        def seed(directory: Path) -> int:
            results = command.lines("param", directory)
            shown = next(results)
            both_running.wait()
            self.assertEqual(list(results), [])
            return int(shown.seed.value)

        with ThreadPoolExecutor(2) as threads:
            self.assertEqual(list(threads.map(seed, directories)), [5, 6])

    def test_ends_the_command_of_another_thread_on_ctrl_c(self) -> None:
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        arguments = self.folder / "arguments"
        os.mkfifo(arguments)
        with java_options("-Dentrain.test=interrupted"), ThreadPoolExecutor(1) as threads:
            command.ready()
            first = engine()
            call = threads.submit(command.run, "param", f"@{arguments}")
            with arguments.open("w"):  # the command waits for more
                while first.returncode is None:
                    first.send_signal(signal.SIGINT)
                    with suppress(subprocess.TimeoutExpired):
                        first.wait(0.05)
            self.assertRaisesRegex(command.EntrainError, "exit code 130", call.result)

    def test_gives_a_fork_its_own_engine(self) -> None:
        self.seed()
        first = engine()
        child = os.fork()
        if child == 0:
            try:
                os._exit(0 if self.seed() == 3 and engine().pid != first.pid else 1)
            finally:
                os._exit(2)
        self.assertEqual(os.waitpid(child, 0)[1], 0)
        self.seed()
        self.assertIs(engine(), first)

    def test_ends_if_python_is_killed_although_a_fork_lives_on(self) -> None:
        words = [sys.executable, "-c", FORKING]
        with java_options("-Dentrain.engine.end-after-ms=86400000"):
            with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as python:
                assert python.stdout is not None
                with open(os.pidfd_open(int(python.stdout.readline())), "rb") as ended:
                    python.kill()
                    self.assertEqual(select.select([ended], [], [])[0], [ended])


if __name__ == "__main__":
    unittest.main()
