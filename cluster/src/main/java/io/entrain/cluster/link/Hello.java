package io.entrain.cluster.link;

import io.entrain.files.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * The link that the connecting side asks for.
 *
 * @param run SHA-256 of the run's name, {@value #RUN_BYTES} bytes
 * @param from number of the connecting node
 * @param to number of the accepting node
 * @param delay synaptic delay in steps
 * @param nonce {@value #NONCE_BYTES} random bytes
 */
record Hello(byte[] run, long epoch, int from, int to, int neurons, int delay, byte[] nonce) {
  static final int RUN_BYTES = 32;
  static final int NONCE_BYTES = 32;
  static final int BYTES = RUN_BYTES + Long.BYTES + 4 * Integer.BYTES + NONCE_BYTES;

  static Hello to(int node, LinkEpoch epoch, byte[] nonce) {
    return new Hello(Sha256.of(epoch.run()), epoch.number(), epoch.self(), node, epoch.neurons(), epoch.delay(), nonce);
  }

  static Hello read(byte[] body) {
    ByteBuffer in = ByteBuffer.wrap(body);
    return new Hello(take(in, RUN_BYTES), in.getLong(), in.getInt(), in.getInt(), in.getInt(), in.getInt(), take(in, NONCE_BYTES));
  }

  private static byte[] take(ByteBuffer in, int count) {
    byte[] bytes = new byte[count];
    in.get(bytes);
    return bytes;
  }

  byte[] toBytes() {
    return ByteBuffer.allocate(BYTES).put(run).putLong(epoch).putInt(from).putInt(to).putInt(neurons).putInt(delay).put(nonce).array();
  }

  boolean isOfRun(String name) {
    return MessageDigest.isEqual(run, Sha256.of(name));
  }

  @Override
  public String toString() {
    return "node " + from + " for node " + to + " in epoch " + epoch;
  }
}
