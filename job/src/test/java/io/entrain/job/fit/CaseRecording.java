package io.entrain.job.fit;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.hdf5.ElementType;
import io.entrain.job.SyntheticSessions;
import io.entrain.job.fit.FitCase.Feature;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.training.metrics.NpzWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The tiny recording of a {@link FitCase}. Eight Poisson units in each session respond to the side of a cue. Light on the pv cells lowers
 * the rates of the others, and light on the som cells raises them.
 *
 * @param changed whether the activity that a fit must not learn is different: that of fold 1, and of the unstimulated units in predicted
 *     trials
 */
record CaseRecording(FitCase fitCase, Path folder, boolean changed) {
  static final String LEARNED = "pv";
  static final String PREDICTED = "som";
  static final String RARE = "upward";
  static final List<String> TYPES = List.of("pv", "pv", "pyr", "pyr", "pyr", "pyr", "som", "som");
  private static final int TRIAL_MS = 400;
  private static final int FRAME_MS = 20;
  /** Trials begin at this interval, so that the smoothing of a PSTH does not reach into the next one. */
  private static final int PERIOD_MS = 600;
  /** The probability that a spike of a coupled unit causes one in the next unit, and its mean delay. */
  private static final double COUPLING = 0.8;
  private static final double DELAY_MS = 15;

  private record Trial(String side, String light, int fold) {}

  /** Writes and converts the recording. */
  Path write() throws IOException {
    SyntheticSessions tables = new SyntheticSessions(Files.createDirectories(folder));
    ConvertOptions options = ConvertOptions.defaults().align("cue").window(-0.1, 0.3).by("side");
    if (fitCase.has(Feature.NO_FOLDS)) {
      options.folds(1);
    } else {
      options.foldColumn("block");
    }
    if (fitCase.has(Feature.IMAGING)) {
      options.values("deconvolved").dataset("traces").axes("time,unit").samplingRate(1000.0 / FRAME_MS).meanRate(10);
    }
    if (!lights().isEmpty()) {
      String row = "%1$s,light == '%1$s',type == '%1$s',cue+60ms,cue+240ms," + (fitCase.paradoxical() ? "excite" : "");
      options.stimulations(tables.table("lights", "name,trials,units,from,to,direction", lights().stream().map(row::formatted).toList()));
    }
    Path file = folder.resolve("recording.h5");
    if (fitCase.has(Feature.POOLED)) {
      List<String> sessions = List.of(session(1) + ",trials1.csv", session(2) + ",trials2.csv");
      Entrain.convertSessions(tables.table("sessions", "source,trials", sessions), file, options);
    } else {
      Entrain.convert(folder.resolve(session(1)), file, options.trials(folder.resolve("trials1.csv")));
    }
    if (fitCase.has(Feature.MEAN_RATES_ONLY)) {
      removeSingleTrials(file);
    }
    return file;
  }

  private List<String> lights() {
    return Stream.of(LEARNED, PREDICTED)
        .filter(light -> fitCase.has(light.equals(LEARNED) ? Feature.LEARNED_STIMULATION : Feature.PREDICTED_STIMULATION)).toList();
  }

  /** The rare condition has one training trial, but only in the first session. */
  private List<Trial> trials(int session) {
    List<Trial> trials = new ArrayList<>();
    for (int fold = 1; fold <= 2; fold++) {
      for (String side : List.of("left", "right")) {
        trials.addAll(Collections.nCopies(30, new Trial(side, "none", fold)));
        for (String light : lights()) {
          trials.addAll(Collections.nCopies(10, new Trial(side, light, fold)));
        }
      }
      if (fitCase.has(Feature.RARE_CONDITION) && (fold == 2 || !fitCase.has(Feature.NO_FOLDS))) {
        trials.addAll(Collections.nCopies(session == 1 ? 1 : 10, new Trial(RARE, "none", fold)));
      }
    }
    Collections.shuffle(trials, new SplittableRandom(fitCase.seed()));
    return trials;
  }

  /** Writes the trials and the activity of a session, and returns the name of the latter. */
  private String session(int number) throws IOException {
    List<Trial> trials = trials(number);
    List<String> trialRows = new ArrayList<>();
    List<String> spikeRows = new ArrayList<>();
    double[] traces = new double[trials.size() * PERIOD_MS / FRAME_MS * TYPES.size()];
    SplittableRandom random = new SplittableRandom(2 * fitCase.seed() + number);
    for (Trial trial : trials) {
      int startMs = trialRows.size() * PERIOD_MS;
      trialRows.add(
          "%s,%s,%s,%s,%s,%d".formatted(
              startMs / 1000.0, (startMs + TRIAL_MS) / 1000.0, (startMs + 100) / 1000.0, trial.side(), trial.light(), trial.fold()));
      int[] spikesMs = {};
      for (int unit = 0; unit < TYPES.size(); unit++) {
        spikesMs = simulate(trial, unit, spikesMs, random);
        for (int ms : changed && isUnseen(trial, unit) ? change(spikesMs) : spikesMs) {
          spikeRows.add(unit + "," + (startMs + ms + 0.5) / 1000 + "," + TYPES.get(unit));
          traces[(startMs + ms) / FRAME_MS * TYPES.size() + unit] += 0.75;
        }
      }
    }
    SyntheticSessions tables = new SyntheticSessions(folder);
    tables.table("trials" + number, "start_time,stop_time,cue,side,light,block", trialRows);
    String name = "day" + number;
    Path file = fitCase.has(Feature.IMAGING) ? writeTraces(name, traces) : tables.table(name, "unit,time,type", spikeRows);
    return file.getFileName().toString();
  }

  private int[] simulate(Trial trial, int unit, int[] ofPreviousUnit, SplittableRandom random) {
    boolean coupled = fitCase.has(Feature.COUPLED_UNITS) && unit > 0 && TYPES.get(unit - 1).equals("pyr");
    double ownShare = coupled ? 1 - COUPLING : 1;
    IntStream own = IntStream.range(0, TRIAL_MS).filter(ms -> random.nextDouble() < ownShare * rateHz(trial, unit, ms) / 1000);
    IntStream caused = Arrays.stream(ofPreviousUnit).filter(_ -> coupled && random.nextDouble() < COUPLING)
        .map(ms -> ms + 1 + (int) (DELAY_MS * random.nextExponential()));
    return IntStream.concat(own, caused).filter(ms -> ms < TRIAL_MS).distinct().toArray();
  }

  private boolean isUnseen(Trial trial, int unit) {
    boolean heldOut = trial.fold() == 1 && !fitCase.has(Feature.NO_FOLDS);
    return heldOut || trial.light().equals(PREDICTED) && !TYPES.get(unit).equals(PREDICTED);
  }

  /** Reverses the time and halves the rate. Imaged traces keep their sum, because it defines their unit of measurement. */
  private int[] change(int[] spikesMs) {
    return Arrays.stream(spikesMs).filter(ms -> fitCase.has(Feature.IMAGING) || ms % 2 == 0).map(ms -> TRIAL_MS - 1 - ms).toArray();
  }

  private double rateHz(Trial trial, int unit, int ms) {
    double preference = trial.side().equals(RARE) ? 0.5 : trial.side().equals("left") == (unit % 2 == 0) ? 1 : 0.2;
    double rateHz = 8 + 40 * preference * Math.exp(-Math.pow((ms - 220 - 10 * unit) / 70.0, 2));
    if (trial.light().equals("none") || ms < 160 || ms >= 340) {
      return rateHz;
    }
    boolean rises = TYPES.get(unit).equals(trial.light()) && !(fitCase.paradoxical() && trial.light().equals(LEARNED));
    return rises ? rateHz + 40 : rateHz * (trial.light().equals(LEARNED) ? 0.4 : 1.8);
  }

  private Path writeTraces(String name, double[] traces) throws IOException {
    Path file = folder.resolve(name + ".npz");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      NpzWriter npz = new NpzWriter(channel);
      npz.begin("traces", ElementType.FLOAT64, traces.length / TYPES.size(), TYPES.size());
      npz.put(traces);
      npz.texts("unit_type", TYPES);
      npz.finish();
    }
    return file;
  }

  /** Leaves what a conversion stores if the single trials are too large. Each of the two folds holds out what the other one learns. */
  private void removeSingleTrials(Path file) {
    ConvertedRecording.Session session = ConvertedRecording.session(file).orElseThrow();
    List<ConvertedRecording.Fold> folds = IntStream.rangeClosed(1, fitCase.has(Feature.NO_FOLDS) ? 0 : 2)
        .mapToObj(fold -> new ConvertedRecording.Fold(ConvertedRecording.rates(file, fold), ConvertedRecording.rates(file, 3 - fold)))
        .toList();
    new ConvertedRecording(
        session.neurons(), session.trials(), session.tasks(), session.timing(), ConvertedRecording.rates(file), folds, Optional.empty(),
        session.stimulations(), session.provenance()).write(file);
  }
}
