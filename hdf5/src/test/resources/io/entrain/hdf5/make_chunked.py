"""Writes datasets in chunks of every kind that h5py can make: the files beside this one, or with arguments SEED COUNT FILE another one.

Each group holds a dataset "stored" and, contiguous and in double precision, what h5py reads from it: "expected";
that is missing where nothing was ever written. Needs h5py 3.7 of Debian, whose HDF5 library is asked for what h5py cannot, and Debian's
packages bitshuffle and hdf5-filter-plugin with HDF5_PLUGIN_PATH=/usr/lib/x86_64-linux-gnu/hdf5/serial/plugins.
"""
import ctypes
import random
import struct
import sys
import zlib
from collections.abc import Callable, Iterable, Sequence
from typing import Optional

import h5py
import numpy as np

hdf5 = ctypes.CDLL("libhdf5_serial.so.103")
TYPES = ["<f8", ">f8", "<f4", ">f4", "<f2", "<i2", ">i4", "<i8", "u1", ">u2"]

Maker = Callable[[h5py.Group], None]  # writes the dataset "stored" into a group


def fletcher32(data: bytes) -> bytes:
    one = two = 0
    padded = data + b"\0" * (len(data) % 2)
    for i in range(0, len(padded), 2):
        one += padded[i] << 8 | padded[i + 1]
        one = (one & 0xFFFF) + (one >> 16)
        two += one
        two = (two & 0xFFFF) + (two >> 16)
    return (two << 16 | one).to_bytes(4, "little")


def encode(chunk: np.ndarray, filters: Sequence[int], mask: int) -> bytes:
    """Puts a chunk through those filters that the mask leaves."""
    data = chunk.tobytes()
    for i, name in enumerate(filters):
        if mask >> i & 1:
            continue
        if name == h5py.h5z.FILTER_SHUFFLE:
            data = np.frombuffer(data, "u1").reshape(-1, chunk.itemsize).T.tobytes()
        elif name == h5py.h5z.FILTER_DEFLATE:
            data = zlib.compress(data)
        elif name == h5py.h5z.FILTER_FLETCHER32:
            data += fletcher32(data)
    return data


def numbers(r: random.Random, shape: Sequence[int], kind: str) -> np.ndarray:
    values = np.array([r.randrange(1, 120) for _ in range(int(np.prod(shape)))]).reshape(shape)
    return (values / 4 if kind[-2] == "f" else values).astype(kind)


def box(r: random.Random, shape: Sequence[int]) -> tuple[slice, ...]:
    starts = [r.randrange(n) for n in shape]
    return tuple(slice(a, r.randint(a + 1, n)) for a, n in zip(starts, shape))


def write_chunk(r: random.Random, dataset: h5py.Dataset, mask: int) -> None:
    """Writes a chunk as programs do that filter by themselves."""
    plist = dataset.id.get_create_plist()
    filters = [plist.get_filter(i)[0] for i in range(plist.get_nfilters())]
    if any(f == h5py.h5z.FILTER_LZF and not mask >> i & 1 for i, f in enumerate(filters)):
        return
    position = tuple(r.randrange((n + c - 1) // c) * c for n, c in zip(dataset.shape, dataset.chunks))
    if any(a + c > n for a, c, n in zip(position, dataset.chunks, dataset.shape)) and dataset.attrs["edges"]:
        mask = (1 << len(filters)) - 1
    chunk = numbers(r, dataset.chunks, dataset.dtype.str)
    dataset.id.write_direct_chunk(position, encode(chunk, filters, mask), filter_mask=mask)


def make(r: random.Random, group: h5py.Group, latest: bool) -> None:
    axes = r.randint(1, 4)
    chunk = [r.randint(1, 5) for _ in range(axes)]
    shape = [r.choice([c, r.randint(1, 9)]) for c in chunk]
    largest = [r.choice([n, n + r.randint(0, 7), None]) if r.random() < 0.8 else n for n in shape]
    if r.random() < 0.3:
        largest = list(shape)
    largest = [n and max(n, c) for n, c in zip(largest, chunk)]
    kind = r.choice(TYPES)
    plist = h5py.h5p.create(h5py.h5p.DATASET_CREATE)
    plist.set_chunk(tuple(chunk))
    if r.random() < 0.7:
        if r.random() < 0.5:
            plist.set_shuffle()
        pack = r.choice(["gzip", "lzf", None])
        if pack == "gzip":
            plist.set_deflate(r.randint(0, 9))
        elif pack == "lzf":
            plist.set_filter(h5py.h5z.FILTER_LZF, h5py.h5z.FLAG_OPTIONAL)
        if r.random() < 0.4:
            plist.set_fletcher32()
    plist.set_alloc_time(r.choice([h5py.h5d.ALLOC_TIME_EARLY, h5py.h5d.ALLOC_TIME_INCR, h5py.h5d.ALLOC_TIME_LATE]))
    if r.random() < 0.5:
        plist.set_fill_value(np.array(r.randrange(100), kind))
    edges = latest and r.random() < 0.4
    if edges:
        assert hdf5.H5Pset_chunk_opts(ctypes.c_int64(plist.id), 2) >= 0
    limits = tuple(h5py.h5s.UNLIMITED if n is None else n for n in largest)
    space = h5py.h5s.create_simple(tuple(shape), limits)
    h5py.Dataset(h5py.h5d.create(group.id, b"stored", h5py.h5t.py_create(np.dtype(kind)), space, plist)).attrs["edges"] = edges
    for _ in range(r.choice([0, 1, 1, 2, 4])):
        group.file.flush()
        dataset = group["stored"]
        step = r.random()
        if step < 0.3:
            dataset[...] = numbers(r, dataset.shape, kind)
        elif step < 0.6:
            part = box(r, dataset.shape)
            dataset[part] = numbers(r, [s.stop - s.start for s in part], kind)
        elif step < 0.8:
            write_chunk(r, dataset, r.randrange(1 << plist.get_nfilters()))
        else:
            dataset.resize([r.randint(1, 12 if n is None else n) for n in largest])
        dataset.id.close()


def write(name: str, libver: str, makers: Iterable[Maker], **options: object) -> None:
    with h5py.File(name, "w", libver=libver, **options) as f:
        for i, make_one in enumerate(makers):
            group = f.create_group("%04d" % i)
            try:
                make_one(group)
            except (OSError, RuntimeError):  # HDF5 1.10 fails at some combinations itself
                del f["%04d" % i]
    with h5py.File(name, "a", libver=libver) as f:
        for group in f.values():
            stored = group["stored"]
            chosen = stored.id.get_create_plist().fill_value_defined() == h5py.h5d.FILL_VALUE_USER_DEFINED
            if chosen or stored.id.get_storage_size() > 0:
                try:
                    group.create_dataset("expected", data=stored[...].astype("f8"))
                except OSError:
                    del f[group.name]


def combinations(seed: int, count: int, name: str) -> None:
    r = random.Random(seed)
    latest = seed % 3 != 0
    makers = [lambda group: make(r, group, latest)] * count
    write(name, "latest" if latest else "earliest", makers, userblock_size=512 if seed % 5 == 0 else 0)


def many_chunks(shape: Sequence[int], chunk: Sequence[int], largest: Sequence[Optional[int]], some: int, **options: object) -> Maker:
    """A dataset whose index has several levels or pages."""
    def make_one(group: h5py.Group) -> None:
        r = random.Random(1)
        dataset = group.create_dataset("stored", shape, "u1", chunks=chunk, maxshape=largest, **options)
        if some:
            for _ in range(some):
                dataset[tuple(r.randrange(n) for n in shape)] = r.randrange(1, 100)
        else:
            dataset[...] = numbers(r, shape, "|u1")
    return make_one


def packed(length: int, kind: str, number: int, *settings: int) -> Maker:
    """A dataset in one chunk with a filter of a plugin: 32004 is LZ4, 32008 bitshuffle."""
    def make_one(group: h5py.Group) -> None:
        data = numbers(random.Random(length), (length,), kind)
        data[length // 2:] = data[0]
        group.create_dataset("stored", data=data, chunks=(length,), compression=number, compression_opts=settings)
    return make_one


def first_layout(name: str) -> None:
    """Layouts as HDF5 1.4 described them, which no library writes today: put in the place of today's."""
    with h5py.File(name, "w", libver="earliest") as f:
        for i, options in enumerate([{"chunks": (6,)}, {}]):
            group = f.create_group("%04d" % i)
            group.create_dataset("stored", data=np.arange(20.0), **options)
            group["expected"] = np.arange(20.0)
    with open(name, "rb+") as f:
        content = f.read()
        prefix = struct.pack("<HHB3x", 8, 24, 0)  # the message of a layout, with 24 bytes
        at = content.find(prefix)
        while at >= 0:
            f.seek(at + len(prefix))
            message = content[f.tell():f.tell() + 24]
            if message[1] == 2:
                f.write(bytes([1, 2, 2, 0, 0, 0, 0, 0]) + message[3:19])
            else:
                f.write(bytes([1, 1, 1, 0, 0, 0, 0, 0]) + message[2:10] + struct.pack("<II", 20, 0))
            at = content.find(prefix, at + 1)
    with h5py.File(name) as f:
        assert all((group["stored"][...] == group["expected"][...]).all() for group in f.values())


def refused() -> None:
    with h5py.File("refused.h5", "w", libver="latest") as f:
        f.create_dataset("scale-offset", data=np.arange(12), chunks=(12,), scaleoffset=0)
        f.create_dataset("szip", data=np.arange(12), chunks=(12,), compression="szip")
        f.create_dataset("never-written", (4, 6), "f4", chunks=(2, 3))
        f.create_dataset("vast", (2**40,), "f8", chunks=(4,), maxshape=(None,))[0] = 1
        layout = h5py.VirtualLayout((4,), "f8")
        layout[:] = h5py.VirtualSource("elsewhere.h5", "x", (4,))
        f.create_virtual_dataset("virtual", layout)
        f.create_dataset("elsewhere", (4,), "f8", external=[("elsewhere.bin", 0, h5py.h5f.UNLIMITED)])
        plist = h5py.h5p.create(h5py.h5p.DATASET_CREATE)
        plist.set_chunk((2,))
        plist.set_fill_time(h5py.h5d.FILL_TIME_NEVER)
        part = h5py.h5d.create(f.id, b"rest-undefined", h5py.h5t.IEEE_F64LE, h5py.h5s.create_simple((4,)), plist)
        h5py.Dataset(part)[:2] = 1


if len(sys.argv) > 1:
    combinations(int(sys.argv[1]), int(sys.argv[2]), sys.argv[3])
else:
    combinations(1, 60, "chunked-latest.h5")
    combinations(3, 30, "chunked-earliest.h5")
    write("chunked-long-index.h5", "latest", [
        many_chunks((60, 50), (1, 1), (61, 50), 12),  # fixed array with pages
        many_chunks((60, 50), (1, 1), (61, 50), 12, compression="gzip"),
        many_chunks((3, 500), (2, 1), (3, None), 0),  # extensible array with secondary blocks
        many_chunks((3000,), (1,), (None,), 12, compression="gzip"),
        many_chunks((40, 35), (1, 1), (None, None), 0),  # version-2 B-tree with three levels
        many_chunks((40, 35), (1, 1), (None, None), 0, fletcher32=True),
    ])
    write("chunked-plugins.h5", "latest", [
        packed(length, "<f4", *filter)
        for length in (5, 100, 2100)
        for filter in [(32004, 64), (32004, 0), (32008, 64, 0), (32008, 64, 2), (32008, 0, 2)]
    ])
    first_layout("layout-version-1.h5")
    refused()
