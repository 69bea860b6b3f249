package io.entrain.cli.output;

import io.entrain.engine.simulation.Backend;
import io.entrain.files.SafeText;
import io.entrain.result.provenance.Release;
import io.entrain.training.DeviceCheck.Comparison;
import io.entrain.training.DeviceEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says whether devices have passed the check of {@code devices --measure}, and what to do if not. It prints to standard error, because
 * scripts read each line of standard output as a row of the table.
 */
public final class DeviceVerdict {
  private final Screen screen;
  private final DeviceEvidence evidence;
  private final List<String> report = new ArrayList<>();
  private final List<String> incomplete = new ArrayList<>();

  public DeviceVerdict(Screen screen, DeviceEvidence evidence) {
    this.screen = screen;
    this.evidence = evidence;
    report.add(Release.signature());
    report.add("Java %s on %s %s".formatted(Runtime.version(), System.getProperty("os.name"), System.getProperty("os.arch")));
  }

  /** Adds a line to the report, which is written only if the check fails. */
  public void addToReport(String line) {
    report.add(line);
  }

  /** Prints the error that has ended the check of a device. */
  public void incomplete(String device, String message) {
    incomplete.add(device);
    notice(message);
  }

  /** Prints the comparisons and the verdict. Returns false if the check has failed. */
  public boolean print(List<Comparison> comparisons) {
    comparisons.forEach(this::print);
    List<String> suspects =
        comparisons.stream().filter(Comparison::differs).flatMap(each -> Stream.of(each.reference(), each.device()))
            .filter(name -> !name.equals(Backend.CPU)).distinct().toList();
    if (suspects.isEmpty() && incomplete.isEmpty()) {
      notice(comparisons.isEmpty() ? "no digests were compared, because no GPU was measured" : "check passed: these digests are equal");
      return true;
    }
    if (!incomplete.isEmpty()) {
      notice("check failed: " + String.join(", ", incomplete) + " did not complete it");
    }
    if (!suspects.isEmpty()) {
      notice("check failed: the digests differ. Do not use " + String.join(", ", suspects) + " with Entrain until the cause is known");
    }
    String kept = evidence.report(report).map(folder -> "the folder " + folder).orElse("this output");
    String condition = suspects.isEmpty() ? "if the messages above name no remedy, " : "";
    screen.notice(condition + "report this to the developers of Entrain, with " + kept + " and the output of 'nvidia-smi'");
    return false;
  }

  private void print(Comparison comparison) {
    String network = switch (comparison.network()) {
      case MEASURED -> "the measured network";
      case FIT_LIKE -> "a network like that of a fit";
    };
    String reference =
        comparison.differs()
            ? "but %s has %016x".formatted(comparison.reference(), comparison.expected())
            : "the same as " + comparison.reference();
    notice("for %s, %s has the digest %016x, %s".formatted(network, comparison.device(), comparison.digest(), reference));
    if (!comparison.checkpoints().isEmpty()) {
      screen.suggest(
          Screen.program() + " verify " + comparison.checkpoints().stream().map(SafeText::shellWord).collect(Collectors.joining(" ")));
    }
  }

  private void notice(String text) {
    report.add(text);
    screen.notice(text);
  }
}
