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
import org.jspecify.annotations.Nullable;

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
    int reachedLoop = 0;
    if (fit == null) {
      commands.add(("entrain init " + COPY + " " + words(sources.flags())).strip());
    } else {
      Provenance.Selection selection = provenance.selection();
      DesignOverrides overrides = StoredDesign.overridesOf(network);
      String environment =
          overrides.isEmpty() ? "" : "ENTRAIN_JAVA_OPTS=" + SafeText.shellWord("-D" + DesignOverrides.PROPERTY + "=" + overrides) + " ";
      // The initialisation depends on the limit of loops, so a fit that was continued with another one is repeated in the same steps.
      Stream.of(fit.loops, selection == null ? fit.loops : selection.maxLoops()).distinct()
          .forEach(loops -> commands.add(environment + fit(provenance, fit, loops)));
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
    return Stream.concat(Stream.of(ConfigLoader.FILE_NAME, GivenSettings.FILE_NAME, "seed.conf", NeuronAttributes.FILE), named).distinct()
        .filter(name -> Files.exists(directory.resolve(name))).toList();
  }

  /** The parameter file, which is copied, has the inputs, the hidden neurons and the seed. */
  private static String fit(Provenance provenance, FitSpec fit, @Nullable Integer loops) {
    FitSpec options = fit.withFold(provenance.heldOutFold()).withLoops(loops).withHidden(null).withSeed(null).withSettings(List.of())
        .withVariability(fit.hasDefaultVariability() ? null : fit.variability);
    options.inputs = null;
    String recording = SafeText.shellWord(Objects.requireNonNull(provenance.recording()).file());
    return "entrain fit " + COPY + " " + recording + " " + words(options.flags());
  }

  private static String words(List<String> texts) {
    return texts.stream().map(SafeText::shellWord).collect(Collectors.joining(" "));
  }
}
