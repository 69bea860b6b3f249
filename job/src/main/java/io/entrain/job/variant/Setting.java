package io.entrain.job.variant;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.entrain.config.expression.ValueText;
import io.entrain.config.parsing.ParameterFile;
import io.entrain.files.Sha256;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A parameter with one of the values that a sweep gives it.
 *
 * @param value the value for display, without quotation marks
 * @param line the setting as a line of {@code entrain.conf}
 */
public record Setting(String key, String value, String line) {
  /** The parameter that tells apart networks of the same kind. */
  public static final String SEED = "seed";

  private static final Pattern NUMBER_WITH_UNIT = Pattern.compile("([-+]?[\\d.]+(?:[eE][-+]?\\d+)?) +(\\p{L}+)");
  private static final Pattern UNSAFE = Pattern.compile("[^\\w.+-]");
  private static final int LONGEST = 40;
  private static final int HASH = 8;

  /**
   * Reads a setting.
   *
   * @param line {@code KEY = VALUE}, as in {@code entrain.conf}
   * @param source where it comes from, for messages
   * @throws io.entrain.config.ConfigException if it cannot be read
   */
  static Setting parse(String line, String source) {
    Config config = ParameterFile.parse(line, source, Path.of("").toAbsolutePath());
    String key = line.substring(0, line.indexOf('=')).strip();
    return new Setting(key, ValueText.of(config.getValue(key)), line);
  }

  static Setting seed(long number) {
    return new Setting(SEED, String.valueOf(number), SEED + " = " + number);
  }

  /**
   * The setting as part of the name of a folder, such as {@code stim_off=1s}. Characters that shells or file systems treat specially become
   * {@code _}; a hash of the value then tells apart what would look the same.
   */
  String name() {
    String compact = NUMBER_WITH_UNIT.matcher(value).replaceAll("$1$2");
    String safe = UNSAFE.matcher(compact).replaceAll("_");
    String cut = safe.substring(0, Math.min(safe.length(), LONGEST));
    String name = String.join(".", ConfigUtil.splitPath(key)) + "=" + cut;
    return cut.equals(compact) ? name : name + "~" + Sha256.fingerprint(value).substring(0, HASH);
  }

  @Override
  public String toString() {
    return key + " = " + value;
  }
}
