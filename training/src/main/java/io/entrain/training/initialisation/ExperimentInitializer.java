package io.entrain.training.initialisation;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.cell.CellCheck;
import io.entrain.cell.NeuronConstants;
import io.entrain.cell.WhiteNoise;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LearningRule;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.input.EventPulses;
import io.entrain.input.RateTargets;
import io.entrain.input.SparseRates;
import io.entrain.input.TargetCurrents;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.PermittedSynapses;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TargetSource;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.ExperimentGenerator;
import io.entrain.training.experiment.FeedForwardPlan;
import io.entrain.training.experiment.HiddenNeurons;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.SharedInputs;
import io.entrain.training.experiment.StimulusFile;
import io.entrain.training.experiment.TargetPlan;
import io.entrain.training.experiment.TargetRowsCheck;
import io.entrain.training.experiment.TaskStimulus;
import io.entrain.training.experiment.TransferFile;
import io.entrain.training.metrics.RecordedUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Initialises a data directory in a single process: generates the network, runs the initial pass, generates stimulus and targets, and
 * writes everything to files.
 */
public final class ExperimentInitializer {
  private final ExperimentDirectory directory;
  private final ExperimentConfig config;
  private final TargetDivision division;
  private final ProgressListener progress;
  private final ExperimentGenerator generator;

  public ExperimentInitializer(ExperimentDirectory directory, TargetDivision division, ProgressListener progress) {
    this(directory, directory.loaded().experiment(), division, progress);
  }

  private ExperimentInitializer(
      ExperimentDirectory directory, ExperimentConfig config, TargetDivision division, ProgressListener progress) {
    this.directory = directory;
    this.config = config;
    this.division = division;
    this.progress = progress;
    NeuronRange all = new NeuronRange(0, config.population().neurons());
    generator = new ExperimentGenerator(config, all, directory.plugins(), progress);
  }

  /**
   * Runs the initialisation. If it fails, an earlier initialisation remains valid.
   *
   * @param otherFiles comes last, and writes files that become valid together with the initialisation
   */
  public InitReport run(InitOptions options, Consumer<ExperimentFiles> otherFiles) {
    new CellCheck(ConstantsFactory.of(config, directory.plugins())).requireAccurate(config.time().steps());
    FeedForwardPlan inputs =
        options.feedForwardRates() == null ? FeedForwardPlan.generated() : FeedForwardPlan.read(config, options.feedForwardRates());
    Lazy<StaticNetwork.Activity> untrained = new Lazy<>(
        () -> new StaticNetwork(config, options.wiring(), directory.plugins(), options.hardware(), progress)
            .measure(config, options.threads()));
    TargetPlan all = plan(options, inputs.tables(), untrained);
    List<String> notes = new ArrayList<>();
    AttributeTable known = NeuronAttributes.of(directory.path(), all, RecordedUnits.of(config).count(), notes::add);
    if (options.neurons().embedded()) {
      known = NeuronAttributes.withRecorded(known, all.recording().orElseThrow().recordedColumn());
    }
    AttributeTable neurons = EventPulses.areInputsOf(config)
        ? HiddenNeurons.appendTo(known, RecordedUnits.of(config).hiddenCount())
        : NeuronAttributes.withRoles(known, options.neurons(), all::isTrained);
    ExperimentConfig chosen = options.neurons().embedded()
        ? Embedding.withSigns(config, options.wiring())
        : config.with(WiringChoice.population(config.population(), options.wiring(), known));
    return new ExperimentInitializer(directory, chosen, division, progress)
        .run(options, all.restrictedTo(neurons), inputs, neurons, untrained, notes, otherFiles);
  }

  /** {@code notes}: notes for the user; more are added. */
  private InitReport run(
      InitOptions options, TargetPlan plan, FeedForwardPlan inputs, AttributeTable neurons, Supplier<StaticNetwork.Activity> untrained,
      List<String> notes, Consumer<ExperimentFiles> otherFiles) {
    WiringChoice wiring = new WiringChoice(
        config, generator, options.wiring(), neurons,
        options.neurons().embedded() ? Embedding.synapses(config.population(), plan::isTrained) : PermittedSynapses.ALL, notes::add);
    if (options.stimulus() != null) {
      options.stimulus().requireOrder(Indices.all(neurons.rows()), neurons);
    }
    NeuronConstants constants = ConstantsFactory.of(config, directory.plugins());
    List<Stimulation> stimulations = plan.stimulations().stream().map(each -> HiddenNeurons.include(each, config, neurons)).toList();
    return directory.files().replace(progress::warn, files -> {
      files.writeNeurons(neurons, plan);
      NeuronAttributes.note(neurons).ifPresent(notes::add);
      InitReport report = write(files, plan, inputs, constants, options, wiring, stimulations, untrained, notes);
      otherFiles.accept(files);
      return report;
    });
  }

  private InitReport write(
      ExperimentFiles files,
      TargetPlan plan,
      FeedForwardPlan inputs,
      NeuronConstants constants,
      InitOptions options,
      WiringChoice wiring,
      List<Stimulation> stimulations,
      Supplier<StaticNetwork.Activity> untrained,
      List<String> notes) {
    @Nullable SynapseTable staticSynapses = wiring.staticSynapses();
    if (staticSynapses != null) {
      files.writeStatic(staticSynapses);
    }
    InitialActivity activity = initialPass(constants, staticSynapses, options);
    Optional<String> synchrony = SynchronyCheck
        .warning(
            config, activity.synchrony(), sig -> initialPass(withNoise(constants, sig), staticSynapses, options).synchrony());
    synchrony.ifPresent(notes::add);
    SynapseTable plasticSynapses = wiring.plasticSynapses(plan, activity, notes);
    Optional<SharedInputs> shared = SharedInputs.of(config, plasticSynapses);
    shared.map(SharedInputs::covariances).filter(text -> !text.isEmpty()).ifPresent(notes::add);
    options.wiring().couplings().map(InitialCouplings::penalty).ifPresent(files::writeChangePenalty);
    Supplier<List<TaskStimulus>> stimulus = options.stimulus() == null
        ? StimulusFile.generate(files, generator, plan.tasks(), options.largestStimulus(), notes::add)
        : StimulusFile.write(files, generator.stimulus(options.stimulus(), plan.tasks(), plan.tasks() - stimulations.size()));
    List<SparseRates> undisturbed = generator.feedForwardRates(inputs, plan.tasks() - stimulations.size());
    List<SparseRates> feedForwardRates = undisturbed.size() > 1 ? Stimulation.completed(undisturbed, stimulations) : undisturbed;
    if (config.population().feedForward() > 0) {
      files.writeFeedForwardRates(feedForwardRates);
    }
    Function<List<NeuronTable>, Experiment> draft = tables -> Experiment.of(
        config, constants, staticSynapses, plasticSynapses, options.wiring().couplings().map(InitialCouplings::penalty).orElse(null),
        Experiment.taskTables(stimulus.get(), tables, feedForwardRates, stimulations));
    TargetCurrents currents = currents(plan, options, constants, staticSynapses, activity, untrained, notes);
    if (currents instanceof RateTargets assumed && needsPilot(options)) {
      currents = PilotTraining.correct(assumed, each -> draft.apply(targets(plan, each)), options, progress);
      notes.add("these currents are then corrected until the neurons have their recorded mean rates in a pilot training");
    }
    if (currents instanceof RateTargets ofRates) {
      TransferFile.write(files, ofRates.transfers());
    }
    List<NeuronTable> targets = targets(plan, currents);
    TargetRefinement.Refined refined = options.refinement() == TargetRefinement.NONE
        ? new TargetRefinement.Refined(targets, plasticSynapses)
        : options.refinement().refineWithCouplings(draft.apply(targets), options.threads(), progress);
    files.writePlastic(refined.plasticSynapses(), shared);
    files.writeTargets(refined.targets());
    if (plan.fromRates()) {
      ShownRates shown = ShownRates.of(config, plan.recording().orElseThrow());
      files.writeRates(generator.targets("rates", shown.rates(), plan.tasks()), shown.trials());
    }
    if (!stimulations.isEmpty()) {
      files.writeStimulations(stimulations);
    }
    files.writeInitial(activity, config.population());
    files.writeParameters(directory.loaded());
    return InitReport.of(config, activity, plan.tasks(), notes, synchrony);
  }

  /** {@code inputTables}: number of tables with rates of feed-forward neurons. */
  private TargetPlan plan(InitOptions options, int inputTables, Supplier<StaticNetwork.Activity> untrained) {
    TargetPlan plan =
        options.targets() == null
            ? TargetPlan.generated(options.tasks() == 0 ? inputTables : options.tasks())
            : options.neurons().embedded()
                ? Embedding.plan(Embedding.withSigns(config, options.wiring()), options.targets(), untrained)
                : TargetPlan.read(config, options.targets());
    if (options.tasks() != 0 && options.tasks() != plan.tasks()) {
      throw new ConfigException("tasks = %d: the target files contain %d".formatted(options.tasks(), plan.tasks()));
    }
    int undisturbed = plan.tasks() - plan.stimulations().size();
    if (inputTables != 1 && inputTables != undisturbed) {
      throw new ConfigException(
          "--feedforward-rates: the files contain %d conditions, and the experiment has %d; give one table for each, or one for all"
              .formatted(inputTables, undisturbed));
    }
    return plan;
  }

  private NeuronConstants withNoise(NeuronConstants constants, double sig) {
    double[] strengths = new double[constants.neurons()];
    Arrays.fill(strengths, sig);
    double tauMs = config.dynamics().cell().lif().tauMemeMs();
    return new NeuronConstants(
        constants.synapses(), constants.cell(), constants.refractorySteps(),
        WhiteNoise.of(config.dynamics().noise().model(), strengths, config.time().dtMs(), tauMs));
  }

  private InitialActivity initialPass(NeuronConstants constants, @Nullable SynapseTable staticSynapses, InitOptions options) {
    progress.advanced("initial pass", 0, 1);
    InitialActivity activity = InitialPass.run(config, constants, staticSynapses, options.hardware(), options.threads());
    progress.advanced("initial pass", 1, 1);
    return activity;
  }

  /** Whether rates are learned in the noise of static synapses, unless the user asks for the conversion of the original. */
  private boolean needsPilot(InitOptions options) {
    return options.neurons().embedded()
        || config.dynamics().synapses().k() > 0 && config.dynamics().learning().rule() != LearningRule.ORIGINAL
            && options.targets() != null
            && options.targets().activity() instanceof TargetSource.Activity.Rates(TargetSource.Sigma.Measured _, boolean subtracted)
            && subtracted;
  }

  /** If few neurons of a balanced network are trained, they keep about its noise. Otherwise, their recorded rates determine it. */
  private TargetCurrents currents(
      TargetPlan plan, InitOptions options, NeuronConstants constants, @Nullable SynapseTable staticSynapses, InitialActivity activity,
      Supplier<StaticNetwork.Activity> untrained, List<String> notes) {
    progress.advanced("targets", 0, 1);
    boolean embedded = options.neurons().embedded();
    boolean few = embedded || 2 * IntStream.range(0, constants.neurons()).filter(plan::isTrained).count() <= constants.neurons();
    TargetCurrents currents =
        plan.currents(config, directory.plugins(), constants, staticSynapses, activity, needsPilot(options) && !few, notes);
    if (currents instanceof RateTargets assumed && needsPilot(options) && few) {
      StaticNetwork.Activity measured = embedded
          ? untrained.get()
          : StaticNetwork.measure(config, constants, staticSynapses, options.hardware(), options.threads(), progress);
      currents = assumed.with(MeasuredTransfers.of(assumed.transfers(), plan::isTrained, measured, config));
      notes.add("the currents for the recorded rates are then corrected by the rates that the neurons have in the untrained network");
    }
    return currents;
  }

  private List<NeuronTable> targets(TargetPlan plan, TargetCurrents given) {
    TargetCurrents currents =
        given instanceof RateTargets ofRates ? division.compute(ofRates, plan.tasks(), config.time().targetRows()) : given;
    List<NeuronTable> targets = generator.targets("targets", currents, plan.tasks());
    TargetRowsCheck.requireNumbers(targets, plan, plan.origin(config));
    return targets;
  }
}
