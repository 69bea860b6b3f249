/**
 * Internal. The method of a fit. Each kind of input has a {@link io.entrain.fit.method.FitMethod}, which chooses among the steps below, and
 * decides in a {@link io.entrain.fit.design.FitDesign} how strong they are. The steps see the recording only as a
 * {@link io.entrain.fit.data.TrainingSet}, and pass rates on as a {@link io.entrain.fit.data.RateTable}. The equations are in
 * {@code docs/reference/model.md}.
 *
 * <ol>
 * <li><b>Events.</b> {@link io.entrain.fit.events.SessionEvents} finds the events of a trial to which the neurons respond.
 * <li><b>Rates.</b> {@link io.entrain.fit.rates.EstimatedRates} computes the PSTHs, and {@link io.entrain.fit.rates.Denoiser} removes their
 * noise.
 * <li><b>Couplings.</b> {@link io.entrain.fit.network.RecordedCouplings} lets {@link io.entrain.fit.coupling.CouplingEstimator} estimate
 * them in each session, by lasso regression of the residuals of single trials.
 * <li><b>Parameters.</b> {@link io.entrain.fit.network.RecurrentParameters} chooses the neurons and synapses,
 * {@link io.entrain.fit.network.EventInputs} the input neurons, and {@link io.entrain.fit.FitTiming} the times.
 * <li><b>Recurrent weights.</b> {@link io.entrain.fit.coupling.CouplingWeights} converts the couplings to weights and limits their loop
 * gain. {@link io.entrain.fit.network.CouplingStart} adds the penalty that keeps them.
 * <li><b>Targets.</b> {@link io.entrain.training.experiment.TargetPlan} converts the rates to currents, by transfer functions. The result
 * is the {@link io.entrain.fit.calibration.Draft}.
 * <li><b>Stimulations.</b> {@link io.entrain.fit.calibration.StimulationWeights} corrects the weights from stimulated neurons, so that they
 * have their recorded effects.
 * <li><b>Variability.</b> {@link io.entrain.fit.variability.RecordedVariability} measures how single trials vary, and
 * {@link io.entrain.fit.variability.VariabilityFit} chooses trial currents that reproduce it.
 * <li><b>Input weights.</b> {@link io.entrain.fit.calibration.TonicWeights} provides the mean current of each neuron, and with tiled
 * inputs, {@link io.entrain.fit.calibration.RegressionStart} its time course.
 * <li><b>Calibration.</b> {@link io.entrain.fit.calibration.Calibration} turns the {@link io.entrain.fit.calibration.PilotErrors} of each
 * pilot run into a {@link io.entrain.fit.calibration.TargetCorrection}, and repeats the last three steps. With couplings and a regression,
 * these runs have frozen weights. {@link io.entrain.fit.calibration.CouplingFallback} removes couplings with which the network misses the
 * responses.
 * <li><b>Training.</b> Recursive least squares runs for the loops of the {@link io.entrain.fit.design.TrainingSchedule}.
 * <li><b>Score.</b> {@link io.entrain.fit.ScoringTrials} says how many trials are simulated, and
 * {@link io.entrain.comparison.ComparedResponses} compares those of the {@link io.entrain.training.metrics.RecordedUnits} with the held-out
 * trials.
 * </ol>
 *
 * <p>A network with <b>pulses</b> has no couplings, and gets its parameters from {@link io.entrain.fit.pulses.PulseParameters}. Of steps 7
 * to 9, it has only the trial currents. {@link io.entrain.fit.pulses.HiddenTargets} makes up the targets of its hidden neurons, and
 * {@link io.entrain.fit.pulses.PulseStart} fits all weights to all targets by ridge regression.
 *
 * <p>A recording with <b>signals</b> has its own methods, which leave out couplings, trial currents and pilot runs.
 * {@link io.entrain.fit.glm.SignalModel} gives the rates of each trial. With tiled inputs, {@link io.entrain.fit.signals.SignalStart} makes
 * targets and weights of them. With pulses, {@link io.entrain.fit.signals.SignalTeacher} copies the weights of a rate network.
 *
 * <p>A <b>readout</b> does not change the network. {@link io.entrain.fit.decoding.DecoderTraining} fits it to the training trials.
 *
 * <p>The package {@code io.entrain.job.fit} runs these steps, locks their directory, and stores their progress.
 */
@NullMarked
package io.entrain.fit;

import org.jspecify.annotations.NullMarked;
