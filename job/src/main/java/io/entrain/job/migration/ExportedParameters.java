package io.entrain.job.migration;

import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.hdf5.JuliaUnit;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code param.txt}, which {@code tools/export-jld2.jl} writes: one line {@code name = value} for each parameter. */
final class ExportedParameters {
  static final String FILE = "param.txt";

  private static final String NUMBER = "[-+]?\\d+(?:\\.\\d*)?(?:[eEf][-+]?\\d+)?";
  /** Julia prints a number with a unit as its type, followed by the number. */
  private static final Pattern QUANTITY = Pattern.compile("\\}\\}\\(\\((" + NUMBER + "),\\)\\)");
  private static final Pattern UNIT = Pattern.compile("@Unit\\{(\\w+),.*?\\}\\(\\((-?\\d+), (-?\\d+)//(\\d+)\\)\\)");

  private ExportedParameters() {}

  /** All parameters by name. Arguments of the cell model have names such as {@code cellModel_args.vre}. */
  static Map<String, OriginalValue> read(Path file) {
    Properties lines = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      lines.load(reader);
    } catch (IOException | IllegalArgumentException e) {
      throw new DataFileException(file, "cannot be read", IoFailures.rootCause(e), e);
    }
    Map<String, OriginalValue> values = new TreeMap<>();
    for (String name : lines.stringPropertyNames()) {
      String text = lines.getProperty(name).strip();
      if (!text.equals("nothing")) {
        values.put(name, text.contains("Quantity{") ? quantity(file, name, text) : plain(text));
      }
    }
    if (values.containsKey("g") && values.get("g").unit().toMilliseconds(1) != 1) {
      throw withoutUnit(file, "g");
    }
    return values;
  }

  private static OriginalValue plain(String text) {
    List<String> parts = Arrays.stream(text.replaceAll("^\\[|\\]$", "").split(",", -1)).map(String::strip).toList();
    return parts.stream().allMatch(Pattern.compile(NUMBER).asMatchPredicate())
        ? OriginalValue.of(parts.stream().mapToDouble(ExportedParameters::number).toArray(), text.startsWith("["), JuliaUnit.NONE)
        : OriginalValue.of(text);
  }

  private static OriginalValue quantity(Path file, String name, String text) {
    Matcher first = QUANTITY.matcher(text);
    if (!first.find()) {
      throw withoutUnit(file, name);
    }
    JuliaUnit unit = JuliaUnit.NONE;
    for (MatchResult factor : UNIT.matcher(text.substring(0, first.start())).results().toList()) {
      unit = unit.times(factor.group(1), number(factor.group(2)), number(factor.group(3)) / number(factor.group(4)))
          .orElseThrow(() -> withoutUnit(file, name));
    }
    double[] numbers = QUANTITY.matcher(text).results().mapToDouble(found -> number(found.group(1))).toArray();
    return OriginalValue.of(numbers, text.startsWith("["), unit);
  }

  private static double number(String text) {
    return Double.parseDouble(text.replace('f', 'e'));
  }

  private static DataFileException withoutUnit(Path file, String name) {
    return new DataFileException(
        file, name, "has a unit that cannot be converted after the export; import the directory that TrainSpikingNet.jl wrote");
  }
}
