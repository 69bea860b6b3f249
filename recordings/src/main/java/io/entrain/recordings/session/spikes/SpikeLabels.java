package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.session.KeyColumns;
import io.entrain.recordings.session.Meaning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * A categorical column with a value for each spike.
 *
 * @param codes returns for each spike the position of its value in {@code values}
 */
public record SpikeLabels(String name, int spikes, IntUnaryOperator codes, List<String> values) {
  public int code(int spike) {
    return codes.applyAsInt(spike);
  }

  public String value(int spike) {
    return values.get(code(spike));
  }

  /** Whether the name has a meaning, apart from words such as {@code spike} and {@code id}. */
  public boolean isCalled(Meaning meaning) {
    return meaning.fits(KeyColumns.stem(name));
  }

  /** The combinations of values that occur in some columns. Each is named by its parts with hyphens between them, such as {@code 7-1}. */
  public static SpikeLabels combine(List<SpikeLabels> parts, int spikes) {
    return parts.stream().reduce(SpikeLabels::and).orElseGet(() -> new SpikeLabels("", spikes, _ -> 0, List.of("")));
  }

  SpikeLabels and(SpikeLabels other) {
    return numbered(
        name + "," + other.name, spikes, spike -> (long) code(spike) * other.values.size() + other.code(spike),
        spike -> Condition.withoutZeroFraction(value(spike)) + "-" + Condition.withoutZeroFraction(other.value(spike)));
  }

  /** A column whose values are only counted. {@code codes}: not copied. */
  public static SpikeLabels ofCodes(String name, int[] codes, int count) {
    return new SpikeLabels(name, codes.length, spike -> codes[spike], Collections.nCopies(count, ""));
  }

  /** This column for some of the spikes. */
  public SpikeLabels select(int[] chosen) {
    return numbered(name, chosen.length, spike -> code(chosen[spike]), spike -> value(chosen[spike]));
  }

  /** A column with a value for each key, in the order in which the keys first occur. */
  private static SpikeLabels numbered(String name, int spikes, IntToLongFunction key, IntFunction<String> value) {
    Map<Long, Integer> known = new HashMap<>();
    List<String> names = new ArrayList<>();
    int[] codes = new int[spikes];
    Arrays.setAll(codes, spike -> known.computeIfAbsent(key.applyAsLong(spike), _ -> {
      names.add(value.apply(spike));
      return names.size() - 1;
    }));
    return new SpikeLabels(name, spikes, spike -> codes[spike], names);
  }

  /** Whether all spikes with the same value here have the same value in another column. */
  public boolean determines(SpikeLabels other) {
    return other.cells(codes, values.size()).isPresent();
  }

  /** Returns the value of each group of spikes, such as a unit or a trial; empty if the spikes of a group differ. */
  Optional<String[]> cells(IntUnaryOperator groupOfSpike, int groups) {
    int[] found = new int[groups];
    Arrays.fill(found, -1);
    for (int spike = 0; spike < spikes; spike++) {
      int group = groupOfSpike.applyAsInt(spike);
      int code = code(spike);
      if (found[group] >= 0 && found[group] != code) {
        return Optional.empty();
      }
      found[group] = code;
    }
    return Optional.of(Arrays.stream(found).mapToObj(code -> code < 0 ? "" : values.get(code)).toArray(String[]::new));
  }

  /** The value of each spike as a number. */
  public double[] numbers() {
    double[] numbers = values.stream().mapToDouble(Condition::number).toArray();
    return Vectors.of(spikes, spike -> numbers[code(spike)]);
  }

  /** Collects a column spike by spike. It needs memory for each spike only once the values differ within a unit. */
  public static final class Builder {
    /** A column with more values, beyond one for each unit, is a measurement such as the amplitude. */
    private static final int MAX_VALUES = 1 << 16;

    private final String name;
    private final boolean required;
    private final IntUnaryOperator unitOfSpike;
    private final Map<Object, Integer> known = new HashMap<>();
    private final List<String> values = new ArrayList<>();
    private int[] ofUnits = new int[0];
    private int[] ofSpikes = new int[0];
    private int spikes;

    /** {@code required}: whether the column is kept however many values it has. */
    public Builder(String name, boolean required, IntUnaryOperator unitOfSpike) {
      this.name = name;
      this.required = required;
      this.unitOfSpike = unitOfSpike;
    }

    public boolean isCategorical() {
      return required || values.size() <= MAX_VALUES + ofUnits.length;
    }

    /** Adds the text or the {@link Double} of the next spike. */
    public void add(Object value) {
      if (!isCategorical()) {
        return;
      }
      int code = encode(value);
      if (ofSpikes.length > 0 || !isValueOfUnit(unitOfSpike.applyAsInt(spikes), code)) {
        if (ofSpikes.length == 0) {
          ofSpikes = IntStream.range(0, spikes).map(this::code).toArray();
        }
        if (spikes == ofSpikes.length) {
          ofSpikes = Arrays.copyOf(ofSpikes, Math.clamp(spikes + spikes / 4L, spikes + 1, Integer.MAX_VALUE));
        }
        ofSpikes[spikes] = code;
      }
      spikes++;
    }

    private int encode(Object value) {
      Integer code = known.get(value);
      if (code == null) {
        String text = value instanceof Double number ? AttributeTable.cell(number) : value.toString();
        code = known.computeIfAbsent(Condition.withoutZeroFraction(text), _ -> {
          values.add(text);
          return values.size() - 1;
        });
        known.put(value, code);
      }
      return code;
    }

    /** The first spike of a unit sets its value. Stored codes count from 1, and 0 stands for a unit without spikes so far. */
    private boolean isValueOfUnit(int unit, int code) {
      if (unit >= ofUnits.length) {
        ofUnits = Arrays.copyOf(ofUnits, 2 * unit + 1);
      }
      if (ofUnits[unit] == 0) {
        ofUnits[unit] = code + 1;
      }
      return ofUnits[unit] == code + 1;
    }

    public int code(int spike) {
      return ofSpikes.length > 0 ? ofSpikes[spike] : ofUnits[unitOfSpike.applyAsInt(spike)] - 1;
    }

    public SpikeLabels build() {
      return new SpikeLabels(name, spikes, this::code, values);
    }
  }
}
