"""xarray, pynapple and PyNWB if they are installed, and otherwise stand-ins for the parts of them that the client and its tests use."""

import importlib
import importlib.util
from types import SimpleNamespace
from typing import Any, Dict, Mapping, Optional, Sequence

import numpy as np
import pandas as pd


def _library(name: str, *classes: type) -> Any:
    for each in classes:
        each.__module__ = name
    if importlib.util.find_spec(name):
        return importlib.import_module(name)
    return SimpleNamespace(**{each.__name__: each for each in classes})


class DataArray:
    def __init__(
        self, data: Any, coords: Optional[Mapping[str, Any]] = None, dims: Sequence[str] = (), name: Optional[str] = None, attrs: Any = None
    ) -> None:
        self.data, self.name, self.attrs = np.asarray(data), name, attrs or {}
        self.dims = tuple(dims) or tuple(f"dim_{axis}" for axis in range(self.data.ndim))
        given = {key: each if isinstance(each, tuple) else (key, each) for key, each in (coords or {}).items()}
        given = {key: (each[0] if isinstance(each[0], tuple) else each[:1], *each[1:]) for key, each in given.items()}
        self.coords: Dict[str, Any] = {
            key: DataArray(each[1], dims=each[0], attrs=each[2] if len(each) > 2 else None) for key, each in given.items()}


class Dataset:
    def __init__(self, data_vars: Mapping[str, DataArray]) -> None:
        first = next(iter(data_vars.values()))
        self.data_vars, self.coords, self.sizes = data_vars, first.coords, dict(zip(first.dims, first.data.shape))


class _WithMetadata:
    def _describe(self, metadata: Optional[Mapping[str, Any]]) -> None:
        self.get_info, self.metadata_columns = dict(metadata or {}).__getitem__, list(metadata or ())


class IntervalSet(_WithMetadata):
    def __init__(self, start: Any, end: Any, metadata: Optional[Mapping[str, Any]] = None) -> None:
        self.start, self.end = np.atleast_1d(start), np.atleast_1d(end)
        self._describe(metadata)


class Ts:
    def __init__(self, t: Any, time_support: Optional[IntervalSet] = None) -> None:
        self.t, self.time_support = np.asarray(t), time_support or IntervalSet(t[0], t[-1])


class Tsd(Ts):
    def __init__(self, t: Any, d: Any, time_support: Optional[IntervalSet] = None) -> None:
        super().__init__(t, time_support)
        self.d = np.asarray(d)


class TsdFrame(Tsd, _WithMetadata):
    def __init__(self, t: Any, d: Any, time_support: Optional[IntervalSet] = None, columns: Any = None, metadata: Any = None) -> None:
        super().__init__(t, d, time_support)
        self.columns = pd.Index(range(self.d.shape[1]) if columns is None else columns)
        self._describe(metadata)


class TsGroup(Dict[int, Ts], _WithMetadata):
    def __init__(self, data: Mapping[int, Ts], time_support: IntervalSet, metadata: Optional[Mapping[str, Any]] = None) -> None:
        super().__init__(data)
        self.time_support = time_support
        self._describe(metadata)


class NWBFile(SimpleNamespace):
    """It has only the attributes that it is given."""


class TimeSeries(SimpleNamespace):
    conversion, offset, starting_time, timestamps, continuity, unit = 1, 0, 0, None, None, "n/a"

    def get_ancestor(self, kind: str) -> Any:
        """It belongs to no file."""
        return vars(self).get(kind)


class BehavioralEvents:
    def __init__(self, time_series: TimeSeries) -> None:
        time_series.BehavioralEvents = self


class AnnotationSeries(TimeSeries):
    """Its values are texts."""


class IntervalSeries(TimeSeries):
    """Its values are 1 and -1."""


class TimeIntervals(TimeSeries):
    def add_row(self, **row: float) -> None:
        vars(self).setdefault("rows", []).append(row)

    def to_dataframe(self, index: bool) -> pd.DataFrame:
        return pd.DataFrame(self.rows).rename_axis("id")


xarray = _library("xarray", DataArray, Dataset)
pynapple = _library("pynapple", IntervalSet, Ts, Tsd, TsdFrame, TsGroup)
pynwb = _library("pynwb", NWBFile, TimeSeries, IntervalSeries, TimeIntervals, BehavioralEvents, AnnotationSeries)
if isinstance(pynwb, SimpleNamespace):
    pynwb.misc = pynwb.epoch = pynwb.behavior = pynwb
