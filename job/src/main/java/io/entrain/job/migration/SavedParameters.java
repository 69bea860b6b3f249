package io.entrain.job.migration;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.JuliaValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Reads {@code param.jld2}, in which TrainSpikingNet.jl saves its evaluated parameters. */
final class SavedParameters {
  static final String FILE = "param.jld2";

  /** Largest number of nodes of a syntax tree that are read. */
  private static final int MAX_NODES = 200;
  /** States of random number generators, which are large and not needed. */
  private static final Set<String> SKIPPED = Set.of("rng", "rng_func", "PType");

  private final Map<String, OriginalValue> values = new TreeMap<>();
  private int nodes;

  private SavedParameters() {}

  /** All parameters by name. Arguments of plugins have names such as {@code cellModel_args.vre}. */
  static Map<String, OriginalValue> read(Path path) {
    SavedParameters saved = new SavedParameters();
    try (Hdf5File file = Hdf5File.open(path)) {
      JuliaValue parameters = JuliaValue.of(file, "param");
      if (!parameters.fields().contains("Ncells")) {
        throw parameters.refuse("must have the parameters of TrainSpikingNet.jl, such as Ncells");
      }
      saved.addFields("", parameters);
    }
    return saved.values;
  }

  private void addFields(String prefix, JuliaValue struct) {
    for (String name : struct.fields()) {
      if (prefix.isEmpty() && name.endsWith("_args")) {
        addFields(name + ".", struct.field(name));
      } else if (prefix.isEmpty() && !SKIPPED.contains(name)) {
        values.put(name, value(struct.field(name)));
      } else if (!SKIPPED.contains(name)) {
        values.put(prefix + name, argument(prefix, struct, name));
      }
    }
  }

  /** The user's own generators can have any object as an argument. Their results are imported, so it need not be readable. */
  private OriginalValue argument(String prefix, JuliaValue arguments, String name) {
    try {
      return value(arguments.field(name));
    } catch (DataFileException e) {
      if (prefix.equals(CellTranslation.ARGUMENTS)) {
        throw e;
      }
      return OriginalValue.of("(unreadable)");
    }
  }

  private OriginalValue value(JuliaValue value) {
    boolean list = value.shape().length > 0;
    if (value.isNumeric() && (list || !value.isBoolean())) {
      return OriginalValue.of(list ? value.numbers().doubles() : new double[] {value.number()}, list, value.unit());
    }
    if (value.fields().equals(List.of("num", "den"))) {
      return OriginalValue.of(value.field("num").number() / value.field("den").number());
    }
    nodes = 0;
    return OriginalValue.of(text(value));
  }

  /** A value as Julia would print it, but with each call of an operator in parentheses. */
  private String text(JuliaValue value) {
    if (++nodes > MAX_NODES || value.shape().length > 0) {
      return "...";
    } else if (value.isText()) {
      return value.text();
    } else if (value.isNumeric()) {
      return value.isBoolean() ? String.valueOf(value.number() != 0) : OriginalValue.of(value.number()).written();
    } else if (value.fields().equals(List.of("head", "args"))) {
      return expression(value.field("head").text(), value.field("args"));
    }
    return value.typeName().map(name -> name.substring(name.lastIndexOf('.') + 1)).orElse("(an object)");
  }

  private String expression(String head, JuliaValue arguments) {
    List<String> parts = IntStream.range(0, Math.min(arguments.length(), MAX_NODES))
        .mapToObj(arguments::element)
        .filter(argument -> !argument.fields().contains("line"))
        .map(this::text)
        .toList();
    if (head.equals("call") && !parts.isEmpty()) {
      List<String> operands = parts.subList(1, parts.size());
      return parts.getFirst().matches("\\W+")
          ? "(" + String.join(" " + parts.getFirst() + " ", operands) + ")"
          : parts.getFirst() + "(" + String.join(", ", operands) + ")";
    }
    return switch (head) {
      case "->" -> String.join(" -> ", parts);
      case "block" -> String.join("; ", parts);
      case "tuple" -> "(" + String.join(", ", parts) + ")";
      default -> head + "(" + String.join(", ", parts) + ")";
    };
  }
}
