package io.entrain.random;

import io.entrain.config.NoiseGenerator;

/**
 * The white noise of one trial as a counter of Philox, for hardware that draws the numbers itself. The words of the counter are the number
 * of a block, the step, the trial and the task. In double precision, block b has the numbers of the neurons 4b to 4b + 3; in single
 * precision, four successive blocks have those of 16 neurons.
 *
 * @param key key of Philox
 * @param generator with a table, the counter chooses places and signs instead, as in {@link NormalTable}
 */
public record NoiseCounter(long key, int trial, int task, NoiseGenerator generator) {}
