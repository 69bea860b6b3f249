package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.RecordingBlocks;
import io.entrain.recordings.session.SimultaneousRecordings;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.SourceOption;
import io.entrain.recordings.session.reading.TrialReader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Reads the sources of one session, in any formats. Either each has some of its units, and perhaps only one, or each is a block.
 *
 * @param blockTrials if the sources are blocks of the same units, the trials of each; otherwise empty
 * @param overrides whether a common option applies to a source that states something else
 * @param namesDatasets whether any source of the study has its own dataset
 * @param trialsChosen whether the user has chosen the trials of one source, so that those of the others do not count
 */
public record SessionReader(
    List<SourceFile> sources, List<TrialReader> blockTrials, Predicate<SourceOption> overrides, BooleanSupplier namesDatasets,
    boolean trialsChosen)
    implements RecordingFormat {
  /** The column of the units with the name of their source, if there are several. */
  private static final String SOURCE = "source";

  @Override
  public String name() {
    Path first = sources.getFirst().path();
    return RecordingFormat.of(first).nameOf(first);
  }

  @Override
  public boolean recognises(Path source) {
    return sources.getFirst().path().equals(source);
  }

  @Override
  public Recording read(Path first, ReadingOptions options, ReadingLog log) {
    Suite2pFormat.requireEachPlaneOnce(sources.stream().map(SourceFile::path).toList());
    List<Recording> parts = IntStream.range(0, sources.size()).mapToObj(index -> readSource(index, options, log)).toList();
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    List<String> names = SourceFile.namesOf(sources);
    SimultaneousRecordings.requireNoCopy(parts, names);
    if (!blockTrials.isEmpty()) {
      return RecordingBlocks.join(parts, names);
    }
    Recording joined = SimultaneousRecordings.join(
        IntStream.range(0, parts.size()).mapToObj(i -> parts.get(i).withUnits(named(parts.get(i).units(), names.get(i)))).toList(), names,
        column -> !trialsChosen && options.trials().separate().map(trials -> trials.table().has(column)).orElse(true));
    List<String> ids = parts.stream().flatMap(part -> part.units().texts("id").stream()).toList();
    if (ids.size() > parts.size() && joined instanceof SpikeRecording spikes && RecordingBlocks.followEachOther(spikes, ids)) {
      throw new ConfigException(
          "the units of %s have the same ids, and fire one after the other. %s"
              .formatted(SafeText.list(names, 3, SafeText::printable), SimultaneousRecordings.NOT_SIMULTANEOUS));
    }
    return joined;
  }

  private Recording readSource(int index, ReadingOptions options, ReadingLog log) {
    SourceFile source = sources.get(index);
    TrialReader trials = blockTrials.isEmpty() ? TrialReader.NONE : blockTrials.get(index);
    ReadingLog own = new ReadingLog();
    try {
      return trials.join((common, target) -> source.read(common, overrides, namesDatasets, target), options, own);
    } catch (ConfigException e) {
      throw index == 0 ? e : new ConfigException("its source " + source.path() + ": " + e.getMessage(), e);
    } finally {
      log.addSource(own);
    }
  }

  /** A unit is named by its source, and by its own id if the source has several. */
  private static AttributeTable named(AttributeTable units, String source) {
    String[] ids = new String[units.rows()];
    Arrays.setAll(ids, unit -> ids.length == 1 ? source : source + "-" + units.textOr("id", unit, Integer.toString(unit + 1)));
    return (units.has(SOURCE) ? units : units.withConstant(SOURCE, source)).with("id", ids);
  }
}
