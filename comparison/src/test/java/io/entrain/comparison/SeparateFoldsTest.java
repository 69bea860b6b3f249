package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.CalciumImaging;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.FoldRule;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Silence;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No activity of one fold gets into another one. All windows last 1 s from the beginning of their trial. */
class SeparateFoldsTest {
  private static final FoldRule FIVE = FoldRule.interleaved(5);
  private static final AttributeTable UNIT = AttributeTable.ofRows(1).with("id", new double[] {1});

  @TempDir
  Path folder;

  private static AttributeTable trials(int count, IntToDoubleFunction startS) {
    return AttributeTable.ofRows(count).with(Trials.START, IntStream.range(0, count).mapToDouble(startS).toArray());
  }

  private static Recording spikes(AttributeTable trials, DoubleStream more) {
    double endS = Arrays.stream(trials.numbers(Trials.START)).max().orElseThrow() + 2;
    double[] times = DoubleStream.concat(new SplittableRandom(1).doubles((int) (20 * endS), 0, endS), more).sorted().toArray();
    return new SpikeRecording(UNIT, new Trials(trials), times, new int[] {0, times.length});
  }

  /** Random counts in separate trials, or in one session. */
  private static BinnedRecording bins(int parts, int bins, double binS) {
    SplittableRandom random = new SplittableRandom(1);
    float[] counts = new float[parts * bins];
    IntStream.range(0, counts.length).forEach(bin -> counts[bin] = random.nextInt(1, 9));
    return BinnedRecording.ofTrials(UNIT, parts, binS, bins, counts);
  }

  private static ConvertedRecording convert(Recording recording, FoldRule rule) {
    ConversionSettings settings = new ConversionSettings(
        Trials.START, Optional.of(new Window(0, 1)), 0.05, SmoothingKernel.parse("gauss:50ms"), Optional.empty(), Optional.empty(),
        recording.trials().table().has("side") ? List.of("side") : List.of(), rule, List.of(), Silence.KEEP);
    return new RecordingSource(Path.of("session"), "test", recording, List.of(), List.of()).convert("test", settings, ProgressListener.NONE)
        .result();
  }

  private static double[] folds(AttributeTable trials, FoldRule rule) {
    return convert(spikes(trials, DoubleStream.empty()), rule).trials().numbers("fold");
  }

  private static long count(double[] folds, int fold) {
    return Arrays.stream(folds).filter(own -> own == fold).count();
  }

  private static void assertApart(AttributeTable trials, double distanceS) {
    double[] starts = trials.numbers(Trials.START);
    double[] folds = trials.numbers("fold");
    assertThat(
        IntStream.range(0, starts.length).filter(
            one -> IntStream.range(0, one)
                .anyMatch(other -> Math.abs(folds[one] - folds[other]) > 0 && Math.abs(starts[one] - starts[other]) < distanceS - 1e-6)))
        .isEmpty();
  }

  @Test
  void shouldLearnNothingFromTheHeldOutWindowsOfRandomTrials() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 40; i++) {
      int count = random.nextInt(100, 200);
      double[] starts = random.doubles(count, 0.1, random.nextDouble(0.5, 4)).toArray();
      Arrays.parallelPrefix(starts, Double::sum);
      boolean mixed = random.nextBoolean();
      double[] sides =
          IntStream.range(0, count).mapToDouble(trial -> mixed ? random.nextInt(2) : Math.floorDiv(2 * trial, count)).toArray();
      AttributeTable trials = trials(count, trial -> starts[trial]).with("side", sides);
      FoldRule rule = new FoldRule(random.nextInt(2, 6), random.nextBoolean(), null);
      ConvertedRecording usual = convert(spikes(trials, DoubleStream.empty()), rule);
      double[] folds = usual.trials().numbers("fold");
      int heldOut = random.nextInt(usual.folds().size());
      DoubleStream more = IntStream.range(0, count).filter(trial -> folds[trial] == heldOut + 1).boxed()
          .flatMapToDouble(trial -> DoubleStream.of(0.001, 0.5, 0.999).map(time -> starts[trial] + time));

      ConvertedRecording.Fold changed = convert(spikes(trials, more), rule).folds().get(heldOut);

      assertApart(usual.trials(), 1);
      assertThat(Arrays.stream(folds).filter(Double::isFinite).count()).isGreaterThan(2L * count / 3);
      assertThat(changed.fitted()).hasSize(2).containsExactlyElementsOf(usual.folds().get(heldOut).fitted());
      assertThat(changed.heldOut().toArray()).isNotEqualTo(usual.folds().get(heldOut).heldOut().toArray());
    }
  }

  @Test
  void shouldKeepTheUsualFoldsOfWindowsThatOnlyTouch() {
    assertThat(folds(trials(10, trial -> trial), FIVE)).containsExactly(1, 2, 3, 4, 5, 1, 2, 3, 4, 5);
  }

  @Test
  void shouldDropNoTrialIfGapsSeparateTheOverlappingOnes() {
    assertThat(folds(trials(10, trial -> trial - trial % 2 * 0.5), FIVE)).containsExactly(1, 1, 2, 2, 3, 3, 4, 4, 5, 5);
  }

  @Test
  void shouldInterleaveTheBlocksOfALongChainUnlessTheyAreToBeContiguous() {
    AttributeTable chain = trials(200, trial -> 0.75 * trial);
    double[] interleaved = folds(chain, FIVE);
    double[] contiguous = folds(chain, new FoldRule(5, true, null));
    assertThat(IntStream.range(0, 10).mapToDouble(block -> interleaved[20 * block + 1]).toArray())
        .containsExactly(1, 2, 3, 4, 5, 1, 2, 3, 4, 5);
    assertThat(IntStream.rangeClosed(1, 5).mapToLong(fold -> count(interleaved, fold)).toArray()).containsExactly(39, 38, 38, 38, 38);
    assertThat(Arrays.stream(contiguous).filter(Double::isFinite).toArray()).hasSize(196).isSorted();
  }

  @Test
  void shouldKeepTheFoldsOfTheUserOrRefuseThem() {
    AttributeTable chain = trials(6, trial -> 0.75 * trial);
    FoldRule own = new FoldRule(1, false, "block");
    assertThat(folds(chain.with("block", new double[] {2, 2, 2, 1, 1, 1}), own)).containsExactly(2, 2, 2, Double.NaN, 1, 1);
    assertThatThrownBy(() -> folds(chain.with("block", new double[] {1, 2, 1, 2, 1, 2}), own))
        .hasMessageContainingAll("overlap so much", "shorter --window", "--fold-column block");
  }

  @Test
  void shouldNotDivideABinOfTheSourceBetweenFolds() {
    assertApart(convert(bins(1, 1000, 0.1).with(new Trials(trials(50, trial -> trial + 0.03))), FIVE).trials(), 1.1);
    assertThat(convert(bins(1, 1000, 0.1).with(new Trials(trials(50, trial -> trial))), FIVE).trials().texts("fold")).doesNotContain("");
  }

  @Test
  void shouldSeparateTrialsThatWereCutOutOfOverlappingWindows() {
    assertApart(convert(bins(50, 20, 0.05).with(new Trials(trials(50, trial -> 100 + 0.5 * trial))), FIVE).trials(), 1);
    assertThat(convert(bins(50, 20, 0.05).with(new Trials(trials(50, trial -> 0.001 * trial))), FIVE).trials().texts("fold"))
        .startsWith("1", "2", "3").doesNotContain("");
  }

  private double repetitionsInFile(Recording recording) {
    convert(recording, FoldRule.interleaved(1)).write(folder.resolve("stored.h5"));
    SpikeTrains trials = new RecordingFile(folder.resolve("stored.h5")).trials(0).getFirst().read();
    return trials.overlap().repetitions(Indices.all(trials.trials().size()));
  }

  @Test
  void shouldKnowTheOverlapOfStoredTrialsIfTheirTimesAreOnOneClock() {
    AttributeTable chain = trials(50, trial -> 100 + 0.5 * trial).with("side", Vectors.of(50, trial -> trial % 3));
    assertThat(repetitionsInFile(spikes(chain, DoubleStream.empty()))).isCloseTo(1.98, within(1e-6));
    assertThat(repetitionsInFile(bins(50, 20, 0.05).with(new Trials(chain)))).isCloseTo(1.98, within(1e-6));
    assertThat(repetitionsInFile(bins(50, 20, 0.05).with(new Trials(trials(50, trial -> 0.001 * trial))))).isEqualTo(1);
    assertThat(repetitionsInFile(bins(50, 20, 0.05).with(new Trials(trials(50, trial -> 100 * (trial % 2)))))).isEqualTo(1);
  }

  /** A session of 50 trials with one cell, whose activity in the trials of fold 1 is multiplied. */
  private static Recording traces(int parts, float gain) {
    BinnedRecording raw = bins(parts, 1000 / parts, 0.05);
    float[] counts = raw.counts();
    IntStream.range(0, counts.length).filter(bin -> bin / 20 % 5 == 0).forEach(bin -> counts[bin] *= gain);
    double factor = 2 * 50 / IntStream.range(0, counts.length).mapToDouble(bin -> counts[bin]).sum();
    IntStream.range(0, counts.length).forEach(bin -> counts[bin] *= (float) factor);
    return raw.with(new Trials(trials(50, trial -> parts == 1 ? trial : 0))).withUnits(UNIT.withConstant(CalciumImaging.ASSUMED_RATE, "2"));
  }

  private static double meanHz(RecordingFile file, boolean heldOut) {
    return file.trials(1).getFirst().read().trials().stream().filter(trial -> (trial.fold() == 0) == heldOut)
        .mapToDouble(trial -> Arrays.stream(trial.counts()).sum()).average().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50})
  void shouldScaleTracesWithoutTheHeldOutTrials(int parts) {
    ConvertedRecording changed = convert(traces(parts, 3), FIVE);
    changed.write(folder.resolve("changed.h5"));
    RecordingFile file = new RecordingFile(folder.resolve("changed.h5"));
    assertThat(changed.folds().getFirst().fitted().getFirst())
        .containsExactly(convert(traces(parts, 1), FIVE).folds().getFirst().fitted().getFirst(), within(1e-5f));
    assertThat(meanHz(file, false)).isCloseTo(2, within(1e-5));
    assertThat(meanHz(file, true)).isCloseTo(6, within(0.5));
  }

  /** A file that does not say that its folds are separate, in which the trials have these beginnings. */
  private RecordingFile unchecked(ConvertedRecording result, IntToDoubleFunction startS) {
    Path file = folder.resolve("unchecked.h5");
    new ConvertedRecording(
        result.neurons(), result.trials().with(trials(result.trials().rows(), startS)), result.tasks(), result.timing(), result.rates(),
        result.folds(), result.activity(), result.stimulations(), result.provenance().replace("format_version", "other")).write(file);
    return new RecordingFile(file);
  }

  @Test
  void shouldRefuseStoredFoldsOnlyIfTheyLeak() {
    ConvertedRecording result = convert(spikes(trials(20, trial -> trial), DoubleStream.empty()), FIVE);
    StoredFolds.requireSeparate(unchecked(result, trial -> 1.5 * trial), 1, true);
    StoredFolds.requireSeparate(unchecked(result, _ -> 0), 1, true);
    StoredFolds.requireSeparate(unchecked(result, trial -> trial), 1, false);
    StoredFolds.requireSeparate(unchecked(result, trial -> 0.5 * trial), 0, true);
    assertThatThrownBy(() -> StoredFolds.requireSeparate(unchecked(result, trial -> trial), 1, true)).hasMessageContaining("smoothing");
    assertThatThrownBy(() -> StoredFolds.requireSeparate(unchecked(result, trial -> trial - trial % 2), 1, false))
        .hasMessageContainingAll("windows of different folds overlap", "Convert the recording again");
    assertThatThrownBy(() -> StoredFolds.requireSeparate(unchecked(convert(traces(1, 1), FIVE), trial -> trial), 1, false))
        .hasMessageContaining("scaled by all trials");
  }

  @Test
  void shouldRefuseTrialsThatAreListedTwice() {
    assertThatThrownBy(() -> folds(trials(20, trial -> trial - trial % 2), FIVE))
        .hasMessageContainingAll("trials 1 and 2 have the same start_time", "--keep-trials");
    Recording copied = bins(10, 20, 0.05).select(new int[1], new int[] {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 3});
    assertThatThrownBy(() -> convert(copied, FIVE)).hasMessageContaining("trials 4 and 11 have the same activity");
  }
}
