package io.entrain.training.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cell.Cell;
import io.entrain.config.ConfigException;
import io.entrain.config.PluginConfig;
import io.entrain.config.TimeConfig;
import io.entrain.input.TargetCurrents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginLoaderTest {
  private static final TimeConfig TIME = new TimeConfig(0.1, 800, 1000, 1000, 10, 50, 1000, 0.1, 0, 0);

  private static final String DRAW = "  @Override public void draw(int task, int neuron, double[] rows) {}";

  @TempDir
  Path directory;

  /** Interface of the plugins in these tests. */
  public interface Amplitude {
    double value();
  }

  /** A valid plugin. */
  public record Scaled(PluginConfig config, TimeConfig time) implements Amplitude {
    @Override
    public double value() {
      return config.number("Amp") * time.dtMs();
    }
  }

  /** Does not implement the interface. */
  public record NotAPlugin() {}

  /** Has two public constructors. */
  public static final class TwoConstructors implements Amplitude {
    public TwoConstructors() {}

    public TwoConstructors(TimeConfig time) {}

    @Override
    public double value() {
      return 0;
    }
  }

  /** Throws in its constructor. */
  public static final class FailingConstructor implements Amplitude {
    public FailingConstructor(PluginConfig config) {
      throw new IllegalStateException("Amp is odd");
    }

    @Override
    public double value() {
      return 0;
    }
  }

  /** Reads an argument that is not configured. */
  public static final class MissingArgument implements Amplitude {
    private final double phase;

    public MissingArgument(PluginConfig config) {
      phase = config.number("phase");
    }

    @Override
    public double value() {
      return phase;
    }
  }

  /** Its constructor has a parameter of an unavailable type. */
  public record UnavailableParameter(List<String> names) implements Amplitude {
    @Override
    public double value() {
      return 0;
    }
  }

  /** Its constructor has a parameter that matches several available objects. */
  public record AmbiguousParameter(Record any) implements Amplitude {
    @Override
    public double value() {
      return 0;
    }
  }

  private static PluginConfig config(String plugin) {
    return new PluginConfig("stimulus", plugin, Map.of("Amp", 5.0));
  }

  private static Amplitude load(String plugin) {
    PluginConfig config = config(plugin);
    return PluginLoader.ofAnySource().load(Amplitude.class, config, config, TIME, null);
  }

  private static Amplitude load(Class<?> plugin) {
    return load(plugin.getName());
  }

  private Path source(String name, String... lines) throws IOException {
    return Files.write(directory.resolve(name), List.of(lines));
  }

  private static void assertRefused(ThrowingCallable loading, String message) {
    assertThatThrownBy(loading).isInstanceOf(ConfigException.class).hasMessage("stimulus: " + message);
  }

  private static String name(Class<?> plugin) {
    return "plugin " + plugin.getName();
  }

  @Test
  void shouldConstructAClassWithTheAvailableObjects() {
    assertThat(load(Scaled.class).value()).isEqualTo(0.5);
  }

  @Test
  void shouldCompileASingleFile() throws IOException {
    Path file =
        source(
            "Doubled.java",
            "package my.own;",
            "import io.entrain.config.PluginConfig;",
            "public final class Doubled implements io.entrain.input.TargetCurrents {",
            "  private final Part part;",
            "  public Doubled(PluginConfig config) { part = new Part(config.number(\"Amp\")); }",
            "  @Override public void draw(int task, int neuron, double[] rows) { rows[0] = part.half() * 4; }",
            "}",
            "record Part(double whole) { double half() { return whole / 2; } }");
    PluginConfig config = config(file.toString());
    double[] rows = new double[1];
    PluginLoader.ofAnySource().load(TargetCurrents.class, config, config, TIME).draw(0, 0, rows);
    assertThat(rows).containsExactly(10);
    assertThat(directory).isDirectoryNotContaining("glob:**.class");
  }

  @Test
  void shouldShowFileAndLineOfCompileErrors() throws IOException {
    Path file = source("Wrong.java", "public class Wrong {", "  int a = \"text\";", "  Missing b;", "}");
    assertThatThrownBy(() -> load(file.toString()))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("stimulus: plugin " + file + ": does not compile: ")
        .hasMessageContaining("Wrong.java:2: incompatible types: java.lang.String cannot be converted to int")
        .hasMessageContaining("; Wrong.java:3: cannot find symbol, symbol:   class Missing");
  }

  @Test
  void shouldRefuseAFileWithoutTheClassOfItsName() throws IOException {
    Path file = source("Empty.java", "class Other {}");
    assertRefused(() -> load(file.toString()), "plugin " + file + ": must contain a public class Empty");
    Path missing = directory.resolve("Missing.java");
    assertRefused(() -> load(missing.toString()), "plugin " + missing + ": no such file");
  }

  @Test
  void shouldRefuseUnknownClasses() {
    assertRefused(
        () -> load("io.entrain.Nothing"),
        "plugin io.entrain.Nothing: no such class on the class path; give the class name with its package, or the path of a .java file");
  }

  @Test
  void shouldRefuseClassesOfAnotherType() {
    assertRefused(
        () -> load(NotAPlugin.class),
        name(NotAPlugin.class) + ": must implement " + Amplitude.class.getName() + ", but " + NotAPlugin.class.getName() + " does not");
  }

  @Test
  void shouldRefuseConstructorsItCannotCall() {
    assertRefused(() -> load(TwoConstructors.class), name(TwoConstructors.class) + ": must have exactly one public constructor, but has 2");
    assertRefused(() -> load(Amplitude.class), name(Amplitude.class) + ": must be a public class that is not abstract");
    assertRefused(
        () -> load(UnavailableParameter.class),
        name(UnavailableParameter.class)
            + ": its constructor needs a java.util.List, which is not available; available are: PluginConfig, TimeConfig");
    assertRefused(
        () -> load(AmbiguousParameter.class),
        name(AmbiguousParameter.class)
            + ": its constructor needs a java.lang.Record, which matches several objects; available are: PluginConfig, TimeConfig");
  }

  @Test
  void shouldNameThePluginWhenItsConstructorFails() {
    assertThatThrownBy(() -> load(FailingConstructor.class))
        .hasMessageStartingWith(
            "stimulus: " + name(FailingConstructor.class)
                + ": its constructor failed: java.lang.IllegalStateException: Amp is odd (Plugin");
    assertThatThrownBy(() -> load(MissingArgument.class))
        .hasMessageStartingWith("stimulus: " + name(MissingArgument.class) + ": its constructor failed: ")
        .hasMessageContaining(": argument phase = null: must be a number (PluginLoaderTest.java:");
  }

  @Test
  void shouldNameTheLineWhenAConstructorOrStaticFieldFails() throws IOException {
    Path file = source("Late.java", "public class Late implements io.entrain.input.TargetCurrents {", "  static int a = 1 / 0;", DRAW, "}");
    assertRefused(
        () -> PluginLoader.ofAnySource().load(TargetCurrents.class, config(file.toString())),
        "plugin " + file + ": its constructor failed: java.lang.ArithmeticException: / by zero (Late.java:2)");
  }

  @Test
  void shouldNameTheLineWhenAnotherClassOfTheFileFails() throws IOException {
    Path file =
        source(
            "Split.java",
            "public class Split implements io.entrain.input.TargetCurrents {",
            "  @Override public void draw(int task, int neuron, double[] rows) { Part.fail(); }",
            "}",
            "class Part {",
            "  static void fail() { throw new IllegalStateException(\"no\"); }",
            "}");
    TargetCurrents split = PluginLoader.ofAnySource().load(TargetCurrents.class, config(file.toString()));
    assertRefused(
        () -> split.draw(0, 0, new double[1]), "plugin " + file + ": failed in draw: java.lang.IllegalStateException: no (Split.java:5)");
  }

  /** A cell model whose cells fail when they are integrated. */
  private Cell failingCell(String advance) throws IOException {
    Path file =
        source(
            "Bad.java",
            "import io.entrain.cell.*;",
            "public record Bad() implements ScalarCellModel {",
            "  public double initialPotential(int neuron, double z) { return z; }",
            "  public Cell cell(int neuron) {",
            "    return new Cell() {",
            "      public void begin() {}",
            "      public double advance(double potential, double input) { return " + advance + "; }",
            "      public boolean fires(double potential) { return potential > 1; }",
            "      public double reset(double potential) { return 0; }",
            "    };",
            "  }",
            "}");
    return PluginLoader.ofAnySource().loadCellModel(new PluginConfig("cell_model", file.toString(), Map.of())).cell(4);
  }

  @Test
  void shouldNameTheLineWhenACellFails() throws IOException {
    Cell cell = failingCell("1 / (neuron - 4)");
    assertThatThrownBy(() -> cell.advance(0, 0))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("cell_model: plugin " + directory.resolve("Bad.java") + ": failed in advance: ")
        .hasMessageEndingWith(" (Bad.java:7)");
  }

  @Test
  void shouldRefuseAPotentialThatIsNotANumber() throws IOException {
    Cell cell = failingCell("0 * input");
    assertThat(cell.advance(1, 1)).isZero();
    assertThatThrownBy(() -> cell.advance(0, Double.POSITIVE_INFINITY))
        .isInstanceOf(ConfigException.class)
        .hasMessageEndingWith("Bad.java: failed in advance: the potential of neuron 5 is not a number");
  }

  @Test
  void shouldNameBlockPluginAndLineWhenAMethodFails() throws IOException {
    Path file =
        source(
            "Faulty.java",
            "public final class Faulty implements io.entrain.input.TargetCurrents {",
            "  @Override public void draw(int task, int neuron, double[] rows) {",
            "    rows[rows.length] = 1;",
            "  }",
            "}");
    TargetCurrents faulty = PluginLoader.ofAnySource().load(TargetCurrents.class, config(file.toString()));
    assertRefused(
        () -> faulty.draw(0, 0, new double[3]),
        "plugin " + file
            + ": failed in draw: java.lang.ArrayIndexOutOfBoundsException: Index 3 out of bounds for length 3 (Faulty.java:3)");
  }

  private Path amplitudeSource(Path folder, String value) throws IOException {
    Files.createDirectories(folder);
    return Files.write(
        folder.resolve("Given.java"),
        List.of(
            "public final class Given implements io.entrain.input.TargetCurrents {",
            "  @Override public void draw(int task, int neuron, double[] rows) { rows[0] = " + value + "; }",
            "}"));
  }

  private double firstValue(PluginLoader loader, Path named) {
    double[] rows = new double[1];
    loader.load(TargetCurrents.class, config(named.toString())).draw(0, 0, rows);
    return rows[0];
  }

  @Test
  void shouldOnlyCompileFilesThatAreAlsoInThePluginFolder() throws IOException {
    Path named = amplitudeSource(directory.resolve("data"), "7");
    Path folder = directory.resolve("operator");
    Files.createDirectories(folder);
    PluginLoader loader = PluginLoader.ofSourcesIn(Optional.of(folder));
    assertRefused(
        () -> firstValue(loader, named),
        "plugin " + named + ": must also be in the plugin folder of this node; there is no " + folder.resolve("Given.java"));
    amplitudeSource(folder, "8");
    assertRefused(
        () -> firstValue(loader, named),
        "plugin " + named + ": differs from " + folder.resolve("Given.java") + " in the plugin folder of this node");
    amplitudeSource(folder, "7");
    assertThat(firstValue(loader, named)).isEqualTo(7);
  }

  @Test
  void shouldCompileNothingWithoutAPluginFolder() throws IOException {
    Path named = amplitudeSource(directory.resolve("data"), "7");
    assertThatThrownBy(() -> firstValue(PluginLoader.ofSourcesIn(Optional.empty()), named))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("this node does not compile plugins from source files");
  }
}
