package io.entrain.job;

import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The names of options in messages. Jobs write them between backticks, and each interface can then spell them in its own way. */
public final class OptionNames {
  /** Other words between backticks are users' text. */
  public static final Set<String> ALL = Set.of(
      "align", "axes", "bin", "by", "clock_offset", "contiguous", "dataset", "event_time_unit", "events", "excitatory", "feedforward_rates",
      "first_number", "fold", "fold_column", "folds", "from", "gpu",
      "drop_silence", "drop_gaps", "embed", "hold_out_neurons", "inputs", "itasks", "keep_external_input", "keep_silence", "keep_trials",
      "keep_units",
      "lower_targets",
      "mean_rate", "neuron_map",
      "no_couplings", "couplings", "hidden", "wiring", "connect",
      "perturbation", "perturbations", "predict", "rates", "rows", "sampling_rate", "shift", "sigma", "smooth", "source_bin", "spikes",
      "recording", "set", "static_wiring", "stimulations", "targets", "time_axis", "time_unit", "to", "train_only", "trials", "values",
      "window",
      "sessions", "simultaneous", "unit_id", "variability", "no_variability",
      "trial_id", "session_id", "blocks", "impute_conditions", "into", "save_in", "restore");

  private static final Pattern QUOTED = Pattern.compile("`(" + String.join("|", ALL) + ")`");
  private static final Pattern OF_READERS = Pattern.compile("(?<![\\w-])--(" + String.join("|", ALL).replace('_', '-') + ")(?![\\w-])");

  private OptionNames() {}

  /** Replaces each name in a message by its spelling. */
  public static String spell(String message, UnaryOperator<String> spelling) {
    return QUOTED.matcher(message).replaceAll(name -> spelling.apply(name.group(1)));
  }

  /** Readers of files name options as the command line does. This changes such names to those of jobs. */
  public static String neutral(String message) {
    return OF_READERS.matcher(message).replaceAll(name -> "`" + name.group(1).replace('-', '_') + "`");
  }
}
