package io.entrain.request;

import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.fit.decoding.Period;
import java.util.List;

/** Reads the windows of a readout. This is no part of {@link FitChoices}, so that the help does not load the classes of a fit. */
final class ReadoutWindows {
  private ReadoutWindows() {}

  static List<Period> parse(List<String> texts) {
    return texts.stream().map(ReadoutWindows::parse).toList();
  }

  private static Period parse(String text) {
    String place = "`readout_windows` " + SafeText.printable(text) + ": ";
    String[] ends = text.split(":", -1);
    if (ends.length != 2) {
      throw new ConfigException(place + "must be a beginning and an end, such as 0s:0.5s");
    }
    return new Period(OptionConverters.Seconds.parse(place, ends[0]), OptionConverters.Seconds.parse(place, ends[1]));
  }
}
