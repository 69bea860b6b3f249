package io.entrain.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.cluster.node.ApiServerFactory;
import io.entrain.files.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Lists what scripts, Python programs and clients can use: one line for each class, function, option, request or field. */
final class PublicInterfaces {
  private static final Path PYTHON = Path.of("../python/entrain_client");
  private static final Pattern PYTHON_REEXPORT = Pattern.compile("(?m)^from \\.(\\w+) import (.*?) +# noqa: F401");
  private static final Pattern INNERMOST_BRACKETS = Pattern.compile("\\[[^\\[\\]]*]");
  private static final Pattern PYTHON_CLASS = Pattern.compile("class (\\w+).*");
  private static final Pattern PYTHON_FUNCTION = Pattern.compile("(    )?def (__init__|[a-z]\\w*)\\((.*)");
  private static final Pattern PYTHON_ATTRIBUTES = Pattern.compile(" {8,}(self\\.[a-z][^=(:]*)(:[^=]*)?=.*");

  private PublicInterfaces() {}

  /** All commands with their options and parameters. */
  static SortedSet<String> commandLine() {
    SortedSet<String> lines = new TreeSet<>();
    for (Map.Entry<String, CommandLine> command : EntrainCommand.line(Map.of()).getSubcommands().entrySet()) {
      CommandSpec spec = command.getValue().getCommandSpec();
      lines.add(command.getKey());
      spec.optionsMap().keySet().forEach(option -> lines.add(command.getKey() + " " + option));
      spec.positionalParameters().forEach(parameter -> lines.add(command.getKey() + " " + parameter.paramLabel()));
    }
    return lines;
  }

  /**
   * Classes of the modules of the Python client that users import, their functions and attributes, and each parameter, with its position if
   * it can be given without name.
   */
  static SortedSet<String> python() throws IOException {
    String imports = Files.readString(PYTHON.resolve("__init__.py"));
    SortedSet<String> lines = new TreeSet<>();
    for (String file : Directories.names(PYTHON)) {
      if (file.endsWith(".py") && imports.contains("from ." + file.replace(".py", " "))) {
        String module = file.substring(0, file.length() - ".py".length());
        lines.addAll(definitions(module, module));
        for (MatchResult moved : PYTHON_REEXPORT.matcher(Files.readString(PYTHON.resolve(file))).results().toList()) {
          List<String> names = List.of(moved.group(2).split(", "));
          lines.addAll(definitions(moved.group(1), module).stream().filter(line -> names.contains(line.split("[. ]")[1])).toList());
        }
      }
    }
    return lines;
  }

  /** The classes, functions, parameters and attributes that a module defines, as members of the module {@code name}. */
  private static SortedSet<String> definitions(String module, String name) throws IOException {
    SortedSet<String> lines = new TreeSet<>();
    String text = Files.readString(PYTHON.resolve(module + ".py"))
        .replaceAll(" +# noqa.*", "")
        .replaceAll("\\(\n +", "(")
        .replaceAll(",\n +", ", ");
    String owner = name;
    for (String line : text.lines().toList()) {
      Matcher type = PYTHON_CLASS.matcher(line);
      Matcher function = PYTHON_FUNCTION.matcher(line);
      Matcher attributes = PYTHON_ATTRIBUTES.matcher(line);
      if (type.matches()) {
        owner = name + "." + type.group(1);
        lines.add(owner);
      } else if (function.matches()) {
        addPython((function.group(1) == null ? name : owner) + "." + function.group(2), function.group(3), lines);
      } else if (attributes.matches()) {
        for (String attribute : attributes.group(1).split(", *")) {
          lines.add(owner + attribute.strip().substring("self".length()));
        }
      }
    }
    return lines;
  }

  private static void addPython(String function, String rest, SortedSet<String> lines) {
    lines.add(function);
    String parameters = rest.replaceAll("\\)( ->.*)?:.*$", "").replaceAll("\"[^\"]*\"|\\([^)]*\\)", "");
    while (INNERMOST_BRACKETS.matcher(parameters).find()) {
      parameters = INNERMOST_BRACKETS.matcher(parameters).replaceAll("");
    }
    int position = 0;
    for (String parameter : parameters.split(", *")) {
      String name = parameter.replaceAll("[:=].*", "").strip();
      if (name.equals("*")) {
        position = Integer.MIN_VALUE;
      } else if (!name.isEmpty() && !name.equals("self")) {
        position++;
        lines.add(function + " " + (position < 0 || name.startsWith("*") ? "" : position + " ") + name);
      }
    }
  }

  private static JsonNode description() throws IOException {
    try (InputStream file = ApiServerFactory.class.getResourceAsStream("/io/entrain/cluster/control/openapi.json")) {
      return new ObjectMapper().readTree(file);
    }
  }

  /** The types that each field of the control API can have. */
  static OutputFormats httpTypes() throws IOException {
    JsonNode schemas = description().path("components").path("schemas");
    OutputFormats formats = new OutputFormats();
    schemas.properties().forEach(
        schema -> schema.getValue().path("properties").properties().forEach(
            field -> addTypes(schema.getKey() + "." + field.getKey(), field.getValue(), schemas, formats)));
    return formats;
  }

  private static void addTypes(String field, JsonNode value, JsonNode schemas, OutputFormats formats) {
    if (value.has("$ref")) {
      addTypes(field, schemas.path(value.path("$ref").asText().replaceFirst(".*/", "")), schemas, formats);
    }
    value.path("anyOf").forEach(choice -> addTypes(field, choice, schemas, formats));
    JsonNode type = value.path("type");
    type.forEach(one -> formats.add(field, one.asText()));
    if (type.isTextual()) {
      formats.add(field, type.asText());
    }
  }

  /** The requests that {@code openapi.json} describes, and the fields and values of their JSON. */
  static SortedSet<String> http() throws IOException {
    JsonNode description = description();
    SortedSet<String> lines = new TreeSet<>();
    description.path("paths").properties().forEach(
        path -> path.getValue().properties().forEach(
            method -> {
              String request = method.getKey() + " " + path.getKey();
              lines.add(request);
              method.getValue().path("parameters").findValuesAsText("name").forEach(parameter -> lines.add(request + " " + parameter));
              method.getValue().path("responses").fieldNames().forEachRemaining(status -> lines.add(request + " -> " + status));
            }));
    description.path("components").path("schemas").properties().forEach(
        schema -> schema.getValue().path("properties").properties().forEach(
            field -> {
              String name = schema.getKey() + "." + field.getKey();
              lines.add(name);
              field.getValue().findValues("enum").forEach(values -> values.forEach(value -> lines.add(name + " = " + value.asText())));
            }));
    return lines;
  }
}
