package io.entrain.training.checkpoint;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * File names of checkpoints. Data files have the same names as in TrainSpikingNet, apart from the extension. The names contain the epoch if
 * it is not 0, so that no writer can overwrite the files of another one.
 */
final class CheckpointNames {
  private static final Pattern MANIFEST = Pattern.compile("ckpt([0-9]{1,9})(?:-r([0-9]{1,18}))?\\.json");
  private static final Pattern BEST = Pattern.compile("ckpt-best(?:-r([0-9]{1,18}))?\\.json");
  private static final Pattern DATA =
      Pattern.compile("(?:wpWeightIn|P)-ckpt([0-9]{1,9})(?:-r([0-9]{1,18}))?(?:-s[0-9]+)?-n[0-9]+(?:-[0-9]+)?\\.h5");

  /** Data files of a single writer. Before format 2, {@code -r} and a number in such a name meant that the loop was saved again. */
  private static final Pattern WHOLE_DATA =
      Pattern.compile("(?:wpWeightIn|P)-ckpt([0-9]{1,9})(?:-[rs][0-9]+)?(?:-[0-9]+)?\\.h5");

  private CheckpointNames() {}

  static String manifest(CheckpointId id) {
    return "ckpt" + id.loop() + epoch(id.epoch()) + ".json";
  }

  /** Name of the file that names the best checkpoint of an epoch. */
  static String best(long epoch) {
    return "ckpt-best" + epoch(epoch) + ".json";
  }

  /**
   * The common part of the names of all data files of a part.
   *
   * @param save 0, or a unique number if an earlier save of the same checkpoint uses the names without a number
   * @param firstNeuron first neuron of the part; -1 if one writer saves the whole network
   */
  static String stem(CheckpointId id, long save, int firstNeuron) {
    return "ckpt" + id.loop() + epoch(id.epoch()) + (save == 0 ? "" : "-s" + save) + (firstNeuron < 0 ? "" : "-n" + firstNeuron);
  }

  /** The folder, counted from 1, to which a new training moves the checkpoints of an earlier one. */
  static String earlierFolder(int number) {
    return "earlier-" + number;
  }

  static String weights(String stem) {
    return "wpWeightIn-" + stem + ".h5";
  }

  /**
   * Name of a file of P.
   *
   * @param file number of the file, counted from 1
   */
  static String covariance(String stem, int file) {
    return "P-" + stem + (file == 1 ? "" : "-" + file) + ".h5";
  }

  /** The checkpoint to which a manifest belongs; empty if {@code name} is not that of a manifest. */
  static Optional<CheckpointId> manifestOf(String name) {
    return id(MANIFEST.matcher(name));
  }

  /** The checkpoint to which a data file belongs; empty if {@code name} is not that of a data file. */
  static Optional<CheckpointId> dataOf(String name) {
    Matcher whole = WHOLE_DATA.matcher(name);
    return whole.matches() ? Optional.of(new CheckpointId(Integer.parseInt(whole.group(1)), 0)) : id(DATA.matcher(name));
  }

  /** The epoch whose best checkpoint a file names; empty for other files. */
  static OptionalLong bestOf(String name) {
    Matcher matcher = BEST.matcher(name);
    return matcher.matches() ? OptionalLong.of(epoch(matcher.group(1))) : OptionalLong.empty();
  }

  /** The epoch that wrote a file; empty if the file does not belong to a checkpoint. */
  static OptionalLong epochOf(String name) {
    Optional<CheckpointId> id = manifestOf(name).or(() -> dataOf(name));
    return id.isPresent() ? OptionalLong.of(id.get().epoch()) : bestOf(name);
  }

  private static Optional<CheckpointId> id(Matcher matcher) {
    return matcher.matches()
        ? Optional.of(new CheckpointId(Integer.parseInt(matcher.group(1)), epoch(matcher.group(2))))
        : Optional.empty();
  }

  private static String epoch(long epoch) {
    return epoch == 0 ? "" : "-r" + epoch;
  }

  private static long epoch(String text) {
    return text == null ? 0 : Long.parseLong(text);
  }
}
