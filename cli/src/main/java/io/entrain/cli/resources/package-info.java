/** Internal. Measures processors, memory, power and GPUs during training, and keeps the measurements in {@code resources.csv}. */
@NullMarked
package io.entrain.cli.resources;

import org.jspecify.annotations.NullMarked;
