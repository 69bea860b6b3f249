package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.Instruction.LANES;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Where a kernel keeps its values. There are three kinds of registers: words (32 bits and less), longs and predicates. Constants are
 * registers too, which nobody writes.
 */
final class Registers {
  /** What every warp knows, in this order after the first register. */
  private static final List<String> SPECIAL = List.of("%tid.x", "%ntid.x", "%ctaid.x", "%nctaid.x", "%laneid", "%warpid");

  /** Launches have one dimension. */
  private static final Map<String, Integer> FIXED =
      Map.of("%tid.y", 0, "%tid.z", 0, "%ntid.y", 1, "%ntid.z", 1, "%ctaid.y", 0, "%ctaid.z", 0, "%nctaid.y", 1, "%nctaid.z", 1);

  private final Map<String, Integer> words = new HashMap<>();
  private final Map<String, Integer> longs = new HashMap<>();
  private final Map<String, Integer> predicates = new HashMap<>();
  private final Map<String, Long> symbols;
  private final List<Integer> wordValues = new ArrayList<>();
  private final List<Long> longValues = new ArrayList<>();
  private final List<Integer> predicateValues = new ArrayList<>();

  /** @param symbols addresses of variables and parameters */
  Registers(Map<String, Long> symbols) {
    this.symbols = symbols;
    wordValues.add(0);
    longValues.add(0L);
    for (String name : SPECIAL) {
      words.put(name, wordValues.size());
      wordValues.add(0);
    }
  }

  /** Declares registers: {@code .b32 %r<732>} or {@code .b32 a, b}. */
  void declare(String type, String names) {
    for (String name : Statement.split(names)) {
      int bracket = name.indexOf('<');
      if (bracket < 0) {
        add(type, name);
      } else {
        int count = Integer.parseInt(name.substring(bracket + 1, name.indexOf('>')));
        for (int i = 0; i < count; i++) {
          add(type, name.substring(0, bracket) + i);
        }
      }
    }
  }

  private void add(String type, String name) {
    if (type.equals(".pred")) {
      predicates.put(name, predicateValues.size());
      predicateValues.add(0);
    } else if (type.endsWith("64")) {
      longs.put(name, longValues.size());
      longValues.add(0L);
    } else {
      words.put(name, wordValues.size());
      wordValues.add(0);
    }
  }

  /** Where the first lane of a word is. */
  int word(String operand) {
    Integer fixed = FIXED.get(operand);
    String name = fixed == null ? operand : fixed.toString();
    return LANES * words.computeIfAbsent(name, key -> {
      wordValues.add((int) constant(key));
      return wordValues.size() - 1;
    });
  }

  /** Where the first lane of a 64-bit value is. */
  int longWord(String operand) {
    return LANES * longs.computeIfAbsent(operand, key -> {
      longValues.add(constant(key));
      return longValues.size() - 1;
    });
  }

  /** The number of a predicate. */
  int predicate(String operand) {
    return predicates.computeIfAbsent(operand, key -> {
      predicateValues.add(constant(key) == 0 ? 0 : Instruction.ALL);
      return predicateValues.size() - 1;
    });
  }

  /** Whether an operand is a register of 64 bits. */
  boolean isLong(String operand) {
    return longs.containsKey(operand) && operand.startsWith("%");
  }

  /** The predicates when a warp starts. */
  int[] initialPredicates() {
    return predicateValues.stream().mapToInt(value -> value).toArray();
  }

  /** The words of all lanes when a warp starts. */
  int[] initialWords() {
    int[] values = new int[LANES * wordValues.size()];
    for (int i = 0; i < wordValues.size(); i++) {
      Arrays.fill(values, LANES * i, LANES * (i + 1), wordValues.get(i));
    }
    return values;
  }

  /** The 64-bit values of all lanes when a warp starts. */
  long[] initialLongs() {
    long[] values = new long[LANES * longValues.size()];
    for (int i = 0; i < longValues.size(); i++) {
      Arrays.fill(values, LANES * i, LANES * (i + 1), longValues.get(i));
    }
    return values;
  }

  /** Writes what a warp knows into its words. */
  static void setSpecial(int[] words, int warp, ThreadBlock block) {
    for (int lane = 0; lane < LANES; lane++) {
      int[] values = {warp * LANES + lane, block.threads(), block.number(), block.blocks(), lane, warp};
      for (int i = 0; i < values.length; i++) {
        words[LANES * (i + 1) + lane] = values[i];
      }
    }
  }

  private long constant(String text) {
    Long address = symbols.get(text);
    if (address != null) {
      return address;
    }
    try {
      if (text.startsWith("0f") || text.startsWith("0d")) {
        return Long.parseUnsignedLong(text.substring(2), 16);
      }
      String digits = text.endsWith("U") ? text.substring(0, text.length() - 1) : text;
      return digits.startsWith("0x") ? Long.parseUnsignedLong(digits.substring(2), 16) : new java.math.BigInteger(digits).longValue();
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("unknown operand " + text, e);
    }
  }
}
