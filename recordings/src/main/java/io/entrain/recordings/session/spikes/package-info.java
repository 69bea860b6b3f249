/** Internal. The rules that assign spikes to units, trials and clocks, in any format. */
@NullMarked
package io.entrain.recordings.session.spikes;

import org.jspecify.annotations.NullMarked;
