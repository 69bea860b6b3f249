"""Converts the arguments of calls to what the command reads."""

import numbers
import os
from pathlib import Path
from typing import Any, Dict, Mapping, Optional, Sequence, Tuple, Union

import h5py
import numpy as np

from . import alignment, command, units
from .command import EntrainError
from .options import Time
from .tables import read_column
from .units import Neurons

# Neurons and their current, which is a number or an array; or an array for all neurons.
Drive = Union[Tuple[Neurons, Any], np.ndarray, None]


def array(name: str, given: Any) -> np.ndarray:
    """The numbers in an array, a sparse matrix, a DataFrame or nested lists."""
    if not name.endswith("rates") and any(hasattr(type(given), each) for each in ("unit", "units", "dimensions")):
        raise TypeError(f"{name}: takes numbers without a unit; divide currents by scale.current of the cell, and weights also by 1 ms")
    try:
        values = np.asarray(given.toarray() if hasattr(given, "tocoo") else given)
        if values.ndim > 0 and values.dtype.kind in "biufO":
            return values if values.dtype.kind in "iuf" else values.astype(float)
    except (TypeError, ValueError):
        pass
    raise TypeError(f"{name}: takes a file or an array of real numbers, which this {type(given).__name__} is not")


def neurons(name: str, given: Neurons, directory: Path) -> Optional[str]:
    """Neurons of the network in a directory, as on the command line, where they count from 1."""
    if given is None or isinstance(given, str):
        return given
    if not (directory / "wpIndexIn.h5").exists():
        raise EntrainError(f"{directory}: has no network; run init() first")
    with h5py.File(directory / "wpIndexIn.h5", "r") as file:
        chosen = alignment.of(directory).indices(name, given, len(file["wpIndexIn/offsets"]) - 1)
    return _listed(name, chosen)


def rows(name: str, given: Neurons, recording: object = None, directory: Optional[Path] = None) -> Optional[str]:
    """A filter expression for neurons of a network that is still to be made.

    Their ids are those of the ``recording`` if this is a converted one, or else those in the ``neurons.csv`` of the ``directory``.
    """
    if given is None or isinstance(given, str):
        return given
    if not np.iterable(given):
        raise TypeError(f"{name}: takes a filter expression, a Boolean mask, ids or indices, which this {type(given).__name__} is not")
    known = _units_of(recording) or (alignment.Alignment() if directory is None else alignment.of(directory))
    if known.ids is not None:
        return f"rows {_listed(name, units.indices(name, given, known.ids, known.names))} of {len(known.ids)}"
    values = np.asarray(given if hasattr(given, "shape") else list(given))
    if values.dtype == bool:
        return f"rows {_listed(name, units.indices(name, given, np.arange(len(values))))} of {len(values)}"
    if directory is None or values.dtype.kind not in "iu":
        raise EntrainError(f"{name}: the ids of the neurons are not known here; give a filter expression or a Boolean mask")
    return f"rows {_listed(name, units.indices(name, given, np.arange(max(len(values), 1 + values.max(initial=0)))))}"


def _units_of(recording: object) -> Optional[alignment.Alignment]:
    """The ids in a converted recording; None for anything else."""
    if not isinstance(recording, (str, os.PathLike)) or not h5py.is_hdf5(recording):
        return None
    with h5py.File(recording, "r") as source:
        if "targets" not in source.attrs or "tasks" not in source:
            return None
        columns = {name: read_column(name, source["neurons"][name].asstr()[:]) for name in ("id", "name") if f"neurons/{name}" in source}
        return alignment.Alignment(ids=columns.get("id", np.arange(source["rates"].shape[2])), names=columns.get("name"))


def _listed(name: str, chosen: np.ndarray) -> str:
    if chosen.size == 0:
        raise EntrainError(f"{name}: selects no neuron")
    # Runs of consecutive neurons keep the command line short.
    runs = np.split(chosen + 1, np.flatnonzero(np.diff(chosen) != 1) + 1)
    return ",".join(f"{run[0]}:{run[-1]}" if len(run) > 8 else ",".join(map(str, run)) for run in runs)


def sampling(given: Mapping[str, Any], network: Path) -> Dict[str, object]:
    """The options ``record`` and ``record_every`` of a test or a perturbation."""
    return {"record": neurons("record", given.get("record"), network), "record_every": time(given.get("record_every"))}


def changed_inputs(
    shift: Union[str, Tuple[str, float], None], strength: Union[str, Tuple[str, float], None], mix: Union[str, Mapping[str, float], None]
) -> Dict[str, Optional[str]]:
    """The options that show a network other events or conditions. Texts are passed on as they are."""
    return {
        "shift": shift if shift is None or isinstance(shift, str) else f"{shift[0]}: {shift[1]}",
        "strength": strength if strength is None or isinstance(strength, str) else f"{strength[0]}: {100 * strength[1]}%",
        "mix": mix if mix is None or isinstance(mix, str) else ", ".join(f"{task}: {100 * share}%" for task, share in mix.items()),
    }


def perturbation(given: Mapping[str, Any], network: Path) -> Dict[str, object]:
    """The options of ``entrain perturb`` for the arguments of ``Experiment.perturb``. ``network``: the one whose neurons are meant."""
    options = dict(given)
    if "during" in options:
        raise EntrainError("during: give during_s, in seconds after the alignment event, or as texts such as 'go+100ms'")
    period = options.pop("during_s", None)
    begin, end = (None, None) if period is None else period
    drive = options.get("drive")
    if drive is not None:
        chosen, current = _drive(drive)
        if np.ndim(current) > 0 or isinstance(current, os.PathLike):
            if options.get("drive_pattern") is not None:
                raise EntrainError("drive_pattern: multiplies the current of drive, which must then be a number")
            current, options["drive_pattern"] = 1, current
        drive = f"{neurons('drive', chosen, network)}: {command.texts('drive', current)[0]}"
    return {
        **options, "from": time(begin), "to": time(end), "silence": neurons("silence", options.get("silence"), network),
        **sampling(options, network), "drive": drive, **changed_inputs(options.get("shift"), options.get("strength"), options.get("mix")),
    }  # fmt: skip


def _drive(given: Any) -> Tuple[Neurons, Any]:
    """The neurons and their currents. An array alone is for all neurons, or for those whose ids label it."""
    is_pair = isinstance(given, (tuple, list)) and len(given) == 2
    if not is_pair and np.ndim(given) == 0:
        raise TypeError(f"drive: takes neurons and a current, such as ('10%', 0.2), or an array of currents, not {given!r}")
    chosen, current = given if is_pair else (None, given)
    labels = current.axes[-1] if hasattr(current, "axes") else None
    if labels is not None and labels.name in ("unit_id", "id"):
        if is_pair:
            raise EntrainError("drive: the labels of these currents name their neurons already; give them alone, or their to_numpy()")
        return labels, current
    return chosen if is_pair else "neuron > 0", current


def fit(given: Mapping[str, Any], recording: object = None) -> Dict[str, object]:
    """The options of a fit to a recording. ``no_couplings=False`` asks for couplings, whatever the directory has recorded."""
    given = {**given, "excitatory": rows("excitatory", given.get("excitatory"), recording)}
    refused = given.get("no_couplings")
    return dict(given) if refused is None else {**given, "no_couplings": None, "no_couplings" if refused else "couplings": True}


def time(given: object) -> object:
    """A time with its unit. Numbers are seconds."""
    return f"{float(given):.9f}".rstrip("0").rstrip(".") + "s" if isinstance(given, numbers.Real) else given


def window(given: Union[str, Sequence[Time], None]) -> Optional[str]:
    """A beginning and an end, such as ``-0.5s:2s``."""
    if given is None or isinstance(given, str):
        return given
    if len(given) != 2:
        raise EntrainError(f"window: has {len(given)} values: must have a beginning and an end, such as (-0.5, 2)")
    return f"{time(given[0])}:{time(given[1])}"
