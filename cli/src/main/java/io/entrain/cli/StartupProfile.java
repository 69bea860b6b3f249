package io.entrain.cli;

import com.sun.net.httpserver.HttpServer;
import io.entrain.cli.output.ExitCode;
import io.entrain.cluster.security.AccessToken;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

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
      case "simulate" -> {
        initialise(directory, LARGE);
        run("train", args[1], "-n", "12", "-c", "2");
        run("test", args[1], "-n", "2", "--no-plot");
      }
      case "fit" -> {
        run("quickstart", directory.resolve("example").toString(), "--recording", "-n", "10");
        initialise(directory, MEDIUM);
        run("train", args[1], "-n", "4");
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
