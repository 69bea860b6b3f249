package io.entrain.job;

import io.entrain.engine.parallel.Lazy;
import io.entrain.request.Request;
import io.entrain.request.RequestOption;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The names of options in messages. Jobs write them between backticks, and each interface can then spell them in its own way. */
public final class OptionNames {
  private static final Pattern QUOTED = Pattern.compile("`([a-z_]+)`");
  private static final Pattern FLAG = Pattern.compile("(?<![\\w-])--([a-z-]+)(?![\\w-])");

  /** Few commands print a message that names an option, so only these read the annotations of all requests. */
  private static final Lazy<Set<String>> ALL = new Lazy<>(OptionNames::collect);

  private OptionNames() {}

  /** Other words between backticks are users' text. */
  public static Set<String> all() {
    return ALL.get();
  }

  private static Set<String> collect() {
    Set<String> names = new HashSet<>(Set.of("gpu"));
    for (Request request : Request.all(Request.class)) {
      for (RequestOption option : RequestOption.of(request.getClass())) {
        Option declared = option.declaration();
        if (declared != null && option.name().length() > 1) {
          names.addAll(declared.negatable() ? Set.of(option.name(), "no_" + option.name()) : Set.of(option.name()));
        }
      }
    }
    return Set.copyOf(names);
  }

  /** Replaces each name in a message by its spelling. */
  public static String spell(String message, UnaryOperator<String> spelling) {
    return QUOTED.matcher(message).replaceAll(word -> all().contains(word.group(1)) ? spelling.apply(word.group(1)) : word.group());
  }

  /** Readers of files name options as the command line does. This changes such names to those of jobs. */
  public static String neutral(String message) {
    return FLAG.matcher(message).replaceAll(flag -> {
      String name = flag.group(1).replace('-', '_');
      return all().contains(name) ? "`" + name + "`" : flag.group();
    });
  }
}
