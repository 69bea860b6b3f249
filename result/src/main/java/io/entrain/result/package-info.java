/** Internal. The result of a job as plain data, which the terminal, JSON, the figure files, the report and Python all show. */
@NullMarked
package io.entrain.result;

import org.jspecify.annotations.NullMarked;
