package io.entrain.job.fit;

import static io.entrain.job.SyntheticSessions.TUNED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.InitOptions;
import io.entrain.Perturbation;
import io.entrain.PerturbationEffect;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.StimulationEffect;
import io.entrain.engine.linalg.Vectors;
import io.entrain.hdf5.Hdf5File;
import io.entrain.job.CompareJob;
import io.entrain.job.CoupledRecording;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.PerturbJob;
import io.entrain.job.SyntheticSessions;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.PerturbRequest;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.Reason;
import io.entrain.verdict.SessionEffect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The outcome of fits to several sessions. */
class PooledFitIT {
  private final Path folder;
  private final SyntheticSessions data;

  PooledFitIT(@TempDir Path folder) {
    this.folder = folder;
    data = new SyntheticSessions(folder);
  }

  private CompareJob.Result fit(String name, ConversionResult recording, int loops, int threads) {
    FitRequest request = FitRequest.of(folder.resolve(name), recording.file(), new FitSpec().withSeed(1L).withLoops(loops));
    return FitJob.run(request, JobContext.local(threads, JobListener.NONE)).evaluation().orElseThrow().comparison().orElseThrow();
  }

  private static ConvertOptions bySide() {
    return ConvertOptions.defaults().by("side").folds(4);
  }

  @Test
  void shouldScoreEachSessionAboutAsItsOwnFitDoes() {
    ConversionResult study = data.pooled(
        bySide(), data.session("a", 12, 80, TUNED, "left", "right"), data.session("b", 8, 48, TUNED, "right"),
        data.session("c", 1, 120, TUNED, "right", "left"));
    ComparisonResults pooled = fit("pooled", study, 20, 2).results();
    ComparisonResults alone = fit("alone", data.alone("a", bySide()), 20, 2).results();
    assertThat(pooled.sessions()).extracting(share -> share.neurons() + " " + share.neuronCount() + " " + share.trialCount())
        .containsExactly("a 12 20", "b 8 12", "c 1 30");
    assertThat(pooled.sessions()).allMatch(share -> share.explained().value() > 0.85 && share.baseline().value() > 0.85);
    assertThat(pooled.sessions().getFirst().explainable()).isEqualTo(alone.score().explainable());
    assertThat(pooled.sessions().getFirst().explained().value()).isCloseTo(alone.score().explained().value(), within(0.03));
    assertThat(pooled.comparison().recorded().ratesHz()).containsExactly(study.neurons().numbers("rate"), within(0.001));
    assertThat(fit("pooled", study, 20, 2).results().sessions()).as("repeated").isEqualTo(pooled.sessions());
    assertThat(fit("one-thread", study, 20, 1).results().sessions()).isEqualTo(pooled.sessions());
  }

  @Test
  void shouldRefuseAnEventWhoseTimeDependsOnTheSession() {
    Path recording = data.pooled(bySide(), withGo("a", 0.2), withGo("b", 0.3)).file();
    Path network = folder.resolve("network");
    Entrain.create(network, "Ncells = 8", "pree = 0.5", "train_duration = 500 ms", "learn_every = 20 ms", "learning = original")
        .init(InitOptions.rates(recording));
    Path table = data.table("scan", "silence,from", List.of("1:2,cue", "1:2,go+10ms"));
    Change silence = new Change.Silence("1:2");
    for (PerturbRequest request : List.of(
        request(silence, "go-50ms", null), request(new InputChange.Shift("go", 50), null, null),
        request(new InputChange.Strength("go", 0), null, null), request(null, null, table))) {
      assertThatThrownBy(() -> PerturbJob.run(request, JobContext.local(1, JobListener.NONE))).hasMessageContainingAll(
          "go comes 200 to 300 ms", "depending on the session");
    }
    assertThat(network.resolve("perturbations")).doesNotExist();
    assertThat(PerturbJob.run(request(silence, "cue", null), JobContext.local(1, JobListener.NONE)).effects()).hasSize(1);
  }

  private PerturbRequest request(@Nullable Change change, @Nullable String from, @Nullable Path table) {
    PerturbRequest request = populateCommand(new PerturbRequest(), folder.resolve("network").toString(), "-n=2");
    request.from = from;
    request.perturbations = table;
    if (change != null) {
      populateCommand(request.change, "--" + change.text().replaceFirst(" ", "="));
    }
    return request;
  }

  private String withGo(String name, double goS) {
    String row = data.session(name, 4, 8, TUNED, "left");
    data.table(
        name + "-trials", "start_time,stop_time,side,cue,go",
        IntStream.range(0, 8).mapToObj(i -> i + "," + (i + 0.5) + ",left," + (i + 0.1) + "," + (i + goS)).toList());
    return row;
  }

  @Test
  void shouldCoupleNeuronsOnlyWithinTheirSession() throws IOException {
    CoupledRecording.write(Files.createDirectory(folder.resolve("a")), 1);
    CoupledRecording.write(Files.createDirectory(folder.resolve("b")), 2);
    Path table = data.table("sessions", "source,trials,area", List.of("a/spikes.csv,a/trials.csv,A", "b/spikes.csv,b/trials.csv,B"));
    ConversionResult study = Entrain.convertSessions(table, folder.resolve("study.h5"), ConvertOptions.defaults().folds(3));
    assertThat(fit("network", study, 10, 2).singleTrials().orElseThrow().isDetermined()).isTrue();
    PerturbationEffect effect = Entrain.open(folder.resolve("network")).perturb(Perturbation.silence("1:3").between("100ms", "300ms"));
    List<EffectVerdict> effects = effect.verdicts();
    assertThat(effects).extracting(EffectVerdict::reason).containsExactly(Reason.NO_TRIALS, Reason.NOT_RECORDED_TOGETHER);
    assertThat(effects.getFirst().changeHz()).isLessThan(-1);
    assertThat(effects.getLast().changeHz()).isZero();
    assertThatCurvesShow(effects.getFirst(), effect, 100, 300);
  }

  /** The report and Python draw these datasets. The network has one condition. */
  private void assertThatCurvesShow(EffectVerdict verdict, PerturbationEffect effect, double fromMs, double toMs) {
    double[] timesMs = effect.timesMs();
    int[] during = IntStream.range(0, timesMs.length).filter(bin -> timesMs[bin] > fromMs && timesMs[bin] < toMs).toArray();
    try (Hdf5File file = Hdf5File.open(folder.resolve("network/perturbations/" + effect.name() + ".h5"))) {
      assertThat(Vectors.mean(Vectors.select(file.doubles("mean_rate_hz"), during))).isCloseTo(verdict.rateHz(), within(1e-9));
      assertThat(Vectors.mean(Vectors.select(file.doubles("mean_change_hz"), during))).isCloseTo(verdict.changeHz(), within(1e-9));
    }
  }

  @Test
  void shouldCompareAStimulationInTheSessionsThatHaveIt() {
    SyntheticSessions.Rates rates =
        (unit, light, ms) -> TUNED.hz(unit, "", ms) + (light.equals("on") && ms > 200 && ms < 400 && unit < 2 ? 60 : 0);
    Path stimulations = data.table("light", "name,trials,units,from,to", List.of("light,side == 'on',id == 0,200ms,400ms"));
    ConversionResult study = data.pooled(
        ConvertOptions.defaults().folds(4).stimulations(stimulations), data.session("a", 4, 40, rates, "off"),
        data.session("b", 4, 80, rates, "off", "on"));
    assertThat(ConvertedRecording.stimulations(study.file()).getFirst().neurons().stream()).containsExactly(4);
    List<StimulationEffect.Change> changes = fit("network", study, 10, 2).results().stimulations().getFirst().changes();
    assertThat(changes).extracting(StimulationEffect.Change::neuron).containsExactly(5, 6, 7);
    assertThat(changes.getFirst().recordedHz()).isCloseTo(60, within(20.0));
  }

  @Test
  @Tag("slow")
  void shouldKeepTheTimesOfLightOfEachSessionAndGiveItsOwnEffect() {
    Path stimulations = data.table("light", "name,trials,units,from,to", List.of("light,side == 'on',id < 3,laser,laser+200ms"));
    ConversionResult study =
        data.pooled(ConvertOptions.defaults().folds(4).stimulations(stimulations), lit("a", 40, 40), lit("b", 280, 8), lit("c", 42, 40));
    assertThat(ConvertedRecording.stimulations(study.file())).extracting(each -> each.fromMs() + " " + each.toMs() + " " + each.neurons())
        .containsExactly("40.0 242.0 {0, 1, 2, 12, 13, 14}", "280.0 480.0 {6, 7, 8}");
    assertThat(study.warnings()).noneMatch(warning -> warning.message().contains("lack"));
    assertThat(fit("network", study, 30, 2).results().stimulationScores()).singleElement()
        .satisfies(score -> assertThat(score.explained()).as(score.text()).isGreaterThan(0.85));
    List<SessionEffect> effects =
        Entrain.open(folder.resolve("network")).perturb(Perturbation.drive("7:9", 0.8).between("280ms", "480ms")).sessions();
    assertThat(effects).extracting(row -> row.session() + " " + row.effect().group() + " " + row.effect().learned())
        .containsExactly("b driven true", "a others false", "b others true", "c others false");
    assertThat(effects.get(2).effect().changeHz()).isLessThan(-6);
  }

  /** In the sessions with light, the others lose 12 and 8 Hz. */
  @Test
  void shouldPoolAnEffectOverTheSessionsThatCanShowIt() {
    Path stimulations =
        data.table("light", "name,trials,units,from,to,direction", List.of("light,side == 'on',id < 3,200ms,400ms,inhibit"));
    ConversionResult study = data.pooled(
        ConvertOptions.defaults().folds(4).stimulations(stimulations), silenced("a", 8, "off", "on"), silenced("dark", 20, "off"),
        silenced("b", 12, "off", "on"));
    fit("network", study, 30, 2);
    PerturbationEffect effect =
        Entrain.open(folder.resolve("network")).perturb(Perturbation.silence("1:3,7:9,13:15").between("200ms", "400ms"));
    List<EffectVerdict> sessions = effect.sessions().stream().map(SessionEffect::effect).toList();
    assertThat(sessions).extracting(EffectVerdict::reason).containsExactly(Reason.CONFIRMED, Reason.NO_TRIALS, Reason.CONFIRMED);
    EffectVerdict pooled = effect.verdicts().getFirst();
    assertThat(pooled.neurons() + " " + pooled.reason()).isEqualTo("6 CONFIRMED");
    assertThat(pooled.changeHz()).isCloseTo((sessions.getFirst().changeHz() + sessions.getLast().changeHz()) / 2, within(1e-9));
    assertThatCurvesShow(pooled, effect, 200, 400);
    assertThat(-10.0).isBetween(pooled.rangeLowHz(), pooled.rangeHighHz());
    assertThat(pooled.rangeHighHz() - pooled.rangeLowHz()).isLessThan(sessions.getFirst().rangeHighHz() - sessions.getFirst().rangeLowHz());
  }

  /** A session in which light silences three units, so that three others go from 20 Hz to this rate. */
  private String silenced(String name, double othersHz, String... lights) {
    SyntheticSessions.Rates rates = (unit, light, ms) -> light.equals("on") && ms >= 200 && ms < 400 ? unit < 3 ? 0 : othersHz : 20;
    return data.session(name, 6, 160, rates, lights);
  }

  /** A session in which light drives three units for 200 ms, so that three others go from 20 Hz to this rate. */
  private String lit(String name, double fromMs, double othersHz) {
    SyntheticSessions.Rates rates =
        (unit, light, ms) -> light.equals("on") && ms >= fromMs && ms < fromMs + 200 ? unit < 3 ? 90 : othersHz : 20;
    String row = data.session(name, 6, 160, rates, "off", "on");
    List<String> trials = SyntheticSessions.trials(160, "off", "on");
    data.table(
        name + "-trials", "start_time,stop_time,side,laser",
        IntStream.range(0, trials.size()).mapToObj(i -> trials.get(i) + "," + (i + fromMs / 1000)).toList());
    return row;
  }
}
