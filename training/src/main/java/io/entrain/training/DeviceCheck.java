package io.entrain.training;

import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.training.experiment.Experiment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures devices one after the other, and compares the digests of their weights after one loop. The measured network may be too large for
 * processors, so its reference is the first device that was measured. A {@link FitLikeNetwork} is always compared with processors. Where
 * digests differ, the checkpoints of both sides are kept.
 */
public final class DeviceCheck {
  private final Trained measured;
  private final Supplier<Trained> fitLike = new Lazy<>(this::fitLikeOnProcessors);
  private final int threads;
  private final DeviceEvidence evidence;
  private final List<Comparison> comparisons = new ArrayList<>();

  /** The networks that are compared. */
  public enum Network {
    MEASURED,
    FIT_LIKE
  }

  /**
   * The digests that two devices have computed for a network.
   *
   * @param reference name of the device with the {@code expected} digest
   * @param checkpoints those of the reference and of the device, if the digests differ and both could be written; otherwise none
   */
  public record Comparison(Network network, String device, long digest, String reference, long expected, List<Path> checkpoints) {
    public boolean differs() {
      return digest != expected;
    }
  }

  /** {@code threads}: number of threads that simulate {@code experiment} on processors. */
  public DeviceCheck(Experiment experiment, int threads, DeviceEvidence evidence) {
    measured = new Trained(Network.MEASURED, experiment);
    this.threads = threads;
    this.evidence = evidence;
  }

  /** Measures a device as {@link BackendSpeed#measure} does, and compares its digest with that of the first one. */
  public BackendSpeed measure(String name, Backend device, Duration atLeast) {
    return BackendSpeed
        .measure(device, measured.experiment, threads, atLeast, (state, digest) -> measured.compare(name, device, state, digest));
  }

  /** Trains the network that is like that of a fit on a device, and compares its digest with that of processors. */
  public void compareFitLike(String name, Backend device) {
    fitLike.get().train(name, device);
  }

  /** All comparisons so far. */
  public List<Comparison> comparisons() {
    return List.copyOf(comparisons);
  }

  private Trained fitLikeOnProcessors() {
    Trained network = new Trained(Network.FIT_LIKE, FitLikeNetwork.generate());
    network.train(Backend.CPU, Backend.processors());
    return network;
  }

  /** The first device that has trained a network. */
  private record Reference(String name, Backend device, long digest) {}

  /** A network that several devices train. */
  private final class Trained {
    private final Network network;
    private final Experiment experiment;
    private @Nullable Reference reference;

    Trained(Network network, Experiment experiment) {
      this.network = network;
      this.experiment = experiment;
    }

    void train(String name, Backend device) {
      BackendSpeed.trainOnce(device, experiment, 1, (state, digest) -> compare(name, device, state, digest));
    }

    void compare(String name, Backend device, LearnedState state, long digest) {
      Reference first = reference;
      if (first == null) {
        reference = new Reference(name, device, digest);
        return;
      }
      List<Path> checkpoints = new ArrayList<>();
      if (digest != first.digest()) {
        // The state of the device is saved as it is, because a fault may not occur again. The reference repeats its loop.
        String folder = (network == Network.MEASURED ? "measured " : "fit-like ") + name + "/";
        evidence.save(folder + name, experiment.config(), state, digest).ifPresent(checkpoints::add);
        BackendSpeed.trainOnce(
            first.device(), experiment, threads,
            (expected, itsDigest) -> evidence.save(folder + first.name(), experiment.config(), expected, itsDigest)
                .ifPresent(checkpoints::addFirst));
      }
      comparisons
          .add(new Comparison(network, name, digest, first.name(), first.digest(), checkpoints.size() == 2 ? checkpoints : List.of()));
    }
  }
}
