package io.entrain.cli;

import static io.entrain.cli.CommandRun.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeCsv;
import io.entrain.files.Directories;
import io.entrain.files.Sha256;
import io.entrain.training.FewTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command replaces only its own earlier result: no input, no file of the user, and no result of another request. */
@ExtendWith(FewTrials.class)
class KeptFilesIT {
  /** Files that say what was done last, and checkpoints, of which a training keeps only some. */
  private static final Pattern NO_RESULT = Pattern.compile(".*/(run\\.lock|experiment\\.id|latest|earlier-.*|[^/]*ckpt[^/]*)");

  /** Users may write these files, and Entrain reads them. A plan has a checksum, and is refused by it. */
  private static final Pattern READ = Pattern.compile("(new|refit)/(.*\\.conf|neurons\\.csv|fit-plan\\.json)");

  /**
   * A command line, in which {@code @} stands for the folder of the test.
   *
   * @param result commands with the same one may replace each other's files
   */
  private record Request(String result, String line) {
    CommandRun runIn(Path folder) {
      return CommandRun.of(Stream.of(line.split(" ")).map(word -> word.replace("@", folder + "/")).toArray());
    }
  }

  private static final String FIT = " -n 2 --no-couplings --seed 1 -t 1 --format svg";
  private static final String PERTURB = " -n 2 -t 1 --no-plot --silence ";
  private static final List<Request> QUICK = List.of(
      new Request("recording", "convert @spikes.csv @out/session.h5 --trials @trials.csv --window=0s:0.4s"),
      new Request("init", "init @new -t 1"),
      new Request("training", "train @net -n 1 -r latest -t 1"),
      new Request("training", "train @net -n 1 -t 1"),
      new Request("test", "test @net -t 1 --no-plot --spikes all --record 1"),
      new Request("test", "test @net -t 1 --no-plot --spikes all --spikes-format npz"),
      new Request("test", "test @net -t 1 --no-plot --spikes all --spikes-format nwb"),
      new Request("saved", "test @fit -n 2 -t 1 --spikes all --save-in @out"),
      new Request("other trials", "test @fit -n 3 -t 1 --spikes all --no-plot"),
      new Request("fold", "compare @fit @session.h5 --fold 0 --format svg"),
      new Request("bin", "compare @fit @session.h5 --bin 100 --format svg"),
      new Request("compared", "compare @fit @session.h5 --format svg"),
      new Request("mean rates", "compare @fit"),
      new Request("plus", "perturb @fit" + PERTURB + "type=='PV+'"),
      new Request("minus", "perturb @fit" + PERTURB + "type=='PV-'"),
      new Request("star", "perturb @fit --spikes all" + PERTURB + "type=='PV*'"),
      new Request("bare", "perturb @fit" + PERTURB + "type=='PV'"),
      new Request("scan", "perturb @fit -n 2 -t 1 --no-plot --perturbations @scan.csv"),
      new Request("screen", "perturb @fit -n 2 -t 1 --no-plot --each --silence type=='PV+'"),
      new Request("other screen", "perturb @fit -n 2 -t 1 --no-plot --each --silence type=='PV*'"),
      new Request("npz", "export @fit --to npz --into @out"),
      new Request("brian2", "export @fit --to brian2 --into @out"),
      new Request("sonata", "export @fit --to sonata"),
      new Request("report", "report @fit -o @out/report.html"));
  private static final List<Request> SLOW = List.of(
      new Request("fit", "fit @refit @session.h5" + FIT),
      new Request("figures", "test @net -t 1 -i 1"),
      new Request("figures", "plot @net --format png"),
      new Request("analysis", "analyse @fit @net -n 2 -t 1 --format svg"),
      new Request("drawn", "perturb @fit -n 2 -t 1 --format svg --silence 50% --from 0.1s --to 0.2s"),
      new Request("drawn scan", "perturb @fit -n 2 -t 1 --format svg --perturbations @scan.csv"),
      new Request("drawn screen", "perturb @fit -n 2 -t 1 --format svg --each --silence 50%"),
      new Request("drawn", "perturb @net -n 2 -t 1 --format svg --silence 50%"));

  @TempDir
  static Path start;

  /** The files that each request adds to the start. */
  private static final Map<Request, List<String>> WRITTEN = new LinkedHashMap<>();

  @TempDir
  Path folder;

  @BeforeAll
  static void prepare(@TempDir Path scratch) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time,type\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time\n");
    SplittableRandom random = new SplittableRandom(1);
    List<String> types = List.of("PV+", "PV-", "PV*", "PV", "pv", "other");
    for (int trial = 0; trial < 24; trial++) {
      trials.append(trial + "," + (trial + 0.4) + "\n");
      for (int spike = 0; spike < 60; spike++) {
        double time = trial + Math.clamp(random.nextGaussian(0.08 + 0.04 * (spike % 6), 0.05), 0, 0.39);
        spikes.append(spike % 6 + "," + time + "," + types.get(spike % 6) + "\n");
      }
    }
    Files.writeString(start.resolve("spikes.csv"), spikes);
    Files.writeString(start.resolve("trials.csv"), trials);
    Files.writeString(start.resolve("scan.csv"), "name,silence\nfirst,1\n,2\n");
    Files.createDirectory(start.resolve("out"));
    for (String name : List.of("net", "new")) {
      String parameters = "Ncells = 32\npree = 0.5\nseed = 1\ntrain_duration = 200\n";
      Files.writeString(Files.createDirectory(start.resolve(name)).resolve("entrain.conf"), parameters);
    }
    for (String line : List.of(
        "convert @spikes.csv @session.h5 --trials @trials.csv --window=0s:0.4s --folds=2", "fit @fit @session.h5" + FIT, "init @net -t 1",
        "train @net -n 2 -t 1 --checkpoint-loops 1")) {
      run(start, line);
    }
    // Figures that the fit has drawn are left out, so that the other commands add them.
    Directories.names(start.resolve("fit")).stream().filter(name -> name.endsWith(".svg"))
        .forEach(name -> Directories.remove(start.resolve("fit").resolve(name)));
    Set<String> before = contents(start).keySet();
    for (Request request : Stream.concat(QUICK.stream(), SLOW.stream()).toList()) {
      Path copy = copy(scratch.resolve(String.valueOf(WRITTEN.size())));
      run(copy, request.line());
      WRITTEN.put(request, contents(copy).keySet().stream().filter(name -> !before.contains(name) && isResult(name)).toList());
    }
  }

  @BeforeEach
  void copyStart() throws IOException {
    copy(folder);
  }

  @Test
  void shouldRefuseBeforeWritingIfAnyOfItsFilesBelongsToTheUser() throws IOException {
    SplittableRandom random = new SplittableRandom(2);
    Files.copy(folder.resolve("fit/entrain.conf"), Files.createDirectory(folder.resolve("refit")).resolve("entrain.conf"));
    for (Map.Entry<Request, List<String>> request : WRITTEN.entrySet()) {
      for (String name : request.getValue()) {
        plant(name, random);
        Map<String, String> before = contents(folder);
        CommandRun run = request.getKey().runIn(folder);
        assertThat(run.err()).as(request.getKey() + " with " + name).contains(folder.resolve(name).toString(), "is not replaced");
        assertThat(run.code()).isEqualTo(2);
        assertThat(contents(folder)).as(request.getKey() + " with " + name).isEqualTo(before);
        Files.delete(folder.resolve(name));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldKeepFilesOfTheUserAndOtherResultsInAnySequenceOfCommands(long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> names = QUICK.stream().flatMap(request -> WRITTEN.get(request).stream()).distinct().toList();
    Map<String, String> owners = new HashMap<>();
    contents(folder).keySet().forEach(name -> owners.put(name, ownerAtStart(name)));
    List<String> history = new ArrayList<>();
    for (int step = 0; step < 30; step++) {
      String planted = names.get(random.nextInt(names.size()));
      if (step % 3 == 0 && !Files.exists(folder.resolve(planted))) {
        plant(planted, random);
        owners.put(planted, "user");
        history.add("the user writes " + planted);
      }
      Request request = QUICK.get(random.nextInt(QUICK.size()));
      history.add(request.line());
      Map<String, String> before = contents(folder);
      CommandRun run = request.runIn(folder);
      Map<String, String> after = contents(folder);
      if (run.code() != 0) {
        assertThat(run.err()).as("%s", history).contains(folder.toString());
        assertThat(after).as("%s", history).isEqualTo(before);
      }
      before.forEach((name, content) -> {
        if (isResult(name) && !request.result().equals(owners.get(name))) {
          assertThat(after.get(name)).as("%s of %s after %s", name, owners.get(name), history).isEqualTo(content);
        }
      });
      after.keySet().forEach(name -> owners.putIfAbsent(name, request.result()));
    }
  }

  /** The last test of a fit may be replaced, unlike its score. */
  private static String ownerAtStart(String name) {
    if (name.matches("net/(learning-curve.*|shard-times.csv)")) {
      return "training";
    }
    return name.matches("fit/(test|spikes).h5") ? "other trials" : "user";
  }

  @Test
  void shouldReplaceItsOwnEarlierResults() {
    Stream.concat(QUICK.stream().filter(request -> !request.result().equals("brian2")), SLOW.stream().skip(1)).forEach(request -> {
      run(folder, request.line());
      run(folder, request.line());
    });
    run(folder, "export @fit --to brian2");
    run(folder, "export @fit --to brian2");
  }

  @Test
  void shouldNotReplaceAnInputThatLooksLikeAResult() throws IOException {
    Map<String, String> before = contents(folder);
    assertThat(new Request("", "fit @fit @fit/spikes.h5").runIn(folder).code()).isEqualTo(2);
    assertThat(new Request("", "init @fit --rates @fit/rates.h5").runIn(folder).err()).contains("rates.h5: is an input");
    assertThat(new Request("", "convert @session.h5 @session.h5").runIn(folder).err()).contains("session.h5: is an input");
    assertThat(new Request("", "export @fit --to npz --into @fit").runIn(folder).err()).contains("neurons.csv", "--into");
    assertThat(new Request("", "test @net --save-in @fit").runIn(folder).err()).contains("has another network");
    assertThat(contents(folder)).isEqualTo(before);
    Files.copy(folder.resolve("session.h5"), Files.createDirectory(folder.resolve("own")).resolve("spikes.h5"));
    assertThat(new Request("", "fit @own @own/spikes.h5").runIn(folder).err()).contains("spikes.h5: is an input");
    assertThat(Directories.names(folder.resolve("own"))).containsExactly("spikes.h5");
  }

  @Test
  void shouldNotReplaceAnExportedScriptThatWasEdited() throws IOException {
    run(folder, "export @fit --to npz");
    Path script = folder.resolve("fit/npz/run.py");
    Files.writeString(script, Files.readString(script) + "print('mine')\n");
    assertThat(new Request("", "export @fit --to npz").runIn(folder).err()).contains("run.py", "is not replaced");
  }

  @Test
  void shouldKeepColumnsThatTheUserHasAddedToTheNeuronsOfARecording() throws IOException {
    run(folder, "init @own --rates @session.h5 -t 1");
    Path table = folder.resolve("own/neurons.csv");
    Files.write(table, Files.readAllLines(table).stream().map(line -> line + ",layer").toList());
    run(folder, "init @own --rates @session.h5 -t 1");
    assertThat(Files.readAllLines(table)).allMatch(line -> line.endsWith(",layer"));
    Files.writeString(table, "name\nmine\n");
    assertThat(new Request("", "init @own --rates @session.h5 -t 1").runIn(folder).err()).contains("neurons.csv", "is not replaced");
  }

  @Test
  void shouldForgetTheColumnsOfAnEarlierRecordingButNotThoseOfTheUser() throws IOException {
    List<String> untyped = Files.readAllLines(folder.resolve("spikes.csv")).stream().map(line -> line.replaceFirst(",[^,]*$", "")).toList();
    Files.write(folder.resolve("spikes.csv"), untyped);
    run(folder, "convert @spikes.csv @untyped.h5 --trials @trials.csv --window=0s:0.4s --folds=2");
    Path table = folder.resolve("own/neurons.csv");
    for (String next : List.of("@untyped.h5", "@fit/rates.h5 --bin 10ms")) {
      Directories.remove(folder.resolve("own"));
      run(folder, "init @own --rates @session.h5 -t 1");
      assertThat(AttributeCsv.read(table).columns()).contains("id", "type");
      Files.write(table, Files.readAllLines(table).stream().map(line -> line + ",layer").toList());
      run(folder, "init @own -t 1 --rates " + next);
      assertThat(AttributeCsv.read(table).columns()).as(next).contains("layer").doesNotContain("type");
    }
    assertThat(AttributeCsv.read(table).columns()).containsExactly("neuron", "layer");
  }

  @ParameterizedTest
  @ValueSource(strings = {"type", "id", "role", "recorded_neuron"})
  void shouldNotReplaceAColumnThatTheUserHasWritten(String column) throws IOException {
    run(folder, "init @own --rates @session.h5 -t 1");
    Path table = folder.resolve("own/neurons.csv");
    AttributeCsv.write(table, AttributeCsv.read(table).withConstant(column, "mine"));
    Files.copy(table, Files.createDirectory(folder.resolve("copy")).resolve("neurons.csv"));
    Files.copy(folder.resolve("own/entrain.conf"), folder.resolve("copy/entrain.conf"));
    String edited = Files.readString(table);
    for (String name : List.of("own", "copy")) {
      assertThat(new Request("", "init @" + name + " --rates @session.h5 -t 1").runIn(folder).err()).contains(column, "is not replaced");
      assertThat(folder.resolve(name).resolve("neurons.csv")).hasContent(edited);
    }
  }

  @Test
  void shouldReplaceItsOwnColumnsAfterAnotherProgramHasSavedThem() throws IOException {
    run(folder, "init @own --rates @session.h5 -t 1 --hold-out-neurons 50%");
    Path table = folder.resolve("own/neurons.csv");
    Files.writeString(table, Files.readString(table).replaceAll("(?m)(?<=,)([0-9]+)(?=,|$)", "$1.0"));
    run(folder, "init @own --rates @session.h5 -t 1");
    assertThat(AttributeCsv.read(table).columns()).doesNotContain("role");
    assertThat(folder.resolve("own/earlier-1")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"init @own --rates @session.h5 -t 1", "init @own --rates @session.h5 -t 1 --inputs pulses"})
  void shouldKeepACopyOfTheNeuronsIfItIsNotKnownWhoHasWrittenThem(String init) throws IOException {
    run(folder, init);
    Path table = folder.resolve("own/neurons.csv");
    String recorded = Files.readString(table);
    String edited = recorded.replace("other", "mine");
    Files.writeString(table, edited);
    Files.delete(folder.resolve("own/recorded-columns.txt"));
    run(folder, init);
    assertThat(table).hasContent(recorded);
    assertThat(folder.resolve("own/earlier-1/neurons.csv")).hasContent(edited);
  }

  @Test
  void shouldPutAsideResultsOnlyIfTheNetworkChanges() throws IOException {
    run(folder, "init @new -t 1");
    Path network = folder.resolve("new");
    Path own = Files.writeString(Files.createDirectory(network.resolve("perturbations")).resolve("mine.csv"), "silence\n1\n");
    Set<String> before = contents(network).keySet();
    run(folder, "train @new -n 1 -t 1");
    run(folder, "test @new -t 1 --no-plot --spikes all --record 1");
    run(folder, "perturb @new --spikes all" + PERTURB + "50%");
    Directories.names(network).stream().filter(name -> name.startsWith("ckpt")).forEach(name -> Directories.remove(network.resolve(name)));
    run(folder, "init @new -t 1");
    Map<String, String> results = new TreeMap<>(contents(network));
    results.keySet().removeIf(name -> before.contains(name) || name.matches("(.*/)?\\..*"));
    assertThat(results).containsKeys("test.h5", "spikes.h5", "intracellular.h5", "learning-curve.csv");

    assertThat(new Request("", "init @new -t 1 --tasks 2").runIn(folder).err()).contains("earlier-1");
    assertThat(contents(network.resolve("earlier-1"))).isEqualTo(results);
    assertThat(contents(network)).doesNotContainKeys(results.keySet().toArray(String[]::new));
    assertThat(own).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"P-ckpt9.h5", "ckpt3.json"})
  void shouldNotDeleteAFileThatIsNamedLikeACheckpoint(String name) throws IOException {
    Path own = Files.writeString(folder.resolve("net").resolve(name), "mine");
    assertThat(new Request("", "train @net -n 1 -r latest").runIn(folder).err()).contains(name, "is not replaced");
    assertThat(own).hasContent("mine");
  }

  @Test
  void shouldKeepTheScoreOfAFitInEveryOtherComparison() throws IOException {
    Map<String, String> score = new TreeMap<>(contents(folder));
    score.keySet().removeIf(name -> !name.matches("fit/(comparison.*|fit.json|single-trials.json)"));
    run(folder, "compare @fit @session.h5 --format svg");
    assertThat(folder.resolve("fit/comparison.svg")).exists();
    assertThat(folder.resolve("fit/comparisons")).doesNotExist();
    for (String line : List.of(
        "compare @fit @session.h5 --fold 0", "compare @fit @session.h5 --bin 10", "test @fit -n 2 --spikes all --no-plot",
        "compare @fit @session.h5")) {
      run(folder, line + " --format svg");
    }
    assertThat(contents(folder)).containsAllEntriesOf(score);
    assertThat(Directories.names(folder.resolve("fit/comparisons"))).map(name -> name.replaceFirst("^[0-9a-f]{16}", "SUM"))
        .containsExactlyInAnyOrder("SUM", "SUM-bin10", "SUM-fold0", "latest");
  }

  @Test
  void shouldGiveDifferentPerturbationsDifferentNames() throws IOException {
    for (String type : List.of("'PV+'", "'PV-'", "'PV'", "'PV*'", "'pv'", "\"PV*\"", "'PV+'")) {
      run(folder, "perturb @fit" + PERTURB + "type==" + type);
    }
    assertThat(perturbations()).map(name -> name.replaceFirst("-[0-9a-f]{8}$", "-SUM")).containsExactlyInAnyOrder(
        "silence-type-PV-plus", "silence-type-PV-minus", "silence-type-PV", "silence-type-PV-SUM", "silence-type-pv-SUM");
    run(folder, "perturb @fit -n 2 --no-plot --perturbations @scan.csv");
    Files.writeString(folder.resolve("scan.csv"), "name,silence\nfirst,3\n");
    assertThat(new Request("", "perturb @fit --perturbations @scan.csv").runIn(folder).err()).contains("name first", "silence 1");
    Files.writeString(folder.resolve("scan.csv"), "name,silence\nALM,3\nALM-neurons,4\n");
    assertThat(new Request("", "perturb @fit --perturbations @scan.csv").runIn(folder).err()).contains("name ALM-neurons", "silence 3");
    assertThat(perturbations()).doesNotContain("ALM");
  }

  @Test
  void shouldRenewAPerturbationUnderTheNameWithoutSignsThatItIsStoredWith() throws IOException {
    run(folder, "perturb @fit" + PERTURB + "type=='PV+'");
    Path stored = folder.resolve("fit/perturbations");
    for (String name : Directories.names(stored)) {
      Files.move(stored.resolve(name), stored.resolve(name.replace("-plus", "")));
    }
    run(folder, "perturb @fit" + PERTURB + "type=='PV+'");
    run(folder, "perturb @fit" + PERTURB + "type=='PV-'");
    assertThat(perturbations()).containsExactlyInAnyOrder("silence-type-PV", "silence-type-PV-minus");
  }

  @Test
  void shouldMoveLaterCheckpointsAsideWithTheirCurve() throws IOException {
    Map<String, String> before = contents(folder.resolve("net"));
    succeed("train", folder.resolve("net"), "-n", 3, "-r", 1, "--checkpoint-loops", 1, "-t", 1);
    assertThat(contents(folder.resolve("net/earlier-1")))
        .containsOnlyKeys("ckpt2.json", "P-ckpt2.h5", "wpWeightIn-ckpt2.h5", "learning-curve.csv", "learning-curve.h5")
        .allSatisfy((name, content) -> assertThat(content).isEqualTo(before.get(name)));
    succeed("train", folder.resolve("net"), "-n", 1, "-r", 4, "-t", 1);
    assertThat(folder.resolve("net/earlier-2")).doesNotExist();
  }

  private List<String> perturbations() {
    return Directories.names(folder.resolve("fit/perturbations")).stream().filter(name -> name.endsWith(".h5"))
        .map(name -> name.replace(".h5", "")).toList();
  }

  /** Writes a text, a table, JSON, a picture or a converted recording, whatever the name says. */
  private void plant(String name, SplittableRandom random) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    if (name.endsWith(".h5") && !name.endsWith("session.h5") && random.nextBoolean()) {
      Files.copy(start.resolve("session.h5"), file);
    } else {
      List<String> texts = List.of("mine", "unit,time\n1,0.5\n", "{\"mine\": 1}", "%PDF-1.4\n", "<?xml version=\"1.0\"?><svg/>");
      Files.writeString(file, texts.get(random.nextInt(texts.size())));
    }
  }

  private static boolean isResult(String name) {
    return !NO_RESULT.matcher(name).matches() && !READ.matcher(name).matches();
  }

  private static void run(Path folder, String line) {
    CommandRun run = new Request("", line).runIn(folder);
    assertThat(run.code()).as(line + ": " + run.err()).isZero();
  }

  private static Path copy(Path target) throws IOException {
    try (Stream<Path> files = Files.walk(start)) {
      for (Path file : files.toList()) {
        Path copy = target.resolve(start.relativize(file));
        var _ = Files.isDirectory(file) ? Files.createDirectories(copy) : Files.copy(file, copy);
      }
    }
    return target;
  }

  /** The checksum of each file, by its relative path. A lock is no content. */
  private static Map<String, String> contents(Path folder) throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).filter(file -> !file.endsWith("run.lock")).toList()) {
        contents.put(folder.relativize(file).toString().replace('\\', '/'), Sha256.fingerprint(file));
      }
    }
    return contents;
  }
}
