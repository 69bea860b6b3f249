package io.entrain.cli;

import io.entrain.cell.Cell;
import io.entrain.cell.ScalarCellModel;
import io.entrain.client.ClusterClient;
import io.entrain.client.ControlException;
import io.entrain.config.ExperimentConfig;
import io.entrain.files.Directories;
import io.entrain.input.EventResponses;
import io.entrain.input.FeedForwardRates;
import io.entrain.input.OrnsteinUhlenbeckRates;
import io.entrain.input.OrnsteinUhlenbeckStimulus;
import io.entrain.input.SinusoidTargets;
import io.entrain.input.Stimulus;
import io.entrain.input.TargetCurrents;
import io.entrain.input.TaskSequence;
import io.entrain.network.FixedOutDegreeStaticWiring;
import io.entrain.network.InitialActivity;
import io.entrain.network.MostActivePlasticWiring;
import io.entrain.network.PlasticWiring;
import io.entrain.network.SharedPlasticWiring;
import io.entrain.network.StaticWiring;
import io.entrain.network.SynapseRow;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import java.io.File;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists what Java programs and plugins can use: one line for each class, constructor, method or field. These are the classes of the API,
 * the types that their calls take or return, and whatever the results of those return in turn.
 */
final class JavaApi {
  /** Sources of the packages whose public classes can all be used. */
  private static final List<Path> PACKAGES =
      List.of(Path.of("../api/src/main/java/io/entrain"), Path.of("../config/src/main/java/io/entrain/config"));

  private static final List<Class<?>> FOR_PLUGINS =
      List.of(
          StaticWiring.class, PlasticWiring.class, Stimulus.class, TargetCurrents.class, FeedForwardRates.class, TaskSequence.class,
          ScalarCellModel.class, Cell.class, SynapseRow.class, InitialActivity.class, RandomStream.class, DrawSequence.class,
          // Plugins can change what the built-in ones generate.
          FixedOutDegreeStaticWiring.class, MostActivePlasticWiring.class, SharedPlasticWiring.class, OrnsteinUhlenbeckStimulus.class,
          SinusoidTargets.class, OrnsteinUhlenbeckRates.class, EventResponses.class);

  private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");

  private final SortedSet<String> lines = new TreeSet<>();

  private JavaApi() {}

  /** Lines of methods that a subclass must implement begin with {@code abstract}. */
  static SortedSet<String> lines() throws ClassNotFoundException {
    List<Class<?>> roots = new ArrayList<>(FOR_PLUGINS);
    roots.addAll(List.of(ClusterClient.class, ControlException.class));
    for (Path folder : PACKAGES) {
      for (String file : Directories.names(folder)) {
        if (file.endsWith(".java") && !file.equals("package-info.java")) {
          String name = file.substring(0, file.length() - ".java".length());
          roots.add(Class.forName(folder.toString().replaceFirst(".*java.", "").replace(File.separatorChar, '.') + "." + name));
        }
      }
    }
    JavaApi api = new JavaApi();
    for (Class<?> root : roots) {
      if (isListed(root)) {
        api.add(root);
        methods(root).flatMap(method -> Arrays.stream(method.getGenericParameterTypes())).forEach(api::addMentioned);
      }
    }
    return api.lines;
  }

  private static boolean isListed(Class<?> type) {
    return type.getName().startsWith("io.entrain.") && Modifier.isPublic(type.getModifiers());
  }

  private static Stream<Method> methods(Class<?> type) {
    return Arrays.stream(type.getMethods()).filter(
        method -> !method.isSynthetic() && method.getDeclaringClass().getName().startsWith("io.entrain")
            && !OF_EVERY_OBJECT.contains(method.getName()));
  }

  /** Adds the classes that a type mentions: {@code LoopSummary} for {@code List<LoopSummary>}. */
  private void addMentioned(Type type) {
    switch (type) {
      case Class<?> array when array.isArray() -> addMentioned(array.getComponentType());
      case Class<?> plain -> add(plain);
      case ParameterizedType generic -> {
        addMentioned(generic.getRawType());
        Arrays.stream(generic.getActualTypeArguments()).forEach(this::addMentioned);
      }
      case WildcardType wildcard -> Arrays.stream(wildcard.getUpperBounds()).forEach(this::addMentioned);
      default -> {
        // A type variable stands for a class of the caller.
      }
    }
  }

  private void add(Class<?> type) {
    String name = type.getCanonicalName();
    if (!isListed(type) || !lines.add(name)) {
      return;
    }
    Arrays.stream(type.getClasses()).forEach(this::add);
    // Users only read the records of parameters, which get new components.
    if (!type.isRecord() || !type.getPackageName().equals(ExperimentConfig.class.getPackageName())) {
      Arrays.stream(type.getConstructors()).forEach(constructor -> lines.add(name + parameters(constructor)));
    }
    for (Method method : methods(type).toList()) {
      String modifier = Modifier.isAbstract(method.getModifiers()) ? "abstract " : "";
      lines.add(modifier + name + "." + method.getName() + parameters(method) + ": " + method.getReturnType().getCanonicalName());
      addMentioned(method.getGenericReturnType());
    }
    for (Field field : type.getFields()) {
      lines.add(name + "." + field.getName() + ": " + field.getType().getCanonicalName());
      addMentioned(field.getGenericType());
    }
  }

  private static String parameters(Executable executable) {
    return Arrays.stream(executable.getParameterTypes()).map(Class::getCanonicalName).collect(Collectors.joining(", ", "(", ")"));
  }
}
