package io.entrain.training.checkpoint;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.files.DataFileException;
import io.entrain.network.NeuronRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares two checkpoints bit for bit: loop, plastic weights and P of every neuron. It does not matter how the data is divided into files.
 * Needs no network, and memory for only two rows of P.
 */
public final class CheckpointComparison {
  private final Path directoryA;
  private final Path directoryB;
  private final Manifest a;
  private final Manifest b;

  private CheckpointComparison(Path directoryA, Manifest a, Path directoryB, Manifest b) {
    this.directoryA = directoryA;
    this.directoryB = directoryB;
    this.a = a;
    this.b = b;
  }

  /**
   * Verifies the checksums of both, then compares them.
   *
   * @throws DataFileException if one of them does not exist or is damaged
   */
  public static ComparisonReport compare(CheckpointLocation a, CheckpointLocation b) {
    CheckpointComparison comparison =
        new CheckpointComparison(a.directory(), openVerified(a), b.directory(), openVerified(b));
    return comparison.report();
  }

  private static Manifest openVerified(CheckpointLocation location) {
    CheckpointDirectory directory = new CheckpointDirectory(location.directory());
    Manifest manifest = new CheckpointCatalog(directory, "").located(location);
    NeuronRange all = new NeuronRange(0, manifest.format().neurons());
    new CheckpointReader(directory, manifest, VisibilityTimeout.NONE).verify(all, CheckpointContent.EVERYTHING);
    return manifest;
  }

  private ComparisonReport report() {
    List<String> differences = new ArrayList<>();
    addDifference(differences, "loop", a.loop(), b.loop());
    List<ComparisonReport.Table> tables = new ArrayList<>();
    if (a.format().equals(b.format())) {
      tables.add(compare("weights", CheckpointWriter.WEIGHTS, a.weights(), b.weights(), a.format().weights()));
      tables.add(compare("P", CheckpointWriter.COVARIANCE, a.covariance(), b.covariance(), a.format().covariance()));
    } else {
      addDifference(differences, "neurons", a.format().neurons(), b.format().neurons());
      addDifference(differences, "precision of weights", a.format().weights(), b.format().weights());
      addDifference(differences, "precision of P", a.format().covariance(), b.format().covariance());
    }
    List<String> notes = new ArrayList<>();
    addDifference(notes, "digest of the parameters", a.parametersDigest(), b.parametersDigest());
    return new ComparisonReport(side(directoryA, a), side(directoryB, b), differences, tables, notes);
  }

  private ComparisonReport.Table compare(
      String what, String table, List<NeuronFile> filesA, List<NeuronFile> filesB, Precision precision) {
    int differing = 0;
    ComparisonReport.@Nullable Difference first = null;
    try (RowSource rowsA = new RowSource(directoryA, filesA, table, new RowBuffer(precision));
        RowSource rowsB = new RowSource(directoryB, filesB, table, new RowBuffer(precision))) {
      for (int neuron = 0; neuron < a.format().neurons(); neuron++) {
        RealArray rowA = rowsA.row(neuron);
        RealArray rowB = rowsB.row(neuron);
        int index = mismatch(rowA, rowB);
        if (index >= 0) {
          differing++;
          first = first == null ? new ComparisonReport.Difference(neuron, index, value(rowA, index), value(rowB, index)) : first;
        }
      }
    }
    return new ComparisonReport.Table(what, a.format().neurons(), differing, first);
  }

  /** Index of the first number that differs in any bit, or exists in only one row; -1 if the rows are equal. */
  private static int mismatch(RealArray a, RealArray b) {
    long at = a.segment().mismatch(b.segment());
    return at < 0 ? -1 : (int) (at / a.precision().bytes());
  }

  private static String value(RealArray row, int index) {
    if (index >= row.length()) {
      return "nothing";
    }
    return switch (row) {
      case RealArray.Float32(float[] values) -> Float.toString(values[index]);
      case RealArray.Float64(double[] values) -> Double.toString(values[index]);
    };
  }

  private static ComparisonReport.Side side(Path directory, Manifest manifest) {
    Path file = directory.resolve(CheckpointNames.manifest(manifest.id()));
    return new ComparisonReport.Side(file, manifest.checkpoint(), manifest.format());
  }

  private static void addDifference(List<String> differences, String what, Object a, Object b) {
    if (!a.equals(b)) {
      differences.add(what + ": " + a + " and " + b);
    }
  }
}
