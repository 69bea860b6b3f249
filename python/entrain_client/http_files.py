"""What sending and fetching have in common on a machine without the engine, where they use the control API directly."""

import hashlib
import urllib.parse
from pathlib import Path
from typing import Dict, List, Mapping, Optional, Protocol, Tuple

from .alignment import fingerprint
from .progress import Progress
from .record import Record

PART_BYTES = 4 << 20
PARAMETERS = "entrain.conf"
PLANS = ("fit-plan.json", "cross-validation-plan.json")
# The files that tell one network from another.
_NETWORK = (PARAMETERS, "init-set.conf", "seed.conf", "param.json", "experiment.id")


class ControlApi(Protocol):
    """The requests of a ``Cluster`` that transfers need."""

    def request(self, method: str, path: str, body: Optional[Mapping[str, object]] = None) -> Record:
        """Returns the response."""

    def _post_part(self, path: str, part: bytes) -> None:
        """Sends a part of a file."""

    def _get_part(self, path: str) -> bytes:
        """Receives a part of a file, and checks it."""


def has_work(directory: Path) -> bool:
    """Whether a directory has parameters, or the plan of a fit or a cross-validation."""
    return any((directory / name).is_file() for name in (PARAMETERS, *PLANS))


def describe(cluster: ControlApi, name: str, loop: int = 0) -> Record:
    """``loop``: the one after which ``digest`` describes the weights; 0: none."""
    return cluster.request("GET", "directory?" + urllib.parse.urlencode({"name": name, "loop": loop}))


def differences(cluster: ControlApi, local: Path, name: str) -> str:
    """The files that may show other work than that of the nodes. Unlike the engine, this compares their bytes."""
    theirs = describe(cluster, name).network
    own = sorted(file for file in _NETWORK if (local / file).is_file() and not (local / file).is_symlink())
    differing = [file for file in own if hashlib.sha256(read_part(local / file, 0)).hexdigest() != theirs.get(file)]
    plans = [plan for plan in PLANS if (local / plan).is_file() and "experiment.id" not in own]
    return ", ".join(differing + [plan for plan in plans if describe(cluster, f"{name}/{plan}").get("file") != fingerprint(local / plan)])


def read_part(file: Path, offset: int) -> bytes:
    with file.open("rb") as stream:
        stream.seek(offset)
        return stream.read(PART_BYTES)


def list_files(directory: Path, prefix: str = "") -> Tuple[Dict[str, int], List[str]]:
    """The sizes of the files that can travel, by name, and the names of links and special files."""
    sizes: Dict[str, int] = {}
    skipped: List[str] = []
    for path in sorted(directory.iterdir()):
        if path.name.startswith(".") or path.name == "run.lock":
            continue
        if path.is_symlink() or not (path.is_dir() or path.is_file()):
            skipped.append(prefix + path.name)
        elif path.is_dir():
            inner, others = list_files(path, f"{prefix}{path.name}/")
            sizes.update(inner)
            skipped += others
        else:
            sizes[prefix + path.name] = path.stat().st_size
    return sizes, skipped


def show_progress(progress: Progress, phase: str, done: int, total: int) -> None:
    progress.show(Record(done=done >> 20, total=total >> 20, text=f"{phase}: {done >> 20} of {total >> 20} MiB"))
