"""Applies the readout of a task to the spikes that run.py has written, and writes the outputs: python3 outputs.py."""

from pathlib import Path

import numpy as np

folder = Path(__file__).parent
readout, spikes = dict(np.load(folder / "readout.npz")), dict(np.load(folder / "spikes.npz"))
tau, weights = readout["tau"], readout["weights"][spikes["node_ids"].astype(int)]
outputs = []
for time in readout["start"] + readout["times"]:
    age = time - spikes["timestamps"]
    earlier = age > -1e-6
    outputs.append(readout["constants"] + np.exp(-age[earlier] / tau) / tau @ weights[earlier])
np.savez(folder / "outputs.npz", times=readout["times"], outputs=np.array(outputs), channels=readout["channels"])
print(f"{len(outputs)} steps of {len(readout['channels'])} output channels; wrote {folder / 'outputs.npz'}")
