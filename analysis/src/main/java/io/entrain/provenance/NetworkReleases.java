package io.entrain.provenance;

import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says which releases have made the networks of a cross-validation or a sweep, which may have been continued after an upgrade. */
public final class NetworkReleases {
  static final String UNKNOWN = "unknown";

  private static final String SEPARATOR = "+";

  /** The number of networks that a warning names for each release. */
  private static final int MAX_NAMES = 10;

  private NetworkReleases() {}

  /** Such as {@code 0.6.0}, or {@code 0.6.0+0.7.0} if one release began the network and another finished it, or {@value #UNKNOWN}. */
  public static String of(Path network) {
    return stored(network).map(provenance -> String.join(SEPARATOR, provenance.versions())).orElse(UNKNOWN);
  }

  /** Records that this release works on a network that another one has begun. */
  public static void addThisRelease(Path network) {
    if (stored(network).filter(provenance -> !provenance.versions().contains(Release.version())).isPresent()) {
      ProvenanceFile.replace(ProvenanceFile.read(network).continued(), network);
    }
  }

  private static Optional<Provenance> stored(Path network) {
    try {
      return ProvenanceFile.stored(network);
    } catch (DataFileException _) {
      return Optional.empty(); // the jobs that need the file report the damage
    }
  }

  /** The warning for networks whose results are compared or averaged; empty if one release has made all of them. */
  public static Optional<String> warning(List<Path> networks) {
    Map<String, List<Path>> groups =
        networks.stream().collect(Collectors.groupingBy(NetworkReleases::of, TreeMap::new, Collectors.toList()));
    if (groups.size() < 2 && groups.keySet().stream().noneMatch(release -> release.contains(SEPARATOR))) {
      return Optional.empty();
    }
    String list =
        groups.entrySet().stream().map(group -> group.getKey() + " (" + names(group.getValue()) + ")").collect(Collectors.joining(", "));
    return Optional.of(
        "Several releases of Entrain have made these networks: " + list + ". Their methods can differ, so the results may not be "
            + "comparable. For results of one release, delete the directories that another one has worked on, and repeat the command "
            + "that made them.");
  }

  private static String names(List<Path> networks) {
    return networks.stream().limit(MAX_NAMES).map(network -> String.valueOf(network.getFileName())).collect(Collectors.joining("; "))
        + (networks.size() > MAX_NAMES ? " and " + (networks.size() - MAX_NAMES) + " more" : "");
  }
}
