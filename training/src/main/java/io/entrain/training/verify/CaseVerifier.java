package io.entrain.training.verify;

import io.entrain.config.ConfigException;
import io.entrain.config.Precision;
import io.entrain.engine.learning.DivergenceException;
import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/**
 * Runs a case file and compares all results with the expected ones. In double precision, spikes must be identical, and all other arrays
 * must agree within 1e-9 of their largest magnitude. In single precision, a spike may differ if a neuron comes close to its threshold.
 */
public final class CaseVerifier {
  private final CaseSimulation.Factory simulations;

  CaseVerifier(CaseSimulation.Factory simulations) {
    this.simulations = simulations;
  }

  /**
   * Runs one case on this machine. If the case needs a missing feature, it fails with a note.
   *
   * @throws DataFileException if the file is not a valid case file
   */
  public static CaseReport verify(Path path, VerifyOptions options) {
    return new CaseVerifier(EngineSimulation::new).run(path, options);
  }

  /**
   * Runs one case. If the case needs a missing feature, it fails with a note.
   *
   * @throws DataFileException if the file is not a valid case file
   */
  CaseReport run(Path path, VerifyOptions options) {
    try (CaseFile file = CaseFile.open(path)) {
      Verdict verdict = new Verdict();
      try {
        run(file, options, verdict);
      } catch (CaseParameters.UnsupportedException | DivergenceException e) {
        verdict.fail(String.valueOf(e.getMessage()));
      } catch (ConfigException e) {
        throw new DataFileException(path, "cannot be run", e.getMessage(), e);
      }
      return verdict.report(file.name());
    }
  }

  private void run(CaseFile file, VerifyOptions options, Verdict verdict) {
    CaseRunner runner = new CaseRunner(file, new ComparisonRules(options.precision()), verdict);
    switch (file.kind()) {
      case TRAIN -> simulate(file, options, (simulation, parameters) -> runner.train(simulation, parameters.loops()));
      case TEST -> simulate(file, options, (simulation, parameters) -> runner.test(simulation, parameters.trials(), parameters.tasks()));
      case INIT -> simulate(file, options, (simulation, _) -> runner.initialPass(simulation));
      case RICCIARDI -> new CaseRunner(file, new ComparisonRules(Precision.FLOAT64), verdict).transfer();
    }
  }

  private void simulate(CaseFile file, VerifyOptions options, BiConsumer<CaseSimulation, CaseParameters> trials) {
    CaseParameters parameters = CaseParameters.parse(file.parametersJson());
    CaseInputs inputs = CaseInputs.read(file, parameters);
    try (CaseSimulation simulation = simulations.create(parameters, inputs, options)) {
      trials.accept(simulation, parameters);
    }
  }
}
