package io.entrain.job.fit;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.entrain.files.AtomicFile;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.job.Warning;
import io.entrain.request.FitSpec;
import io.entrain.result.provenance.Refits;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The fits of a cross-validation, as its directory stores them. Each fit has a data directory in it.
 *
 * @param spec the options of all fits, without a fold; its seed is the first one
 * @param seeds the number of consecutive seeds for each fold
 * @param recording the checksum of the recording
 * @param designOverrides those of all fits
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record CrossValidationPlan(FitSpec spec, int folds, int seeds, String recording, DesignOverrides designOverrides) {
  static final String FILE = "cross-validation-plan.json";

  /** One of the fits. {@code fold}: from 1. */
  record Fit(int fold, long seed, Path directory) {}

  /**
   * Reads the plan in a directory, if it has one.
   *
   * @throws DataFileException if the file is damaged
   */
  static Optional<CrossValidationPlan> read(Path directory) {
    return FitPlan.read(directory.resolve(FILE), CrossValidationPlan.class);
  }

  void write(Path directory) {
    AtomicFile.writeText(directory.resolve(FILE), ChecksummedJson.render(Json.of(this)));
  }

  /** The fits in a directory, ordered by fold and then by seed. */
  List<Fit> fits(Path directory) {
    long first = Objects.requireNonNull(spec.seed);
    return IntStream.range(0, folds * seeds).mapToObj(index -> {
      int fold = index / seeds + 1;
      long seed = first + index % seeds;
      return new Fit(fold, seed, Refits.newest(directory.resolve("fold" + fold + "-seed" + seed)));
    }).toList();
  }

  /** Those of the fits that have a checkpoint. */
  List<Fit> trainedFits(Path directory) {
    return fits(directory).stream().filter(fit -> DirectoryIdentity.of(fit.directory).isTrained()).toList();
  }

  /**
   * Merges the warnings of the fits. Those that differ only in their numbers appear once, after the folds that they concern.
   *
   * @param warnings those of each fit
   */
  static List<Warning> merge(List<Fit> fits, List<List<Warning>> warnings) {
    Map<String, Warning> first = new LinkedHashMap<>();
    Map<String, Set<Integer>> folds = new HashMap<>();
    for (int i = 0; i < fits.size(); i++) {
      for (Warning warning : warnings.get(i)) {
        String pattern = warning.kind() + warning.message().replaceAll("[-\\d., ]+", "");
        first.putIfAbsent(pattern, warning);
        folds.computeIfAbsent(pattern, _ -> new TreeSet<>()).add(fits.get(i).fold);
      }
    }
    return first.entrySet().stream().map(entry -> {
      List<String> numbers = Objects.requireNonNull(folds.get(entry.getKey())).stream().map(String::valueOf).toList();
      String others = numbers.size() == 1 ? "" : " (similarly " + String.join(", ", numbers.subList(1, numbers.size())) + ")";
      return new Warning(entry.getValue().kind(), "fold " + numbers.getFirst() + others + ": " + entry.getValue().message());
    }).toList();
  }
}
