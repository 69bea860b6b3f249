/**
 * Internal. The teacher: a small rate network with the transfer function, the synapses and the spike noise of a spiking one. It is trained
 * by backpropagation through time, and its weights are copied to the spiking neurons. {@link io.entrain.fit.teacher.Teacher} is the entry.
 */
@NullMarked
package io.entrain.fit.teacher;

import org.jspecify.annotations.NullMarked;
