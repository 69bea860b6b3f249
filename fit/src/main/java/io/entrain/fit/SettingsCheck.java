package io.entrain.fit;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.ParameterTexts;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.recordings.TrialEvents;
import io.entrain.training.metrics.RecordedUnits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the settings of a user before rates and couplings are estimated. The parameter file will depend on these estimates, so the
 * settings are tried with the files of two extreme outcomes. Only a problem that both have is certain; others are found with the real file.
 */
public record SettingsCheck(GivenSettings settings, FitMethod method, @Nullable Integer hidden, DesignOverrides overrides, Path directory) {
  private static final float RATE_HZ = 5;

  /**
   * Checks the settings for a recording, of which only the sizes and the events are used.
   *
   * @throws ConfigException if they would be refused whatever the estimates are
   */
  public void run(EstimatedRates recorded) {
    if (settings.lines().stream().allMatch(line -> line.matches("seed\\s*=\\s*-?\\d+"))) {
      return;
    }
    List<EstimatedRates> resolutions = resolutions(recorded);
    List<String> problems = new ArrayList<>(problems(Extreme.of(recorded.undisturbed(), false), resolutions));
    if (!problems.isEmpty()) {
      problems.retainAll(problems(Extreme.of(resolutions.getLast().undisturbed(), true), resolutions));
    }
    if (!problems.isEmpty()) {
      throw new ConfigException(String.join("\n", problems));
    }
  }

  /** Whether the settings leave a fit free to learn in the rows of these rates. They may set another length, or a longer time step. */
  public boolean permits(EstimatedRates rates) {
    return problems(Extreme.of(rates.undisturbed(), true), List.of(rates)).isEmpty();
  }

  /** The rates in all lengths of rows that a fit may choose, the longest first. */
  private static List<EstimatedRates> resolutions(EstimatedRates rates) {
    return Stream.iterate(Optional.of(rates), Optional::isPresent, last -> last.flatMap(each -> each.withRowsOf(each.rowMs() / 2)))
        .flatMap(Optional::stream).toList();
  }

  /**
   * Checks that valid parameters suit a recording.
   *
   * @param resolutions its rates in each length of rows that they may get
   */
  public static void requireSuitable(ExperimentConfig config, List<EstimatedRates> resolutions) {
    EstimatedRates rates = resolutions.getFirst();
    FitMethod method = FitMethod.of(config).forRecording(rates.session());
    method.requireSupported(config);
    int units = RecordedUnits.of(config).count();
    if (units != rates.neurons()) {
      throw new ConfigException(
          "%s = %d: must be %d, the number of recorded units"
              .formatted(method.hasHiddenPopulation() ? "Ne" : "Ncells", units, rates.neurons()));
    }
    if (resolutions.stream().noneMatch(each -> each.rows() == config.time().targetRows())) {
      String duration = ParameterTexts.ms(config.time().trainDurationMs());
      String setting = duration.equals(ParameterTexts.ms(rates.rows() * rates.rowMs()))
          ? "learn_every = " + ParameterTexts.ms(config.time().learnEveryMs())
          : "train_duration = " + duration;
      throw new ConfigException(
          "%s: must suit the recording, which has %d bins of %s; convert it again to change them"
              .formatted(setting, rates.rows(), ParameterTexts.ms(rates.rowMs())));
    }
  }

  private List<String> problems(Extreme rates, List<EstimatedRates> resolutions) {
    try {
      String text = FitTiming.addTo(parameters(rates), rates, settings, directory, overrides);
      requireSuitable(ConfigLoader.preview(text, settings, directory).experiment(), resolutions);
      return List.of();
    } catch (ConfigException e) {
      return e.getMessage().lines().toList();
    }
  }

  private String parameters(Extreme rates) {
    OptionalInt excitatory = OptionalInt.of(rates.fast ? rates.neurons - 1 : 1);
    return method.parameters(new NetworkRequest(rates, Optional.empty(), excitatory, hidden, overrides));
  }

  /** Rates that are constant, or that are {@code fast}: they change with every row, and tell the task from the beginning. */
  private record Extreme(int neurons, int tasks, int rows, double rowMs, List<TrialEvents.Event> events, boolean fast)
      implements RatesToLearn {
    static Extreme of(RatesToLearn recorded, boolean fast) {
      return new Extreme(recorded.neurons(), recorded.tasks(), recorded.rows(), recorded.rowMs(), recorded.events(), fast);
    }

    @Override
    public RateTable table() {
      return RateTable.of(tasks, rows, neurons, (_, row, _) -> fast && row % 2 == 1 ? 0 : RATE_HZ);
    }

    @Override
    public boolean differBetweenTasks(double untilMs) {
      return fast;
    }
  }
}
