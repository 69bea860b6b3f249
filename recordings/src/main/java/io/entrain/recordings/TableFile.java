package io.entrain.recordings;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A file with recorded tables.
 *
 * @param dataset name of the dataset; empty: the only one with 2 or 3 dimensions
 */
public record TableFile(Path path, Optional<String> dataset) {}
