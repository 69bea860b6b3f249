package io.entrain.input;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;

/**
 * The feed-forward neurons that {@link EventResponses}, {@link EventPulses} and {@link TaskInputs} leave silent, because they follow the
 * signals of each trial. They come just before the tonic ones.
 */
public record SignalNeurons(int first, int count) {
  public static SignalNeurons of(ExperimentConfig config) {
    PluginConfig args = config.generators().feedForwardRates();
    int all = config.population().feedForward();
    if (TaskInputs.areInputsOf(config)) {
      return new SignalNeurons(0, all - 1);
    }
    boolean responses = args.plugin().equals(EventResponses.class.getName());
    if (!responses && !args.plugin().equals(EventPulses.class.getName())) {
      return new SignalNeurons(0, 0);
    }
    int count = count(args, all);
    return new SignalNeurons(all - count - (responses ? EventResponses.tonicNeurons(args, all) : 1), count);
  }

  static int count(PluginConfig args, int all) {
    int count = EventResponses.isSet(args, "signals") ? args.integer("signals") : 0;
    EventResponses.require(count >= 0 && count <= all, "signals = %d: must be from 0 to LX = %d".formatted(count, all));
    return count;
  }

  public boolean exist() {
    return count > 0;
  }
}
