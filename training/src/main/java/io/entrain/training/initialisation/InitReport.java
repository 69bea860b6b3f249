package io.entrain.training.initialisation;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.entrain.config.ExperimentConfig;
import io.entrain.network.InitialActivity;
import io.entrain.training.metrics.FiringRate;
import io.entrain.training.metrics.RecordedUnits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Result of an initialisation: mean rates in the initial pass, number of tasks, and notes for the user, one line each.
 *
 * @param problems the notes which say that training would fail, by their cause
 */
public record InitReport(
    double excitatoryRateHz, double inhibitoryRateHz, int tasks, List<String> notes, @JsonIgnore Map<Problem, String> problems) {
  /** Why a network will not learn. */
  public enum Problem {
    SYNCHRONY, SILENCE
  }

  /** Mean rate below which the user is told that the neurons hardly fire. */
  private static final double LOW_RATE_HZ = 0.5;

  /** The same with noise and without static synapses. The fit of a recording with low rates begins with such a network, and learns. */
  private static final double LOW_NOISY_RATE_HZ = 0.1;

  private static final String HARDLY_FIRE = "the neurons hardly fire";

  /** The notes that are no problems. */
  public List<String> details() {
    return notes.stream().filter(note -> !problems.containsValue(note)).toList();
  }

  /** Adds a note to {@code notes} if the neurons hardly fired. {@code synchrony}: the one of them that warns of synchrony. */
  static InitReport of(ExperimentConfig config, InitialActivity activity, int tasks, List<String> notes, Optional<String> synchrony) {
    Map<Problem, String> problems = new EnumMap<>(Problem.class);
    synchrony.ifPresent(note -> problems.put(Problem.SYNCHRONY, note));
    List<String> all = new ArrayList<>(notes);

    int[] counts = activity.spikeCounts();
    double rateHz = FiringRate.hz(counts, 0, counts.length, config.time().dtMs(), config.time().steps());
    boolean balanced = config.dynamics().synapses().k() > 0;
    boolean noisy = !config.dynamics().noise().isZero();
    if (rateHz < (noisy && !balanced ? LOW_NOISY_RATE_HZ : LOW_RATE_HZ)) {
      String remedy = balanced
          ? "use a larger X_bale and X_bali, or more static inputs (pree)"
          : noisy ? "use a larger X_bale and X_bali" : "add noise (sig = 0.65)";
      all.add(String.format(Locale.ROOT, HARDLY_FIRE + " (%.2f Hz), and a silent network does not learn; %s", rateHz, remedy));
      problems.put(Problem.SILENCE, all.getLast());
    }
    double inhibitoryHz = RecordedUnits.of(config).hiddenCount() > 0 ? Double.NaN : activity.inhibitoryRateHz();
    return new InitReport(activity.excitatoryRateHz(), inhibitoryHz, tasks, all, Collections.unmodifiableMap(problems));
  }
}
