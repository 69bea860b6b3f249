"""Lets PyNWB, pandas and xarray write one recording into the working directory, or lets PyNWB check a file. OtherToolsIT runs this."""

import sys
from datetime import datetime, timezone
from pathlib import Path

import h5py
import numpy as np
import pandas as pd
import pynwb
import xarray as xr

UNITS = [2, 5, 8, 11]
TRIALS = 24
# The last unit is observed from this trial on, and the first trials are invalid for all units.
FIRST_OBSERVED = 12
INVALID = 2


def write() -> None:
    """Writes the files, and the true rates in two bins of 0.5 s after the cue as ``expected.txt``."""
    random = np.random.default_rng(1)
    start = 5.0 + 3 * np.arange(TRIALS)
    trials = pd.DataFrame({"start_time": start, "stop_time": start + 2, "cue": start + 0.5, "side": ["=left", "right"] * (TRIALS // 2)})
    spikes = [np.sort(random.uniform(0, 80, 1600)) for _ in UNITS]
    spikes[-1] = spikes[-1][spikes[-1] > start[FIRST_OBSERVED]]
    counts = np.array([[np.histogram(own, cue + np.arange(101) / 100)[0] for own in spikes] for cue in trials.cue], dtype=float)
    counts[:INVALID] = np.nan
    counts[:FIRST_OBSERVED, -1] = np.nan
    halves = 2 * counts.reshape(TRIALS, len(UNITS), 2, 50).sum(axis=3)
    np.savetxt("expected.txt", np.array([np.nanmean(halves[side::2], axis=0).T for side in (0, 1)]).ravel())

    write_nwb(trials, spikes)
    write_latest(trials[INVALID:], spikes)
    valid = trials[INVALID:].assign(side=lambda table: table.side.astype("category"))
    valid.to_parquet("trials.parquet")
    valid.to_feather("trials.feather")
    valid.to_hdf("trials.h5", key="trials", format="table")
    valid.assign(side=valid.side.map({"=left": "left", "right": "right"})).to_excel("trials.xlsx", index=False)
    valid.assign(**{name: pd.to_timedelta(valid[name], "s") for name in ("start_time", "stop_time", "cue")}).to_csv("timedelta.csv")
    write_typed_cells(valid)
    pd.DataFrame({unit: pd.Series(own) for unit, own in zip(UNITS, spikes)}).to_excel("columns.xlsx", index=False)
    lists = pd.DataFrame({"unit": UNITS, "spike_times": spikes})
    lists.to_parquet("lists.parquet")
    lists.explode("spike_times").to_csv("rows.csv.gz")
    with pd.ExcelWriter("second-sheet.xlsx") as book:
        pd.DataFrame({"animal": ["m1"], "weight": [24]}).to_excel(book, sheet_name="Notes", index=False)
        lists.explode("spike_times").to_excel(book, sheet_name="Spikes", index=False)
    coordinates = {"neuron": UNITS, "time": np.arange(100) / 100, "side": ("trial", trials.side.tolist())}
    xr.DataArray(counts, dims=("trial", "neuron", "time"), coords=coordinates, name="counts").to_netcdf("counts.nc", engine="h5netcdf")


def write_typed_cells(trials: pd.DataFrame) -> None:
    """Times as durations and as unsigned numbers beyond the signed ones, and trials in the second sheet of a workbook."""
    times = ["start_time", "stop_time", "cue"]
    trials = trials.assign(side=trials.side.map({"=left": 7, "right": 4_000_000_000}).astype("uint32"))
    durations = trials.assign(**{name: pd.to_timedelta(trials[name], "s") for name in times})
    durations.to_parquet("durations.parquet", compression="zstd")
    with pd.ExcelWriter("durations.xlsx") as book:
        pd.DataFrame({"animal": ["m1"], "weight": [24]}).to_excel(book, sheet_name="Notes", index=False)
        trials.assign(**{name: trials[name] / 86400 for name in times}).to_excel(book, sheet_name="Trials", index=False)
        for row in book.sheets["Trials"].iter_rows(min_row=2, max_col=len(times)):
            for cell in row:
                cell.number_format = "mm:ss.000"


def write_latest(trials: pd.DataFrame, spikes: "list[np.ndarray]") -> None:
    """An NWB file in the latest format of HDF5 2, with compression. As in files of NeuroConv, each unit lists all electrodes."""
    file = pynwb.NWBFile("a test", "test", datetime(2026, 1, 1, tzinfo=timezone.utc))
    probe = file.create_electrode_group("probe", "probe", "brain", file.create_device("device"))
    for area in ("TH", "TH", "CTX", "CTX"):
        file.add_electrode(group=probe, location=area)
    for peak, (unit, own) in enumerate(zip(UNITS, spikes)):
        file.add_unit(id=unit, spike_times=own, electrodes=[0, 1, 2, 3], waveform_mean=np.outer([0, -1, 0.3], np.eye(4)[3 - peak]))
    file.units.spike_times.set_data_io(pynwb.H5DataIO, {"compression": "gzip"})
    for name in ("cue", "side", "correct"):
        file.add_trial_column(name, name)
    for trial in trials.to_dict("records"):
        file.add_trial(**trial, correct=True)
    assert h5py.version.hdf5_version_tuple >= (2,)
    with pynwb.NWBHDF5IO(file=h5py.File("latest.nwb", "w", libver="latest"), mode="w") as target:
        target.write(file)


def write_nwb(trials: pd.DataFrame, spikes: "list[np.ndarray]") -> None:
    file = pynwb.NWBFile("a test", "test", datetime(2026, 1, 1, tzinfo=timezone.utc))
    for name in ("cue", "side"):
        file.add_trial_column(name, name)
    for trial in trials.to_dict("records"):
        file.add_trial(**trial)
    file.add_invalid_time_interval(0.0, float(trials.start_time[INVALID]))
    file.add_unit_column("area", "area")
    for unit, own in zip(UNITS, spikes):
        observed_from = trials.start_time[FIRST_OBSERVED] if unit == UNITS[-1] else 0.0
        file.add_unit(id=unit, spike_times=own, obs_intervals=[[observed_from, 80.0]], area="Área" if unit < 6 else "=2+2")
    with pynwb.NWBHDF5IO("session.nwb", "w") as target:
        target.write(file)


def check(path: Path) -> None:
    """Prints what PyNWB finds in a file, and the errors of its validation."""
    with pynwb.NWBHDF5IO(str(path)) as source:
        file = source.read()
        units = file.units.to_dataframe()
        print(units.recorded_id.tolist(), units.area.tolist(), sorted(set(file.trials.to_dataframe().condition)))
        print(sum(len(own) for own in units.spike_times) == len(file.units.spike_times.data) > 0)
    print(pynwb.validate(path=str(path)))


if __name__ == "__main__":
    if len(sys.argv) > 1:
        check(Path(sys.argv[1]))
    else:
        write()
