package io.entrain;

import io.entrain.job.Warning;
import io.entrain.job.learning.TaskScore;
import java.util.List;

/**
 * A network that has learned a task.
 *
 * @param score that of the spiking network in held-out single trials
 * @param control that of a network that was trained without recurrence
 */
public record TaskResult(Entrain network, TaskScore score, TaskScore control, List<Warning> warnings) {}
