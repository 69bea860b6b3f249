/**
 * Internal. What was recorded in one session: units, trials, and spike times or binned activity. Does not depend on the format of the
 * files.
 */
@NullMarked
package io.entrain.recordings.session;

import org.jspecify.annotations.NullMarked;
