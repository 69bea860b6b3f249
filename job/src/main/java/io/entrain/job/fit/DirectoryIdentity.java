package io.entrain.job.fit;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.Sha256;
import io.entrain.job.variant.SweepFolder;
import io.entrain.request.FitSpec;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.table.FoldTables;
import io.entrain.training.checkpoint.CheckpointStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a directory holds, as its files say. Jobs ask it before they write, and {@link Continuation} then decides whether they may continue
 * this work. Sending and fetching compare the {@link #fingerprints} of two copies.
 */
public sealed interface DirectoryIdentity {
  /** The fingerprint that tells a cross-validation from anything else. */
  String KIND = "kind";

  /** Looks at a directory, which need not exist. This reads no file. */
  static DirectoryIdentity of(Path directory) {
    if (Files.exists(directory.resolve(CrossValidationPlan.FILE))) {
      return new Study(directory);
    }
    if (Files.exists(directory.resolve(FitPlan.FILE))) {
      return new Fit(directory);
    }
    if (!Files.isRegularFile(directory.resolve(ConfigLoader.FILE_NAME))) {
      return new Empty(directory);
    }
    return Files.isDirectory(directory.resolve(SweepFolder.NAME)) ? new Sweep(directory) : new Network(directory);
  }

  Path directory();

  /** The data directories of its networks, without the variants of a sweep. They need not exist yet. */
  default List<Path> networks() {
    return List.of(directory());
  }

  /** Whether one of these networks has a checkpoint, or the weights of a teacher. From then on, the recording and the options are fixed. */
  default boolean isTrained() {
    return networks().stream().anyMatch(
        network -> Files.exists(network.resolve(ConfigLoader.FILE_NAME))
            && (new CheckpointStore(network, "").highestLoop().isPresent() || ParameterSnapshot.learningRule(network).hasCopiedWeights()));
  }

  /**
   * What is decided about the work so far, by name. Further work adds entries, but changes none. So two directories are copies of the same
   * work if they agree in all entries that both have.
   *
   * @throws DataFileException if a plan is damaged
   */
  default Map<String, String> fingerprints() {
    return Map.of(KIND, "network");
  }

  /** Neither parameters nor a plan, but perhaps other files. */
  record Empty(Path directory) implements DirectoryIdentity {
    @Override
    public List<Path> networks() {
      return List.of();
    }
  }

  /** A parameter file, and perhaps the network that was initialised with it. A fit without a plan is of this kind, too. */
  record Network(Path directory) implements DirectoryIdentity {}

  /** A parameter file with the variants of a sweep. */
  record Sweep(Path directory) implements DirectoryIdentity {
    @Override
    public Map<String, String> fingerprints() {
      Map<String, String> all = new TreeMap<>(DirectoryIdentity.super.fingerprints());
      SweepFolder.storedSources(directory).ifPresent(sources -> all.put("sources of the sweep", Sha256.fingerprint(sources)));
      return all;
    }
  }

  /** A fit, in whichever stage. Once it is initialised, the files of its network tell it from others, too. */
  record Fit(Path directory) implements DirectoryIdentity {
    @Override
    public Map<String, String> fingerprints() {
      Map<String, String> all = new TreeMap<>(DirectoryIdentity.super.fingerprints());
      FitPlan.read(directory).ifPresent(plan -> all.putAll(ofPlan(plan.recording(), plan.spec())));
      return all;
    }
  }

  /** A cross-validation, with a fit for each fold and seed. */
  record Study(Path directory) implements DirectoryIdentity {
    /** The files that say how far it is to go, and what it has reached. */
    public static final List<String> PROGRESS_FILES = List.of(CrossValidationPlan.FILE, FoldTables.SCORES);

    @Override
    public List<Path> networks() {
      return CrossValidationPlan.read(directory).stream().flatMap(plan -> plan.fits(directory).stream())
          .map(CrossValidationPlan.Fit::directory).toList();
    }

    @Override
    public Map<String, String> fingerprints() {
      Map<String, String> all = new TreeMap<>(Map.of(KIND, "study"));
      CrossValidationPlan.read(directory).ifPresent(plan -> all.putAll(ofPlan(plan.recording(), plan.spec())));
      // A node describes plans that were sent to it, so the work must not depend on the number of fits that a plan claims.
      for (String fit : Directories.names(directory)) {
        Path parameters = directory.resolve(fit).resolve(ParameterSnapshot.FILE_NAME);
        if (Files.isRegularFile(parameters, LinkOption.NOFOLLOW_LINKS)) {
          all.put("parameters of " + fit, Provenance.Recording.of(parameters).sha256());
        }
      }
      return all;
    }
  }

  private static Map<String, String> ofPlan(String recording, FitSpec spec) {
    return Map.of("recording", recording, "options", Sha256.fingerprint(Continuation.fixedOptions(spec) + ", seed " + spec.seed));
  }
}
