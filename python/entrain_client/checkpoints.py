"""Finds and reads the checkpoints of a data directory."""

import json
from pathlib import Path
from typing import Any, Dict, List, Optional, Union

import h5py
import numpy as np

from .command import EntrainError

# "latest", "best" or a loop.
Checkpoint = Union[str, int]

# The content of the JSON file that lists the files of a checkpoint.
Manifest = Dict[str, Any]


def find(directory: Path, checkpoint: Optional[Checkpoint]) -> Optional[Manifest]:
    """The manifest of a checkpoint: ``"latest"``, ``"best"``, a loop, or None for the default. None if there is no latest one."""
    manifests = [json.loads(file.read_text()) for file in directory.glob("ckpt[0-9]*.json")]
    manifests.sort(key=lambda manifest: (manifest["rank"], manifest["sequence"], manifest["revision"]))
    loop = _default(directory, manifests) if checkpoint is None else checkpoint
    if loop == "latest":
        return manifests[-1] if manifests else None
    if checkpoint == "best":
        marks = [json.loads(file.read_text()) for file in directory.glob("ckpt-best*.json")]
        if not marks:
            raise EntrainError(f"{directory}: no checkpoint was marked as the best; train with save_best=True")
        loop = max(marks, key=lambda mark: mark.get("rank", 0))["loop"]
    found = [manifest for manifest in manifests if manifest["loop"] == loop]
    if not found:
        loops = ", ".join(str(each) for each in sorted({manifest["loop"] for manifest in manifests}))
        raise EntrainError(f"{directory}: no checkpoint of loop {loop}: there are those of loops {loops or '(none)'}")
    return found[-1]


def _default(directory: Path, manifests: List[Manifest]) -> Checkpoint:
    """The loop that a fit has selected, unless the network was trained since."""
    file = directory / "provenance.json"
    selection = json.loads(file.read_text(encoding="utf-8"))["selection"] if file.exists() else None
    if selection is None or all(manifest["loop"] != selection["loop"] for manifest in manifests):
        return "latest"
    unchanged = (manifests[-1]["loop"], manifests[-1]["weights_digest"]) == (selection["last_loop"], selection["last_digest"])
    return int(selection["loop"]) if unchanged else "latest"


def weights(directory: Path, manifest: Manifest) -> np.ndarray:
    """All plastic weights, in the order of ``wpIndexIn.h5``."""
    parts = []
    for part in sorted(manifest["weights"], key=lambda each: each["first_neuron"]):
        with h5py.File(directory / part["name"], "r") as file:
            parts.append(file["wpWeightIn/values"][:])
    return np.concatenate(parts)


def covariance(directory: Path, manifest: Manifest, neuron: int) -> np.ndarray:
    """P of a neuron as a full matrix."""
    for part in manifest["covariance"]:
        row = neuron - part["first_neuron"]
        if 0 <= row < part["neurons"]:
            with h5py.File(directory / part["name"], "r") as file:
                return _matrix(file, row)
    raise EntrainError(f"neuron {neuron}: must be from 0 to {manifest['neurons'] - 1}")


def _matrix(file: h5py.File, row: int) -> np.ndarray:
    if "P" not in file:
        raise EntrainError("this network stores no covariances (PCompute = small)")
    if "P/stored_row" in file:  # neurons with the same inputs share one P
        row = file["P/stored_row"][row]
    begin, end = file["P/offsets"][row : row + 2]
    triangle = file["P/values"][begin:end]
    inputs = int((2 * len(triangle)) ** 0.5)
    matrix = np.zeros((inputs, inputs), triangle.dtype)
    matrix[np.tril_indices(inputs)] = triangle
    return matrix + np.tril(matrix, -1).T
