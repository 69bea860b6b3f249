package io.entrain.training.verify;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Expected results of one loop, trial or initial pass.
 *
 * @param label name for messages, for example {@code loop1}
 * @param datasets expected arrays by name
 * @param weightSpread relative difference of the weights between a float32 and a float64 run of this loop, measured when the case was
 *     written
 */
record CaseSection(String label, Map<String, CaseArray> datasets, double weightSpread) {
  static final String SPIKE_STEP = "spike_step";
  static final String SPIKE_NEURON = "spike_neuron";
  static final String WEIGHTS = "wp_weights";
  static final String FEED_FORWARD_WEIGHTS = "wpX";
  static final String COVARIANCE = "P";
  private static final String MARGIN = "margin";
  private static final String ROOT = "expected";
  /** Spikes of feed-forward neurons, their numbers and their traces follow from the input alone. */
  private static final Set<String> NOT_COMPARED =
      Set.of(SPIKE_STEP, SPIKE_NEURON, MARGIN, "spikeX_step", "spikeX_neuron", "nsX", "rX_end");

  /** Reads the datasets at the root of {@code /expected}. */
  static CaseSection root(CaseFile file, String label) {
    return checked(file, new CaseSection(label, file.arrays(ROOT), WeightSpread.DEFAULT));
  }

  /** Reads the datasets of the group {@code label} of {@code /expected}, and adds {@code others}. */
  static CaseSection group(CaseFile file, String label, Map<String, CaseArray> others, double weightSpread) {
    Map<String, CaseArray> datasets = new LinkedHashMap<>(file.arrays(ROOT + "/" + label));
    datasets.putAll(others);
    return checked(file, new CaseSection(label, datasets, weightSpread));
  }

  /** Checks that the file expects results of exactly these groups, so that none is left out. */
  static void requireGroups(CaseFile file, List<String> labels) {
    List<String> found = file.groups(ROOT);
    if (!Set.copyOf(found).equals(Set.copyOf(labels))) {
      throw file.broken("groups of expected = " + found, "must be " + labels);
    }
  }

  private static CaseSection checked(CaseFile file, CaseSection section) {
    String what = "expectation of " + section.label;
    if (section.datasets.isEmpty()) {
      throw file.broken(what, "must not be empty");
    }
    if (section.spikes().steps().length != section.spikes().neurons().length) {
      throw file.broken(what, "spike_step and spike_neuron must have the same length");
    }
    CaseArray margin = section.datasets.get(MARGIN);
    if (margin != null && margin.values().length != 1) {
      throw file.broken(what, "margin must be one number");
    }
    return section;
  }

  /**
   * Smallest distance of a neuron from its threshold over all steps. It tells how close the trial is to a different spike. 0 if it is not
   * in the file.
   */
  double margin() {
    CaseArray margin = datasets.get(MARGIN);
    return margin == null ? 0 : margin.values()[0];
  }

  /** Expected spikes. The file may lack these datasets if no neuron fires. */
  CaseSpikes spikes() {
    CaseArray steps = datasets.get(SPIKE_STEP);
    CaseArray neurons = datasets.get(SPIKE_NEURON);
    return steps == null || neurons == null ? CaseSpikes.EMPTY : new CaseSpikes(steps.values(), neurons.values());
  }

  /** Whether a dataset is compared value by value. */
  static boolean comparable(String dataset) {
    return !NOT_COMPARED.contains(dataset);
  }
}
