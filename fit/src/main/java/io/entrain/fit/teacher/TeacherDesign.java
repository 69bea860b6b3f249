package io.entrain.fit.teacher;

import io.entrain.config.ConfigException;

/**
 * The network for which a teacher is trained, and the length of its training.
 *
 * @param neurons the number of spiking neurons that get its weights, which sets its noise
 * @param batches the largest number of batches
 * @param tauMs the time constant of the synapses
 * @param leadInMs a trial begins so much earlier, without currents and with its first inputs
 * @param learningRate the largest one of Adam
 */
public record TeacherDesign(
    long seed, int neurons, Recurrence recurrence, int batches, double tauMs, double leadInMs, double learningRate) {
  private static final int BATCHES = 2000;
  private static final int BATCHES_WITHOUT_RECURRENCE = 500;
  private static final double TAU_MS = 100;
  private static final double LEARNING_RATE = 0.01;

  public TeacherDesign {
    ConfigException.requireAtLeast(Teacher.UNITS, "the number of neurons", neurons);
    ConfigException.requireAtLeast(1, "the number of batches", batches);
  }

  public static TeacherDesign of(long seed, int neurons, Recurrence recurrence) {
    int batches = recurrence == Recurrence.NONE ? BATCHES_WITHOUT_RECURRENCE : BATCHES;
    return new TeacherDesign(seed, neurons, recurrence, batches, TAU_MS, TAU_MS, LEARNING_RATE);
  }

  public TeacherDesign withBatches(int count) {
    return new TeacherDesign(seed, neurons, recurrence, count, tauMs, leadInMs, learningRate);
  }

  public TeacherDesign withTimes(double synapticMs, double earlierMs) {
    return new TeacherDesign(seed, neurons, recurrence, batches, synapticMs, earlierMs, learningRate);
  }

  public TeacherDesign withLearningRate(double rate) {
    return new TeacherDesign(seed, neurons, recurrence, batches, tauMs, leadInMs, rate);
  }
}
