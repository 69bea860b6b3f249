package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.config.ConfigException;
import io.entrain.config.Parameter;
import io.entrain.config.catalog.SimilarNames;
import io.entrain.config.expression.ValueText;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.files.Json;
import io.entrain.training.experiment.ExperimentDirectory;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows parameters. */
@Command(
    name = "param",
    description = "Show the evaluated parameters of an experiment and their origin.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain param my-data",
      "  entrain param my-data dt                 only the value",
      "  entrain param my-data stimulus           all that begin with stimulus",
      "  entrain param my-data --output json      value, unit and origin of each, as JSON",
      "  entrain param my-data --set \"K = 100\"    what they would be with another value"
    })
public final class ParamCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Settings settings;
  @Mixin
  private SharedOptions.Output output;

  @Parameters(index = "0", paramLabel = "DIR", description = "Data directory.")
  private Path directory;

  @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "Show only this parameter, or all that begin with KEY.")
  private @Nullable String key;

  @Override
  public Integer call() {
    PrintWriter out = out();
    LoadedConfig loaded = ConfigLoader.inspect(directory, settings.given());
    List<Parameter> parameters = chosen(loaded.parameters());
    if (output.json()) {
      out.println(json(parameters));
      return ExitCode.OK;
    }
    printText(parameters, out);
    if (key == null) {
      ExperimentDirectory.local(directory, loaded).files().notes().forEach(text -> out.println("# " + text));
      loaded.notes().forEach(text -> out.println("# " + text));
    }
    return ExitCode.OK;
  }

  /** All parameters, or those that {@code key} selects. */
  private List<Parameter> chosen(List<Parameter> all) {
    if (key == null) {
      return all;
    }
    List<Parameter> one = all.stream().filter(parameter -> parameter.key().equals(key)).toList();
    List<Parameter> group = all.stream().filter(parameter -> parameter.key().startsWith(key)).toList();
    if (one.isEmpty() && group.isEmpty()) {
      String hint = SimilarNames.hint(key, all.stream().map(Parameter::key).toList());
      throw new ConfigException(key + ": there is no such parameter" + (hint.isEmpty() ? "; leave out KEY to see all parameters" : hint));
    }
    return one.isEmpty() ? group : one;
  }

  private void printText(List<Parameter> parameters, PrintWriter out) {
    if (parameters.getFirst().key().equals(key)) {
      out.println(text(parameters.getFirst()));
      return;
    }
    int keys = parameters.stream().mapToInt(parameter -> parameter.key().length()).max().orElse(1);
    int values = parameters.stream().mapToInt(parameter -> Math.max(1, text(parameter).length())).max().orElse(1);
    String format = "%-" + keys + "s = %-" + Math.min(values, 60) + "s  # %s%n";
    for (Parameter parameter : parameters) {
      out.printf(Locale.ROOT, format, parameter.key(), text(parameter), parameter.origin());
    }
  }

  private static String text(Parameter parameter) {
    return ValueText.withUnit(parameter.value(), parameter.unit());
  }

  /** An object with {@code value}, {@code unit} and {@code origin} for each key. Numbers are JSON numbers. */
  private static String json(List<Parameter> parameters) {
    Map<String, Map<String, Object>> objects = new LinkedHashMap<>();
    for (Parameter parameter : parameters) {
      objects.put(
          parameter.key(),
          Map.of("value", number(parameter.value()), "unit", parameter.unit(), "origin", parameter.origin()));
    }
    return Json.of(objects).toString();
  }

  private static Object number(String text) {
    if (text.matches("-?\\d{1,18}")) {
      return Long.valueOf(text);
    }
    return text.matches("-?\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?") ? (Object) Double.valueOf(text) : text;
  }
}
