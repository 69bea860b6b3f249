package io.entrain.client;

/** Is told how a transfer of files goes. */
public interface TransferListener {
  /** {@code done} of {@code total} bytes have passed through a phase, such as "sending". */
  void advanced(String phase, long done, long total);

  /** Files were sent, as the text says. */
  default void sent(String text) {
    notice(text);
  }

  /** Something that the user should know. */
  void notice(String text);
}
