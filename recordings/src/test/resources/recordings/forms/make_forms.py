#!/usr/bin/env python3
"""Writes small recordings in forms that laboratories use beside the usual ones, in the layouts of the programs that write them.

Needs numpy, scipy and h5py (Debian: python3-scipy python3-h5py). Run it in this folder; the results are committed. The units fire at
TRAINS, in three trials that begin at 0, 5 and 10 s and last 5 s. Where a file says otherwise, its function says so.
"""
import glob
import json
import os
import shutil
from collections.abc import Callable, Mapping, Sequence
from typing import Optional

import h5py
import numpy as np
import scipy.io
import scipy.sparse

TRAINS = [np.array([0.5, 1.5, 7.5]), np.array([2.5, 8.0]), np.array([]), np.array([3.0, 4.0, 12.0, 13.0])]
START = np.array([0.0, 5.0, 10.0])
STOP = START + 5
FLAT = {"spike_times": np.concatenate(TRAINS), "spike_clusters": np.repeat([3, 1, 9, 7], [t.size for t in TRAINS])}
TRIALS = {"start_time": START, "stop_time": STOP}


def cells(values: Sequence[object], shape: Optional[tuple[int, ...]] = None) -> np.ndarray:
    result = np.empty(len(values), object)
    result[:] = values
    return result.reshape(shape) if shape else result


def columns(values: Sequence[np.ndarray]) -> np.ndarray:
    """A cell array of column vectors, as MATLAB programs usually make them."""
    return cells([v[:, None] for v in values], (1, len(values)))


def numpy_files() -> None:
    """Attributes that name their units in another order, and also a unit without spikes; an array of objects; a file of Python 2."""
    np.savez("ids.npz", **FLAT, unit_id=[9, 7, 3, 1], unit_area=["nine", "seven", "three", "one"])
    np.savez("counts-differ.npz", **FLAT, unit_area=["a", "b", "c", "d", "e"])
    np.savez("objects.npz", **FLAT, trial_side=np.array(["l", "r", "l"], object),
             **{f"trial_{name}": value for name, value in TRIALS.items()})
    np.savez("trial-of-spike.npz", spike_times=[0.5, 0.25, 1.0], spike_clusters=[1, 1, 2], spike_trials=[0, 2, 1])
    header = "{'descr': '<f8', 'fortran_order': False, 'shape': (4L, 3L), }"
    with open("python2.npy", "wb") as f:
        f.write(b"\x93NUMPY\x01\x00" + (118).to_bytes(2, "little") + (header.ljust(117) + "\n").encode() + np.arange(12.0).tobytes())


def matlab() -> None:
    """Version 5, in which empty cells, structure arrays and sparse matrices have forms of their own."""
    trains = columns(TRAINS)
    scipy.io.savemat("texts.mat", {
        "spike_times": trains, "units": {"area": cells(["ALM", "", "M1", "V1"]), "layer": np.array(["L2/3", "L5  ", "L5  ", "L6  "])},
        "trials": TRIALS | {"side": cells(["l", np.zeros((0, 0)), "r"]), "score": cells([1.0, np.zeros((0, 0)), 3.0])},
        "trial_duration": 5.0, "mask": scipy.sparse.csc_matrix(np.eye(5, dtype=bool))}, oned_as="column")
    by_trial = cells([np.array([[0.1], [0.2]]), np.array([[1.1]]), np.array([[2.1]]), np.array([[0.3]]), np.zeros((0, 0)),
                      np.array([[2.2]])], (2, 3))
    scipy.io.savemat("units-by-trials.mat", {"spike_times": by_trial, "trials": TRIALS}, oned_as="column")
    scipy.io.savemat("trials-by-units.mat", {"spike_times": by_trial.T, "trials": TRIALS}, oned_as="column")
    spike = {"label": cells(["u1", "u2"], (1, 2)), "time": cells([np.array([[-0.5, 1.5, 2.5]]), np.array([[2.5, 3.0]])], (1, 2)),
             "trial": cells([np.array([[1.0, 2, 3]]), np.array([[1.0, 3]])], (1, 2)), "trialtime": np.array([[-1.0, 4.0]] * 3),
             "trialinfo": np.array([[7.0], [8], [7]])}
    scipy.io.savemat("fieldtrip.mat", {"spike": spike})
    padded = np.full((4, 4), np.nan)
    for unit, train in enumerate(TRAINS):
        padded[unit, :train.size] = train
    scipy.io.savemat("padded.mat", {"spike_times": padded})
    scipy.io.savemat("rates.mat", {"rates": np.arange(24.0).reshape(2, 3, 4) + 0.5, "notes": np.zeros((0, 0))})
    for path in glob.glob("*.mat"):
        with open(path, "r+b") as f:
            f.write(b"MATLAB 5.0 MAT-file, Platform: GLNXA64, Created on: Mon May  6 12:00:00 2024".ljust(116))


def matlab73() -> None:
    """Version 7.3 as MATLAB writes it: cells and fields of structure arrays are references, text is uint16, objects are handles."""
    with h5py.File("struct-array.mat", "w", userblock_size=512) as f:
        refs = f.create_group("#refs#")

        def typed(group: h5py.Group, name: str, value: np.ndarray, kind: str) -> h5py.Dataset:
            data = group.create_dataset(name, data=value)
            data.attrs["MATLAB_class"] = np.bytes_(kind)
            return data

        def array(group: h5py.Group, name: str, value: object) -> h5py.Dataset:
            if isinstance(value, str):
                data = typed(group, name, np.array([[ord(c)] for c in value], np.uint16) if value else np.zeros(2, np.uint64), "char")
            else:
                numbers = np.asarray(value, float)
                data = typed(group, name, numbers.reshape(1, -1) if numbers.size else np.zeros(2, np.uint64), "double")
            if data.shape == (2,) and data.dtype == np.uint64:
                data.attrs["MATLAB_empty"] = np.uint8(1)
            return data

        def references(group: h5py.Group, name: str, values: Sequence[object], shape: tuple[int, int], cell: bool) -> None:
            links = np.array([array(refs, f"r{len(refs)}", value).ref for value in values], object).reshape(shape)
            data = group.create_dataset(name, data=links, dtype=h5py.ref_dtype)
            if cell:
                data.attrs["MATLAB_class"] = np.bytes_("cell")

        units = f.create_group("units")
        units.attrs["MATLAB_class"] = np.bytes_("struct")
        fields: dict[str, Sequence[object]] = {"spike_times": TRAINS, "id": [100, 101, 102, 103], "area": ["ALM", "", "M1", "V1"]}
        for name, values in fields.items():
            references(units, name, values, (4, 1), False)
        trials = f.create_group("trials")
        trials.attrs["MATLAB_class"] = np.bytes_("struct")
        for name, value in TRIALS.items():
            array(trials, name, value)
        references(trials, "side", ["l", np.array([]), "r"], (1, 3), True)
        array(trials, "comment", [])
        typed(trials, "letters", np.array([[ord(a), ord(b)] for a, b in zip("abc", "xyz")], np.uint16).T.copy(), "char")
        cue = typed(trials, "cue", np.array([[0xDD000000, 2, 1, 1, 1, 1]], np.uint32), "string")
        cue.attrs["MATLAB_object_decode"] = np.int32(3)
        mask = f.create_group("mask")
        mask.attrs.update({"MATLAB_class": np.bytes_("logical"), "MATLAB_sparse": np.uint64(5)})
        for name, numbers in {"data": np.ones(5, np.uint8), "ir": np.arange(5), "jc": np.arange(6)}.items():
            mask[name] = numbers
    with open("struct-array.mat", "r+b") as f:
        f.write(b"MATLAB 7.3 MAT-file, Platform: GLNXA64, Created on: Mon May  6 12:00:00 2024 HDF5 schema 1.00 .".ljust(124)
                + b"\x00\x02IM")


def hdf5() -> None:
    """Lists of vectors, truth values of h5py, records, and columns that do not have one value for each trial."""
    with h5py.File("columns.h5", "w") as f:
        for name, value in FLAT.items():
            f[name] = value
        for name, value in TRIALS.items():
            f[f"trials/{name}"] = value
        f["trials/position"] = np.zeros(3, [("x", "f4"), ("y", "f4")])
        f["trials/lick_times"] = np.arange(7.0)
        f["trials/correct"] = np.array([True, False, True])
    with h5py.File("vectors.h5", "w") as f:
        data = f.create_dataset("spike_times", 4, h5py.vlen_dtype(np.float64))
        for unit, train in enumerate(TRAINS):
            data[unit] = train
        f["units/brain_region"] = ["ALM", "M1", "V1", "CA1"]
    with h5py.File("raster.h5", "w") as f:
        f["raster"] = np.eye(5, 4, dtype=bool)


def julia() -> None:
    """JLD2 stores truth values as a bit field of one byte."""
    with h5py.File("truth.jld2", "w") as f:
        for name, value in FLAT.items():
            f[name] = value
        for name, value in TRIALS.items():
            f[f"trials/{name}"] = value
        bits = h5py.h5t.STD_B8LE.copy()
        space = h5py.h5s.create_simple((3,))
        properties = h5py.h5p.create(h5py.h5p.DATASET_CREATE)
        properties.set_obj_track_times(False)
        data = h5py.h5d.create(f["trials"].id, b"correct", bits, space, properties)
        data.write(h5py.h5s.ALL, h5py.h5s.ALL, np.array([1, 0, 1], np.uint8), bits)


def nwb(path: str, units: Mapping[str, object], intervals: Mapping[str, np.ndarray] = {"trials": START}, group: str = "units",
        more: Callable[[h5py.File], None] = lambda _: None) -> None:
    """A file of PyNWB, without the parts that are not read. Electrode ids are 850 to 853."""
    with h5py.File(path, "w") as f:
        electrodes = f.create_group("general/extracellular_ephys/electrodes")
        electrodes["id"] = np.array([850, 851, 852, 853])
        electrodes["location"] = ["ALM", "M1", "V1", "unknown"]
        for name, start in intervals.items():
            f[f"intervals/{name}/start_time"] = start
            f[f"intervals/{name}/stop_time"] = start + 5
        table = {"id": np.array([10, 11, 12, 13]), "spike_times": np.concatenate(TRAINS), "spike_times_index": np.array([3, 5, 5, 9])}
        for name, value in (table | dict(units)).items():
            f[f"{group}/{name}"] = value
        more(f)


def nwb_files() -> None:
    def groups(f: h5py.File) -> None:
        shanks = [f.create_group(f"general/extracellular_ephys/shank{i}") for i in range(2)]
        for shank, area in zip(shanks, ["CA1", "CA3"]):
            shank.attrs["location"] = area
        f.create_dataset("units/electrode_group", data=np.array([shanks[i].ref for i in (0, 1, 1, 0)], object), dtype=h5py.ref_dtype)

    nwb("peak-channel.nwb", {"peak_channel_id": np.array([852, 853, 851, 850])}, more=groups)
    nwb("location.nwb", {"location": ["CA1", "V1", "M1", "ALM"]}, {"stimuli": START}, "processing/ecephys/sorted")
    observed = {"obs_intervals": np.array([[0.0, 15.0], [5.0, 10.0], [10.0, 15.0], [0.0, 5.0]]),
                "obs_intervals_index": np.array([1, 2, 2, 4])}
    nwb("observed.nwb", observed, {"epochs": START, "stimuli": START + 0.25})
    with h5py.File("version1.nwb", "w") as f:
        f["nwb_version"] = "NWB-1.0.6"
        f["processing/extracellular_units/UnitTimes/unit_00/times"] = TRAINS[0]


def alf() -> None:
    """Revisions of the spikes and of the trials; the clusters were not revised."""
    shutil.rmtree("alf", ignore_errors=True)
    for folder in ("alf/#2025-03-03#", "alf/probe00/pykilosort/#2024-05-06#", "alf/probe00/pykilosort/#2023-01-01#"):
        os.makedirs(folder)
    probe = "alf/probe00/pykilosort"
    times = np.sort(np.concatenate(TRAINS))
    np.save(f"{probe}/spikes.times.npy", times)
    np.save(f"{probe}/#2023-01-01#/spikes.times.npy", times + 0.5)
    np.save(f"{probe}/#2024-05-06#/spikes.times.npy", times + 1)
    np.save(f"{probe}/spikes.clusters.npy", np.zeros(times.size, int))
    np.save(f"{probe}/clusters.depths.npy", np.array([120.0, 140.0]))
    np.save("alf/_ibl_trials.intervals.npy", np.stack([START, STOP], 1))
    np.save("alf/#2025-03-03#/_ibl_trials.intervals.npy", np.stack([START, STOP], 1) + 0.25)


def phy() -> None:
    """Another program changed cluster_group.tsv after Phy had saved cluster_info.tsv; yet another one saved seconds."""
    os.makedirs("phy", exist_ok=True)
    np.save("phy/spike_times.npy", np.arange(4) * 3000)
    np.save("phy/spike_clusters.npy", np.arange(4))
    for name, text in {"params.py": "sample_rate = 30000.", "cluster_group.tsv": "cluster_id\tgroup\n0\tgood\n1\tgood\n2\tnoise",
                       "cluster_info.tsv": "cluster_id\tch\tgroup\n0\t3\tnoise\n1\t3\tnoise\n2\t4\tgood\n3\t4\tmua"}.items():
        with open(f"phy/{name}", "w") as f:
            f.write(text + "\n")
    os.makedirs("phy-seconds", exist_ok=True)
    np.save("phy-seconds/spike_times.npy", [0.5, 1.25])
    np.save("phy-seconds/spike_clusters.npy", [0, 1])
    shutil.copy("phy/params.py", "phy-seconds")


def spikeinterface() -> None:
    """NpzSortingExtractor and NumpyFolderSorting, which 'sorting.save' uses; the first with two segments."""
    np.savez("segments.npz", unit_ids=["a", "b"], num_segment=[2], sampling_frequency=[1000.0], spike_indexes_seg0=[100, 200],
             spike_labels_seg0=["b", "a"], spike_indexes_seg1=[300], spike_labels_seg1=["b"])
    shutil.rmtree("sorting", ignore_errors=True)
    os.makedirs("sorting/properties")
    spikes = np.zeros(9, [("sample_index", "int64"), ("unit_index", "int64"), ("segment_index", "int64")])
    spikes["sample_index"] = np.concatenate(TRAINS) * 1000
    spikes["unit_index"] = np.repeat(range(4), [t.size for t in TRAINS])
    np.save("sorting/spikes.npy", spikes[np.argsort(spikes["sample_index"])])
    np.save("sorting/properties/brain_area.npy", np.array(["ALM", "M1", "V1", "CA1"]))
    with open("sorting/numpysorting_info.json", "w") as f:
        json.dump({"sampling_frequency": 1000.0, "unit_ids": [3, 1, 9, 7], "num_segments": 1}, f)


def calcium() -> None:
    """Deconvolved traces of three cells in ten frames, by suite2p and CaImAn."""
    traces = np.zeros((3, 10), np.float32)
    traces[0, [1, 4]] = [30, 10]
    traces[1, 7] = 5000
    os.makedirs("suite2p/plane0", exist_ok=True)
    np.save("suite2p/plane0/spks.npy", traces)
    np.save("suite2p/plane0/iscell.npy", np.array([[1, 0.9], [0, 0.2], [1, 0.7]]))
    with h5py.File("caiman.hdf5", "w") as f:
        f["estimates/S"] = traces.astype(float)
        f["estimates/C"] = traces.astype(float)
        f["estimates/idx_components"] = np.array([0, 2])
        f["params/data/fr"] = 10


def regions() -> None:
    """Traces of the regions 3, 1 and 2 of the second of two planes in an NWB file. suite2p has rejected its region 1."""
    with h5py.File("regions.nwb", "w") as f:
        for plane, cells_of_plane in (("first", [0, 1, 0, 0]), ("second", [0, 0, 1, 1])):
            f[f"processing/ophys/ImageSegmentation/{plane}/id"] = np.arange(4)
            f[f"processing/ophys/ImageSegmentation/{plane}/iscell"] = np.c_[cells_of_plane, np.full(4, 0.5)]
        series = f.create_group("processing/ophys/Deconvolved/second")
        series["data"] = np.eye(10, 3)
        series.create_dataset("rois", data=[3, 1, 2]).attrs["table"] = f["processing/ophys/ImageSegmentation/second"].ref
        series.create_dataset("starting_time", data=0.0).attrs["rate"] = 10.0


def links() -> None:
    """Spikes and trials that are links, also to another file; a table of records, categories of pandas, and packed rates of netCDF."""
    with h5py.File("linked-events.h5", "w") as f:
        f["cue"] = START + 1
    with h5py.File("links.nwb", "w") as f:
        typed = {"id": "ElementIdentifiers", "spike_times_index": "VectorIndex", "outcome": "EnumData"}

        def table(group: str, columns: Mapping[str, object]) -> None:
            for name, value in columns.items():
                f.create_dataset(f"{group}/{name}", data=value).attrs["neurodata_type"] = typed.get(name, "VectorData")

        electrodes = "general/extracellular_ephys/electrodes"
        table(electrodes, {"id": [850, 851, 852, 853], "location": ["unknown"] * 4})
        shanks = [f.create_group(f"general/extracellular_ephys/shank{i}") for i in range(2)]
        shanks[0].attrs["location"] = np.array(["ALM"], object)
        shanks[1]["location"] = "M1"
        f.create_dataset(f"{electrodes}/group", data=np.array([shanks[i].ref for i in (0, 0, 1, 1)], object), dtype=h5py.ref_dtype)
        table("units", {"id": [10, 11, 12, 13], "spike_times": np.concatenate(TRAINS), "spike_times_index": [3, 5, 5, 9],
                        "electrodes": [3, 2, 1, 0], "shank_index": [1, 1, 0, 0]})
        table("scratch/all", {"id": range(3), "start_time": START[:, None], "stop_time": STOP[:, None],
                              "outcome": np.array([2, 0, 1], np.uint8), "outcome_elements": ["hit", "miss", "early"]})
        f["scratch/all/cue_time"] = h5py.ExternalLink("linked-events.h5", "/cue")
        f["scratch/all/lost"] = h5py.ExternalLink("nowhere.h5", "/lost")
        f["intervals/trials"] = h5py.SoftLink("/scratch/all")
    with h5py.File("records.h5", "w") as f:
        f["raw/a"] = FLAT["spike_times"]
        f["raw/b"] = FLAT["spike_clusters"]
        f["spike_times"] = h5py.SoftLink("/raw/a")
        f["spike_clusters"] = f["raw/b"]
        f["latest"] = h5py.SoftLink("/")
        trials = np.zeros(3, [("start_time", "f8"), ("stop_time", "f8"), ("side", "S6")])
        trials["start_time"], trials["stop_time"], trials["side"] = START, STOP, ["left", "right", "Gr\u00f6\u00dfe".encode("latin-1")]
        f["trials"] = trials
        f["units/area/codes"] = np.array([0, 1, -1], np.int8)
        f["units/area/categories"] = ["ALM", "M1"]
    with h5py.File("packed.h5", "w") as f:
        f["rates"] = np.arange(12, dtype=np.int16).reshape(4, 3) * 100
        f["rates"].attrs.update({"scale_factor": 0.01, "add_offset": 1.0, "_FillValue": np.int16(1100)})


numpy_files()
matlab()
matlab73()
hdf5()
julia()
nwb_files()
alf()
phy()
spikeinterface()
calcium()
regions()
links()
