/** Internal. One page with the results of a data directory: a file that needs neither this program nor a network to be read. */
@NullMarked
package io.entrain.result.report;

import org.jspecify.annotations.NullMarked;
