package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.entrain.training.TrainOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a training, here or on a cluster. */
public class TrainingChoices extends OptionGroup {
  @Section(Section.MAIN)
  @Option(
      names = {"-n", "--nloops"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Number of loops to train (default: 1).")
  public @Nullable Integer loops;

  @Section("What is measured and shown")
  @Option(
      names = {"-c", "--correlation-interval"},
      paramLabel = "C",
      converter = OptionConverters.Positive.class,
      description = "Measure the correlation in every C-th loop of each condition (default: ${DEFAULT-VALUE}).")
  @JsonSetter(nulls = Nulls.SKIP)
  public int correlationInterval = 1;

  @Section("Checkpoints")
  @Option(
      names = {"-s", "--save-best"},
      description = "Also keep the checkpoint with the highest correlation (with several conditions: their mean). With "
          + "--validate-every, the explained variance in validation trials counts.")
  public boolean saveBest;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Continue from the checkpoint of loop R, 'best' or 'latest' (default: start with the initial weights).")
  public @Nullable String restore;

  @Option(
      names = "--checkpoint-every",
      paramLabel = "T",
      converter = OptionConverters.WholeSeconds.class,
      description = "Time between checkpoints, such as 30s, 5m, 2h (default: ${DEFAULT-VALUE}s).")
  @JsonSetter(nulls = Nulls.SKIP)
  public long checkpointSeconds = 60L * TrainOptions.CHECKPOINT_MINUTES;

  @Option(
      names = "--checkpoint-loops",
      paramLabel = "C",
      converter = OptionConverters.NotNegative.class,
      description = "Also save a checkpoint every C loops (default: only by time).")
  public int checkpointLoops;

  @Section("What is measured and shown")
  @Option(
      names = "--validate-every",
      paramLabel = "C",
      converter = OptionConverters.NotNegative.class,
      description = "After every C-th loop, simulate with frozen weights and compare with the targets (default: never). Does not "
          + "change what is learned.")
  public int validateEvery;

  @Option(
      names = "--validate-trials",
      paramLabel = "M",
      converter = OptionConverters.Positive.class,
      description = "Number of these trials, for each condition (default: ${DEFAULT-VALUE}).")
  @JsonSetter(nulls = Nulls.SKIP)
  public int validateTrials = TrainOptions.VALIDATION_TRIALS;

  @Section("Early stopping")
  @Option(
      names = "--patience",
      paramLabel = "N",
      converter = OptionConverters.NotNegative.class,
      description = "End training when the network has not become better for N loops (default: train all loops), by the measure with "
          + "which --save-best chooses.")
  public int patience;

  @Option(
      names = "--min-loops",
      paramLabel = "L",
      converter = OptionConverters.NotNegative.class,
      description = "With --patience: do not end before loop L.")
  public int minLoops;

  @Option(
      names = "--min-gain",
      paramLabel = "G",
      description = "With --patience: the network has become better only if the measure has grown by more than G, such as 0.005 "
          + "(default: any gain counts).")
  public double minGain;
}
