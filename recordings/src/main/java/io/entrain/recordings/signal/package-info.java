/** Internal. Reads the signals of trials, such as movements and stimuli, and cuts them into the windows of a converted recording. */
@NullMarked
package io.entrain.recordings.signal;

import org.jspecify.annotations.NullMarked;
