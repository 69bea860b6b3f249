/** Internal. Draws figures, which are data, as PDF, SVG or PNG. */
@NullMarked
package io.entrain.cli.plot;

import org.jspecify.annotations.NullMarked;
