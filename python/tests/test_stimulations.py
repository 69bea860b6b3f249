"""Tests of recordings with optogenetic trials. They need the entrain command."""

import tempfile
import unittest
from pathlib import Path

import numpy as np

import entrain_client as entrain

TRIALS = 80
TABLE = {"start_time": np.arange(TRIALS), "stop_time": np.arange(TRIALS) + 0.4, "light": np.arange(TRIALS) % 2}


def session(seed: int) -> "dict[int, np.ndarray]":
    """Eight units fire at 20 Hz. In every second trial, light drives the first four, and the others fall to 5 Hz."""
    random = np.random.default_rng(seed)
    times = (np.arange(1000 * TRIALS) + 0.5) / 1000
    lit = (times % 2 > 1.1) & (times % 2 < 1.4)
    return {unit: times[1000 * random.random(len(times)) < np.where(lit, 80 if unit < 4 else 5, 20)] for unit in range(8)}


class StimulationsTest(unittest.TestCase):
    def test_scores_a_stimulation_and_gives_its_effect_in_each_session(self) -> None:
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            lights = folder / "lights.csv"
            lights.write_text("name,trials,units,from,to\nblue,light == 1,id < 4,100ms,400ms\n")
            recording = entrain.convert([session(1), session(2)], folder / "study.h5", [TABLE, TABLE], folds=2, stimulations=lights)
            study = entrain.cross_validate(folder / "study", recording, seed=1, nloops=20)
            (score,) = study.stimulations
            self.assertAlmostEqual(score.recorded_hz, -15, delta=1.5)
            self.assertAlmostEqual(score.size_error, 0, delta=0.2)
            self.assertIn(score.text, study.report().read_text(encoding="utf-8"))
            network = study.networks[0]
            assert network.comparison and network.comparison.stimulations
            self.assertGreater(network.comparison.stimulations.common_factor_explained[0], 0.9)
            effects = network.perturb(10, drive=("id_in_session < 4", 0.8), during_s=(0.1, 0.4)).sessions
            self.assertEqual([(row.group, row.learned) for row in effects], [("driven", True)] * 2 + [("others", True)] * 2)
            ramp = network.perturb(2, drive=("id_in_session < 4", np.linspace(0, 0.8, 6)[:, None]), during_s=(0.1, 0.4))
            self.assertEqual({(row.reason, row.learned) for row in ramp.sessions}, {("no_trials", False)})

    def test_takes_a_table_in_memory_with_a_direction_and_an_intensity(self) -> None:
        lights = {
            "name": ["blue"], "trials": ["light == 1"], "units": [[4, 5]], "from": [0.1], "to": ["400ms"], "direction": ["excite"],
            "intensity": [1.5]}
        with tempfile.TemporaryDirectory() as name:
            units = {unit: spikes for unit, spikes in {**session(1), 8: session(2)[4]}.items() if unit >= 4}
            recording = entrain.convert(units, Path(name) / "session.h5", TABLE, folds=2, stimulations=lights)
            comparison = entrain.fit(Path(name) / "network", recording, seed=1).comparison
            assert comparison and comparison.stimulations
            scores = comparison.stimulations
            self.assertEqual((scores.direction[0], scores.intensity[0], scores.paradoxical[0]), ("excite", 1.5, "yes"))
            self.assertGreater(scores.current[0], 0)
            self.assertAlmostEqual(scores.size_error[0], 0, delta=0.2)


if __name__ == "__main__":
    unittest.main()
