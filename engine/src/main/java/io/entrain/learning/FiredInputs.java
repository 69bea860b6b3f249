package io.entrain.learning;

/** For each lane of a batch, the inputs whose spike traces have not merely decayed since the last update, in ascending order. */
final class FiredInputs {
  /** Inputs of all lanes; those of a lane are at indices from {@link #begin} to {@link #end}. Kernels read the field directly. */
  final int[] inputs;

  private final int[] end = new int[LaneLayout.LANES];
  private final int capacity;

  FiredInputs(int maxInputs) {
    capacity = maxInputs;
    inputs = new int[LaneLayout.LANES * capacity];
  }

  void clear() {
    for (int lane = 0; lane < end.length; lane++) {
      end[lane] = begin(lane);
    }
  }

  void add(int lane, int input) {
    inputs[end[lane]++] = input;
  }

  int begin(int lane) {
    return lane * capacity;
  }

  int end(int lane) {
    return end[lane];
  }
}
