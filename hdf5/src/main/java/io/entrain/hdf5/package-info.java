/**
 * Internal. Reads and writes HDF5 files. No other package uses jHDF. jHDF writes the files and reads attributes, types and names. This
 * package locates and decodes the data of a dataset itself, because jHDF misreads some formats. Files are written atomically: to a
 * temporary file that is forced to disk and then renamed. Files that are read may be damaged or malicious: sizes are checked against the
 * file size, links to other files are rejected, and every failure becomes a {@link io.entrain.files.DataFileException}.
 */
@NullMarked
package io.entrain.hdf5;

import org.jspecify.annotations.NullMarked;
