/** Internal. The rules for the axes, times and values of binned activity, in any format. */
@NullMarked
package io.entrain.recordings.session.bins;

import org.jspecify.annotations.NullMarked;
