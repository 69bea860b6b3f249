package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a network on a recording, and scores it in held-out trials. */
@Command(
    name = "fit",
    description = {
      "Train a network on a recording, and score it on held-out trials.",
      "DIR is created, or has your own parameter file entrain.conf. Once its network is trained, other options are refused, also if "
          + "they are left out. If the fit is interrupted, run the command again to continue.",
      "Without RECORDING, it goes on with the recording and the options that DIR has recorded; only then can -n change."
    },
    exitCodeList = {Request.INTERRUPTED_HELP, Request.ENDED_EARLY_HELP},
    footer = {
      "  entrain convert session.nwb session.h5 --align cue --window -1s:2s --by side",
      "  entrain fit my-data session.h5",
      "  entrain fit generated session.h5 --inputs pulses",
      "  entrain fit generated --readout side"
    })
public final class FitRequest extends Submittable {
  @Parameters(
      index = "1", arity = "0..1", paramLabel = "RECORDING", description = "Recorded activity, in a file that 'entrain convert' wrote.")
  public @Nullable Path recording;

  @Mixin
  @JsonUnwrapped
  public FitSpec spec = new FitSpec();

  @Option(names = "--format", paramLabel = "F", description = FORMAT_HELP)
  public String format = DEFAULT_FORMAT;

  public static FitRequest of(Path directory, @Nullable Path recording, FitSpec spec) {
    FitRequest request = new FitRequest();
    request.directory = directory;
    request.recording = recording;
    request.spec = spec;
    return request;
  }

  @Override
  public String figureFormat() {
    return format;
  }

  @Override
  void checkTogether() {
    spec.checkTogether();
  }
}
