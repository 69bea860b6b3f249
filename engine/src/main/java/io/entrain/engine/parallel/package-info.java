/** Internal. Runs independent pieces of work on the threads of a job. */
@NullMarked
package io.entrain.engine.parallel;

import org.jspecify.annotations.NullMarked;
