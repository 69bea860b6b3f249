package io.entrain.engine.learning;

/** The error of a neuron is not finite: training has diverged. It has to stop, because the error would spread to other neurons. */
public final class DivergenceException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** {@code neuron} counts from 0, {@code step} from 1. */
  public DivergenceException(int neuron, int step, double error) {
    super(
        "the error of neuron %d at step %d is %s: training diverged; a larger penlambda, smaller targets or a smaller dt may help"
            .formatted(neuron + 1, step, error));
  }

  private DivergenceException(String message, DivergenceException cause) {
    super(message, cause);
  }

  /** Returns the same exception with the loop in its message. */
  public DivergenceException inLoop(int loop) {
    return new DivergenceException("loop %d: %s".formatted(loop, getMessage()), this);
  }
}
