package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.files.Sha256;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives different perturbations different files. A name leaves out most punctuation, and some file systems ignore its case. So if another
 * perturbation has the name already, it gets a checksum at its end. A perturbation that is stored keeps the name that it has.
 */
public final class PerturbationNames {
  private static final Pattern SIGNS = Pattern.compile("-(plus|minus)(?=-|$)");
  private static final Pattern QUOTED_OR_SPACE = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\s+");
  private static final Set<String> ENDINGS = ResultFiles.endingsOfPerturbation();
  private static final Pattern SUFFIXES = Pattern.compile(
      ENDINGS.stream().filter(ending -> !ending.isEmpty()).collect(Collectors.joining("|", "(?<=.)(-[0-9a-f]{8}|", ")+$")));

  private final List<Path> directories;
  private final List<String> storedNames;
  private final List<PerturbationChoice> scanned;
  private final List<PerturbationChoice> named = new ArrayList<>();

  private PerturbationNames(List<Path> directories) {
    this.directories = directories;
    storedNames = directories.stream().flatMap(directory -> PerturbationResultsFile.names(directory).stream()).distinct().toList();
    scanned = directories.stream().flatMap(directory -> ScanFile.perturbations(directory).stream()).map(ScanFile.Stored::choice).toList();
  }

  /**
   * Returns the perturbations with the names of their files.
   *
   * @param directories get their results, under the same names
   * @throws ConfigException if one is listed twice, or if the user has given it the name of another one
   */
  public static List<PerturbationChoice> assign(List<PerturbationChoice> choices, List<Path> directories) {
    PerturbationNames names = new PerturbationNames(directories);
    choices.forEach(choice -> names.named.add(new PerturbationChoice(names.of(choice), choice.change(), choice.fromMs(), choice.toMs())));
    return List.copyOf(names.named);
  }

  /** A name without checksums and endings. Perturbations whose files could get the same name have the same stem. */
  public static String stem(String name) {
    return SUFFIXES.matcher(name.toLowerCase(Locale.ROOT)).replaceFirst("");
  }

  /** Tells which perturbations may get a name whose files are in one of the directories now. */
  public static Predicate<PerturbationChoice> mayBeStoredIn(List<Path> directories) {
    Set<String> stems = directories.stream().flatMap(directory -> PerturbationResultsFile.names(directory).stream())
        .map(name -> unsigned(stem(name))).collect(Collectors.toSet());
    return choice -> stems.contains(unsigned(stem(choice.fileName())));
  }

  /** A text that is equal for perturbations that differ only in their spaces and quotation marks. */
  static String identity(PerturbationChoice choice) {
    return QUOTED_OR_SPACE.matcher(choice.toString()).replaceAll(found -> found.group().isBlank() ? "" : "'$1$2'");
  }

  private String of(PerturbationChoice choice) {
    String plain = choice.fileName();
    if (choice.isNamedByUser()) {
      owners(plain).filter(other -> !identity(other).equals(identity(choice))).findFirst().ifPresent(other -> {
        throw new ConfigException(
            "name %s: belongs to another perturbation (%s), which is not replaced; give another name, or delete its files in %s/"
                .formatted(plain, SafeText.printableWords(other.toString()), PerturbationResultsFile.FOLDER));
      });
      return plain;
    }
    String distinct = withChecksum(choice);
    // Stored results may have names without signs.
    Stream<String> stored = storedNames.stream().filter(name -> name.equals(distinct) || unsigned(name).equals(unsigned(plain)))
        .filter(name -> owners(name).findAny().isPresent());
    boolean isScanned = scanned.stream().anyMatch(other -> other.name().equals(plain) && !identity(other).equals(identity(choice)));
    return Stream.concat(stored, isScanned ? Stream.empty() : Stream.of(plain))
        .filter(name -> owners(name).allMatch(other -> identity(other).equals(identity(choice)))).findFirst().orElse(distinct);
  }

  /** The name of a perturbation whose words another one has already. */
  static String withChecksum(PerturbationChoice choice) {
    return choice.fileName() + "-" + Sha256.fingerprint(identity(choice)).substring(0, 8);
  }

  private static String unsigned(String name) {
    return SIGNS.matcher(name).replaceAll("");
  }

  /** Whether files of two perturbations can have the same name, as those of {@code ALM} and {@code ALM-neurons} do. */
  private static boolean collide(String one, String other) {
    int common = Math.min(one.length(), other.length());
    return one.regionMatches(true, 0, other, 0, common)
        && ENDINGS.contains((one.substring(common) + other.substring(common)).toLowerCase(Locale.ROOT));
  }

  /** The perturbations whose files have this name, in the directories or earlier in the request. */
  private Stream<PerturbationChoice> owners(String name) {
    Stream<PerturbationChoice> stored = storedNames.stream().filter(each -> collide(each, name))
        .flatMap(each -> directories.stream().flatMap(directory -> stored(directory, each).stream()));
    return Stream.concat(stored, named.stream().filter(other -> collide(other.name(), name)));
  }

  /** Empty for a damaged result or another kind of file, about which the check of the outputs decides. */
  private static Optional<PerturbationChoice> stored(Path directory, String name) {
    try {
      return Files.exists(directory.resolve(PerturbationResultsFile.FOLDER).resolve(name + ".h5"))
          ? Optional.of(PerturbationResultsFile.choice(directory, name))
          : Optional.empty();
    } catch (DataFileException | ConfigException _) {
      return Optional.empty();
    }
  }
}
