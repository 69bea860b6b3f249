package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.GuidanceConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.input.TaskSequence;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrainingPlanTest {
  private static final Duration EARLY = Duration.ofSeconds(1);

  private static TrainOptions options(int loops, int interval, boolean best, int checkpointLoops) {
    return new TrainOptions(loops, interval, best, new RestorePoint.Latest(), Duration.ofMinutes(5), checkpointLoops);
  }

  @Test
  void shouldRefuseAMistypedNumberOfValidationTrials() {
    TrainOptions options = new TrainOptions(1, 1, false, null, EARLY, 0, new TrainOptions.ValidationInterval(1, 2_000_000_000), null);
    assertThatThrownBy(() -> new TrainingPlan(options, TaskChoice.inTurn(1), StartingPoint.beginning(1), 1))
        .hasMessage("validation trials = 2000000000: must be at most 10000");
  }

  @Test
  void shouldContinueFromTheRestoredLoopAndAlternateBetweenTasks() {
    StartingPoint start = new StartingPoint(7, TaskCorrelations.none(2), Double.NaN, _ -> {});
    TrainingPlan plan = new TrainingPlan(options(3, 1, false, 0), TaskChoice.inTurn(2), start, 10);
    assertThat(plan.next()).isEqualTo(8);
    assertThat(plan.task()).isZero();
    assertThat(plan.next()).isEqualTo(9);
    assertThat(plan.task()).isEqualTo(1);
    assertThat(plan.hasNext(false)).isTrue();
    assertThat(plan.next()).isEqualTo(10);
    assertThat(plan.hasNext(false)).isFalse();
  }

  /** After ten loops of each task and at the end, trials that the user has not asked for show whether the network learns. */
  @Test
  void shouldCheckTheNetworkAfterSomeLoopsAndAtTheEnd() {
    TrainingPlan plan = new TrainingPlan(options(35, 1, false, 0), TaskChoice.inTurn(2), StartingPoint.beginning(2), 35);
    List<Integer> checked = new ArrayList<>();
    while (plan.hasNext(false)) {
      plan.next();
      if (plan.planned().check() && plan.planned().validationTrials() > 1) {
        checked.add(plan.loop());
      }
    }
    assertThat(checked).containsExactly(20, 35);
  }

  @Test
  void shouldTrainTheSecondOfTwoTasksFirst() {
    TrainingPlan plan = new TrainingPlan(options(1, 1, false, 0), TaskChoice.inTurn(2), StartingPoint.beginning(2), 1);
    plan.next();
    assertThat(plan.task()).isEqualTo(1);
  }

  @Test
  void shouldDrawARandomTaskThatDependsOnlyOnSeedAndLoop() {
    String text = "choose_task = random, seed = ";
    TaskChoice choice = TaskChoice.of(ConfigLoader.parse(text + 5, Path.of("")).experiment(), 3, PluginLoader.ofAnySource());
    TaskChoice again = TaskChoice.of(ConfigLoader.parse(text + 5, Path.of("")).experiment(), 3, PluginLoader.ofAnySource());
    TaskChoice other = TaskChoice.of(ConfigLoader.parse(text + 6, Path.of("")).experiment(), 3, PluginLoader.ofAnySource());
    int[] backwards = new int[300];
    for (int loop = 300; loop > 0; loop--) {
      backwards[loop - 1] = again.of(loop);
    }
    int[] tasks = IntStream.rangeClosed(1, 300).map(choice::of).toArray();
    assertThat(tasks).isEqualTo(backwards).isNotEqualTo(IntStream.rangeClosed(1, 300).map(other::of).toArray());
    for (int task = 0; task < 3; task++) {
      int wanted = task;
      assertThat(Arrays.stream(tasks).filter(drawn -> drawn == wanted).count()).isBetween(70L, 130L);
    }
  }

  @Test
  void shouldLetAPluginChooseTheTask() {
    String text = "seed = 1, choose_task = TaskBlocks.java, task_args { loops = 2 }";
    ExperimentConfig config = ConfigLoader.parse(text, Path.of("../examples/plugins")).experiment();
    TaskChoice choice = TaskChoice.of(config, 3, PluginLoader.ofAnySource());
    assertThat(IntStream.rangeClosed(1, 8).map(choice::of)).containsExactly(0, 0, 1, 1, 2, 2, 0, 0);
  }

  /** Chooses a task that does not exist in loop 2. */
  public record TooFar() implements TaskSequence {
    @Override
    public int task(int loop, int tasks) {
      return loop;
    }
  }

  @Test
  void shouldRefuseATaskThatDoesNotExist() {
    String name = TooFar.class.getName();
    ExperimentConfig config = ConfigLoader.parse("seed = 1, choose_task = \"" + name + '"', Path.of("")).experiment();
    TaskChoice choice = TaskChoice.of(config, 2, PluginLoader.ofAnySource());
    assertThat(choice.of(1)).isEqualTo(1);
    assertThatThrownBy(() -> choice.of(2))
        .isInstanceOf(ConfigException.class)
        .hasMessage("choose_task: plugin " + name + ": chose condition 2 for loop 2: must be 0 to 1, because conditions count from 0");
  }

  private static LoopSummary loop(int number, int task, TaskCorrelations before, double correlation) {
    return new LoopSummary(number, task, 1, 5, before.with(task, correlation), 0, 1);
  }

  @Test
  void shouldChooseTheBestLoopByTheMeanOverTasksOfTheirLastCorrelations() {
    TrainingPlan plan = new TrainingPlan(options(9, 1, true, 0), TaskChoice.inTurn(2), StartingPoint.beginning(2), 9);
    double[] correlations = {0.9, 0.1, 0.7, 0.5, 0.6, 0.2};
    StringBuilder best = new StringBuilder();
    for (double correlation : correlations) {
      plan.next();
      LoopSummary summary = loop(plan.loop(), plan.task(), plan.correlations(), correlation);
      plan.loopCompleted(summary);
      best.append(plan.isBest(summary.score()) ? 'x' : '.');
      plan.checkpointCompleted(summary.score());
    }
    assertThat(best).hasToString(".x.x..");
    assertThat(plan.best()).isEqualTo(0.6);
    assertThat(plan.correlations().last()).containsExactly(0.2, 0.6);
  }

  @Test
  void shouldMeasureEachTaskAtTheGivenInterval() {
    TrainingPlan plan = new TrainingPlan(options(12, 2, false, 0), TaskChoice.inTurn(2), StartingPoint.beginning(2), 12);
    Set<Integer> measured = new TreeSet<>();
    StringBuilder loops = new StringBuilder();
    while (plan.hasNext(false)) {
      plan.next();
      loops.append(plan.measuresCorrelation() ? 'x' : '.');
      if (plan.measuresCorrelation()) {
        measured.add(plan.task());
      }
    }
    assertThat(loops).hasToString("x..xx..xx..x");
    assertThat(measured).containsExactly(0, 1);
  }

  @Test
  void shouldMeasureTheCorrelationAtTheGivenInterval() {
    TrainingPlan plan = new TrainingPlan(options(6, 3, false, 0), TaskChoice.inTurn(1), StartingPoint.beginning(1), 6);
    StringBuilder measured = new StringBuilder();
    while (plan.hasNext(false)) {
      plan.next();
      measured.append(plan.measuresCorrelation() ? 'x' : '.');
    }
    assertThat(measured).hasToString("..x..x");
  }

  @Test
  void shouldSaveAfterTheLastLoopAndWhenAskedToStop() {
    TrainingPlan plan = new TrainingPlan(options(2, 1, false, 0), TaskChoice.inTurn(1), StartingPoint.beginning(1), 2);
    plan.next();
    assertThat(plan.checkpointDue(EARLY, 0.5, false)).isFalse();
    assertThat(plan.checkpointDue(EARLY, 0.5, true)).isTrue();
    plan.next();
    assertThat(plan.checkpointDue(EARLY, 0.5, false)).isTrue();
  }

  @Test
  void shouldSaveByTimeSinceTheLastCheckpoint() {
    TrainingPlan plan = new TrainingPlan(options(9, 1, false, 0), TaskChoice.inTurn(1), StartingPoint.beginning(1), 9);
    plan.next();
    assertThat(plan.checkpointDue(Duration.ofMinutes(5), 0.5, false)).isTrue();
    plan.checkpointStarted(Duration.ofMinutes(5));
    plan.next();
    assertThat(plan.checkpointDue(Duration.ofMinutes(9), 0.5, false)).isFalse();
    assertThat(plan.checkpointDue(Duration.ofMinutes(10), 0.5, false)).isTrue();
  }

  @Test
  void shouldSaveByLoops() {
    TrainingPlan plan = new TrainingPlan(options(9, 1, false, 4), TaskChoice.inTurn(1), StartingPoint.beginning(1), 9);
    StringBuilder saved = new StringBuilder();
    while (plan.hasNext(false)) {
      plan.next();
      saved.append(plan.checkpointDue(EARLY, 0.5, false) ? 'x' : '.');
    }
    assertThat(saved).hasToString("...x...xx");
  }

  @Test
  void shouldSaveALoopWithAHigherCorrelationThanAllBefore() {
    TrainingPlan plan = new TrainingPlan(options(9, 1, true, 0), TaskChoice.inTurn(1), StartingPoint.beginning(1).withBest(0.4), 9);
    plan.next();
    assertThat(plan.checkpointDue(EARLY, 0.3, false)).isFalse();
    assertThat(plan.checkpointDue(EARLY, 0.5, false)).isTrue();
    plan.checkpointCompleted(0.5);
    plan.next();
    assertThat(plan.isBest(0.5)).isFalse();
    assertThat(plan.isBest(Double.NaN)).isFalse();
    assertThat(plan.isBest(0.6)).isTrue();
  }

  /** Loops that a plan with this patience trains, if the correlation after each loop is one of {@code correlations}. */
  private static int loops(TrainOptions.Patience patience, double... correlations) {
    TrainOptions options = new TrainOptions(9, 1, false, null, EARLY, 0, null, patience);
    TrainingPlan plan = new TrainingPlan(options, TaskChoice.inTurn(1), StartingPoint.beginning(1), 9);
    while (plan.hasNext(false)) {
      plan.next();
      plan.loopCompleted(loop(plan.loop(), 0, plan.correlations(), correlations[plan.loop() - 1]));
    }
    return plan.loop();
  }

  @Test
  void shouldEndWhenTheCorrelationNoLongerIncreases() {
    double[] correlations = {0.1, 0.5, 0.4, 0.5, 0.3, 0.6, 0.2, 0.2, 0.2};
    assertThat(loops(null, correlations)).isEqualTo(9);
    assertThat(loops(new TrainOptions.Patience(2, 0), correlations)).isEqualTo(4);
    assertThat(loops(new TrainOptions.Patience(3, 0), correlations)).isEqualTo(5);
    assertThat(loops(new TrainOptions.Patience(2, 6), correlations)).isEqualTo(8);
  }

  @Test
  void shouldEndWhenTheCorrelationHardlyIncreases() {
    double[] correlations = {0.5, 0.52, 0.54, 0.56, 0.58, 0.6, 0.62, 0.64, 0.66};
    assertThat(loops(new TrainOptions.Patience(2, 0, 0.05), correlations)).isEqualTo(3);
    assertThat(loops(new TrainOptions.Patience(3, 0, 0.05), correlations)).as("0.04 are added up").isEqualTo(9);
  }

  /** A node may be lost after the last loop, before the end of the run is recorded. */
  @Test
  void shouldNotTrainOnAfterARecoveryIfTheCorrelationNoLongerIncreases() {
    List<LoopSummary> curve = new ArrayList<>();
    for (double correlation : new double[] {0.5, 0.4, 0.3}) {
      curve.add(loop(curve.size() + 1, 0, TaskCorrelations.none(1), correlation));
    }
    TrainOptions options = new TrainOptions(9, 1, false, null, EARLY, 0, null, new TrainOptions.Patience(2, 0));
    StartingPoint third = new StartingPoint(3, TaskCorrelations.single(0.3), Double.NaN, curve::forEach);
    assertThat(new TrainingPlan(options, TaskChoice.inTurn(1), third, 9).hasNext(false)).isFalse();
    assertThat(new TrainingPlan(options, TaskChoice.inTurn(1), third, 12).hasNext(false)).as("a user continues").isTrue();
  }

  /** Two tasks in turn, each with two guided loops. */
  private static final TaskChoice GUIDED = new TaskChoice(2, loop -> loop % 2, new GuidanceConfig(2, 0.8));

  @Test
  void shouldCountGuidedLoopsForEachTask() {
    assertThat(IntStream.rangeClosed(1, 6).mapToDouble(GUIDED::guidance).toArray()).containsExactly(0.8, 0.8, 0.4, 0.4, 0, 0);
  }

  /** Only after loop 6 was each task measured without guidance. */
  @Test
  void shouldNotCompareGuidedLoopsWithOthers() {
    TrainingPlan plan = new TrainingPlan(options(9, 1, true, 0), GUIDED, StartingPoint.beginning(2), 9);
    List<LoopSummary> curve = new ArrayList<>();
    StringBuilder best = new StringBuilder();
    for (double correlation : new double[] {0.9, 0.9, 0.9, 0.9, 0.3, 0.3, 0.4}) {
      plan.next();
      curve.add(loop(plan.loop(), plan.task(), plan.correlations(), correlation));
      assertThat(curve.getLast().correlation()).isEqualTo(correlation);
      plan.loopCompleted(curve.getLast());
      best.append(plan.isBest(plan.score(curve.getLast())) ? 'x' : '.');
    }
    assertThat(best).hasToString(".....xx");
    StartingPoint fourth = new StartingPoint(4, curve.get(3).correlations(), Double.NaN, curve.subList(0, 4)::forEach);
    assertThat(new TrainingPlan(options(5, 1, true, 0), GUIDED, fourth, 9).correlations().last()).containsOnly(Double.NaN);
  }

  @Test
  void shouldWarnIfARunEndsSoonAfterGuidedLoops() {
    assertThat(GUIDED.guidanceWarning(5))
        .hasValue(
            "guided_loops = 2: training ends after loop 5, too early for a network that was guided;"
                + " train at least 3 loops of each condition");
    assertThat(GUIDED.guidanceWarning(6)).isEmpty();
    assertThat(TaskChoice.inTurn(2).guidanceWarning(1)).isEmpty();
  }
}
