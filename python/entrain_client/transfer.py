"""Sends data directories to a cluster and fetches them, as ``entrain submit`` and ``entrain fetch`` do."""

import contextlib
import hashlib
import os
import re
import shutil
import tempfile
import urllib.parse
from pathlib import Path
from typing import TYPE_CHECKING, Dict, Iterable, List, Optional, Tuple

from .command import EntrainError, warn
from .progress import Progress
from .record import Record

if TYPE_CHECKING:
    from .cluster import Cluster

_PART_BYTES = 4 << 20
_ATTEMPTS = 10
_PARAMETERS = "entrain.conf"
# The files that tell one network from another.
_NETWORK = (_PARAMETERS, "init-set.conf", "seed.conf", "param.json", "experiment.id")
_CHECKPOINT = re.compile(r"ckpt[^/]*\.json|(wpWeightIn|P)-ckpt[^/]*\.h5")
_STAGING = ".fetching-"


class RefusedError(EntrainError):
    """The target of a request does not exist, or its state does not allow the request."""


def provide(cluster: "Cluster", given: str, send_as: Optional[str], init: bool) -> str:
    """Returns the name under which the nodes have a data directory. Sends it if only this machine has it."""
    if not given.strip() or not os.path.isfile(os.path.join(given, _PARAMETERS)):
        if send_as is not None:
            raise EntrainError(f"send_as: {given} must be a directory on this machine with {_PARAMETERS}")
        return given
    local = Path(given).resolve()
    for name in (given, str(local)) if send_as is None else ():
        try:
            there = _describe(cluster, name)
        except RefusedError:
            return given  # nodes of an earlier release
        if there.exists:
            return _existing(local, name, there, named=True)
    name = _last_name(given) if send_as is None else send_as
    there = _describe(cluster, name)
    if there.exists:
        return _existing(local, name, there, named=False)
    if not init and not (local / "param.json").exists():
        raise EntrainError(f"{given}: is not initialised; call init() first, or add init_tasks=1")
    sizes, skipped = _list(local)
    if skipped:
        raise EntrainError(f"{local}: only plain files can be sent, no links: {', '.join(skipped[:5])}")
    _send(cluster, local, {file: local / file for file in sizes}, name)
    return name


def provide_for_fit(cluster: "Cluster", given: str, send_as: Optional[str], recording: str) -> str:
    """As :func:`provide`, for a directory that a fit may create. If the nodes lack the recording, it is sent into a new directory."""
    if os.path.isfile(os.path.join(given, _PARAMETERS)):
        return provide(cluster, given, send_as, init=True)
    name = _last_name(given) if send_as is None else send_as
    held = _held(cluster, recording, name)
    if held is not None:
        return name if send_as is not None or held == f"{name}/{_last_name(recording)}" else given
    if _describe(cluster, name).exists:
        raise EntrainError(f"the cluster has a directory {name} without this recording; choose another name with send_as=NAME")
    _send_file(cluster, recording, name)
    return name


def provide_file(cluster: "Cluster", given: str, directory: str) -> str:
    """Returns the name under which the nodes have a file. If necessary, sends it into a folder that is named after its content."""
    return _held(cluster, given, directory) or _send_file(cluster, given, f"files-{_fingerprint(Path(given))}")


def _held(cluster: "Cluster", given: str, directory: str) -> Optional[str]:
    """The name under which the nodes have a file with the same content. A file that this machine lacks is taken to be theirs."""
    if not os.path.isfile(given):
        return given
    fingerprint, name = _fingerprint(Path(given)), _last_name(given)
    candidates = (f"{directory}/{name}", given, os.path.abspath(given), f"files-{fingerprint}/{name}")
    return next((there for there in candidates if _describe(cluster, there).get("file") == fingerprint), None)


def _send_file(cluster: "Cluster", given: str, directory: str) -> str:
    _send(cluster, Path(given), {_last_name(given): Path(given)}, directory)
    return f"{directory}/{_last_name(given)}"


def _last_name(path: str) -> str:
    return os.path.basename(os.path.abspath(path))


def _fingerprint(file: Path) -> str:
    digest = hashlib.sha256()
    for offset in range(0, file.stat().st_size, _PART_BYTES):
        digest.update(_part(file, offset))
    return digest.hexdigest()[:16]


def _describe(cluster: "Cluster", name: str) -> Record:
    return cluster.request("GET", "directory?" + urllib.parse.urlencode({"name": name}))


def _existing(local: Path, name: str, there: Record, named: bool) -> str:
    """``named``: whether the user may have meant the directory of the nodes."""
    differing = _differences(local, there)
    problem = f"the cluster has another network in {name} than {local} (they differ in {differing})"
    if differing and (there.sent or not named):
        raise EntrainError(f"{problem}; send yours under another name with send_as=NAME")
    if differing:
        warn(f"{problem}, and uses its own; to send yours, add send_as=NAME")
    elif there.sent or not named:
        warn(f"the cluster has {name} already, and uses its own copy; nothing is sent")
    return name


def _differences(local: Path, there: Record) -> str:
    names = sorted(name for name in _NETWORK if (local / name).is_file() and not (local / name).is_symlink())
    return ", ".join(name for name in names if hashlib.sha256(_part(local / name, 0)).hexdigest() != there.network.get(name))


def _part(file: Path, offset: int) -> bytes:
    with file.open("rb") as stream:
        stream.seek(offset)
        return stream.read(_PART_BYTES)


def _list(directory: Path, prefix: str = "") -> Tuple[Dict[str, int], List[str]]:
    """The sizes of the files that can travel, by name, and the names of links and special files."""
    sizes: Dict[str, int] = {}
    skipped: List[str] = []
    for path in sorted(directory.iterdir()):
        if path.name.startswith(".") or path.name == "run.lock":
            continue
        if path.is_symlink() or not (path.is_dir() or path.is_file()):
            skipped.append(prefix + path.name)
        elif path.is_dir():
            inner, others = _list(path, f"{prefix}{path.name}/")
            sizes.update(inner)
            skipped += others
        else:
            sizes[prefix + path.name] = path.stat().st_size
    return sizes, skipped


def _show(progress: Progress, phase: str, done: int, total: int) -> None:
    progress.show(Record(done=done >> 20, total=total >> 20, text=f"{phase}: {done >> 20} of {total >> 20} MiB"))


def _send(cluster: "Cluster", local: Path, files: Dict[str, Path], name: str) -> None:
    """Sends files, by their names on the nodes, into a new directory. ``local``: what the user has named."""
    sizes = {file: path.stat().st_size for file, path in files.items()}
    total, limit = sum(sizes.values()), _describe(cluster, name).max_upload_bytes
    if total > limit:
        raise EntrainError(f"{local}: has {total / 2**30:.1f} GiB: must have at most {limit / 2**30:.1f} GiB to be sent")
    parts = [(file, offset) for file, size in sizes.items() for offset in range(0, size, _PART_BYTES)]
    lengths = [min(_PART_BYTES, sizes[file] - offset) for file, offset in parts]
    checksums: Dict[str, List[str]] = {file: [] for file in sizes}
    with contextlib.closing(Progress()) as progress:
        done = 0
        for (file, offset), length in zip(parts, lengths):
            _show(progress, "reading", done, total)
            checksums[file].append(hashlib.sha256(_part(files[file], offset)).hexdigest())
            done += length
        upload = {"directory": name, "files": [{"name": file, "size": size, "sha256": checksums[file]} for file, size in sizes.items()]}
        while (state := cluster.request("POST", "uploads", upload)).missing:
            done = total - sum(lengths[number] for number in state.missing)
            for number in state.missing:
                _show(progress, "sending", done, total)
                file, offset = parts[number]
                cluster._post_part(f"uploads/{state.id}/parts/{number}", _part(files[file], offset))
                done += lengths[number]


def fetch(cluster: "Cluster", run: str, to: Optional[Path], replace: bool) -> Path:
    """Fetches the data directory of a run, and returns the local one. ``run``: path of the run in the API."""
    remote = cluster.request("GET", run).directory
    target = _below(Path.cwd(), remote.rsplit("/", 1)[-1]) if to is None else Path(os.path.abspath(to))
    listing = cluster.request("GET", run + "/files")
    for name in listing.skipped:
        warn(f"{name}: is not a plain file; not fetched")
    if target.exists():
        _require_same_network(cluster, target, remote)
        sizes = {file.name: file.size for file in listing.files}
        own = _list(target)[0]
        _require_allowed(target, [name for name in own if (sizes[name] != own[name] if name in sizes else _is_checkpoint(name))], replace)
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
    return _CHECKPOINT.fullmatch(name) is not None


def _below(directory: Path, name: str) -> Path:
    """The path of a file that the cluster has named."""
    if "\\" in name or Path(name).anchor or any(not each or each.startswith(".") for each in name.split("/")):
        raise EntrainError(f"name = {name!r}: must be a relative path with '/' between names, none of which begins with a dot")
    return directory / name


def _require_same_network(cluster: "Cluster", target: Path, remote: str) -> None:
    advice = "choose another directory with to=DIR"
    if _describe(cluster, str(target)).exists:
        raise EntrainError(f"{target}: is in the root of the nodes; {advice}")
    if not target.is_dir() or (not (target / _PARAMETERS).is_file() and _list(target)[0]):
        raise EntrainError(f"{target}: is neither empty nor a data directory; {advice}")
    if differing := _differences(target, _describe(cluster, remote)):
        raise EntrainError(f"{target}: has another network than the run (they differ in {differing}); {advice}")


def _require_allowed(target: Path, lost: List[str], replace: bool) -> None:
    if lost and not replace:
        names = ", ".join(lost[:5])
        raise EntrainError(f"{target}: has files that would be replaced or deleted ({names}); allow this with replace=True, or use to=DIR")


def _download(cluster: "Cluster", run: str, files: List[Record], staging: Path, progress: Progress) -> List[str]:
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
                    for offset in range(0, file.size, _PART_BYTES):
                        _show(progress, "fetching", done + offset, total)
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
    lost = [name for name in _list(target)[0] if (_differ(target / name, staging / name) if name in fetched else _is_checkpoint(name))]
    _require_allowed(target, lost, replace)
    for name in filter(_is_checkpoint, reversed(_in_order(lost))):
        (target / name).unlink()
    for name in _in_order(fetched):
        if name in lost or not (target / name).exists():
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            os.replace(staging / name, target / name)


def _differ(one: Path, other: Path) -> bool:
    size = one.stat().st_size
    return size != other.stat().st_size or any(_part(one, at) != _part(other, at) for at in range(0, size, _PART_BYTES))


def _in_order(names: Iterable[str]) -> List[str]:
    return sorted(names, key=lambda name: (name != _PARAMETERS, name.endswith(".json")))
