"""Converts and fits a small synthetic recording in a folder, and prints the outcome as JSON, for a comparison with other interfaces."""

import json
import sys
from pathlib import Path

import entrain_client as entrain


def main(folder: Path) -> None:
    recording = entrain.convert(folder / "spikes.csv", folder / "python.h5", window="0s:0.4s", folds=3)
    network = entrain.fit(folder / "python-fit", recording, fold=2, seed=1, nloops=12)
    assert network.comparison is not None
    outcome = {
        "weights": network.plastic_synapses().data.tolist(),
        "checkpoint_loop": network.checkpoint_loop,
        "explained_percent": network.comparison.explained,
        "verdict": network.verdict,
        "warnings": recording.warnings + network.warnings,
    }
    (folder / "python.json").write_text(json.dumps(outcome), encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
