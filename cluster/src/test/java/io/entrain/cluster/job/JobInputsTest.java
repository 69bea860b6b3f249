package io.entrain.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static picocli.CommandLine.populateCommand;

import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.config.ConfigException;
import io.entrain.files.Json;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.PerturbRequest;
import io.entrain.request.TestRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobInputsTest {
  @TempDir
  Path host;

  private ConfinedRoots roots;

  @BeforeEach
  void createRoot() throws IOException {
    for (String file : List.of("outside.h5", "root/session.h5", "root/.credentials/token.csv", "root/keys/key.pem", "root/net/run.lock")) {
      Files.createDirectories(host.resolve(file).getParent());
      Files.writeString(host.resolve(file), "content");
    }
    Files.writeString(host.resolve("root/net/entrain.conf"), "seed = 1\n");
    roots = ConfinedRoots.of("root", List.of(host.resolve("root")));
  }

  private Job resolve(Job job, String directory) {
    return JobInputs.resolve(job, roots.resolve(directory), roots);
  }

  private void assertRefused(Job job, String directory, String reason) {
    assertThatThrownBy(() -> resolve(job, directory)).isInstanceOf(ConfigException.class).hasMessageContaining(reason);
  }

  private static Job perturbations(String file) {
    return Job.of(populateCommand(new PerturbRequest(), "net", "--perturbations=" + file));
  }

  @Test
  void shouldFindTheFilesOfAJobBelowTheRoot() {
    assertThat(resolve(Job.Fit.of("session.h5"), "new")).isEqualTo(Job.Fit.of(roots.roots().getFirst().resolve("session.h5").toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"../outside.h5", ".credentials/token.csv", "net/run.lock", "net", "missing.h5"})
  void shouldReadNoOtherFiles(String name) {
    assertRefused(Job.Fit.of(name), "new", "the nodes have no such file");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldFollowNoLinkOutOfTheRoot() throws IOException {
    Files.createSymbolicLink(host.resolve("root/link.h5"), host.resolve("outside.h5"));
    assertRefused(Job.Fit.of("link.h5"), "new", "the nodes have no such file");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock = """
          {"kind": "embed"}                                       | rates: is missing
          {"kind": "fit", "recording": "a.h5", "set": [null]}     | set: must contain only texts
          {"kind": "test", "trials": 0}                           | trials = 0: must be at least 1
          {"kind": "test", "neurons": "first"}                    | must be neurons counted from 1
          {"kind": "perturb"}                                     | a perturbation is missing
          {"kind": "sweep", "seeds": 20000}                       | the sweep has 20000 networks
          {"kind": "init", "sources": ["--wiring=../outside.h5"]} | the nodes have no such file
          """)
  void shouldOpenAJobWithAWrongValueButNotRunIt(String json, String reason) {
    assertRefused(Json.readExact(json, Job.class), "net", reason);
  }

  /** Messages about a table quote its cells. */
  @Test
  void shouldReadOnlyVisibleCsvFilesAsPerturbations() {
    assertRefused(perturbations("keys/key.pem"), "net", "must end with .csv");
    assertRefused(perturbations(".credentials/token.csv"), "net", "the nodes have no such file");
  }

  /** The directory of a run can be fetched. */
  @ParameterizedTest
  @CsvSource({"keys, contains other files", ".credentials, must not be hidden", "net/.job, must not be hidden"})
  void shouldNotMakeAnotherDirectoryThatOfARun(String directory, String reason) {
    assertRefused(Job.Fit.of("session.h5"), directory, reason);
  }

  @Test
  void shouldAcceptATestOfANewDirectoryOnlyAfterAFitWasSubmitted() throws IOException {
    Job test = Job.of(populateCommand(new TestRequest(), "net"));
    assertRefused(test, "new", "no such directory with an entrain.conf");
    Files.createDirectories(host.resolve("root/new").resolve(RunRequest.JOB_FOLDER));
    assertThat(resolve(test, "new")).isEqualTo(test);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "new | stimulus.plugin = \"/tmp/Mine.java\" | plugins cannot be sent",
        "net | stimulus { plugin = Mine.java } | plugins cannot be sent",
        "net | tau_meme = \"../other.h5:/tau\" | must name a file in the data directory",
        "new | lambda = 1 | did you mean penlambda"
      })
  void shouldCheckTheParametersOfAFit(String directory, String line, String reason) {
    assertRefused(
        Job.of(FitRequest.of(Path.of("net"), Path.of("session.h5"), new FitSpec().withSettings(List.of(line)))),
        directory, reason);
  }
}
