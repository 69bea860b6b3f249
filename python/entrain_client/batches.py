"""The files of scans and screens, each of which has all perturbations of one call."""

import json
from contextlib import suppress
from pathlib import Path
from typing import Dict, List

import h5py

from .record import Record


def texts(dataset: h5py.Dataset) -> List[str]:
    return [text.decode() for text in dataset[:]]


def stored_json(dataset: h5py.Dataset) -> Record:
    content: Record = json.loads(dataset[()], object_hook=Record)
    return content


def scanned(directory: Path) -> Dict[str, Path]:
    """The file of the newest scan with each perturbation, by the name of this perturbation."""
    found = []
    for file in directory.glob("scans/*.h5"):
        with suppress(OSError, KeyError), h5py.File(file, "r") as scan:  # a file of another kind has no perturbations
            found += [(file.stat().st_mtime_ns, name, file) for name in texts(scan["scanned"])]
    return {name: file for _, name, file in sorted(found)}
