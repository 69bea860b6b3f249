"""The membrane potentials and currents of some neurons in simulated trials."""

from typing import Any, Dict, List

import numpy as np

from .alignment import Alignment
from .identifiers import by_index
from .kept_file import KeptFile
from .record import Record

_QUANTITIES = ("potential", "current", "plastic_current")


class Intracellular:
    """What ``record`` has sampled in the window of some trials. Created by :meth:`Experiment.simulate`.

    ``potential`` (trials, time, neurons): the membrane potential, before the reset of a neuron that fires. ``current``: the synaptic
    current, in the same form. It includes neither the external input nor a drive. ``plastic_current``: its part from plastic synapses.

    ``potential_unit``, ``current_unit``: those of the equations of the cells, such as ``"mV"`` and ``"pA"``. They are empty for equations
    without units, and for other cells, whose values are in units of the threshold.

    ``times_s`` (time): the time of each sample after the alignment event. ``conditions`` (trials): the condition of each trial, in the
    order of their spikes. ``neurons``, ``unit_ids`` (neurons): the indices and the ids of the neurons, in the order of ``record``.
    """

    def __init__(self, file: KeptFile, alignment: Alignment) -> None:
        with file.open("repeat the trials with record=...") as source:
            self.potential: np.ndarray = source["potential"][:]
            self.potential_unit: str = np.bytes_(source["potential"].attrs.get("unit", "")).decode()
            self.current: np.ndarray = source["current"][:]
            self.current_unit: str = np.bytes_(source["current"].attrs.get("unit", "")).decode()
            self.plastic_current: np.ndarray = source["plastic_current"][:]
            self.times_s = alignment.seconds(source["time_ms"][:])
            self.neurons = by_index(source["neurons"][:])
            self.unit_ids: np.ndarray = alignment.unit_ids(int(source.attrs["neurons"]))[self.neurons]
            tasks = source["task"][:]
        names = alignment.task_names(1 + int(tasks.max()))
        self.conditions: List[str] = [names[task] for task in tasks]

    def __repr__(self) -> str:
        trials, times, neurons = self.potential.shape
        return f"{', '.join(self._quantities())} of {neurons} neurons at {times} times in {trials} trials"

    def _quantities(self) -> Dict[str, np.ndarray]:
        """By their names, which end with their units."""
        units = (self.potential_unit, self.current_unit, self.current_unit)
        return {f"{name}_{unit}".rstrip("_"): vars(self)[name] for name, unit in zip(_QUANTITIES, units)}

    def _keep(self, trials: np.ndarray) -> None:
        """Removes all trials but those with these indices."""
        self.conditions = [self.conditions[trial] for trial in trials]
        vars(self).update({name: vars(self)[name][trials] for name in _QUANTITIES})

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each trial, time and neuron, and a column for each of the three quantities. Needs pandas.

        If they have units, the names of these columns end with them, as in ``potential_mV`` and ``current_pA``.
        """
        trial, time, neuron = np.indices(self.potential.shape).reshape(3, -1)
        conditions = np.array(self.conditions, dtype=object)[trial]
        labels = Record(trial=trial, condition=conditions, unit_id=self.unit_ids[neuron], time_s=self.times_s[time])
        return Record(labels, **{name: values.ravel() for name, values in self._quantities().items()}).to_pandas()
