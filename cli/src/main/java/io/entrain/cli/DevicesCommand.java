package io.entrain.cli;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.experiment.Experiment;
import io.entrain.plugin.PluginLoader;
import io.entrain.simulation.Backend;
import io.entrain.simulation.NetworkSize;
import io.entrain.training.BackendSpeed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the hardware that can simulate networks, and measures how fast it is. */
@Command(
    name = "devices",
    description = "List the processors and GPUs that can simulate networks.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain devices",
      "  entrain devices --measure",
      "  entrain devices --measure --neurons 20000 --parameters \"K = 500, L = 50\""
    })
final class DevicesCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private SharedOptions.Output output;

  @Option(
      names = "--measure",
      description = "Train a network in memory on each device for some seconds, and print how fast it is.")
  private boolean measure;

  @Option(
      names = "--neurons",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      defaultValue = "4096",
      description = "With --measure: number of neurons (default: ${DEFAULT-VALUE}).")
  private int neurons;

  @Option(
      names = "--parameters",
      paramLabel = "TEXT",
      defaultValue = "",
      description = "With --measure: other parameters of the network, as in entrain.conf (default: those of 'entrain init').")
  private String parameters;

  @Option(
      names = "--backend",
      paramLabel = "NAME",
      description = "Only these devices: cpu, gpu, or another name that this command lists (default: all).")
  private @Nullable String backend;

  @Override
  public Integer call() {
    Screen screen = screen(output.json());
    if (!measure) {
      Listed.print(spec().commandLine(), backend, screen);
      return ExitCode.OK;
    }
    String network = "seed = 1, Ncells = " + neurons + "\n" + parameters;
    boolean measured = Measurement.print(spec().commandLine(), backend, network, threads.count(neurons), screen);
    return measured ? ExitCode.OK : ExitCode.FAILED;
  }

  /** A device as JSON. */
  private record Facts(String device, String description, boolean usable) {}

  /**
   * A device in the list, or all devices of a backend together.
   *
   * @param name name of its backend, and its number if there can be several
   * @param backend simulates on this device only; null: it cannot be used, and the description says why
   */
  private record Listed(String name, String description, @Nullable Backend backend, int count) {
    /** Lists all devices, or those of one backend. */
    static List<Listed> all(CommandLine line, @Nullable String backend) {
      List<Backend> chosen = backend == null ? Backend.all() : List.of(BackendOption.named(line, backend));
      return chosen.stream().flatMap(Listed::of).toList();
    }

    static void print(CommandLine line, @Nullable String backend, Screen screen) {
      TextTable table = new TextTable("DEVICE", "DESCRIPTION");
      for (Listed device : all(line, backend)) {
        if (device.count() <= 1) {
          table.add(device.name(), (device.backend() == null ? "none: " : "") + device.description());
          screen.result(new Facts(device.name(), device.description(), device.backend() != null));
        }
      }
      table.lines().forEach(screen::line);
    }

    private static Stream<Listed> of(Backend backend) {
      Optional<String> reason = backend.unavailable();
      if (reason.isPresent()) {
        return Stream.of(new Listed(backend.name(), reason.get(), null, 0));
      }
      List<Backend> devices = backend.devices();
      if (backend.name().equals(Backend.CPU)) {
        return Stream.of(new Listed(backend.name(), backend.description(), backend, 1));
      }
      Stream<Listed> single =
          IntStream.range(0, devices.size())
              .mapToObj(number -> new Listed(backend.name() + " " + number, devices.get(number).description(), devices.get(number), 1));
      return devices.size() == 1
          ? single
          : Stream.concat(
              single, Stream.of(new Listed(backend.name() + " 0-" + (devices.size() - 1), backend.description(), backend, devices.size())));
    }
  }

  /** Measures devices one after the other. A separate class, so that a list does not load the engine. */
  private static final class Measurement {
    private static final Duration AT_LEAST = Duration.ofSeconds(2);

    private Measurement() {}

    /** Returns whether any device could be measured. If one fails, the results of the others are printed first. */
    static boolean print(CommandLine line, @Nullable String backend, String parameters, int threads, Screen screen) {
      List<Listed> devices = Listed.all(line, backend);
      Experiment experiment =
          BackendSpeed.generate(ConfigLoader.parse(parameters, Path.of("")).experiment(), PluginLoader.ofAnySource(), threads);
      TextTable table =
          new TextTable("DEVICE", "COPY (GB/s)", "STEP (us)", "UPDATE (us)", "P (GB/s)", "TRIAL (s)", "LOOP (s)", "DIGEST");
      try {
        for (Listed device : devices) {
          Optional<String> obstacle = obstacle(device, experiment);
          if (device.backend() == null || obstacle.isPresent()) {
            screen.notice(device.name() + ": " + obstacle.orElse(device.description()));
            continue;
          }
          BackendSpeed speed = BackendSpeed.measure(device.backend().using(device.count()), experiment, threads, AT_LEAST);
          table.add(
              device.name(), text(speed.copyRate() * 1e-9), text(speed.stepSeconds() * 1e6), text(speed.updateSeconds() * 1e6),
              share(speed), text(speed.trialSeconds()), text(speed.loopSeconds()), HexFormat.of().toHexDigits(speed.digest()));
          screen.result(new Result(device.name(), speed));
        }
      } finally {
        table.lines().forEach(screen::line);
      }
      return table.rows() > 0;
    }

    private static Optional<String> obstacle(Listed device, Experiment experiment) {
      return device.backend() == null
          ? Optional.empty()
          : device.backend().unsupported(NetworkSize.of(experiment.config(), experiment.model().plasticSynapses()), device.count());
    }

    private static String share(BackendSpeed speed) {
      return speed.updateRate() == 0
          ? "-"
          : String.format(Locale.ROOT, "%s (%.0f%%)", text(speed.updateRate() * 1e-9), 100 * speed.updateRate() / speed.copyRate());
    }

    private static String text(double value) {
      return String.format(Locale.ROOT, value < 10 ? "%.3g" : "%.0f", value);
    }
  }

  /** The speed of a device as JSON. */
  private record Result(String device, BackendSpeed speed) {}
}
