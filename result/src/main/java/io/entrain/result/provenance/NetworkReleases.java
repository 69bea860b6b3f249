package io.entrain.result.provenance;

import io.entrain.config.upgrade.EarlierMethods;
import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says which releases have made the networks of a cross-validation or a sweep, which may have been continued after an upgrade. */
public final class NetworkReleases {
  static final String UNKNOWN = "unknown";

  private static final String SEPARATOR = "+";

  /** The number of networks that a message names for each release. */
  private static final int MAX_NAMES = 10;

  private NetworkReleases() {}

  /** The version, or {@value #UNKNOWN}. If one release began the network and another finished it, both are joined by a plus sign. */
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

  /**
   * Whether only today's method has made a network.
   *
   * @throws DataFileException if its provenance is damaged
   */
  public static boolean hasTodaysMethod(Path network) {
    return ProvenanceFile.stored(network).map(Provenance::versions).orElse(List.of(UNKNOWN)).stream()
        .allMatch(version -> version.equals(Release.version()) || EarlierMethods.isAsToday(version));
  }

  /** Whether a single release has made all of these networks, and it is known which one. */
  static boolean haveOneKnownRelease(List<Path> networks) {
    List<String> releases = networks.stream().map(NetworkReleases::of).distinct().toList();
    return releases.size() == 1 && !releases.contains(UNKNOWN) && !releases.getFirst().contains(SEPARATOR);
  }

  /** Whether the results of these networks may be compared and averaged. */
  public static boolean haveOneMethod(List<Path> networks) {
    return networks.stream().allMatch(NetworkReleases::hasTodaysMethod) || haveOneKnownRelease(networks);
  }

  /** Says what is wrong with a stored cross-validation whose fits have several methods, and how to mend it; otherwise empty. */
  public static Optional<String> mixture(List<Path> fits) {
    return haveOneMethod(fits)
        ? Optional.empty()
        : Optional.of(
            "Several releases of Entrain have made these fits, by different methods: " + describe(fits)
                + ". Run 'entrain cross-validate' again: it repeats the fits of other methods, and keeps their files.");
  }

  /** The releases, each with the names of its networks. */
  static String describe(List<Path> networks) {
    return networks.stream().collect(Collectors.groupingBy(NetworkReleases::of, TreeMap::new, Collectors.toList())).entrySet().stream()
        .map(group -> group.getKey() + " (" + names(group.getValue()) + ")").collect(Collectors.joining(", "));
  }

  private static String names(List<Path> networks) {
    return networks.stream().limit(MAX_NAMES).map(network -> String.valueOf(network.getFileName())).collect(Collectors.joining("; "))
        + (networks.size() > MAX_NAMES ? " and " + (networks.size() - MAX_NAMES) + " more" : "");
  }
}
