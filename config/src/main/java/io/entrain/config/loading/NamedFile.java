package io.entrain.config.loading;

import io.entrain.config.DatasetReference;
import io.entrain.config.Parameter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A file that a parameter names: source code of a plugin, or a dataset.
 *
 * @param parameter the parameter, with its value for display
 * @param path relative to the data directory if the file is in it; otherwise absolute
 */
public record NamedFile(Parameter parameter, Path path) {
  /** Ends the name of the entry with the fingerprint of a file. */
  private static final String SOURCE = ".source";

  public static List<NamedFile> in(List<Parameter> parameters) {
    Map<String, Parameter> byKey = parameters.stream().collect(Collectors.toMap(Parameter::key, parameter -> parameter));
    List<NamedFile> files = new ArrayList<>();
    for (Parameter parameter : parameters) {
      if (parameter.key().endsWith(SOURCE) && parameter.origin().equals(Parameter.DERIVED)) {
        String key = parameter.key().substring(0, parameter.key().length() - SOURCE.length());
        Parameter naming = Optional.ofNullable(byKey.get(key + ".plugin")).orElseGet(() -> byKey.get(key));
        String text = naming.value();
        files.add(new NamedFile(naming, DatasetReference.isMeantBy(text) ? DatasetReference.parse(text).file() : Path.of(text)));
      }
    }
    return files;
  }
}
