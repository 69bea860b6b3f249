package io.entrain.config.catalog;

import io.entrain.config.expression.ValueException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Type and allowed values of a parameter.
 *
 * @param choices allowed values of a choice; empty for other kinds
 * @param refused values that users of other programs may expect, and why they are not supported
 */
public record ParameterSpec(String key, ParameterKind kind, Limit limit, List<String> choices, Map<String, String> refused) {
  private static final Pattern CLASS_IN_PACKAGE = Pattern.compile("[\\p{L}_$][\\p{L}\\d_$]*(\\.[\\p{L}_$][\\p{L}\\d_$]*)+");

  /**
   * Checks a value of a choice.
   *
   * @throws ValueException if it is not one of the choices, nor a plugin where that is allowed
   */
  public void requireChoice(String text) throws ValueException {
    boolean plugins = kind == ParameterKind.CHOICE_OR_PLUGIN;
    if (!choices.contains(text) && !(plugins && namesPlugin(text))) {
      String rule = choices.size() == 1 ? "must be " + choices.getFirst() : "must be one of " + String.join(", ", choices);
      rule += plugins ? ", or a class name with its package, or the path of a .java file" : "";
      rule += key.equals("cell_model") ? ", or a block with equations" : "";
      String reason = refused.get(text);
      throw new ValueException(reason == null ? rule : reason + "; " + rule);
    }
  }

  /** Whether a value is the path of a {@code .java} file, or the name of a class in a package. */
  public static boolean namesPlugin(String text) {
    return text.endsWith(".java") || CLASS_IN_PACKAGE.matcher(text).matches();
  }
}
