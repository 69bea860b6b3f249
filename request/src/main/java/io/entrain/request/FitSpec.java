package io.entrain.request;

import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of one fit, as its request has them, and as its plan and its provenance store them. */
public final class FitSpec extends FitChoices {
  @Section(Section.MAIN)
  @Option(
      names = "--fold",
      paramLabel = "K",
      converter = OptionConverters.NotNegative.class,
      description = "Hold out the trials of fold K, and score the network on them (default: 1 if there are folds; 0: train on all).")
  public @Nullable Integer fold;

  /**
   * These options, and the earlier ones where these leave something open. A seed that is given becomes the last of the settings, so that it
   * takes the place of any other; the result has no {@link #seed}. A readout that is named replaces all options of the earlier one.
   */
  public FitSpec over(FitSpec earlier) {
    FitSpec merged = copy(earlier);
    for (RequestOption option : RequestOption.of(FitSpec.class)) {
      Object value = option.valueIn(this);
      if (value != null && !value.equals(option.valueIn(new FitSpec()))) {
        RequestOption.set(option.field(), merged, value);
      }
    }
    Stream<String> given = seed == null ? set.stream() : Stream.concat(set.stream(), Stream.of("seed = " + seed));
    merged.set = Stream.concat(earlier.set.stream(), given).toList().reversed().stream().distinct().toList().reversed();
    merged.seed = null;
    merged.noCouplings &= !couplings;
    merged.couplings = false;
    if (inputs != null && !RecordedNetwork.method(inputs).hasHiddenPopulation()) {
      merged.hidden = hidden;
    }
    return readout == null ? merged : merged.withReadoutOf(this);
  }

  /** These options with the readout of others. The network does not depend on it. */
  public FitSpec withReadoutOf(FitSpec other) {
    FitSpec spec = copy(this);
    spec.readout = NO_READOUT.equals(other.readout) ? null : other.readout;
    spec.readoutWindows = other.readoutWindows;
    spec.readoutKind = other.readoutKind;
    return spec;
  }

  public FitSpec withoutReadout() {
    return withReadoutOf(new FitSpec());
  }

  /** The options of the readout, as a command line has them. */
  public List<String> readoutFlags() {
    return new FitSpec().withReadoutOf(this).flags();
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
    FitSpec spec = copy(this);
    spec.fold = other;
    return spec;
  }

  public FitSpec withInputs(Inputs other) {
    FitSpec spec = copy(this);
    spec.inputs = other;
    return spec;
  }

  public FitSpec withVariability(@Nullable Boolean other) {
    FitSpec spec = copy(this);
    spec.variability = other;
    return spec;
  }

  public FitSpec withHidden(@Nullable Integer other) {
    FitSpec spec = copy(this);
    spec.hidden = other;
    return spec;
  }

  public FitSpec withLoops(@Nullable Integer other) {
    FitSpec spec = copy(this);
    spec.loops = other;
    return spec;
  }

  public FitSpec withSeed(@Nullable Long other) {
    FitSpec spec = copy(this);
    spec.seed = other;
    return spec;
  }

  public FitSpec withSettings(List<String> other) {
    FitSpec spec = copy(this);
    spec.set = other;
    return spec;
  }

  /** The lines of {@link #set}. They include a given seed only in the result of {@link #over}. */
  public GivenSettings settings() {
    return new GivenSettings("`set`", set);
  }
}
