/**
 * Internal. What users can ask for: one class for each command, whose annotated fields are the only declaration of its options. The
 * command line and its help, the JSON of a submitted job, the files that are sent, the schemas of the control API and the options of the
 * Python client all follow from these fields.
 */
@NullMarked
package io.entrain.request;

import org.jspecify.annotations.NullMarked;
