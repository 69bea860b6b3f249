package io.entrain.recordings.signal;

import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Spelling;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a signal is, as users write it: {@code [NAME=][FILE:]PART[@BIN]} or {@code [NAME=]FILE[@BIN]}.
 *
 * @param file empty if the signal is a part of the recording
 * @param part a column of the trials, an array, or columns of a table with commas between them; empty: all of the file
 * @param binS the length of a row of an array without times
 */
public record SignalSource(String name, Optional<Path> file, String part, OptionalDouble binS) {
  private static final Pattern FORM = Pattern.compile("(?:([\\p{L}\\p{N}_ -]+)=)?(.+?)(?:@(\\d*\\.?\\d+) ?(\\p{L}+))?");

  public static SignalSource parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      throw new ConfigException("`signals` " + SafeText.quoted(text) + ": must name a column of the trials, an array or a file");
    }
    String place = form.group(2);
    int colon = place.lastIndexOf(':');
    boolean whole = new File(place).isFile();
    Optional<Path> file = whole || colon > 1 ? Optional.of(Path.of(whole ? place : place.substring(0, colon))) : Optional.empty();
    String part = whole ? "" : place.substring(file.isEmpty() ? 0 : colon + 1).replaceAll("^/|/$", "");
    String name = whole ? new File(place).getName().replaceFirst("(?<=.)\\..*", "") : part.substring(part.lastIndexOf('/') + 1);
    OptionalDouble binS = OptionalDouble.empty();
    if (form.group(3) != null) {
      binS = OptionalDouble.of(Double.parseDouble(form.group(3)) * Spelling.unitOfTime(form.group(4)).orElse(0));
      if (!(binS.getAsDouble() > 0)) {
        throw new ConfigException("`signals` " + SafeText.quoted(text) + ": must have the length of a row after @, such as @10ms");
      }
    }
    return new SignalSource(form.group(1) == null ? name : form.group(1).strip(), file, part, binS);
  }

  /** The files that these values of the option name. */
  public static List<Path> files(List<String> texts) {
    return texts.stream().flatMap(text -> parse(text).file().stream()).toList();
  }

  /** A refusal of this signal. */
  ConfigException refusal(String problem) {
    return new ConfigException("`signals` " + SafeText.printable(name) + ": " + problem);
  }
}
