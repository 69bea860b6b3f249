"""Converts the arguments of calls to what the command reads."""

import os
import re
from pathlib import Path
from typing import Any, Dict, Iterable, List, Mapping, Optional, Sequence, Tuple, Union

import h5py
import numpy as np

from . import alignment, data, labels, over_time, units
from .errors import EntrainError
from .forms import SECONDS, Array
from .identifiers import by_id, by_index
from .options import Time
from .tables import read_column
from .units import Neurons

# Neurons and their current, which is a number or an array; or an array for all neurons.
Drive = Union[Tuple[Neurons, Any], np.ndarray, None]


def neurons(name: str, given: Neurons, directory: Path) -> Optional[str]:
    """Neurons of the network in a directory, as on the command line, where they count from 1."""
    if given is None or isinstance(given, str):
        return given
    return _listed(name, alignment.of(directory).indices(name, given, _size(directory)))


def _size(directory: Path) -> int:
    if not (directory / "wpIndexIn.h5").exists():
        raise EntrainError(f"{directory}: has no network; run init() first")
    with h5py.File(directory / "wpIndexIn.h5", "r") as file:
        return len(file["wpIndexIn/offsets"]) - 1


def rows(name: str, given: Neurons, known: Optional[alignment.Alignment]) -> Optional[str]:
    """A filter expression for neurons of a network that is still to be made. ``known``: None if they will get ids that are not known."""
    if given is None or isinstance(given, str):
        return given
    found = data.read(name, given)
    if known is not None and known.ids is not None:
        return f"rows {_listed(name, units.indices(name, found, known.ids, known.names))} of {len(known.ids)}"
    values = data.array(name, found).values.reshape(-1) if isinstance(found, Array) else np.empty(0)
    if values.dtype == bool:
        return f"rows {_listed(name, units.indices(name, found, np.arange(len(values))))} of {len(values)}"
    if known is None or values.dtype.kind not in "iu":
        raise EntrainError(f"{name}: the ids of the neurons are not known here; give a filter expression or a Boolean mask")
    return f"rows {_listed(name, units.indices(name, found, np.arange(max(len(values), 1 + values.max(initial=0)))))}"


def units_of(recording: object) -> Optional[alignment.Alignment]:
    """The ids and the conditions in a converted recording; None for anything else."""
    if not isinstance(recording, (str, os.PathLike)) or not h5py.is_hdf5(recording):
        return None
    with h5py.File(recording, "r") as source:
        if "targets" not in source.attrs or "tasks" not in source:
            return None
        columns = {name: read_column(name, source["neurons"][name].asstr()[:]) for name in ("id", "name") if f"neurons/{name}" in source}
        ids = columns.get("id", np.arange(source["rates"].shape[2]))
        return alignment.Alignment(ids=ids, names=columns.get("name"), tasks=list(source["tasks"].asstr()[:]))


def _listed(name: str, chosen: np.ndarray) -> str:
    if chosen.size == 0:
        raise EntrainError(f"{name}: selects no neuron")
    # Runs of consecutive neurons keep the command line short.
    runs = np.split(chosen + 1, np.flatnonzero(np.diff(chosen) != 1) + 1)
    return ",".join(f"{run[0]}:{run[-1]}" if len(run) > 8 else ",".join(map(str, run)) for run in runs)


def sampling(given: Mapping[str, Any], network: Path) -> Dict[str, object]:
    """The options ``record`` and ``record_every`` of a test or a perturbation."""
    return {"record": neurons("record", given.get("record"), network), "record_every": time(given.get("record_every"), "record_every")}


def changed_inputs(shift: Any, strength: Any, mix: Any) -> Dict[str, Optional[str]]:
    """The options that show a network other events or conditions. Texts are passed on as they are."""
    if not (shift is None or isinstance(shift, str)):
        event, amount = pair("shift", shift)
        shift = f"{event}: {data.text('shift', amount)}"
    if not (strength is None or isinstance(strength, str)):
        event, amount = pair("strength", strength)
        strength = f"{event}: {100 * number('strength', amount)}%"
    if not (mix is None or isinstance(mix, str)):
        found = data.read("mix", mix)
        shares = dict(zip(found.axes[0].keys, found.cells())) if isinstance(found, Array) and found.is_labelled else None
        mix = ", ".join(f"{task}: {100 * number('mix', share)}%" for task, share in (shares or data.table("mix", mix).columns).items())
    return {"shift": shift, "strength": strength, "mix": mix}


def number(name: str, given: Any) -> float:
    """A single number without a unit."""
    found = data.array(name, given)
    if found.axes or found.unit or found.mask is not None:
        raise TypeError(f"{name}: takes a number without a unit here")
    value: float = found.numbers(name).item()
    return value


def _values(name: str, given: Any) -> List[Any]:
    """The values of an argument, row by row. Times with a unit become texts."""
    if isinstance(given, (list, tuple)):
        return list(given)
    found = data.array(name, given)
    if found.mask is not None or found.unit not in ("", "s"):
        raise EntrainError(f"{name}: takes no missing values, and no unit except those of times")
    return [time(each) if found.unit else each for each in found.values.flat]


def pair(name: str, given: Any) -> Tuple[Any, Any]:
    """The two values of an argument. Times with a unit become texts."""
    values = _values(name, given)
    if len(values) != 2:
        raise EntrainError(f"{name}: has {len(values)} values: must have two, such as a beginning and an end, (-0.5, 2)")
    return values[0], values[1]


def perturbation(given: Mapping[str, Any], network: Path) -> Dict[str, object]:
    """The options of ``entrain perturb`` for the arguments of ``Experiment.perturb``. ``network``: the one whose neurons are meant.

    A pattern of currents in memory becomes an array (time, neurons).
    """
    options = dict(given)
    if "during" in options:
        raise EntrainError("during: give during_s, in seconds after the alignment event, or as texts such as 'go+100ms'")
    period = options.pop("during_s", None)
    period = (None, None) if period is None else tuple(time(each, "during_s") for each in pair("during_s", period))
    name, chosen, current, pattern = "drive_pattern", None, None, options.get("drive_pattern")
    if options.get("drive") is not None:
        chosen, current = _drive(options["drive"])
        if isinstance(current, os.PathLike) or not data.is_single(current):
            if pattern is not None:
                raise EntrainError("drive_pattern: multiplies the current of drive, which must then be a number")
            name, current, pattern = "drive", 1, current
    if not (pattern is None or isinstance(pattern, (str, os.PathLike))):
        currents, times_s = over_time.ordered(name, pattern)
        chosen, currents = _driven(name, chosen, currents, current is not None, network)
        options["drive_pattern"] = over_time.numbers(name, currents)
        period = period if times_s is None else _period_of(name, times_s, period)
    elif pattern is not None:
        options["drive_pattern"] = pattern
    if current is not None:
        amount = current if isinstance(current, str) else number("drive", current)
        options["drive"] = f"{neurons('drive', 'neuron > 0' if chosen is None else chosen, network)}: {amount}"
    return {
        **options, "from": period[0], "to": period[1], "silence": neurons("silence", options.get("silence"), network),
        **sampling(options, network), **changed_inputs(options.get("shift"), options.get("strength"), options.get("mix")),
    }  # fmt: skip


def _drive(given: Any) -> Tuple[Neurons, Any]:
    """The neurons and their currents. An array alone names no neurons."""
    if isinstance(given, (tuple, list)) and len(given) == 2:
        return given[0], given[1]
    if data.is_single(given):
        raise TypeError(f"drive: takes neurons and a current, such as ('10%', 0.2), or an array of currents, not {given!r}")
    return None, given


def _driven(name: str, chosen: Neurons, currents: Array, alone: bool, network: Path) -> Tuple[Neurons, Array]:
    """The neurons that some currents are for: the chosen ones, or else those whose labels they have. ``alone``: False in a table."""
    axis = currents.axes[-1]
    if not axis.is_labelled or currents.values.shape[-1] == 1 and axis.name not in labels.ID_COLUMNS:
        return chosen, currents
    if chosen is not None or not alone:
        raise EntrainError(f"{name}: the labels of these currents name their neurons already; give them alone, or their to_numpy()")
    if axis.name in labels.ID_COLUMNS:
        labels.require_distinct(name, axis)
        found: Optional[np.ndarray] = alignment.of(network).indices(name, by_id(axis.keys), _size(network))
    else:
        found = labels.neurons(name, axis, alignment.of(network).unit_ids(_size(network)))
    if found is None:
        raise EntrainError(f"{name}: its labels {labels.listed(axis.keys)} are not the ids of neurons; give these, or its to_numpy()")
    return by_index(np.sort(found)), currents.taken(np.argsort(found), len(currents.axes) - 1)


def _period_of(name: str, times_s: np.ndarray, given: Tuple[Any, ...]) -> Tuple[object, ...]:
    """The period of currents whose rows have the times at which they begin."""
    period = (time(times_s[0]), time(times_s[-1] + labels.step(name, times_s)))
    if given != (None, None) and [seconds(each) for each in given] != [seconds(each) for each in period]:
        raise EntrainError(
            f"{name}: its times last from {period[0]} to {period[1]} after the alignment event, unlike during_s; leave that out, or give "
            "its to_numpy()")
    return period


def fit(given: Mapping[str, Any], recording: object = None) -> Dict[str, object]:
    """The options of a fit to a recording. ``no_couplings=False`` asks for couplings, whatever the directory has recorded."""
    given = {**given, "excitatory": rows("excitatory", given.get("excitatory"), units_of(recording))}
    given["readout_windows"] = windows("readout_windows", given.get("readout_windows"))
    refused = given.get("no_couplings")
    return dict(given) if refused is None else {**given, "no_couplings": None, "no_couplings" if refused else "couplings": True}


def time(given: object, name: str = "time") -> Optional[str]:
    """A time with its unit. Numbers are seconds."""
    if given is None or isinstance(given, str):
        return given
    found = data.array(name, given)
    if found.axes or found.unit not in ("", "s") or found.mask is not None:
        raise TypeError(f"{name}: takes a number of seconds, a duration, or a text such as '20ms'")
    return f"{float(found.numbers(name)):.9f}".rstrip("0").rstrip(".") + "s"


def seconds(given: object) -> Optional[float]:
    """A time as a number; None if it is none, or if it is a text such as ``go+100ms``."""
    found = re.fullmatch(r"\s*([-+]?[\d.]+(?:e-?\d+)?) *(\w+)\s*", time(given) or "")
    return round(float(found[1]) * SECONDS[found[2]], 9) if found and found[2] in SECONDS else None


def _is_several(given: object) -> bool:
    """Arrays and quantities say themselves whether they have an axis."""
    return getattr(given, "ndim", isinstance(given, Iterable)) > 0


def windows(name: str, given: Any) -> Union[str, List[str], None]:
    """One window or several, each as a beginning and an end, or as a text such as ``0s:0.5s``."""
    if given is None or isinstance(given, str):
        return given
    listed = [given]
    if isinstance(given, (list, tuple)):
        if all(":" in each if isinstance(each, str) else _is_several(each) for each in given):
            listed = list(given)
    elif data.array(name, given).values.shape[1:] == (2,):
        ends = _values(name, given)
        listed = list(zip(ends[::2], ends[1::2]))
    return [each if isinstance(each, str) else ":".join(str(time(end, name)) for end in pair(name, each)) for each in listed]


def window(given: Union[str, Sequence[Time], None]) -> Optional[str]:
    """A beginning and an end, such as ``-0.5s:2s``."""
    if given is None or isinstance(given, str):
        return given
    return ":".join(str(time(each, "window")) for each in pair("window", given))
