package io.entrain.job.fit;

import io.entrain.files.SafeText;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.signals.SignalScore;
import io.entrain.fit.signals.SignalScore.Difference;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;

/** What the result of a fit or of a cross-validation says about the signals of its trials. */
final class SignalFindings {
  private static final int MAX_NAMES = 5;

  private SignalFindings() {}

  /** A network that is clearly behind its GLM has not found what the signals say, whatever it gains over the PSTH. */
  static String answer(SignalScore score) {
    Difference gain = score.networkGain();
    Difference toGlm = score.networkMinusGlm();
    boolean signalsAdd = score.glmGain().sign() > 0;
    if (toGlm.sign() < 0) {
      String behind = "The network falls behind its GLM by %s bits per spike: it has %s, and the GLM %s. "
          .formatted(bits(new Difference(-toGlm.value(), toGlm.error())), bits(score.network()), bits(score.glm()));
      if (gain.sign() > 0) {
        return behind + "It beats the PSTH by " + bits(gain) + ".";
      }
      return behind + (signalsAdd ? "Only the GLM beats the PSTH." : "The signals add nothing: neither of them beats the PSTH.");
    } else if (gain.sign() > 0) {
      return "With its signals, the network beats the PSTH by " + bits(gain) + " bits per spike.";
    }
    return signalsAdd
        ? "The signals add " + bits(score.glmGain()) + " bits per spike in a GLM, but the network does not beat the PSTH."
        : "The signals add nothing: neither the GLM nor the network beats the PSTH.";
  }

  static void addTo(Document document, SignalScore score, FitMethod method) {
    document.finding(
        "Bits per spike", bits(score.network()), Tone.BOLD,
        "PSTH %s, GLM %s; %d trials".formatted(bits(score.psth()), bits(score.glm()), score.trials()));
    Difference toGlm = score.networkMinusGlm();
    document.finding(
        "Against the GLM", toGlm.sign() < 0 ? "behind" : toGlm.sign() > 0 ? "ahead" : "no clear difference",
        toGlm.sign() < 0 ? Tone.DOUBT : Tone.PLAIN, Words.withError("%+.4f", toGlm.value(), toGlm.error()) + " bits per spike");
    method.adviceBelowBaseline().filter(_ -> toGlm.sign() < 0).ifPresent(document::note);
    Double cut = score.withoutRecurrence();
    if (cut == null) {
      document.finding("Recurrence", "none", Tone.PLAIN, "the GLM in spikes; no model of a circuit");
    } else {
      document.finding("Recurrence", "hidden neurons", Tone.PLAIN, bits(cut) + " without their synapses");
    }
    if (!score.ahead().isEmpty() && score.glmGain().sign() > 0) { // a lead in signals that add nothing is noise
      document.note(
          "The units lead " + SafeText.list(score.ahead(), MAX_NAMES, SafeText::printableWords)
              + ", so the network gets these signals before they happen. They predict the activity, but need not cause it.");
      score.leads().stream().limit(MAX_NAMES).forEach(
          lead -> document.finding(
              "Lead", Words.format("%.0f ms", lead.leadMs()), Tone.PLAIN,
              Words.format("%s; read up to %.0f ms ahead", SafeText.printableWords(lead.signal()), lead.readMs())));
    }
    Table table = document.detail(
        Words.format("Bits per spike above the mean rates, in bins of %.0f ms of the held-out trials", score.binMs()), "MODEL", "SCORE",
        "MINUS PSTH", "MINUS GLM");
    table.add("PSTH", bits(score.psth()), "", "");
    table.add("GLM", bits(score.glm()), bits(score.glmGain()), "");
    table.add("network", bits(score.network()), bits(score.networkGain()), bits(score.networkMinusGlm()));
    table.say("Errors are paired standard errors over trials. The rates of the network are those that its simulated currents imply.");
    table.say(
        cut == null
            ? "The network has no recurrent synapses, and reads its rates out of the signals as the GLM does."
            : "Without the synapses among its hidden neurons, whose mean currents are restored, it scores " + bits(cut) + ".");
  }

  static String bits(double score) {
    return Words.number("%.4f", score);
  }

  static String bits(Difference difference) {
    return Words.withError("%.4f", difference.value(), difference.error());
  }
}
