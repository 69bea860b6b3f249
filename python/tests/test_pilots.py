"""Balanced networks with short time steps, whose pilot trainings need an engine with optimised machine code."""

import unittest

import numpy as np

import entrain_client as entrain
from test_embedding import N, RATES, WithFolder


class PilotTest(WithFolder):
    def test_should_choose_nothing_for_a_whole_network(self) -> None:
        network = entrain.open(self.folder / "whole", seed=1, Ncells=N, pree=0.5, jx="0.2*sqrtK", train_duration=400, learn_every=20)
        network.init(rates=RATES, embed=True)
        self.assertEqual((network.param.LX, network.param.dt, np.isfinite(network.targets()[0, 0]).sum()), (0, 0.1, 20))

    def test_should_reach_the_rates_of_a_few_mapped_neurons_without_an_embedding(self) -> None:
        network = entrain.open(
            self.folder / "mapped", seed=1, Ncells=800, K=100, L=30, jx="0.12*sqrtK", train_duration=500, stim_on=200, stim_off=400,
            u0_skip_time=200)
        rates = 6 * (1 + 0.6 * np.sin(2 * np.pi * (np.arange(50)[:, None] / 50 + np.random.default_rng(0).random(200))))
        network.init(rates=rates, neuron_map=np.r_[np.arange(200), np.full(600, -1)])
        network.train(40).wait()
        self.assertAlmostEqual(network.simulate(10, seed=1).counts(0.5)[..., :200].mean() / 0.5, 6, delta=0.9)


if __name__ == "__main__":
    unittest.main()
