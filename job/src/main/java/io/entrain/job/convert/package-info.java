/** Internal. The jobs that inspect and convert recordings. */
@NullMarked
package io.entrain.job.convert;

import org.jspecify.annotations.NullMarked;
