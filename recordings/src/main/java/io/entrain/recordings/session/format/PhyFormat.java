package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.AreaColumn;
import io.entrain.recordings.session.reading.AttributeJoin;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.SpikesOfUnits;
import io.entrain.recordings.session.spikes.UnitLabels;
import io.entrain.recordings.session.storage.NumpyArray;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A folder that Kilosort wrote and Phy may have changed: {@code spike_times.npy} in samples, {@code spike_clusters.npy} or {@code
 * spike_templates.npy}, {@code params.py} with the sampling rate, and tables {@code cluster_*.tsv}. Python code is never executed. There
 * are no trials.
 */
final class PhyFormat implements RecordingFormat {
  private static final String TIMES = "spike_times.npy";
  private static final String ALIGNED = "(?i)spike_times_.*(adj|align|sync|correct).*\\.npy";
  private static final double OVERFLOW = 0x1p32;
  private static final String PARAMETERS = "params.py";
  /** A number of Python, after which no further calculation follows. */
  private static final Pattern RATE =
      Pattern.compile("(?m)^\\s*sample_rate\\s*=\\s*([0-9][0-9_]*\\.?[0-9_]*(?:[eE][+]?[0-9]+)?)\\s*(?=$|#|;|if\\b)");

  /** The table to which Phy copies all others when it saves. It may be older than they are, so their values replace its own. */
  private static final String SUMMARY = "cluster_info";

  private static final long MAX_PARAMETERS = 1 << 20;

  @Override
  public String name() {
    return "Kilosort or Phy folder";
  }

  @Override
  public boolean recognises(Path source) {
    return Files.exists(source.resolve(TIMES));
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    ReadingOptions known = withSamplingRate(source, options, log);
    UnitLabels clusters = UnitLabels.of(clusters(source, log));
    String name = options.dataset().orElseGet(() -> timesFile(source, log));
    double[] times = NumpyArray.read(log.read(source.resolve(name))).numbers();
    if (times.length != clusters.unitOfSpike().length) {
      throw new DataFileException(
          source.resolve(name),
          "has " + times.length + " spikes",
          "must have as many as there are clusters: " + clusters.unitOfSpike().length);
    }
    if (Arrays.stream(times).anyMatch(time -> time != Math.rint(time))) {
      log.note(name + " has fractions, so its times are taken as seconds, not as numbers of samples");
    } else {
      undoOverflow(times, name, log);
      known.toSeconds(times, log);
    }
    log.use(name, Role.SPIKE_TIMES);
    Recording recording =
        SpikesOfUnits.group(times, clusters.unitOfSpike(), attributes(source, clusters.units(), log), Trials.none(), log);
    List<String> names = SessionFolder.fileNames(source);
    log.ignore(names.stream().filter(file -> file.toLowerCase(Locale.ROOT).contains("trial")).toList(), "--trials can name it");
    log.ignore(names, "it says nothing about the spikes that is needed here");
    return recording;
  }

  /** The file with the times that TPrime, or a similar program, has aligned to the clock of the events; otherwise that of the sorter. */
  private static String timesFile(Path source, ReadingLog log) {
    List<String> aligned = Directories.names(source).stream().filter(name -> name.matches(ALIGNED)).toList();
    if (aligned.size() > 1) {
      throw new DataFileException(source, "has several files with aligned spike times", "choose one with --dataset: " + aligned);
    }
    aligned.forEach(
        name -> log.note(
            "the spike times are those of " + name + ", which were aligned to the clock of the events; --dataset " + TIMES
                + " reads those of the sorter"));
    return aligned.isEmpty() ? TIMES : aligned.getFirst();
  }

  /** Numbers of samples with 32 bits run over after 20 or 40 hours at 30 kHz. Sorters write them in order, so this can be undone. */
  private static void undoOverflow(double[] samples, String name, ReadingLog log) {
    double added = 0;
    for (int spike = 1; spike < samples.length; spike++) {
      if (Math.abs(samples[spike - 1] - samples[spike] - added - OVERFLOW) < OVERFLOW / 100) {
        added += OVERFLOW;
        log.note("overflow: the samples in " + name + " have 32 bits and ran over; 2^32 is added to the later ones");
      }
      samples[spike] += added;
    }
  }

  /** The cluster of each spike. Phy changes {@code spike_clusters.npy}; Kilosort alone may write only the templates. */
  private static double[] clusters(Path source, ReadingLog log) {
    Path edited = source.resolve("spike_clusters.npy");
    Path templates = source.resolve("spike_templates.npy");
    if (!Files.exists(edited) && !Files.exists(templates)) {
      throw new DataFileException(source, "has no spike_clusters.npy", "must have the unit of each spike there or in spike_templates.npy");
    }
    Path chosen = Files.exists(edited) ? edited : templates;
    log.use(chosen.getFileName().toString(), Role.SPIKE_UNITS);
    return NumpyArray.read(log.read(chosen)).numbers();
  }

  private static ReadingOptions withSamplingRate(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    try {
      return options.withStatedRate(samplingHz(source, options.samplingHz().isEmpty() ? log : new ReadingLog()), log);
    } catch (DataFileException e) {
      return options.withSamplingRate(options.samplingHz().orElseThrow(() -> e));
    }
  }

  private static double samplingHz(Path source, ReadingLog log) throws IOException {
    Path file = source.resolve(PARAMETERS);
    if (!Files.exists(file)) {
      throw new DataFileException(source, "has no " + PARAMETERS, "give the sampling rate, for instance with --sampling-rate 30000");
    }
    String text = Files.size(file) > MAX_PARAMETERS ? "" : new String(Files.readAllBytes(log.read(file)), StandardCharsets.ISO_8859_1);
    Matcher rate = RATE.matcher(text);
    double value = rate.find() ? Double.parseDouble(rate.group(1).replace("_", "")) : 0;
    if (!(value > 0 && value < 1e9)) {
      throw new DataFileException(file, "has no line such as sample_rate = 30000.", "give the sampling rate with --sampling-rate");
    }
    log.use(PARAMETERS, Role.SETTING);
    return value;
  }

  /** Joins all tables of clusters. {@code quality} is the decision of the user in Phy, or that of Kilosort if there is none. */
  private static AttributeTable attributes(Path source, AttributeTable clusters, ReadingLog log) {
    AttributeTable units = clusters;
    List<String> tables = Directories.names(source).stream().filter(name -> name.matches("cluster_\\w+\\.(tsv|csv)"))
        .sorted(Comparator.comparing(name -> !name.startsWith(SUMMARY))).toList();
    for (String name : tables) {
      try {
        units = AttributeJoin.join(units, AttributeCsv.read(log.read(source.resolve(name)), log::note));
        log.use(name, Role.UNIT_COLUMN);
      } catch (DataFileException | ConfigException e) {
        log.leaveOut(name, String.valueOf(e.getMessage()));
      }
    }
    AttributeTable all = AreaColumn.added(units);
    return all.has("group") || all.has("KSLabel")
        ? all.withTexts("quality", unit -> all.textOr("group", unit, all.textOr("KSLabel", unit, "")))
        : all;
  }
}
