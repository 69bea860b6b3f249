package io.entrain.cluster.delivery;

import akka.serialization.SerializerWithStringManifest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes an {@link Envelope} as the length of its recipient, the recipient and the payload. Akka carries its type as the manifest. */
public final class EnvelopeSerializer extends SerializerWithStringManifest {
  /** Akka reserves the numbers up to 40. */
  private static final int IDENTIFIER = 100;

  /** Called by Akka. */
  public EnvelopeSerializer() {}

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object envelope) {
    return ((Envelope) envelope).type();
  }

  @Override
  public byte[] toBinary(Object envelope) {
    byte[] recipient = ((Envelope) envelope).recipient().getBytes(StandardCharsets.UTF_8);
    byte[] payload = ((Envelope) envelope).payload();
    return ByteBuffer.allocate(Integer.BYTES + recipient.length + payload.length).putInt(recipient.length).put(recipient).put(payload)
        .array();
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    int length = ByteBuffer.wrap(bytes).getInt();
    String recipient = new String(bytes, Integer.BYTES, length, StandardCharsets.UTF_8);
    return new Envelope(recipient, manifest, Arrays.copyOfRange(bytes, Integer.BYTES + length, bytes.length));
  }
}
