"""Sends data directories and recordings from a machine without the engine. A copy that the cluster has is never updated."""

import contextlib
import hashlib
import json
import os
import re
from pathlib import Path
from typing import Any, Dict, List, Mapping, Optional, Tuple

from . import checkpoints, jobs
from .alignment import fingerprint
from .command import EntrainError, warn
from .http_files import PARAMETERS, PART_BYTES, PLANS, ControlApi, describe, differences, has_work, list_files, read_part, show_progress
from .progress import Progress
from .record import Record


def provide_all(cluster: ControlApi, given: str, send_as: Optional[str], settings: Mapping[str, Any]) -> Tuple[str, Dict[str, Any]]:
    """Sends what a run needs. Returns its directory and its settings, with the names that the nodes have for them."""
    job = dict(settings.get("job", {}))
    fits = job.get("kind") in ("fit", "cross-validate")
    if fits and not has_work(Path(given)):
        name = _provide_for_fit(cluster, given, send_as, job)
    else:
        makes_network = fits or job.get("kind") in ("sweep", "embed", "train-task")
        name = _provide(cluster, given, send_as, init=makes_network or bool(settings.get("init_tasks")))
    for field in jobs.file_fields(job):
        file = job[field]
        job[field] = _held(cluster, file, name) or _send_file(cluster, file, _folder_of(file))
    if "rates" in job:
        job["rates"] = [_held(cluster, file, name) or _send_file(cluster, file, _folder_of(file)) for file in job["rates"]]
    return name, {**settings, "job": job} if job else dict(settings)


def _provide(cluster: ControlApi, given: str, send_as: Optional[str], init: bool) -> str:
    """Returns the name under which the nodes have a data directory. Sends it if only this machine has it."""
    if not given.strip() or not has_work(Path(given)):
        if send_as is not None:
            raise EntrainError(f"send_as: {given} must be a directory on this machine with {PARAMETERS}")
        return given
    local = Path(given).resolve()
    for name in (given, str(local)) if send_as is None else ():
        there = describe(cluster, name)
        if there.exists:
            return _existing(cluster, local, name, there, named=True)
    name = _last_name(given) if send_as is None else send_as
    there = describe(cluster, name)
    if there.exists:
        return _existing(cluster, local, name, there, named=False)
    if not init and not any((local / file).exists() for file in ("param.json", *PLANS)):
        raise EntrainError(f"{given}: is not initialised; call init() first, or add init_tasks=1")
    sizes, skipped = list_files(local)
    if skipped:
        raise EntrainError(f"{local}: only plain files can be sent, no links: {', '.join(skipped[:5])}")
    _send(cluster, local, {file: local / file for file in sizes}, name, _digest(os.path.abspath(given)))
    return name


def _provide_for_fit(cluster: ControlApi, given: str, send_as: Optional[str], job: Mapping[str, Any]) -> str:
    """The same for a directory that a fit creates. If the nodes lack the recording, it is sent into that directory."""
    name, recording = _last_name(given) if send_as is None else send_as, job["recording"]
    place = _digest(os.path.abspath(given))
    options = _digest(json.dumps({**job, "recording": None, "loops": None}, sort_keys=True, default=str))
    held, there = _held(cluster, recording, name), describe(cluster, name)
    if held is not None and held != recording and re.match("files-[0-9a-f]{16}/", held) and not _is_on_cluster(cluster, send_as or given):
        held = None  # an earlier job has sent it, which does not show that the user works in the root
    if held is None:
        if there.exists:
            raise EntrainError(f"the cluster has a directory {name} without this recording; choose another name with send_as=NAME")
        _send_file(cluster, recording, name, f"{place}-{options}")
    elif send_as is None:
        if given != name and held != f"{name}/{_last_name(recording)}":
            return given
        origin = there.get("origin")
        if origin and os.path.isfile(recording) and not origin.startswith(place) and not (given == name and origin.endswith(options)):
            raise EntrainError(
                f"{given}: the cluster has a directory {name} from another folder; choose another name with send_as=NAME, "
                f"or continue that one with send_as={name!r}")
    return name


def _is_on_cluster(cluster: ControlApi, name: str) -> bool:
    """Whether the nodes have a directory, or can create it in a folder of their root."""
    parts = Path(os.path.normpath(name)).parts
    return (not os.path.isabs(name) and len(parts) > 1 and parts[0] != "..") or bool(describe(cluster, name).exists)


def _digest(text: str) -> str:
    return hashlib.sha256(os.fsencode(text)).hexdigest()[:16]


def _folder_of(file: str) -> str:
    return f"files-{_digest(fingerprint(Path(file)) + _last_name(file))}"


def _held(cluster: ControlApi, given: str, directory: str) -> Optional[str]:
    """The name under which the nodes have a file with the same content. A file that this machine lacks is taken to be theirs."""
    if not os.path.isfile(given):
        return given
    content, name = fingerprint(Path(given)), _last_name(given)
    candidates = (f"{directory}/{name}", given, os.path.abspath(given), f"{_folder_of(given)}/{name}")
    return next((there for there in candidates if describe(cluster, there).get("file") == content), None)


def _send_file(cluster: ControlApi, given: str, directory: str, origin: Optional[str] = None) -> str:
    _send(cluster, Path(given), {_last_name(given): Path(given)}, directory, origin)
    return f"{directory}/{_last_name(given)}"


def _last_name(path: str) -> str:
    return os.path.basename(os.path.abspath(path))


def _existing(cluster: ControlApi, local: Path, name: str, there: Record, named: bool) -> str:
    """``named``: whether the user may have meant the directory of the nodes."""
    if differing := differences(cluster, local, name):
        raise EntrainError(
            f"the cluster has another network in {name} than {local} (they differ in {differing}); "
            "send yours under another name with send_as=NAME")
    if lacking := _lacking(cluster, local, name):
        raise EntrainError(
            f"the cluster's copy of {local} lacks {lacking}, and only the entrain command can update it; "
            "send yours under another name with send_as=NAME")
    if there.sent or not named:
        warn(f"the cluster has {name} already, and uses its own copy; nothing is sent")
    return name


def _lacking(cluster: ControlApi, local: Path, name: str) -> Optional[str]:
    """What a run would miss in the cluster's copy of the same network."""
    newest = checkpoints.find(local, "latest")
    if newest and describe(cluster, name, newest["loop"]).digest != newest["weights_digest"]:
        return f"your checkpoint of loop {newest['loop']}"
    neurons = local / "neurons.csv"
    if neurons.is_file() and describe(cluster, f"{name}/{neurons.name}").get("file") != fingerprint(neurons):
        return f"your {neurons.name}"
    return None


def _send(cluster: ControlApi, local: Path, files: Dict[str, Path], name: str, origin: Optional[str]) -> None:
    """Sends files, by their names on the nodes, into a new directory. ``local``: what the user has named."""
    sizes = {file: path.stat().st_size for file, path in files.items()}
    there = describe(cluster, name)
    total, limit = sum(sizes.values()), there.max_upload_bytes
    if total > limit:
        raise EntrainError(f"{local}: has {total / 2**30:.1f} GiB: must have at most {limit / 2**30:.1f} GiB to be sent")
    parts = [(file, offset) for file, size in sizes.items() for offset in range(0, size, PART_BYTES)]
    lengths = [min(PART_BYTES, sizes[file] - offset) for file, offset in parts]
    checksums: Dict[str, List[str]] = {file: [] for file in sizes}
    with contextlib.closing(Progress()) as progress:
        done = 0
        for (file, offset), length in zip(parts, lengths):
            show_progress(progress, "reading", done, total)
            checksums[file].append(hashlib.sha256(read_part(files[file], offset)).hexdigest())
            done += length
        upload = {"directory": name, "files": [{"name": file, "size": size, "sha256": checksums[file]} for file, size in sizes.items()]}
        if origin:
            upload["origin"] = origin
        while (state := cluster.request("POST", "uploads", upload)).missing:
            done = total - sum(lengths[number] for number in state.missing)
            for number in state.missing:
                show_progress(progress, "sending", done, total)
                file, offset = parts[number]
                cluster._post_part(f"uploads/{state.id}/parts/{number}", read_part(files[file], offset))
                done += lengths[number]
