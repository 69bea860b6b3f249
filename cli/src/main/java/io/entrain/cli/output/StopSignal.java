package io.entrain.cli.output;

import sun.misc.Signal;

/**
 * Handles signals during training. The first one stops training after the current loop. A second Ctrl-C ends the program at once; the last
 * complete checkpoint is kept. Other signals may be repeated, as batch systems and closed terminals do.
 */
final class StopSignal implements AutoCloseable {
  private final Screen screen;
  private final TerminationSignals signals;
  private boolean requested;
  private boolean interrupted;

  private StopSignal(Screen screen) {
    this.screen = screen;
    signals = TerminationSignals.listen(this::received);
  }

  static StopSignal listen(Screen screen) {
    return new StopSignal(screen);
  }

  synchronized boolean requested() {
    return requested;
  }

  @Override
  public void close() {
    signals.close();
  }

  synchronized void received(Signal signal) {
    boolean interrupt = signal.getName().equals("INT");
    if (interrupt && interrupted) {
      Runtime.getRuntime().halt(ExitCode.INTERRUPTED);
    }
    if (interrupt || !requested) {
      screen.notice("stopping after this loop, with a checkpoint" + (interrupt ? "; press Ctrl-C again to stop at once" : ""));
    }
    requested = true;
    interrupted |= interrupt;
  }
}
