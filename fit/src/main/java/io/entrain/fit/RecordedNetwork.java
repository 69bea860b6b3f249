package io.entrain.fit;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.expression.ValueText;
import io.entrain.fit.method.FitMethod;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The kinds of network that can learn a recording, as users name them. */
public final class RecordedNetwork {
  /** What tells the network the time and the condition. It is only parsed and stored: the {@link FitMethod} decides. */
  public enum Inputs {
    /** Neurons that fire one after the other, from each event until the next one. */
    TILED,
    /** Neurons that begin to fire at each event, and whose rates decay. Stored networks may have them, but no new one gets them. */
    CUES,
    /** Nothing. */
    NONE,
    /** Pulses of at most 100 ms at the events. The recurrent network, which has hidden neurons, generates what follows. */
    PULSES;

    /** The kind of inputs with this name. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Inputs parse(String name) {
      return name.equalsIgnoreCase(CUES.name()) ? CUES : ValueText.choice("inputs", name, new Inputs[] {TILED, PULSES, NONE});
    }

    /** Inverse of {@link #parse}. */
    @JsonValue
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private RecordedNetwork() {}

  /** The method for these inputs; null: the default. */
  public static FitMethod method(@Nullable Inputs inputs) {
    return FitMethod.named(Objects.requireNonNullElse(inputs, Inputs.TILED).text());
  }

  /** The inputs of a network with these parameters. */
  public static Inputs inputs(ExperimentConfig config) {
    return Inputs.parse(FitMethod.of(config).name());
  }
}
