package io.entrain.recordings.session.format;

import static io.entrain.recordings.session.format.KnownFiles.assertRates;
import static io.entrain.recordings.session.format.KnownFiles.convert;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Silence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rate is the number of spikes divided by the time in which the unit was observed. */
class ObservedTimeTest {
  private static final int[] GAP = {10, 22};
  private static final int[] NONE = {0, 0};

  private final KnownRates complete = KnownRates.complete(1);
  private KnownFiles files;

  @BeforeEach
  void useFolder(@TempDir Path folder) {
    files = new KnownFiles(folder);
  }

  /** The units and trials of an NWB file. */
  static Hdf5Writer nwb(RandomSession session) {
    double[] times = IntStream.range(0, session.ids().length).boxed().flatMapToDouble(unit -> Arrays.stream(session.times(unit))).toArray();
    int[] ends = Arrays.stream(session.samples()).mapToInt(samples -> samples.length).toArray();
    Arrays.parallelPrefix(ends, Integer::sum);
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current("")).doubles("units/spike_times", times).ints("units/spike_times_index", ends)
        .ints("units/id", session.ids());
    SessionFiles.table(writer, "intervals/trials", KnownRates.trials());
    return writer;
  }

  private Hdf5Writer withInvalidTimes() {
    return nwb(complete.session(0)).doubles("intervals/invalid_times/start_time", new double[] {KnownRates.startS(GAP[0])})
        .doubles("intervals/invalid_times/stop_time", new double[] {KnownRates.startS(GAP[1])});
  }

  /** The rates of the complete session without the trials in these gaps. */
  private double[] without(int[]... gaps) {
    return new KnownRates(complete.samples(), gaps).ratesHz(_ -> true);
  }

  private static Conversion withoutGaps(RecordingSource source) {
    return convert(source, KnownRates.settings("cue", 1, Silence.DROP_GAPS));
  }

  private Conversion convertNwb(Hdf5Writer writer) {
    return convert(KnownFiles.readAlone(files.write(writer, "session.nwb"), ReadingOptions.DEFAULT));
  }

  @Test
  void shouldDropAndNameTheTrialsInInvalidTimes() {
    Conversion conversion = convertNwb(withInvalidTimes());

    assertRates(conversion, without(GAP, GAP, GAP, GAP, GAP, GAP));
    assertThat(conversion.trialChoice().dropped())
        .containsExactly(Map.entry("no unit was observed in the window", IntStream.range(GAP[0], GAP[1]).boxed().toList()));
  }

  @Test
  void shouldApplyInvalidTimesOnlyToTheProbeThatTheirTagNames() {
    Hdf5Writer writer = withInvalidTimes().texts("intervals/invalid_times/tags", List.of("EcephysProbe", "probeB"))
        .ints("intervals/invalid_times/tags_index", new int[] {2}).ints("units/electrodes", new int[] {0, 0, 0, 1, 1, 1})
        .texts("general/extracellular_ephys/electrodes/group_name", List.of("probeA", "probeB"));

    assertRates(convertNwb(writer), without(NONE, NONE, NONE, GAP, GAP, GAP));
  }

  @Test
  void shouldUseOnlyTheGoodTrialsOfEachUnit() {
    int[] good = IntStream.range(0, KnownRates.UNITS * KnownRates.TRIALS).map(i -> i >= GAP[0] && i < GAP[1] ? 0 : 1).toArray();

    Conversion conversion = convertNwb(nwb(complete.session(0)).ints("units/is_good_trials", good, KnownRates.UNITS, KnownRates.TRIALS));

    assertRates(conversion, without(GAP, NONE, NONE, NONE, NONE, NONE));
    assertThat(conversion.result().neurons().numbers("observed")).containsExactly(0.7, 1, 1, 1, 1, 1);
  }

  @Test
  void shouldHeedTheTimeSupportOfPynapple() throws IOException {
    Map<String, byte[]> support = Map.of(
        "type", SessionFiles.npy(new String[] {"TsGroup"}), "start", SessionFiles.npy(new double[] {0, KnownRates.startS(GAP[1])}),
        "end", SessionFiles.npy(new double[] {KnownRates.startS(GAP[0]), 130}));

    assertRates(convert(files.read(files.npz(complete, time -> time, support))), without(GAP, GAP, GAP, GAP, GAP, GAP));
  }

  @Test
  void shouldFindAGapInAllUnitsUnlessTheSilenceIsReal() {
    KnownRates truth = KnownRates.of(1, Collections.nCopies(KnownRates.UNITS, GAP).toArray(int[][]::new));
    RecordingSource source = files.read(files.write(nwb(truth.session(0)), "session.nwb"));

    Conversion conversion = withoutGaps(source);

    assertThat(KnownFiles.answers(() -> convert(source))).containsExactly("--keep-silence", "--drop-silence", "--drop-gaps");
    assertRates(conversion, truth.ratesHz(_ -> true));
    assertThat(conversion.trialChoice().dropped().keySet()).singleElement().asString().contains("no unit fires");
    assertRates(
        convert(source, KnownRates.settings("cue", 1, Silence.KEEP)),
        new KnownRates(truth.samples(), new int[KnownRates.UNITS][2]).ratesHz(_ -> true));
  }

  @Test
  void shouldFindAndNameUnitsThatDriftInOrOut() {
    KnownRates truth = KnownRates.of(1, new int[][] {NONE, NONE, NONE, NONE, {20, 50}, {-2, 20}});

    RecordingSource source = KnownFiles.readAlone(files.write(nwb(truth.session(0)), "session.nwb"), ReadingOptions.DEFAULT);
    assertThatThrownBy(() -> convert(source)).hasMessageContainingAll("lost-units: 2 units", "--keep-silence", "--drop-silence");

    Conversion conversion = withoutGaps(source);

    assertRates(conversion, truth.ratesHz(_ -> true));
    assertThat(Note.texts(conversion.notes())).anyMatch(note -> note.startsWith("lost-units: 2 units") && note.contains(": 4, 5."));
  }

  @Test
  void shouldGiveAUnitThatRarelyFiresTheTrialsOfItsSession() {
    int[] second = {20, 50};
    KnownRates all = KnownRates.of(1, new int[][] {second, second, second, second, {-2, 20}, {-2, 20}});
    long[][] samples = all.samples().clone();
    samples[0] =
        IntStream.range(0, samples[0].length).filter(spike -> spike % 30 == 0).mapToLong(spike -> all.samples()[0][spike]).toArray();
    KnownRates truth = new KnownRates(samples, all.gaps());

    assertRates(withoutGaps(files.read(files.write(nwb(truth.session(0)), "session.nwb"))), truth.ratesHz(_ -> true));
  }

  @Test
  void shouldNotTakeAUnitThatFiresInOneBlockOfTrialsForLost() {
    KnownRates truth = KnownRates.of(1, new int[][] {{20, 50}, NONE, NONE, NONE, NONE, NONE});
    Path trials = files.trials(KnownRates.trials().with("block", KnownRates.ofTrials(trial -> trial < 20 ? 1 : 2)));
    ConversionSettings byBlock = new ConversionSettings(
        "cue", Optional.empty(), 0.1, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of("block"), 1);

    Conversion conversion = convert(files.read(files.write(nwb(truth.session(0)), "session.nwb"), trials, ReadingOptions.DEFAULT), byBlock);

    assertThat(Note.texts(conversion.notes())).isEmpty();
    assertThat(conversion.result().neurons().rows()).isEqualTo(KnownRates.UNITS);
  }

  @Test
  void shouldAverageTheTrialsThatCoverABinIfSpikesWereKeptOnlyInTrials() {
    long[][] samples = Arrays.stream(complete.samples())
        .map(
            own -> Arrays.stream(own).filter(sample -> sample >= 100_000 && sample < 2_480_000 && (sample - 100_000) % 60_000 < 40_000)
                .toArray())
        .toArray(long[][]::new);
    RecordingSource source = files.read(files.write(nwb(new KnownRates(samples, complete.gaps()).session(0)), "session.nwb"));

    double[] ratesHz = KnownRates.ratesHz(convert(source, KnownRates.settings("cue", 1.4, Silence.DROP_GAPS)));

    double lastBinHz = IntStream.range(0, KnownRates.TRIALS).filter(trial -> KnownRates.cueS(trial) - KnownRates.startS(trial) < 0.605)
        .mapToDouble(trial -> 10 * complete.count(0, KnownRates.cueS(trial) + 1.3, 0.1)).average().orElseThrow();
    assertThat(ratesHz[13 * KnownRates.UNITS]).isCloseTo(lastBinHz, within(1e-4));
    assertThatThrownBy(() -> convert(source, KnownRates.settings("cue", 2, Silence.DROP_GAPS)))
        .hasMessageContaining("choose --window 0s:1.5s");
    assertThatThrownBy(() -> convert(source, KnownRates.settings("cue", 1.4, Silence.UNSTATED))).hasMessageContaining("only-in-trials");
  }

  @Test
  void shouldKeepALastTrialWithoutSpikes() throws IOException {
    Path spikes = Files.writeString(files.folder().resolve("spikes.csv"), "spike_time,unit,trial\n0.7,1,1\n0.2,1,2\n");
    Path trials = files.trials(AttributeTable.ofRows(3).with("trial", new double[] {1, 2, 3}));

    assertThat(files.read(spikes, trials, ReadingOptions.DEFAULT).recording().trials().count()).isEqualTo(3);
  }
}
