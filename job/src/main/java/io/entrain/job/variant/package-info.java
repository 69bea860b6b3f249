/** Internal. Many networks that differ in seeds and parameters: trained and tested side by side, and summarised. */
@NullMarked
package io.entrain.job.variant;

import org.jspecify.annotations.NullMarked;
