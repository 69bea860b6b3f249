package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.files.SafeText;
import io.entrain.hdf5.Hdf5File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what PyNWB, pandas and xarray write, and lets PyNWB read what Entrain writes. */
@Tag("slow")
class OtherToolsIT {
  private static final Path SCRIPT = Path.of("src/test/python/other_tools.py").toAbsolutePath();

  @TempDir
  static Path folder;
  private static String python = "";

  @BeforeAll
  static void writeFiles() throws IOException, InterruptedException {
    python = run(Path.of("../.ci/python-tools").toAbsolutePath().toString()).strip();
    run(python, SCRIPT.toString());
  }

  private static String run(String... command) throws IOException, InterruptedException {
    Path errors = folder.resolve("errors.txt");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectError(errors.toFile());
    builder.environment().put("PYTHONIOENCODING", "utf-8");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(Files.readString(errors)).isZero();
    return output;
  }

  private static CommandRun convert(String recording, String trials) {
    List<Object> words = new ArrayList<>(
        List.of("convert", folder.resolve(recording), folder.resolve("out.h5"), "--by", "side", "--bin", "500ms", "--smooth", "none"));
    words.addAll(recording.endsWith(".nc") ? List.of() : List.of("--align", "cue", "--window", "0s:1s"));
    words.addAll(trials.isEmpty() ? List.of() : List.of("--trials", folder.resolve(trials)));
    // One unit is observed only in a part of the session, which a table cannot state.
    words.addAll(recording.matches(".*\\.(nwb|nc)") ? List.of() : List.of("--drop-gaps"));
    return CommandRun.of(words.toArray());
  }

  private static void assertTrueRates(CommandRun run) throws IOException {
    assertThat(run.code()).as(run.err()).isZero();
    double[] expected = Files.readAllLines(folder.resolve("expected.txt")).stream().mapToDouble(Double::parseDouble).toArray();
    try (Hdf5File file = Hdf5File.open(folder.resolve("out.h5"))) {
      assertThat(file.doubles("rates")).containsExactly(expected, within(1e-4));
    }
  }

  @ParameterizedTest
  @CsvSource({"session.nwb,''", "counts.nc,''", "columns.xlsx,trials.xlsx", "columns.xlsx,trials.parquet", "session.nwb,timedelta.csv",
    "session.nwb,durations.parquet", "session.nwb,durations.xlsx", "lists.parquet,trials.xlsx", "rows.csv.gz,trials.xlsx",
    "second-sheet.xlsx,trials.xlsx"})
  void shouldGiveTheTrueRates(String recording, String trials) throws IOException {
    assertTrueRates(convert(recording, trials));
  }

  @ParameterizedTest
  @ValueSource(strings = {"trials.feather", "trials.h5"})
  void shouldGiveACommandThatConvertsWhatItDoesNotRead(String trials) throws IOException, InterruptedException {
    String message = convert("session.nwb", trials).err().strip();
    assertThat(message).contains("is not read: save it as CSV: python3 -c");

    run("sh", "-c", SafeText.shellWord(python) + message.substring(message.indexOf(" -c ")));

    assertTrueRates(convert("session.nwb", message.substring(message.lastIndexOf(' ') + 1)));
  }

  @Test
  void shouldFindTheAreasOfUnitsThatListAllElectrodesInTheLatestFormatOfHdf5() {
    CommandRun.succeed("convert", folder.resolve("latest.nwb"), folder.resolve("areas.h5"), "--keep-trials", "correct", "--drop-gaps");
    try (Hdf5File file = Hdf5File.open(folder.resolve("areas.h5"))) {
      assertThat(file.texts("neurons/area")).containsExactly("CTX", "CTX", "TH", "TH");
    }
  }

  /** As text, this table has 300 MB. */
  @Test
  void shouldStreamAParquetFileThatIsLargerThanTheHeapAndRefuseTooManySpikesAtOnce() throws IOException, InterruptedException {
    run(python, "-c", """
        import numpy, pandas
        for name, rows in (("comments", 500_000), ("many", 10_000_000)):
            row = numpy.arange(rows)
            comment = pandas.Categorical.from_codes(0 * row, ["x" * 600])
            pandas.DataFrame({"unit": row % 50, "spike_time": row * 1.37e-3, "comment": comment}).to_parquet(name + ".parquet")
        """);
    assertThat(convertInSmallHeap("comments.parquet")).contains("Parquet table", "units: 50 of 50 are used", "wrote ");
    assertThat(convertInSmallHeap("many.parquet")).contains("has at least 10000000 spikes", "-Xmx1g");
  }

  @ParameterizedTest
  @ValueSource(strings = {"brain.area", "brain_area"})
  void shouldReadAParquetColumnOfTextsWithMissingValuesInSeveralRowGroups(String column) throws IOException, InterruptedException {
    run(python, "-c", """
        import sys, numpy, pandas
        row = numpy.arange(9000)
        table = {sys.argv[1]: ["CA1", None, "V1"] * 3000, "unit": row % 6, "spike_time": row * 1.37e-3}
        pandas.DataFrame(table).to_parquet("areas.parquet", row_group_size=777)
        """, column);
    assertThat(
        CommandRun.succeed(
            "convert", folder.resolve("areas.parquet"), folder.resolve(column + ".h5"), "--window", "0s:1s",
            "--keep-units", "area == \"V1\""))
        .contains("units: 2 of 6 are used");
  }

  private static String convertInSmallHeap(String name) throws IOException {
    try (ChildJvm jvm = new ChildJvm(List.of("-Xmx256m"), "convert", folder.resolve(name), folder.resolve("out.h5"), "--window", "0s:1s")) {
      return String.join("\n", jvm.rest());
    }
  }

  @Test
  void shouldWriteSpikesThatPynwbOpensAndValidates() throws IOException, InterruptedException {
    Path recording = folder.resolve("session.h5");
    Path network = folder.resolve("network");
    CommandRun.succeed("convert", folder.resolve("session.nwb"), recording, "--align", "cue", "--window", "0s:400ms", "--by", "side");
    CommandRun.succeed("init", network, "--rates", recording);
    CommandRun.succeed("train", network, "-n", 2);
    CommandRun.succeed("test", network, "-n", 2, "--spikes", "all", "--spikes-format", "nwb");

    assertThat(run(python, SCRIPT.toString(), network.resolve("spikes.nwb").toString()).lines()).containsExactly(
        "['2', '5', '8', '11'] ['\u00C1rea', '\u00C1rea', '=2+2', '=2+2'] ['side = =left', 'side = right']", "True", "[]");
  }
}
