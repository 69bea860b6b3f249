/** Internal. Figures of the learning curve and of test trials, as PDF, SVG or PNG with a CSV file beside each. */
@NullMarked
package io.entrain.plot;

import org.jspecify.annotations.NullMarked;
