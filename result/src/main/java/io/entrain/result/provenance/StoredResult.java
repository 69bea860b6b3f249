package io.entrain.result.provenance;

import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * A file with results in a data directory, and whether it describes the current network.
 *
 * @param file its path in the directory
 * @param checkpointLoop the loop of the weights that it describes; 0: the untrained network
 * @param message says why it is not current, and which command renews it; empty if it is current
 */
public record StoredResult(Path file, int checkpointLoop, State state, String message) {
  /** How the weights of a result are related to those that jobs use by default. */
  public enum State {
    /** They are the same. */
    CURRENT,
    /** They are those of another checkpoint that still exists, or of the untrained network. The result may be shown with its message. */
    OTHER_CHECKPOINT,
    /** They were replaced. The result must not be shown. */
    STALE
  }

  /**
   * Checks the result before it is used.
   *
   * @param warnings receives the message if the result is that of another checkpoint
   * @throws ConfigException if it is stale
   */
  public void check(Consumer<String> warnings) {
    if (state == State.STALE) {
      throw new ConfigException(message);
    }
    if (state == State.OTHER_CHECKPOINT) {
      warnings.accept(message);
    }
  }
}
