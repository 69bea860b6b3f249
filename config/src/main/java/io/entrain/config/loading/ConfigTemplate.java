package io.entrain.config.loading;

import io.entrain.files.TextFile;
import java.util.Locale;
import java.util.Map;

/** Commented parameter files for new data directories, to be saved as {@link ConfigLoader#FILE_NAME}. */
public enum ConfigTemplate {
  /** Sets nothing. Lists the most common parameters in comments. */
  DEFAULTS,
  /** A small network that learns sinusoids in a few seconds. */
  QUICKSTART,
  /** A network that learns a recording; see {@link #text(Map)}. */
  RECORDING,
  /** Feed-forward neurons that respond to events, to be added to {@link #RECORDING}. */
  EVENTS,
  /** Longer time steps, to be added to {@link #RECORDING}. */
  STEPS,
  /** A longer synaptic delay, to be added to {@link #RECORDING}. */
  DELAY,
  /** A shorter time before the targets, to be added to {@link #EVENTS}. */
  SETTLING,
  /** A network with hidden neurons that generates a recording after pulses, in place of {@link #RECORDING} and {@link #EVENTS}. */
  PULSES,
  /** Least squares with teacher forcing, a part of {@link #PULSES}. */
  GUIDED,
  /** Input neurons that follow the signals of each trial, to be added to {@link #EVENTS} or {@link #PULSES}. */
  SIGNALS,
  /** A balanced network in which a recording is embedded. */
  BALANCED,
  /** A network that learns a task. */
  TASK;

  /** Column in which comments begin. */
  private static final int COMMENTS = 33;

  /** Content of the file. */
  public String text() {
    String name = "/io/entrain/config/template-%s.conf".formatted(name().toLowerCase(Locale.ROOT));
    return TextFile.resource(ConfigTemplate.class, name);
  }

  /** Content of the file with values for its placeholders, such as {@code {neurons}}. */
  public String text(Map<String, String> values) {
    StringBuilder text = new StringBuilder();
    for (String line : text().lines().toList()) {
      String filled = line;
      for (Map.Entry<String, String> value : values.entrySet()) {
        filled = filled.replace("{" + value.getKey() + "}", value.getValue());
      }
      int comment = filled.equals(line) ? -1 : filled.indexOf(" # ");
      text.append(comment < 0 ? filled : aligned(filled, comment)).append('\n');
    }
    return text.toString();
  }

  private static String aligned(String line, int comment) {
    String setting = line.substring(0, comment).stripTrailing();
    return setting + " ".repeat(Math.max(1, COMMENTS - setting.length())) + line.substring(comment + 1);
  }
}
