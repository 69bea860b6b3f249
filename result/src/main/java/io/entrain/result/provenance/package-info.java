/** Internal. What a data directory was made from, and how to make it again. */
@NullMarked
package io.entrain.result.provenance;

import org.jspecify.annotations.NullMarked;
