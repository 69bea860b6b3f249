/** Internal. The parameters of a network that learns a recording, and the couplings with which it begins. */
@NullMarked
package io.entrain.fit.network;

import org.jspecify.annotations.NullMarked;
