package io.entrain.cli;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.HeldResults;
import io.entrain.job.MainFile;
import io.entrain.training.TrainingListener;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sun.misc.Signal;

/**
 * The process {@code entrain engine}, in which the Python package runs its commands one after the other, so that Java starts and compiles
 * only once.
 *
 * <p>A request on standard input is the number of arguments and then the arguments, in UTF-8, each followed by a NUL character. The end of
 * the input acts like SIGTERM. Standard output has the line {@code ready}, and for each request {@code begin}, the lines of the command
 * after {@code out} or {@code err} and a space, and {@code end} with the exit code.
 *
 * <p>Between the requests {@code hold} and {@code release}, the results of all commands stay {@linkplain HeldResults held}, so that the
 * caller can read their files. {@code hold} can be repeated, and also takes files and directories that the caller is going to write.
 * {@code read} does the same, but takes the main files of stored results, and holds all their files.
 *
 * <p>While nothing is held, the process ends whenever a new one would serve better. If that is in place of {@code begin}, the command has
 * not run. If it is in place of {@code end}, the exit code of the process is that of the command.
 */
final class CommandServer {
  /** The argument that starts it. */
  static final String COMMAND = "engine";

  /** The time without a command after which the heap shrinks. A loop in Python should not have to let it grow again for each call. */
  private static final Duration IDLE_BEFORE_SHRINKING = Duration.ofMillis(Long.getLong("entrain.engine.shrink-after-ms", 3000));

  /** The further time after which the process ends. */
  private static final Duration IDLE_BEFORE_ENDING = Duration.ofMillis(Long.getLong("entrain.engine.end-after-ms", 600_000));

  /** A larger heap is given back before the call returns, because Python may need the memory at once for the results. */
  private static final long MAX_KEPT_HEAP_BYTES = Long.getLong("entrain.engine.max-kept-heap-bytes", 2L << 30);

  private static final String MIN_FREE_OPTION = "MinHeapFreeRatio";
  private static final String MAX_FREE_OPTION = "MaxHeapFreeRatio";
  private static final String MAX_FREE_PERCENT_WHILE_IDLE = "30";

  /** A program that catches Ctrl-C can send its next command before the same signal is handled here. */
  private static final Duration MAX_SIGNAL_DELAY = Duration.ofMillis(100);

  /** The requests that have arrived. An empty one stands for the end of the input. */
  private final BlockingQueue<String[]> requests = new LinkedBlockingQueue<>();
  private final List<String> classPathAtStart = classPathState();
  private final OutputStream answers;
  private volatile boolean busy;
  private volatile long beganNs;
  /** From {@code hold} to {@code release}; otherwise null. */
  private @Nullable HeldResults held;

  CommandServer(OutputStream answers) {
    this.answers = answers;
  }

  /** Runs the commands that arrive on standard input, and returns the exit code of the process. */
  int serve() {
    InputStream input = new BufferedInputStream(System.in);
    System.setIn(InputStream.nullInputStream());
    Thread.ofPlatform().daemon().name("entrain-requests").start(() -> read(input));
    ignoreCtrlCWhileIdle();
    PrintStream status = lines("");
    status.println("ready");
    boolean mustEnd = false;
    for (String[] args = nextRequest(); args.length > 0 && (held != null || hasSameClassPath()); args = nextRequest()) {
      beganNs = System.nanoTime();
      busy = true;
      status.println("begin");
      int code = run(args);
      mustEnd |= !canContinueAfter(args, code);
      if (mustEnd && held == null) {
        return code;
      } else if (mustEnd) {
        shrinkHeap();
      }
      busy = false;
      status.println("end " + code);
    }
    release();
    return ExitCode.OK;
  }

  private int run(String[] args) {
    try (PrintStream out = lines("out "); PrintStream err = lines("err ")) {
      PrintStream ofProcess = System.err;
      System.setOut(err); // what plugins and libraries print must not be taken for an answer
      System.setErr(err);
      try {
        return switch (args[0]) {
          case "hold" -> hold(args, HeldResults.Name::of, err);
          case "read" -> hold(args, file -> new MainFile(file).heldName(), err);
          case "release" -> release();
          default -> held == null
              ? Main.run(args, System.getenv(), out, err)
              : ScopedValue.where(JobConsole.HELD_BY_CALLER, held).call(() -> Main.run(args, System.getenv(), out, err));
        };
      } finally {
        System.setOut(ofProcess);
        System.setErr(ofProcess);
      }
    }
  }

  private int hold(String[] args, Function<Path, HeldResults.Name> naming, PrintStream err) {
    held = Objects.requireNonNullElseGet(held, HeldResults::new);
    try {
      List<HeldResults.Name> names = Stream.of(args).skip(1).map(Path::of).map(naming).toList();
      held.hold(names, reason -> err.println("entrain: " + TrainingListener.WAITING + reason), () -> false);
    } catch (InvalidPathException _) {
      // The command that gets this path says what is wrong with it.
    }
    return ExitCode.OK;
  }

  private int release() {
    if (held != null) {
      held.close();
      held = null;
    }
    return ExitCode.OK;
  }

  private PrintStream lines(String prefix) {
    return new PrintStream(new PrefixedLines(prefix, answers), true, StandardCharsets.UTF_8);
  }

  /**
   * A failure, such as a lack of memory, can leave threads, locks or half-initialised classes behind. A GPU stays open, with its memory and
   * its faults, until the process ends.
   */
  private static boolean canContinueAfter(String[] args, int code) {
    boolean mayHaveUsedGpus = System.getProperty(Backend.PROPERTY) != null || Stream.of(args).anyMatch(word -> word.startsWith("--gpu"));
    return code != ExitCode.FAILED && !mayHaveUsedGpus && Runtime.getRuntime().totalMemory() <= MAX_KEPT_HEAP_BYTES;
  }

  /** The arguments of the next command; none if the process is to end. */
  private String[] nextRequest() {
    try {
      String[] args = requests.poll(IDLE_BEFORE_SHRINKING.toMillis(), TimeUnit.MILLISECONDS);
      if (args == null) {
        shrinkHeap();
        args = requests.poll(IDLE_BEFORE_ENDING.toMillis(), TimeUnit.MILLISECONDS);
      }
      return args == null ? new String[0] : args;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new String[0];
    }
  }

  /** The collector gives memory back only if the free part of the heap has a bound, which would slow down commands. */
  private static void shrinkHeap() {
    HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    String minFree = jvm.getVMOption(MIN_FREE_OPTION).getValue();
    String maxFree = jvm.getVMOption(MAX_FREE_OPTION).getValue();
    jvm.setVMOption(MIN_FREE_OPTION, "0");
    jvm.setVMOption(MAX_FREE_OPTION, MAX_FREE_PERCENT_WHILE_IDLE);
    System.gc();
    jvm.setVMOption(MAX_FREE_OPTION, maxFree);
    jvm.setVMOption(MIN_FREE_OPTION, minFree);
  }

  private void read(InputStream input) {
    try {
      while (true) {
        String[] args = new String[Integer.parseInt(word(input))];
        for (int index = 0; index < args.length; index++) {
          args[index] = word(input);
        }
        requests.add(args);
      }
    } catch (IOException | NumberFormatException _) {
      requests.add(new String[0]);
      CallingProgram.terminate();
    }
  }

  private static String word(InputStream input) throws IOException {
    ByteArrayOutputStream word = new ByteArrayOutputStream();
    for (int next = input.read(); next != 0; next = input.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      word.write(next);
    }
    return word.toString(StandardCharsets.UTF_8);
  }

  /** A terminal and Jupyter send Ctrl-C to Python and all its children, also if it is meant for other code. */
  private void ignoreCtrlCWhileIdle() {
    try {
      Signal.handle(new Signal("INT"), _ -> {
        if (busy && System.nanoTime() - beganNs > MAX_SIGNAL_DELAY.toNanos()) {
          System.exit(ExitCode.INTERRUPTED);
        }
      });
    } catch (IllegalArgumentException _) {
      // This JVM handles no signals.
    }
  }

  private boolean hasSameClassPath() {
    return classPathState().equals(classPathAtStart);
  }

  /** Differs after a library, such as a plugin, was replaced, or was added to the folder of the others. */
  private static List<String> classPathState() {
    List<String> state = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      File library = new File(entry).getAbsoluteFile();
      state.add(library.length() + " " + library.lastModified() + " " + library.getParentFile().lastModified());
    }
    return state;
  }
}
