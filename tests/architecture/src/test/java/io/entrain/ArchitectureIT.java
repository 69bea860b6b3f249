package io.entrain;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.GeneralCodingRules;
import io.entrain.attributes.NeuronRole;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.config.PopulationConfig;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.coupling.HeldOutTrials;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.fit.events.AlignmentCheck;
import io.entrain.fit.network.EventInputs;
import io.entrain.hdf5.Hdf5File;
import io.entrain.input.EventPulses;
import io.entrain.input.SignalNeurons;
import io.entrain.job.JobContext;
import io.entrain.job.OptionNames;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.TrialRates;
import io.entrain.recordings.TrialSignals;
import io.entrain.request.InitSources;
import io.entrain.result.report.PageServer;
import io.entrain.training.LocalExperiment;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The allowed dependencies of all packages. Their order is that of the table in docs/development/code-tour.md. */
@AnalyzeClasses(packages = "io.entrain", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureIT {
  /** Packages of the module engine. */
  private static final String[] SIMULATOR = {
    "io.entrain.engine.linalg", "io.entrain.random", "io.entrain.network", "io.entrain.input", "io.entrain.engine.synapse",
    "io.entrain.cell",
    "io.entrain.engine.learning", "io.entrain.engine.simulation"
  };

  /** Other packages that draw the random numbers of a network. */
  private static final String[] OTHER_ARITHMETIC = {
    "io.entrain.config..", "io.entrain.training.metrics", "io.entrain.training.experiment", "io.entrain.training.initialisation",
    "io.entrain.training"
  };

  /** The packages with which jobs compute. */
  private static final String[] BELOW_JOBS = {
    "io.entrain.hdf5", "io.entrain.attributes", "io.entrain.recordings.session..", "io.entrain.training.output",
    "io.entrain.training.checkpoint", "io.entrain.training.metrics",
    "io.entrain.recordings", "io.entrain.training.experiment", "io.entrain.training.initialisation", "io.entrain.training",
    "io.entrain.analysis",
    "io.entrain.job.export", "io.entrain.perturbation", "io.entrain.comparison", "io.entrain.recordings.conversion",
    "io.entrain.fit..", "io.entrain.job.migration", "io.entrain.result.provenance", "io.entrain.result.figure", "io.entrain.result.table",
    "io.entrain.result.report",
    "io.entrain.job.variant",
    "io.entrain"
  };

  /** The packages that compute, store or show means over neurons. */
  private static final String[] RESULTS = {
    "io.entrain.training.metrics", "io.entrain.perturbation", "io.entrain.comparison", "io.entrain.analysis", "io.entrain.verdict",
    "io.entrain.result.table", "io.entrain.result.report", "io.entrain.job.variant", "io.entrain.job..", "io.entrain.result.figure",
    "io.entrain.cli.plot",
    "io.entrain.cli.."
  };

  /** Commands that write no results: they show parameters, check or measure this machine, or hand the Java API to the user. */
  private static final String WITHOUT_JOBS = ".*\\.((Param|Plan|Verify|Devices)Command|ShellSession)(\\$.*)?";

  /** Functions of {@link Math} whose last bit may differ between machines. */
  private static final Set<String> MACHINE_DEPENDENT =
      Set.of(
          "sin", "cos", "tan", "asin", "acos", "atan", "atan2", "exp", "expm1", "log", "log1p", "log10", "pow", "cbrt", "sinh", "cosh",
          "tanh", "hypot");

  @ArchTest
  static final ArchRule shouldKeepLibrariesOutOfParameters =
      classes().that().resideInAPackage("io.entrain.config..").and().resideOutsideOfPackage("io.entrain.config.upgrade")
          .should().onlyDependOnClassesThat()
          .resideInAnyPackage(
              "io.entrain.config..", "io.entrain.files", "java..", "com.typesafe.config..", "org.jspecify..");

  @ArchTest
  static final ArchRule shouldKeepHoconAndFilesOutOfRecordsOfParameters =
      noClasses().that().resideInAPackage("io.entrain.config..").and().haveSimpleNameEndingWith("Config").and()
          .doNotHaveSimpleName("LoadedConfig")
          .should().dependOnClassesThat().resideInAnyPackage("com.typesafe.config..", "java.io..", "java.nio.file..");

  @ArchTest
  static final ArchRule shouldKeepFilesOutOfTheSimulator =
      noClasses().that().resideInAnyPackage(SIMULATOR)
          .should().dependOnClassesThat().resideInAnyPackage("java.nio.file..", "io.entrain.files", "io.entrain.hdf5");

  @ArchTest
  static final ArchRule shouldKeepTheVectorApiInKernels =
      noClasses().that()
          .resideOutsideOfPackages(
              "io.entrain.engine.linalg", "io.entrain.random", "io.entrain.engine.synapse", "io.entrain.cell", "io.entrain.engine.learning")
          .should().dependOnClassesThat().resideInAPackage("jdk.incubator.vector..");

  @ArchTest
  static final ArchRule shouldRunKernelsWithoutStreams =
      noClasses().that().haveSimpleNameEndingWith("Kernel").should().dependOnClassesThat().resideInAPackage("java.util.stream..");

  @ArchTest
  static final ArchRule shouldComputeTheSameBitsOnEveryMachine =
      noClasses().that().resideOutsideOfPackage("io.entrain.cli.plot").should().callMethodWhere(machineDependent());

  @ArchTest
  static final ArchRule shouldDrawNumbersFromCountersOnly =
      noClasses().that(resideInAnyPackage(SIMULATOR).or(resideInAnyPackage(OTHER_ARITHMETIC))).and().doNotHaveSimpleName("SeedFile")
          .should().dependOnClassesThat().areAssignableTo(RandomGenerator.class);

  @ArchTest
  static final ArchRule shouldUseJhdfInOnePackageOnly =
      noClasses().that().resideOutsideOfPackage("io.entrain.hdf5").should().dependOnClassesThat().resideInAPackage("io.jhdf..");

  @ArchTest
  static final ArchRule shouldUseActorsInTheClusterOnly =
      noClasses().that().resideOutsideOfPackage("io.entrain.cluster..").should().dependOnClassesThat().resideInAPackage("akka..");

  /** These packages are tested without actors. */
  @ArchTest
  static final ArchRule shouldKeepActorsOutOfPlainPackagesOfTheCluster =
      noClasses().that().resideInAnyPackage("io.entrain.cluster.security", "io.entrain.cluster.run..", "io.entrain.cluster.link")
          .should().dependOnClassesThat().resideInAPackage("akka..");

  @ArchTest
  static final ArchRule shouldCallCudaInOnePackageOnly =
      noClasses().that().resideOutsideOfPackage("io.entrain.gpu.driver").should().dependOnClassesThat().resideInAPackage("jcuda..");

  @ArchTest
  static final ArchRule shouldKeepNeuronsOutOfTheDriverOfGpus =
      noClasses().that().resideInAPackage("io.entrain.gpu.driver")
          .should().dependOnClassesThat(resideInAPackage("io.entrain..").and(resideInAPackage("io.entrain.gpu.driver").negate()));

  @ArchTest
  static final ArchRule shouldParseCommandLinesOnlyInTheCommands =
      noClasses().that().resideOutsideOfPackages("io.entrain.cli..", "io.entrain.request").and().doNotBelongToAnyOf(OptionNames.class)
          .should().dependOnClassesThat().resideInAnyPackage("picocli..", "me.tongfei..", "sun.misc..");

  /** Whatever computes begins with a file, or with a network or recording that was read from one. */
  @ArchTest
  static final ArchRule shouldLetCommandsComputeOnlyThroughJobs =
      noClasses().that(resideInAPackage("io.entrain.cli..").and(nameMatching(WITHOUT_JOBS).negate()))
          .and().resideOutsideOfPackages("io.entrain.cli.plot", "io.entrain.cli.resources")
          .should().accessTargetWhere(computation());

  @ArchTest
  static final ArchRule shouldNotLetJobsPrint =
      noClasses().that().resideInAnyPackage(BELOW_JOBS).or().resideInAnyPackage("io.entrain.job..")
          .should(GeneralCodingRules.ACCESS_STANDARD_STREAMS)
          .orShould().dependOnClassesThat().belongToAnyOf(PrintWriter.class, PrintStream.class, Console.class, IO.class);

  @ArchTest
  static final ArchRule shouldNotUseTheCommonPool =
      noClasses().should().accessTargetWhere(
          JavaAccess.Predicates.target(nameMatching("parallel(Stream|Sort|SetAll|Prefix)?|commonPool"))
              .and(JavaAccess.Predicates.targetOwner(resideInAPackage("java.."))));

  /** Parallel loops use the job's thread pool. Only a network's shards have dedicated threads, because they wait for each other. */
  @ArchTest
  static final ArchRule shouldRunParallelWorkOnTheExecutorOfTheJob =
      noClasses().that(resideInAnyPackage(BELOW_JOBS).or(resideInAnyPackage("io.entrain.job..", "io.entrain.cli.plot", "io.entrain.gpu..")))
          .and().doNotBelongToAnyOf(PageServer.class)
          .should().dependOnClassesThat().belongToAnyOf(Executors.class, ForkJoinPool.class, ThreadPoolExecutor.class);

  /** The context creates the reporter that every job needs, and with it the executor. */
  @ArchTest
  static final ArchRule shouldStartEveryJobInItsContext =
      noClasses().that().doNotBelongToAnyOf(JobContext.class)
          .should().callConstructorWhere(JavaAccess.Predicates.targetOwner(nameMatching("io.entrain.job.Reporter")));

  @ArchTest
  static final ArchRule shouldKeepDrawingLibrariesInOnePackage =
      noClasses().that().resideOutsideOfPackage("io.entrain.cli.plot")
          .should().dependOnClassesThat().resideInAnyPackage("java.awt..", "org.jfree..", "org.apache..", "de.rototor..");

  @ArchTest
  static final ArchRule shouldDrawFiguresFromResultsOnly =
      noClasses().that().resideInAnyPackage("io.entrain.result.figure", "io.entrain.cli.plot")
          .should().dependOnClassesThat()
          .resideInAnyPackage("io.entrain.engine.simulation", "io.entrain.engine.synapse", "io.entrain.cell", "io.entrain.engine.learning");

  @ArchTest
  static final ArchRule shouldHaveNoPackageForMiscellaneousClasses =
      noClasses().should().resideInAnyPackage("..util..", "..utils..", "..common..", "..impl..", "..helper..", "..helpers..", "..misc..");

  /** The two exceptions judge a recording and a network, and change neither. */
  @ArchTest
  static final ArchRule shouldShowTheStepsOfAFitOnlyTheTrainingSet =
      noClasses().that().resideInAPackage("io.entrain.fit.*").and().resideOutsideOfPackage("io.entrain.fit.data")
          .and().doNotBelongToAnyOf(AlignmentCheck.class, HeldOutTrials.class)
          .should().dependOnClassesThat().belongToAnyOf(RecordingFile.class, SessionTrials.class, TrialRates.class)
          .orShould().accessTargetWhere(member(SpikeTrains.Trial.class, "fold").or(member(SpikeTrains.class, "read")))
          .orShould().accessTargetWhere(member(ConvertedRecording.class, ".*"));

  @ArchTest
  static final ArchRule shouldReadPredictedTrialsOnlyForTheirOwnRates =
      noClasses().that().doNotHaveSimpleName("PseudoPopulation")
          .should().accessTargetWhere(member(TrainingTrials.class, "readWithPredicted"));

  /** The arrays of the excepted packages are no rates by condition: they hold the counts, inputs and outputs of single trials. */
  @ArchTest
  static final ArchRule shouldPassRatesAsTables =
      ArchRuleDefinition.noMembers().that()
          .areDeclaredInClassesThat(
              resideInAPackage("io.entrain.fit..")
                  .and(resideInAnyPackage("io.entrain.fit.coupling", "io.entrain.fit.decoding", "io.entrain.fit.teacher").negate()))
          .and().areNotDeclaredIn(RateTable.class).should(ArchConditions.have(flatArrayInSignature()));

  /** Below the module fit, only the code that simulates pulses or lays out hidden neurons may ask for them. */
  @ArchTest
  static final ArchRule shouldAskOnlyTheMethodForTheKindOfAFit =
      noClasses().that().resideOutsideOfPackage("io.entrain.fit.method").and().doNotBelongToAnyOf(RecordedNetwork.class)
          .and().haveNameNotMatching(".*\\.(RecordedUnits|HiddenNeurons|ExperimentInitializer|VariedTrials)")
          .and().haveNameNotMatching(".*\\.(PlannedPerturbation|AblatedTrials)")
          .should().accessTargetWhere(member(RecordedNetwork.Inputs.class, "[A-Z]+|ordinal"))
          .orShould().accessTargetWhere(member(EventPulses.class, "areInputsOf").or(member(EventInputs.class, "respondWith")));

  /** Whether a recording or a network has signals decides its method. Everything else asks that method for what it needs to know. */
  @ArchTest
  static final ArchRule shouldAskOnlyTheMethodWhetherAFitHasSignals =
      noClasses().that().resideOutsideOfPackage("io.entrain.fit.method")
          .should().accessTargetWhere(member(SignalNeurons.class, "exist").or(member(TrialSignals.class, "areIn")));

  /** ControlSets is exempt: it matches recorded neurons with recorded ones, and hidden neurons with hidden ones. */
  @ArchTest
  static final ArchRule shouldTakeRecordedUnitsUnlessAllNeuronsAreAskedForByName =
      noClasses().that(resideInAnyPackage(RESULTS).or(nameMatching(".*\\.(TestRunner|OverviewRecorder|ChoosableNeurons|UnitNames)")))
          .and().resideOutsideOfPackage("io.entrain.job.migration").and().haveNameNotMatching(".*\\.(RecordedUnits|ControlSets)")
          .should().accessTargetWhere(member(PopulationConfig.class, "neurons").or(member(NeuronRole.class, "isHidden")));

  private ArchitectureIT() {}

  private static DescribedPredicate<JavaAccess<?>> member(Class<?> owner, String names) {
    return DescribedPredicate.describe(
        owner.getSimpleName() + "." + names, access -> access.getTargetOwner().isEquivalentTo(owner) && access.getName().matches(names));
  }

  private static DescribedPredicate<JavaMember> flatArrayInSignature() {
    return DescribedPredicate.describe("float[] in their signature", member -> {
      Stream<JavaType> types = member instanceof JavaCodeUnit code
          ? Stream.concat(code.getParameterTypes().stream(), Stream.of(code.getReturnType()))
          : Stream.of(((JavaField) member).getType());
      return types.map(JavaType::getName).anyMatch(name -> name.equals(float[].class.getName()) || name.contains("<float[]>"));
    });
  }

  @ArchTest
  static void shouldUseOnlyPackagesThatAreListedBefore(JavaClasses classes) throws IOException {
    List<String> packages = DocumentedNamesTest.packagesInOrder();
    for (int i = 0; i < packages.size() - 1; i++) {
      List<String> later = packages.subList(i + 1, packages.size());
      noClasses().that(resideInAPackage(packages.get(i)))
          .should().dependOnClassesThat(resideInAnyPackage(later.toArray(String[]::new)))
          .check(classes);
    }
  }

  /** The sources are a part of a request. */
  private static DescribedPredicate<JavaAccess<?>> computation() {
    DescribedPredicate<JavaClass> input = belongToAnyOf(
        Path.class, Entrain.class, ExperimentDirectory.class, Experiment.class, LocalExperiment.class, SpikeTrains.class, Hdf5File.class);
    return DescribedPredicate.describe(
        "code below the jobs is given a file, a network or a recording",
        access -> resideInAnyPackage(BELOW_JOBS).test(access.getTargetOwner())
            && !belongToAnyOf(InitSources.class).test(access.getTargetOwner())
            && access.getTarget() instanceof CodeUnitAccessTarget target
            && (input.test(target.getOwner()) || target.getRawParameterTypes().stream().anyMatch(input)));
  }

  private static DescribedPredicate<JavaMethodCall> machineDependent() {
    return DescribedPredicate.describe(
        "a function of Math that may differ between machines; StrictMath does not",
        call -> call.getTargetOwner().isEquivalentTo(Math.class) && MACHINE_DEPENDENT.contains(call.getTarget().getName()));
  }
}
