package io.entrain.training.checkpoint;

import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.util.HexFormat;

/**
 * Identifies the weights from which a result was computed.
 *
 * @param loop the loop of their checkpoint; 0: the untrained network
 * @param digest their digest in hexadecimal digits; empty for the untrained network, and in results that do not store it
 */
public record WeightsId(int loop, String digest) {
  /** The initial weights. */
  public static final WeightsId UNTRAINED = new WeightsId(0, "");

  /** Name of the attribute, field or column with the loop. */
  public static final String LOOP = "checkpoint_loop";

  /** Name of the attribute, field or column with the digest. */
  public static final String DIGEST = "weights_digest";

  public static WeightsId of(Checkpoint checkpoint) {
    return new WeightsId(checkpoint.loop(), HexFormat.of().toHexDigits(checkpoint.weightsDigest()));
  }

  /** Reads the attributes of the root of a file. Either may be missing. */
  public static WeightsId read(Hdf5File file) {
    return new WeightsId(
        file.hasAttribute("/", LOOP) ? Math.toIntExact(file.integer("/", LOOP)) : 0,
        file.hasAttribute("/", DIGEST) ? file.textAttribute("/", DIGEST) : "");
  }

  /** Adds the attributes to the root of a file, and returns the writer. */
  public Hdf5Writer addTo(Hdf5Writer writer) {
    writer.attribute("/", LOOP, loop);
    return digest.isEmpty() ? writer : writer.attribute("/", DIGEST, digest);
  }

  /** Whether both are the same weights. If a digest is not known, the loop decides. */
  public boolean matches(WeightsId other) {
    return loop == other.loop && (digest.isEmpty() || other.digest.isEmpty() || digest.equals(other.digest));
  }
}
