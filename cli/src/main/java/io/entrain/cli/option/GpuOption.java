package io.entrain.cli.option;

import io.entrain.request.OptionConverters;
import io.entrain.request.Section;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The option to simulate on GPUs. */
public final class GpuOption {
  /** What {@code --gpu} without a number means: as many GPUs as the network needs, or processors. */
  private static final String AS_NEEDED = "as needed";

  @Section("Hardware")
  @Option(
      names = "--gpu",
      paramLabel = "N",
      arity = "0..1",
      fallbackValue = AS_NEEDED,
      preprocessor = OnlyAttached.class,
      converter = Count.class,
      description = {
        "Use NVIDIA GPUs: as few as the memory of the network needs. If that is not possible, or estimated to be slower, use processors "
            + "and say why. With N: use exactly N GPUs, or fail. Experimental: results equal those of CPUs in an interpreter, but no "
            + "real GPU was tested."
      })
  private @Nullable Integer count;

  /** Reads a number of GPUs; 0 stands for {@link #AS_NEEDED}. */
  static final class Count implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      return text.equals(AS_NEEDED) ? Integer.valueOf(0) : new OptionConverters.Positive().convert(text);
    }
  }

  /** Takes the next argument as N only if it follows after {@code =}. Otherwise it is the data directory. */
  static final class OnlyAttached implements IParameterPreprocessor {
    @Override
    public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (" ".equals(info.get("separator"))) {
        arguments.push(AS_NEEDED);
      }
      return false;
    }
  }

  /** Number of GPUs; 0: as many as the network needs, or processors; null: the option was not given. */
  @Nullable
  public Integer count() {
    return count;
  }
}
