package io.entrain.cli.command;

import io.entrain.cli.option.BackendOption;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.config.Precision;
import io.entrain.engine.simulation.Backend;
import io.entrain.request.OptionConverters;
import io.entrain.training.checkpoint.CheckpointComparison;
import io.entrain.training.checkpoint.CheckpointLocation;
import io.entrain.training.checkpoint.ComparisonReport;
import io.entrain.training.verify.CaseReport;
import io.entrain.training.verify.CaseVerifier;
import io.entrain.training.verify.CopiedComparison;
import io.entrain.training.verify.VerifyOptions;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Verifies an installation against known results, or compares two checkpoints. */
@Command(
    name = "verify",
    description = "Check the installation against known results, or compare two checkpoints.",
    exitCodeList = {
      "0:all cases pass, or the checkpoints are identical", "1:a case fails, or the checkpoints differ", ExitCode.BAD_INPUT_TEXT
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain verify --precision float32 engine/src/test/resources/golden/*.h5",
      "  entrain verify --backend gpu engine/src/test/resources/golden/*.h5",
      "  entrain verify --shards 1,2,3 engine/src/test/resources/golden/*.h5",
      "  entrain verify my-data@100 other-data@100"
    })
public final class VerifyCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;

  @Parameters(
      arity = "1..*",
      paramLabel = "CASE.h5|CHECKPOINT",
      description = {
        "Case files, or two checkpoints. Checkpoints are identical if loop, weights and P are the same, bit for bit. Write a checkpoint as",
        "  DIR         the latest in a data directory, or the weights that a teacher has given it,",
        "  DIR@LOOP    that of a loop, as my-data@100,",
        "  DIR@best    the best, or",
        "  DIR/ckptLOOP.json  a manifest."
      })
  private List<String> names;

  @Option(
      names = "--precision",
      paramLabel = "P",
      defaultValue = "float64",
      description = "Precision of state and P for case files, float64 or float32 (default: ${DEFAULT-VALUE}).")
  private Precision precision;

  @Option(
      names = "--shards",
      paramLabel = "N",
      split = ",",
      converter = OptionConverters.Positive.class,
      defaultValue = "1",
      description = {
        "Run case files with the network divided into N shards, as a cluster divides it, each with its own threads (default:",
        "${DEFAULT-VALUE}). With a list such as 1,2,3, each case runs once for every number."
      })
  private List<Integer> shards;

  @Option(
      names = "--backend",
      paramLabel = "NAME",
      defaultValue = Backend.CPU,
      description = "Run case files on this hardware: cpu, gpu (or cuda), or another name that 'entrain devices' lists (default: "
          + "${DEFAULT-VALUE}).")
  private String backend;

  @Override
  public Integer call() {
    List<CheckpointLocation> checkpoints = names.stream().map(CheckpointLocation::parse).flatMap(Optional::stream).toList();
    boolean passed = checkpoints.isEmpty() ? verifyCases() : compare(checkpoints);
    return passed ? ExitCode.OK : ExitCode.FAILED;
  }

  private boolean verifyCases() {
    Backend hardware = BackendOption.named(spec().commandLine(), backend);
    PrintWriter out = out();
    boolean passed = true;
    for (String name : names) {
      for (int count : shards) {
        CaseReport report = CaseVerifier.verify(Path.of(name), new VerifyOptions(precision, count, threads.count(), hardware));
        out.println(Text.of(report, shards.equals(List.of(1)) ? "" : "  shards " + count));
        passed &= report.passed();
      }
    }
    return passed;
  }

  private boolean compare(List<CheckpointLocation> checkpoints) {
    for (String name : names) {
      if (CheckpointLocation.parse(name).isEmpty()) {
        String what =
            Files.exists(Path.of(name)) ? "is not a checkpoint" : "there is no such file or directory";
        throw new ParameterException(spec().commandLine(), name + ": " + what);
      }
    }
    if (checkpoints.size() != 2) {
      throw new ParameterException(
          spec().commandLine(), String.join(" ", names) + ": " + checkpoints.size() + " checkpoints given; exactly two can be compared");
    }
    for (String option : List.of("--precision", "--shards", "--backend")) {
      if (spec().commandLine().getParseResult().hasMatchedOption(option)) {
        throw new ParameterException(spec().commandLine(), option + " is for case files only");
      }
    }
    Optional<List<String>> copied = CopiedComparison.differences(checkpoints.getFirst(), checkpoints.getLast());
    if (copied.isPresent()) {
      copied.get().forEach(out()::println);
      out().println(copied.get().isEmpty() ? "identical" : "different");
      return copied.get().isEmpty();
    }
    ComparisonReport report = CheckpointComparison.compare(checkpoints.getFirst(), checkpoints.getLast());
    Text.of(report).forEach(out()::println);
    return report.identical();
  }

  /** Formats the results of {@code verify}. */
  private static final class Text {
    private Text() {}

    /** The result of a case, in one line. {@code division} follows its name. */
    static String of(CaseReport report, String division) {
      StringBuilder line = new StringBuilder();
      line.append(String.format(Locale.ROOT, "%s  %-24s", report.passed() ? "PASS" : "FAIL", report.name()));
      line.append(division);
      if (!Double.isNaN(report.largestDeviation())) {
        line.append(String.format(Locale.ROOT, "  largest deviation %.2e at %s", report.largestDeviation(), report.place()));
      }
      if (!report.notes().isEmpty()) {
        line.append("  (").append(String.join("; ", report.notes())).append(')');
      }
      return line.toString();
    }

    /** The comparison of two checkpoints. */
    static List<String> of(ComparisonReport report) {
      List<String> lines = new ArrayList<>();
      lines.add("A  " + side(report.a()));
      lines.add("B  " + side(report.b()));
      report.notes().forEach(note -> lines.add("note: " + note));
      lines.addAll(report.differences());
      report.tables().forEach(table -> lines.add(table(table)));
      lines.add(report.identical() ? "identical" : "different");
      return lines;
    }

    private static String side(ComparisonReport.Side side) {
      return String.format(
          Locale.ROOT,
          "%s: loop %d, %d neurons, weights %s, P %s, digest %s",
          side.manifest(),
          side.checkpoint().loop(),
          side.format().neurons(),
          side.format().weights().name().toLowerCase(Locale.ROOT),
          side.format().covariance().name().toLowerCase(Locale.ROOT),
          HexFormat.of().toHexDigits(side.checkpoint().weightsDigest()));
    }

    private static String table(ComparisonReport.Table table) {
      ComparisonReport.Difference first = table.first();
      return first == null
          ? String.format(Locale.ROOT, "%s: the same bits for all %d neurons", table.name(), table.neurons())
          : String.format(
              Locale.ROOT,
              "%s: %d of %d neurons differ; first at neuron %d, number %d of its row: %s and %s",
              table.name(),
              table.differing(),
              table.neurons(),
              first.neuron() + 1,
              first.place() + 1,
              first.a(),
              first.b());
    }
  }
}
