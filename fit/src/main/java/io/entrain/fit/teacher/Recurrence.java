package io.entrain.fit.teacher;

/** The synapses among the units of a teacher. */
public enum Recurrence {
  /** Each synapse may have either sign. */
  FREE,
  /** Dale's law: the first three quarters of the units are excitatory, and the others inhibitory. */
  DALE,
  /** There are none, so that only the decay of the traces keeps the past. */
  NONE
}
