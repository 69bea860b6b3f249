package io.entrain.engine.learning;

/** Covariances in single precision for a network in double precision. */
public final class NarrowedCovariance extends ConvertedGainState implements DoubleGainSolver {
  private final LaneLayout layout;
  private final FloatCovariance covariance;
  private final float[] floatR;
  private final float[] floatK;

  /** Allocated when it is first needed. */
  private float[] floatColumns = new float[0];

  public NarrowedCovariance(LaneLayout layout, FloatCovariance covariance) {
    super(covariance);
    this.layout = layout;
    this.covariance = covariance;
    floatR = new float[FloatPackedKernel.vectorLength(layout.maxInputs())];
    floatK = new float[floatR.length];
  }

  @Override
  public void update(int batch, double[] r, double[] k) {
    int size = layout.inputs(batch) * LaneLayout.LANES;
    for (int i = 0; i < size; i++) {
      floatR[FloatPackedKernel.BEGIN + i] = (float) r[DoublePackedKernel.BEGIN + i];
    }
    covariance.update(batch, floatR, floatK);
    for (int i = 0; i < size; i++) {
      k[DoublePackedKernel.BEGIN + i] = floatK[FloatPackedKernel.BEGIN + i];
    }
  }

  @Override
  public void columns(int batch, int first, int row, int end, double[] columns) {
    int size = (end - row) * FloatPackedKernel.WIDTH;
    if (floatColumns.length < size) {
      floatColumns = new float[size];
    }
    covariance.columns(batch, first, row, end, floatColumns);
    for (int i = 0; i < size; i++) {
      columns[i] = floatColumns[i];
    }
  }
}
