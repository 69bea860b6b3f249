"""A recording for a first try."""

import os
import tempfile
from pathlib import Path
from typing import Any, Dict, List, Optional, Tuple, Union

import h5py

from . import command
from .command import EntrainError
from .recordings import Recording, convert

_LIGHT: Dict[str, List[Any]] = {"name": ["light"], "trials": ["light == 'on'"], "units": ["area == 'A'"], "from": [0.1], "to": [0.4]}


def example_recording(
    target: Union[str, "os.PathLike[str]"] = "example.h5", *, window: Optional[Tuple[float, float]] = None
) -> Recording:
    """Writes the synthetic recording of the quickstart to the file ``target``, as :func:`convert` would.

    An animal hears a ``tone`` on the left or the right ``side``, and waits for a ``go`` cue 1 s later. There are 190 trials in five folds,
    and 100 units in the areas A and B. Area A responds to the tone, the delay and the movement, and drives area B, which sends nothing
    back. In 40 of the trials, ``light`` silences A from 0.1 to 0.4 s after the tone.

    ``window``: the part to learn, in seconds after the tone; by default and at most from -0.5 to 2. If it does not contain the light, the
    trials with it are left out.

    >>> network = entrain.fit("my-network", entrain.example_recording())
    """
    if os.path.exists(target) and os.path.getsize(target) and not _is_example(target):
        raise EntrainError(f"{target}: is no earlier example, and is not replaced; give another file as target")
    if window is None:
        with command.holding():
            command.run("example", os.fspath(target), "--renew")
            return Recording(target)
    with tempfile.TemporaryDirectory() as folder:
        command.run("example", Path(folder) / "example.h5")
        whole = Recording(Path(folder) / "example.h5")
        spikes = whole.spikes()
    first_s, last_s = spikes.window_s
    if len(window) != 2 or not first_s <= window[0] < window[1] <= last_s:
        raise EntrainError(f"window = {window}: must be a beginning and a later end from {first_s:g} to {last_s:g} s after the tone")
    times_s = spikes.times_s + spikes.trials.tone[spikes.trial]
    trains = [sorted(times_s[spikes.neuron == unit]) for unit in range(len(spikes.unit_ids))]
    trials = {name: whole.trials[name] for name in ("start_time", "stop_time", "tone", "go", "side", "light")}
    units = {name: whole.neurons[name] for name in ("area", "responds_to", "type")}
    lit = window[0] <= _LIGHT["from"][0] and _LIGHT["to"][0] <= window[1]
    return convert(
        trains, target, trials, units=units, align="tone", window=window, by="side", folds=5, stimulations=_LIGHT if lit else None,
        keep_trials=None if lit else "light == 'off'")


def _is_example(file: Union[str, "os.PathLike[str]"]) -> bool:
    if not h5py.is_hdf5(file):
        return False
    with h5py.File(file, "r") as source:
        return "provenance" in source and "neurons/responds_to" in source
