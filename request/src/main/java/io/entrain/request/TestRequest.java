package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Simulates trials without learning. */
@Command(
    name = "test",
    description = "Simulate trials of a trained network with frozen weights, and draw figures.",
    footer = {"  entrain test my-data -n 100 -i 1:16"})
public final class TestRequest extends Submittable {
  static final String DEFAULT_SPIKES_FORMAT = "sonata";

  @Section(Section.MAIN)
  @Option(
      names = {"-n", "--ntrials"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Number of trials of each condition (default: 1; for a task, one for each of its inputs).")
  public @Nullable Integer trials;

  @Option(
      names = {"-i", "--neurons"},
      paramLabel = "I",
      converter = OptionConverters.Neurons.class,
      description = {
        "Neurons to record and draw, counted from 1, such as 1:16 or 1,5,9 (default: record the first example_neurons; draw the best, "
            + "median and worst fitted ones, and random ones)."
      })
  public @Nullable String neurons;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Checkpoint to test: loop R, 'best' or 'latest' (default: " + DEFAULT_CHECKPOINT + ").")
  public @Nullable String restore;

  @Option(
      names = "--seed", paramLabel = "N",
      description = "Simulate other trials, with this seed for their noise (default: the same trials in each test).")
  public @Nullable Long seed;

  @JsonIgnore
  @Option(names = "--signals", paramLabel = "NAME=FILE", description = SIGNALS_HELP)
  public List<String> signals = List.of();

  @Mixin
  @JsonUnwrapped
  public TaskOptions task = new TaskOptions();

  @Section("Files")
  @Option(
      names = "--spikes",
      paramLabel = "I",
      converter = OptionConverters.NeuronsOrAll.class,
      description = "Write the spikes of these neurons in all trials to a file: 'all', or neurons as for --neurons.")
  public @Nullable String spikes;

  @Option(
      names = "--spikes-format",
      paramLabel = "F",
      description = "Format of this file: sonata (HDF5), npz (NumPy) or nwb (default: ${DEFAULT-VALUE}).")
  public String spikesFormat = DEFAULT_SPIKES_FORMAT;

  @Option(names = "--mean-rates", description = "Keep the mean rates of all neurons in test.h5, and not only those of 300.")
  public boolean meanRates;

  @Mixin
  @JsonUnwrapped
  public IntracellularOptions intracellular = new IntracellularOptions();

  @JsonIgnore
  @Option(
      names = "--save-in", paramLabel = "FOLDER",
      description = "Write the results there, without figures, and keep the last test of DIR, such as the trials that a fit has scored.")
  public @Nullable Path saveIn;

  @Option(names = "--no-plot", description = "Write only HDF5 files, no figures.")
  public boolean noPlot;

  @Option(names = "--format", paramLabel = "F", description = FORMAT_HELP)
  public String format = DEFAULT_FORMAT;

  /** A test of the default checkpoint in this number of trials of each condition. */
  public static TestRequest of(Path directory, int trials) {
    TestRequest request = new TestRequest();
    request.directory = directory;
    request.trials = trials;
    return request;
  }

  @Override
  public @Nullable String figureFormat() {
    return noPlot || saveIn != null ? null : format;
  }

  @Override
  void checkTogether() {
    task.check(signals);
    requireFolder(signals, saveIn);
  }
}
