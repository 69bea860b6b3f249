package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static picocli.CommandLine.populateCommand;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.Directories;
import io.entrain.files.Json;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.sweep.SweepJob;
import io.entrain.network.SynapseTable;
import io.entrain.request.InitRequest;
import io.entrain.request.RewireRequest;
import io.entrain.request.SweepRequest;
import io.entrain.request.TestRequest;
import io.entrain.training.SmallExperiment;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.Rewiring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RewireJobIT {
  private static final JobContext CONTEXT = JobContext.local(1, JobListener.NONE);

  @TempDir
  Path folder;

  private Path original(String parameters) throws IOException {
    new SmallExperiment(folder.resolve("original"), parameters).init();
    return folder.resolve("original");
  }

  private Path rewire(Path original, String option, String synapses) throws IOException {
    Path file = Files.writeString(folder.resolve("synapses.csv"), "from,to,weight\n" + synapses);
    RewireRequest request =
        populateCommand(new RewireRequest(), original.toString(), folder.resolve("new").toString(), option + "=" + file);
    return RewireJob.run(request, CONTEXT).directory();
  }

  private static Experiment read(Path directory) {
    return Experiment.read(ExperimentDirectory.open(directory));
  }

  private static double weight(SynapseTable table, int row, int partner) {
    return IntStream.range(table.begin(row), table.end(row)).filter(i -> table.partners()[i] == partner).mapToDouble(table.weights()::get)
        .sum();
  }

  @Test
  void shouldKeepTheWeightsFromFeedForwardNeuronsAndSetOtherUnlistedOnesToZero() throws IOException {
    Path original = original("LX = 2, wpX = 1");
    SynapseTable before = read(original).model().plasticSynapses();
    SynapseTable after = read(rewire(original, "--wiring", "7,7,0.5\n")).model().plasticSynapses();
    assertThat(after.synapses()).isEqualTo(before.synapses() + 1);
    assertThat(weight(after, 6, 6)).isEqualTo(0.5);
    assertThat(weight(after, 6, 101)).isEqualTo(weight(before, 6, 101)).isNotZero();
    assertThat(IntStream.range(0, after.synapses()).filter(i -> after.partners()[i] < 100 && after.weights().get(i) != 0)).hasSize(1);
  }

  @Test
  void shouldChangeANetworkWhoseSynapsesAreNotStored() throws IOException {
    Path original = original("LX = 2");
    ExperimentFiles files = ExperimentDirectory.open(original).files();
    files.writeInitial(files.readInitial(), 1);
    Directories.names(original).stream().filter(name -> name.endsWith(".h5") && !name.equals("init.h5"))
        .forEach(name -> Directories.remove(original.resolve(name)));
    Experiment changed = read(rewire(original, "--static-wiring", "3,9,0.25\n"));
    assertThat(changed.model().staticSynapses().synapses()).isOne();
    assertThat(weight(changed.model().staticSynapses(), 2, 8)).isEqualTo(0.25);
    assertThat(changed.digest()).usingRecursiveComparison().ignoringFields("staticSynapses").isEqualTo(read(original).digest());
  }

  @Test
  void shouldFindTheFilesThatTheParametersName() throws IOException {
    Path directory = Files.createDirectory(folder.resolve("original"));
    double[] tauMs = IntStream.range(50, 150).asDoubleStream().toArray();
    new Hdf5Writer(FileHeader.current("")).doubles("tau", tauMs).write(directory.resolve("cells.h5"));
    Path changed = rewire(original("tau_plas = \"cells.h5:/tau\""), "--wiring", "1,2,0.5\n");
    Object constants = read(directory).model().constants();
    Directories.remove(directory);
    assertThat((Object) read(changed).model().constants()).usingRecursiveComparison().isEqualTo(constants);
  }

  @Test
  void shouldTakeTheIdsOfNeuronsWhenItMakesAndChangesANetwork() throws IOException {
    Path original = original("");
    NeuronAttributes.write(original, AttributeTable.ofRows(100).withTexts("id", neuron -> "u" + (100 - neuron)));
    Path file = Files.writeString(folder.resolve("named.csv"), "a,b,g,area\nu98,u92,0.25,V1\n");
    InitJob.run(
        populateCommand(new InitRequest(), original.toString(), "--wiring=" + file, "--wiring-columns=from=a,to=b,weight=g"), CONTEXT);
    assertThat(weight(read(original).model().plasticSynapses(), 8, 2)).isEqualTo(0.25);
    assertThat(weight(read(rewire(original, "--wiring", "u98,u92,0.5\n")).model().plasticSynapses(), 8, 2)).isEqualTo(0.5);
  }

  @Test
  void shouldLeaveNothingIfTheWeightsAreRefused() throws IOException {
    Path original = original("plastic_wiring.sign = dale");
    assertThatThrownBy(() -> rewire(original, "--wiring", "1,2,-0.5\n")).hasMessageContaining("line 2 has the weight -0.5 from excitatory");
    assertThat(Directories.names(folder)).containsExactly("original", "synapses.csv");
  }

  @Test
  void shouldLeaveItsResultAsItIsIfTheRequestIsRepeated() throws IOException {
    Path original = original("");
    Path mine = Files.createFile(rewire(original, "--wiring", "1,2,0.5\n").resolve("notes.txt"));
    rewire(original, "--wiring", "1,2,0.5\n");
    assertThatThrownBy(() -> rewire(original, "--wiring", "1,2,0.25\n")).hasMessageContaining("is not replaced");
    assertThat(mine).exists();
  }

  @Test
  void shouldBeRefusedByASweepUntilItIsInitialisedAgain() throws IOException {
    Path changed = rewire(original(""), "--wiring", "1,2,0.5\n");
    assertThatThrownBy(() -> SweepJob.run(populateCommand(new SweepRequest(), changed.toString(), "--seeds=2"), CONTEXT))
        .hasMessageContaining("has the changed weights of another network");
    InitJob.run(populateCommand(new InitRequest(), changed.toString()), CONTEXT);
    assertThat(Rewiring.isResult(changed)).isFalse();
  }

  @Test
  void shouldNotCallItsResultUntrained() throws IOException {
    Path changed = rewire(original(""), "--wiring", "1,2,0.5\n");
    TestJob.Result tested = TestJob.run(TestRequest.of(changed, 1), CONTEXT);
    assertThat(Json.of(tested.document()).toString() + tested.warnings()).contains("with initial weights").doesNotContain("untrained");
  }
}
