package io.entrain.gpu;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NumericsConfig;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.gpu.driver.DeviceFacts;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.layout.MemoryPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Compares the memory that a network will need with the free memory of GPUs, before anything is allocated. */
final class MemoryCheck {
  private static final int MOST_GPUS = 64;
  private static final double GIB = 1L << 30;

  /** The length of an array with the synapses of a device. */
  private static final int MOST_SYNAPSES = Integer.MAX_VALUE - 8;

  private MemoryCheck() {}

  /**
   * Says what is missing and what would help; empty if the memory suffices.
   *
   * @param devices the GPUs among which the network would be divided
   * @param facts what these GPUs are
   */
  static Optional<String> problem(NetworkSize network, List<SharedDevice> devices, DeviceFacts facts) {
    long needed = needed(network, devices.size(), facts);
    List<Long> free = devices.stream().map(device -> device.freeBytes(needed)).toList();
    long synapses = MemoryPlan.synapses(network, free.size());
    if (synapses > MOST_SYNAPSES) {
      int enough = (int) Math.ceilDiv(synapses * free.size(), (long) MOST_SYNAPSES);
      return Optional.of(
          "The network has " + synapses + " synapses onto the neurons of a GPU, and " + MOST_SYNAPSES + " are possible; " + enough
              + " GPUs would suffice.");
    }
    long least = Collections.min(free);
    if (needed <= least) {
      return Optional.empty();
    }
    List<String> help = new ArrayList<>();
    OptionalInt more =
        IntStream.rangeClosed(free.size() + 1, MOST_GPUS).filter(count -> needed(network, count, facts) <= least).findFirst();
    if (network.learns()) { // otherwise, each GPU simulates other trials of the whole network
      more.ifPresent(count -> help.add(count + " GPUs"));
    }
    NetworkSize smaller = network.with(inHalfPrecision(network.config()));
    if (network.learns() && needed(smaller, free.size(), facts) <= least) {
      help.add("PPrecision = float16");
    }
    return Optional.of(
        String.format(
            Locale.ROOT, "The network needs %s%s, and %s has %s free%s.", gibibytes(needed), free.size() > 1 ? " on each GPU" : "",
            devices.get(free.indexOf(least)).name(), gibibytes(least),
            help.isEmpty() ? "" : "; " + String.join(", or ", help) + (help.size() > 1 ? "," : "") + " would suffice"));
  }

  private static long needed(NetworkSize network, int devices, DeviceFacts facts) {
    return MemoryPlan.least(network, devices, facts);
  }

  private static String gibibytes(long bytes) {
    return String.format(Locale.ROOT, bytes < 10 * GIB ? "%.1f GiB" : "%.0f GiB", bytes / GIB);
  }

  private static ExperimentConfig inHalfPrecision(ExperimentConfig config) {
    NumericsConfig numerics = new NumericsConfig(config.numerics().state(), new CovarianceConfig.Stored(CovarianceFormat.FLOAT16, 1));
    return new ExperimentConfig(
        config.time(), config.population(), config.dynamics(), numerics, config.generators(), config.samples(), config.seed(),
        config.digest());
  }
}
