package io.entrain.engine.linalg;

import io.entrain.config.Precision;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;

/** An array of numbers in single or double precision, for code that handles both. The array is not copied. */
public sealed interface RealArray {
  int length();

  double get(int index);

  /** Stores a number, rounded to the precision of the array. */
  void set(int index, double value);

  /** Sets all numbers to 0. */
  default void clear() {
    switch (this) {
      case Float32(float[] singles) -> Arrays.fill(singles, 0);
      case Float64(double[] doubles) -> Arrays.fill(doubles, 0);
    }
  }

  Precision precision();

  /** The underlying {@code float[]} or {@code double[]}. */
  default Object array() {
    return this instanceof Float32(float[] singles) ? singles : ((Float64) this).values();
  }

  /** A view of the bytes of the array. */
  default MemorySegment segment() {
    return this instanceof Float32(float[] singles) ? MemorySegment.ofArray(singles) : MemorySegment.ofArray(((Float64) this).values());
  }

  static RealArray allocate(Precision precision, int length) {
    return switch (precision) {
      case FLOAT32 -> new Float32(new float[length]);
      case FLOAT64 -> new Float64(new double[length]);
    };
  }

  /** Returns a copy of the first {@code length} numbers, rounded to {@code precision}. */
  static RealArray copyOf(Precision precision, double[] values, int length) {
    return switch (precision) {
      case FLOAT32 -> {
        float[] singles = new float[length];
        for (int i = 0; i < length; i++) {
          singles[i] = (float) values[i];
        }
        yield new Float32(singles);
      }
      case FLOAT64 -> new Float64(Arrays.copyOf(values, length));
    };
  }

  /** Copies all numbers of {@code source}, which must have the same precision, to this array from index {@code at} on. */
  void copyFrom(RealArray source, int at);

  /** Single precision. */
  record Float32(float[] values) implements RealArray {
    @Override
    public int length() {
      return values.length;
    }

    @Override
    public double get(int index) {
      return values[index];
    }

    @Override
    public void set(int index, double value) {
      values[index] = (float) value;
    }

    @Override
    public Precision precision() {
      return Precision.FLOAT32;
    }

    @Override
    public void copyFrom(RealArray source, int at) {
      System.arraycopy(((Float32) source).values, 0, values, at, source.length());
    }
  }

  /** Double precision. */
  record Float64(double[] values) implements RealArray {
    @Override
    public int length() {
      return values.length;
    }

    @Override
    public double get(int index) {
      return values[index];
    }

    @Override
    public void set(int index, double value) {
      values[index] = value;
    }

    @Override
    public Precision precision() {
      return Precision.FLOAT64;
    }

    @Override
    public void copyFrom(RealArray source, int at) {
      System.arraycopy(((Float64) source).values, 0, values, at, source.length());
    }
  }
}
