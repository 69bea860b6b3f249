package io.entrain.config.parsing;

import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import io.entrain.config.ConfigException;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;

/**
 * Resolves {@code include} statements. Only files in the data directory can be included: no URLs, no resources of the class path, and no
 * symbolic links to files elsewhere. Paths are relative to the including file.
 */
final class ConfinedIncluder implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
  /** Files that each include the next one twice would be read more often with every level. */
  private static final int MAX_INCLUDES = 1000;

  private final Path directory;
  private final List<Path> including;
  /** The lengths of all files that were included so far, at any level. */
  private final IntSummaryStatistics included;

  /**
   * @param including the files being read, outermost first; the last one contains the {@code include}
   */
  ConfinedIncluder(Path directory, List<Path> including) {
    this(directory, including, new IntSummaryStatistics());
  }

  private ConfinedIncluder(Path directory, List<Path> including, IntSummaryStatistics included) {
    this.included = included;
    this.directory = directory;
    this.including = List.copyOf(including);
  }

  @Override
  public ConfigIncluder withFallback(ConfigIncluder fallback) {
    return this;
  }

  @Override
  public ConfigObject include(ConfigIncludeContext context, String what) {
    return includeFile(context, new File(what));
  }

  @Override
  public ConfigObject includeFile(ConfigIncludeContext context, File what) {
    Path file = including.getLast().resolveSibling(what.toPath()).normalize();
    requireConfined(file, what.toString());
    if (including.contains(file)) {
      throw refused(what.toString(), "includes itself");
    }
    String text = ParameterText.read(file);
    included.accept(text.length());
    if (included.getCount() > MAX_INCLUDES) {
      throw refused(what.toString(), "at most " + MAX_INCLUDES + " files can be included in all");
    }
    ParameterText.requireSmall(including.getFirst().toString(), "is too large with the files that it includes", included.getSum());
    List<Path> deeper = new ArrayList<>(including);
    deeper.add(file);
    return ParameterFile.parse(text, file.getFileName().toString(), new ConfinedIncluder(directory, deeper, included)).root();
  }

  private void requireConfined(Path file, String what) {
    if (!file.startsWith(directory)) {
      throw refused(what, "must be in the data directory");
    }
    if (!Files.isRegularFile(file)) {
      throw refused(what, "there is no such file");
    }
    try {
      if (!file.toRealPath().startsWith(directory.toRealPath())) {
        throw refused(what, "must be in the data directory, but is a link to a file outside of it");
      }
    } catch (IOException e) {
      throw refused(what, "cannot be read: " + e.getMessage());
    }
  }

  @Override
  public ConfigObject includeURL(ConfigIncludeContext context, URL what) {
    throw refused(what.toString(), "URLs cannot be included");
  }

  @Override
  public ConfigObject includeResources(ConfigIncludeContext context, String what) {
    throw refused(what, "resources of the class path cannot be included");
  }

  private ConfigException refused(String what, String rule) {
    return new ConfigException("include \"%s\": %s (%s)".formatted(what, rule, including.getLast().getFileName()));
  }
}
