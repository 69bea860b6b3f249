package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the recipes have a valid syntax and use only existing options of {@code entrain}. */
class RecipesTest {
  private static final Path HERE = Path.of("").toAbsolutePath();
  private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z-]*");

  @ParameterizedTest
  @DisabledOnOs(OS.WINDOWS)
  @ValueSource(strings = {"keep-node.sh", "local-cluster.sh", "ssh/cluster.sh", "slurm/entrain.sbatch", "lsf/entrain.bsub", "../entrain"})
  void shouldHaveValidShellSyntax(String script) throws IOException, InterruptedException {
    Process bash = new ProcessBuilder("bash", "-n", HERE.resolve(script).toString()).inheritIO().start();
    assertThat(bash.waitFor()).isZero();
    assertThat(HERE.resolve(script)).isExecutable();
  }

  @Test
  void shouldUseExistingOptionsInContainers() throws IOException, InterruptedException {
    Set<String> known = optionsOfNode();
    assertThat(known).contains("--join", "--root");
    for (JsonNode service : yaml("compose.yaml").getFirst().path("services")) {
      assertThat(options(service.path("command"))).isNotEmpty().isSubsetOf(known);
    }
    JsonNode pod = kind("StatefulSet").path("spec").path("template").path("spec");
    assertThat(options(pod.path("containers").get(0).path("args"))).isNotEmpty().isSubsetOf(known);
  }

  /** A recipe for GPUs changes others, whose nodes must exist. */
  @Test
  void shouldGiveGpusToExistingNodes() throws IOException, InterruptedException {
    JsonNode nodes = yaml("compose.yaml").getFirst().path("services");
    JsonNode services = yaml("compose.gpu.yaml").getFirst().path("services");
    assertThat(services.fieldNames()).toIterable()
        .containsExactlyElementsOf(nodes::fieldNames);
    String patch = yaml("k8s/kustomization.yaml").getFirst().path("patches").get(0).path("patch").asText();
    assertThat(options(patch)).contains("--gpus").isSubsetOf(optionsOfNode());
    assertThat(kind("StatefulSet").at("/spec/template/spec/containers/0/volumeMounts").findValuesAsText("mountPath"))
        .as("writable folders, for the compiled kernels")
        .contains(value(patch, "CUDA_CACHE_PATH, value: ").replaceFirst("/cuda}$", ""));
  }

  @Test
  void shouldUseExistingOptionsInScripts() throws IOException, InterruptedException {
    Set<String> known = optionsOfNode();
    for (String script : List
        .of("local-cluster.sh", "ssh/cluster.sh", "slurm/entrain.sbatch", "lsf/entrain.bsub", "systemd/entrain@.service")) {
      Matcher command = Pattern.compile("\\bnode --(?:[^\\n]*\\\\\\n)*[^\\n]*").matcher(Files.readString(HERE.resolve(script)));
      assertThat(command.find()).as(script).isTrue();
      assertThat(options(command.group())).as(script).isNotEmpty().isSubsetOf(known);
    }
  }

  @Test
  void shouldUseExistingNamesPortsAndVolumesInKubernetes() throws IOException {
    JsonNode set = kind("StatefulSet").path("spec");
    JsonNode pod = set.path("template").path("spec");
    JsonNode node = pod.path("containers").get(0);
    assertThat(set.path("serviceName").asText()).isEqualTo(kind("Service").path("metadata").path("name").asText());
    Set<String> ports = names(node.path("ports"));
    assertThat(ports).contains(node.path("readinessProbe").path("httpGet").path("port").asText());
    assertThat(HERE.resolve(node.path("command").get(1).asText().replace("/opt/entrain/deploy/", ""))).exists();
    for (String probe : List.of("startupProbe", "livenessProbe")) {
      assertThat(node.path(probe).path("exec").path("command").get(2).asText()).contains("test -e " + node.path("command").get(2).asText());
    }
    assertThat(names(kind("Service").path("spec").path("ports"))).isEqualTo(ports);
    Set<String> volumes = names(pod.path("volumes"));
    assertThat(names(node.path("volumeMounts"))).isSubsetOf(volumes);
    assertThat(names(pod.path("initContainers").get(0).path("volumeMounts"))).isSubsetOf(volumes);
    for (JsonNode argument : node.path("args")) {
      if (argument.asText().startsWith("--join=")) {
        assertThat(argument.asText().split(",")).hasSize(set.path("replicas").asInt());
      }
    }
    assertThat(kind("PodDisruptionBudget").path("spec").path("minAvailable").asInt()).isGreaterThan(set.path("replicas").asInt() / 2);
  }

  /** All nodes and their jobs together may take 80 % of the memory. */
  @Test
  void shouldLeaveMemoryForTheJobOfEachNode() throws IOException {
    assertThat(HERE.resolve("systemd/entrain@.service")).content().contains("\nOOMPolicy=continue", "\nKillMode=mixed");
    for (String file : List.of("compose.yaml", "compose.gpu.yaml")) {
      String recipe = Files.readString(HERE.resolve(file));
      int nodes = yaml(file).getFirst().path("services").size();
      assertThat(nodes * Integer.parseInt(value(recipe, "-XX:MaxRAMPercentage="))).as(file).isEqualTo(75);
      assertThat(nodes * Integer.parseInt(value(recipe, "-Dentrain.node.heap-budget-percent="))).as(file).isLessThanOrEqualTo(80);
    }
  }

  @Test
  void shouldNotUpdatePodsOneAfterTheOther() throws IOException {
    assertThat(kind("StatefulSet").at("/spec/updateStrategy/type").asText()).isEqualTo("OnDelete");
  }

  @Test
  void shouldGiveEachServiceOfComposeItsOwnPortAndOnlyItsOwnKey() throws IOException {
    JsonNode services = yaml("compose.yaml").getFirst().path("services");
    assertThat(services.findValues("ports")).hasSize(services.size()).doesNotHaveDuplicates();
    for (JsonNode service : services) {
      String own = "/certs/" + service.path("hostname").asText();
      List<String> volumes = service.path("volumes").valueStream().map(JsonNode::asText).toList();
      assertThat(volumes).filteredOn(volume -> volume.contains("certs")).singleElement().asString().endsWith(own + ":" + own + ":ro");
    }
  }

  /** The service may write only to these directories. A node also creates its certificates beside the token. */
  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldLetTheServiceWriteItsTokenLogAndRuns(@TempDir Path root) throws IOException, InterruptedException {
    String unit = Files.readString(HERE.resolve("systemd/entrain@.service"));
    assertThat(unit).contains("ProtectSystem=strict");
    assertThat(tokenOfTheService(root)).startsWith(root + "/var/lib/" + value(unit, "StateDirectory=") + "/");
    assertThat(value(unit, "--log ")).startsWith("/var/log/" + value(unit, "LogsDirectory=") + "/");
    assertThat(value(unit, "CUDA_CACHE_PATH=")).startsWith("/var/lib/" + value(unit, "StateDirectory=") + "/");
    assertThat(value(unit, "ReadWritePaths=")).isNotEmpty();
  }

  /** Hosts that were set up with release 0.2.0 or an earlier one share this token with each other and with their clients. */
  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldLetTheServiceUseATokenInEtc(@TempDir Path root) throws IOException, InterruptedException {
    Path token = Files.createFile(Files.createDirectories(root.resolve("etc/entrain")).resolve("token"));
    assertThat(tokenOfTheService(root)).isEqualTo(token.toString());
  }

  /** Runs the command of the service with its files below {@code root}, and with {@code echo} in place of {@code entrain}. */
  private static String tokenOfTheService(Path root) throws IOException, InterruptedException {
    String unit = Files.readString(HERE.resolve("systemd/entrain@.service")).replace("\\\n", " ");
    String command =
        unit.replaceFirst("(?s).*\nExecStart=([^\n]*).*", "$1").replace("$$", "$").replace("/opt/entrain/bin/entrain", "echo")
            .replace("/etc/", root + "/etc/").replace("/var/", root + "/var/");
    Process shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
    String arguments = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(arguments).isZero();
    return value(arguments, "--token ");
  }

  private static String value(String unit, String key) {
    Matcher line = Pattern.compile("(?m)^[^#\\n]*" + Pattern.quote(key) + "(\\S+)").matcher(unit);
    assertThat(line.find()).as(key).isTrue();
    return line.group(1);
  }

  private static Set<String> optionsOfNode() throws IOException, InterruptedException {
    Process help =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            "io.entrain.cli.Main",
            "node",
            "--help").start();
    String text = new String(help.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(help.waitFor()).isZero();
    return options(text);
  }

  private static Set<String> options(JsonNode words) {
    StringBuilder text = new StringBuilder();
    words.forEach(word -> text.append(word.asText()).append(' '));
    return options(text.toString());
  }

  private static Set<String> options(String text) {
    Set<String> options = new TreeSet<>();
    Matcher matcher = OPTION.matcher(text);
    while (matcher.find()) {
      options.add(matcher.group());
    }
    return options;
  }

  private static Set<String> names(JsonNode list) {
    Set<String> names = new TreeSet<>();
    list.forEach(each -> names.add(each.path("name").asText()));
    return names;
  }

  private static JsonNode kind(String kind) throws IOException {
    return yaml("k8s/entrain.yaml").stream().filter(each -> each.path("kind").asText().equals(kind)).findFirst().orElseThrow();
  }

  private static List<JsonNode> yaml(String file) throws IOException {
    return YamlDocuments.of(Files.readString(HERE.resolve(file)));
  }
}
