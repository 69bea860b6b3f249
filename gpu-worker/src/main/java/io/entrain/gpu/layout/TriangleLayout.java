package io.entrain.gpu.layout;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.NumericsConfig;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Where a device keeps a few large covariances P: as packed lower triangles, one after another, without padding. */
public final class TriangleLayout {
  /** With more rows, a single thread needs a large part of a millisecond for a P. */
  private static final int MAX_ROWS_PER_THREAD = 128;

  /** With more covariances, a thread for each of them is enough to use the bandwidth of the memory. */
  private static final int MAX_COVARIANCES = 4096;

  private final PlasticLayout layout;

  /** The first neuron that has each P, ascending. */
  private final int[] owners;

  /** Index at which each P begins, and the end of the last one. */
  private final long[] begin;

  public TriangleLayout(PlasticLayout layout) {
    this.layout = layout;
    owners = IntStream.range(0, layout.range().size())
        .filter(local -> layout.inDegree(local) > 0 && layout.firstWithSameLane(local) == local).toArray();
    begin = new long[owners.length + 1];
    for (int i = 0; i < owners.length; i++) {
      begin[i + 1] = begin[i] + PlasticLayout.triangle(layout.inDegree(owners[i]));
    }
  }

  /**
   * Whether a device uses this layout, with a thread for each row of P, instead of a thread for each P. It does so if the covariances
   * are few for their size, unless they are rounded or updated with {@code PCompute = rows}.
   */
  public static boolean suits(NumericsConfig numerics, int covariances, int inputs) {
    boolean few = covariances <= (inputs > MAX_ROWS_PER_THREAD ? MAX_COVARIANCES : inputs);
    return covariances > 0 && few && !numerics.byRows() && numerics.covariance() instanceof CovarianceConfig.Stored stored
        && (stored.format() == CovarianceFormat.FLOAT32 || stored.format() == CovarianceFormat.FLOAT64);
  }

  public PlasticLayout plastic() {
    return layout;
  }

  /** Number of covariances. */
  public int count() {
    return owners.length;
  }

  /** Length of the array of all covariances. */
  public long length() {
    return begin[count()];
  }

  /** Index of the first number of the P of a neuron of the range; 0 if it has no plastic inputs. */
  public long begin(int local) {
    return layout.inDegree(local) == 0 ? 0 : begin[Arrays.binarySearch(owners, layout.firstWithSameLane(local))];
  }

  /** A structure {@code Batch} of the kernels for each P. */
  public long[] table() {
    long[] table = new long[2 * count()];
    for (int i = 0; i < count(); i++) {
      table[2 * i] = begin[i];
      table[2 * i + 1] = (long) layout.inDegree(owners[i]) << Integer.SIZE | layout.vector(owners[i], 0);
    }
    return table;
  }
}
