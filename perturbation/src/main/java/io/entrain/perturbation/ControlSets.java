package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Draws random sets of neurons that resemble a given one: for each of its neurons, they have another neuron of the same population and with
 * nearly the same rate.
 */
final class ControlSets {
  /** A neuron is drawn from so many that are nearest in rate. */
  private static final int NEAREST = 10;

  private final BitSet chosen;
  private final double[] ratesHz;
  private final PopulationConfig population;
  private final RandomStream random;

  /** @param ratesHz mean rate of each neuron of the network */
  ControlSets(BitSet chosen, double[] ratesHz, PopulationConfig population, long seed) {
    this.chosen = chosen;
    this.ratesHz = ratesHz;
    this.population = population;
    random = RandomStream.of(seed, "control-sets");
  }

  /**
   * Checks that there are enough other neurons. {@code populationOf}: names the population of a neuron.
   *
   * @throws ConfigException if there are not
   */
  static void requirePossible(BitSet chosen, PopulationConfig population, IntFunction<String> populationOf) {
    if (chosen.length() > population.neurons()) {
      throw new ConfigException("--controls: there are none for feed-forward neurons");
    }
    for (boolean excitatory : new boolean[] {true, false}) {
      int[] all = members(population, excitatory).toArray();
      int[] inside = Arrays.stream(all).filter(chosen::get).toArray();
      if (inside.length > 0 && 2 * inside.length >= all.length) {
        throw new ConfigException(
            "--controls: %d of %d %s neurons are chosen; must be less than half, because random sets are drawn from the others"
                .formatted(inside.length, all.length, populationOf.apply(inside[0])));
      }
    }
  }

  private static IntStream members(PopulationConfig population, boolean excitatory) {
    return IntStream.range(0, population.neurons()).filter(neuron -> population.isExcitatory(neuron) == excitatory);
  }

  /** Another neuron of the same population. */
  private record Candidate(int neuron, double rateHz) {}

  /** Draws a set; its number, from 0, determines which. */
  BitSet draw(int number) {
    BitSet set = new BitSet();
    originals(number).keySet().forEach(set::set);
    return set;
  }

  /** For each neuron of a set, the chosen one that it stands for. */
  Map<Integer, Integer> originals(int number) {
    DrawSequence draws = random.sequence(number, 0);
    Map<Integer, Integer> originals = new HashMap<>();
    for (boolean excitatory : new boolean[] {true, false}) {
      List<Candidate> others = new ArrayList<>(
          members(population, excitatory).filter(neuron -> !chosen.get(neuron))
              .mapToObj(neuron -> new Candidate(neuron, ratesHz[neuron])).sorted(Comparator.comparingDouble(Candidate::rateHz)).toList());
      members(population, excitatory).filter(chosen::get)
          .forEach(neuron -> originals.put(others.remove(near(ratesHz[neuron], others, draws)).neuron(), neuron));
    }
    return originals;
  }

  /** Index of a random one of the neurons that are nearest in rate. */
  private static int near(double rateHz, List<Candidate> sorted, DrawSequence draws) {
    int place = Collections.binarySearch(sorted, new Candidate(-1, rateHz), Comparator.comparingDouble(Candidate::rateHz));
    int candidates = Math.min(NEAREST, sorted.size());
    int first = Math.clamp((place < 0 ? ~place : place) - candidates / 2L, 0, sorted.size() - candidates);
    return first + draws.nextIndex(candidates);
  }
}
