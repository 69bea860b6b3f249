package io.entrain.cli;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.conversion.EstimatedRates;
import io.entrain.conversion.LongSteps;
import io.entrain.conversion.PilotRunRefinement;
import io.entrain.conversion.RecordedNetwork;
import io.entrain.files.SafeText;
import io.entrain.initialisation.InitOptions;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.TargetSource;
import io.entrain.recording.TargetSource.Activity;
import io.entrain.recording.TargetSource.Sigma;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * The beginning of {@code entrain fit}: parameters, rates to learn and couplings, all from the recording.
 *
 * @param given parameters besides those in {@code entrain.conf}
 */
record FitStart(Path directory, Path recording, GivenSettings given, SharedOptions.Threads threads, Screen screen) {
  /**
   * What a new network is told: the time, the condition, and what stimulations did.
   *
   * @param events columns with the events that the inputs follow; empty: those that are found
   * @param predicted names of stimulations that it is not told of, but predicts
   */
  record Told(RecordedNetwork.Inputs inputs, List<String> events, List<String> predicted) {
    static final Told DEFAULT = new Told(RecordedNetwork.Inputs.TILED, List.of(), List.of());
  }

  /** File with the rates to learn. */
  static final String RATES = "estimated-rates.h5";

  /**
   * Initialises the data directory.
   *
   * @param heldOut fold that is not used, from 1; 0: none
   * @param wanted the couplings with which the network begins
   * @param loops number of training loops that are planned for each task
   */
  void initialise(int heldOut, Told told, RecordedCouplings.Wanted wanted, int loops) {
    EstimatedRates rates = estimate(heldOut, told.events()).predicting(told.predicted());
    RecordedCouplings couplings = new RecordedCouplings(recording, heldOut, wanted, told.predicted(), screen);
    Supplier<String> parameters = () -> LongSteps.addTo(couplings.parameters(rates, told.inputs()), rates, given, directory);
    if (NewParameterFile.writeIfMissing(directory, parameters)) {
      screen.line("created " + directory.resolve(ConfigLoader.FILE_NAME) + " for the recording");
      rates.describeEvents().stream().map(SafeText::printableWords).forEach(screen::text);
    }
    ExperimentConfig config = ConfigLoader.inspect(directory, given).experiment();
    TargetSource targets = targets(rates, heldOut);
    int count = threads.count(config.population().neurons());
    PilotRunRefinement rehearsal = new PilotRunRefinement(rates.afterMs(), loops, threads.count());
    InitOptions options = couplings.addTo(new InitOptions(0, targets, count).with(given).with(rehearsal), config, loops);
    InitCommand.Initialisation.run(directory, options, screen);
    String rated = "--rates=" + targets.files().getFirst();
    InitRecord.write(directory, targets.dataset().isPresent() ? List.of(rated, "--fold=" + heldOut) : List.of(rated));
  }

  /** The recorded rates, in rows as long as your parameter file says, or in those that a new file will have. */
  private EstimatedRates estimate(int heldOut, List<String> events) {
    EstimatedRates found = InitCommand.Initialisation.estimate(recording, heldOut, screen);
    EstimatedRates rates = events.isEmpty() ? found : found.withEvents(events);
    if (!Files.exists(directory.resolve(ConfigLoader.FILE_NAME))) {
      return ProgressDisplay.during(screen, "estimating the recorded rates", rates::resolved);
    }
    return rates.withRowsOf(ConfigLoader.inspect(directory, given).experiment().time().learnEveryMs()).orElse(rates);
  }

  /** The rates to learn: estimated from the spikes, or as they are in the file if this is not possible. */
  private TargetSource targets(EstimatedRates rates, int heldOut) {
    Path estimated = directory.resolve(RATES);
    Activity activity = new Activity.Rates(new Sigma.Measured(), true);
    if (rates.write(estimated)) {
      return new TargetSource(activity, estimated);
    }
    TargetSource source = new TargetSource(activity, recording);
    return heldOut == 0 ? source : source.from(ConvertedRecording.fold(heldOut));
  }
}
