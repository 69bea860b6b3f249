package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.reading.ReadingOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes random sessions in each format and reads them again. The property {@code entrain.sessions} sets how many. */
class RandomSessionIT {
  private static final int SESSIONS = Integer.getInteger("entrain.sessions", 25);

  @TempDir
  Path directory;

  /** How a session is written. */
  private interface Writer {
    Path write(RandomSession session, UsualNames names, Path folder) throws IOException;
  }

  /** The formats, and what they can say. */
  enum Format {
    CSV(SessionFiles::csv, false, false),
    LINES(SessionFiles::lines, false, true),
    PHY(SessionFiles::phy, false, false),
    ALF(SessionFiles::alf, true, false),
    SPIKE_INTERFACE(SessionFiles::sorting, false, true),
    NPZ(SessionFiles::npz, true, true),
    HDF5((session, names, folder) -> SessionFiles.hdf5(session, names, folder.resolve("session.h5")), true, true),
    JULIA((session, names, folder) -> SessionFiles.hdf5(session, names, folder.resolve("session.jld2")), true, true),
    NWB(SessionFiles::nwb, true, true),
    MATLAB(SessionFiles::matlab, true, true);

    private final Writer writer;
    private final boolean trials;
    private final boolean silent;

    Format(Writer writer, boolean trials, boolean silent) {
      this.writer = writer;
      this.trials = trials;
      this.silent = silent;
    }
  }

  /** Names, orders and types are those that laboratories use. What cannot be understood is refused. */
  @ParameterizedTest
  @EnumSource
  void shouldReadTheSessionThatWasWritten(Format format) throws IOException {
    int refused = 0;
    for (int seed = 0; seed < SESSIONS; seed++) {
      RandomSession session = RandomSession.of(seed);
      Path folder = Files.createDirectory(directory.resolve("session" + seed));
      Path source = format.writer.write(session, new UsualNames(seed), folder);
      Optional<Path> trials = format.trials ? Optional.empty() : Optional.of(SessionFiles.trials(session, folder));
      SpikeRecording read;
      try {
        read = (SpikeRecording) RecordingSource.read(source, trials, ReadingOptions.DEFAULT, true, ProgressListener.NONE).recording();
      } catch (ConfigException | DataFileException _) {
        refused++;
        continue;
      }
      RandomSession expected = format == Format.LINES ? session.withoutAreas() : session;
      assertThat(RandomSession.text(read, format.silent)).as("seed %s", seed).isEqualTo(expected.text(format.silent));
    }
    assertThat(refused).as("refused sessions").isLessThan(SESSIONS / 10);
  }
}
