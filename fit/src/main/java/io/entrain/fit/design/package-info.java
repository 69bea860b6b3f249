/** Internal. The decisions for one fit, which its plan stores, and the settings from which they follow. */
@NullMarked
package io.entrain.fit.design;

import org.jspecify.annotations.NullMarked;
