// Template: the double-precision twin is generated from this file.
package io.entrain.engine.linalg;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/** Vector length of the kernels that use the Vector API: the preferred length of this machine, but at most 512 bits. */
public final class FloatLanes {
  public static final VectorSpecies<Float> SPECIES =
      FloatVector.SPECIES_PREFERRED.length() > FloatVector.SPECIES_512.length()
          ? FloatVector.SPECIES_512
          : FloatVector.SPECIES_PREFERRED;

  private FloatLanes() {}
}
