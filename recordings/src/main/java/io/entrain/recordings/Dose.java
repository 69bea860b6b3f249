package io.entrain.recordings;

import io.entrain.config.expression.ValueText;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What the user has stated about the light, or the current, of a stimulation.
 *
 * @param intensity in a unit that all stimulations share, and that is proportional to the current in the stimulated neurons
 */
public record Dose(Optional<Direction> direction, OptionalDouble intensity) {
  public static final Dose UNKNOWN = new Dose(Optional.empty(), OptionalDouble.empty());

  /** What a stimulation does to its neurons directly. Feedback from other neurons can move their rates the other way. */
  public enum Direction {
    EXCITE(1), INHIBIT(-1);

    private final int sign;

    Direction(int sign) {
      this.sign = sign;
    }

    /** The direction of a current; empty for 0. */
    public static Optional<Direction> of(double current) {
      return current > 0 ? Optional.of(EXCITE) : current < 0 ? Optional.of(INHIBIT) : Optional.empty();
    }

    /** The sign of the current. */
    public int sign() {
      return sign;
    }

    /** The word in tables. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The sign of the current; 0 if it is not known. */
  public int sign() {
    return direction.map(Direction::sign).orElse(0);
  }

  /** What is known, as the end of an enumeration, such as {@code , direction excite, intensity 0.5}. */
  public String suffix() {
    return direction.map(known -> ", direction " + known.text()).orElse("")
        + (intensity.isPresent() ? ", intensity " + ValueText.plain(intensity.getAsDouble()) : "");
  }
}
