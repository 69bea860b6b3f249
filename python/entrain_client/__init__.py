"""Python client of Entrain: trains networks on this machine or on a cluster, and reads results as NumPy arrays.

    import entrain_client as entrain

    recording = entrain.example_recording()  # or your own, from entrain.convert()
    network = entrain.fit("my-network", recording)
    print(network.comparison)
    network.plot()
    effect = network.perturb(40, silence="area == 'A'")

Indices of neurons, conditions and trials count from 0, and loops from 1. Join and select tables by their columns ``unit_id`` and
``condition``.
"""

from .cluster import Cluster, Run, connect
from .cross_validation import CrossValidation, FoldComparison, FoldEffects, cross_validate
from .data_directory import Experiment
from .document import Document
from .embedding import EmbeddedNetwork, embed
from .errors import EntrainError, EntrainWarning
from .example import example_recording
from .experiment import import_run, open, perturb  # noqa: A004 (this module is used as entrain.open)
from .identifiers import by_id, by_index
from .intracellular import Intracellular
from .outputs import Outputs, ReadoutEffect
from .prediction import Prediction
from .record import Record
from .recordings import Comparison, FittedNetwork, Recording, compare, convert, fit, inspect
from .results import PerturbationResults, TestResults
from .scan import Scan
from .screen import Screen
from .spikes import Spikes
from .synapses import Synapses
from .task import TaskNetwork, train_task
from .training import Training
from .trial_prediction import TrialPrediction

__version__ = "0.10.0"

__all__ = [
    "Cluster", "Comparison", "CrossValidation", "Document", "EmbeddedNetwork", "EntrainError", "EntrainWarning", "Experiment",
    "FittedNetwork", "FoldComparison", "FoldEffects", "Intracellular", "Outputs", "PerturbationResults", "Prediction", "ReadoutEffect",
    "Record", "Recording", "Run", "Scan", "Screen", "Spikes", "Synapses", "TaskNetwork", "TestResults", "Training", "TrialPrediction",
    "by_id", "by_index", "compare", "connect", "convert", "cross_validate", "embed", "example_recording", "fit", "import_run", "inspect",
    "open", "perturb", "train_task",
]  # fmt: skip
