package io.entrain.job.variant;

import io.entrain.config.ConfigException;
import io.entrain.config.Parameter;
import io.entrain.config.loading.BaseParameters;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.config.upgrade.EarlierParameters;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.TextFile;
import io.entrain.request.InitSources;
import io.entrain.request.SweepRequest;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.Refits;
import io.entrain.training.experiment.ColumnOrigins;
import io.entrain.training.experiment.NeuronAttributes;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder {@value #NAME} of a data directory: the networks of all its sweeps. Each has the parameters of the
 * directory, except for those that the sweep changed.
 */
public final class SweepFolder {
  /** Name of the folder in a data directory. */
  public static final String NAME = SweepRequest.FOLDER;

  /** Records the parameters that the networks have in common. */
  private static final String COMMON = "common.json";

  private static final String HEADER =
      "# What the networks of a sweep have in common. The other parameters are in %s.\n".formatted(GivenSettings.FILE_NAME);
  private static final GivenSettings ANY_SEED = new GivenSettings("", List.of(Setting.seed(0).line()));
  static final String OPTION = "--set";
  private static final String SOURCES = "the source of targets, inputs and wiring";
  private static final String NO_SOURCES = "none";

  private final Path folder;
  private final BaseParameters base;
  private final ParameterSnapshot common;

  private SweepFolder(Path directory, BaseParameters base, ParameterSnapshot common) {
    this.folder = directory.resolve(NAME);
    this.base = base;
    this.common = common;
  }

  /**
   * Opens the folder of a data directory, which need not exist yet.
   *
   * @param provenance what the networks are made from, besides the parameters
   * @throws ConfigException if a parameter of the directory is invalid, or has changed since a network was initialised
   */
  public static SweepFolder open(Path directory, Provenance provenance) {
    BaseParameters base = BaseParameters.of(directory);
    List<Parameter> parameters = new ArrayList<>(base.with(ANY_SEED).parameters());
    InitSources sources = Objects.requireNonNull(ProvenanceFile.relativeTo(directory, provenance).sources());
    parameters.add(new Parameter(SOURCES, origin(byFileNames(sources), provenance), "", Parameter.DERIVED));
    SweepFolder opened = new SweepFolder(directory, base, ParameterSnapshot.of(parameters));
    opened.requireUnchanged(parameters);
    return opened;
  }

  /** Where files lie does not matter, so that directories can be moved. A converted recording is recognised by its checksum. */
  private static String byFileNames(InitSources sources) {
    List<String> lines = sources.withFiles(Path.of(""), Path::getFileName).flags();
    return lines.isEmpty() ? NO_SOURCES : String.join(" ", lines);
  }

  private static String origin(String sources, Provenance provenance) {
    Provenance.Recording recording = provenance.recording();
    return recording == null
        ? sources
        : sources + " (recording " + recording.sha256() + ", held-out fold " + provenance.heldOutFold() + ")";
  }

  private void requireUnchanged(List<Parameter> parameters) {
    Path file = folder.resolve(COMMON);
    if (!Files.exists(file)) {
      return;
    }
    Map<String, String> stored = EarlierParameters.ofSweep(read(file), SOURCES, Objects.requireNonNull(common.values().get(SOURCES)));
    List<String> differences = new ParameterSnapshot(stored).differences(parameters);
    if (!differences.isEmpty() && hasNetworks()) {
      throw new ConfigException(
          "%s: the networks in it cannot be compared with new ones, because %s; rename or delete it, or give the earlier values with %s"
              .formatted(folder, String.join("; ", differences), OPTION));
    }
  }

  /** Whether a network, or the draft of its calibration, is initialised. Until then, a sweep with other parameters begins anew. */
  private boolean hasNetworks() {
    try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      return files.anyMatch(file -> file.endsWith(ParameterSnapshot.FILE_NAME));
    } catch (IOException e) {
      throw IoFailures.reading(folder, e);
    }
  }

  /** Describes what the networks in the folder of a data directory were made from; empty if that is not recorded. */
  public static Optional<String> storedSources(Path directory) {
    return Optional.of(directory.resolve(NAME).resolve(COMMON)).filter(Files::exists).map(file -> read(file).get(SOURCES));
  }

  private static Map<String, String> read(Path file) {
    return ParameterSnapshot.parse(TextFile.read(file)).values();
  }

  public Path path() {
    return folder;
  }

  /** Whether the settings of a network are valid only without the short lead-in that a fit has chosen. */
  public boolean needsLongerLeadIn(Combination combination) {
    return base.withLongerLeadIn(combination.given(OPTION)).isPresent();
  }

  void create() {
    Directories.create(folder);
    AtomicFile.writeText(folder.resolve(COMMON), common.json());
  }

  /**
   * The network with these settings. Creates nothing.
   *
   * @throws ConfigException if a setting is invalid
   */
  SweptNetwork network(Combination combination) {
    GivenSettings swept = combination.given(OPTION);
    GivenSettings given = base.withLongerLeadIn(swept).orElse(swept);
    Path target = Refits.newest(folder.resolve(combination.name()));
    return new SweptNetwork(combination, target, base.inCopy(given), () -> {
      base.copyTo(target, given, HEADER, NeuronAttributes.FILE);
      ColumnOrigins.noteCopy(target);
    });
  }
}
