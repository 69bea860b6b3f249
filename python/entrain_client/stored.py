"""Asks Entrain whether the results in a data directory describe its current network."""

import contextlib
import functools
import json
from pathlib import Path
from typing import Dict, Optional, Tuple

import h5py

from . import command
from .command import EntrainError
from .record import Record

# The folder for simulations that must not replace the trials of a fit. Its file "version" says whether they are the last test.
SIMULATED = ".simulated"


def state(directory: Path, file: str) -> Record:
    """What ``entrain results`` says of a file: its ``state`` and a ``message``. A file that it does not list counts as current."""
    # Perturbations are no part of the version, because they leave all other results as they are.
    perturbed = file.startswith(("perturbations/", "scans/", "screens/"))
    verdicts = _stamps(directory, "perturbations/*-verdicts.csv", "scans/*.h5", "screens/*.h5") if perturbed else ()
    return _listed(directory, version(directory) + verdicts).get(file, Record(state="current", message=""))


def upgraded(directory: Path, file: str) -> Record:
    """The JSON that belongs to a result, as the engine gives it if the stored one does not have today's form; otherwise empty."""
    content: Record = state(directory, file).get("upgraded", Record())
    return content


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
    return _stamps(directory, *names, "held-out-trials.h5", "cross-validation.csv", "fold*/ckpt*.json")


def test_version(directory: Path) -> Tuple[Tuple[int, int], ...]:
    """Differs whenever the network was trained or tested."""
    return _stamps(directory, "ckpt*.json", "test.h5")


def last_simulation(directory: Path) -> Optional[Path]:
    """The folder of the last test, if that was a simulation beside the trials of a fit."""
    file = directory / SIMULATED / "version"
    return file.parent if file.exists() and file.read_text(encoding="ascii") == str(test_version(directory)) else None


def last_comparison(directory: Path) -> Path:
    """The folder of the last comparison. That of other trials counts only as long as it has the weights of the last test."""
    mark = directory / "comparisons" / "latest"
    folder = mark.parent / mark.read_text(encoding="ascii").strip() if mark.exists() else directory
    if folder == directory or not (folder / "comparison.json").exists() or not (directory / "test.h5").exists():
        return directory
    inputs = json.loads((folder / "comparison.json").read_text(encoding="utf-8"))["inputs"]
    with h5py.File(directory / "test.h5", "r") as test:
        digest = test.attrs.get("weights_digest", inputs["weights_digest"])  # the attribute is optional
    return folder if inputs["weights_digest"] == (digest.decode() if isinstance(digest, bytes) else digest) else directory


def _stamps(directory: Path, *patterns: str) -> Tuple[Tuple[int, int], ...]:
    stamps = []
    for file in sorted(file for pattern in patterns for file in directory.glob(pattern)):
        with contextlib.suppress(FileNotFoundError):  # another call may delete it at any time
            found = file.stat()
            stamps.append((found.st_ino, found.st_mtime_ns))
    return tuple(stamps)


@functools.lru_cache(maxsize=256)
def _listed(directory: Path, _version: object) -> Dict[str, Record]:
    """The command runs only once for each version of the files. Results can be read without it, as on a client of a cluster."""
    try:
        return {result.file: result for result in command.run("results", directory)}
    except EntrainError as error:
        command.warn(f"{directory}: it was not checked whether the results describe the current network: {error}")
        return {}
