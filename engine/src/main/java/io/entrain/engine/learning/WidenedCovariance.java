package io.entrain.engine.learning;

/** Covariances in double precision for a network in single precision. */
public final class WidenedCovariance extends ConvertedGainState implements FloatGainSolver {
  private final LaneLayout layout;
  private final DoubleCovariance covariance;
  private final double[] doubleR;
  private final double[] doubleK;

  /** Allocated when it is first needed. */
  private double[] doubleColumns = new double[0];

  public WidenedCovariance(LaneLayout layout, DoubleCovariance covariance) {
    super(covariance);
    this.layout = layout;
    this.covariance = covariance;
    doubleR = new double[DoublePackedKernel.vectorLength(layout.maxInputs())];
    doubleK = new double[doubleR.length];
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    int size = layout.inputs(batch) * LaneLayout.LANES;
    for (int i = 0; i < size; i++) {
      doubleR[DoublePackedKernel.BEGIN + i] = r[FloatPackedKernel.BEGIN + i];
    }
    covariance.update(batch, doubleR, doubleK);
    for (int i = 0; i < size; i++) {
      k[FloatPackedKernel.BEGIN + i] = (float) doubleK[DoublePackedKernel.BEGIN + i];
    }
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    int size = (end - row) * DoublePackedKernel.WIDTH;
    if (doubleColumns.length < size) {
      doubleColumns = new double[size];
    }
    covariance.columns(batch, first, row, end, doubleColumns);
    for (int i = 0; i < size; i++) {
      columns[i] = (float) doubleColumns[i];
    }
  }
}
