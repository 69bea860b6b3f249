package io.entrain.cli;

import static io.entrain.cli.CommandRun.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds the promise that programs can read the output of later releases. {@code interfaces/output.txt} may grow, but not shrink; with
 * {@code -Dinterfaces.renew}, the test writes it anew.
 */
@Tag("slow")
class OutputFormatsIT {
  private static final Path LISTING = Path.of("src/test/resources/interfaces/output.txt");
  private static final Path ORIGINAL = Path.of("../analysis/src/test/resources/trainspikingnet/release-exact");

  @TempDir
  Path recorded;

  @TempDir
  Path shared;

  @TempDir
  Path stored;

  /** Eight trials of two kinds, in which twelve neurons of two areas fire six times. */
  private Path convertedRecording(OutputFormats now) throws IOException {
    StringBuilder spikes = new StringBuilder("spike_time,unit,area\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time,side\n");
    for (int trial = 0; trial < 8; trial++) {
      double start = trial / 2.0;
      trials.append(start).append(',').append(start + 0.4).append(trial % 2 == 0 ? ",right\n" : ",left\n");
      for (int spike = 0; spike < 72; spike++) {
        int unit = spike % 12;
        double time = start + (unit * 31 + spike / 12 * (spike / 12) * 11 + trial * 7) % 400 / 1000.0;
        spikes.append(time).append(',').append(unit).append(unit % 2 == 0 ? ",ALM\n" : ",M1\n");
      }
    }
    Path converted = shared.resolve("recording.h5");
    now.addJson(
        "convert", succeed(
            "convert", Files.writeString(recorded.resolve("spikes.csv"), spikes), converted, "--trials",
            Files.writeString(recorded.resolve("trials.csv"), trials), "--window", "0s:400ms", "--by", "side", "--folds", 2, "--output",
            "json"));
    now.addJson("inspect", succeed("inspect", converted, "--output", "json"));
    return converted;
  }

  /** Continues a stored fit, because the warnings and verdicts of a new one change whenever {@code fit} learns something else. */
  private void addFit(OutputFormats now) throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/b5276534.zip"), stored);
    Path network = stored.resolve("fitted");
    Path recording = stored.resolve("session.h5");
    now.addJson("fit", succeed("fit", network, recording, "-n", 7, "--output", "json"));
    now.addJson("compare", succeed("compare", network, recording, "--output", "json"));
    now.addJson("perturb", succeed("perturb", network, "--silence", "neuron <= 8", "-n", 4, "--no-plot", "--output", "json"));
    now.addJson("report", succeed("report", network, "--output", "json"));
    now.addJson("provenance", Files.readString(network.resolve("provenance.json")).replaceAll("\\R", ""));
  }

  @Test
  void shouldKeepAllFieldsColumnsAndDatasets() throws IOException {
    OutputFormats now = new OutputFormats();
    Path recording = convertedRecording(now);
    Path data = shared.resolve("data");
    now.addJson(
        "init",
        succeed(
            "init", data, "--rates", recording, "--fold", 1, "--set", "seed = 1", "--set", "dt = 0.5 ms", "--set", "refrac = 0.5 ms",
            "--set",
            "LX = 10", "--output", "json"));
    Path small = TinyNetwork.in(shared.resolve("small"), "sig = 0.2\n");
    now.addJson("init", succeed("init", small, "--tasks", 2, "--output", "json"));
    now.addJson("train", succeed("train", small, "-n", 3, "--validate-every", 2, "--validate-trials", 2, "--output", "json"));
    now.addJson("train", succeed("train", data, "-n", 2, "--validate-every", 1, "--validate-trials", 1, "--output", "json"));
    now.addJson("test", succeed("test", data, "-n", 4, "--spikes", "all", "--output", "json"));
    now.addJson("test", succeed("test", small, "-n", 2, "--silence", "neuron <= 8", "--output", "json"));
    succeed("compare", data, recording, "--fold", 1);
    now.addJson("analyse", succeed("analyse", data, "--output", "json"));
    now.addJson("export", succeed("export", data, "--to", "sonata", "--output", "json"));
    now.addParameters(succeed("param", data, "--output", "json"));
    now.addJson("plan", succeed("plan", data, "--output", "json"));
    now.addJson("devices", succeed("devices", "--output", "json"));
    now.addJson("sweep", succeed("sweep", small, "--seeds", 2, "-n", 1, "--ntrials", 2, "--output", "json"));
    now.addJson("import", succeed("import", ORIGINAL, recorded.resolve("imported"), "-r", 2, "--output", "json"));
    now.addFiles(shared);
    addFit(now);

    if (System.getProperty("interfaces.renew") != null) {
      Files.write(LISTING, now.lines());
    }
    assertThat(OutputFormats.parse(Files.readAllLines(LISTING)).lostIn(now)).isEmpty();
  }
}
