package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.TestResults;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a network with two tasks and writes the spikes of all neurons in each format. */
class SpikeOutputIT {
  private static final int TRIALS = 3;
  private static final int[] SOME = {7, 99};
  private static final int TRIAL_MS = 240;

  @TempDir
  static Path directory;
  private static LocalExperiment entrain;
  private static TestResults results;
  private static double[] times;
  private static long[] neurons;
  private static long[] offsets;

  @BeforeAll
  static void test() throws IOException {
    new SmallExperiment(directory, "sig = 0.3");
    entrain = LocalExperiment.open(directory);
    entrain.init(new InitOptions(2, null, 2), ProgressListener.NONE);
    results = test(null, SpikeFormat.SONATA, 1);
    try (Hdf5File file = Hdf5File.open(directory.resolve("spikes.h5"))) {
      times = file.doubles("spikes/network/timestamps");
      neurons = file.longs("spikes/network/node_ids");
      offsets = file.longs("trials/offsets");
    }
  }

  private static TestResults test(int[] recorded, SpikeFormat format, int threads) {
    TestOptions.SpikeOutput output = new TestOptions.SpikeOutput(recorded, format);
    return entrain.test(new TestOptions(TRIALS, SOME, null, threads, output), ProgressListener.NONE);
  }

  /** Spike times of a neuron in a trial, ms after its beginning. */
  private static double[] spikes(int trial, int neuron) {
    return IntStream.range((int) offsets[trial], (int) offsets[trial + 1])
        .filter(spike -> neurons[spike] == neuron)
        .mapToDouble(spike -> times[spike] - trial * TRIAL_MS)
        .toArray();
  }

  @Test
  void shouldContainTheSpikesOfTheTest() {
    for (int task = 0; task < 2; task++) {
      for (int trial = 0; trial < TRIALS; trial++) {
        int[][] expected = results.tasks().get(task).trials().get(trial).spikeSteps();
        for (int i = 0; i < SOME.length; i++) {
          double[] ms = Arrays.stream(expected[i]).mapToDouble(step -> step * 0.1).toArray();
          assertThat(spikes(task * TRIALS + trial, SOME[i])).hasSize(ms.length).containsExactly(ms, Offset.offset(1e-9));
        }
      }
    }
    assertThat(offsets).hasSize(2 * TRIALS + 1);
    assertThat(times).hasSize((int) offsets[2 * TRIALS]).hasSizeGreaterThan(100).isSorted();
  }

  @Test
  void shouldHaveTheAttributesOfSonata() {
    try (Hdf5File file = Hdf5File.open(directory.resolve("spikes.h5"))) {
      assertThat(file.integer("/", "magic")).isEqualTo(0x0A7A);
      assertThat(file.textAttribute("spikes/network/timestamps", "units")).isEqualTo("ms");
      assertThat(file.textAttribute("spikes/network", "sorting")).isEqualTo("by_time");
    }
  }

  @Test
  void shouldNotDependOnTheNumberOfThreads() throws IOException {
    byte[] one = Files.readAllBytes(directory.resolve("spikes.h5"));
    test(null, SpikeFormat.SONATA, 3);
    assertThat(Files.readAllBytes(directory.resolve("spikes.h5"))).isEqualTo(one);
  }

  @Test
  void shouldWriteArraysOfNumPy() throws IOException {
    test(null, SpikeFormat.NPZ, 2);
    try (ZipFile archive = new ZipFile(directory.resolve("spikes.npz").toFile());
        InputStream stream = archive.getInputStream(archive.getEntry("timestamps.npy"))) {
      byte[] array = stream.readAllBytes();
      assertThat(new String(array, 10, 118, StandardCharsets.US_ASCII))
          .isEqualTo("%-117s\n".formatted("{'descr': '<f8', 'fortran_order': False, 'shape': (" + times.length + ",), }"));
      double[] read = new double[times.length];
      ByteBuffer.wrap(array).order(ByteOrder.LITTLE_ENDIAN).position(128).slice().order(ByteOrder.LITTLE_ENDIAN).asDoubleBuffer().get(read);
      assertThat(read).isEqualTo(times);
    }
  }

  @Test
  void shouldSortSpikesByNeuronForNwb() {
    test(SOME, SpikeFormat.NWB, 2);
    try (Hdf5File file = Hdf5File.open(directory.resolve("spikes.nwb"))) {
      assertThat(file.ints("units/id")).isEqualTo(SOME);
      long[] ends = file.longs("units/spike_times_index");
      double[] seconds = file.doubles("units/spike_times");
      double[] second = Arrays.copyOfRange(seconds, (int) ends[0], (int) ends[1]);
      double[] expected = IntStream.range(0, times.length).filter(i -> neurons[i] == 99).mapToDouble(i -> times[i] / 1000).toArray();
      assertThat(second).isEqualTo(expected).isNotEmpty();
    }
  }

  @Test
  void shouldLeaveFilesOfOneTestIfTheWritingEndsHalfway(@TempDir Path folder) throws IOException {
    TestOptions.SpikeOutput all = new TestOptions.SpikeOutput(null, SpikeFormat.SONATA);
    TrainingListener nobody = new TrainingListener() {};
    entrain.test(new TestOptions(1, SOME, null, 1, all), folder, () -> {}, ProgressListener.NONE, nobody);
    Files.createDirectories(folder.resolve(IntracellularRecorder.NAME).resolve("in the way"));
    TestOptions recording =
        new TestOptions(
            2, SOME, null, 1, all, null, TestOptions.Sampling.INDEPENDENT, new IntracellularRecorder.Choice(SOME, null), false, null);
    assertThatThrownBy(() -> entrain.test(recording, folder, () -> {}, ProgressListener.NONE, nobody))
        .isInstanceOf(DataFileException.class);
    try (Hdf5File test = Hdf5File.open(folder.resolve("test.h5")); Hdf5File spikes = Hdf5File.open(folder.resolve("spikes.h5"))) {
      assertThat(spikes.integer("/", "trials")).isEqualTo(test.integer("/", "trials"));
    }
  }

  @Test
  void shouldLeaveNoTemporaryFile() throws IOException {
    assertThatThrownBy(() -> test(new int[] {100}, SpikeFormat.SONATA, 1)).isInstanceOf(ConfigException.class)
        .hasMessage("neuron 101: must be 1 to 100");
    try (var files = Files.list(directory)) {
      assertThat(files.map(file -> file.getFileName().toString())).noneMatch(name -> name.startsWith("."));
    }
  }
}
