/** Internal. The named arrays of HDF5, MATLAB and NumPy files, without regard to what they mean. */
@NullMarked
package io.entrain.recordings.session.storage;

import org.jspecify.annotations.NullMarked;
