"""Writes neighbours.h5: a table beside objects of every kind that is no table of numbers. Needs h5py."""
import h5py
import numpy as np

with h5py.File("neighbours.h5", "w") as f:
    f["u"] = np.arange(1.0, 9).reshape(2, 4)
    f["opaque"] = np.void(b"abc")
    f["named type"] = np.dtype("f4")
    f["compound"] = np.zeros((2, 4), [("a", "f4"), ("b", "i4")])
    f["flags"] = np.zeros((2, 4), bool)
    f["texts"] = np.array([["a", "b"]], h5py.string_dtype())
    f["lists"] = np.array([np.arange(2), np.arange(3)], h5py.vlen_dtype("i4"))
    f["reference"] = f["u"].ref
    f["region"] = f["u"].regionref[:1]
    f["nothing"] = h5py.Empty("f8")
    for name, kind in [(b"time", h5py.h5t.UNIX_D32LE), (b"bits", h5py.h5t.STD_B8LE)]:
        h5py.h5d.create(f.id, name, kind, h5py.h5s.create_simple((2, 4)))
    layout = h5py.VirtualLayout((9,), "f8")
    layout[:] = h5py.VirtualSource("elsewhere.h5", "x", (9,))
    f.create_virtual_dataset("virtual", layout)
    f.create_dataset("external", (9,), "f8", external=[("elsewhere.bin", 0, h5py.h5f.UNLIMITED)])
    f["link to nothing"] = h5py.SoftLink("/nowhere")
    f["link to another file"] = h5py.ExternalLink("elsewhere.h5", "/x")
    text = f.create_dataset("matlab text", data=np.full((3, 5), 65, "u2"))
    text.attrs["MATLAB_class"] = np.bytes_("char")
