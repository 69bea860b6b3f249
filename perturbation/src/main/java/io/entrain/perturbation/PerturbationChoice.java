package io.entrain.perturbation;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Dimension;
import io.entrain.config.expression.Expression;
import io.entrain.config.expression.Term;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import io.entrain.recordings.RecordedTrials;
import io.entrain.training.experiment.ChoosableNeurons;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a user changes in the trials of a test. {@link ChoosableNeurons} has the columns of conditions.
 *
 * @param name name of the files with the results; empty: it follows from the rest
 * @param fromMs when the change begins, ms after the end of the stimulus; null: with the trial
 * @param toMs when it ends; null: with the trial
 */
public record PerturbationChoice(String name, Change change, @Nullable Double fromMs, @Nullable Double toMs) {
  private static final int LONGEST_NAME = 80;

  private static final Pattern TEXT = Pattern.compile("(\\w+) (.*?)(?: from (-?[\\d.E-]+) ms)?(?: to (-?[\\d.E-]+) ms)?", Pattern.DOTALL);

  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{Nd}_]+");

  /** A hyphen that does not stand between two letters or digits. */
  private static final Pattern MINUS = Pattern.compile("(?<![\\p{L}\\p{Nd}])-|-(?![\\p{L}\\p{Nd}])");

  /** Mean times of an event in several tasks or sessions that differ by less are the same time. */
  public static final double SAME_MS = 20;

  public PerturbationChoice {
    if (!name.matches("[\\p{L}\\p{Nd}_-][\\p{L}\\p{Nd}._-]*|")) {
      throw new ConfigException("name " + name + ": is used for files, so it may have only letters, digits, '-', '_' and '.'");
    }
    if (change instanceof Change.Cut && (fromMs != null || toMs != null)) {
      throw new ConfigException("--from, --to: cannot be combined with --cut; synapses are off for the whole trial");
    }
    if (change instanceof InputChange && (fromMs != null || toMs != null)) {
      throw new ConfigException("--from, --to: cannot be combined with " + change.option() + ", which says itself when inputs change");
    }
    if (fromMs != null && toMs != null && !(fromMs < toMs)) {
      throw new ConfigException("--to " + ValueText.plain(toMs) + " ms: must be later than --from " + ValueText.plain(fromMs) + " ms");
    }
  }

  /** What is changed. */
  public sealed interface Change permits Change.Silence, Change.Drive, Change.Cut, InputChange {
    /** Names of the options of the command line, without dashes, and of the columns of {@link PerturbationFile}. */
    List<String> KINDS = List.of("silence", "drive", "cut", "shift", "strength", "mix");

    /** Reads the value of such an option. */
    static Change parse(String kind, String text) {
      return switch (kind) {
        case "silence" -> new Silence(text);
        case "drive" -> Drive.parse(text);
        case "cut" -> new Cut(text);
        case "shift" -> InputChange.Shift.parse(text);
        case "strength" -> InputChange.Strength.parse(text);
        case "mix" -> InputChange.Mix.parse(text);
        default -> throw new IllegalArgumentException(kind);
      };
    }

    /** Inverse of {@link #text}. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Change of(String text) {
      int space = text.indexOf(' ');
      return parse(text.substring(0, Math.max(0, space)), text.substring(space + 1));
    }

    /** The option of the command line. */
    String option();

    /** The neurons or synapses as a condition, or the events or tasks. */
    String condition();

    /** Such as {@code drive area == "ALM": 0.2}. */
    @JsonValue
    default String text() {
      return option().substring(2) + " " + condition() + (this instanceof Drive drive ? ": " + drive.amount() : "");
    }

    /** Whether it is a drive whose current changes during the perturbation. */
    default boolean variesInTime() {
      return this instanceof Drive(String _, double _, DrivePattern pattern) && pattern != null && pattern.variesInTime();
    }

    /**
     * Neurons that fire no spikes.
     *
     * @param condition condition on the neurons, or a percentage of them
     */
    record Silence(String condition) implements Change {
      @Override
      public String option() {
        return "--silence";
      }
    }

    /**
     * Neurons that receive a current in addition.
     *
     * @param condition condition on the neurons, or a percentage of them
     * @param current the current, in units of the threshold
     * @param pattern multiplies it; null: all of the neurons get the same constant current
     */
    record Drive(String condition, double current, @Nullable DrivePattern pattern) implements Change {
      public Drive {
        if (!Double.isFinite(current)) {
          throw new ConfigException("--drive " + condition + ": " + current + ": the current must be a finite number");
        }
      }

      public Drive(String condition, double current) {
        this(condition, current, null);
      }

      /** Reads {@code CONDITION: CURRENT}, which the checksum of a pattern may follow. */
      public static Drive parse(String text) {
        InputChange.Pair pair = InputChange.Pair.of("--drive", text, "neurons and a current, such as \"area == 'ALM': 0.2\"");
        String[] amount = pair.value().split(DrivePattern.TIMES, 2);
        if (!ValueText.isNumber(amount[0])) {
          throw pair.wrong();
        }
        return new Drive(pair.name(), Double.parseDouble(amount[0]), amount.length == 1 ? null : new DrivePattern(amount[1], null));
      }

      /** The same drive with a pattern. */
      public Drive times(DrivePattern given) {
        if (pattern != null && !pattern.checksum().equals(given.checksum())) {
          throw new ConfigException("`drive_pattern`: has the checksum " + given.checksum() + ", but `drive` names " + pattern.checksum());
        }
        return new Drive(condition, current, given);
      }

      private String amount() {
        return ValueText.plain(current) + (pattern == null ? "" : DrivePattern.TIMES + pattern.checksum());
      }

      @Override
      public String option() {
        return "--drive";
      }
    }

    /**
     * Synapses without effect.
     *
     * @param condition condition on the two neurons of a synapse
     */
    record Cut(String condition) implements Change {
      @Override
      public String option() {
        return "--cut";
      }
    }
  }

  /**
   * Reads the times as {@link #timeMs} does. Without a name, the files are named after the times as they are given here if one of them
   * counts from an event.
   *
   * @param from when the change begins; null: with the trial, or for a drive that varies in time, with the targets
   * @param prefix what stands before {@code from} and {@code to} in messages
   */
  public static PerturbationChoice of(
      String name, Change change, @Nullable String from, @Nullable String to, String prefix, Optional<RecordedTrials> trials) {
    Double usualFromMs = change.variesInTime() ? Double.valueOf(0) : null;
    Double fromMs = from == null ? usualFromMs : (Double) timeMs(prefix + "from", from, trials);
    Double toMs = to == null ? null : (Double) timeMs(prefix + "to", to, trials);
    String times = (from == null ? "" : " from " + from) + (to == null ? "" : " to " + to);
    boolean afterEvent =
        trials.isPresent() && Stream.of(from, to).filter(Objects::nonNull).anyMatch(time -> namesEvent(time, trials.get()));
    String signs = times.replace("+", " plus ").replace("-", " minus ").replace("*", " times ").replace("/", " over ");
    return new PerturbationChoice(name.isEmpty() && afterEvent ? fileName(change.text() + signs) : name, change, fromMs, toMs);
  }

  static boolean namesEvent(String time, RecordedTrials trials) {
    return BETWEEN_WORDS.splitAsStream(time).anyMatch(trials.names()::contains);
  }

  /** As the other method, for times that are options of a command. */
  public static PerturbationChoice of(
      String name, Change change, @Nullable String from, @Nullable String to, Optional<RecordedTrials> trials) {
    return of(name, change, from, to, "--", trials);
  }

  /**
   * Reads a time after the end of the stimulus, or after an event of the recorded trials, such as {@code cue+200ms}.
   *
   * @param trials the trials that the network has learned; empty if nothing is known of them
   * @return the time, ms after the end of the stimulus
   * @throws ConfigException if it is no time, or if the event has not the same time in all tasks
   */
  static double timeMs(String option, String text, Optional<RecordedTrials> trials) {
    try {
      Term time = Expression.evaluate(text, name -> event(option, name, trials));
      if ((time.dimension().equals(Dimension.TIME) || time.dimension().equals(Dimension.NUMBER)) && Double.isFinite(time.value())) {
        return time.value();
      }
    } catch (ValueException _) {
      // the message below says more
    }
    String events =
        trials.map(
            known -> ", or after one of the events " + String.join(", ", known.names()) + ", such as " + known.names().getFirst()
                + "+200ms")
            .orElse("");
    throw new ConfigException(option + " " + text + ": must be a time after the end of the stimulus, such as 500 ms or 0.5 s" + events);
  }

  private static @Nullable Term event(String option, String name, Optional<RecordedTrials> trials) {
    double[] times = trials.flatMap(known -> known.timesMs(name)).orElse(null);
    if (times == null) {
      return null;
    }
    double earliest = Arrays.stream(times).min().orElseThrow();
    double latest = Arrays.stream(times).max().orElseThrow();
    if (latest - earliest > SAME_MS) {
      throw new ConfigException(
          String.format(
              Locale.ROOT,
              "%s: %s comes %.0f to %.0f ms after the beginning of the trials, depending on the condition; give a time after another "
                  + "event, or such as 500ms",
              option, name, earliest, latest));
    }
    return Term.constant((earliest + latest) / 2, Dimension.TIME);
  }

  /** Reads what {@link #toString} writes. {@code name}: name of the files; may be empty. */
  static PerturbationChoice parse(String name, String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches() || !Change.KINDS.contains(parts.group(1))) {
      throw new ConfigException(text + ": is no perturbation");
    }
    return new PerturbationChoice(name, Change.parse(parts.group(1), parts.group(2)), number(parts.group(3)), number(parts.group(4)));
  }

  private static @Nullable Double number(@Nullable String text) {
    return text == null ? null : (Double) Double.parseDouble(text);
  }

  /** Whether the name neither is empty nor follows from the change and from times after events. */
  public boolean isNamedByUser() {
    String ofChange = fileName(change.text());
    return !name.isEmpty() && !name.startsWith(ofChange + "-from-") && !name.startsWith(ofChange + "-to-")
        && !(name.length() > LONGEST_NAME && name.startsWith(ofChange.substring(0, Math.min(ofChange.length(), LONGEST_NAME))));
  }

  /** Name of the files with the results, without extension. {@link PerturbationNames} makes it differ for different perturbations. */
  public String fileName() {
    return name.isEmpty() ? fileName(toString()) : name;
  }

  private static String fileName(String text) {
    String words = MINUS.matcher(text).replaceAll(" minus ").replace("+", " plus ")
        .replace("!=", " not ").replace("<=", " upto ").replace(">=", " from ").replace("<", " below ").replace(">", " above ")
        .replace("&&", " and ").replace("||", " or ").replace("!", " not ").replace("%", " percent");
    String plain = words.replaceAll("[^\\p{L}\\p{Nd}._]+", "-").replaceAll("^-|-$", "");
    return plain.length() <= LONGEST_NAME
        ? plain
        : plain.substring(0, LONGEST_NAME) + "-" + Integer.toHexString(text.hashCode());
  }

  /** Such as {@code silence area == "ALM" from 500 ms to 900 ms}. */
  @Override
  public String toString() {
    return change.text() + (fromMs == null ? "" : " from " + ValueText.plain(fromMs) + " ms")
        + (toMs == null ? "" : " to " + ValueText.plain(toMs) + " ms");
  }
}
