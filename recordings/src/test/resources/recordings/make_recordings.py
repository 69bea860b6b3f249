#!/usr/bin/env python3
"""Writes one small synthetic session in the layouts of the programs that write such files; forms/make_forms.py writes further ones.

Needs numpy, scipy and h5py (Debian: python3-scipy python3-h5py). Run it in this folder; the results are committed. The session has 8 units
in two areas and 24 trials of 1 s. 'go_cue' is 0.2 s after the start of a trial; after it, the rates depend on 'side'. expected.npy has the
mean rates (sides, 16 bins of 50 ms from the cue, units), counted with NumPy.
"""
import os
import shutil
from collections.abc import Iterable, Mapping, Sequence

import h5py
import numpy as np
import scipy.io

RATE = 30000.0
UNITS, TRIALS = 8, 24
rng = np.random.default_rng(7)

start = 2.0 + 1.25 * np.arange(TRIALS)
stop = start + 1.0
cue = start + 0.2
side = np.array(["left", "right"])[rng.permutation(TRIALS) % 2]
correct = rng.random(TRIALS) < 0.8
area = np.array(["ALM", "ALM", "ALM", "ALM", "ALM", "VISp", "VISp", "VISp"])
quality = np.array(["good", "good", "mua", "good", "good", "good", "noise", "good"])
depth = 200.0 + 80 * np.arange(UNITS)
ids = np.array([3, 4, 7, 8, 11, 12, 20, 21])  # clusters of a sorter are not consecutive

samples, clusters = [], []
grid = np.arange(0, stop[-1] + 1, 0.001)
for unit in range(UNITS):
    rate = np.full(grid.size, 4.0 + unit)
    for trial in range(TRIALS):
        t = grid - cue[trial]
        sign = 1 if side[trial] == "left" else -1
        during = (t >= 0) & (t < 0.8)
        rate[during] += 12 * np.maximum(0, sign * np.sin(2 * np.pi * t[during] / 0.8 + unit))
    fired = np.flatnonzero(rng.random(grid.size) < rate * 0.001)
    samples.append((fired * 30 + rng.integers(0, 30, fired.size)).astype(np.int64))
    clusters.append(np.full(fired.size, ids[unit]))
order = np.argsort(np.concatenate(samples), kind="stable")
spike_samples = np.concatenate(samples)[order]
spike_clusters = np.concatenate(clusters)[order]
spike_times = spike_samples / RATE
trains = [s / RATE for s in samples]

expected = np.zeros((2, 16, UNITS))
for task, name in enumerate(["left", "right"]):
    for trial in np.flatnonzero(side == name):
        for unit in range(UNITS):
            bins = np.floor((trains[unit] - cue[trial]) / 0.05).astype(int)
            np.add.at(expected[task, :, unit], bins[(bins >= 0) & (bins < 16)], 1)
    expected[task] /= (side == name).sum() * 0.05
np.save("expected.npy", expected)


def folder(name: str) -> str:
    shutil.rmtree(name, ignore_errors=True)
    os.makedirs(name)
    return name


def table(path: str, columns: Mapping[str, Iterable[object]], separator: str = ",") -> None:
    with open(path, "w") as f:
        f.write(separator.join(columns) + "\n")
        for row in zip(*columns.values()):
            f.write(separator.join(str(cell) for cell in row) + "\n")


def parameters(path: str, rate: str) -> None:
    with open(path, "w") as f:
        f.write(f"dat_path = '/data/session.ap.bin'\nn_channels_dat = 385\ndtype = 'int16'\noffset = 0\nsample_rate = {rate}\n"
                "hp_filtered = False\n")


def phy() -> None:
    """Kilosort 2 and 3 write columns with npy-matlab, which names the order of MATLAB. Phy then adds cluster_group and cluster_info."""
    d = folder("phy")

    def matlab_column(name: str, values: np.ndarray) -> None:
        header = f"{{'descr': '{values.dtype.str}', 'fortran_order': True, 'shape': ({values.size}, 1), }}"
        header += " " * (-(len(header) + 11) % 16) + "\n"
        with open(f"{d}/{name}.npy", "wb") as f:
            f.write(b"\x93NUMPY\x01\x00" + len(header).to_bytes(2, "little") + header.encode() + values.tobytes())

    matlab_column("spike_times", spike_samples.astype(np.uint64))
    matlab_column("spike_templates", spike_clusters.astype(np.uint32))
    np.save(f"{d}/spike_clusters.npy", spike_clusters.astype(np.int32))
    parameters(f"{d}/params.py", "30000.")
    label = np.where(quality == "good", "good", "mua")
    table(f"{d}/cluster_KSLabel.tsv", {"cluster_id": ids, "KSLabel": label}, "\t")
    chosen = quality != "mua"
    table(f"{d}/cluster_group.tsv", {"cluster_id": ids[chosen], "group": quality[chosen]}, "\t")
    spikes = np.array([s.size for s in samples])
    table(f"{d}/cluster_info.tsv", {
        "cluster_id": ids, "Amplitude": 20.5 + ids, "ContamPct": 1.5 * ids, "KSLabel": label, "amp": 10.25 + ids, "area": area,
        "ch": 3 * np.arange(UNITS), "depth": depth, "fr": (spikes / stop[-1]).round(3), "group": np.where(chosen, quality, ""),
        "n_spikes": spikes, "sh": np.zeros(UNITS, int)}, "\t")


def kilosort4() -> None:
    """Kilosort 4 writes plain vectors, and cluster_group.tsv as a copy of its own labels. The folder was not opened in Phy."""
    d = folder("kilosort4")
    np.save(f"{d}/spike_times.npy", spike_samples)
    np.save(f"{d}/spike_clusters.npy", spike_clusters.astype(np.int32))
    parameters(f"{d}/params.py", "30000")
    for name in ("KSLabel", "group"):
        table(f"{d}/cluster_{name}.tsv", {"cluster_id": ids, "KSLabel": np.where(quality == "good", "good", "mua")}, "\t")
    table(f"{d}/cluster_ContamPct.tsv", {"cluster_id": ids, "ContamPct": 1.5 * ids}, "\t")


def text() -> None:
    table("trials.csv", {"start_time": start, "stop_time": stop, "go_cue": cue, "side": side, "correct": correct.astype(int)})
    where = np.searchsorted(ids, spike_clusters)
    table("spikes.csv", {"spike_time": spike_times, "unit": spike_clusters, "area": area[where], "quality": quality[where],
                         "depth": depth[where]})
    table("rates.csv", {"time": (0.05 * np.arange(16)).round(2)} | {f"unit {ids[i]}": expected[0, :, i] for i in range(UNITS)})


def counts() -> np.ndarray:
    """Spikes of each trial in 50 ms from the cue, (trials, time, units), as for latent-variable models."""
    result = np.zeros((TRIALS, 16, UNITS), np.int16)
    for trial in range(TRIALS):
        for unit in range(UNITS):
            bins = np.floor((trains[unit] - cue[trial]) / 0.05).astype(int)
            np.add.at(result[trial, :, unit], bins[(bins >= 0) & (bins < 16)], 1)
    return result


def numpy_files() -> None:
    np.savez_compressed("session.npz", spike_times=spike_times, spike_clusters=spike_clusters, unit_area=area, unit_quality=quality,
                        unit_depth=depth, trial_start_time=start, trial_stop_time=stop, trial_go_cue=cue, trial_side=side)
    np.save("counts.npy", np.asfortranarray(counts()))


def of_clusters(values: np.ndarray, missing: float) -> np.ndarray:
    """A row for each cluster up to the highest number, also for those without spikes."""
    rows = np.full(ids[-1] + 1, missing, np.asarray(values).dtype)
    rows[ids] = values
    return rows


def alf() -> None:
    """The folder of one probe, with trials above it, as the International Brain Laboratory shares them. 'side' was added by hand."""
    d = folder("alf")
    p = folder("alf/probe00")
    np.save(f"{p}/spikes.times.npy", spike_times)
    np.save(f"{p}/spikes.clusters.npy", spike_clusters.astype(np.int32))
    np.save(f"{p}/clusters.channels.npy", of_clusters(np.arange(UNITS), 0))
    np.save(f"{p}/clusters.depths.npy", of_clusters(depth, np.nan))
    table(f"{p}/clusters.uuids.csv", {"uuids": [f"b5a1{i:04x}-0000-4000-8000-000000000000" for i in range(ids[-1] + 1)]})
    table(f"{p}/clusters.metrics.csv",
          {"cluster_id": ids, "firing_rate": [len(t) / stop[-1] for t in trains], "ks2_label": quality, "label": (quality == "good") / 1})
    np.save(f"{p}/channels.brainLocationAcronyms_ccf_2017.npy", area)
    np.save(f"{p}/channels.brainLocationIds_ccf_2017.npy", np.where(area == "ALM", 500, 385))
    np.save(f"{p}/channels.localCoordinates.npy", np.stack([np.full(UNITS, 43.0), depth], axis=1))
    choice = np.where(side == "left", 1.0, -1.0)
    for name, values in {"intervals": np.stack([start, stop], axis=1), "goCue_times": cue, "choice": choice,
                         "contrastLeft": np.where(side == "left", 0.25, np.nan), "contrastRight": np.where(side == "left", np.nan, 0.25),
                         "feedbackType": np.where(correct, 1.0, -1.0), "side": side}.items():
        np.save(f"{d}/_ibl_trials.{name}.npy", values)


def alf_2019() -> None:
    """The flat folder of Steinmetz et al. (2019): columns, channels counted from 1, areas in a table."""
    d = folder("alf-2019")
    annotation = of_clusters(np.array([["noise", "mua", "good"].index(q) for q in quality], np.uint8), 3)
    for name, values in {"spikes.times": spike_times, "spikes.clusters": spike_clusters.astype(np.uint32),
                         "clusters.peakChannel": of_clusters(np.arange(UNITS) + 1.0, 1), "clusters.depths": of_clusters(depth, 0),
                         "clusters._phy_annotation": annotation, "trials.goCue_times": cue}.items():
        np.save(f"{d}/{name}.npy", values[:, None])
    np.save(f"{d}/trials.intervals.npy", np.stack([start, stop], axis=1))
    table(f"{d}/trials.side.csv", {"side": side})
    table(f"{d}/channels.brainLocation.tsv", {"ccf_ap": 1000 + depth, "ccf_dv": depth, "ccf_lr": depth, "allen_ontology": area}, "\t")


def cells(values: Sequence[object]) -> np.ndarray:
    result = np.empty(len(values), object)
    result[:] = values
    return result


def matlab() -> None:
    """Structures with a cell of spike times for each unit; a structure array, uncompressed; and the first again as v7.3."""
    units = {"spike_times": cells([t[:, None] for t in trains]), "area": cells(list(area)), "quality": cells(list(quality)), "depth": depth}
    trials = {"start_time": start, "stop_time": stop, "go_cue": cue, "side": cells(list(side))}
    scipy.io.savemat("session-v7.mat", {"units": units, "trials": trials}, do_compression=True, oned_as="column")
    array = np.zeros((1, UNITS), [("spikeTimes", object), ("area", object), ("quality", object), ("depth", object)])
    for i in range(UNITS):
        array[0, i] = (trains[i][None, :], area[i], quality[i], depth[i])
    scipy.io.savemat("session-v6.mat", {"session": {"date": "2024-05-06", "units": array, "trials": trials}}, oned_as="column")
    for path in ("session-v7.mat", "session-v6.mat"):
        with open(path, "r+b") as raw:
            raw.write(b"MATLAB 5.0 MAT-file, Platform: GLNXA64, Created on: Mon May  6 12:00:00 2024".ljust(116))

    with h5py.File("session-v73.mat", "w", userblock_size=512) as f:
        refs = f.create_group("#refs#")
        empty = refs.create_dataset("a", data=np.zeros(2, np.uint64))
        empty.attrs["MATLAB_class"] = np.bytes_("canonical empty")
        empty.attrs["MATLAB_empty"] = np.uint8(1)

        def number(group: h5py.Group, name: str, value: object) -> h5py.Dataset:
            data = group.create_dataset(name, data=np.asarray(value, float).reshape(1, -1))
            data.attrs["MATLAB_class"] = np.bytes_("double")
            return data

        def cell(group: h5py.Group, name: str, values: Iterable[object]) -> None:
            links = []
            for value in values:
                if isinstance(value, str):
                    item = refs.create_dataset(f"r{len(refs)}", data=np.array([[ord(c)] for c in value], np.uint16))
                    item.attrs["MATLAB_class"] = np.bytes_("char")
                    item.attrs["MATLAB_int_decode"] = np.int32(2)
                else:
                    item = number(refs, f"r{len(refs)}", value)
                links.append(item.ref)
            data = group.create_dataset(name, data=np.array([links], dtype=object), dtype=h5py.ref_dtype)
            data.attrs["MATLAB_class"] = np.bytes_("cell")

        for name, fields in (("units", units), ("trials", trials)):
            group = f.create_group(name)
            group.attrs["MATLAB_class"] = np.bytes_("struct")
            letters = cells([np.array(list(field), "S1") for field in fields])
            group.attrs.create("MATLAB_fields", letters, dtype=h5py.vlen_dtype(np.dtype("S1")))
            for field, value in fields.items():
                if value.dtype == object:
                    cell(group, field, [v if isinstance(v, str) else np.ravel(v) for v in value])
                else:
                    number(group, field, value)
    with open("session-v73.mat", "r+b") as f:
        f.write(b"MATLAB 7.3 MAT-file, Platform: GLNXA64, Created on: Mon May  6 12:00:00 2024 HDF5 schema 1.00 .".ljust(124)
                + b"\x00\x02IM")


def attributes(file: h5py.File, **tables: Mapping[str, np.ndarray]) -> None:
    for name, columns in tables.items():
        for column, value in columns.items():
            file[f"{name}/{column}"] = value.astype(h5py.string_dtype()) if value.dtype.kind == "U" else value


def hdf5() -> None:
    with h5py.File("session.h5", "w") as f:
        f.create_dataset("spike_times", data=spike_times, compression="gzip", shuffle=True)
        f.create_dataset("spike_clusters", data=spike_clusters, compression="gzip", shuffle=True)
        attributes(f, units={"area": area, "quality": quality, "depth": depth},
                   trials={"start_time": start, "stop_time": stop, "go_cue": cue, "side": side})


def julia() -> None:
    """As JLD2 stores them: a vector of vectors, and rates (time, units, sides), which are (sides, units, time) in HDF5.

    The inner vectors have no name in JLD2. HDF5 itself would delete them, so they have one here.
    """
    for path in ("session.jld2", "rates.jld2"):
        with h5py.File(path, "w", userblock_size=512, libver="latest") as f:
            if path == "rates.jld2":
                f["rates"] = expected.transpose(0, 2, 1)
            else:
                links = [f.create_dataset(f"_refs/{i:08}", data=t).ref for i, t in enumerate(trains, 1)]
                f.create_dataset("spike_times", data=np.array(links, dtype=object), dtype=h5py.ref_dtype)
                attributes(f, units={"id": ids, "area": area, "quality": quality},
                           trials={"start_time": start, "stop_time": stop, "go_cue": cue, "side": side})
        with open(path, "r+b") as f:
            f.write(b"HDF5-based Julia Data Format, version 0.1.1\x00 (Julia 1.10.4 64-bit linux on x86_64)\x00")


def nwb() -> None:
    """A file of PyNWB, with the types, references and attributes that it writes."""
    text_type = h5py.string_dtype()
    number = iter(range(1, 100))

    def typed(node: h5py.HLObject, kind: str, namespace: str = "hdmf-common", **more: object) -> h5py.HLObject:
        identity = f"00000000-0000-4000-8000-{next(number):012d}"
        node.attrs.update(namespace=namespace, neurodata_type=kind, object_id=identity, **more)
        return node

    with h5py.File("session.nwb", "w") as f:
        typed(f, "NWBFile", "core", nwb_version="2.7.0")
        for name, value in {"identifier": "synthetic", "session_description": "synthetic",
                            "session_start_time": "2024-05-06T12:00:00+02:00",
                            "timestamps_reference_time": "2024-05-06T12:00:00+02:00"}.items():
            f.create_dataset(name, data=value, dtype=text_type)
        f.create_dataset("file_create_date", data=["2024-05-06T13:00:00+02:00"], maxshape=(None,), dtype=text_type)
        for name in ("acquisition", "analysis", "processing", "scratch", "stimulus/presentation", "stimulus/templates"):
            f.create_group(name)
        for name in ("core/2.7.0", "hdmf-common/1.8.0"):
            f[f"specifications/{name}/namespace"] = "{}"
        f.attrs[".specloc"] = f["specifications"].ref

        def dynamic(path: str, columns: Mapping[str, np.ndarray], kind: str = "DynamicTable", namespace: str = "hdmf-common") -> h5py.Group:
            group = f.create_group(path)
            names = np.array([name for name in columns if name != "id" and not name.endswith("_index")], object)
            typed(group, kind, namespace, description=path, colnames=names)
            for name, value in columns.items():
                value = np.asarray(value)
                if value.dtype.kind == "U":
                    value = value.astype(text_type)
                data = group.create_dataset(name, data=value, maxshape=(None,) * value.ndim)
                kind = "ElementIdentifiers" if name == "id" else "VectorIndex" if name.endswith("_index") else "VectorData"
                typed(data, kind, **({} if name == "id" else {"description": name}))
            for name in columns:
                if name.endswith("_index"):
                    group[name].attrs["target"] = group[name[:-len("_index")]].ref
            return group

        def references(group: h5py.Group, name: str, targets: Iterable[h5py.HLObject]) -> None:
            data = group.create_dataset(name, data=np.array([target.ref for target in targets], dtype=object), dtype=h5py.ref_dtype)
            typed(data, "VectorData", description=name)
            group.attrs["colnames"] = np.append(group.attrs["colnames"], name).astype(object)

        device = typed(f.create_group("general/devices/probe"), "Device", "core", description="Neuropixels 1.0")
        shank = typed(f.create_group("general/extracellular_ephys/shank0"), "ElectrodeGroup", "core",
                      description="shank", location="cortex")
        shank["device"] = h5py.SoftLink(device.name)
        electrodes = dynamic("general/extracellular_ephys/electrodes",
                             {"location": area, "group_name": np.array(["shank0"] * UNITS), "x": np.zeros(UNITS), "y": depth,
                              "id": np.arange(UNITS)})
        references(electrodes, "group", [shank] * UNITS)
        ends = np.cumsum([t.size for t in trains])
        units = dynamic("units", {
            "quality": quality, "depth": depth, "is_visual": area == "VISp", "spike_times": np.concatenate(trains),
            "spike_times_index": ends.astype(np.uint16), "obs_intervals": np.tile([[0, stop[-1] + 1]], (UNITS, 1)),
            "obs_intervals_index": np.arange(1, UNITS + 1, dtype=np.uint8), "electrodes": np.arange(UNITS),
            "electrodes_index": np.arange(1, UNITS + 1, dtype=np.uint8), "waveform_mean": np.zeros((UNITS, 5)), "id": ids}, "Units", "core")
        units["electrodes"].attrs.update({"neurodata_type": "DynamicTableRegion", "table": electrodes.ref})
        references(units, "electrode_group", [shank] * UNITS)
        dynamic("intervals/trials", {"start_time": start, "stop_time": stop, "go_cue": cue, "side": side, "correct": correct,
                                     "tags": np.array(["a", "b"] * TRIALS), "tags_index": np.arange(2, 2 * TRIALS + 1, 2, dtype=np.uint8),
                                     "id": np.arange(TRIALS)}, "TimeIntervals", "core")


text()
phy()
kilosort4()
numpy_files()
alf()
alf_2019()
matlab()
hdf5()
julia()
nwb()
