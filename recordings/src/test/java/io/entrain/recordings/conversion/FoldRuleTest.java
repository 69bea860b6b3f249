package io.entrain.recordings.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Silence;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FoldRuleTest {
  private static final FoldRule BLOCK = new FoldRule(1, false, "block");

  /** Trial k begins at k seconds. The cells of a column are separated by commas. */
  private static AttributeTable trials(String column, String cells) {
    String[] split = cells.split(",", -1);
    return AttributeTable.ofRows(split.length).with(Trials.START, IntStream.range(0, split.length).asDoubleStream().toArray())
        .with(column, split);
  }

  private static AttributeTable trials(String sides, String column, String cells) {
    return trials(column, cells).with("side", sides.split(","));
  }

  /** Two units each fire twice in each trial. */
  private static Conversion convert(AttributeTable trials, FoldRule rule, StimulatedTrials... stimulations) {
    int spikes = 2 * trials.rows();
    double[] times = IntStream.range(0, 2 * spikes).mapToDouble(spike -> 0.2 + (spike % spikes) / 2.0).toArray();
    SpikeRecording recording = new SpikeRecording(
        AttributeTable.ofRows(2).with("id", new double[] {1, 2}), new Trials(trials), times, new int[] {0, spikes, 2 * spikes});
    ConversionSettings settings = new ConversionSettings(
        Trials.START, Optional.of(new Window(0, 1)), 0.5, SmoothingKernel.NONE, Optional.empty(), Optional.empty(),
        trials.has("side") ? List.of("side") : List.of(), rule, List.of(stimulations), Silence.KEEP);
    return new RecordingSource(Path.of("session"), "test", recording, List.of(), List.of())
        .convert("test", settings, ProgressListener.NONE);
  }

  private static String folds(Conversion conversion) {
    AttributeTable trials = conversion.result().trials();
    return IntStream.range(0, trials.rows()).mapToObj(trial -> trials.text("fold", trial)).collect(Collectors.joining(","));
  }

  @Test
  void shouldDivideEachConditionIntoContiguousBlocks() {
    assertThat(folds(convert(trials("side", "a,a,a,b,a,b,b,a"), new FoldRule(3, true, null)))).isEqualTo("1,1,2,1,2,2,3,3");
  }

  @Test
  void shouldMakeFiveFoldsByDefaultAndKeepRareConditions() {
    Conversion conversion = convert(trials("side", "a,a,a,a,a,a,b,b,c"), FoldRule.DEFAULT);
    assertThat(folds(conversion)).isEqualTo("1,2,3,4,5,1,1,2,");
    assertThat(conversion.omissions()).singleElement().asString().contains("side=c has one trial", "--folds 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a,a,a,a,b,b", "a,a,a,a,a,b,c,d,e,f,g"})
  void shouldMakeNoFoldsByDefaultIfTheTrialsAreTooFew(String sides) {
    Conversion conversion = convert(trials("side", sides), FoldRule.DEFAULT);
    assertThat(conversion.omissions()).isEmpty();
    assertThat(conversion.result().provenance()).isEqualTo(convert(trials("side", sides), FoldRule.interleaved(1)).result().provenance());
  }

  @Test
  void shouldOrderContiguousBlocksByTime() {
    assertThat(folds(convert(trials(Trials.START, "3,0,2,1"), new FoldRule(2, true, null)))).isEqualTo("2,1,2,1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|', value = {
        "0,1,2,0 | 1,2,3,1", "1,2,3,1 | 1,2,3,1", "10,9,9.0,10 | 2,1,1,2", "late,early,late,7 | 3,2,3,1", "a,,b,NA | 1,,2,"
      })
  void shouldNumberTheSortedValuesOfAColumn(String cells, String expected) {
    assertThat(folds(convert(trials("block", cells), BLOCK))).isEqualTo(expected);
  }

  @Test
  void shouldSayWhichValueOfAColumnCalledFoldBecameWhichFold() {
    Conversion conversion = convert(trials("fold", "0,0,1,1,"), new FoldRule(1, false, "fold"));
    assertThat(folds(conversion)).isEqualTo("1,1,2,2,");
    assertThat(Note.texts(conversion.notes())).containsExactly("--fold-column fold: fold 1 is '0' (2 trials), fold 2 is '1' (2 trials)");
    assertThat(conversion.omissions()).containsExactly("1 of 5 trials dropped, no fold: 5");
  }

  @Test
  void shouldSayThatAColumnCalledFoldIsNotUsed() {
    assertThat(Note.texts(convert(trials("fold", "0,0,1,1"), FoldRule.interleaved(2)).notes())).containsExactly(
        "the column fold of the trials is not used for cross-validation, and the new folds replace it; --fold-column fold uses it");
  }

  @Test
  void shouldKeepAConditionThatOneFoldLacks() {
    Conversion conversion = convert(trials("a,a,b,b,a,a,b,b,a,a", "block", "1,1,1,1,2,2,2,2,3,3"), BLOCK);
    assertThat(conversion.result().folds().getLast().fitted().getLast()).containsOnly(2);
    assertThat(conversion.result().folds().getLast().heldOut().getLast()[0]).isNaN();
    assertThat(Note.texts(conversion.notes())).last().asString().endsWith("fewer than two trials in it: side=b in fold 3");
  }

  @Test
  void shouldDropAConditionThatLiesInOneFoldAndLeaveNoFoldEmpty() {
    Conversion conversion = convert(trials("a,b,b,a", "block", "1,2,2,3"), BLOCK);
    assertThat(folds(conversion)).isEqualTo("1,,,2");
    assertThat(conversion.omissions())
        .containsExactly("2 of 4 trials dropped, side=b occurs only where block is '2', and cannot be learned without that fold: 2, 3");
  }

  @Test
  void shouldTreatStimulatedTrialsAsAConditionOfTheirOwn() {
    StimulatedTrials light = new StimulatedTrials("light", "laser == 1", "id == 1", "start_time+100ms", "start_time+300ms");
    AttributeTable trials = trials("block", "1,1,1,2,2,2").with("laser", new double[] {0, 0, 0, 0, 1, 1});
    assertThat(folds(convert(trials, new FoldRule(2, true, null), light))).isEqualTo("1,1,2,2,1,2");
    assertThat(convert(trials, BLOCK, light).omissions()).singleElement().asString().contains("stimulation=light occurs only where");
  }

  @Test
  void shouldRefuseAColumnThatGivesNoUsableFolds() {
    assertThatThrownBy(() -> convert(trials("run", "1,2"), BLOCK)).hasMessageContaining("--fold-column block: the trials have no such");
    assertThatThrownBy(() -> convert(trials("block", "x,x"), BLOCK)).hasMessage(
        "session: --fold-column block: must have 2 to 50 different values, one for each fold, but the trials that are used have 1: 'x'");
    String numbers = IntStream.range(0, 300).mapToObj(Integer::toString).collect(Collectors.joining(","));
    assertThatThrownBy(() -> convert(trials("block", numbers), BLOCK)).hasMessageEndingWith("have 300: '0', '1', '2', '3', '4', ...");
    assertThatThrownBy(() -> convert(trials("a,a,b,b", "block", "1,1,2,2"), BLOCK)).hasMessageContaining("each lies wholly in one");
  }

  @Test
  void shouldRefuseOptionsThatDoNotFitTogether() {
    assertThatThrownBy(() -> new FoldRule(5, false, "block")).hasMessageContaining("cannot be combined with --folds 5");
    assertThatThrownBy(() -> new FoldRule(1, true, "block")).hasMessageContaining("cannot be combined with --contiguous");
    assertThatThrownBy(() -> new FoldRule(1, true, null)).hasMessageStartingWith("--contiguous: needs at least two folds");
  }

  @Test
  void shouldRecordEachRuleInTheSettingThatAllFilesHave() {
    AttributeTable trials = trials("block", "1,1,2,2");
    assertThat(convert(trials, FoldRule.interleaved(2)).result().provenance()).contains("\"folds\" : 2");
    assertThat(convert(trials, new FoldRule(2, true, null)).result().provenance()).contains("\"folds\" : \"2 contiguous\"");
    assertThat(convert(trials, BLOCK).result().provenance()).contains("\"folds\" : \"column block\"");
  }
}
