"""Adds the engine to the package: from the unpacked archive around this folder, or from the source tree, which is built if necessary."""

import contextlib
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from setuptools import setup
from setuptools.command.bdist_wheel import bdist_wheel
from setuptools.command.build_py import build_py

ROOT = Path(__file__).resolve().parent.parent
SCRIPT = "entrain.cmd" if os.name == "nt" else "entrain"


def engine() -> "tuple[Path, list[Path]]":
    """The script that starts the engine, and the files of its folder ``lib``."""
    if (ROOT / "lib" / "compute.options").is_file():
        return ROOT / "bin" / SCRIPT, sorted(file for file in (ROOT / "lib").iterdir() if file.is_file())
    if not (ROOT / "pom.xml").is_file():
        sys.exit("entrain: the sources of the engine are missing; install from the repository or from an unpacked archive of Entrain")
    build_engine()
    cli = ROOT / "cli"
    built = cli / "target" / "quick"
    for_the_script = [cli / "compute.options", cli / "toolchain.sh", built / "entrain.digest"]
    return ROOT / SCRIPT, [*for_the_script, built / "entrain.jar", *sorted((built / "lib").glob("*.jar"))]


def build_engine() -> None:
    """Lets the script build the engine. Its messages, which say what it downloads, also go to the terminal, because pip hides them."""
    environment = {**os.environ, "ENTRAIN_JAVA_OPTS": "-XX:AOTMode=off"}  # no cache for a folder that pip deletes
    with subprocess.Popen([str(ROOT / SCRIPT), "--version"], env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as script:
        for line in script.stderr or ():
            sys.stderr.buffer.write(line)
            if os.name != "nt" and not sys.stderr.isatty():
                with contextlib.suppress(OSError), open("/dev/tty", "wb") as terminal:
                    terminal.write(line)
    if script.returncode != 0:
        sys.exit(1)  # the script has printed the reason


class BuildWithEngine(build_py):
    """Copies the engine to ``entrain_client/engine``, with the folders of an archive."""

    def run(self) -> None:
        if getattr(self, "editable_mode", False):
            super().run()
            return  # the package then finds the source tree
        script, libraries = engine()  # first, because it may end the installation
        super().run()
        folder = Path(self.build_lib) / "entrain_client" / "engine"
        shutil.rmtree(folder, ignore_errors=True)
        for name in ("bin", "lib"):
            (folder / name).mkdir(parents=True)
        shutil.copy2(script, folder / "bin")
        for name in ("LICENSE", "NOTICE"):
            shutil.copy2(ROOT / name, folder.parent)
        for file in libraries:
            shutil.copy2(file, folder / "lib")
        if (ROOT / "runtime").is_dir():  # in an archive with Java inside
            shutil.copytree(ROOT / "runtime", folder / "runtime")


class PlatformWheel(bdist_wheel):
    """A wheel for this platform and every Python 3."""

    def finalize_options(self) -> None:
        super().finalize_options()
        self.root_is_pure = False

    def get_tag(self) -> "tuple[str, str, str]":
        return "py3", "none", super().get_tag()[2]


with tempfile.TemporaryDirectory() as folder:  # the copies are too large to stay here
    setup(cmdclass={"build_py": BuildWithEngine, "bdist_wheel": PlatformWheel}, options={"build": {"build_base": folder}})
