package io.entrain.recordings.session.bins;

import io.entrain.config.ConfigException;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NumpyFile;
import java.io.IOException;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Tells deconvolved traces of calcium imaging from fluorescence, by their names and their baseline. */
public final class ImagingTraces {
  static final String DECONVOLVE = "deconvolve it first, for example with suite2p, CaImAn or CASCADE";

  private static final Pattern DECONVOLVED = Pattern.compile("(?i)deconv");
  private static final Pattern EVENTS = Pattern.compile("(?i)spks|spike|event");
  private static final Pattern FLUORESCENCE = Pattern.compile("(?i)fluorescence|(?<![a-z])df_?(over)?_?f|neuropil|^F(neu)?\\.npy$");

  /** A deconvolved trace of this length comes nearer to 0 than this fraction of its mean. */
  private static final int MIN_FRAMES = 500;
  private static final double MAX_BASELINE = 0.3;

  private ImagingTraces() {}

  /** Refuses raw fluorescence that is said to be deconvolved. {@code traces}: {@code [frame * cells + cell]}, with NaN for no data. */
  static void requireNoBaseline(String name, float[] traces, int cells) {
    int raised = 0;
    for (int cell = 0; cell < cells; cell++) {
      DoubleSummaryStatistics trace = IntStream.iterate(cell, at -> at < traces.length, at -> at + cells).mapToDouble(at -> traces[at])
          .filter(Double::isFinite).summaryStatistics();
      raised += trace.getCount() >= MIN_FRAMES && trace.getMin() > MAX_BASELINE * trace.getAverage() ? 1 : 0;
    }
    if (2 * raised > cells) {
      throw new ConfigException(
          name + " stays far above 0, like raw fluorescence; " + DECONVOLVE + ". If it has firing rates, say so with --values rates");
    }
  }

  /** Whether an array has the data of a RoiResponseSeries of NWB. */
  public static boolean isSeries(String name, Collection<String> names) {
    return name.endsWith("/data") && names.contains(name.replaceFirst("data$", "rois"));
  }

  public static boolean isDeconvolved(String name, Collection<String> names) {
    return DECONVOLVED.matcher(name).find() || isSeries(name, names) && EVENTS.matcher(name).find();
  }

  /** Whether a column is called fluorescence. */
  static boolean isFluorescence(String name) {
    return FLUORESCENCE.matcher(name).find() && !DECONVOLVED.matcher(name).find() && !EVENTS.matcher(name).find();
  }

  /** Whether the file says that an array comes from imaging, but not that it is deconvolved. */
  public static boolean isFluorescence(NamedArray array) throws IOException {
    String name = array.file() instanceof NumpyFile ? String.valueOf(array.file().path().getFileName()) : array.name();
    List<String> names = array.file().names();
    boolean imaged = FLUORESCENCE.matcher(name).find() || isSeries(name, names) || names.containsAll(List.of("F", "Fneu"));
    return imaged && !isDeconvolved(name, names) && !EVENTS.matcher(name).find();
  }

  public static ConfigException refusal(String name) {
    return new ConfigException(
        name + " is the fluorescence of calcium imaging, which decays too slowly for neural activity; " + DECONVOLVE
            + ". If it is deconvolved already, say so with --values deconvolved");
  }
}
