"""Fetches data directories to a machine without the engine. Every local file that differs counts as changed."""

import contextlib
import itertools
import os
import re
import shutil
import tempfile
import urllib.parse
from pathlib import Path
from typing import Dict, Iterable, List, Optional

from .command import EntrainError, warn
from .http_files import PARAMETERS, PART_BYTES, ControlApi, describe, differences, has_work, list_files, read_part, show_progress
from .progress import Progress
from .record import Record
from .transfer import RefusedError

_ATTEMPTS = 10
_CHECKPOINT = re.compile(r"ckpt[^/]*\.json|(wpWeightIn|P)-ckpt[^/]*\.h5")
_STAGING = ".fetching-"


def fetch(cluster: ControlApi, run: str, to: Optional[Path], replace: bool) -> Path:
    """Fetches the data directory of a run, and returns the local one. ``run``: path of the run in the API."""
    remote = cluster.request("GET", run).directory
    target = _below(Path.cwd(), remote.rsplit("/", 1)[-1]) if to is None else Path(os.path.abspath(to))
    listing = cluster.request("GET", run + "/files")
    for name in listing.skipped:
        warn(f"{name}: is not a plain file; not fetched")
    if target.exists():
        _require_same_network(cluster, target, remote)
    created = not target.exists()
    target.mkdir(parents=True, exist_ok=True)
    for left in target.glob(_STAGING + "*"):  # by a process that was killed
        shutil.rmtree(left)
    try:
        with tempfile.TemporaryDirectory(prefix=_STAGING, dir=target) as staging, contextlib.closing(Progress()) as progress:
            _publish(_download(cluster, run, listing.files, Path(staging), progress), Path(staging), target, replace)
    finally:
        if created and not any(target.iterdir()):
            target.rmdir()
    return target


def _is_checkpoint(name: str) -> bool:
    return _CHECKPOINT.fullmatch(os.path.basename(name)) is not None


def _below(directory: Path, name: str) -> Path:
    """The path of a file that the cluster has named."""
    if "\\" in name or Path(name).anchor or any(not each or each.startswith(".") for each in name.split("/")):
        raise EntrainError(f"name = {name!r}: must be a relative path with '/' between names, none of which begins with a dot")
    return directory / name


def _require_same_network(cluster: ControlApi, target: Path, remote: str) -> None:
    advice = "choose another directory with to=DIR"
    if describe(cluster, str(target)).exists:
        raise EntrainError(f"{target}: is in the root of the nodes; {advice}")
    if not target.is_dir() or (not has_work(target) and list_files(target)[0]):
        raise EntrainError(f"{target}: is neither empty nor a data directory; {advice}")
    if differing := differences(cluster, target, remote):
        raise EntrainError(f"{target}: has another network than the run (they differ in {differing}); {advice}")


def _require_allowed(target: Path, lost: List[str], replace: bool) -> None:
    if lost and not replace:
        names = ", ".join(lost[:5])
        raise EntrainError(f"{target}: has files that would be replaced ({names}); allow this with replace=True, or use to=DIR")


def _download(cluster: ControlApi, run: str, files: List[Record], staging: Path, progress: Progress) -> List[str]:
    """Downloads until it has all files of one listing, and returns their names. The run may change files meanwhile."""
    held: Dict[str, Record] = {}
    for _ in range(_ATTEMPTS):
        done, total = 0, sum(file.size for file in files)
        for file in files:
            if held.get(file.name) != file:
                held.pop(file.name, None)
                path = _below(staging, file.name)
                path.parent.mkdir(parents=True, exist_ok=True)
                with contextlib.suppress(RefusedError), path.open("wb") as stream:
                    for offset in range(0, file.size, PART_BYTES):
                        show_progress(progress, "fetching", done + offset, total)
                        query = {"name": file.name, "size": file.size, "modified": file.modified, "offset": offset}
                        stream.write(cluster._get_part(f"{run}/file?{urllib.parse.urlencode(query)}"))
                    stream.flush()
                    os.fsync(stream.fileno())
                    held[file.name] = file
                os.utime(path, (file.modified / 1000, file.modified / 1000))
            done += file.size
        if all(held.get(file.name) == file for file in files):
            return [file.name for file in files]
        files = cluster.request("GET", run + "/files").files
    raise EntrainError("the files of the run change faster than they can be fetched; pause it first")


def _publish(fetched: List[str], staging: Path, target: Path, replace: bool) -> None:
    """Moves the staged files into place. Manifests of checkpoints leave first and arrive last, so that none is without its data."""
    arriving, own = set(fetched), list_files(target)[0]
    trained = {os.path.dirname(name) for name in fetched if _is_checkpoint(name)}
    checkpoints = [name for name in own if _is_checkpoint(name) and os.path.dirname(name) in trained]
    lost = [name for name in own if (_differ(target / name, staging / name) if name in arriving else name in checkpoints)]
    _require_allowed(target, lost, replace)
    for folder in {os.path.dirname(name) for name in lost if name in checkpoints}:
        names = (os.path.join(folder, f"earlier-{number}") for number in itertools.count(1))
        earlier = target / next(name for name in names if not (target / name).exists() and not (staging / name).exists())
        earlier.mkdir()
        for name in reversed(_in_order(name for name in checkpoints if os.path.dirname(name) == folder)):
            os.replace(target / name, earlier / os.path.basename(name))
        warn(f"the local checkpoints are now in {earlier}")
    for name in _in_order(fetched):
        if name in lost or not (target / name).exists():
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            os.replace(staging / name, target / name)


def _differ(one: Path, other: Path) -> bool:
    size = one.stat().st_size
    return size != other.stat().st_size or any(read_part(one, at) != read_part(other, at) for at in range(0, size, PART_BYTES))


def _in_order(names: Iterable[str]) -> List[str]:
    return sorted(names, key=lambda name: (name != PARAMETERS, name.endswith(".json")))
