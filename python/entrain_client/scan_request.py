"""Turns the arguments of a scan into a table of perturbations, as ``entrain perturb --perturbations`` reads it."""

import csv
import numbers
import re
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Dict, Iterator, List, Mapping, Optional, Tuple

import numpy as np

from . import alignment, arguments, data
from .errors import EntrainError
from .forms import Array
from .messages import folder_for_arguments
from .record import Record

_KINDS = ("silence", "drive", "cut", "shift", "strength", "mix")
_PAIRS = {"drive": ("10%", [0.1, 0.2]), "shift": ("go", [-100, 100]), "strength": ("cue", [0, 0.5])}


def split(given: Mapping[str, Any]) -> Tuple[Dict[str, Any], Dict[str, Any]]:
    """The arguments that describe the perturbations, and the others."""
    changes = {name: value for name, value in given.items() if name in (*_KINDS, "during_s")}
    return changes, {name: value for name, value in given.items() if name not in changes}


def networks(directory: Path) -> List[Tuple[Record, Path]]:
    """The directory of each fit of a cross-validation with its fold and seed, or else the given one."""
    fits = alignment.read_json(directory / "cross-validation.json").get("fits", ())
    return [(Record(fold=fit.fold, seed=fit.seed), directory / Path(fit.directory).name) for fit in fits] or [(Record(), directory)]


@contextmanager
def table_file(name: str, changes: Mapping[str, Any], network: Path) -> Iterator[Path]:
    """A temporary file with a row for each combination of a change and a period.

    ``changes``: the arguments that describe them, with ``during_s``. ``network``: the directory whose neurons are meant.
    """
    if not re.fullmatch(r"\w[\w-]*", name):
        raise EntrainError(f"name = {name!r}: is used for a file, so it may have only letters, digits, '_' and '-'")
    given = [kind for kind in _KINDS if changes.get(kind) is not None]
    if len(given) != 1:
        raise EntrainError(f"a scan needs exactly one of {', '.join(_KINDS)}; it has {' and '.join(given) or 'none'}")
    texts, periods = _changes(given[0], changes[given[0]], network), _periods(changes.get("during_s"))
    if not texts or not periods:
        raise EntrainError(f"{given[0] if periods else 'during_s'}: is empty, so there is nothing to scan")
    with folder_for_arguments() as folder:
        file = Path(folder) / f"{name}.csv"
        with file.open("w", encoding="utf-8-sig", newline="") as target:
            csv.writer(target).writerows([(given[0], "from", "to"), *((text, *period) for text in texts for period in periods)])
        yield file


def _changes(kind: str, given: Any, network: Path) -> List[Optional[str]]:
    if kind == "silence":
        return [arguments.neurons(kind, each, network) for each in _sets(given)]
    if kind in ("cut", "mix"):
        values = list(given) if isinstance(given, (list, tuple)) else [given]
        return [data.text(kind, each) for each in values] if kind == "cut" else [
            arguments.changed_inputs(None, None, each)["mix"] for each in values]
    pairs = _pairs(kind, given)
    if kind == "drive":
        return [f"{arguments.neurons(kind, neurons, network)}: {current}" for neurons, current in pairs]
    return [arguments.changed_inputs(pair, pair, None)[kind] for pair in pairs]


def _sets(given: Any) -> List[Any]:
    """The entries of a list of filters or sets. A list of numbers is one set of neurons, as in a single perturbation."""
    is_list = isinstance(given, (list, tuple)) and not any(isinstance(each, (numbers.Number, np.bool_)) for each in given)
    return list(given) if is_list else [given]


def _pairs(kind: str, given: Any) -> List[Tuple[Any, float]]:
    """All combinations of the neurons or events and the numbers in a pair. Rounding keeps those of ``np.arange`` short."""
    if not isinstance(given, (list, tuple)) or len(given) != 2 or isinstance(given[1], str):
        raise EntrainError(f"{kind} = {given!r}: must be a pair, in which each part may be a list, such as {_PAIRS[kind]}")
    amounts = data.array(kind, given[1])
    if len(amounts.axes) > 1:
        raise EntrainError(f"{kind}: a scan takes a list of numbers; a current for each time and neuron is its drive_pattern")
    if amounts.mask is not None or amounts.unit not in (("", "s") if kind == "shift" else ("",)):
        raise TypeError(f"{kind}: takes numbers without a unit, none of which is missing")
    values = (1000 if amounts.unit else 1) * amounts.numbers(kind)  # a shift is in ms
    return [(target, round(float(amount), 9)) for target in _sets(given[0]) for amount in values.flat]


def _periods(during_s: Any) -> List[Tuple[object, object]]:
    if during_s is None:
        return [("", "")]
    found = data.read("during_s", during_s)
    listed = list(found.values) if isinstance(found, Array) and data.is_nested(found) else None
    if listed is None:
        array = data.array("during_s", found)
        listed = [array.taken([row]) for row in range(len(array))] if len(array.axes) == 2 else [array] * (array.values.size > 0)
    try:
        periods = [[arguments.time(each, "during_s") for each in arguments.pair("during_s", period)] for period in listed]
    except EntrainError:
        raise EntrainError(
            f"during_s = {during_s!r}: must be a beginning and an end, or a list of such pairs: [(0, 0.2), (0.2, 0.4)]") from None
    for begin_s, end_s in (map(arguments.seconds, period) for period in periods):
        if begin_s is not None and end_s is not None and not begin_s < end_s:
            raise EntrainError(f"during_s: the period ({begin_s:g}, {end_s:g}) must end later than it begins")
    return [(begin, end) for begin, end in periods]
