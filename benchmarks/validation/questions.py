"""The perturbations that are predicted for each teacher."""

from dataclasses import dataclass
from itertools import permutations
from typing import Optional

import numpy as np

from laboratory import AREAS
from network import PERTURBED_MS, WINDOW_MS, Network, Perturbation
from teachers import A, B

DRIVE_CURRENT = 0.15
# Parts of an area are asked about only in these teachers.
WITH_PARTS = ("own-equations", "relay", "balanced", "attractor")
# The light is on in PERTURBED_MS. The first of these periods is its beginning.
OTHER_PERIODS_MS = ((500.0, 700.0), (100.0, 300.0), (800.0, 1200.0))


@dataclass(frozen=True)
class Question:
    """option and text: as for 'entrain perturb'. In the teacher, neurons are perturbed, or the synapses between two areas are cut."""

    kind: str
    option: str
    text: str
    perturbation: Optional[Perturbation] = None
    cut: Optional[tuple[int, int]] = None

    @property
    def period_ms(self) -> tuple[float, float]:
        """A cut lasts for the whole trial."""
        return WINDOW_MS if self.perturbation is None else self.perturbation.period_ms


def silence(network: Network, area: int, period_ms: tuple[float, float] = PERTURBED_MS) -> Question:
    kind = "silence an area" if period_ms == PERTURBED_MS else "silence at another time"
    return Question(kind, "silence", f"area == '{AREAS[area]}'", Perturbation(np.flatnonzero(network.area == area), None, period_ms))


def cut(source: int, target: int) -> Question:
    kind = "cut within an area" if source == target else "cut between two areas"
    return Question(kind, "cut", f"from.area == '{AREAS[source]}' && to.area == '{AREAS[target]}'", cut=(source, target))


def questions(teacher: str, network: Network, with_light: bool) -> list[Question]:
    """Areas and cell types are perturbed as a whole, as light does it, not only their recorded neurons."""
    areas = [int(area) for area in np.unique(network.area[network.recorded])]
    asked = [silence(network, area) for area in areas]
    asked += [cut(source, target) for source, target in permutations(areas, 2) if source < target]
    if with_light:
        asked += [silence(network, A, period_ms) for period_ms in OTHER_PERIODS_MS]
    elif teacher in WITH_PARTS:
        inhibitory = "area == 'A' && type == 'inh'"
        asked += [
            cut(B, A), cut(A, A),
            Question("silence a cell type", "silence", "area == 'A' && type == 'exc'", Perturbation(network.excitatory(A))),
            Question("silence a cell type", "silence", inhibitory, Perturbation(network.inhibitory(A))),
            Question("silence ten cells", "silence", "neuron <= 10", Perturbation(network.recorded[:10])),
            Question("drive a cell type", "drive", f"{inhibitory}: {DRIVE_CURRENT}", Perturbation(network.inhibitory(A), network.drive)),
        ]
    return asked
