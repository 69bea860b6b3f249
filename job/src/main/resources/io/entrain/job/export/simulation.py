"""Simulates trials of an exported network with NumPy, step by step as Entrain does."""

from collections import defaultdict, deque
from typing import Callable, Optional

import numpy as np

EXCITATORY, INHIBITORY, PLASTIC = range(3)


def simulate(net: dict[str, np.ndarray], steps: Optional[int] = None, seed: Optional[int] = None) -> tuple[np.ndarray, np.ndarray]:
    """Returns the times (ms) and the neurons of all spikes, in order of time. ``seed``: of the noise, which the network may lack."""
    dt, n = float(net["dt"]), len(net["v0"])
    steps = int(net["steps"]) if steps is None else steps
    random = np.random.default_rng(seed)
    tau = np.array([np.full(n, net["tau_e"]), np.full(n, net["tau_i"]), net["tau_plastic"]])
    increase = _spike_effects(net, tau)
    fed_at = np.searchsorted(net["feedforward_step"], np.arange(steps + 2))
    cells, u, silent_until = _Cells(net), np.zeros((3, n)), np.full(n, -1)
    nobody = np.empty(0, int)
    recent = deque([nobody] * int(net["delay_steps"]), maxlen=int(net["delay_steps"]))
    times, neurons = [nobody], [nobody]
    for step in range(1, steps + 1):
        current = u[EXCITATORY] + u[INHIBITORY]
        if "current_noise" in net:
            current += net["current_noise"] * random.standard_normal(n)
        if "voltage_noise" in net:
            cells.v += net["voltage_noise"] * random.standard_normal(n)
        total = net["external"] + (current + u[PLASTIC])
        row = step - int(net["stim_on_step"]) - 1
        if 0 <= row < len(net["stimulus"]):
            total += net["stimulus"][row]
        fired = cells.advance(total, np.flatnonzero(step > silent_until))
        silent_until[fired] = step + int(net["refractory_steps"])
        times.append(np.full(len(fired), step))
        neurons.append(fired)
        fed = net["feedforward_neuron"][fed_at[step] : fed_at[step + 1]]
        recent.append(np.concatenate([fired, n + fed]))
        u += increase(recent[0]) - dt / tau * u
    return np.concatenate(times) * dt, np.concatenate(neurons)


class _Cells:
    """The membranes of the neurons. What their cell model does not have is missing in the archive, and 0 here."""

    def __init__(self, net: dict[str, np.ndarray]) -> None:
        n = len(net["v0"])
        self.net, self.dt = defaultdict(lambda: np.zeros(n), net), float(net["dt"])
        self.v, self.by_spikes, self.by_potential = net["v0"].copy(), np.zeros(n), np.zeros(n)
        self.after_spike = np.zeros((len(net.get("after_spike_rate", ())), n))

    def advance(self, current: np.ndarray, awake: np.ndarray) -> np.ndarray:
        """Integrates the neurons ``awake``, and returns those that fire."""
        net, dt, v = self.net, self.dt, self.v
        if len(self.after_spike):
            self.after_spike[:, awake] -= (dt * net["after_spike_rate"] * self.after_spike)[:, awake]
            current = current + self.after_spike.sum(axis=0)
        v[awake] += (dt / net["capacitance"] * (current - (v - net["resting"]) / net["resistance"]))[awake]
        self.by_spikes[awake] -= (dt * net["spike_threshold_rate"] * self.by_spikes)[awake]
        change = net["voltage_threshold_coupling"] * v - dt * net["voltage_threshold_rate"] * self.by_potential
        self.by_potential[awake] += change[awake]
        fired = awake[(v > net["threshold"] + self.by_spikes + self.by_potential)[awake]]
        v[fired] = (net["reset"] + net["reset_factor"] * v)[fired]
        self.by_spikes[fired] += net["spike_threshold_jump"][fired]
        if len(self.after_spike):
            self.after_spike[:, fired] = (net["after_spike_factor"] * self.after_spike + net["after_spike_jump"])[:, fired]
        return fired


def _spike_effects(net: dict[str, np.ndarray], tau: np.ndarray) -> Callable[[np.ndarray], np.ndarray]:
    """Returns a function: by how much the spikes of some neurons increase the three currents of each neuron."""
    n = tau.shape[1]
    source = np.concatenate([net["static_source"], net["plastic_source"]]).astype(int)
    static = np.where(net["static_weight"] > 0, EXCITATORY, INHIBITORY)
    current = np.concatenate([static, np.full(len(net["plastic_weight"]), PLASTIC)])
    place = current * n + np.concatenate([net["static_target"], net["plastic_target"]])
    jump = np.concatenate([net["static_weight"], net["plastic_weight"]]) / tau.ravel()[place]
    order = np.argsort(source, kind="stable")
    place, jump = place[order], jump[order]
    begin = np.searchsorted(source[order], np.arange(source.max(initial=n) + 2))

    def increase(fired: np.ndarray) -> np.ndarray:
        synapses = [np.arange(begin[j], begin[j + 1]) for j in fired if j + 1 < len(begin)]
        if not synapses:
            return np.zeros((3, n))
        chosen = np.concatenate(synapses)
        return np.bincount(place[chosen], jump[chosen], 3 * n).reshape(3, n)

    return increase
