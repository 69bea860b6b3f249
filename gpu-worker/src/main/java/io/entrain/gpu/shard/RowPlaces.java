package io.entrain.gpu.shard;

import io.entrain.gpu.layout.PlasticLayout;

/**
 * Where a device keeps the row of numbers that a neuron has learned: in pieces of equal length, whose numbers are 32 apart. Neurons without
 * plastic inputs have pieces of length 0.
 */
interface RowPlaces {
  /** Length of a piece. */
  int length(int local);

  /** Index of the first number of a piece. The neuron must have plastic inputs. */
  long begin(int local, int piece);

  /** Number of pieces of each row. */
  default int pieces() {
    return 1;
  }

  /** The places after the row of a neuron is replaced by one of {@code length} numbers. */
  default RowPlaces forRow(int local, int length) {
    return this;
  }

  /** The first neuron of the range that has the same row; it may be the neuron itself. */
  default int firstEqual(int local) {
    return local;
  }

  /** Number of plastic inputs of the neuron, and in the upper 32 bits that of its batch. */
  long sizes(int local);

  static RowPlaces ofWeights(PlasticLayout layout) {
    return new RowPlaces() {
      @Override
      public int length(int local) {
        return layout.inDegree(local);
      }

      @Override
      public long begin(int local, int piece) {
        return layout.weight(local, 0);
      }

      @Override
      public long sizes(int local) {
        return layout.sizes(local);
      }
    };
  }

  /** Places of the weights before they are limited, and of their multipliers, which follow those of all neurons. */
  static RowPlaces ofBounds(PlasticLayout layout) {
    return new RowPlaces() {
      @Override
      public int length(int local) {
        return layout.inDegree(local);
      }

      @Override
      public int pieces() {
        return 2;
      }

      @Override
      public long begin(int local, int piece) {
        return (long) piece * layout.weights() + layout.weight(local, 0);
      }

      @Override
      public long sizes(int local) {
        return layout.sizes(local);
      }
    };
  }

  static RowPlaces ofCovariances(PlasticLayout layout) {
    return new RowPlaces() {
      @Override
      public int length(int local) {
        return Math.toIntExact(PlasticLayout.triangle(layout.inDegree(local)));
      }

      @Override
      public long begin(int local, int piece) {
        return layout.covariances(local);
      }

      @Override
      public int firstEqual(int local) {
        return layout.firstWithSameLane(local);
      }

      @Override
      public long sizes(int local) {
        return layout.sizes(local);
      }
    };
  }
}
