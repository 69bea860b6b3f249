import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Makes a copy of the JDK on which it runs, with only what Entrain needs. Keeps an existing copy that would be the same. Arguments: the
 * folder, and the release of Java for which Entrain was compiled.
 */
final class LinkRuntime {
  /**
   * The last ones: plugins are compiled when they are loaded, {@code entrain shell}, files in Asian character sets, the owner of a token,
   * events of Akka, and {@code entrain page}. {@code ArchiveWithJavaIT} compares the list with what {@code jdeps} finds.
   */
  private static final String MODULES =
      "java.se,jdk.incubator.vector,jdk.management,jdk.unsupported,jdk.zipfs,jdk.compiler,jdk.jshell,jdk.charsets,"
          + "jdk.security.auth,jdk.jfr,jdk.httpserver";

  private LinkRuntime() {}

  public static void main(String[] args) throws IOException {
    if (Runtime.version().feature() < Integer.parseInt(args[1])) {
      System.err.printf(
          "cannot pack Java %s (%s) into the archive: Entrain needs release %s or newer. Set JAVA_HOME to such a JDK.%n", Runtime.version(),
          System.getProperty("java.home"), args[1]);
      System.exit(1);
    }
    Path folder = Path.of(args[0]);
    Path made = folder.resolveSibling(folder.getFileName() + ".txt");
    String content = System.getProperty("java.home") + " " + Runtime.version() + " " + MODULES;
    if (Files.exists(made) && Files.readString(made).equals(content)) {
      return;
    }
    Files.deleteIfExists(made);
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
      }
    }
    List<String> options =
        List.of("--output", folder.toString(), "--add-modules", MODULES, "--strip-debug", "--no-header-files", "--no-man-pages");
    int exitCode = ToolProvider.findFirst("jlink").orElseThrow().run(System.out, System.err, options.toArray(String[]::new));
    if (exitCode != 0) {
      System.err.printf(
          "cannot pack the Java in %s into the archive: jlink has failed. It cannot copy some JDKs, such as that of conda-forge."
              + " Set JAVA_HOME to Eclipse Temurin %s.%n",
          System.getProperty("java.home"), args[1]);
      System.exit(exitCode);
    }
    Files.writeString(made, content);
  }
}
