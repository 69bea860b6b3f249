package io.entrain.recordings.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.SmoothingKernel.Shape;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.ObservedTimes;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConverterTest {
  private static final int TRIALS = 6;

  /** Trial k begins at k seconds. Unit 0 fires k + 1 times in the first half of trial k, unit 1 once in trial 0, unit 2 never. */
  private static Recording recording() {
    double[] times = new double[22];
    int spikes = 0;
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int spike = 0; spike <= trial; spike++) {
        times[spikes++] = trial + 0.05 * (spike + 1);
      }
    }
    times[spikes] = 0.75;
    double[] starts = {0, 1, 2, 3, 4, 5};
    AttributeTable trials = AttributeTable.ofRows(TRIALS)
        .with(Trials.START, starts)
        .with(Trials.STOP, Arrays.stream(starts).map(start -> start + 1).toArray())
        .with("side", new String[] {"b", "a", "b", "a", "b", ""});
    AttributeTable units = AttributeTable.ofRows(3).with("id", new double[] {10, 11, 12});
    return new SpikeRecording(units, new Trials(trials), times, new int[] {0, 21, 22, 22});
  }

  private static ConversionSettings settings(Optional<Window> window, Optional<String> units, List<String> by, int folds) {
    return new ConversionSettings(Trials.START, window, 0.5, SmoothingKernel.NONE, units, Optional.empty(), by, folds);
  }

  private static Conversion convert(ConversionSettings settings) {
    return Converter.convert(recording(), settings, "{}", ProgressListener.NONE);
  }

  @ParameterizedTest
  @CsvSource({"0.02, 100000", "0.02, 1e12", "0.00001, 0.05"})
  void shouldRefuseSmoothingOverTooManyBins(double binS, double widthS) {
    ConversionSettings settings = new ConversionSettings(
        Trials.START, Optional.of(new Window(0, 0.4)), binS, new SmoothingKernel(SmoothingKernel.Shape.GAUSS, widthS), Optional.empty(),
        Optional.empty(), List.of(), 1);
    assertThatThrownBy(() -> convert(settings)).hasMessageStartingWith("--smooth: a kernel of ").hasMessageEndingWith("or a longer --bin");
  }

  @Test
  void shouldAverageTrialsOfACondition() {
    Conversion conversion = convert(settings(Optional.empty(), Optional.empty(), List.of("side"), 1));
    assertThat(conversion.result().tasks()).containsExactly("side=a", "side=b");
    assertThat(conversion.trialsOfTask()).containsExactly(2, 3);
    assertThat(conversion.result().rates().get(0)).containsExactly(6, 0, 0, 0);
    assertThat(conversion.result().rates().get(1)[0]).isCloseTo(6, within(1e-5f));
    assertThat(conversion.result().rates().get(1)[3]).isCloseTo(2f / 3, within(1e-5f));
  }

  @Test
  void shouldSayThatNothingWasRecordedInAPartOfTheWindow() {
    double[] starts = {10, 20};
    double[] times = IntStream.range(0, 400).mapToDouble(spike -> starts[spike / 200] + 0.5 + spike % 200 / 100.0).toArray();
    AttributeTable trials = AttributeTable.ofRows(2).with(Trials.START, starts).with(Trials.STOP, new double[] {13, 23});
    Recording session =
        new SpikeRecording(AttributeTable.ofRows(1).with("id", new double[] {1}), new Trials(trials), times, new int[] {0, 400});
    assertThat(notes(session, new Window(0.5, 2.5))).isEmpty();
    assertThat(notes(session, new Window(0, 2.5))).singleElement().asString()
        .startsWith("no unit fires in any trial before 0.50 s, as if nothing was recorded there");
    assertThat(notes(session, new Window(0, 3))).singleElement().asString().contains("before 0.50 s or after 2.49 s");
  }

  @Test
  void shouldSayThatThereAreNoSpikesInPlaceOfBlamingTheClock() {
    AttributeTable trials = AttributeTable.ofRows(2).with(Trials.START, new double[] {10, 20});
    Recording session = new SpikeRecording(AttributeTable.ofRows(1), new Trials(trials), new double[0], new int[] {0, 0});
    assertThatThrownBy(() -> notes(session, new Window(0, 1))).hasMessageEndingWith("no unit has any spike");
  }

  private static List<String> notes(Recording session, Window window) {
    return Note.texts(
        Converter.convert(session, settings(Optional.of(window), Optional.empty(), List.of(), 1), "{}", ProgressListener.NONE).notes());
  }

  @Test
  void shouldSayWhyUnitsAndTrialsAreDropped() {
    Conversion conversion = convert(settings(Optional.empty(), Optional.of("rate > 1"), List.of("side"), 1));
    assertThat(conversion.unitChoice().dropped()).containsEntry("no spikes in the trials", List.of(2));
    assertThat(conversion.unitChoice().dropped()).containsEntry("not rate > 1", List.of(1));
    assertThat(conversion.trialChoice().dropped()).containsEntry("no side", List.of(5));
  }

  @Test
  void shouldNameWhatIsDroppedUnlessAFilterExpressionExcludesIt() {
    assertThat(convert(settings(Optional.empty(), Optional.of("id != 11"), List.of("side"), 1)).omissions())
        .containsExactly("1 of 3 units dropped, no spikes in the trials: 12", "1 of 6 trials dropped, no side: 6");
    assertThat(convert(settings(Optional.empty(), Optional.of("rate > 1"), List.of(), 1)).omissions()).isEmpty();
  }

  @Test
  void shouldKeepTheTrialsOfAFoldApart() {
    Conversion conversion = convert(settings(Optional.empty(), Optional.empty(), List.of(), 3));
    assertThat(conversion.result().folds()).hasSize(3);
    assertThat(conversion.result().folds().getFirst().heldOut().getFirst()[0]).isEqualTo(5); // trials 0 and 3: 1 and 4 spikes in 0.5 s
    assertThat(conversion.result().folds().getFirst().fitted().getFirst()[0]).isEqualTo(8); // trials 1, 2, 4, 5: 2 + 3 + 5 + 6
    assertThat(conversion.result().trials().text("fold", 3)).isEqualTo("1");
  }

  @Test
  void shouldDropTasksThatCannotHaveATrialInEachFold() {
    Conversion conversion = convert(settings(Optional.empty(), Optional.empty(), List.of("side"), 3));
    assertThat(conversion.result().tasks()).containsExactly("side=b");
    assertThat(conversion.trialChoice().dropped()).containsEntry("side=a has fewer trials than --folds 3", List.of(1, 3));
    assertThatThrownBy(() -> convert(settings(Optional.empty(), Optional.empty(), List.of("side"), 4)))
        .hasMessage("--folds 4: no condition has more than 3 trials");
  }

  @Test
  void shouldNotCountTrialsInWhichAUnitWasNotObserved() {
    double[][] always = {{0, 6}};
    double[][] fromTheThirdTrialOn = {{2, 6}};
    SpikeRecording observed =
        ((SpikeRecording) recording()).observedOnly(ObservedTimes.of(new double[][][] {fromTheThirdTrialOn, always, always}));
    Conversion conversion =
        Converter.convert(observed, settings(Optional.empty(), Optional.empty(), List.of(), 1), "{}", ProgressListener.NONE);
    assertThat(conversion.result().rates().getFirst()[0]).as("3 + 4 + 5 + 6 spikes in 4 trials").isEqualTo(9);
    assertThat(conversion.result().neurons().text("observed", 0)).isEqualTo("0.667");
  }

  @Test
  void shouldDropUnitsThatWereNeverObservedInATask() {
    double[][] always = {{0, 6}};
    double[][] trialsOfB = {{0, 1}, {2, 3}, {4, 5}};
    SpikeRecording observed = ((SpikeRecording) recording()).observedOnly(ObservedTimes.of(new double[][][] {trialsOfB, always, always}));
    Conversion conversion =
        Converter.convert(observed, settings(Optional.empty(), Optional.empty(), List.of("side"), 1), "{}", ProgressListener.NONE);
    assertThat(conversion.unitChoice().dropped()).containsEntry("not observed in a part of the window", List.of(0));
  }

  @Test
  void shouldRefuseTrialsThatAllBeginAtTheSameTime() {
    AttributeTable trials = AttributeTable.ofRows(2).with(Trials.START, new double[2]).with(Trials.STOP, new double[] {1, 1});
    Recording recording = recording().with(new Trials(trials));
    assertThatThrownBy(
        () -> Converter.convert(recording, settings(Optional.empty(), Optional.empty(), List.of(), 1), "{}", ProgressListener.NONE))
        .hasMessageContaining("is 0 s in all 2 trials");
  }

  @Test
  void shouldAverageOverTheTrialsThatLastSoLong() {
    float nan = Float.NaN;
    AttributeTable unit = AttributeTable.ofRows(1).with("id", new double[] {1});
    BinnedRecording recording = BinnedRecording.ofTrials(unit, 2, 0.5, 3, new float[] {1, 2, nan, 3, 4, 5});
    assertThat(
        Converter.convert(recording, settings(Optional.empty(), Optional.empty(), List.of(), 1), "{}", ProgressListener.NONE)
            .result().rates().getFirst())
        .as("until the end of the shorter trial").containsExactly(4, 6);
    Optional<Window> window = Optional.of(new Window(0, 1.5));
    assertThat(
        Converter.convert(recording, settings(window, Optional.empty(), List.of(), 1), "{}", ProgressListener.NONE)
            .result().rates().getFirst())
        .containsExactly(4, 6, 10);
  }

  @Test
  void shouldDivideBinsThatAreNoMultipleOfTheNewOnes() {
    AttributeTable unit = AttributeTable.ofRows(1).with("id", new double[] {1});
    float[] counts = new float[20];
    Arrays.fill(counts, 5);
    ConversionSettings settings =
        new ConversionSettings(
            Trials.START, Optional.empty(), 0.02, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(), 1);
    Conversion conversion = Converter.convert(BinnedRecording.ofTrials(unit, 1, 0.05, 20, counts), settings, "{}", ProgressListener.NONE);
    assertThat(conversion.result().rates().getFirst()).hasSize(50).containsOnly(new float[] {100}, within(1e-3f));
  }

  @Test
  void shouldRefuseWindowsThatAreNotWholeBins() {
    Optional<Window> window = Optional.of(new Window(0, 0.8));
    assertThatThrownBy(() -> convert(settings(window, Optional.empty(), List.of(), 1))).isInstanceOf(ConfigException.class)
        .hasMessage("--window 0s:0.8s: must consist of whole bins of 500 ms, such as 0s:0.5s");
  }

  @Test
  void shouldNameTheColumnsIfAnEventIsUnknown() {
    assertThatThrownBy(() -> convert(settings(Optional.empty(), Optional.empty(), List.of("choice"), 1)))
        .hasMessageContaining("--by choice").hasMessageContaining("start_time, stop_time, side");
  }

  @Test
  void shouldPreserveAConstantRateWhenSmoothing() {
    for (Shape shape : Shape.values()) {
      SmoothingKernel kernel = new SmoothingKernel(shape, 0.05);
      double[] series = new double[20 + 2 * kernel.reach(0.01)];
      Arrays.fill(series, 7);
      series[0] = Double.NaN;
      double[] constant = new double[20];
      Arrays.fill(constant, 7);
      assertThat(kernel.smooth(series, 0.01)).containsExactly(constant, within(1e-12));
    }
  }

  @Test
  void shouldUseOnlyThePastWithAnExponentialKernel() {
    SmoothingKernel kernel = new SmoothingKernel(Shape.EXP, 0.02);
    int reach = kernel.reach(0.01);
    double[] series = new double[10 + 2 * reach];
    series[reach + 4] = 1;
    double[] smooth = kernel.smooth(series, 0.01);
    assertThat(smooth[3]).isZero();
    assertThat(smooth[5]).isCloseTo(smooth[4] * Math.exp(-0.5), within(1e-12));
  }
}
