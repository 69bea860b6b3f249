package io.entrain.network;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.random.RandomStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Like {@link MostActivePlasticWiring}, but several neurons of one population have the same plastic inputs. They share one covariance P,
 * which saves memory and time, so that neurons can have more inputs. Groups are chosen at random among 1024 neurons with consecutive
 * numbers.
 *
 * <table>
 *   <caption>Arguments</caption>
 *   <tr><td>group</td><td>number of neurons with the same inputs</td></tr>
 *   <tr><td>Lexc, Linh, frac, wpee, wpie, wpei, wpii</td><td>as for the default wiring</td></tr>
 * </table>
 */
public final class SharedPlasticWiring implements PlasticWiring {
  /** Groups stay within blocks of this size, so that the neurons of most groups are simulated by the same thread. */
  private static final int BLOCK = 1024;

  private final MostActivePlasticWiring lists;
  private final int[] representative;

  public SharedPlasticWiring(ExperimentConfig experiment, PluginConfig args, InitialActivity activity, PermittedSynapses permitted) {
    lists = new MostActivePlasticWiring(experiment, args, activity, permitted);
    int group = args.integer("group");
    if (group < 1) {
      throw new ConfigException("group = " + group + ": must be at least 1");
    }
    PopulationConfig population = experiment.population();
    representative = new int[population.neurons()];
    RandomStream random = RandomStream.of(experiment.seed(), "groups");
    int[] keys = IntStream.range(0, representative.length).map(neuron -> random.sequence(neuron, 0).nextInt()).toArray();
    for (int from = 0; from < representative.length; from += BLOCK) {
      Map<List<Integer>, List<Integer>> alike =
          IntStream.range(from, Math.min(from + BLOCK, representative.length))
              .boxed()
              .sorted(Comparator.<Integer>comparingInt(neuron -> keys[neuron]).thenComparing(neuron -> neuron))
              .collect(Collectors.groupingBy(neuron -> List.of(population.isExcitatory(neuron) ? 0 : 1, permitted.group(neuron))));
      for (List<Integer> shuffled : alike.values()) {
        for (int i = 0; i < shuffled.size(); i++) {
          representative[shuffled.get(i)] = shuffled.get(i - i % group);
        }
      }
    }
  }

  @Override
  public void synapsesOnto(int postsynaptic, SynapseRow row) {
    lists.synapsesOnto(representative[postsynaptic], row);
  }
}
