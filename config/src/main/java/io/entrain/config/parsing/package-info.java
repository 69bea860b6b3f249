/** Internal. The text of {@code entrain.conf} (HOCON) and of the files that it includes: syntax errors, and where each value was set. */
@NullMarked
package io.entrain.config.parsing;

import org.jspecify.annotations.NullMarked;
