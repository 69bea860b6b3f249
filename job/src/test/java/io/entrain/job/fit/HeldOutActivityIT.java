package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.LearningCurve;
import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.VarianceShare;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.InitRequest;
import io.entrain.request.InitSources;
import io.entrain.training.FewTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A network learns the same whatever happens in the held-out windows, also if they overlap others, touch them, or were imaged. */
@ExtendWith(FewTrials.class)
class HeldOutActivityIT {
  private static final int UNITS = 8;
  private static final int TRIALS = 60;
  private static final int FRAME_MS = 10;
  private static final int WINDOW_FRAMES = 30;

  @TempDir
  Path folder;

  /** Spikes in frames, {@code [frame][unit]}, of trials that begin at this interval. */
  private static double[][] activity(int periodFrames) {
    SplittableRandom random = new SplittableRandom(1);
    double[][] frames = new double[TRIALS * periodFrames + WINDOW_FRAMES][UNITS];
    for (int frame = 0; frame < frames.length; frame++) {
      int phase = frame % periodFrames;
      Arrays.setAll(frames[frame], unit -> random.nextDouble() < (Math.abs(phase - 5 - unit) < 4 ? 0.5 : 0.1) ? 1 : 0);
    }
    return frames;
  }

  private Path convert(String name, double[][] frames, int periodFrames, boolean imaged) throws IOException {
    String trials = IntStream.range(0, TRIALS).mapToObj(trial -> trial * periodFrames * FRAME_MS / 1000.0 + "\n")
        .collect(Collectors.joining("", "start_time\n", ""));
    ConvertOptions options = ConvertOptions.defaults().trials(Files.writeString(folder.resolve("trials.csv"), trials))
        .window(0, WINDOW_FRAMES * FRAME_MS / 1000.0).sourceBin(FRAME_MS / 1000.0).axes("time,unit");
    Path source = folder.resolve(name + "-source.h5");
    new Hdf5Writer(FileHeader.current("")).array("activity", frames).write(source);
    return Entrain
        .convert(source, folder.resolve(name + ".h5"), imaged ? options.values("deconvolved").meanRate(20) : options.values("counts"))
        .file();
  }

  /**
   * Converts a recording twice, the second time with more activity in all windows of fold 1. This doubles the sum of each unit, so that not
   * even the rounding of a scale differs.
   */
  private List<Path> usualAndChanged(int periodFrames, boolean imaged) throws IOException {
    double[][] frames = activity(periodFrames);
    Path usual = convert("usual", frames, periodFrames, imaged);
    AttributeTable trials = ConvertedRecording.session(usual).orElseThrow().trials();
    int[] heldOut = IntStream.range(0, TRIALS).filter(trial -> trials.number("fold", trial) == 1)
        .flatMap(trial -> IntStream.range(trial * periodFrames, trial * periodFrames + WINDOW_FRAMES)).toArray();
    SplittableRandom random = new SplittableRandom(2);
    for (int unit = 0; unit < UNITS; unit++) {
      int own = unit;
      for (long left = Math.round(Arrays.stream(frames).mapToDouble(frame -> frame[own]).sum()); left > 0; left--) {
        frames[heldOut[random.nextInt(heldOut.length)]][unit]++;
      }
    }
    return List.of(usual, convert("changed", frames, periodFrames, imaged));
  }

  private ComparisonResults compare(String name, Path recording, FitSpec spec) {
    FitRequest request = FitRequest.of(folder.resolve(name), recording, spec.withLoops(4).withSeed(1L));
    return FitJob.run(request, JobContext.local(1, JobListener.NONE)).evaluation().orElseThrow().comparison().orElseThrow().results();
  }

  private void assertFitsAlike(List<Path> recordings) {
    VarianceShare usual = compare("usual", recordings.getFirst(), new FitSpec()).score();
    VarianceShare changed = compare("changed", recordings.getLast(), new FitSpec()).score();
    assertThat(usual.trials()).isEqualTo(VarianceShare.HELD_OUT);
    assertThat(changed.explained()).isNotEqualTo(usual.explained());
    assertSameFiles("entrain.conf", "utarg.h5", "wpWeightIn.h5", "X_trial.h5");
    assertThat(digests("changed")).hasSize(4).isEqualTo(digests("usual"));
  }

  private void assertSameFiles(String... names) {
    for (String name : names) {
      assertThat(folder.resolve("changed").resolve(name)).hasSameBinaryContentAs(folder.resolve("usual").resolve(name));
    }
  }

  private List<Long> digests(String name) {
    return Entrain.open(folder.resolve(name)).learningCurve().loops().stream().map(LearningCurve.Loop::digest).toList();
  }

  @Test
  void shouldLearnNothingThroughOverlappingWindows() throws IOException {
    assertFitsAlike(usualAndChanged(20, false));
  }

  @Test
  void shouldLearnNothingThroughTheScaleOfImagedTraces() throws IOException {
    assertFitsAlike(usualAndChanged(40, true));
  }

  @Test
  void shouldScoreImagedTracesInTheScaleThatWasLearned() throws IOException {
    Path recording = usualAndChanged(40, true).getLast();
    double[] scales = ConvertedRecording.session(recording).orElseThrow().neurons().numbers("scale_without_fold1");
    double[] storedHz = ConvertedRecording.session(recording).orElseThrow().neurons().numbers("rate");
    double[] scoredHz = compare("network", recording, new FitSpec()).comparison().recorded().ratesHz();
    assertThat(scoredHz[0]).isCloseTo(storedHz[0] * scales[0], withinPercentage(1)).isGreaterThan(1.5 * storedHz[0]);
  }

  @Test
  void shouldGiveNoScoreIfAllTrialsWereLearned() throws IOException {
    ComparisonResults results = compare("network", convert("usual", activity(40), 40, false), new FitSpec().withFold(0));
    assertThat(results.score().hasSignal()).isTrue();
    assertThat(results.score().explained().value()).isNaN();
    assertThat(Arrays.stream(results.comparison().explained())).hasSize(UNITS).allMatch(share -> share.isNaN());
  }

  /** Unlike a fit, an initialisation takes the smoothed rates for its targets. */
  @Test
  void shouldLearnNothingThroughSmoothing() throws IOException {
    for (Path recording : usualAndChanged(WINDOW_FRAMES, false)) {
      Path directory = folder.resolve(recording.getFileName().toString().replace(".h5", ""));
      InitRequest request = InitRequest.of(directory, InitSources.ofRates(recording, 1, null));
      request.set = List.of("seed = 1");
      InitJob.run(request, JobContext.local(1, JobListener.NONE));
    }
    assertSameFiles("utarg.h5");
  }
}
