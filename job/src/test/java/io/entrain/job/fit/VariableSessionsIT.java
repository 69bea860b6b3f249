package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.StimulationScore;
import io.entrain.comparison.Variability;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.events.AlignmentCheck;
import io.entrain.fit.events.SessionEvents;
import io.entrain.fit.method.FitSettings;
import io.entrain.input.TrialCurrents;
import io.entrain.job.FitVerdict;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.SyntheticSessions;
import io.entrain.job.Warning;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two pooled sessions whose trials vary. In each, ten Poisson units respond to a cue, and share a gain that has opposite signs in even and
 * odd units. In a fifth of the trials, light excites two of the units, and halves the rates of the others.
 */
class VariableSessionsIT {
  private static final int UNITS = 10;
  private static final int TRIALS = 300;
  private static final int TRIAL_MS = 400;

  @TempDir
  Path folder;

  /** The shared change of the gain in a trial. */
  private interface Gain {
    double of(int trial, SplittableRandom random);
  }

  /** The event {@code reward} comes evenly from 0 to 200 ms after the cue in the first session, and 100 ms later in the second. */
  private Path convert(Gain gain, ConvertOptions options) throws IOException {
    SyntheticSessions tables = new SyntheticSessions(folder);
    for (int session = 0; session < 2; session++) {
      SplittableRandom random = new SplittableRandom(session);
      List<String> trials = new ArrayList<>();
      List<String> spikes = new ArrayList<>();
      for (int trial = 0; trial < TRIALS; trial++) {
        boolean lit = trial % 5 == 4;
        double rewardS = trial + 0.1 + 0.1 * session + 0.2 * (trial * 7 % TRIALS) / TRIALS;
        trials.add("%d,%s,%s,%s,%s".formatted(trial, trial + TRIAL_MS / 1000.0, trial + 0.1, rewardS, lit ? "on" : "off"));
        double change = gain.of(trial, random);
        for (int i = 0; i < UNITS * TRIAL_MS; i++) {
          int unit = i % UNITS;
          int ms = i / UNITS;
          if (random.nextDouble() < (unit % 2 == 0 ? 1 + change : 1 - change) * rateHz(unit, ms, lit) / 1000) {
            spikes.add(unit + "," + (trial + (ms + 0.5) / 1000) + (unit < 2 ? ",pv" : ",pyr"));
          }
        }
      }
      tables.table("trials" + session, "start_time,stop_time,cue,reward,light", trials);
      tables.table("day" + session, "unit,time,type", spikes);
    }
    options.align("cue").window(-0.1, 0.3)
        .stimulations(tables.table("lights", "name,trials,units,from,to", List.of("pv,light == 'on',type == 'pv',cue+60ms,cue+260ms")));
    Path sessions = tables.table("sessions", "source,trials", List.of("day0.csv,trials0.csv", "day1.csv,trials1.csv"));
    return Entrain.convertSessions(sessions, folder.resolve("pooled.h5"), options).file();
  }

  private static double rateHz(int unit, int ms, boolean lit) {
    double rateHz = 15 + 30 * Math.exp(-Math.pow((ms - 180 - 12 * unit) / 70.0, 2));
    if (!lit || ms < 160 || ms >= 360) {
      return rateHz;
    }
    return unit < 2 ? rateHz + 60 : rateHz / 2;
  }

  private FitJob.Result fit(Path recording, FitSpec spec, String design) {
    return FitJob.run(
        FitRequest.of(folder.resolve("network"), recording, spec.withSeed(1L)), FitSettings.parse(design + ",weak_response_factor=1"),
        JobContext.local(1, JobListener.NONE));
  }

  private static FitSpec withoutCouplings(Inputs inputs) {
    return populateCommand(new FitSpec(), "--events=cue", "--no-couplings").withInputs(inputs);
  }

  @Test
  @Tag("slow")
  void shouldGiveANetworkWithPulsesTheVariabilityOfEachSessionAndTheEffectOfTheLight() throws IOException {
    Path recording = convert((_, random) -> 0.3 * random.nextGaussian(), ConvertOptions.defaults());
    FitJob.Result fitted = fit(recording, withoutCouplings(Inputs.PULSES).withHidden(96), "max_pilot_trials=400,max_test_trials=300");

    ComparisonResults results = fitted.evaluation().orElseThrow().comparison().orElseThrow().results();
    Variability variability = results.variability().orElseThrow();
    assertThat(variability.training().fanoFactor()).isGreaterThan(1.5);
    assertThat(variability.network().fanoFactor() / variability.training().fanoFactor()).isBetween(0.85, 1.15);
    assertThat(variability.network().noiseCorrelationMatch()).isGreaterThan(0.75 * variability.training().noiseCorrelationMatch());
    assertThat(results.score().denoisedDifference().value()).isGreaterThan(-0.05);
    StimulationScore light = results.stimulationScores().getFirst();
    assertThat(light.networkHz() / light.commonFactorHz()).isCloseTo(1, within(0.15));
    assertThat(fitted.warnings()).extracting(Warning::kind).doesNotContain(Warning.Kind.DRIFT, Warning.Kind.LOW_VARIABILITY);

    TrialCurrents currents = Experiment.read(ExperimentDirectory.open(folder.resolve("network"))).trialCurrents().orElseThrow();
    assertThat(currents.groups()[0]).isNotEqualTo(currents.groups()[UNITS]);
    assertThat(Arrays.stream(currents.privateDeviations()).skip(2 * UNITS)).hasSize(96).containsOnly(0.0);
    assertThat(Arrays.stream(currents.loadings()).skip(2 * UNITS).flatMapToDouble(Arrays::stream)).containsOnly(0.0);
  }

  @Test
  void shouldNameDriftAsTheCauseOfANegativeBaselineInContiguousFolds() throws IOException {
    Path recording = convert((trial, _) -> 1.6 * trial / TRIALS - 0.8, ConvertOptions.defaults().contiguous());
    FitJob.Result fitted =
        fit(recording, withoutCouplings(Inputs.TILED).withVariability(false).withLoops(4), "calibration=false,max_test_trials=20");

    FitJob.Evaluation evaluation = fitted.evaluation().orElseThrow();
    assertThat(evaluation.comparison().orElseThrow().results().score().hasNegativeBaseline()).isTrue();
    assertThat(evaluation.verdict().orElseThrow().limit()).isEqualTo(FitVerdict.Limit.DRIFT);
    assertThat(fitted.warnings()).filteredOn(warning -> warning.kind() == Warning.Kind.DRIFT).singleElement().extracting(Warning::message)
        .asString().matches("The recording drifts: the PSTH baseline scores \\d+ % over 5 interleaved folds, but -\\d+ % over contig.*");
  }

  @Test
  void shouldGiveTheRangeOfAnEventInTheTrialsOfAllSessions() throws IOException {
    RecordingFile recording = new RecordingFile(convert((_, _) -> 0, ConvertOptions.defaults()));
    assertThat(AlignmentCheck.of(recording, new SessionEvents(List.of(), List.of())).varying()).singleElement().asString()
        .startsWith("reward comes after 0.02 s to 0.279 s in nine of ten trials.");
  }
}
