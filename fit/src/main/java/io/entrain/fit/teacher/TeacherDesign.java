package io.entrain.fit.teacher;

import io.entrain.config.ConfigException;

/**
 * The network for which a teacher is trained, and the length of its training.
 *
 * @param neurons the number of spiking neurons that get its weights, which sets its noise; it uses no more units than neurons
 * @param batches the usual number of batches; a task that is learned early takes fewer, and a hard one more
 * @param tauMs the time constant of the synapses
 * @param leadInMs a trial begins so much earlier, without currents and with its first inputs
 * @param externalInput the constant current of the neurons besides that of the copied weights
 * @param learningRate the largest one of Adam
 */
public record TeacherDesign(
    long seed, int neurons, Recurrence recurrence, int batches, double tauMs, double leadInMs, double externalInput, double learningRate) {
  private static final int BATCHES = 2000;
  private static final double TAU_MS = 100;
  private static final double LEARNING_RATE = 0.01;

  public TeacherDesign {
    ConfigException.requireAtLeast(0, "the number of neurons", neurons);
    ConfigException.requireAtLeast(1, "the number of batches", batches);
  }

  public static TeacherDesign of(long seed, int neurons, Recurrence recurrence) {
    return new TeacherDesign(seed, neurons, recurrence, BATCHES, TAU_MS, TAU_MS, 0, LEARNING_RATE);
  }

  public TeacherDesign withBatches(int count) {
    return new TeacherDesign(seed, neurons, recurrence, count, tauMs, leadInMs, externalInput, learningRate);
  }

  public TeacherDesign withTimes(double synapticMs, double earlierMs) {
    return new TeacherDesign(seed, neurons, recurrence, batches, synapticMs, earlierMs, externalInput, learningRate);
  }

  public TeacherDesign withExternalInput(double current) {
    return new TeacherDesign(seed, neurons, recurrence, batches, tauMs, leadInMs, current, learningRate);
  }

  /** The number of units that stand for neurons. */
  int usedUnits() {
    return Math.min(Teacher.UNITS, neurons);
  }
}
