/**
 * Internal. The jobs that the command line and the Java API run. Each is a class whose method {@code run} takes an immutable request, which
 * {@link io.entrain.files.Json} can write and read, and returns numbers, files and warnings. Jobs print nothing: they report to a {@link
 * io.entrain.job.JobListener}.
 *
 * <p>Messages name an option as a request does, between backticks. Each interface can then spell it in its own way.
 */
@NullMarked
package io.entrain.job;

import org.jspecify.annotations.NullMarked;
