"""Rewrites the messages of the command for Python: they name arguments instead of flags and temporary files."""

import re
import shlex
import tempfile

from .options import SWITCHES

# The beginning of the name of a folder in which arguments are saved for the command. It leaves such folders out of converted files.
_FOLDER = "entrain-arguments-"
_SAVED = re.compile(re.escape(tempfile.gettempdir()) + r"\S*?" + _FOLDER + r"\w+[/\\](\w+)\.\w+")

# A command that the user is to type keeps its flags, up to the end of its clause.
_COMMAND = r"entrain [a-z].*?(?=[;\n]|[.,] |$)"
_FLAG = re.compile(f"({_COMMAND})" + r"""|(?<![\w-])--([a-z][a-z-]*[a-z])(?:([ =])('[^']*'|"[^"]*"|\S*[^\s.,;:)]))?""")
# The command repeats its own arguments for each way to read a recording, and adds the options that choose it.
_READING = re.compile(r"(?m)^    .* --output json (--.*)$")
_NUMBERED = re.compile(r"\((silence|drive) (\d+(?:[,:]\d+)*)(?=\)|: )")
_SWITCHES = SWITCHES | {"save_best", "replace"}
_WITH_WORDS = ("inputs", "values", "time-unit", "event-time-unit", "spikes", "restore", "session-id")
_WORDS = ("tiled", "pulses", "cues", "none", "counts", "rates", "deconvolved", "s", "ms", "all", "latest", "best")
_RENAMED = {
    "submit": {"as": "send_as", "init": "init_tasks"},
    "test": {"ntrials": "trials"},
    "perturb": {"ntrials": "trials", "from": "during_s", "to": "during_s"},
    "train": {"nloops": "loops"},
}


def folder_for_arguments() -> "tempfile.TemporaryDirectory[str]":
    """A temporary folder whose files, such as ``trials.csv``, messages call by the name of their argument."""
    return tempfile.TemporaryDirectory(prefix=_FOLDER)


def for_python(message: str, command: str) -> str:
    """A message of a command such as ``fit``, with ``inputs='pulses'`` in place of ``--inputs pulses``."""
    message = _READING.sub(lambda found: f"    {command}(..., {_keywords(found.group(1))})", message)
    message = _NUMBERED.sub(r"(\1 the neurons \2, counted from 1", message)
    return _FLAG.sub(lambda found: found.group(1) or _argument(command, *found.groups("")[1:]), _SAVED.sub(r"\1", message))


def _keywords(options: str) -> str:
    """Options of a command line as keyword arguments. A placeholder such as ``HZ`` stays a name."""
    arguments = []
    for flag, value in re.findall(r"""--([a-z-]+)(?:[ =](?!--)((?:"[^"]*"|'[^']*'|\S)+))?""", options):
        is_literal = value in ("HZ", "WIDTH") or flag == "first-number"
        arguments.append(f"{flag.replace('-', '_')}={value if is_literal else repr(shlex.split(value)[0]) if value else True}")
    return ", ".join(arguments)


def _argument(command: str, flag: str, separator: str, following: str) -> str:
    name = _RENAMED.get(command, {}).get(flag, flag.replace("-", "_"))
    if following != "was" and (flag.replace("-", "_") in _SWITCHES or flag.startswith("no-")):  # "was" precedes its earlier value
        return f"{name}=True{separator}{following}"
    if re.fullmatch(r"""-?[\d.]+|[A-Z]+|(['"]).*\1""", following):
        return f"{name}={following}"
    if re.search(r"[\d/,_=]", following) and not following.startswith("--") or flag in _WITH_WORDS and following in _WORDS:
        return f"{name}={following!r}"
    return f"{name}{separator}{for_python(following, command)}"
