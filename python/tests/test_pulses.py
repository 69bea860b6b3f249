"""Tests of networks with pulses and hidden neurons. They need the entrain command."""

import tempfile
import unittest
from pathlib import Path

import numpy as np
from test_recordings import TABLE, TRIALS, session

import entrain_client as entrain


class PulsesTest(unittest.TestCase):
    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)

    def test_tells_hidden_neurons_from_recorded_units(self) -> None:
        recording = entrain.convert(session(), self.folder / "session.h5", trials=TABLE, window=(0, 0.5), folds=2)
        study = entrain.cross_validate(self.folder / "study", recording, inputs="pulses", hidden=64)
        network = study.networks[0]
        assert network.ablation and network.comparison and study.ablation
        self.assertEqual(study.ablation.hidden_neurons, 64)
        self.assertAlmostEqual(100 * network.ablation.intact, network.comparison.explained, places=3)
        self.assertLess(network.ablation.without_recurrence, network.ablation.intact / 2)
        self.assertIn(network.ablation.text, network.report().read_text(encoding="utf-8"))
        ids = list(range(100, 110))
        self.assertEqual(network.predict().unit_ids.tolist(), ids)
        self.assertEqual(network.comparison.neurons.unit_id.tolist(), ids)
        self.assertEqual(network.simulate(2).counts().shape[2], 10)
        self.assertEqual(network.simulate(2, hidden=True).unit_ids.tolist(), ids + list(range(-1, -65, -1)))
        self.assertEqual(network.perturb(2, silence=recording.unit_ids == 103).neurons.tolist(), [3])

    def test_asks_the_fits_of_a_cross_validation_together(self) -> None:
        random = np.random.default_rng(1)
        ramps = {unit: np.arange(unit % 2, TRIALS, 2)[:, None] + 0.4 * random.random((TRIALS // 2, 30)) ** 0.5 for unit in range(10)}
        spikes = {unit: np.sort(times.ravel()) for unit, times in ramps.items()}
        recording = entrain.convert(spikes, self.folder / "session.h5", trials=TABLE, window=(0, 0.4), by="side", folds=2)
        study = entrain.cross_validate(self.folder / "study", recording, inputs="pulses", hidden=64)
        effects = study.perturb(10, silence="30%", during_s=(0.1, 0.15))
        self.assertEqual(list(effects), ["folds", "mean"])
        self.assertEqual(effects.agreement.units.tolist(), [7])
        self.assertEqual(effects.recovery.fold.tolist(), [1, 2])
        first = study.networks[0].perturb(10, silence="30%", during_s=(0.1, 0.15))
        self.assertAlmostEqual(effects.recovery.recovery[0], first.recovery)
        self.assertRegex(repr(first), r"8\srandom\sdraws")
        self.assertIn("doubted_recovery", [warning.kind for warning in first.warnings])
        self.assertRegex(repr(effects), r"(?s)in 0 of 2 \[1\].*Recovery after silence 30%, 0.1 to 0.15 s: -?\d+ to -?\d+ % in the networks")
        self.assertRegex(repr(effects), r"in the networks;\s16\srandom\sdraws")
        self.assertIn(f"in the order of the fits: {100 * first.recovery:.0f} ± ", " ".join(effects.document.text().split()))
        assert first.document is not None
        self.assertEqual([figure.name for figure in first.document.figures], [f"{first.name}-effects", f"{first.name}-recovery"])
        drawn = np.asarray(first.document.plot(1).axes[0].lines[-1].get_ydata())
        np.testing.assert_allclose(drawn, first.recovery_course[~np.isnan(first.recovery_course)], rtol=1e-6)
        self.assertIn(first.document.answer, first._repr_html_())
        self.assertEqual([len(figure.axes) for figure in (effects.plot(), study.plot(effects))], [2, 3])
        scan = study.scan(10, silence="1:3", during_s=[(0.1, 0.15), (0.15, 0.2)])
        self.assertEqual(list(zip(scan.table.fold, scan.table.from_s)), [(1, 0.1), (1, 0.15), (2, 0.1), (2, 0.15)])
        self.assertEqual(scan.table.recovery[3], study.networks[1].perturbation(scan[3].name).recovery)
        (line,) = scan.plot().axes[0].containers
        changes_hz = scan.table.change_hz.reshape(2, 2)
        np.testing.assert_allclose(line[0].get_ydata().astype(float), changes_hz.mean(axis=0))
        np.testing.assert_allclose([np.ptp(bar[:, 1]) for bar in line[2][0].get_segments()], np.ptp(changes_hz, axis=0))
        self.assertEqual(len(scan.plot(x="fold").axes[0].containers), 2)

    def test_generates_mean_rates_and_measures_the_recovery(self) -> None:
        ramp = np.linspace(0, 30, 40)[:, None]
        network = entrain.Experiment(self.folder / "network")
        network.init(np.array([5 + ramp * (np.arange(12) % 2 == side) for side in (0, 1)]), bin=0.02, inputs="pulses", set="seed = 1")
        network.train(20)
        effect = network.perturb(10, silence="role != 'hidden'", during_s=(0.3, 0.5))
        self.assertAlmostEqual(effect.recovery, 1, delta=0.2)
        self.assertEqual(effect.recovery_course[np.searchsorted(effect.times_ms, 400)], 0)


if __name__ == "__main__":
    unittest.main()
