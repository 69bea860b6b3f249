"""What a user writes to go from spike times in memory to a perturbation with its verdict, and a figure. mypy --strict must accept it."""

import numpy as np

import entrain_client as entrain

cues = np.arange(40) + 0.2
random = np.random.default_rng(1)
spikes = {unit: np.sort((cues[:, None] + random.normal(0.1 + 0.02 * unit, 0.06, (40, 6))).ravel()) for unit in range(12)}

trials = {"start_time": cues - 0.2, "stop_time": cues + 0.7, "cue": cues}
units = {"area": ["A"] * 6 + ["B"] * 6}
recording = entrain.convert(spikes, "session.h5", trials, units=units, align="cue", window=(-0.1, 0.6), folds=5)
network = entrain.fit("network", recording, seed=1, nloops=10)
print(network.comparison, network.predict().model_hz.shape)
effect = network.perturb(10, silence=recording.neurons.area == "A", during_s=(0.1, 0.4))
print([(each.group, each.change_hz, each.verdict) for each in effect.verdicts])
effect.plot(neurons=recording.neurons.area == "B").savefig("effect.png")
entrain.FittedNetwork.open("network").plot().savefig("rates.png")
