package io.entrain.job.fit;

import io.entrain.files.SafeText;
import io.entrain.fit.decoding.DecodedVariable.Kind;
import io.entrain.fit.decoding.DecodingScore;
import io.entrain.fit.decoding.DecodingScore.Score;
import io.entrain.fit.decoding.DecodingScore.Window;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.training.readout.HeldOutScore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the result of a fit or of a cross-validation says about its readout. */
record ReadoutFindings(DecodingScore readout) {
  private static final int MAX_NAMES = 8;

  /** Scores differ if they are so many standard errors apart. It is more than two, because there are several windows. */
  private static final double MIN_ERRORS = 3;

  void addTo(Document document) {
    Score heldOut = readout.heldOut();
    boolean atChance = heldOut != null && !new HeldOutScore(heldOut.value(), heldOut.error(), readout.chance()).isAboveChance();
    boolean classes = readout.kind() == Kind.CLASSES;
    int windows = readout.kind() == Kind.SIGNAL ? 1 : readout.windows().size();
    Score simulated = readout.simulated();
    document.finding(
        "Readout of " + SafeText.printable(readout.name()),
        simulated == null ? "no simulated score" : classes ? text(simulated) + " right" : "R\u00b2 " + text(simulated),
        atChance || heldOut == null || simulated == null ? Tone.DOUBT : Tone.PLAIN,
        "held out %s, chance %s%s".formatted(
            heldOut == null ? "not known" : text(heldOut), classes ? Words.wholePercent(readout.chance()) : "0",
            windows > 1 ? "; " + windows + " windows" : ""));
    if (atChance) {
      document.note(
          "In held-out recorded trials, the readout is not above chance" + (windows > 1 ? " on average over its windows" : "")
              + ", so do not rely on it in simulated ones.");
    }
    addDifference(document, 1, "easier");
    addDifference(document, -1, "harder");
    addTable(document.detail(classes ? "Balanced accuracy of the readout" : "R\u00b2 of the readout", "WINDOW", "SIMULATED", "HELD OUT"));
  }

  private void addDifference(Document document, int sign, String comparative) {
    List<Window> windows = readout.windows().stream().filter(window -> differs(window.simulated(), window.heldOut(), sign)).toList();
    if (!windows.isEmpty() || differs(readout.simulated(), readout.heldOut(), sign)) {
      document.note(
          "Simulated trials are " + comparative + " to decode than held-out recorded ones"
              + (windows.isEmpty() ? "." : " from " + periods(windows) + "."));
    }
  }

  private static boolean differs(@Nullable Score simulated, @Nullable Score heldOut, int sign) {
    if (simulated == null || heldOut == null) {
      return false;
    }
    double error = Math.sqrt(simulated.error() * simulated.error() + heldOut.error() * heldOut.error());
    return sign * (simulated.value() - heldOut.value()) > MIN_ERRORS * error;
  }

  private void addTable(Table table) {
    boolean signal = readout.kind() == Kind.SIGNAL;
    if (!signal) {
      readout.windows().forEach(window -> table.add(window.period().text(), text(window.simulated()), text(window.heldOut())));
    }
    if (signal || readout.windows().size() > 1) {
      table.add(signal ? "all times" : "mean", text(readout.simulated()), text(readout.heldOut()));
    }
    table.say(switch (readout.kind()) {
      case CLASSES -> "The classes are " + SafeText.list(readout.channels(), MAX_NAMES, SafeText::quoted) + ".";
      case NUMBERS -> "The column is decoded as numbers.";
      case SIGNAL -> "The signal is decoded from the spikes " + periods(readout.windows()) + " after each time.";
    });
    table.say(
        "The decoder was fitted to %d recorded trials, and scored in %d held-out and %d simulated ones. Errors are s.e. over trials."
            .formatted(readout.trainingTrials(), readout.heldOutTrials(), readout.simulatedTrials()));
  }

  private static String periods(List<Window> windows) {
    return SafeText.list(windows, MAX_NAMES, window -> window.period().text());
  }

  private String text(@Nullable Score score) {
    if (score == null) {
      return "-";
    }
    return readout.kind() == Kind.CLASSES
        ? Words.wholePercent(score.value(), score.error())
        : Words.withError("%.3f", score.value(), score.error());
  }
}
