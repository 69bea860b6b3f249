package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.config.expression.ValueText;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkMemory;
import io.entrain.files.Json;
import io.entrain.request.OptionConverters;
import io.entrain.training.DataSizes;
import io.entrain.training.TrainingForecast;
import io.entrain.training.TrainingForecast.LoopTime;
import io.entrain.training.TrainingForecast.Speed;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Estimates what the training of an experiment will need. */
@Command(
    name = "plan",
    description = {
      "Estimate memory, disk space and time before an experiment is initialised.",
      "Trains a network with these parameters in memory for some seconds. Writes no files."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain plan my-data",
      "  entrain plan my-data --output json       sizes in bytes and times in seconds, as JSON",
      "  entrain plan my-data --set Ncells=20000  for a larger network"
    })
public final class PlanCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private SharedOptions.Settings settings;
  @Mixin
  private SharedOptions.Output output;

  @Parameters(paramLabel = "DIR", description = "Data directory with the parameter file entrain.conf.")
  private Path directory;

  @Option(
      names = "--tasks",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      defaultValue = "1",
      description = "Number of conditions (default: ${DEFAULT-VALUE}).")
  private int tasks;

  @Override
  public Integer call() {
    Report.print(new TrainingForecast(directory, settings.given(), tasks), threads.count(), output.json(), out());
    return ExitCode.OK;
  }

  /** Prints a forecast. A separate class, so that {@code --help} does not load the engine. */
  private static final class Report {
    /** The time of an exchange of spikes between two nodes on one machine, and an assumed one between eight nodes with Ethernet. */
    private static final double FAST_EXCHANGE_S = 25e-6;
    private static final double SLOW_EXCHANGE_S = 200e-6;

    private Report() {}

    static void print(TrainingForecast forecast, int processors, boolean json, PrintWriter out) {
      Optional<Backend> gpu = Backend.named(Backend.GPU);
      Optional<NetworkMemory> ofGpu = gpu.flatMap(backend -> backend.deviceMemory(forecast.network(), 1));
      if (json) {
        out.println(json(forecast, ofGpu, forecast.measure(processors)));
        return;
      }
      printSizes(forecast.sizes(), out);
      ofGpu.ifPresent(
          memory -> print(
              out, "memory of a GPU", megabytes(memory.total()) + ", and " + megabytes(memory.checkpointCopy()) + " for the copy"));
      out.flush();
      printSpeed(forecast.sizes().neurons(), forecast.measure(processors), out);
      printExchanges(forecast, out);
    }

    private static void printExchanges(TrainingForecast forecast, PrintWriter out) {
      int exchanges = forecast.exchanges();
      print(out, "exchanges of spikes", exchanges + " in a loop, with synaptic_delay = " + ValueText.plain(forecast.delayMs()) + " ms");
      print(
          out, "  their time on a cluster",
          String.format(
              Locale.ROOT, "%.2f to %.2f s; a longer delay shortens it", FAST_EXCHANGE_S * exchanges, SLOW_EXCHANGE_S * exchanges));
    }

    private static void printSizes(DataSizes sizes, PrintWriter out) {
      NetworkMemory memory = sizes.memory();
      print(out, "neurons", String.valueOf(sizes.neurons()));
      print(out, "plastic inputs of a neuron", String.valueOf(sizes.plasticInputs()));
      print(out, "memory", megabytes(memory.total()));
      boolean shared = sizes.covariances() > 0 && sizes.covariances() < sizes.neurons();
      print(out, "  covariances P", megabytes(memory.covariances()) + (shared ? ", " + sizes.covariances() + " for all neurons" : ""));
      print(out, "  plastic synapses", megabytes(memory.plasticSynapses()));
      print(out, "  static synapses", megabytes(memory.staticSynapses()));
      print(out, "  stimulus and targets", megabytes(memory.tables()));
      print(out, "  state of the neurons", megabytes(memory.state()));
      print(out, "copy for checkpoints", megabytes(memory.checkpointCopy()) + " more, if there is enough memory");
      print(out, "files of init", megabytes(sizes.disk().initialisation()));
      print(out, "one checkpoint", megabytes(sizes.disk().checkpoint()));
    }

    private static void printSpeed(int neurons, Speed speed, PrintWriter out) {
      for (LoopTime time : speed.times()) {
        String count = time.threads() == 1 ? "1 thread" : time.threads() + " threads";
        print(out, "one loop, " + count, String.format(Locale.ROOT, time.seconds() < 10 ? "%.2g s" : "%.0f s", time.seconds()));
      }
      print(out, "best number of threads", String.valueOf(speed.best().threads()));
      if (speed.measuredNeurons() < neurons) {
        out.println("Times are extrapolated from a network of " + speed.measuredNeurons() + " neurons.");
      }
    }

    private static void print(PrintWriter out, String name, String value) {
      out.printf(Locale.ROOT, "%-28s%s%n", name, value);
    }

    private static String megabytes(long bytes) {
      return String.format(Locale.ROOT, bytes < 10_000_000 ? "%.1f MB" : "%.0f MB", bytes / 1e6);
    }

    private static Map<String, Long> json(NetworkMemory memory) {
      return Map.of(
          "covariances", memory.covariances(), "plastic_synapses", memory.plasticSynapses(), "static_synapses", memory.staticSynapses(),
          "tables", memory.tables(), "state", memory.state(), "total", memory.total(), "checkpoint_copy", memory.checkpointCopy());
    }

    private static String json(TrainingForecast forecast, Optional<NetworkMemory> ofGpu, Speed speed) {
      DataSizes sizes = forecast.sizes();
      Map<String, Object> values = new LinkedHashMap<>();
      values.put("neurons", sizes.neurons());
      values.put("plastic_inputs", sizes.plasticInputs());
      values.put("covariances", sizes.covariances());
      values.put("memory_bytes", json(sizes.memory()));
      ofGpu.ifPresent(memory -> values.put("gpu_memory_bytes", json(memory)));
      values.put("disk_bytes", Map.of("init", sizes.disk().initialisation(), "checkpoint", sizes.disk().checkpoint()));
      values.put("loop_s", speed.times().stream().collect(Collectors.toMap(time -> String.valueOf(time.threads()), LoopTime::seconds)));
      values.put("best_threads", speed.best().threads());
      values.put("measured_neurons", speed.measuredNeurons());
      values.put("exchanges", forecast.exchanges());
      return Json.of(values).toString();
    }
  }
}
