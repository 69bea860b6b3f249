package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.Entrain;
import io.entrain.Weights;
import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trains the network of {@code examples/connectome}, whose synapses and cell types are listed in files. */
class ConnectomeExampleIT {
  private static final Path EXAMPLE = Path.of("../examples/connectome");
  private static final String EXCITATORY = "type == \"pyramidal\"";

  @TempDir
  Path directory;

  @BeforeEach
  void copyTheExample() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(EXAMPLE)) {
      for (Path file : files) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
  }

  private void init(Object... options) {
    Object[] command = new Object[options.length + 6];
    System.arraycopy(new Object[] {"init", directory, "--threads", 1, "--excitatory", EXCITATORY}, 0, command, 0, 6);
    System.arraycopy(options, 0, command, 6, options.length);
    CommandRun run = CommandRun.of(command);
    assertThat(run.code()).as(run.err()).isZero();
  }

  @Test
  void shouldLearnWithoutAWeightOfTheWrongSign() {
    init("--wiring", directory.resolve("synapses.csv"));
    CommandRun trained = CommandRun.of("train", directory, "-n", 30, "--threads", 1);
    assertThat(trained.code()).as(trained.err()).isZero();
    String[] last = trained.out().lines().filter(line -> line.matches(" +30 .*")).findFirst().orElseThrow().strip().split("\\s+");
    assertThat(Double.parseDouble(last[4])).isGreaterThan(0.5);
    AttributeTable neurons = AttributeCsv.read(directory.resolve("neurons.csv"));
    Weights weights = Entrain.open(directory).weights();
    assertThat(weights.loop()).isEqualTo(30);
    for (int neuron = 0; neuron < weights.neurons(); neuron++) {
      int[] inputs = weights.inputs(neuron);
      double[] onto = weights.onto(neuron);
      assertThat(inputs).hasSize(24);
      for (int i = 0; i < inputs.length; i++) {
        double sign = neurons.text("type", inputs[i]).equals("pyramidal") ? 1 : -1;
        assertThat(sign * onto[i] >= 0).as("weight %s from neuron %d to neuron %d", onto[i], inputs[i] + 1, neuron + 1).isTrue();
      }
    }
  }

  @Test
  void shouldDrawOnlyPermittedSynapses() {
    init("--connect", "from.area == \"V1\" && to.type != 'basket'");
    AttributeTable neurons = AttributeCsv.read(directory.resolve("neurons.csv"));
    Weights weights = Entrain.open(directory).weights();
    for (int neuron = 0; neuron < weights.neurons(); neuron++) {
      int[] inputs = weights.inputs(neuron);
      assertThat(inputs).hasSize(neurons.text("type", neuron).equals("basket") ? 0 : 24);
      assertThat(Arrays.stream(inputs).mapToObj(input -> neurons.text("area", input))).allMatch("V1"::equals);
    }
  }

  @Test
  void shouldSayHowManyNeuronsAreExcitatory() {
    CommandRun run = CommandRun.of("init", directory, "--excitatory", "type == 'basket'");
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("--excitatory type == 'basket': holds for 30 neurons, and Ne is 140; set Ne = 30 in entrain.conf");
  }
}
