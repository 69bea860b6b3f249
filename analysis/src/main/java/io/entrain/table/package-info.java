/** Internal. Results as CSV files. */
@NullMarked
package io.entrain.table;

import org.jspecify.annotations.NullMarked;
