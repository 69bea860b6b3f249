"""Python client of Entrain: trains networks on this machine or on a cluster, and reads results as NumPy arrays.

    import entrain_client as entrain

    recording = entrain.convert("session.nwb", "session.h5", align="cue", window=(-0.5, 2), by="side", folds=5)
    network = entrain.fit("my-network", recording)
    print(network.comparison)
    network.plot()
    effect = network.perturb(40, silence="area == 'ALM'")

Neurons, tasks and trials are counted from 0, as everywhere in Python. Loops and steps are counted from 1.
"""

from .cluster import Cluster, Run, connect
from .command import EntrainError, EntrainWarning
from .cross_validation import CrossValidation, cross_validate
from .experiment import Experiment, import_run, open, perturb  # noqa: A004 (this module is used as entrain.open)
from .prediction import Prediction
from .record import Record
from .recordings import Comparison, FittedNetwork, Recording, compare, convert, fit, inspect
from .results import PerturbationResults, TestResults
from .synapses import Synapses
from .training import Training

__version__ = "0.5.0"

__all__ = [
    "Cluster", "Comparison", "CrossValidation", "EntrainError", "EntrainWarning", "Experiment", "FittedNetwork", "PerturbationResults",
    "Prediction", "Record", "Recording", "Run", "Synapses", "TestResults", "Training", "compare", "connect", "convert", "cross_validate",
    "fit", "import_run", "inspect", "open", "perturb",
]  # fmt: skip
