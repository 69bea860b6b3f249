package io.entrain.cli.command;

import io.entrain.Entrain;
import io.entrain.LearningCurve;
import io.entrain.Progress;
import io.entrain.cli.output.ProgressDisplay;
import io.entrain.cli.output.Screen;
import io.entrain.cli.output.VisibleWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The experiment of the shell. Prints what happens during its operations. Public, because statements of the shell use it. */
public final class ShellSession implements Progress {
  private static @Nullable Entrain network;

  private final Screen screen =
      Screen.of(writer(System.out), writer(System.err));
  private final ProgressDisplay bar = new ProgressDisplay(screen);

  private ShellSession() {}

  /** Opens the experiment of the shell, before the shell starts. */
  static void open(Path directory) {
    network = Entrain.open(directory).withProgress(new ShellSession());
  }

  /** The experiment in the directory that the command names. */
  public static Entrain network() {
    return Objects.requireNonNull(network);
  }

  @Override
  public void loopCompleted(LearningCurve.Loop loop) {
    screen.line(
        String.format(
            Locale.ROOT, "loop %d, condition %d: %.2f Hz, correlation %.5f (%.2f s)", loop.number(), loop.task() + 1, loop.rateHz(),
            loop.correlation(), loop.seconds()));
  }

  @Override
  public void advanced(String phase, long done, long total) {
    bar.advanced(phase, done, total);
    if (done == total) {
      bar.close();
    }
  }

  @Override
  public void notice(String message) {
    screen.notice(message);
  }

  private static PrintWriter writer(PrintStream stream) {
    return new VisibleWriter(stream, VisibleWriter.charsetOf(stream));
  }
}
