/** Internal. The jobs that fit, cross-validate and report, and the plans from which they continue. */
@NullMarked
package io.entrain.job.fit;

import org.jspecify.annotations.NullMarked;
