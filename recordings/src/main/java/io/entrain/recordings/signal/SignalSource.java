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
import java.util.stream.IntStream;

/**
 * Where a signal is, as users write it: {@code [NAME=][FILE:]PART[@BIN]} or {@code [NAME=]FILE[@BIN]}.
 *
 * @param file empty if the signal is a part of the recording
 * @param part a column of the trials, an array, or columns of a table with commas between them; empty: all of the file
 * @param binS the length of a row of an array without times
 */
public record SignalSource(String name, Optional<Path> file, String part, OptionalDouble binS) {
  private static final Pattern FORM = Pattern.compile("(.+?)(?:@(\\d*\\.?\\d+) ?(\\p{L}+))?");

  public static SignalSource parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      throw new ConfigException("`signals` " + SafeText.quoted(text) + ": must name a column of the trials, an array or a file");
    }
    int equals = endOfName(form.group(1));
    String place = form.group(1).substring(equals + 1);
    int colon = place.lastIndexOf(':');
    boolean whole = new File(place).isFile();
    Optional<Path> file = whole || colon > 1 ? Optional.of(Path.of(whole ? place : place.substring(0, colon))) : Optional.empty();
    String part = whole ? "" : place.substring(file.isEmpty() ? 0 : colon + 1).replaceAll("^/|/$", "");
    String last = part.replaceFirst("/[^/]*,[^/]*$", "").replaceFirst(".*/", ""); // columns of a group have its name
    String name = whole ? new File(place).getName().replaceFirst("(?<=.)\\..*", "") : last;
    OptionalDouble binS = OptionalDouble.empty();
    if (form.group(2) != null) {
      binS = OptionalDouble.of(Double.parseDouble(form.group(2)) * Spelling.unitOfTime(form.group(3)).orElse(0));
      if (!(binS.getAsDouble() > 0)) {
        throw new ConfigException("`signals` " + SafeText.quoted(text) + ": must have the length of a row after @, such as @10ms");
      }
    }
    return new SignalSource(equals < 0 ? name : text.substring(0, equals).strip(), file, part, binS);
  }

  /** Names and paths may both contain {@code =}, so the name ends where an existing file begins. Returns -1 if there is no name. */
  private static int endOfName(String text) {
    int first = text.indexOf('=', 1);
    return IntStream.range(-1, text.length()).filter(at -> at < 0 || at > 0 && text.charAt(at) == '=').filter(at -> {
      String place = text.substring(at + 1);
      return new File(place).isFile() || new File(place.substring(0, Math.max(0, place.lastIndexOf(':')))).isFile();
    }).findFirst().orElse(first + 1 < text.length() ? first : -1);
  }

  static List<SignalSource> parseAll(List<String> texts) {
    List<SignalSource> sources = texts.stream().map(SignalSource::parse).toList();
    if (sources.stream().map(SignalSource::name).distinct().count() < sources.size()) {
      throw new ConfigException("`signals`: two signals have the same name; name them as in NAME=FILE");
    }
    return sources;
  }

  /** The files that these values of the option name. */
  public static List<Path> files(List<String> texts) {
    return texts.stream().flatMap(text -> parse(text).file().stream()).toList();
  }

  /** A message on this signal. */
  String about(String text) {
    return "`signals` " + SafeText.printable(name) + ": " + text;
  }

  ConfigException refusal(String problem) {
    return new ConfigException(about(problem));
  }

  /** Inverse of {@link #refusal}. */
  String problemOf(ConfigException refusal) {
    return String.valueOf(refusal.getMessage()).replace(about(""), "");
  }
}
