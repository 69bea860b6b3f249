"""What a network predicts beyond the stimulations that it has learned. Each function returns a row of a table of the page."""

import numpy as np

import laboratory
from cases import Case
from network import Network, Perturbation
from teachers import A, B

OTHER_PERIOD_MS = (700.0, 1000.0)


def together(case: Case, network: Network) -> list[str]:
    """Learns a drive of half of the excitatory neurons of A, and one of half of the inhibitory neurons of B, and predicts both at once."""
    neurons = {"first": network.excitatory(A)[::2], "second": network.inhibitory(B)[::2]}
    neurons["both"] = np.concatenate(list(neurons.values()))
    laboratory.record(network, case.folder, {name: Perturbation(own, 2 * network.drive) for name, own in neurons.items()})
    score = case.fit("--predict", "both")["stimulations"][-1]
    return [case.teacher, case.inputs, f"{score['explained']:.2f}", f"{score['common_factor_explained']:.2f}"]


def memory(case: Case, network: Network) -> list[str]:
    """How much of the memory is left after each area was silenced at a time that was not learned: in the teacher, and in the network."""
    usual = laboratory.final_selectivity(network)
    row = [str(case.seed), "no" if case.light == "none" else "yes"]
    for area in (A, B):
        left = laboratory.final_selectivity(network, Perturbation(np.flatnonzero(network.area == area), None, OTHER_PERIOD_MS))
        begin, end = (f"{ms}ms" for ms in OTHER_PERIOD_MS)
        (predicted,) = case.perturb("--silence", f"area == '{laboratory.AREAS[area]}'", "--from", begin, "--to", end)
        row += [f"{round(100 * value)} %" for value in (left @ usual / (usual @ usual), predicted["recovery"]["mean"])]
    return row
