package io.entrain.network;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Each neuron has Lexc excitatory and Linh inhibitory plastic inputs, drawn uniformly from the neurons of each population that were most
 * active in the initial pass. A neuron may be its own input.
 *
 * <table>
 *   <caption>Arguments</caption>
 *   <tr><td>Lexc, Linh</td><td>number of inputs from each population</td></tr>
 *   <tr><td>frac</td><td>fraction of each population that may be presynaptic: its most active neurons</td></tr>
 *   <tr><td>wpee, wpie, wpei, wpii</td><td>initial weights (charge); first letter postsynaptic, second presynaptic population</td></tr>
 * </table>
 */
public final class MostActivePlasticWiring implements PlasticWiring {
  private final PopulationConfig population;
  private final RandomStream random;
  private final int excitatoryInputs;
  private final int inhibitoryInputs;
  private final int[] excitatoryCandidates;
  private final int[] inhibitoryCandidates;
  private final PermittedSynapses permitted;

  /** The candidates that the neurons of a group may receive synapses from: excitatory and inhibitory ones. */
  private final Map<Integer, int[][]> candidatesOfGroup = new ConcurrentHashMap<>();

  private final double wpee;
  private final double wpie;
  private final double wpei;
  private final double wpii;

  /** {@code permitted}: neurons that may receive fewer synapses than {@code Lexc} and {@code Linh} get all of them. */
  public MostActivePlasticWiring(ExperimentConfig experiment, PluginConfig args, InitialActivity activity, PermittedSynapses permitted) {
    this.permitted = permitted;
    population = experiment.population();
    random = RandomStream.of(experiment.seed(), "plastic-wiring");
    excitatoryInputs = args.integer("Lexc");
    inhibitoryInputs = args.integer("Linh");
    wpee = args.number("wpee");
    wpie = args.number("wpie");
    wpei = args.number("wpei");
    wpii = args.number("wpii");
    double share = args.number("frac");
    excitatoryCandidates = mostActive(activity.spikeCounts(), true, share);
    inhibitoryCandidates = mostActive(activity.spikeCounts(), false, share);
    requireEnough("Lexc", excitatoryInputs, excitatoryCandidates.length, "excitatory");
    requireEnough("Linh", inhibitoryInputs, inhibitoryCandidates.length, "inhibitory");
  }

  @Override
  public void synapsesOnto(int postsynaptic, SynapseRow row) {
    boolean excitatory = population.isExcitatory(postsynaptic);
    DrawSequence draws = random.sequence(postsynaptic, 0);
    int[][] candidates = candidatesOfGroup.computeIfAbsent(permitted.group(postsynaptic), this::candidates);
    add(draws, excitatoryInputs, candidates[0], excitatory ? wpee : wpie, row);
    add(draws, inhibitoryInputs, candidates[1], excitatory ? wpei : wpii, row);
  }

  private int[][] candidates(int group) {
    return new int[][] {
      Arrays.stream(excitatoryCandidates).filter(neuron -> permitted.permits(neuron, group)).toArray(),
      Arrays.stream(inhibitoryCandidates).filter(neuron -> permitted.permits(neuron, group)).toArray()
    };
  }

  private static void add(DrawSequence draws, int count, int[] candidates, double weight, SynapseRow row) {
    for (int index : DistinctDraw.draw(draws, Math.min(count, candidates.length), candidates.length)) {
      row.add(candidates[index], weight);
    }
  }

  /**
   * Returns the {@code rint(share * size)} neurons of a population with the most spikes, in ascending order. Of neurons with equally many
   * spikes, the first ones are chosen.
   */
  private int[] mostActive(int[] spikeCounts, boolean excitatory, double share) {
    int count = (int) Math.rint(share * (excitatory ? population.excitatory() : population.inhibitory()));
    int[] chosen =
        IntStream.range(0, population.neurons())
            .filter(neuron -> population.isExcitatory(neuron) == excitatory)
            .boxed()
            .sorted(Comparator.comparingInt((Integer neuron) -> -spikeCounts[neuron]))
            .limit(count)
            .mapToInt(Integer::intValue)
            .toArray();
    Arrays.sort(chosen);
    return chosen;
  }

  private static void requireEnough(String key, int inputs, int candidates, String population) {
    if (inputs > candidates) {
      throw new ConfigException(
          "%s = %d: must be at most the %d %s candidates".formatted(key, inputs, candidates, population));
    }
  }
}
