/** Internal. Reads the synapses that a user gives to a network, from tables and matrices. */
@NullMarked
package io.entrain.recordings.synapse;

import org.jspecify.annotations.NullMarked;
