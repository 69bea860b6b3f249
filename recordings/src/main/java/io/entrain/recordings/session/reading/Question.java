package io.entrain.recordings.session.reading;

import io.entrain.config.ConfigException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cause of a refusal that the user settles with options, because a file can be read in several ways and does not state which one is
 * meant. A reader asks at the first fact that it lacks. It never chooses by the statistics of the values.
 */
public final class Question extends RuntimeException {
  /** Only the user knows the value of this option, but it only scales the rates, so that an answer can be tried with an example. */
  public static final String MEAN_RATE = "--mean-rate";
  public static final String EXAMPLE_HZ = "1.5";

  private static final long serialVersionUID = 1L;

  private final transient List<Answer> answers;

  /**
   * One way to read a file.
   *
   * @param options the flags that choose it, with their values; that of a switch is empty
   * @param outcome what the files have, if a value is a placeholder such as {@code WIDTH}, so that it cannot be tried
   */
  public record Answer(Map<String, String> options, Optional<String> outcome) {
    public static Answer of(String flag, String value) {
      return new Answer(Map.of(flag, value), Optional.empty());
    }

    /** An answer with a value that only the user knows. */
    public static Answer open(String flag, String placeholder, String outcome) {
      return new Answer(Map.of(flag, placeholder), Optional.of(outcome));
    }

    /** The options with which this answer is tried. */
    public Map<String, String> example() {
      Map<String, String> example = new LinkedHashMap<>(options);
      example.replace(MEAN_RATE, EXAMPLE_HZ);
      return example;
    }

    /** The options of both answers. */
    public Answer and(Answer other) {
      Map<String, String> both = new LinkedHashMap<>(options);
      both.putAll(other.options);
      return new Answer(both, other.outcome.or(() -> outcome));
    }
  }

  public Question(String text, List<Answer> answers) {
    super(text);
    this.answers = List.copyOf(answers);
  }

  /** {@code text}: says what the file leaves open, and names the option. */
  public static ConfigException refusal(String text, List<Answer> answers) {
    return new ConfigException(text, new Question(text, answers));
  }

  /** Asks for one of several values of an option. */
  public static ConfigException refusal(String text, String flag, List<String> values) {
    return new ConfigException(text, of(text, flag, values));
  }

  /** The same as the cause of another exception. */
  public static Question of(String text, String flag, List<String> values) {
    return new Question(text, values.stream().map(value -> Answer.of(flag, value)).toList());
  }

  /** Returns the question that has caused a failure, if any. */
  public static Optional<Question> in(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).filter(Question.class::isInstance).map(Question.class::cast)
        .findFirst();
  }

  /** The beginning of the outcome of an answer. */
  public static String sizes(int units, int trials) {
    return units + (units == 1 ? " unit, " : " units, ") + trials + (trials == 1 ? " trial" : " trials");
  }

  public List<Answer> answers() {
    return answers;
  }
}
