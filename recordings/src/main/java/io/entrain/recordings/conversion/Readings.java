package io.entrain.recordings.conversion;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cause of a refusal that lists all ways to read a recording. Each answer to a {@link Question} is tried, and so is each answer to the
 * questions that follow, so that the user is asked only once. No reading is ever taken unasked.
 */
public final class Readings extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Further readings are listed without being tried, because each one reads all files again. */
  private static final int MAX_ATTEMPTS = 200;
  private static final Duration MAX_SEARCH = Duration.ofMinutes(2);

  private static final int MAX_REFUSED = 3;

  private final transient List<Asked> questions = new ArrayList<>();
  private final transient List<Reading> possible = new ArrayList<>();
  private final transient Set<Summary> results = new HashSet<>();

  /** The options of the readings that fail, by the reason. */
  private final transient Map<String, List<String>> refused = new LinkedHashMap<>();

  private final long startNs = System.nanoTime();
  private int attempts;

  /** A question for some flags, and the options that have led to it; none for the first one. */
  private record Asked(String text, Set<String> flags, Map<String, String> earlier) {}

  /** The options that choose a reading, as in {@link Answer}, and what it gives. */
  public record Reading(Map<String, String> options, String outcome) {
    /** The options as they are typed. */
    public String words() {
      return options.entrySet().stream().map(option -> {
        String value = option.getValue();
        return value.isEmpty() ? option.getKey() : option.getKey() + (value.startsWith("-") ? "=" : " ") + SafeText.shellWord(value);
      }).collect(Collectors.joining(" "));
    }
  }

  /**
   * What a reading gives.
   *
   * @param identity the same for two readings only if they give the same result
   */
  public record Summary(int units, int trials, double durationS, double rateHz, Object identity) {
    public static Summary of(Conversion conversion) {
      ConvertedRecording result = conversion.result();
      int trials = Arrays.stream(conversion.trialsOfTask()).sum();
      double meanHz = 0;
      for (int task = 0; task < result.rates().size(); task++) {
        float[] ratesHz = result.rates().get(task);
        for (float hz : ratesHz) {
          meanHz += (double) hz / ratesHz.length * conversion.trialsOfTask()[task] / trials;
        }
      }
      return new Summary(
          result.neurons().rows(), conversion.trialChoice().kept().length, result.timing().rows() * result.timing().binWidthS(), meanHz,
          List.of(
              result.rates().stream().map(Arrays::hashCode).toList(), conversion.units().rows(),
              conversion.sessions().size()));
    }

    private String text() {
      return Question.sizes(units, trials) + ", " + rounded(durationS) + " s, " + rounded(rateHz) + " Hz";
    }

    private static String rounded(double value) {
      return Double.isFinite(value) ? new BigDecimal(value).round(new MathContext(3)).stripTrailingZeros().toPlainString() : "-";
    }
  }

  private Readings() {}

  /**
   * Returns a refusal with the readings that settle it; or the refusal itself if it asks no question. If all readings fail for the same
   * reason, the question does not matter yet, and only that reason is given.
   *
   * @param attempt reads the recording with further options
   */
  public static RuntimeException listedIn(RuntimeException refusal, Function<Map<String, String>, Summary> attempt) {
    if (Question.in(refusal).isEmpty()) {
      return refusal;
    }
    Readings readings = new Readings();
    readings.initCause(refusal);
    readings.answer(refusal, new Answer(Map.of(), Optional.empty()), attempt);
    if (readings.possible.isEmpty() && readings.refused.size() == 1 && readings.refused.values().iterator().next().size() > 1) {
      return new ConfigException(readings.refused.keySet().iterator().next(), refusal);
    }
    Stream<String> lines = readings.possible.stream().map(reading -> "  " + reading.words() + " gives " + reading.outcome());
    return new ConfigException(
        Stream.of(readings.questions(), lines, readings.refusals()).flatMap(part -> part).collect(Collectors.joining("\n")), readings);
  }

  /** Tries the answers to the question of a refusal. {@code earlier}: the options that have led to it. */
  private void answer(RuntimeException refusal, Answer earlier, Function<Map<String, String>, Summary> attempt) {
    List<Answer> answers = Question.in(refusal).map(Question::answers).orElse(List.of()).stream()
        .filter(answer -> Collections.disjoint(answer.options().keySet(), earlier.options().keySet())).toList();
    if (answers.isEmpty()) {
      refused.computeIfAbsent(String.valueOf(refusal.getMessage()), _ -> new ArrayList<>()).add(words(earlier.example()));
      return;
    }
    int position = questions.size();
    int found = possible.size();
    for (Answer own : answers) {
      Answer answer = earlier.and(own);
      if (answer.outcome().isPresent() || ++attempts > MAX_ATTEMPTS || System.nanoTime() - startNs > MAX_SEARCH.toNanos()) {
        possible.add(new Reading(answer.options(), answer.outcome().orElse("a reading that was not tried")));
        continue;
      }
      try {
        Summary summary = attempt.apply(answer.example());
        if (results.add(summary)) {
          String example = answer.options().containsKey(Question.MEAN_RATE) ? " if HZ is " + Question.EXAMPLE_HZ : "";
          possible.add(new Reading(answer.options(), summary.text() + example));
        }
      } catch (ConfigException | DataFileException e) {
        answer(e, answer, attempt);
      }
    }
    if (earlier.options().isEmpty() || possible.size() > found) {
      questions.add(position, new Asked(String.valueOf(refusal.getMessage()), answers.getFirst().options().keySet(), earlier.options()));
    }
  }

  private static String words(Map<String, String> options) {
    return new Reading(options, "").words();
  }

  /** Returns the readings that a refusal lists, if it does. */
  public static Optional<Readings> in(Throwable refusal) {
    return refusal.getCause() instanceof Readings readings ? Optional.of(readings) : Optional.empty();
  }

  /** What the recording leaves open, one line each. A question that only some readings raise names them. */
  public Stream<String> questions() {
    Set<String> flags = new HashSet<>();
    List<String> lines = new ArrayList<>();
    for (Asked asked : questions) {
      if (flags.addAll(asked.flags)) {
        boolean general = asked.earlier.isEmpty() || possible.stream().allMatch(each -> each.options.keySet().containsAll(asked.flags));
        List<String> causes = questions.stream().filter(other -> other.text.equals(asked.text)).map(other -> words(other.earlier)).toList();
        lines.add((general ? "" : "if you choose " + SafeText.list(causes, MAX_REFUSED, words -> words) + ": ") + asked.text);
      }
    }
    return lines.stream();
  }

  public List<Reading> possible() {
    return List.copyOf(possible);
  }

  /** Why other readings fail, one line each. The right one may be among them, if another option is wrong. */
  public Stream<String> refusals() {
    return refused.entrySet().stream().limit(MAX_REFUSED)
        .map(each -> "not possible with " + SafeText.list(each.getValue(), MAX_REFUSED, words -> words) + ": " + each.getKey());
  }
}
