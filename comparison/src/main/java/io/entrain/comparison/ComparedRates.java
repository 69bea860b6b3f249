package io.entrain.comparison;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.ExperimentIdentity;
import io.entrain.training.metrics.TestResults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The PSTHs of a network and of the recorded trials that it was scored on, smoothed in the same way, for figures. Rates are in Hz, {@code
 * [task][row][neuron]}, and NaN where a neuron was not observed.
 *
 * @param heldOutFold the fold of the recorded trials, from 1; 0 if they are all trials
 */
public record ComparedRates(int heldOutFold, float[][][] modelHz, float[][][] recordedHz) {
  /** Name of the file in the data directory. */
  public static final String FILE = "comparison-rates.h5";

  private static final String MODEL = "model_hz";
  private static final String RECORDED = "recorded_hz";
  private static final String FOLD = "held_out_fold";
  private static final String EXPERIMENT = "experiment";
  private static final double MS_PER_SECOND = 1000;

  /** The time bins of the rates, which are those of the targets. */
  public record Bins(int rows, double rowMs, SmoothingKernel smoothing) {}

  /** Computes the rates. {@code recorded}: all trials, of which those of the held-out fold are used if there is one. */
  public static ComparedRates of(SpikeTrains model, SpikeTrains recorded, int heldOutFold, Bins bins) {
    return new ComparedRates(heldOutFold, psths(model, model.tasks(), bins), psths(recorded.ofFold(heldOutFold), model.tasks(), bins));
  }

  /** The rates of a whole recording, from those of its sessions. */
  static ComparedRates join(List<SessionPart> sessions, List<ComparedRates> parts) {
    return parts.size() == 1
        ? parts.getFirst()
        : new ComparedRates(
            parts.getFirst().heldOutFold, joinTables(sessions, parts.stream().map(part -> part.modelHz).toList()),
            joinTables(sessions, parts.stream().map(part -> part.recordedHz).toList()));
  }

  static float[][][] joinTables(List<SessionPart> sessions, List<float[][][]> parts) {
    int neurons = sessions.stream().mapToInt(session -> session.neurons().length).sum();
    float[][][] all = new float[parts.getFirst().length][parts.getFirst()[0].length][neurons];
    for (int task = 0; task < all.length; task++) {
      for (int row = 0; row < all[task].length; row++) {
        for (int session = 0; session < parts.size(); session++) {
          sessions.get(session).copy(parts.get(session)[task][row], all[task][row]);
        }
      }
    }
    return all;
  }

  static float[][][] psths(SpikeTrains trains, int tasks, Bins bins) {
    return Parallel.map(tasks, task -> psth(trains.ofTask(task), bins)).toArray(float[][][]::new);
  }

  private static float[][] psth(SpikeTrains trains, Bins bins) {
    double[][] counts = new double[trains.neurons()][bins.rows];
    int rows = (int) Math.min(bins.rows, Math.rint(trains.periodMs() / bins.rowMs));
    int[][] observedTrials = trains.observedTrials(rows, bins.rowMs);
    trains.trials().forEach(trial -> count(trial, trains.binMs(), bins.rowMs, rows, counts));
    float[][] hz = new float[bins.rows][trains.neurons()];
    for (int neuron = 0; neuron < counts.length; neuron++) {
      double[] count = counts[neuron];
      int[] observed = Arrays.copyOf(observedTrials[neuron], bins.rows);
      double[] raw =
          Vectors.of(bins.rows, row -> observed[row] == 0 ? Double.NaN : count[row] * MS_PER_SECOND / (observed[row] * bins.rowMs));
      double[] smooth = bins.smoothing.smoothWithin(raw, bins.rowMs / MS_PER_SECOND);
      for (int row = 0; row < bins.rows; row++) {
        hz[row][neuron] = observed[row] == 0 ? Float.NaN : (float) smooth[row];
      }
    }
    return hz;
  }

  /** Adds the spikes of a trial to the rows that were observed throughout. A recorded bin is shared among the rows that it overlaps. */
  private static void count(SpikeTrains.Trial trial, double binMs, double rowMs, int rows, double[][] counts) {
    for (int spike = 0; spike < trial.neurons().length; spike++) {
      int neuron = trial.neurons()[spike];
      double fromMs = trial.timesMs()[spike] - binMs / 2;
      double toMs = fromMs + binMs;
      int end = Math.min(trial.endBin(neuron, rowMs, rows), (int) (toMs / rowMs) + 1);
      for (int row = Math.max(trial.firstBin(neuron, rowMs), (int) (fromMs / rowMs)); row < end; row++) {
        double share = binMs == 0 ? 1 : (Math.min(toMs, (row + 1) * rowMs) - Math.max(fromMs, row * rowMs)) / binMs;
        counts[neuron][row] += share * trial.count(spike);
      }
    }
  }

  /** Replaces the file in a data directory, and returns it. */
  public Path write(Path directory, String parametersDigest, WeightsId weights) {
    Path file = directory.resolve(FILE);
    weights.addTo(new Hdf5Writer(FileHeader.current(parametersDigest)))
        .array(MODEL, modelHz).unit(MODEL, "Hz")
        .array(RECORDED, recordedHz).unit(RECORDED, "Hz")
        .attribute("/", FOLD, heldOutFold)
        .attribute("/", EXPERIMENT, identity(directory))
        .write(file);
    return file;
  }

  /** Reads the rates of held-out trials that belong to a test; empty if the tested weights were not scored on any. */
  public static Optional<ComparedRates> heldOut(Path directory, TestResults test) {
    if (!Files.exists(directory.resolve(FILE)) || test.overview().recorded().isEmpty()) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(directory.resolve(FILE))) {
      int fold = Math.toIntExact(file.integer("/", FOLD));
      boolean sameWeights = file.hasAttribute("/", WeightsId.LOOP)
          ? WeightsId.read(file).matches(test.weightsId())
          : test.weightsDigest().isEmpty(); // neither file names its weights
      boolean current = sameWeights && file.textAttribute("/", EXPERIMENT).equals(identity(directory))
          && file.header().parametersDigest().equals(test.parametersDigest());
      return fold > 0 && current ? Optional.of(new ComparedRates(fold, rates(file, MODEL), rates(file, RECORDED))) : Optional.empty();
    }
  }

  static float[][][] rates(Hdf5File file, String name) {
    return file.array(float[][][].class, name, file.shape(name));
  }

  /** Changes with each initialisation. */
  private static String identity(Path directory) {
    return ExperimentIdentity.read(directory).map(ExperimentIdentity::toString).orElse("none");
  }

  /** The recorded rate of a neuron over time, Hz; NaN if it was not recorded. */
  public double[] recordedHz(int task, int neuron) {
    return Arrays.stream(recordedHz[task]).mapToDouble(row -> neuron < row.length ? row[neuron] : Double.NaN).toArray();
  }
}
