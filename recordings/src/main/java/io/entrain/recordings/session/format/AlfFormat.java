package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.AttributeJoin;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.SpikesOfUnits;
import io.entrain.recordings.session.spikes.UnitLabels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A folder with files in the ALF convention of the International Brain Laboratory (see {@link AlfFiles}): {@code spikes.times.npy} (s),
 * {@code spikes.clusters.npy}, and attributes of clusters, channels and trials. Trials may be in a parent folder. A name such as
 * {@code intervals_bpod} has times on another clock than the common one.
 */
final class AlfFormat implements RecordingFormat {
  private static final int MAX_DEPTH = 4;

  private static final String TIMES = "times";

  /** Column of tables that do not have a row for each cluster. */
  private static final String CLUSTER = "cluster_id";

  /** Columns of channels with the area, best first. */
  private static final List<String> AREAS =
      List.of("brainLocationAcronyms_ccf_2017", "acronym", "allen_ontology", "brainLocation", "brainLocationIds_ccf_2017");

  /** Columns of clusters with the quality as a text, best first. */
  private static final List<String> QUALITIES = List.of("ks2_label", "group", "KSLabel");

  /** The column of clusters with the quality as a number, and what the numbers mean. */
  private static final String ANNOTATION = "_phy_annotation";
  private static final List<String> ANNOTATIONS = List.of("noise", "mua", "good", "unsorted");

  @Override
  public String name() {
    return "ALF folder";
  }

  @Override
  public boolean recognises(Path source) throws IOException {
    return Files.isDirectory(source) && !sortings(source).isEmpty();
  }

  /** The folders that contain spikes, without those of revisions. */
  private static List<Path> sortings(Path source) throws IOException {
    try (Stream<Path> files = Files.find(source.toAbsolutePath().normalize(), MAX_DEPTH, (path, _) -> AlfFiles.isSpikeTimes(path))) {
      return files.map(Path::getParent).map(AlfFormat::withoutRevision).distinct().sorted().toList();
    }
  }

  private static Path withoutRevision(Path folder) {
    Path parent = folder.getParent();
    return AlfFiles.isRevision(folder) && parent != null ? parent : folder;
  }

  /** The folder itself if it has spikes, or else the only one in it that has some. */
  private static Path sorting(Path source, ReadingLog log) throws IOException {
    List<Path> sortings = sortings(source);
    if (sortings.size() > 1) {
      if (!sortings.getFirst().equals(source.toAbsolutePath().normalize())) {
        throw new DataFileException(source, "contains several probes or sortings", "give the folder of one: " + sortings);
      }
      log.note("the spikes of " + source + " itself are read; other sortings are in " + sortings.subList(1, sortings.size()));
    }
    return sortings.getFirst();
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    Path folder = sorting(source, log);
    AlfFiles spikes = AlfFiles.of(folder, "spikes");
    String clusters = spikes.attribute("clusters").orElseThrow(
        () -> new DataFileException(folder, "has no spikes.clusters.npy", "must say which cluster each spike belongs to"));
    String timesName = spikes.attribute(TIMES).orElseThrow(
        () -> new DataFileException(folder, "has no spikes.times.npy", "must have the time of each spike"));
    UnitLabels labels = UnitLabels.of(spikes.read(clusters, log).numbers());
    double[] times = spikes.read(timesName, log).numbers();
    if (times.length != labels.unitOfSpike().length) {
      throw new DataFileException(
          folder, "has " + times.length + " spike times and " + labels.unitOfSpike().length + " clusters of spikes", "must have as many");
    }
    spikes.use(timesName, Role.SPIKE_TIMES, log);
    spikes.use(clusters, Role.SPIKE_UNITS, log);
    options.expectSeconds(log);
    options.toSeconds(times, log);
    Trials trials = trials(folder, timesName, options, log);
    Recording recording = SpikesOfUnits.group(times, labels.unitOfSpike(), units(folder, labels.units(), log), trials, log);
    log.ignore(SessionFolder.fileNames(folder), "it is no attribute of clusters, channels or trials");
    return recording;
  }

  /** Joins columns with as many rows as the first. */
  private static AttributeTable table(Map<String, AttributeTable> columns, ReadingLog log) {
    int rows = columns.values().stream().findFirst().map(AttributeTable::rows).orElse(0);
    AttributeTable table = AttributeTable.ofRows(rows);
    for (Map.Entry<String, AttributeTable> column : columns.entrySet()) {
      if (column.getValue().rows() == rows) {
        table = table.with(column.getValue());
      } else {
        log.leaveOut(column.getKey(), "it has " + column.getValue().rows() + " rows instead of " + rows);
      }
    }
    return table;
  }

  /** The files of the trials, in the folder of the probe or the next one above it that has some. */
  private static AlfFiles trialFiles(Path folder) {
    AlfFiles found = AlfFiles.of(folder, "trials");
    Path above = folder.getParent();
    for (int level = 1; level < MAX_DEPTH && above != null && found.files().isEmpty(); level++) {
      found = AlfFiles.of(above, "trials");
      above = above.getParent();
    }
    return found;
  }

  /**
   * The trials of the session. Times on different clocks are combined only if {@code --dataset} names those that are not on the common one.
   *
   * @param spikeTimes the attribute with the times of the spikes
   */
  private static Trials trials(Path folder, String spikeTimes, ReadingOptions options, ReadingLog log) {
    AlfFiles files = trialFiles(folder);
    Trials trials = Trials.of(table(files.columns(log), log), options.trialUnit());
    boolean hasEvents = trials.table().columns().stream().anyMatch(column -> column.endsWith("_" + TIMES));
    Optional<String> intervals = files.attribute(AlfFiles.INTERVALS).filter(_ -> !trials.table().has(Trials.START));
    String clock = spikeTimes.substring(TIMES.length());
    boolean sameClock = intervals.equals(Optional.of(AlfFiles.INTERVALS + clock));
    String other = clock.isEmpty() ? "trials." + intervals.orElse("") : "spikes." + spikeTimes;
    boolean accepted = options.dataset().equals(Optional.of(other));
    boolean differ = clock.isEmpty()
        ? intervals.isPresent() && !sameClock
        : hasEvents || trials.table().has(Trials.START) || intervals.isPresent() && !sameClock;
    if (accepted) {
      log.markDatasetFound();
    } else if (differ && options.trials().separate().isEmpty()) {
      String remedy = "give --dataset " + other + " if the clocks agree, and also --clock-offset if they differ by a constant";
      if (!clock.isEmpty() || !hasEvents) {
        throw new DataFileException(folder, "has spikes and trials on different clocks, as the name " + other + " says", remedy);
      }
      log.leaveOut(other, "it is on another clock than the spikes; align to an event, or " + remedy);
    }
    if (intervals.isEmpty() || !accepted && !sameClock) {
      return trials;
    }
    files.use(intervals.get(), Role.TRIAL_COLUMN, log);
    Map<String, AttributeTable> columns = new LinkedHashMap<>();
    columns.put(intervals.get(), AlfFiles.intervals(files.read(intervals.get(), log)));
    if (trials.count() > 0) {
      columns.put("the rest of the trials", trials.table());
    }
    return Trials.of(table(columns, log), options.trialUnit());
  }

  /** Joins the attributes of clusters to the units that fire. Without a column for it, row i is cluster i. */
  private static AttributeTable units(Path folder, AttributeTable fired, ReadingLog log) {
    Map<String, AttributeTable> columns = AlfFiles.of(folder, "clusters").columns(log);
    List<AttributeTable> named = new ArrayList<>(columns.values().stream().filter(table -> table.has(CLUSTER)).toList());
    columns.values().removeAll(named);
    AttributeTable clusters = table(columns, log);
    named.addFirst(clusters.withNumbers(CLUSTER, row -> row));
    AttributeTable units = fired;
    for (AttributeTable table : named) {
      units = AttributeJoin.join(units, table);
    }
    AttributeTable channels = table(AlfFiles.of(folder, "channels").columns(log), log);
    Optional<String> area = AREAS.stream().filter(channels::has).findFirst();
    boolean fromOne = units.has("peakChannel");
    if (area.isPresent() && !units.has("area") && (fromOne || units.has("channels"))) {
      double[] channel = units.numbers(fromOne ? "peakChannel" : "channels");
      int[] site = Arrays.stream(channel).mapToInt(number -> (int) number - (fromOne ? 1 : 0))
          .map(row -> row >= 0 && row < channels.rows() ? row : -1).toArray();
      units = units.withTexts("area", channels.select(site).texts(area.get())::get);
    }
    return units.has("quality") ? units : withQuality(units);
  }

  private static AttributeTable withQuality(AttributeTable units) {
    Optional<String> text = QUALITIES.stream().filter(units::has).findFirst();
    if (text.isPresent() || !units.has(ANNOTATION)) {
      return text.map(column -> units.withCopy("quality", column)).orElse(units);
    }
    double[] codes = units.numbers(ANNOTATION);
    return units
        .withTexts("quality", unit -> codes[unit] >= 0 && codes[unit] < ANNOTATIONS.size() ? ANNOTATIONS.get((int) codes[unit]) : "");
  }
}
