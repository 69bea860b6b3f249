package io.entrain.cluster.run;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** Id of a run. Safe in file names and URLs. */
public record RunId(@JsonValue String value) {
  private static final Pattern FORM = Pattern.compile("[a-z0-9][a-z0-9-]{0,63}");
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

  /**
   * @throws ConfigException if the id has another form
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public RunId {
    if (!FORM.matcher(value).matches()) {
      throw new ConfigException(
          "run id = " + SafeText.quoted(value) + ": must have 1 to 64 characters from a-z, 0-9 and -, and must not begin with -");
    }
  }

  /** Creates a new id from the time and a random number, such as {@code 20261124-101530-3fa9c2d1}. */
  public static RunId create(Instant now, RandomGenerator random) {
    return new RunId(TIME.format(now) + "-" + HexFormat.of().toHexDigits(random.nextInt()));
  }

  @Override
  public String toString() {
    return value;
  }
}
