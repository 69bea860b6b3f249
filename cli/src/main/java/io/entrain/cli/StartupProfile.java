package io.entrain.cli;

import com.sun.net.httpserver.HttpServer;
import io.entrain.cli.output.ExitCode;
import io.entrain.cluster.security.AccessToken;
import io.entrain.files.AtomicFile;
import io.entrain.hdf5.ElementType;
import io.entrain.training.metrics.NpzWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs typical commands without output, so that the JVM can record what they load. The script {@code entrain} keeps the record as an AOT
 * cache, with which the JVM starts faster. What the recorded commands do not need would make their start slower. Arguments: what to run,
 * and a directory, which {@code prepare} fills for {@code read}.
 */
final class StartupProfile {
  /** A network to read. */
  private static final int SMALL = 64;

  /** Fits of large recordings update many covariances side by side, with kernels that the example does not use. This network does. */
  private static final int MEDIUM = 928;

  /** Large enough for two threads, and for the JVM to compile the kernels: it also records what it needs to compile them sooner. */
  private static final int LARGE = 2048;

  /** That of the default network. From 32 on, networks have other kernels. */
  private static final int DEFAULT_L = 29;

  /** A recording to convert, with enough counts for the JVM to record how to compile its loops. */
  private static final int TRIALS = 200;
  private static final int BINS = 40;
  private static final int UNITS = 200;

  private StartupProfile() {}

  public static void main(String[] args) throws IOException {
    Path directory = Path.of(args[1]);
    switch (args[0]) {
      case "prepare" -> initialise(directory, SMALL);
      case "read" -> {
        run("--help");
        run("param", args[1]);
      }
      case "control" -> control(directory);
      case "convert" -> convert(directory);
      case "simulate" -> {
        initialise(directory, LARGE);
        run("train", args[1], "-n", "12", "-c", "2");
        run("test", args[1], "-n", "2", "--no-plot");
        initialiseWithNoise(Files.createDirectory(directory.resolve("noise")));
      }
      case "fit" -> {
        run("quickstart", directory.resolve("example").toString(), "--recording", "-n", "10");
        initialise(directory, MEDIUM);
        run("train", args[1], "-n", "4");
        trainTask(directory);
      }
      default -> throw new IllegalArgumentException(args[0]);
    }
    System.exit(ExitCode.OK); // threads of the engine may still be running
  }

  private static void initialise(Path directory, int neurons) throws IOException {
    String sizes = "Ncells = " + neurons + "\nK = " + neurons / 16 + "\nL = " + Math.min(neurons / 32, DEFAULT_L) + "\n";
    Files.writeString(directory.resolve("entrain.conf"), sizes + "seed = 1\n");
    run("init", directory.toString());
  }

  /** Large networks often have noise in place of static synapses, and so other kernels. The initial pass runs these. */
  private static void initialiseWithNoise(Path directory) throws IOException {
    Files.writeString(directory.resolve("entrain.conf"), "Ncells = " + LARGE + "\nK = 0\nL = " + DEFAULT_L + "\nsig = 0.65\nseed = 1\n");
    run("init", directory.toString());
    run("test", directory.toString(), "-n", "2");
  }

  /** Converts binned counts and a table of spikes, and inspects the result. */
  private static void convert(Path directory) throws IOException {
    int[] counts = new SplittableRandom(1).ints(TRIALS * BINS * UNITS, 0, 20).map(draw -> draw / 19).toArray();
    Path binned = directory.resolve("counts.npz");
    AtomicFile.write(binned, channel -> {
      NpzWriter npz = new NpzWriter(channel);
      npz.begin("counts", ElementType.INT32, TRIALS, BINS, UNITS);
      npz.put(counts);
      npz.begin("trial_side", ElementType.INT32, TRIALS);
      npz.put(IntStream.range(0, TRIALS).map(trial -> trial % 2).toArray());
      npz.finish();
    });
    String converted = directory.resolve("counts.h5").toString();
    run("convert", binned.toString(), converted, "--source-bin", "10ms", "--axes", "trial,time,unit", "--by", "side");
    run("inspect", converted);
    Path spikes = Files.writeString(
        directory.resolve("spikes.csv"),
        IntStream.range(0, counts.length / 10).filter(at -> counts[at] > 0).mapToObj(at -> at % UNITS + "," + at / 20_000.0)
            .collect(Collectors.joining("\n", "unit,time\n", "\n")));
    run("convert", spikes.toString(), directory.resolve("spikes.h5").toString());
  }

  /** Trains a small network to repeat its input. */
  private static void trainTask(Path directory) throws IOException {
    Path arrays = directory.resolve("task.npz");
    AtomicFile.write(arrays, channel -> {
      NpzWriter npz = new NpzWriter(channel);
      npz.begin("values", ElementType.INT32, TRIALS, BINS, 1);
      npz.put(IntStream.range(0, TRIALS * BINS).map(at -> at / BINS % 2 * 2 - 1).toArray());
      npz.finish();
    });
    String file = arrays.toString();
    run("train-task", directory.resolve("task").toString(), "--inputs", file, "--outputs", file, "--neurons", "64", "--batches", "300");
  }

  /** Asks a server that knows no runs. */
  private static void control(Path directory) throws IOException {
    byte[] nothing = "{\"runs\": [], \"nodes\": []}".getBytes(StandardCharsets.UTF_8);
    Path token = directory.resolve("token");
    AccessToken.readOrCreate(token);
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> {
      exchange.sendResponseHeaders(200, nothing.length);
      try (OutputStream out = exchange.getResponseBody()) {
        out.write(nothing);
      }
    });
    server.start();
    String address = "http://127.0.0.1:" + server.getAddress().getPort();
    for (String command : new String[] {"list", "nodes", "status"}) {
      run(command, "--address", address, "--token", token.toString());
    }
  }

  private static void run(String... command) {
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    Main.run(command, Map.of(), nowhere, nowhere);
  }
}
