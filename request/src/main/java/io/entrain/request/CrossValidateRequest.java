package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.entrain.config.ConfigException;
import io.entrain.files.Json;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fits a network for each fold of a recording, and scores each in its held-out fold. */
@Command(
    name = "cross-validate",
    description = {
      "Fit a network for each fold of a recording, and average the scores.",
      "Each fit is that of 'entrain fit --fold K', without figures, and has a data directory in DIR. 'entrain perturb DIR' gives each "
          + "effect for each fold.",
      "DIR is created, or has a parameter file entrain.conf for all fits."
    },
    exitCodeList = {Request.INTERRUPTED_HELP},
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain cross-validate my-study session.h5",
      "  entrain cross-validate my-study session.h5 --seeds 3",
      "If it is interrupted, run the command again to continue. Without RECORDING, it goes on with the recorded options."
    })
public final class CrossValidateRequest extends Submittable {
  /** The seed of the first fit of each fold, unless the options or the parameters have one. */
  public static final long DEFAULT_SEED = 1;

  @Parameters(
      index = "1", arity = "0..1", paramLabel = "RECORDING",
      description = "Recorded activity, in a file that 'entrain convert --folds' wrote.")
  public @Nullable Path recording;

  @Mixin
  @JsonUnwrapped
  public FitChoices choices = new FitChoices();

  @Section(Section.MAIN)
  @Option(
      names = "--seeds",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Fit each fold with N consecutive seeds (default: 1).")
  public @Nullable Integer seeds;

  public static CrossValidateRequest of(Path directory, @Nullable Path recording, FitChoices choices, @Nullable Integer seeds) {
    CrossValidateRequest request = new CrossValidateRequest();
    request.directory = directory;
    request.recording = recording;
    request.choices = choices;
    request.seeds = seeds;
    return request;
  }

  /** The options of all fits. */
  public FitSpec spec() {
    return Json.read(Json.of(choices), FitSpec.class);
  }

  @Override
  void checkTogether() {
    choices.checkTogether();
    if (spec().fold != null) {
      throw new ConfigException("`fold` " + spec().fold + ": cannot be given, because a cross-validation holds out each fold in turn");
    }
  }
}
