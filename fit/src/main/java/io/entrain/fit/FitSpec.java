package io.entrain.fit;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.files.SafeText;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.pulses.PulseParameters;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of a fit, for all interfaces and files. What is null, empty or false has the value that the data directory has recorded, or
 * else its default.
 *
 * @param fold fold that is held out, from 1; 0: none. By default the first one, if the recording has folds
 * @param inputs what tells the network the time and the condition; tiled inputs by default
 * @param events columns of the table of trials with the events that the inputs follow; by default all that the neurons respond to
 * @param predict stimulations that the network does not learn, but predicts
 * @param excitatory condition on the neurons that excite others; by default the recording decides
 * @param noCouplings whether only mean responses are learned, not how neurons influence each other in single trials
 * @param loops the last loop that is trained at most; by default 10 to 50 for each task
 * @param seed by default that of the parameters, or a random one
 * @param set parameters besides those in {@code entrain.conf}, each written like a line of this file
 * @param couplings whether the request takes back a recorded {@code noCouplings}. It is never stored
 * @param variability whether the network gets trial currents, with which it varies from trial to trial as the recording does; by
 *     default if it has tiled inputs or pulses
 * @param hidden the number of hidden neurons of a network with pulses; by default it follows from the recording
 */
public record FitSpec(
    @Nullable Integer fold,
    @Nullable Inputs inputs,
    List<String> events,
    List<String> predict,
    @Nullable String excitatory,
    boolean noCouplings,
    @Nullable Integer loops,
    @Nullable Long seed,
    List<String> set,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean couplings,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean variability,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer hidden) {
  public static final FitSpec DEFAULT = new FitSpec(null, null, List.of(), List.of(), null, false, null, null, List.of());

  /**
   * A list that is missing in JSON is empty.
   *
   * @throws ConfigException if a number is out of range
   */
  public FitSpec {
    events = texts("events", events);
    predict = texts("predict", predict);
    set = texts("set", set);
    ConfigException.requireAtLeast(0, "fold", Objects.requireNonNullElse(fold, 0));
    ConfigException.requireAtLeast(1, "loops", Objects.requireNonNullElse(loops, 1));
    if (hidden != null && (hidden < 0 || hidden > PulseParameters.MAX_HIDDEN)) {
      throw new ConfigException("`hidden` %d: must be from 0 to %d".formatted(hidden, PulseParameters.MAX_HIDDEN));
    }
    if (couplings && noCouplings) {
      throw new ConfigException("`no_couplings`: cannot be combined with a request for couplings");
    }
  }

  /** Options that leave a recorded {@code noCouplings} and {@code variability} as they are. */
  public FitSpec(
      @Nullable Integer fold, @Nullable Inputs inputs, List<String> events, List<String> predict, @Nullable String excitatory,
      boolean noCouplings, @Nullable Integer loops, @Nullable Long seed, List<String> set) {
    this(fold, inputs, events, predict, excitatory, noCouplings, loops, seed, set, false, null);
  }

  /** Options that leave the number of hidden neurons open. */
  public FitSpec(
      @Nullable Integer fold, @Nullable Inputs inputs, List<String> events, List<String> predict, @Nullable String excitatory,
      boolean noCouplings, @Nullable Integer loops, @Nullable Long seed, List<String> set, boolean couplings,
      @Nullable Boolean variability) {
    this(fold, inputs, events, predict, excitatory, noCouplings, loops, seed, set, couplings, variability, null);
  }

  private static List<String> texts(String field, @Nullable List<String> given) {
    if (given != null && given.stream().anyMatch(Objects::isNull)) {
      throw new ConfigException(field + ": must contain only texts");
    }
    return given == null ? List.of() : List.copyOf(given);
  }

  /** Jackson ignores unknown fields if the options are unwrapped in another object, but a mistyped option must not be ignored. */
  @JsonAnySetter
  @SuppressWarnings("DoNotCallSuggester")
  void refuse(String field, @Nullable Object value) {
    throw new ConfigException(SafeText.printable(field) + ": unknown field; it is no option of a fit");
  }

  /**
   * These options, and the earlier ones where these leave something open. A seed that is given becomes the last of the settings, so that it
   * takes the place of any other; the result has no {@link #seed}.
   */
  public FitSpec over(FitSpec earlier) {
    Stream<String> given = seed == null ? set.stream() : Stream.concat(set.stream(), Stream.of("seed = " + seed));
    List<String> settings = Stream.concat(earlier.set.stream(), given).toList().reversed().stream().distinct().toList().reversed();
    return new FitSpec(
        fold == null ? earlier.fold : fold, inputs == null ? earlier.inputs : inputs, events.isEmpty() ? earlier.events : events,
        predict.isEmpty() ? earlier.predict : predict, excitatory == null ? earlier.excitatory : excitatory,
        noCouplings || (earlier.noCouplings && !couplings), loops == null ? earlier.loops : loops, null, settings, false,
        variability == null ? earlier.variability : variability,
        hidden == null && (inputs == null || RecordedNetwork.method(inputs).hasHiddenPopulation()) ? earlier.hidden : hidden);
  }

  /**
   * Checks that a network with these inputs can have what the other options ask for.
   *
   * @throws ConfigException if it cannot
   */
  public void requireSuitableFor(Inputs resolved) {
    RecordedNetwork.method(resolved).requireSupported(new FitMethod.Options(couplings, excitatory != null, hidden));
  }

  /** The value of {@link #variability}, or its default. */
  public boolean hasVariability() {
    return RecordedNetwork.method(inputs).hasTrialCurrents(variability);
  }

  /** Whether {@link #variability} is left open, or names its default. */
  public boolean hasDefaultVariability() {
    return hasVariability() == withVariability(null).hasVariability();
  }

  public FitSpec withFold(@Nullable Integer other) {
    return new FitSpec(other, inputs, events, predict, excitatory, noCouplings, loops, seed, set, couplings, variability, hidden);
  }

  public FitSpec withInputs(Inputs other) {
    return new FitSpec(fold, other, events, predict, excitatory, noCouplings, loops, seed, set, couplings, variability, hidden);
  }

  public FitSpec withVariability(@Nullable Boolean other) {
    return new FitSpec(fold, inputs, events, predict, excitatory, noCouplings, loops, seed, set, couplings, other, hidden);
  }

  public FitSpec withHidden(@Nullable Integer other) {
    return new FitSpec(fold, inputs, events, predict, excitatory, noCouplings, loops, seed, set, couplings, variability, other);
  }

  public FitSpec withLoops(@Nullable Integer other) {
    return new FitSpec(fold, inputs, events, predict, excitatory, noCouplings, other, seed, set, couplings, variability, hidden);
  }

  public FitSpec withSeed(@Nullable Long other) {
    return new FitSpec(fold, inputs, events, predict, excitatory, noCouplings, loops, other, set, couplings, variability, hidden);
  }

  public FitSpec withSettings(List<String> other) {
    return new FitSpec(fold, inputs, events, predict, excitatory, noCouplings, loops, seed, other, couplings, variability, hidden);
  }

  /** The lines of {@link #set}. They include a given seed only in the result of {@link #over}. */
  public GivenSettings settings() {
    return new GivenSettings("`set`", set);
  }
}
