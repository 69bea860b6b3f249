"""Runs one trial of the exported network in Brian2, and writes its spikes: python3 run.py [DURATION in ms]."""

import sys
from pathlib import Path

import numpy as np
from brian2 import NeuronGroup, Network, SpikeGeneratorGroup, SpikeMonitor, Synapses, TimedArray, defaultclock, ms

folder = Path(__file__).parent
net = dict(np.load(folder / "network.npz"))
n, time_step = len(net["v0"]), float(net["dt"]) * ms
duration = float(sys.argv[1]) * ms if len(sys.argv) > 1 else int(net["steps"]) * time_step
defaultclock.dt = time_step

tau_e, tau_i = float(net["tau_e"]) * ms, float(net["tau_i"]) * ms
stimulus = TimedArray(np.pad(net["stimulus"], ((1, 1), (0, 0))), dt=time_step)  # 0 before and afterwards
stimulus_begin = (int(net["stim_on_step"]) - 1) * time_step
equations = """
    dv/dt = int(not_refractory) * slope : 1
    slope = (current - (v - resting) / resistance) / capacitance : Hz
    current = external + stimulus(t - stimulus_begin, i) + ue + ui + noise_current + up + after_spike : 1
    due/dt = -ue / tau_e : 1
    dui/dt = -ui / tau_i : 1
    dup/dt = -up / tau_plastic : 1
    noise_current : 1
    noise : 1 (constant)
    tau_plastic : second (constant)
    capacitance : second (constant)
"""
constants = ["external", "resistance", "resting", "threshold", "reset", "reset_factor"]
limit, reset, after_spike = "threshold", "v = reset + reset_factor * v", "0"
if "spike_threshold_rate" in net:  # a part of the threshold that spikes raise
    equations += "dby_spikes/dt = -int(not_refractory) * spike_threshold_rate * by_spikes / ms : 1\n"
    constants += ["spike_threshold_rate", "spike_threshold_jump"]
    limit += " + by_spikes"
    reset += "; by_spikes += spike_threshold_jump"
if "voltage_threshold_rate" in net:  # a part of the threshold that follows the potential at the end of the step
    equations += """dby_potential/dt = int(not_refractory)
        * (voltage_threshold_coupling * (v + slope * dt) / dt - voltage_threshold_rate * by_potential / ms) : 1\n"""
    constants += ["voltage_threshold_rate", "voltage_threshold_coupling"]
    limit += " + by_potential"
for j in range(len(net.get("after_spike_rate", ()))):  # currents after each spike, which decay before they act
    equations += f"da{j}/dt = -int(not_refractory) * after_spike_rate{j} * a{j} / ms : 1\n"
    after_spike += f" + a{j} * (1 - after_spike_rate{j} * dt / ms)"
    reset += f"; a{j} = after_spike_factor{j} * a{j} + after_spike_jump{j}"
    for name in ("after_spike_rate", "after_spike_factor", "after_spike_jump"):
        constants.append(f"{name}{j}")
        net[f"{name}{j}"] = net[name][j]
equations += f"after_spike = {after_spike} : 1\n" + "".join(f"{name} : 1 (constant)\n" for name in constants)
neurons = NeuronGroup(
    n,
    equations,
    threshold=f"v > {limit}",
    reset=reset,
    refractory=(int(net["refractory_steps"]) + 1) * time_step,  # Brian2 counts the step of the spike, too
    method="euler",
)
neurons.v, neurons.tau_plastic, neurons.capacitance = net["v0"], net["tau_plastic"] * ms, net["capacitance"] * ms
for name in constants:
    setattr(neurons, name, net[name])
if "voltage_noise" in net:
    neurons.noise = net["voltage_noise"]
    neurons.run_regularly("v += noise * randn()", when="start")
if "current_noise" in net:
    neurons.noise = net["current_noise"]
    neurons.run_regularly("noise_current = noise * randn()", when="start")

monitor = SpikeMonitor(neurons)
network = Network(neurons, monitor)


def connect(
    group: "NeuronGroup | SpikeGeneratorGroup", source: np.ndarray, target: np.ndarray, weight: np.ndarray, current: str, tau: str
) -> None:
    """Adds synapses. Spikes act on the potential from the next step on, without a delay in the terms of Brian2."""
    if len(source) > 0:
        synapses = Synapses(group, neurons, "charge : second (constant)", on_pre=f"{current}_post += charge / {tau}")
        synapses.connect(i=source, j=target)
        synapses.charge = weight * ms
        synapses.delay = (int(net["delay_steps"]) - 1) * time_step
        network.add(synapses)


source, target, weight = net["static_source"], net["static_target"], net["static_weight"]
for chosen, current, tau in ((weight > 0, "ue", "tau_e"), (weight < 0, "ui", "tau_i")):
    connect(neurons, source[chosen], target[chosen], weight[chosen], current, tau)
source, target, weight = net["plastic_source"], net["plastic_target"], net["plastic_weight"]
recurrent = source < n
connect(neurons, source[recurrent], target[recurrent], weight[recurrent], "up", "tau_plastic_post")
if not recurrent.all():
    spikes = net["feedforward_neuron"], (net["feedforward_step"] - 1) * time_step
    feedforward = SpikeGeneratorGroup(source.max() - n + 1, *spikes)
    network.add(feedforward)
    connect(feedforward, source[~recurrent] - n, target[~recurrent], weight[~recurrent], "up", "tau_plastic_post")

network.run(duration, report="text")
times = monitor.t / ms + float(net["dt"])  # the end of the step, as in Entrain
np.savez(folder / "spikes.npz", timestamps=times, node_ids=np.array(monitor.i))
rate = 1000 * len(times) / (n * float(duration / ms))
print(f"{len(times)} spikes, mean firing rate {rate:.2f} Hz; wrote {folder / 'spikes.npz'}")
