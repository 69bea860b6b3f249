package io.entrain.attributes;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Chooses and orders the numbers of rows, such as those of units or trials. */
public final class Indices {
  private Indices() {}

  /** The numbers from 0 to {@code count - 1}. */
  public static int[] all(int count) {
    return IntStream.range(0, count).toArray();
  }

  /** The numbers below {@code count} that pass a test. */
  public static int[] where(int count, IntPredicate test) {
    return where(all(count), test);
  }

  public static int[] where(int[] indices, IntPredicate test) {
    return Arrays.stream(indices).filter(test).toArray();
  }

  /** A list whose elements are computed from their index whenever they are read. */
  public static <T> List<T> view(int size, IntFunction<T> element) {
    return new AbstractList<>() {
      @Override
      public T get(int index) {
        return element.apply(Objects.checkIndex(index, size));
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  /** Indices with equal keys keep their order. */
  public static int[] sortedBy(int[] indices, IntToDoubleFunction key) {
    return Arrays.stream(indices).boxed().sorted(Comparator.comparingDouble(key::applyAsDouble)).mapToInt(Integer::intValue).toArray();
  }
}
