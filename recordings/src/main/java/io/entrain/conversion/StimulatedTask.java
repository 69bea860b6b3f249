package io.entrain.conversion;

/**
 * A task whose trials differ from those of another one by a stimulation.
 *
 * @param task number of the task, from 0
 * @param undisturbed that of the other one
 * @param fromMs beginning of the stimulation, ms after the beginning of the window
 * @param toMs its end
 */
record StimulatedTask(StimulatedTrials trials, int task, int undisturbed, double fromMs, double toMs) {}
