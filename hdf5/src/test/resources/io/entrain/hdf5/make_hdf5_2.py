"""Writes hdf5-2.h5 in the latest format of HDF5 2, with h5py 3.16 and HDF5 2.1. Its groups are those of make_chunked.py."""
import h5py
import numpy as np

assert h5py.version.hdf5_version_tuple >= (2,)
values = np.arange(30.0).reshape(6, 5)
indexes = {"single": ((6, 5), (6, 5)), "fixed": ((2, 2), (6, 5)), "extensible": ((2, 2), (None, 5)), "tree": ((2, 2), (None, None))}

with h5py.File("hdf5-2.h5", "w", libver="latest") as file:
    for name, (chunks, largest) in indexes.items():
        file.create_dataset(f"{name}/stored", data=values, chunks=chunks, maxshape=largest, compression="gzip", shuffle=True)
        file[f"{name}/expected"] = values
    file["single/stored"].attrs.update(unit="ms", sorted=True, part=file["single/stored"].regionref[:2])
    # More than eight attributes are stored in a heap.
    file["tree/stored"].attrs.update({f"number{number}": number for number in range(12)})
    file["correct"] = [True, False]
    fields = [("corners", "i2", (200,)), ("correct", "?"), ("side", h5py.string_dtype()), ("start_time", "f8")]
    file.create_dataset("trials", data=np.array([(0, True, "left", 1.5), (0, False, "right", 4.0)], fields), compression="gzip")
    file["utf8"], file["latin1"] = (np.array(["Größe".encode(encoding)]) for encoding in ("utf-8", "latin-1"))
