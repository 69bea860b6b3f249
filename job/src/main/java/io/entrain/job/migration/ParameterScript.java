package io.entrain.job.migration;

import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates the plain assignments of {@code param.jl}: numbers, symbols, and arithmetic of other translated parameters. The file is a
 * program of Julia, so every other statement is reported. One that changes a parameter needs a replacement from the user.
 */
final class ParameterScript {
  static final String FILE = "param.jl";

  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_STATEMENT = 300;
  private static final int MAX_DEPTH = 10;
  private static final String USUAL_END = "train_time = stim_off + train_duration";
  private static final String NUMBER = "\\d[\\d_]*(?:\\.\\d*)?(?:[eE][-+]?\\d+)?";
  private static final Pattern LITERAL = Pattern.compile("(-?" + NUMBER + ")(?:(ms|s|[μµ]s|Hz)|V|A)?");
  private static final Pattern TOKEN =
      Pattern.compile("\\G\\s*(?:" + NUMBER + "(?!\\w)|(?:sqrt|round|floor|ceil)\\(|[-+*/()]|([A-Za-z]\\w*))");
  private static final Pattern ASSIGNMENT = Pattern.compile("((?:\\w+\\s*=(?![=>])\\s*)+)(.*)");
  private static final Pattern NESTING =
      Pattern.compile("\"[^\"]*\"|[(\\[{}\\])]|(?<![:.\\w])(?:begin|quote|if|for|while|let|function|try|do|struct|end)\\b");
  private static final Pattern CELL_MODEL = Pattern.compile("\"cellModel-(LIF|GLIF[1-5])(?:-units)?\\.jl\"");
  private static final Pattern BRACKETS = Pattern.compile("\"[^\"]*\"|[(\\[{][^(\\[{}\\])]*[}\\])]");
  private static final Pattern CHANGED_NAME = Pattern.compile("(?<![\\w.:])(\\w++)\\s*\\.?[-+*/]?=(?![=>])");
  private static final Map<String, String> COUNTERPARTS = Map.of("train_time", "train_duration", "cellModel_file", "cell_model");
  private static final Set<String> WITHOUT_EFFECT = Set.of("PType", "IntPrecision", "maxrate");

  /** A statement at the top level, which begins in a line. */
  private record Statement(int line, String text) {}

  private final Set<String> translated = new HashSet<>();
  private final Translation translation;

  private ParameterScript(Translation translation) {
    this.translation = translation;
  }

  /** The version that the file was written for. */
  static OriginalVersion version(Path file) {
    return OriginalVersion.of(statements(file).stream().map(each -> each.text.replaceFirst("\\W.*", "")).collect(Collectors.toSet()));
  }

  static Translation translate(Path file) {
    ParameterScript script = new ParameterScript(new Translation(file, version(file)));
    Map<String, String> unknown = new LinkedHashMap<>();
    for (Statement statement : statements(file)) {
      List<String> changed = changedParameters(statement.text);
      if (statement.text.length() <= MAX_STATEMENT && script.translate(statement.text)) {
        changed.forEach(unknown::remove);
        continue;
      }
      String shown = OriginalValue.of(statement.text).shown();
      changed.forEach(script.translated::remove);
      changed.forEach(name -> unknown.put(name, "line %d changes %s, and cannot be translated: %s".formatted(statement.line, name, shown)));
      if (changed.isEmpty()) {
        script.translation.note("%s, line %d, was not translated: %s".formatted(FILE, statement.line, shown));
      }
    }
    unknown.forEach((name, problem) -> script.translation.stop(problem, name + " = VALUE"));
    return script.translation;
  }

  /** The parameters to which a statement assigns, also in a block. Names between brackets are those of arguments or fields. */
  private static List<String> changedParameters(String statement) {
    if (statement.matches("(function|let|struct)\\b.*") || statement.equals(USUAL_END)) {
      return List.of();
    }
    String outside = statement;
    for (int depth = 0; depth < MAX_DEPTH; depth++) {
      outside = BRACKETS.matcher(outside).replaceAll("");
    }
    return CHANGED_NAME.matcher(outside).results().map(found -> COUNTERPARTS.getOrDefault(found.group(1), found.group(1)))
        .filter(name -> ParameterCatalog.get(name) != null && !WITHOUT_EFFECT.contains(name)).toList();
  }

  private static List<Statement> statements(Path file) {
    List<String> lines = withoutComments(read(file)).lines().toList();
    List<Statement> statements = new ArrayList<>();
    int brackets = 0;
    int blocks = 0;
    for (int first = 0, last = 0; last < lines.size(); last++) {
      for (MatchResult token : NESTING.matcher(lines.get(last)).results().toList()) {
        switch (token.group()) {
          case "(", "[", "{" -> brackets++;
          case ")", "]", "}" -> brackets--;
          case "end" -> blocks -= brackets == 0 ? 1 : 0;
          default -> blocks += brackets == 0 && !token.group().startsWith("\"") ? 1 : 0;
        }
      }
      if (last == lines.size() - 1 || (brackets <= 0 && blocks <= 0 && !lines.get(last).matches(".*[-+*/,=]\\s*"))) {
        String text = String.join(" ", lines.subList(first, last + 1)).replaceAll("\\s+", " ").strip().replaceFirst(";$", "");
        if (!text.isEmpty()) {
          statements.add(new Statement(first + 1, text));
        }
        first = last + 1;
      }
    }
    return statements;
  }

  private static String read(Path file) {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new DataFileException(file, "has " + Files.size(file) + " bytes", "must have at most " + MAX_BYTES);
      }
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\uFEFF", "");
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** Keeps the numbers of the lines. */
  private static String withoutComments(String text) {
    return Pattern.compile("(\"[^\"\n]*\")|#=(?s:.*?)(?:=#|\\z)|#.*").matcher(text)
        .replaceAll(found -> found.group(1) != null ? "$1" : found.group().replaceAll("[^\r\n]", ""));
  }

  /** Returns whether the statement was understood. */
  private boolean translate(String statement) {
    Matcher assignment = ASSIGNMENT.matcher(statement);
    if (!assignment.matches()) {
      return false;
    }
    List<String> names = Pattern.compile("\\w+").matcher(assignment.group(1)).results().map(MatchResult::group).toList();
    String source = assignment.group(2);
    Matcher model = CELL_MODEL.matcher(source);
    if (names.equals(List.of("cellModel_file")) && model.matches()) {
      translation.set("cell_model", model.group(1).toLowerCase(Locale.ROOT));
      return true;
    }
    if (WITHOUT_EFFECT.containsAll(names) || statement.equals("seed = nothing") || statement.equals(USUAL_END)) {
      return true;
    }
    Optional<String> value = value(source);
    // Parameters are evaluated together here, so none can be computed from its own earlier value.
    if (value.isEmpty() || !names.stream().allMatch(name -> ParameterCatalog.get(name) != null && !name.equals("train_time"))
        || names.stream().anyMatch(name -> translated.contains(name) && value.get().startsWith("\""))) {
      return false;
    }
    names.forEach(name -> translation.set(name, value.get()));
    translated.addAll(names);
    return true;
  }

  private Optional<String> value(String source) {
    Matcher literal = LITERAL.matcher(source);
    if (literal.matches()) {
      String unit = literal.group(2) == null ? "" : " " + literal.group(2).replaceFirst("[μµ]", "u");
      return Optional.of(OriginalValue.of(Double.parseDouble(literal.group(1).replace("_", ""))).written() + unit);
    }
    if (source.matches(":\\w+|true|false|(Float|Int)\\d\\d")) {
      return Optional.of(source.replace(":", "").toLowerCase(Locale.ROOT));
    }
    String expression = source.replaceAll("\\(Int, ?", "(");
    List<MatchResult> tokens = TOKEN.matcher(expression).results().toList();
    boolean known = !tokens.isEmpty() && tokens.getLast().end() == expression.length()
        && tokens.stream().allMatch(token -> token.group(1) == null || translated.contains(token.group(1)))
        && !expression.matches(".*(\\d\\(|\\)[\\w(]|//).*");
    return known ? Optional.of('"' + expression + '"') : Optional.empty();
  }
}
