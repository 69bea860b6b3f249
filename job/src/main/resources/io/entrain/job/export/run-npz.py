"""Runs one trial of the exported network with NumPy, and writes its spikes: python3 run.py [DURATION in ms]."""

import sys
from pathlib import Path

import numpy as np

from simulation import simulate

folder = Path(__file__).parent
net = dict(np.load(folder / "network.npz"))
steps = round(float(sys.argv[1]) / float(net["dt"])) if len(sys.argv) > 1 else int(net["steps"])
times, neurons = simulate(net, steps)
np.savez(folder / "spikes.npz", timestamps=times, node_ids=neurons)
rate = 1000 * len(times) / (len(net["v0"]) * steps * float(net["dt"]))
print(f"{len(times)} spikes, mean firing rate {rate:.2f} Hz; wrote {folder / 'spikes.npz'}")
