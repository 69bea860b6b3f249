package io.entrain.training.initialisation;

import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.jspecify.annotations.Nullable;

/**
 * Broyden's method for the targets at which the populations of a network have no errors. Steps and errors have the same unit: a step would
 * change the error of an isolated neuron by as much. In a network, higher targets of the inhibitory neurons can lower the rates of both
 * populations, so the search learns the effect of each step on each error.
 */
final class BroydenSearch {
  /** Faster neurons make more noise for each other, so a step is first expected to have this multiple of its effect. */
  private static final double FIRST_GAIN = 1.5;
  /** The errors are noisy and not linear, so no step is larger than this multiple of the largest one. */
  private static final double MAX_STEP = 1.5;

  /** The Jacobian of the errors, the step that was taken, and the errors that it should have given. */
  private record Round(DMatrixRMaj jacobian, DMatrixRMaj step, DMatrixRMaj expected) {}

  private @Nullable Round last;

  /** Returns the next step of each population. {@code measured}: their errors after the last step. */
  double[] step(double... measured) {
    DMatrixRMaj errors = new DMatrixRMaj(measured);
    DMatrixRMaj jacobian = CommonOps_DDRM.identity(measured.length);
    CommonOps_DDRM.scale(FIRST_GAIN, jacobian);
    if (last != null) {
      jacobian = last.jacobian.copy();
      DMatrixRMaj unexpected = CommonOps_DDRM.subtract(errors, last.expected, null);
      CommonOps_DDRM.multAddTransB(1 / CommonOps_DDRM.dot(last.step, last.step), unexpected, last.step, jacobian);
      // Only noise or a jump in the rates can reverse the orientation of a stable network.
      jacobian = CommonOps_DDRM.det(jacobian) > 0 ? jacobian : last.jacobian;
    }
    DMatrixRMaj inverse = jacobian.createLike();
    CommonOps_DDRM.pinv(jacobian, inverse);
    DMatrixRMaj step = CommonOps_DDRM.mult(-1, inverse, errors, null);
    double limit = MAX_STEP * CommonOps_DDRM.elementMaxAbs(errors);
    if (CommonOps_DDRM.elementMaxAbs(step) > limit) {
      CommonOps_DDRM.scale(limit / CommonOps_DDRM.elementMaxAbs(step), step);
    }
    CommonOps_DDRM.multAdd(jacobian, step, errors);
    last = new Round(jacobian, step, errors);
    return step.getData().clone();
  }
}
