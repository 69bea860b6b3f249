package io.entrain.fit.decoding;

import io.entrain.fit.decoding.DecodedVariable.Kind;
import io.entrain.training.readout.ChoiceRule;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutWeights.Counts;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The options of a decoder: its variable and its time windows.
 *
 * @param name a column of the trials, or a signal
 * @param windows in which spikes are counted: for a column, relative to the event that the trials are aligned to, and for a signal, to
 *     the time at which it is decoded; empty: the default
 * @param kind null: it follows from the values
 */
public record DecoderChoices(String name, List<Period> windows, @Nullable Kind kind) {
  /** Those of the stored decoder of a column. {@code startS}: the beginning of the trials, s after their event. */
  static DecoderChoices ofColumn(Readout stored, double startS) {
    return new DecoderChoices(
        stored.name(), periods(stored, _ -> true, startS), stored.choice() == ChoiceRule.NONE ? Kind.NUMBERS : Kind.CLASSES);
  }

  /** Those of the stored decoder of a signal. */
  static DecoderChoices ofSignal(Readout stored) {
    return new DecoderChoices(stored.name(), periods(stored, window -> window.time() == 0, -stored.timesMs()[0] / 1000), null);
  }

  private static List<Period> periods(Readout stored, Predicate<Window> chosen, double offsetS) {
    return ((Counts) stored.weights()).windows().stream().filter(chosen)
        .map(window -> new Period(window.fromMs() / 1000, window.toMs() / 1000).plus(offsetS)).toList();
  }
}
