package io.entrain.fit.decoding;

import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.training.readout.ChoiceRule;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * What a decoder is to tell from the spikes of a trial, and when.
 *
 * @param channels the classes, the name of a column of numbers, or the channels of a signal
 * @param periods the windows as in {@link DecoderChoices}, with their defaults
 * @param timesMs the time of each output, ms after the beginning of the trial
 * @param windows for each of these times, the windows in which spikes are counted. Those of a signal share their sets of weights
 * @param wanted the outputs {@code [time][channel]} for a row of the table of trials; empty if the trial has no value that is decoded
 * @param notes sentences about the values that are left out
 */
public record DecodedVariable(
    String name, Kind kind, List<String> channels, List<Period> periods, double[] timesMs, List<List<Window>> windows,
    IntFunction<Optional<float[][]>> wanted, List<String> notes) {
  /** What is decoded. Each class has a channel, which should be 1 in its trials and 0 in the others. */
  public enum Kind {
    CLASSES, NUMBERS, SIGNAL;

    /** The kind of a column, by its name in an option. */
    public static Kind ofColumn(String word) {
      if (!List.of("classes", "numbers").contains(word)) {
        throw new ConfigException("`readout_kind` " + SafeText.printable(word) + ": must be classes or numbers");
      }
      return valueOf(word.toUpperCase(Locale.ROOT));
    }
  }

  ChoiceRule choiceRule() {
    return kind == Kind.CLASSES ? ChoiceRule.LARGEST_AT_EACH_TIME : ChoiceRule.NONE;
  }

  /** The score of a decoder that ignores the spikes. */
  public double chance() {
    return kind == Kind.CLASSES ? 1.0 / channels.size() : 0;
  }

  /** The number of regressions, each of which has its own score: one for each window of a column, and one for a signal. */
  int regressions() {
    return kind == Kind.SIGNAL ? 1 : timesMs.length;
  }

  /** The indices of the times that a regression decodes. */
  int[] timesOf(int regression) {
    return kind == Kind.SIGNAL ? Indices.all(timesMs.length) : new int[] {regression};
  }

  /** The wanted outputs of a trial without a value. */
  public float[][] unknown() {
    float[] row = new float[channels.size()];
    Arrays.fill(row, Float.NaN);
    return Collections.nCopies(timesMs.length, row).toArray(float[][]::new);
  }

  /** The outputs that all these trials with a value have in common; empty if they differ, or if none has a value. */
  public Optional<float[][]> common(int[] rows) {
    List<float[][]> known = Arrays.stream(rows).mapToObj(wanted).flatMap(Optional::stream).toList();
    return known.stream().findFirst().filter(first -> known.stream().allMatch(other -> Arrays.deepEquals(first, other)));
  }

  /** The index of the largest value; the first one among equals. */
  static int largest(float[] values) {
    int best = 0;
    for (int i = 1; i < values.length; i++) {
      best = values[i] > values[best] ? i : best;
    }
    return best;
  }

  static ConfigException refusal(String name, String problem) {
    return new ConfigException("`readout` " + SafeText.printable(name) + ": " + problem);
  }
}
