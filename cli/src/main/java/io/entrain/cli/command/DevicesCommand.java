package io.entrain.cli.command;

import io.entrain.cli.option.BackendOption;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.DeviceVerdict;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.Screen;
import io.entrain.cli.output.TextTable;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.learning.DivergenceException;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.request.OptionConverters;
import io.entrain.training.BackendSpeed;
import io.entrain.training.DeviceCheck;
import io.entrain.training.DeviceEvidence;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.plugin.PluginLoader;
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

/** Lists the hardware that can simulate networks, measures how fast it is, and checks its results. */
@Command(
    name = "devices",
    description = "List the processors and GPUs that can simulate networks.",
    exitCodeList = {
      ExitCode.OK_TEXT, "1:with --measure: digests differ, a GPU has failed, or no device could be measured", ExitCode.BAD_INPUT_TEXT
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain devices",
      "  entrain devices --measure",
      "  entrain devices --measure --neurons 20000 --parameters \"K = 500, L = 50\""
    })
public final class DevicesCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private SharedOptions.Output output;

  @Option(
      names = "--measure",
      description = "Train a network in memory on each device for some seconds, and print how fast it is. Check that all compute the "
          + "same weights, also for a small network like that of a fit.")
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
      names = "--evidence",
      paramLabel = "DIR",
      description = "With --measure: if the check fails, keep a report and checkpoints in a new folder in DIR (default: the directory for "
          + "temporary files).")
  private Path evidence = Path.of(System.getProperty("java.io.tmpdir"));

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
    List<Listed> devices = Listed.all(spec().commandLine(), backend);
    return new Measurement(network, threads.count(neurons), evidence, screen).print(devices) ? ExitCode.OK : ExitCode.FAILED;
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

  /** Measures and checks devices one after the other. A separate class, so that a list does not load the engine. */
  private static final class Measurement {
    private static final Duration AT_LEAST = Duration.ofSeconds(2);

    private final Screen screen;
    private final Experiment experiment;
    private final DeviceCheck check;
    private final DeviceVerdict verdict;
    private final TextTable table =
        new TextTable("DEVICE", "COPY (GB/s)", "STEP (us)", "UPDATE (us)", "P (GB/s)", "TRIAL (s)", "LOOP (s)", "DIGEST");

    /** {@code folder}: where the evidence of a failed check is kept. */
    Measurement(String parameters, int threads, Path folder, Screen screen) {
      this.screen = screen;
      experiment = BackendSpeed.generate(ConfigLoader.parse(parameters, Path.of("")).experiment(), PluginLoader.ofAnySource(), threads);
      DeviceEvidence evidence = new DeviceEvidence(folder, screen::notice);
      check = new DeviceCheck(experiment, threads, evidence);
      verdict = new DeviceVerdict(screen, evidence);
      verdict.addToReport("parameters: " + parameters.strip());
    }

    /** Returns whether a device could be measured, and none has failed the check. */
    boolean print(List<Listed> devices) {
      try {
        devices.forEach(this::add);
      } finally {
        table.lines().forEach(screen::line);
      }
      table.lines().forEach(verdict::addToReport);
      return verdict.print(check.comparisons()) && table.rows() > 0;
    }

    private void add(Listed device) {
      verdict.addToReport(device.name() + ": " + device.description());
      Backend hardware = device.backend();
      Optional<String> obstacle = obstacle(device, experiment);
      if (hardware != null && obstacle.isPresent() && hardware.unavailable().isPresent()) {
        verdict.incomplete(device.name(), device.name() + ": " + obstacle.get());
      } else if (hardware == null || obstacle.isPresent()) {
        screen.notice(device.name() + ": " + obstacle.orElse(device.description()));
      } else {
        try {
          measure(device.name(), hardware.using(device.count()));
        } catch (DeviceFailedException | DivergenceException e) {
          if (device.name().equals(Backend.CPU)) {
            throw e;
          }
          verdict.incomplete(device.name(), String.valueOf(e.getMessage()));
        }
      }
    }

    private void measure(String name, Backend device) {
      BackendSpeed speed = check.measure(name, device, AT_LEAST);
      table.add(
          name, text(speed.copyRate() * 1e-9), text(speed.stepSeconds() * 1e6), text(speed.updateSeconds() * 1e6), share(speed),
          text(speed.trialSeconds()), text(speed.loopSeconds()), HexFormat.of().toHexDigits(speed.digest()));
      if (!name.equals(Backend.CPU)) {
        check.compareFitLike(name, device);
      }
      screen.result(new Result(name, speed, check.comparisons().stream().filter(each -> each.device().equals(name)).toList()));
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

  /** The speed and the digests of a device as JSON. */
  private record Result(String device, BackendSpeed speed, List<DeviceCheck.Comparison> comparisons) {}
}
