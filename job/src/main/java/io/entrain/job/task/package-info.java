/**
 * Internal. The subtasks of a job: the sessions of a fit, and the parts of a batch of trials. They are records, which any process of the
 * job reads from a folder in the data directory, and their results return through this folder.
 */
@NullMarked
package io.entrain.job.task;

import org.jspecify.annotations.NullMarked;
