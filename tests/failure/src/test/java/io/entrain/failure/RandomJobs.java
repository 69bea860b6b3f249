package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Keeps a cluster busy with one job after another: a cross-validation, a fit, a test and a perturbation of this fit, and so on. */
final class RandomJobs {
  private static final List<String> STUDY = List.of("cross-validate", Laptop.RECORDING, "-n", "10", "--no-couplings");
  private static final List<List<String>> STEPS = List.of(STUDY, Laptop.FIT, Laptop.TEST, Laptop.PERTURB);
  private static final String REFERENCE = "local";

  private final ProcessCluster cluster;
  private final Laptop laptop;
  private final RandomGenerator random;
  private final List<String> runs = new ArrayList<>();

  RandomJobs(ProcessCluster cluster, Laptop laptop, RandomGenerator random) {
    this.cluster = cluster;
    this.laptop = laptop;
    this.random = random;
    STEPS.forEach(step -> laptop.run(step, directory(step, REFERENCE)));
  }

  /** Submits the next job if the last one has ended. */
  void keepBusy() {
    if (runs.isEmpty() || !List.of("queued", "running", "recovering").contains(cluster.api().run(runs.getLast()).path("state").asText())) {
      submitNext();
    }
  }

  private void submitNext() {
    List<String> step = STEPS.get(runs.size() % STEPS.size());
    String[] nodes = random.nextBoolean() ? new String[] {"--nodes", "2"} : new String[0]; // divides even the steps of these small jobs
    runs.add(laptop.submit(step, directory(step, directory(runs.size())), random.nextInt(2), nodes));
  }

  private static String directory(List<String> step, String fit) {
    return step.equals(STUDY) ? fit + "-study" : fit;
  }

  private static String directory(int job) {
    return "job" + job / STEPS.size();
  }

  /** Completes the last directory, and checks that all have the results of the reference. Returns the numbers of jobs and recoveries. */
  String assertLikeReference() throws IOException {
    while (runs.size() % STEPS.size() > 0) {
      cluster.awaitState(runs.getLast(), "completed", "failed");
      submitNext();
    }
    int recoveries = 0;
    for (String run : runs) {
      JsonNode view = cluster.awaitState(run, "completed", "failed");
      assertThat(view.path("state").asText()).as("%s", view).isEqualTo("completed");
      recoveries += view.path("recoveries").asInt();
    }
    for (int job = 0; job < runs.size(); job += STEPS.size()) {
      laptop.entrain("fetch", directory(job));
      laptop.assertSameResults(directory(job), REFERENCE);
      laptop.entrain("fetch", directory(STUDY, directory(job)));
      laptop.assertSameFiles(directory(STUDY, directory(job)), directory(STUDY, REFERENCE), "cross-validation\\.csv|.*/test\\.h5", 5);
    }
    return runs.size() + " jobs with " + recoveries + " recoveries";
  }
}
