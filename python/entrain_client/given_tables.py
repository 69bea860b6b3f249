"""Saves arrays from which a network is initialised."""

import contextlib
from pathlib import Path
from typing import Iterator

import h5py
import numpy as np

from .command import EntrainError


@contextlib.contextmanager
def given_table(file: Path, table: np.ndarray) -> Iterator[Path]:
    """Saves an array for a command. If that fails, the file is restored, because the existing network was made from it."""
    earlier = file.with_name("." + file.name)
    if file.exists():
        if not _is_given_table(file):
            raise EntrainError(f"{file}: was not written by init(), and is not replaced; move it elsewhere")
        file.replace(earlier)
    try:
        with h5py.File(file, "w") as target:
            target["table"] = table
        yield file
    except BaseException:
        file.unlink(missing_ok=True)
        if earlier.exists():
            earlier.replace(file)
        raise
    earlier.unlink(missing_ok=True)


def _is_given_table(file: Path) -> bool:
    if not h5py.is_hdf5(file):
        return False
    with h5py.File(file, "r") as source:
        return list(source) == ["table"]
