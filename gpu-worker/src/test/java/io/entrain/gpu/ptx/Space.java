package io.entrain.gpu.ptx;

/** What an address means. */
enum Space {
  GLOBAL, SHARED, PARAMETER, GENERIC;

  /** The memory that an instruction names. */
  static Space of(Statement statement) {
    return statement.has("global") ? GLOBAL : statement.has("shared") ? SHARED : statement.has("param") ? PARAMETER : GENERIC;
  }
}
