package io.entrain.gpu.ptx;

/** What an access to memory says about those before and after it. */
enum Order {
  /** Other threads must not use the word at the same time. */
  NONE,
  /** Other threads may use the word at the same time, but learn no more from it. */
  RELAXED,
  /** What the thread has seen before is visible to threads that read the value. */
  RELEASE,
  /** What is visible to the thread that wrote the value is visible afterwards. */
  ACQUIRE,
  /** Both. */
  BOTH;

  /** The order that an opcode names. Accesses by {@code atom} and {@code red} are atomic in any case. */
  static Order of(Statement statement) {
    if (statement.has("acq_rel")) {
      return BOTH;
    } else if (statement.has("release")) {
      return RELEASE;
    } else if (statement.has("acquire")) {
      return ACQUIRE;
    }
    boolean atomic = statement.opcode().startsWith("atom") || statement.opcode().startsWith("red");
    return atomic || statement.has("relaxed") || statement.has("volatile") ? RELAXED : NONE;
  }

  void afterRead(Warp warp, int lane, Space space) {
    if (this != NONE && space != Space.SHARED) {
      warp.block.grid().receive(warp, lane, warp.addresses[lane]);
      if (this == ACQUIRE || this == BOTH) {
        warp.block.clock().fence(warp.thread(lane));
      }
    }
  }

  void beforeWrite(Warp warp, int lane, Space space) {
    if (this != NONE && space != Space.SHARED) {
      if (this == RELEASE || this == BOTH) {
        warp.block.clock().fence(warp.thread(lane));
      }
      warp.block.grid().passOn(warp, lane, warp.addresses[lane]);
    }
  }
}
