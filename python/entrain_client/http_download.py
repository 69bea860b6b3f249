"""Fetches data directories to a machine without the engine. Every local file that differs counts as changed."""

import contextlib
import itertools
import os
import re
import shutil
import tempfile
import urllib.parse
from pathlib import Path
from typing import Dict, Iterable, List, Optional, Set

from .command import EntrainError, warn
from .http_files import PARAMETERS, PART_BYTES, ControlApi, describe, differences, has_work, list_files, read_part, show_progress
from .progress import Progress
from .record import Record
from .transfer import RefusedError

_ATTEMPTS = 10
_CHECKPOINT = re.compile(r"ckpt[^/]*\.json|(wpWeightIn|P)-ckpt[^/]*\.h5")
_STAGING = ".fetching-"
_TABLE_OR_FIGURE = r"(-page\d+)?\.(csv|pdf|svg|png)"
_OF_COMPARISON = rf"comparison(-(variance|areas|sessions|variability|stimulations|changes))?{_TABLE_OR_FIGURE}|comparison-(rates|psths)\.h5"
# The names of the files that go with the main file of a result, and what they add to the name of a perturbation.
_DEPENDENT = {
    "test.h5": r"(intracellular|outputs)\.h5|spikes\.(npz|nwb)|"
    rf"test-((syninput|psth|raster|sources)-task\d+|population|weights|fit|correlation|explained|neurons){_TABLE_OR_FIGURE}",
    "comparison.csv": _OF_COMPARISON,
    "fit.json": r"(readout|outputs)\.h5",
}
_OF_PERTURBATION = (
    rf"\.json|(-(verdicts|sessions|recovery|effects|areas|neurons|tasks))?{_TABLE_OR_FIGURE}|/intracellular\.h5|/spikes\.(h5|npz|nwb)|"
    rf"/(comparisons/[^/]+/)?({_OF_COMPARISON}|comparison\.json)")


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
    new = [name for name in fetched if name in lost or name not in own]
    left = _left_over(new, [name for name in own if name not in arriving], target)
    _require_allowed(target, lost + left, replace)
    if left:
        earlier = _create_earlier("", staging, target)
        for name in left:
            (earlier / name).parent.mkdir(parents=True, exist_ok=True)
            os.replace(target / name, earlier / name)
        warn(f"the remaining files of the replaced results are now in {earlier}")
    for folder in {os.path.dirname(name) for name in lost if name in checkpoints}:
        earlier = _create_earlier(folder, staging, target)
        for name in reversed(_in_order(name for name in checkpoints if os.path.dirname(name) == folder)):
            os.replace(target / name, earlier / os.path.basename(name))
        warn(f"the local checkpoints are now in {earlier}")
    for name in _in_order(fetched):
        if name in lost or not (target / name).exists():
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            os.replace(staging / name, target / name)


def _create_earlier(folder: str, staging: Path, target: Path) -> Path:
    names = (os.path.join(folder, f"earlier-{number}") for number in itertools.count(1))
    earlier = target / next(name for name in names if not (target / name).exists() and not (staging / name).exists())
    earlier.mkdir()
    return earlier


def _left_over(new: List[str], only_local: List[str], target: Path) -> List[str]:
    """The local files that go with a result whose main file is new. Only the engine can tell them from those of the user by content."""
    left: Set[str] = set()
    for main in new:
        folder, name = main[:main.rfind("/") + 1], os.path.basename(main)
        pattern = _DEPENDENT.get(name)
        if f"/{folder}".endswith("/perturbations/") and name.endswith(".h5"):
            stem = name.removesuffix(".h5")
            pattern = f"{re.escape(stem)}({_OF_PERTURBATION})"
            scans = (each for each in only_local if each.startswith(folder) and each.endswith("-scan.txt"))
            left.update(scan for scan in scans if stem.encode() in (target / scan).read_bytes().splitlines())
        elif f"/{folder}".endswith(("/scans/", "/screens/")) and name.endswith(".h5"):
            pattern = f"{re.escape(name.removesuffix('.h5'))}(-sessions)?{_TABLE_OR_FIGURE}"
        if pattern:
            left.update(filter(re.compile(f"{re.escape(folder)}({pattern})").fullmatch, only_local))
    return sorted(left)


def _differ(one: Path, other: Path) -> bool:
    size = one.stat().st_size
    return size != other.stat().st_size or any(read_part(one, at) != read_part(other, at) for at in range(0, size, PART_BYTES))


def _in_order(names: Iterable[str]) -> List[str]:
    return sorted(names, key=lambda name: (name != PARAMETERS, name.endswith(".json")))
