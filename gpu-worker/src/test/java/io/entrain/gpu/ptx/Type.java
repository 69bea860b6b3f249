package io.entrain.gpu.ptx;

/**
 * The type of a value in a register or in memory.
 *
 * @param kind {@code s} signed, {@code u} unsigned, {@code f} floating point, {@code b} bits
 * @param bytes its size
 */
record Type(char kind, int bytes) {
  /** The last type that an opcode names. */
  static Type of(Statement statement) {
    String opcode = statement.opcode();
    return parse(opcode.substring(opcode.lastIndexOf('.') + 1));
  }

  /** For example {@code u32}. */
  static Type parse(String name) {
    return new Type(name.charAt(0), Integer.parseInt(name.substring(1)) / 8);
  }

  /** The value as a number of 64 bits: with its sign if the type has one. */
  long extend(long value) {
    int shift = Long.SIZE - 8 * bytes;
    return kind == 's' ? value << shift >> shift : value << shift >>> shift;
  }
}
