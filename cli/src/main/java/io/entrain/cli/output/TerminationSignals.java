package io.entrain.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Signals that ask a process to end: from a user (INT), a closed terminal or connection (HUP), a service manager (TERM), or a batch system
 * before the time limit of a job (TERM, USR1, USR2 or XCPU). Ignored signals stay ignored, such as HUP under {@code nohup}.
 */
public final class TerminationSignals implements AutoCloseable {
  private static final List<String> NAMES = List.of("INT", "TERM", "HUP", "USR1", "USR2", "XCPU");
  /** The JVM keeps these ignored by itself. */
  private static final List<String> OF_THE_JVM = List.of("INT", "TERM", "HUP");

  private record Replaced(Signal signal, SignalHandler handler) {}

  private final List<Replaced> replaced = new ArrayList<>();

  private TerminationSignals() {}

  /** Passes the signals to the handler until this object is closed. Meanwhile they do not end the process. */
  public static TerminationSignals listen(SignalHandler handler) {
    TerminationSignals signals = new TerminationSignals();
    NAMES.forEach(name -> signals.handle(name, handler));
    return signals;
  }

  /** Skips signals that the system does not know or that the JVM uses: USR2, unless the script {@code entrain} has started it. */
  private void handle(String name, SignalHandler handler) {
    try {
      Signal signal = new Signal(name);
      SignalHandler before = Signal.handle(signal, handler);
      if (OF_THE_JVM.contains(name) || before == SignalHandler.SIG_DFL) {
        replaced.add(new Replaced(signal, before));
      } else {
        Signal.handle(signal, before);
      }
    } catch (IllegalArgumentException _) {
      // The signal keeps its default effect.
    }
  }

  /** Restores the previous handlers. */
  @Override
  public void close() {
    replaced.forEach(before -> Signal.handle(before.signal(), before.handler()));
  }

  /** Receives the signals that shut down a node. Static, because signals are sent to the whole process. */
  public static final class EndSignal {
    private static final CompletableFuture<Void> RECEIVED = new CompletableFuture<>();

    private EndSignal() {}

    /** Installs the signal handlers. From now on, signals are recorded and do not end the process. */
    public static void listen() {
      TerminationSignals.listen(_ -> RECEIVED.complete(null));
    }

    public static boolean received() {
      return RECEIVED.isDone();
    }

    /** Runs an action when a signal arrives, or at once if one has arrived already. The action must not block. */
    public static void whenReceived(Runnable action) {
      var _ = RECEIVED.thenRun(action);
    }
  }
}
