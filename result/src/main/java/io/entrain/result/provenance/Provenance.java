package io.entrain.result.provenance;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.entrain.files.IoFailures;
import io.entrain.files.Sha256;
import io.entrain.fit.calibration.Calibration;
import io.entrain.request.FitSpec;
import io.entrain.request.InitSources;
import io.entrain.training.checkpoint.Checkpoint;
import io.entrain.training.checkpoint.WeightsId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a data directory was made from, and how. {@link ProvenanceFile} stores it. What is not known is null.
 *
 * @param program name and version of the program that initialised the directory
 * @param sources null if the directory was imported, or has learned recorded rates from files that are not known
 * @param recording the converted recording that the network learns; null if it learns something else
 * @param heldOutFold fold of the recording that the network does not learn, from 1; 0: it learns all trials
 * @param fit the options of the fit that made the directory, or the one that it is a variant of; without fold, seed and settings
 * @param pilotRun the short training with which the targets were refined; null if they were not
 * @param sweptFrom the directory of which this one is a variant in a sweep
 * @param selection the checkpoint that the last complete fit has scored
 * @param releases the versions that have initialised, calibrated or scored the network, in this order; null if there was only one
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Provenance(
    @Nullable String program,
    @Nullable Long seed,
    @Nullable InitSources sources,
    @Nullable Recording recording,
    @Nullable Integer heldOutFold,
    @Nullable FitSpec fit,
    @Nullable Refinement pilotRun,
    @Nullable Path sweptFrom,
    @Nullable Selection selection,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> releases) {
  /** A file, and the first 64 bits of its SHA-256 in hexadecimal digits. */
  public record Recording(Path file, String sha256) {
    /** Reads the file to compute its checksum. */
    public static Recording of(Path file) {
      try {
        return new Recording(file, Sha256.fingerprint(file));
      } catch (IOException e) {
        throw IoFailures.reading(file, e);
      }
    }
  }

  /**
   * How the targets were calibrated.
   *
   * @param afterMs as in {@link Calibration}
   * @param loopsPerTask the number of loops of each task that were planned for the training
   * @param complete whether the targets suit only the weights after the last loop
   * @param rounds the number of pilot runs
   */
  public record Refinement(double afterMs, int loopsPerTask, boolean complete, int rounds) {}

  /**
   * The checkpoint that later jobs use by default. This holds until the network is trained again.
   *
   * @param lastLoop the loop after which the fit ended
   * @param lastDigest digest of the weights after that loop, in hexadecimal digits
   * @param maxLoops the limit of loops that the fit had; null: the default
   */
  public record Selection(int loop, int lastLoop, String lastDigest, @Nullable Integer maxLoops) {
    /** Whether the fit ended with the newest of these checkpoints, which are listed newest first, and the selected one still exists. */
    public boolean appliesTo(List<Checkpoint> checkpoints) {
      return checkpoints.stream().anyMatch(checkpoint -> checkpoint.loop() == loop)
          && WeightsId.of(checkpoints.getFirst()).equals(new WeightsId(lastLoop, lastDigest));
    }
  }

  /** The provenance of a directory that neither a fit nor a sweep made. */
  public static Provenance of(@Nullable InitSources sources, @Nullable Recording recording, @Nullable Integer heldOutFold) {
    return new Provenance(null, null, sources, recording, heldOutFold, null, null, null, null, null);
  }

  /** The same with the version of this program, and the seed that the initialisation has used. */
  public Provenance created(long usedSeed) {
    List<String> all = program == null ? null : continued().releases; // another release may have written the draft of a calibration
    return new Provenance(Release.signature(), usedSeed, sources, recording, heldOutFold, fit, pilotRun, sweptFrom, selection, all);
  }

  /** The versions of the releases that have made the network; at least one. */
  public List<String> versions() {
    return Objects.requireNonNullElse(releases, List.of(program == null ? NetworkReleases.UNKNOWN : program.replace("entrain ", "")));
  }

  /** The same after this release has done a part of the work. */
  public Provenance continued() {
    List<String> all = Stream.concat(versions().stream(), Stream.of(Release.version())).distinct().toList();
    return new Provenance(program, seed, sources, recording, heldOutFold, fit, pilotRun, sweptFrom, selection, all.size() > 1 ? all : null);
  }

  /** The same after a fit, which may have found out the held-out fold. A release that only repeats a complete fit is not recorded. */
  public Provenance fitted(@Nullable Integer fold, Selection selected) {
    Provenance scored = new Provenance(program, seed, sources, recording, fold, fit, pilotRun, sweptFrom, selected, releases);
    return selection != null && selection.lastDigest.equals(selected.lastDigest) ? scored : scored.continued();
  }

  /** The same after a calibration. */
  public Provenance calibrated(Refinement refinement) {
    return new Provenance(program, seed, sources, recording, heldOutFold, fit, refinement, sweptFrom, selection, releases);
  }

  /** The provenance of a variant of the directory that has this one. */
  public Provenance variantOf(Path directory) {
    return new Provenance(null, null, sources, recording, heldOutFold, fit, pilotRun, directory, null, null);
  }

  /** The same with each file replaced. {@code change} receives the files resolved against {@code base}. */
  Provenance withFiles(Path base, UnaryOperator<Path> change) {
    return new Provenance(
        program, seed, sources == null ? null : sources.withFiles(base, change),
        recording == null ? null : new Recording(change.apply(base.resolve(recording.file)), recording.sha256), heldOutFold, fit, pilotRun,
        sweptFrom == null ? null : change.apply(base.resolve(sweptFrom)), selection, releases);
  }

  Provenance withSources(InitSources other) {
    return new Provenance(program, seed, other, recording, heldOutFold, fit, pilotRun, sweptFrom, selection, releases);
  }
}
