package io.entrain.result.provenance;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.config.loading.NamedFile;
import io.entrain.files.SafeText;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.request.FitSpec;
import io.entrain.request.InitSources;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The shell commands that give the weights of a data directory again, bit for bit. They are run in this directory. */
public final class Recipe {
  private static final String COPY = "my-copy";

  private Recipe() {}

  /**
   * Returns the commands. There are none if the provenance does not say how the network was made, or if a sweep made it.
   *
   * @param lastLoop the loop of the newest checkpoint; 0: there is none
   */
  public static List<String> of(StoredNetwork network, int lastLoop) {
    Path directory = network.path();
    LoadedConfig loaded = network.directory().loaded();
    Provenance provenance = ProvenanceFile.relativeTo(directory, network.provenance());
    InitSources sources = provenance.sources();
    FitSpec fit = provenance.fit();
    boolean unknownFit = fit == null && sources != null && sources.rates.contains(ProvenanceFile.ESTIMATED_RATES);
    if (sources == null || !Files.exists(directory.resolve(ExperimentFiles.OPTIONS)) || unknownFit || provenance.sweptFrom() != null) {
      return List.of();
    }
    List<String> commands = new ArrayList<>(List.of("mkdir " + COPY, "cp -R " + words(parameterFiles(directory, loaded)) + " " + COPY));
    List<String> settings = GivenSettings.keptLines(directory).stream().flatMap(line -> Stream.of("--set", line)).toList();
    int reachedLoop = 0;
    if (fit == null) {
      commands.add(command("init", sources.flags(), settings));
    } else {
      Provenance.Selection selection = provenance.selection();
      DesignOverrides overrides = StoredDesign.overridesOf(network);
      String environment =
          overrides.isEmpty() ? "" : "ENTRAIN_JAVA_OPTS=" + SafeText.shellWord("-D" + DesignOverrides.PROPERTY + "=" + overrides) + " ";
      commands.add(environment + command("fit", fitArguments(provenance, fit), settings));
      // The initialisation depends on the limit of loops, so a fit that was continued with another one is repeated in the same steps.
      if (selection != null && selection.lastLoop() > 0 && !Objects.equals(selection.maxLoops(), fit.loops)) {
        commands.add("entrain fit " + COPY + " -n " + Objects.requireNonNullElse(selection.maxLoops(), selection.lastLoop()));
      }
      reachedLoop = selection == null ? 0 : selection.lastLoop();
    }
    if (lastLoop > reachedLoop && (fit == null || provenance.selection() != null)) {
      commands.add("entrain train " + COPY + " --until " + lastLoop);
    }
    return commands;
  }

  private static List<String> parameterFiles(Path directory, LoadedConfig loaded) {
    Stream<String> named = NamedFile.in(loaded.parameters()).stream().map(NamedFile::path).filter(path -> !path.isAbsolute())
        .map(path -> path.getName(0).toString());
    return Stream.concat(Stream.of(ConfigLoader.FILE_NAME, "seed.conf", NeuronAttributes.FILE), named).distinct()
        .filter(name -> Files.exists(directory.resolve(name))).toList();
  }

  /** The parameter file, which is copied, has the inputs and the hidden neurons. */
  private static List<String> fitArguments(Provenance provenance, FitSpec fit) {
    FitSpec options = fit.withFold(provenance.heldOutFold()).withHidden(null).withSeed(null).withSettings(List.of())
        .withVariability(fit.hasDefaultVariability() ? null : fit.variability);
    options.inputs = null;
    return Stream.concat(Stream.of(Objects.requireNonNull(provenance.recording()).file().toString()), options.flags().stream()).toList();
  }

  private static String command(String name, List<String> arguments, List<String> settings) {
    return ("entrain " + name + " " + COPY + " " + words(Stream.concat(arguments.stream(), settings.stream()).toList())).strip();
  }

  private static String words(List<String> texts) {
    return texts.stream().map(SafeText::shellWord).collect(Collectors.joining(" "));
  }
}
