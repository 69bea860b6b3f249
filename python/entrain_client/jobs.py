"""Jobs as the control API takes them."""

import re
from typing import Any, Dict, List, Mapping

from . import command
from .command import EntrainError
from .options import JOB_FIELDS


def of(kind: str, options: Mapping[str, object]) -> Dict[str, Any]:
    """The job of a command such as ``fit``. ``options``: by their names on the command line, with ``_`` in place of ``-``."""
    job: Dict[str, Any] = {"kind": kind}
    for name, value in options.items():
        if value is None:
            continue
        if name not in JOB_FIELDS[kind]:
            raise EntrainError(f"{name}: is no option of '{kind}' on a cluster")
        path, form = JOB_FIELDS[kind][name]
        *group, field = path.split(".")
        (job.setdefault(group[0], {}) if group else job)[field] = _converted(name, value, form)
    return job


def _converted(name: str, value: object, form: str) -> object:
    if form in ("string", "file"):
        return ",".join(command.texts(name, value))
    if form == "names":
        return [part for text in command.texts(name, value) for part in text.split(",")]
    if form == "array":
        return command.texts(name, value)
    if name in ("bin", "step"):
        return _seconds(name, str(value))
    return bool(value) if form == "boolean" else value


def _seconds(name: str, time: str) -> float:
    """The control API takes times as numbers of seconds."""
    if found := re.fullmatch(r"(\d*\.?\d+) *(m?)s", time.strip()):
        return float(found[1]) / (1000 if found[2] else 1)
    raise EntrainError(f"{name} = {time!r}: must be a number of seconds, or a text such as '20ms'")


def file_fields(job: Mapping[str, Any]) -> List[str]:
    """The fields of a job that name a file."""
    return [field for field, form in JOB_FIELDS.get(job.get("kind", ""), {}).values() if form == "file" and job.get(field)]
