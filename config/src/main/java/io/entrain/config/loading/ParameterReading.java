package io.entrain.config.loading;

import com.typesafe.config.Config;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.Parameter;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import io.entrain.config.parsing.ParameterFile;
import io.entrain.config.parsing.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/** The parameters that the settings of a user and the defaults give: evaluated, and compared with all rules. */
final class ParameterReading {
  static final String SCALE = "PScale";

  private final Config written;
  private final Problems problems = new Problems();
  private final Evaluator evaluator;
  private final ExperimentAssembler assembler;
  private final Optional<Seed> givenSeed;
  private final boolean evaluated;
  private final List<String> notes = new ArrayList<>();

  /**
   * @param written the settings of the user
   * @param directory relative paths are resolved against it
   */
  ParameterReading(Config written, Path directory) {
    this.written = written;
    Config user = KeyCheck.usable(written, problems);
    Config config = CovarianceDefault.choose(user, ParameterFile.overDefaults(user));
    evaluator = new Evaluator(config, problems);
    evaluator.evaluateAll();
    givenSeed = user.hasPath(Seed.KEY) ? Optional.of(seed()) : Optional.empty();
    assembler = new ExperimentAssembler(config, evaluator, problems, directory);
    evaluated = problems.lines().isEmpty();
    new ExperimentRules(evaluator).check(assembler.experiment(0, ""));
  }

  /**
   * Reads the parameters for a new network. A {@code PScale} that is too large for the format of P is reduced to the largest possible one:
   * what is possible depends on the penalties, whose defaults have changed.
   *
   * @throws io.entrain.config.ConfigException with all problems
   */
  static ParameterReading ofNewNetwork(Config written, Path directory) {
    ParameterReading reading = new ParameterReading(written, directory);
    return (reading.problems().isEmpty() ? reading : reading.withPossibleScale(directory)).valid();
  }

  /** This reading, or that with the default of {@code PScale}, which is the largest possible value, if the value is above it. */
  private ParameterReading withPossibleScale(Path directory) {
    if (!written.hasPath(SCALE) || !evaluator.valid("PPrecision") || !Set.of("int16", "int32").contains(evaluator.text("PPrecision"))) {
      return this;
    }
    ParameterReading largest = new ParameterReading(written.withoutPath(SCALE), directory);
    double limit = largest.evaluator.number(SCALE);
    if (!(evaluator.number(SCALE) > limit)) {
      return this;
    }
    largest.note(
        "%s = %s is used in place of %s, so that P does not exceed %s"
            .formatted(SCALE, ValueText.plain(limit), evaluator.text(SCALE), evaluator.text("PPrecision")));
    return largest;
  }

  private Seed seed() {
    OptionalLong number = OptionalLong.empty();
    try {
      number = OptionalLong.of(SeedFile.parse(evaluator.provenance().value(Seed.KEY)));
    } catch (ValueException e) {
      evaluator.report(Seed.KEY, e);
    }
    return new Seed(number, evaluator.provenance().origin(Seed.KEY));
  }

  Config written() {
    return written;
  }

  /** The seed that the user has set, or else the other one. */
  Seed seed(Supplier<Seed> other) {
    return givenSeed.orElseGet(other);
  }

  /**
   * Whether a network that was initialised with these parameters can be used: all could be evaluated, and those that do not belong to the
   * network obey all rules.
   */
  boolean isUsable() {
    return evaluated && ParameterCatalog.keys().stream().filter(key -> !ParameterCatalog.hasEffect(key)).allMatch(evaluator::valid);
  }

  /** One line for each problem. */
  List<String> problems() {
    return problems.lines();
  }

  /**
   * This reading, if there are no problems.
   *
   * @throws io.entrain.config.ConfigException with all problems
   */
  ParameterReading valid() {
    problems.throwIfAny();
    return this;
  }

  /** Adds a note for the user. */
  void note(String text) {
    notes.add(text);
  }

  /** Whether the value of {@code key} is computed from one of {@code others}. */
  boolean dependsOnAny(String key, Set<String> others) {
    return evaluator.provenance().dependsOnAny(key, others);
  }

  /** All parameters but the seed, and without the numbers of steps. */
  List<Parameter> parameters() {
    return assembler.table(assembler.experiment(0, "")).list();
  }

  /**
   * The experiment. There must be no problems, unless the parameters are {@link #isUsable usable} and those of an initialised network.
   *
   * @param otherSeed gives the seed if the user has not set one
   */
  LoadedConfig load(Supplier<Seed> otherSeed) {
    Seed seed = seed(otherSeed);
    ExperimentConfig draft = assembler.experiment(seed.number().orElse(0), "");
    List<Parameter> parameters = assembler.table(draft).steps(draft).list(seed.parameter());
    return new LoadedConfig(assembler.experiment(draft.seed(), ParameterDigest.of(parameters)), parameters, notes);
  }
}
