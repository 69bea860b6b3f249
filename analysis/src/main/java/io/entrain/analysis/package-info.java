/** Internal. Numbers that describe what a trained network has learned and how it works. docs/reference/model.md defines them. */
@NullMarked
package io.entrain.analysis;

import org.jspecify.annotations.NullMarked;
