"""The perturbations that are predicted for each teacher."""

from dataclasses import dataclass
from itertools import permutations
from typing import Optional

import numpy as np

from laboratory import AREAS
from network import Network, Perturbation
from teachers import A, B

DRIVE_CURRENT = 0.15
# Parts of an area are asked about only in these teachers, because such questions are never supported.
WITH_PARTS = ("own-equations", "relay", "balanced", "attractor")


@dataclass(frozen=True)
class Question:
    """option and text: as for 'entrain perturb'. In the teacher, neurons are perturbed, or the synapses between two areas are cut."""

    kind: str
    option: str
    text: str
    perturbation: Optional[Perturbation] = None
    cut: Optional[tuple[int, int]] = None


def cut(source: int, target: int) -> Question:
    kind = "cut within an area" if source == target else "cut between two areas"
    return Question(kind, "cut", f"from.area == '{AREAS[source]}' && to.area == '{AREAS[target]}'", cut=(source, target))


def questions(teacher: str, network: Network) -> list[Question]:
    """Areas and cell types are perturbed as a whole, as light does it, not only their recorded neurons."""
    areas = [int(area) for area in np.unique(network.area[network.recorded])]
    asked = [
        Question("silence an area", "silence", f"area == '{AREAS[area]}'", Perturbation(np.flatnonzero(network.area == area)))
        for area in areas
    ]
    asked += [cut(source, target) for source, target in permutations(areas, 2) if source < target]
    if teacher in WITH_PARTS:
        inhibitory = "area == 'A' && type == 'inh'"
        asked += [
            cut(B, A), cut(A, A),
            Question("silence a cell type", "silence", "area == 'A' && type == 'exc'", Perturbation(network.excitatory(A))),
            Question("silence a cell type", "silence", inhibitory, Perturbation(network.inhibitory(A))),
            Question("silence ten cells", "silence", "neuron <= 10", Perturbation(network.recorded[:10])),
            Question("drive a cell type", "drive", f"{inhibitory}: {DRIVE_CURRENT}", Perturbation(network.inhibitory(A), network.drive)),
        ]
    return asked
