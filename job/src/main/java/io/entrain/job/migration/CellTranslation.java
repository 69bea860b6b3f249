package io.entrain.job.migration;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the cell model of TrainSpikingNet.jl. The original simulates its arguments, not parameters such as {@code threshe}. */
final class CellTranslation {
  static final String ARGUMENTS = "cellModel_args.";

  private static final String FILE = "cellModel_file";
  private static final Pattern MODEL = Pattern.compile("(.*[/\\\\])?cellModel-(LIF|GLIF[1-5])(?:-units)?\\.jl");
  private static final Set<String> SAME_NAME =
      Set.of("thresh", "vre", "E_l", "b_s", "delta_thresh_s", "f_v", "delta_v", "f_j", "delta_Ij", "a_v", "b_v");
  /** Inverses of constants in the original, with the names of the constants. */
  private static final Map<String, String> INVERSES = Map.of("invC_mem", "C_mem", "invR_mem", "R_mem", "invtau_Ij", "tau_Ij");
  private static final Set<String> STATE = Set.of("thresh_s", "thresh_v", "Ij");
  private static final String REPLACEMENT = "cell_model = MyCell.java";

  private final OriginalParameters parameters;
  private final Translation translation;

  CellTranslation(OriginalParameters parameters, Translation translation) {
    this.parameters = parameters;
    this.translation = translation;
  }

  void translate() {
    if (!parameters.values().containsKey(FILE)) {
      return;
    }
    Matcher model = MODEL.matcher(parameters.text(FILE));
    if (!model.matches()) {
      translation.stop(
          parameters.describe(FILE) + ": is your own cell model, which must be written in Java (docs/how-to/plugins.md)", REPLACEMENT);
      return;
    }
    String name = model.group(2).toLowerCase(Locale.ROOT);
    if (model.group(1) != null && !model.group(1).matches(".*src.")) {
      translation
          .note(parameters.describe(FILE) + ": is taken for " + name + " by its name; if you have changed this file, results differ");
    }
    if (has("dt") && parameters.number(ARGUMENTS + "dt") != parameters.number("dt")) {
      translation.stop(parameters.describe(ARGUMENTS + "dt") + ": differs from dt, but there is only one time step", REPLACEMENT);
    }
    translation.set("cell_model", name);
    if (name.equals("lif")) {
      translateLif();
    } else {
      parameters.values().keySet().stream().filter(key -> key.startsWith(ARGUMENTS)).forEach(this::translateGlif);
    }
    if (STATE.stream().anyMatch(this::has)) {
      translation.note(
          name + " cells begin each trial without adaptation (thresh_s, thresh_v and Ij are 0); TrainSpikingNet.jl keeps it from the trial"
              + " before, so results differ");
    }
  }

  private void translateLif() {
    if (has("vre")) {
      translation.set("vre", argument("vre").written());
    }
    boolean ownThresholds = has("thresh") && !isAsPopulations("thresh", parameters.number("threshe"), parameters.number("threshi"));
    boolean ownTimes =
        has("invtau_mem") && !isAsPopulations("invtau_mem", 1 / parameters.number("tau_meme"), 1 / parameters.number("tau_memi"));
    if (ownThresholds || ownTimes) {
      translation.set("cell_model", "glif1");
      translation.note("neurons have their own thresholds or time constants, so they become glif1 cells, which have the same equation");
    }
    if (ownThresholds) {
      translation.set("thresh", argument("thresh").written());
    }
    if (ownTimes) {
      translation.set("C_mem", argument("invtau_mem").map(inverse -> 1 / inverse).written());
    }
  }

  private boolean isAsPopulations(String name, double excitatory, double inhibitory) {
    return parameters.ofPopulations(ARGUMENTS + name).filter(both -> isClose(both[0], excitatory) && isClose(both[1], inhibitory))
        .isPresent();
  }

  /** Conversions of units and inversions round. */
  private static boolean isClose(double first, double second) {
    return Math.abs(first - second) <= 4 * Math.ulp(second);
  }

  private void translateGlif(String key) {
    String name = key.substring(ARGUMENTS.length());
    if (SAME_NAME.contains(name)) {
      translation.set(name, argument(name).written());
    } else if (INVERSES.containsKey(name)) {
      translation.set(INVERSES.get(name), argument(name).map(inverse -> 1 / inverse).written());
    } else if (!STATE.contains(name) && !name.equals("dt")) {
      translation.note(parameters.describe(key) + ": was not translated, because the cell model does not use it");
    }
  }

  private boolean has(String name) {
    return parameters.values().containsKey(ARGUMENTS + name);
  }

  private OriginalValue argument(String name) {
    return parameters.require(ARGUMENTS + name);
  }
}
