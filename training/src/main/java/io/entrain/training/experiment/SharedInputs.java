package io.entrain.training.experiment;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.learning.InputLists;
import io.entrain.engine.learning.InputPenalties;
import io.entrain.engine.learning.Sharing;
import io.entrain.network.SynapseTable;
import java.util.Locale;
import java.util.Optional;

/**
 * Neurons of a network that have the same plastic inputs.
 *
 * @param groups for each neuron, the number of its group, from 0; neurons with the same inputs form a group; -1: no plastic inputs
 * @param covariances what the groups save, as a text for users; empty if P is not stored
 */
public record SharedInputs(int[] groups, String covariances) {
  /** Compares all neurons of a network; empty if no two have the same inputs. */
  public static Optional<SharedInputs> of(ExperimentConfig config, SynapseTable plastic) {
    InputLists groups = new InputLists(plastic, plastic.rows(), Sharing.OF_INPUTS);
    return groups.isShared() ? Optional.of(new SharedInputs(groups.listOfNeuron(), covariances(config, plastic))) : Optional.empty();
  }

  private static String covariances(ExperimentConfig config, SynapseTable plastic) {
    if (!(config.numerics().covariance() instanceof CovarianceConfig.Stored stored)) {
      return "";
    }
    InputPenalties penalties = InputPenalties.of(config.dynamics().learning(), config.population().feedForward());
    InputLists different = new InputLists(plastic, plastic.rows(), Sharing.ofStored(penalties));
    InputLists all = new InputLists(plastic, plastic.rows(), Sharing.NONE);
    return String.format(
        Locale.ROOT,
        "neurons share inputs: %d %s stored for %d neurons, %s instead of %s",
        different.count(),
        different.count() == 1 ? "covariance P is" : "covariances P are",
        all.count(),
        size(different, plastic, stored),
        size(all, plastic, stored));
  }

  private static String size(InputLists lists, SynapseTable plastic, CovarianceConfig.Stored stored) {
    double numbers = 0;
    for (int list = 0; list < lists.count(); list++) {
      int neuron = plastic.rows().from() + lists.firstNeuron(list);
      double inputs = plastic.end(neuron) - plastic.begin(neuron);
      numbers += inputs * (inputs + 1) / 2;
    }
    double bytes = numbers * stored.format().bytes();
    return String.format(Locale.ROOT, bytes < 1e6 ? "%.1f kB" : "%.1f MB", bytes / (bytes < 1e6 ? 1e3 : 1e6));
  }
}
