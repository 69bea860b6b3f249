package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.Entrain;
import io.entrain.Perturbation;
import io.entrain.PerturbationEffect;
import io.entrain.cli.output.ExitCode;
import io.entrain.comparison.ComparedRates;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.Directories;
import io.entrain.recordings.conversion.ExampleSession;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FitCommandIT {
  private static final Pattern SUMMARY = Pattern.compile("Held-out R\u00b2 +(-?\\d+) ");

  @TempDir
  Path temporary;

  /** With constant rates, a network would explain nothing. After 100 loops instead of 20, it explains 90 %. */
  @Test
  @Tag("slow")
  void shouldExplainMostOfASessionThatItHasNotSeen() throws IOException {
    Path directory = temporary.resolve("first try");
    CommandRun run = CommandRun.of("quickstart", directory, "--recording", "-n", 20);
    assertThat(run.code()).as(run.err()).isZero();
    Matcher summary = SUMMARY.matcher(run.out());
    assertThat(summary.find()).as(run.out()).isTrue();
    assertThat(Double.parseDouble(summary.group(1))).isBetween(65.0, 110.0);
    assertThat(Directories.names(directory.resolve("network"))).noneMatch(name -> name.startsWith("test-"));
    assertThat(CommandRun.of("plot", directory.resolve("network")).code()).isZero();
    assertThat(directory.resolve("network/test-psth-task2.pdf")).isNotEmptyFile();
    assertThat(run.out()).contains("PSTH", "Denoised baseline", "Little is left to explain", "Connectivity check: passed")
        .containsPattern("The network is about as good as its baseline: [+-]\\d\\.\\d \u00b1 \\d\\.\\d points");
    assertThat(directory.resolve("network/typical-neurons.pdf")).isNotEmptyFile();
    assertThat(run.out()).contains("Report   " + directory.resolve("network/report.html"));
    assertThat(run.out() + run.err()).doesNotContain("Do not rely", "does not determine");
    assertThat(directory.resolve("network/report.html")).isNotEmptyFile();
    assertThat(run.out()).contains(" --silence \"area == 'A'\" --from tone+100ms --to tone+400ms");
    assertThat(directory.resolve("network/report.html")).content().contains("\"held_out\":true", "\"single_trials\":{");
    assertThat(directory.resolve("network/report.html")).content()
        .contains("single trials by lasso regression", "after 20 simulated trials", "Trial-to-trial variability", "The check passed");
    assertFindsThatAreaADrivesAreaB(directory.resolve("network"));
    assertRefusesAnotherRecording(directory.resolve("network"));
    assertPerturbsOnTheClockOfTheRecording(directory.resolve("network"));
    assertNeedsTheRecordingForAVerdict(directory);
  }

  /** In the process that made the recording, silencing A from 0.2 to 0.4 s changes the rate of B by -5.0 Hz. B has no effect on A. */
  private static void assertFindsThatAreaADrivesAreaB(Path network) throws IOException {
    JsonNode ofA = effect(network, "A", "B");
    assertThat(ofA.path("change_hz").asDouble()).isBetween(-7.5, -2.5);
    assertThat(ofA.path("reason").asText()).isEqualTo("similar_trials");
    assertThat(-5.0).isBetween(ofA.path("range_low_hz").asDouble(), ofA.path("range_high_hz").asDouble());
    JsonNode ofB = effect(network, "B", "A");
    assertThat(ofB.path("change_hz").asDouble()).isBetween(-1.0, 1.0);
    assertThat(ofB.path("range_low_hz").isNull()).isTrue();
    assertThat(ofB.path("explanation").asText()).containsPattern("about \\d+ trials with the perturbation");
    assertThat(network.resolve("perturbations/silence-area-A-from-tone-plus-0.2s-to-tone-plus-400ms-effects.pdf"))
        .isNotEmptyFile();
    assertThat(CommandRun.succeed("perturb", network, "--silence", "area == 'A'", "--from", "0.1s", "--to", "0.4s", "-o", "brief"))
        .containsPattern("In the recorded brain, it is -6.06\\sto\\s-5.29 Hz").contains("supported [1]");
    CommandRun.succeed("report", network);
    assertThat(network.resolve("report.html")).content().contains("\"similar_trials\"", "\"range_low_hz\":[\"-6.05");
  }

  /** The effect on an area while another one is silenced. */
  private static JsonNode effect(Path network, String silenced, String area) throws IOException {
    String neurons = "area == \"" + silenced + "\"";
    String out =
        CommandRun.succeed("perturb", network, "--silence", neurons, "--from", "0.2s", "--to", "400ms", "-n", 6, "--output", "json");
    JsonNode result = new ObjectMapper().readTree(out);
    assertThat(result.path("from_s").asDouble()).isEqualTo(0.2);
    return result.path("effects").valueStream().filter(effect -> effect.path("group").asText().equals(area)).findFirst().orElseThrow();
  }

  private void assertNeedsTheRecordingForAVerdict(Path directory) throws IOException {
    Path moved = Files.move(directory.resolve("session.h5"), temporary.resolve("moved.h5"));
    Entrain network = Entrain.open(directory.resolve("network"));
    Perturbation cut = Perturbation.cut("from.area == 'A' && to.area == 'B'").trials(3);
    PerturbationEffect unchecked = network.perturb(cut);
    assertThat(unchecked.verdicts()).extracting(EffectVerdict::reason).containsOnly(Reason.MISSING_RECORDING);
    assertThat(unchecked.verdicts().getLast().explanation()).contains("`recording`");
    assertThat(network.perturb(cut.recording(moved)).verdicts()).extracting(EffectVerdict::reason)
        .containsExactly(Reason.NO_TRIALS, Reason.SIMILAR_TRIALS);
  }

  /** The window of the session begins 500 ms before the tone. */
  private static void assertPerturbsOnTheClockOfTheRecording(Path network) throws IOException {
    CommandRun run =
        CommandRun.of("perturb", network, "--silence", "10%", "--from", "tone+200ms", "--to", "go", "-n", 2, "--format", "svg");
    assertThat(run.out()).as(run.err()).contains("Condition 1: side = left", "IN THE BRAIN").doesNotContain("excitatory");
    List<String> rows = Files.readAllLines(network.resolve("perturbations/silence-10-percent-from-tone-plus-200ms-to-go-areas.csv"));
    assertThat(rows.get(0)).endsWith(",bin_start_from_event_ms");
    assertThat(rows.get(1)).startsWith("1,0,").endsWith(",-500");
    assertThat(CommandRun.of("perturb", network, "--silence", "10%", "--from=-900ms", "--to=-600ms").err())
        .contains("ends before the recorded trials begin, -500 ms after");
  }

  private void assertRefusesAnotherRecording(Path network) throws IOException {
    Path spikes = temporary.resolve("other.csv");
    Files.writeString(spikes, "unit,time\n1,0.5\n2,0.7\n1,0.9\n");
    Path other = temporary.resolve("other.h5");
    CommandRun.of("convert", spikes, other);
    CommandRun run = CommandRun.of("fit", network, other);
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains(other + ": is not the recording that the network in " + network + " has learned");
    byte[] before = Files.readAllBytes(network.resolve("comparison.csv"));
    CommandRun comparison = CommandRun.of("compare", network, other);
    assertThat(comparison.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(comparison.err()).contains(other + ": cannot be compared with the network in " + network, "it has 2 neurons");
    assertThat(network.resolve("comparison.csv")).hasBinaryContent(before);
  }

  @Test
  @Tag("slow")
  void shouldFitARecordingWithoutTrials() throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time\n");
    SplittableRandom random = new SplittableRandom(1);
    for (int spike = 0; spike < 400; spike++) {
      spikes.append(random.nextInt(20)).append(',').append(random.nextDouble()).append('\n');
    }
    Path recording = temporary.resolve("spikes.csv");
    Files.writeString(recording, spikes);
    Path converted = temporary.resolve("session.h5");
    assertThat(CommandRun.of("convert", recording, converted).out()).contains("no condition has more than one trial");
    CommandRun run = CommandRun.of("fit", temporary.resolve("network"), converted, "-n", 2);
    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out()).contains("the explained variance is not known").doesNotContain("NaN");
  }

  /** Bursts of 10 ms need shorter rows than those of the recording, and the copied file says so. */
  @Test
  @Tag("slow")
  void shouldFitWithACopyOfTheParametersThatItChoseForShortBursts() throws IOException {
    StringBuilder spikes = new StringBuilder("trial,unit,time\n");
    SplittableRandom random = new SplittableRandom(1);
    for (int spike = 0; spike < 10 * 20 * 4; spike++) {
      int unit = spike / 4 % 20;
      spikes.append(spike / 80).append(',').append(unit).append(',').append(0.02 * unit + 0.01 * random.nextDouble()).append('\n');
    }
    Path recording = Files.writeString(temporary.resolve("bursts.csv"), spikes);
    Path converted = temporary.resolve("session.h5");
    CommandRun.of("convert", recording, converted, "--window", "0s:0.4s");
    CommandRun.of("fit", temporary.resolve("first"), converted, "-n", 2);
    Path parameters = temporary.resolve("first/entrain.conf");
    assertThat(parameters).content().contains("learn_every = 2.5 ms");
    Path second = Files.createDirectory(temporary.resolve("second"));
    Files.copy(parameters, second.resolve("entrain.conf"));
    CommandRun run = CommandRun.of("fit", second, converted, "-n", 2);
    assertThat(run.code()).as(run.err()).isZero();
  }

  /**
   * Converts the activity of 10 cells in 8 trials of 20 bins.
   *
   * @param response factor in each bin
   */
  private Path imaging(IntToDoubleFunction response) throws IOException {
    String header = "{'descr': '<f4', 'fortran_order': False, 'shape': (8, 20, 10), }";
    ByteBuffer file = ByteBuffer.allocate(10 + header.length() + 4 * 8 * 20 * 10).order(ByteOrder.LITTLE_ENDIAN);
    file.put(new byte[] {(byte) 0x93, 'N', 'U', 'M', 'P', 'Y', 1, 0}).putShort((short) header.length());
    file.put(header.getBytes(StandardCharsets.US_ASCII));
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; file.hasRemaining(); i++) {
      file.putFloat((float) (random.nextDouble() * response.applyAsDouble(i / 10 % 20)));
    }
    Path recording = temporary.resolve("imaging.npy");
    Files.write(recording, file.array());
    Path converted = temporary.resolve("session.h5");
    CommandRun.succeed(
        "convert", recording, converted, "--axes", "trial,time,unit", "--source-bin", "50ms", "--values", "deconvolved", "--mean-rate", 5,
        "--folds", 2);
    return converted;
  }

  private CommandRun fitImaging(IntToDoubleFunction response) throws IOException {
    CommandRun run = CommandRun.of("fit", temporary.resolve("network"), imaging(response), "-n", 2, "--set", "seed = 1");
    assertThat(run.code()).as(run.err()).isZero();
    return run;
  }

  @Test
  @Tag("slow")
  void shouldFitActivityThatWasRecordedInBins() throws IOException {
    assertThat(fitImaging(bin -> bin).out())
        .contains("held out (4)", "4 trials of fold 1", "the denoised baseline explains").doesNotContain("NaN")
        .contains("calcium imaging", "assumed firing rate");
    Path network = temporary.resolve("network");
    CommandRun.succeed("perturb", network, "--silence=1", "-n", 2, "--no-plot");
    CommandRun.succeed("report", network);
    assertThat(Files.readString(network.resolve("report.html")).split("\"methods\":\"")[1].split("\"")[0])
        .contains("calcium imaging", "assumed mean rate of 5 Hz", "Effects of perturbations").doesNotContain("spike counts");
  }

  @Test
  @Tag("slow")
  void shouldGiveTheAnswerOfAnEmbeddingInATerminal() throws IOException {
    Path network = temporary.resolve("network");
    String small = "Ncells = 100, L = 4, LX = 4, stim_off = 40 ms, sig = 0.5, X_bale = 0.5, X_bali = 0.5";
    CommandRun run =
        CommandRun.of("embed", network, imaging(bin -> bin), "--set", small, "-n", 2, "--ntrials", 2, "--seed", 1, "-o", "brief");
    assertThat(run.out()).contains("embed.log");
    assertThat(run.code()).as("two loops explain nothing").isEqualTo(1);
    assertThat(run.err()).contains("This embedding has failed");
    assertThat(network.resolve("embed.log")).isNotEmptyFile();
  }

  @Test
  void shouldGiveTheAnswerOnOneScreenAndLogEveryLine() throws IOException {
    Path network = temporary.resolve("network");
    Path recording = imaging(bin -> bin);
    String shown = CommandRun.succeed("fit", network, recording, "-n", 2, "--seed", 1, "--output", "brief");
    assertOneScreen(shown, "The (network|fit) .*");
    assertThat(shown.replaceAll("\\s+", " ")).containsSubsequence("10 units", "Held-out R", "baseline", "not checked", "Report", "fit.log")
        .doesNotContain("CV of intervals").doesNotContainPattern("(couplings need spike times.*){2}")
        .as("the last note, or its count if long paths take its room").containsAnyOf("couplings need spike times", "more note");
    assertThat(network.resolve("fit.log")).content().contains("couplings need spike times")
        .containsSubsequence("10 units", "[1/4]", "[4/4]", "Held-out R", "check: not possible", "PSTH", "CV of intervals");

    Object[] perturb = {"perturb", network, "--silence", "neuron <= 3", "-n", 2, "--no-plot", "--output", "brief"};
    String effect = CommandRun.succeed(perturb);
    assertOneScreen(effect, "The change in the others is .* Hz in the network.*");
    assertThat(effect).contains("not checked [1]", "[1] not determined by this recording; so many trials")
        .containsPattern("needs \\d+ trials");
    perturb[perturb.length - 1] = "text";
    assertThat(network.resolve("perturb.log")).content().isEqualTo(CommandRun.succeed(perturb));
    assertThat(ComparedRates.heldOut(network, TestResultsFile.read(network.resolve("test.h5")))).isPresent();
  }

  /** Only a line with a path may be wider than the terminal. */
  private void assertOneScreen(String shown, String firstLine) {
    assertThat(shown.lines()).hasSizeLessThanOrEqualTo(22).allMatch(line -> line.length() <= 80 || line.contains(temporary.toString()))
        .first().asString().matches(firstLine);
  }

  @Test
  @Tag("slow")
  void shouldSayThatARecordingContainsOnlyNoise() throws IOException {
    assertThat(fitImaging(_ -> 1).out()).contains("too little signal");
    assertThat(Files.readAllLines(temporary.resolve("network/comparison-variance.csv"))).as("the report and Python read the difference")
        .satisfies(lines -> assertThat(lines.getFirst()).contains(",denoised_difference,denoised_difference_error,")).last().asString()
        .startsWith("4,").contains("held out").matches(".*,,(,[^,]*){3}");
  }

  @Test
  void shouldRefuseAFileThatWasNotConverted() throws IOException {
    Path file = temporary.resolve("rates.csv");
    Files.writeString(file, "1,2,3\n");
    CommandRun run = CommandRun.of("fit", temporary.resolve("new"), file);
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains(file.toString());
    assertThat(temporary.resolve("new")).doesNotExist();
  }

  @Test
  @Tag("slow")
  void shouldChooseTheSmallPenaltyIfSettingsRuleCouplingsOut() {
    Path session = temporary.resolve("session.h5");
    ExampleSession.write(session, "test");
    Path coupled = temporary.resolve("coupled");
    Path uncoupled = temporary.resolve("uncoupled");
    CommandRun.succeed("init", coupled, "--rates", session);
    assertThat(CommandRun.succeed("init", uncoupled, "--rates", session, "--set", "wpee=0.01")).contains("cannot begin with couplings");
    assertThat(penalty(uncoupled)).isLessThan(penalty(coupled) / 100);
  }

  private static double penalty(Path directory) {
    return Double.parseDouble(
        ConfigLoader.inspect(directory).parameters().stream().filter(each -> each.key().equals("penlambda")).findFirst().orElseThrow()
            .value());
  }
}
