"""Asks Entrain whether the results in a data directory describe its current network."""

import functools
from pathlib import Path
from typing import Dict, Tuple

from . import command
from .command import EntrainError
from .record import Record


def state(directory: Path, file: str) -> Record:
    """What ``entrain results`` says of a file: its ``state`` and a ``message``. A file that it does not list counts as current."""
    return _listed(directory, version(directory)).get(file, Record(state="current", message=""))


def check(directory: Path, file: str) -> None:
    """Raises an error if a result is stale, and warns if it describes another checkpoint than the default one."""
    found = state(directory, file)
    if found.state == "stale":
        raise EntrainError(f"{directory}: {found.message}")
    if found.message:
        command.warn(f"{directory}: {found.message}")


def version(directory: Path) -> Tuple[Tuple[int, int], ...]:
    """Differs whenever a file was written. Entrain replaces files, or appends to the learning curve."""
    names = ("ckpt*.json", "provenance.json", "entrain.conf", "learning-curve.csv", "test.h5", "spikes.h5", "comparison*", "fit.json")
    return _stamps(directory, *names, "cross-validation.csv", "fold*/ckpt*.json")


def test_version(directory: Path) -> Tuple[Tuple[int, int], ...]:
    """Differs whenever the network was trained or tested."""
    return _stamps(directory, "ckpt*.json", "test.h5")


def _stamps(directory: Path, *patterns: str) -> Tuple[Tuple[int, int], ...]:
    files = sorted(file for pattern in patterns for file in directory.glob(pattern))
    return tuple((found.st_ino, found.st_mtime_ns) for found in (file.stat() for file in files if file.exists()))


@functools.lru_cache(maxsize=256)
def _listed(directory: Path, _version: object) -> Dict[str, Record]:
    """The command runs only once for each version of the files. Results can be read without it, as on a client of a cluster."""
    try:
        return {result.file: result for result in command.run("results", directory)}
    except EntrainError as error:
        command.warn(f"{directory}: it was not checked whether the results describe the current network: {error}")
        return {}
