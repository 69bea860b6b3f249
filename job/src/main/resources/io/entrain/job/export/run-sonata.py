"""Reads the exported network from its SONATA files, runs one trial with NumPy and writes its spikes: python3 run.py [DURATION in ms]."""

import csv
import json
import sys
from pathlib import Path
from typing import Any

import h5py
import numpy as np

from simulation import simulate

folder = Path(__file__).parent


def types(name: str, key: str) -> dict[int, dict[str, str]]:
    """The types of nodes or edges in a table."""
    with open(folder / "network" / name, encoding="utf-8", newline="") as file:
        return {int(row[key]): row for row in csv.DictReader(file, delimiter=" ")}


def read() -> dict[str, Any]:
    """The arrays and numbers that the simulation needs."""
    run = json.loads((folder / "simulation_config.json").read_text(encoding="utf-8"))["run"]
    net: dict[str, Any] = {"dt": run["dt"], "steps": round(run["tstop"] / run["dt"])}
    with h5py.File(folder / "network" / "nodes.h5") as file:
        nodes = file["nodes/network"]
        node_type = nodes["node_type_id"][:]
        constants = {}
        for number, row in types("node_types.csv", "node_type_id").items():
            constants[number] = json.loads((folder / "components" / row["dynamics_params"]).read_text(encoding="utf-8"))
        cells = {name: np.array([constants[number][name] for number in node_type]) for name in next(iter(constants.values()))}
        cells.update((name, values[:]) for name, values in nodes["0/dynamics_params"].items())
        net.update((name, nodes["0"][name][:]) for name in ("voltage_noise", "current_noise") if name in nodes["0"])
    net.update(v0=cells["V_m"], capacitance=cells["C_m"], resistance=cells["tau_m"] / cells["C_m"], resting=cells["E_L"])
    net.update(threshold=cells["V_th"], external=cells["I_e"], reset=cells["V_reset"])
    tau = cells["tau_syn"]
    net.update(tau_e=tau[0, 0], tau_i=tau[0, 1], tau_plastic=tau[:, 2], refractory_steps=round(cells["t_ref"][0] / run["dt"]))
    edges: dict[str, list[np.ndarray]] = {
        f"{kind}_{column}": [] for kind in ("static", "plastic") for column in ("source", "target", "weight")
    }
    for name, first in (("network", 0), ("feedforward", len(node_type))):
        if (folder / "network" / f"{name}_edges.h5").exists():
            kinds = types(f"{name}_edge_types.csv", "edge_type_id")
            with h5py.File(folder / "network" / f"{name}_edges.h5") as file:
                table = file[f"edges/{name}_to_network"]
                source, target, number = (table[column][:] for column in ("source_node_id", "target_node_id", "edge_type_id"))
                weight = table["0/syn_weight"][:]
            for edge_type, row in kinds.items():
                chosen, receptor = number == edge_type, int(row["receptor_type"]) - 1
                net["delay_steps"] = round(float(row["delay"]) / run["dt"])
                kind = "plastic" if receptor == 2 else "static"
                edges[f"{kind}_source"].append(source[chosen] + first)
                edges[f"{kind}_target"].append(target[chosen])
                edges[f"{kind}_weight"].append(weight[chosen] * tau[target[chosen], receptor])  # charge
    net.update((name, np.concatenate(columns)) for name, columns in edges.items())
    with h5py.File(folder / "inputs" / "stimulus.h5") as file:
        net["stimulus"] = file["stimulus"][:]
        net["stim_on_step"] = round(file["stimulus"].attrs["start_ms"] / run["dt"])
    net["feedforward_step"] = net["feedforward_neuron"] = np.empty(0, int)
    if (folder / "inputs" / "feedforward_spikes.h5").exists():
        with h5py.File(folder / "inputs" / "feedforward_spikes.h5") as file:
            spikes = file["spikes/feedforward"]
            net["feedforward_step"] = np.rint(spikes["timestamps"][:] / run["dt"]).astype(int)
            net["feedforward_neuron"] = spikes["node_ids"][:]
    return net


net = read()
steps = round(float(sys.argv[1]) / net["dt"]) if len(sys.argv) > 1 else net["steps"]
times, neurons = simulate(net, steps)
np.savez(folder / "spikes.npz", timestamps=times, node_ids=neurons)
rate = 1000 * len(times) / (len(net["v0"]) * steps * net["dt"])
print(f"{len(times)} spikes, mean firing rate {rate:.2f} Hz; wrote {folder / 'spikes.npz'}")
