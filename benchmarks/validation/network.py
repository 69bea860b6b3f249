"""A teacher: a network of integrate-and-fire neurons in two or three areas, whose synapses are known.

Synapses are currents or conductances, the latter with saturating NMDA channels. Neurons can adapt and burst. Times are in ms from the cue,
potentials and currents in mV. The weight of a synapse is the time integral of what one spike adds.
"""

import copy
import ctypes
import functools
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Callable, Optional

import numpy as np
from numpy.typing import NDArray

Array = NDArray[Any]
# The strength of an input at some times in one trial, from a random generator, the side of the cue (1 or -1), and these times.
Signal = Callable[[np.random.Generator, int, Array], Array]

STEP_MS = 0.5
ROW_MS = 10.0
BEGIN_MS = -600.0
WINDOW_MS = (-300.0, 1200.0)
PERTURBED_MS = (500.0, 900.0)
NOISE_POOL = 1 << 20
PARAMETERS = ("tau", "rest", "threshold", "reset", "refractory", "noise", "background", "background_noise", "nmda", "adaptation", "burst")


class Model(ctypes.Structure):
    _fields_ = [
        ("neurons", ctypes.c_int32), ("conductances", ctypes.c_int32), ("excitatory_tau", ctypes.c_float),
        ("inhibitory_tau", ctypes.c_float),
        *((name, ctypes.c_void_p) for name in (*PARAMETERS, "weights", "inhibitory", "first_synapse", "targets", "delays")),
    ]


@functools.cache
def simulator() -> ctypes.CDLL:
    with tempfile.TemporaryDirectory() as folder:
        library = f"{folder}/simulate.so"
        source = Path(__file__).with_name("simulate.c")
        subprocess.run(["gcc", "-O3", "-ffast-math", "-march=native", "-shared", "-fPIC", source, "-o", library, "-lm"], check=True)
        return ctypes.CDLL(library)


@dataclass(frozen=True)
class Perturbation:
    """Neurons that are silenced, or that get a current, for a period."""

    neurons: Array
    current: Optional[float] = None
    period_ms: tuple[float, float] = PERTURBED_MS


class Network:
    """All areas have so many excitatory neurons, and a quarter as many inhibitory ones. A teacher sets the rest."""

    def __init__(self, seed: int, excitatory: int, areas: int = 2) -> None:
        self.seed = seed
        self.random = np.random.default_rng([seed, excitatory])
        per_area = excitatory + excitatory // 4
        self.size = areas * per_area
        self.area = np.arange(self.size) // per_area
        self.is_excitatory = np.arange(self.size) % per_area < excitatory
        self.cell: dict[str, Any] = dict.fromkeys(PARAMETERS, 0.0) | {"threshold": 20.0, "reset": 10.0, "refractory": 2.0}
        self.cell["tau"] = self.by_type(20, 10)
        self.conductances = False
        self.synaptic_tau = (2.0, 5.0)
        self.local_delay: Any = 1.5
        self.remote_delay: Any = 5.0
        # Added to the remote delay, by the area of the target.
        self.extra_delay = np.zeros(areas)
        self.missorted = 0.0
        self.drive = 1.0
        self.synapses: list[tuple[Array, Array, Array]] = []
        # Each input is a matrix with the currents of all neurons for each of its signals.
        self.inputs: list[tuple[Array, Signal]] = []
        self.recorded = np.arange(self.size)
        # The number of trials without light that are recorded; None: the usual one.
        self.trials: Optional[int] = None

    def by_type(self, excitatory: float, inhibitory: float) -> Array:
        return np.where(self.is_excitatory, excitatory, inhibitory).astype(float)

    def normal(self) -> Array:
        return self.random.normal(size=self.size)

    def excitatory(self, area: int) -> Array:
        return np.flatnonzero((self.area == area) & self.is_excitatory)

    def inhibitory(self, area: int) -> Array:
        return np.flatnonzero((self.area == area) & ~self.is_excitatory)

    def connect(self, sources: Array, targets: Array, in_degree: int, total: Any, spread: float, affinity: Optional[Array] = None) -> None:
        """Gives each target so many synapses with log-normal weights that add up to the total, and multiplies them by their affinity."""
        for target, own_total in zip(targets, np.broadcast_to(total, len(targets))):
            chosen = self.random.choice(sources[sources != target], in_degree, replace=False)
            weights = self.random.lognormal(0, spread, in_degree)
            factors = 1 if affinity is None else np.maximum(0, affinity[chosen, target])
            self.synapses.append((chosen, np.full(in_degree, target), weights * own_total / weights.sum() * factors))

    def add_input(self, currents: Array, signal: Signal) -> None:
        self.inputs.append((np.atleast_2d(currents).astype(np.float32), signal))

    def record(self, *counts: int) -> "Network":
        """Chooses the neurons that electrodes see: so many in each area."""
        groups = [(self.excitatory(area), count - count // 5) for area, count in enumerate(counts)]
        groups += [(self.inhibitory(area), count // 5) for area, count in enumerate(counts)]
        self.recorded = np.sort(np.concatenate([self.random.choice(group, count, replace=False) for group, count in groups]))
        return self

    def without(self, source: int, target: int) -> "Network":
        """The same network without the synapses from one area onto another."""
        cut = copy.copy(self)
        cut.synapses = [
            (pre, post, weights * ((self.area[pre] != source) | (self.area[post] != target)))
            for pre, post, weights in self.synapses
        ]
        vars(cut).pop("arrays", None)
        return cut

    @functools.cached_property
    def arrays(self) -> dict[str, Array]:
        sources, targets, weights = (np.concatenate(column) for column in zip(*self.synapses))
        order = np.argsort(sources, kind="stable")
        local, remote = (np.broadcast_to(delay, self.size)[sources] for delay in (self.local_delay, self.remote_delay))
        remote = remote + self.extra_delay[self.area[targets]]
        delays = np.maximum(1, np.where(self.area[sources] == self.area[targets], local, remote) // STEP_MS)
        floats = {name: np.broadcast_to(self.cell[name], self.size) for name in PARAMETERS} | {"weights": weights[order]}
        floats["noise"] = floats["noise"] * np.sqrt(STEP_MS / floats["tau"])
        integers = {
            "inhibitory": ~self.is_excitatory, "first_synapse": np.searchsorted(sources[order], np.arange(self.size + 1)),
            "targets": targets[order], "delays": delays[order],
        }
        return {name: np.ascontiguousarray(each, np.float32 if name in floats else np.int32) for name, each in (floats | integers).items()}

    @functools.cached_property
    def noise_pool(self) -> Array:
        return np.random.default_rng(self.seed).standard_normal(NOISE_POOL + self.size, np.float32)

    def trial(self, number: int, side: int, end_ms: float, perturbation: Optional[Perturbation] = None) -> tuple[Array, Array]:
        """The times of the spikes in the window, and their units. Trials with the same number have the same noise."""
        random = np.random.default_rng([self.seed, 1, number])
        times = np.arange(BEGIN_MS, end_ms, ROW_MS) + ROW_MS / 2
        signals = np.vstack([np.atleast_2d(signal(random, side, times)) for _, signal in self.inputs]).astype(np.float32)
        currents = signals.T @ np.vstack([matrix for matrix, _ in self.inputs])
        silenced = np.zeros(currents.shape, np.uint8)
        if perturbation is not None:
            cells = np.ix_((times > perturbation.period_ms[0]) & (times < perturbation.period_ms[1]), perturbation.neurons)
            silenced[cells] = perturbation.current is None
            currents[cells] += perturbation.current or 0
        steps = int((end_ms - BEGIN_MS) / STEP_MS)
        arrays = self.arrays
        model = Model(self.size, self.conductances, *self.synaptic_tau, **{name: values.ctypes.data for name, values in arrays.items()})
        spikes = np.empty((steps * len(self.recorded), 2), np.int32)
        arguments = [
            random.uniform(arrays["reset"], arrays["threshold"]).astype(np.float32), currents, silenced, self.noise_pool,
            random.integers(NOISE_POOL, size=steps, dtype=np.int32), np.isin(np.arange(self.size), self.recorded), spikes,
        ]
        count = simulator().simulate(ctypes.byref(model), steps, *(ctypes.c_void_p(array.ctypes.data) for array in arguments), len(spikes))
        if count < 0:
            raise MemoryError("the simulator of the teacher")
        spike_ms = BEGIN_MS + (spikes[:count, 0] + 0.5) * STEP_MS
        units = self.sort_spikes(np.searchsorted(self.recorded, spikes[:count, 1]), random)
        return spike_ms[spike_ms >= WINDOW_MS[0]], units[spike_ms >= WINDOW_MS[0]]

    def sort_spikes(self, units: Array, random: np.random.Generator) -> Array:
        """Gives some spikes to another unit of the same area, as spike sorting does."""
        areas = self.area[self.recorded]
        first, sizes = np.searchsorted(areas, areas), np.bincount(areas)[areas]
        wrong = (first + (np.arange(len(areas)) - first + np.random.default_rng(self.seed).integers(1, sizes)) % sizes)[units]
        return np.where(random.random(len(units)) < self.missorted, wrong, units)
