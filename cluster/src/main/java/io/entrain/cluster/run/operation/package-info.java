/** Internal. Operations that users request for runs, such as stopping them, and their outcomes. */
@NullMarked
package io.entrain.cluster.run.operation;

import org.jspecify.annotations.NullMarked;
