package io.entrain.training.plugin;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/** Compiles a plugin from a single Java file, with the class path of this program. Writes nothing to disk. */
final class SourcePlugin {
  private static final int MAX_ERRORS_SHOWN = 5;

  private SourcePlugin() {}

  /**
   * Compiles a file and returns the class with the same name as the file.
   *
   * @throws ConfigException with file, line and message of each error
   */
  static Class<?> compile(Path file) {
    if (!Files.isRegularFile(file)) {
      throw refuse(file, "no such file");
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw refuse(file, "cannot be compiled: this Java runtime (" + System.getProperty("java.home") + ") has no compiler; use a JDK");
    }
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    try (CompiledClasses classes =
        new CompiledClasses(compiler.getStandardFileManager(diagnostics, Locale.ROOT, StandardCharsets.UTF_8))) {
      List<String> options = new ArrayList<>(List.of("-proc:none", "-g", "-classpath", System.getProperty("java.class.path")));
      String modules = System.getProperty("jdk.module.path");
      if (modules != null) {
        options.addAll(List.of("--module-path", modules, "--add-modules", "ALL-MODULE-PATH"));
      }
      if (!compiler.getTask(null, classes, diagnostics, options, null, classes.sources(file)).call()) {
        throw refuse(file, "does not compile: " + errors(diagnostics));
      }
      return classes.load(publicClass(file, classes.names()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String publicClass(Path file, Iterable<String> names) {
    String fileName = file.getFileName().toString();
    String simple = fileName.substring(0, fileName.length() - ".java".length());
    for (String name : names) {
      if (name.equals(simple) || name.endsWith("." + simple)) {
        return name;
      }
    }
    throw refuse(file, "must contain a public class " + simple);
  }

  private static String errors(DiagnosticCollector<JavaFileObject> diagnostics) {
    return diagnostics.getDiagnostics().stream()
        .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
        .sorted(Comparator.comparingLong(Diagnostic::getLineNumber))
        .limit(MAX_ERRORS_SHOWN)
        .map(SourcePlugin::describe)
        .collect(Collectors.joining("; "));
  }

  private static String describe(Diagnostic<? extends JavaFileObject> error) {
    String message = error.getMessage(Locale.ROOT).strip().replaceAll("\\s*\\R\\s*", ", ");
    return error.getSource() == null
        ? message
        : Path.of(error.getSource().toUri()).getFileName() + ":" + error.getLineNumber() + ": " + message;
  }

  private static ConfigException refuse(Path file, String rule) {
    return new ConfigException("plugin " + file + ": " + rule);
  }
}
