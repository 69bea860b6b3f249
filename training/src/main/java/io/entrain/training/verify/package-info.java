/**
 * Internal. Runs case files. These contain inputs and expected results of training loops, test trials, initial passes and transfer
 * functions, computed by an independent program. Users run them to check an installation, developers to check a change.
 */
@NullMarked
package io.entrain.training.verify;

import org.jspecify.annotations.NullMarked;
