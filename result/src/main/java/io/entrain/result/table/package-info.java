/** Internal. Results as CSV files. */
@NullMarked
package io.entrain.result.table;

import org.jspecify.annotations.NullMarked;
