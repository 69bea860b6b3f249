package io.entrain.perturbation;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.perturbation.ScreenResults.Row;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Writes the file of a screen. Its matrices are (perturbed neurons, units), and docs/reference/files.md lists them. */
public final class ScreenFile {
  private ScreenFile() {}

  /** The perturbation with the name of the files of its screen. If another screen has its words already, the name gets a checksum. */
  public static PerturbationChoice named(Path directory, PerturbationChoice choice) {
    String distinct = PerturbationNames.withChecksum(choice);
    boolean isFree = !Files.exists(BatchFolder.SCREENS.file(directory, distinct))
        && !isOfAnother(BatchFolder.SCREENS.file(directory, choice.fileName()), choice);
    return new PerturbationChoice(isFree ? choice.fileName() : distinct, choice.change(), choice.fromMs(), choice.toMs());
  }

  /** The check of the outputs decides about a damaged file, and one of another kind. */
  private static boolean isOfAnother(Path file, PerturbationChoice choice) {
    if (!Files.exists(file)) {
      return false;
    }
    try (Hdf5File stored = Hdf5File.open(file)) {
      PerturbationChoice other = PerturbationChoice.parse("", stored.text(PerturbationResultsFile.PERTURBATION));
      return !PerturbationNames.identity(other).equals(PerturbationNames.identity(choice));
    } catch (DataFileException | ConfigException _) {
      return false;
    }
  }

  /**
   * Replaces the screen in a data directory, and returns its file.
   *
   * @param periodS the beginning and the end of the perturbations, in seconds after the event that the recorded trials are aligned to
   * @param review the warnings
   */
  public static Path write(Path directory, ScreenResults screen, double[] periodS, JsonNode review, BatchFolder.Summary summary) {
    List<Row> rows = screen.rows();
    List<Estimate> othersHz = rows.stream().map(Row::othersHz).toList();
    Hdf5Writer writer = screen.weights().addTo(new Hdf5Writer(FileHeader.current(screen.parametersDigest())).compressed())
        .attribute("/", "trials", screen.trials())
        .attribute("/", "false_discovery_rate", ScreenResults.FALSE_DISCOVERY_RATE)
        .text(PerturbationResultsFile.PERTURBATION, screen.choice().toString())
        .text("review", review.toString())
        .doubles("period_s", periodS)
        .ints("screened", rows.stream().mapToInt(Row::neuron).toArray())
        .array("event_pairs", rows.stream().map(Row::eventPairs).toArray(int[][]::new))
        .array("rate_hz", matrix(rows, Row::ratesHz))
        .array("change_hz", matrix(rows, row -> row.change().meanHz()))
        .array("change_error_hz", matrix(rows, row -> row.change().errorHz()))
        .array("p_value", matrix(rows, Row::pValues))
        .array("q_value", screen.qValues())
        .blocks(
            "zero_by_construction", ElementType.INT32, new long[] {rows.size(), screen.units()}, rows.size(),
            row -> IntStream.range(0, screen.units()).map(unit -> rows.get(row).unreached().get(unit) ? 1 : 0).toArray())
        .doubles("mean_change_hz", Estimate.means(othersHz))
        .doubles("mean_change_error_hz", Estimate.errors(othersHz));
    return BatchFolder.SCREENS.write(directory, screen.choice().fileName(), writer, summary);
  }

  private static double[][] matrix(List<Row> rows, Function<Row, double[]> values) {
    return rows.stream().map(values).toArray(double[][]::new);
  }
}
