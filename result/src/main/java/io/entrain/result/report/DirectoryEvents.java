package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.entrain.files.DataFileException;
import io.entrain.perturbation.BatchFolder;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LoopSummary;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends what happens in a data directory to one browser, as server-sent events: each loop as it is completed, with its number as id, and
 * {@code results} at first and if other files have changed. Whoever trains the network does not take part in it.
 */
final class DirectoryEvents {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** Reading the learning curve takes at most this share of the time: one in {@value}. */
  private static final int READING = 100;

  /** A comment is sent after so many intervals without an event. It fails if the browser has gone. */
  private static final int QUIET = 20;

  private static final Pattern FIT = Pattern.compile("fold\\d+-seed.+");

  private final Path directory;
  private final OutputStream out;
  private int last;
  private @Nullable FileTime curve;

  /** {@code last}: number of the last loop that the browser has. */
  DirectoryEvents(Path directory, int last, OutputStream out) {
    this.directory = directory;
    this.last = last;
    this.out = out;
  }

  /** Sends events until the browser has gone, which is an exception, or the thread is interrupted. */
  void send() throws IOException {
    // Files may have changed since the browser has read them, above all while its tab was hidden and had no connection.
    Map<Path, FileTime> before = Map.of();
    int quiet = QUIET;
    while (!Thread.currentThread().isInterrupted()) {
      long begin = System.nanoTime();
      Map<Path, FileTime> now = files();
      boolean sent = sendLoops();
      if (!now.equals(before)) {
        event(last, JsonNodeFactory.instance.objectNode().put("kind", "results").toString());
        sent = true;
        before = now;
      }
      quiet = sent ? 0 : quiet + 1;
      if (quiet >= QUIET) {
        out.write(": still here\n\n".getBytes(StandardCharsets.UTF_8));
        out.flush();
        quiet = 0;
      }
      LockSupport.parkNanos(Math.max(INTERVAL.toNanos(), READING * (System.nanoTime() - begin)));
    }
  }

  /** Sends the loops that the browser does not have. If training has gone back to an earlier loop, the browser must read all anew. */
  private boolean sendLoops() throws IOException {
    FileTime changed = time(directory.resolve(LearningCurveFile.CSV));
    if (Objects.equals(changed, curve)) {
      return false;
    }
    curve = changed;
    List<LoopSummary> loops = read();
    int newest = loops.isEmpty() ? 0 : loops.getLast().loop();
    if (newest < last) {
      last = newest;
      event(last, JsonNodeFactory.instance.objectNode().put("kind", "results").toString());
      return true;
    }
    int known = last;
    for (LoopSummary loop : loops) {
      if (loop.loop() > known) {
        last = loop.loop();
        event(last, LoopEvent.of(loop).toString());
      }
    }
    return last > known;
  }

  /** A row that is being written is read the next time. */
  private List<LoopSummary> read() {
    try {
      return LearningCurveFile.read(directory);
    } catch (DataFileException _) {
      return List.of();
    }
  }

  private void event(int id, String data) throws IOException {
    out.write(("id: " + id + "\ndata: " + data + "\n\n").getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  /** When the files with results were changed, also in the fits of a cross-validation, except those that change with every loop. */
  private Map<Path, FileTime> files() {
    Map<Path, FileTime> times = new HashMap<>();
    Path perturbations = directory.resolve(PerturbationResultsFile.FOLDER);
    Stream<Path> own = Stream.of(directory, perturbations, BatchFolder.SCANS.in(directory), BatchFolder.SCREENS.in(directory))
        .flatMap(folder -> list(folder).stream()).filter(file -> ReportData.shows(directory.relativize(file).toString()));
    Stream<Path> ofFits = list(directory).stream().filter(fit -> FIT.matcher(String.valueOf(fit.getFileName())).matches())
        .map(fit -> fit.resolve(ProvenanceFile.FIT_SUMMARY));
    Stream.concat(own, ofFits).forEach(file -> times.put(file, Objects.requireNonNullElse(time(file), FileTime.fromMillis(0))));
    return times;
  }

  private static List<Path> list(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    } catch (IOException | UncheckedIOException _) {
      return List.of(); // The folder may not exist yet, or be replaced at this moment.
    }
  }

  private static @Nullable FileTime time(Path file) {
    try {
      return Files.getLastModifiedTime(file);
    } catch (IOException _) {
      return null;
    }
  }
}
