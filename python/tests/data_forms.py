"""For each argument that takes data: a plain form, other forms that mean the same, and forms that must be refused.

Each function draws its values, the order of their labels and axes, and their masks from the generator that it gets.
"""

import importlib
import importlib.util
import io
import itertools
from typing import Any, Callable, Dict, Iterator, List, NamedTuple, Sequence

import brian2
import h5py
import numpy as np
import pandas as pd
import scipy.sparse
from libraries import pynapple, pynwb, xarray
from numpy.random import Generator

import entrain_client as entrain

# The ids of the neurons of the network, which are also those of the units of the recording.
IDS = np.array([55, 8, 21, 13, 34, 89])
N, ROWS, TRIALS, STEP_S = len(IDS), 5, 4, 0.02
STARTS = 2.0 * np.arange(TRIALS)
SECONDS: List[Any] = [brian2.second, *([importlib.import_module("quantities").s] if importlib.util.find_spec("quantities") else [])]


class Group(NamedTuple):
    """``others``: further arguments of all calls. ``plain_others``: those that only the plain form needs."""

    plain: Any
    same: Sequence[Any]
    refused: Sequence[Any] = ()
    others: Dict[str, Any] = {}
    plain_others: Dict[str, Any] = {}


Groups = Iterator[Group]


class Unknown(np.ndarray):
    """An array of another library, which may state anything."""


class Convertible:
    def __array__(self, *_: Any, **__: Any) -> np.ndarray:
        return np.ones((N, N))


def shuffled(random: Generator, size: int) -> np.ndarray:
    """An order that is not the ascending one."""
    order = random.permutation(size)
    return order[::-1] if (np.diff(order) > 0).all() else order


def mixed(random: Generator, table: Any) -> Any:
    """A Series or a DataFrame with its rows and columns in another order."""
    return table.iloc[tuple(shuffled(random, size) for size in table.shape)]


def labelled(random: Generator, values: np.ndarray, attrs: Any = None, **axes: Any) -> Any:
    """An array of xarray with its axes in any order, and likewise the labels of those that have some."""
    coords = {}
    for axis, (name, labels) in enumerate(axes.items()):
        if labels is not None:
            order = shuffled(random, len(labels))
            values, coords[name] = values.take(order, axis), np.asarray(labels)[order]
    swapped = shuffled(random, values.ndim)
    return xarray.DataArray(values.transpose(swapped), coords, [list(axes)[axis] for axis in swapped], attrs=attrs)


def with_coordinates(array: Any, **more: Any) -> Any:
    coords = {key: (each.dims, each.data) for key, each in array.coords.items()}
    return xarray.DataArray(array.data, {**coords, **more}, array.dims, attrs=array.attrs)


def without_index(array: Any) -> Any:
    """The same array of xarray, with the labels of axes such as ``post_id`` and ``time`` in coordinates that are no index."""
    dims = {each: "frame" if each == "time" else each.removesuffix("_id") for each in array.dims}
    coords = {key: (dims[each.dims[0]], each.data, each.attrs) for key, each in array.coords.items()}
    if "time" in coords:
        coords["frame"] = ("frame", np.argsort(np.argsort(coords["time"][1])), {})
    return xarray.DataArray(array.data, coords, list(dims.values()), attrs=array.attrs)


def overstated(array: Any) -> List[Any]:
    """The same array of xarray with one more coordinate: along each of its axes, along all of them, and along none."""
    along = [((dim,), np.ones(size)) for dim, size in zip(array.dims, array.data.shape)]
    return [with_coordinates(array, delay=each) for each in (*along, (array.dims, np.ones(array.data.shape)), ((), 5.0))]


def dataset(values: np.ndarray, **attributes: Any) -> h5py.Dataset:
    stored = h5py.File(io.BytesIO(), "w").create_dataset("values", data=values)
    stored.attrs.update(attributes)
    return stored


def packed(values: np.ndarray) -> List[Any]:
    """The same values, as attributes describe them. Those that are masked get a fill value."""
    stored = np.ma.filled(4 * np.ma.array(values, float), -9999)
    described: List[Dict[str, Any]] = [
        {"scale_factor": [0.25], "add_offset": 0, "_FillValue": -9999}, {"conversion": 0.25, "missing_value": -9999}]
    return [*(dataset(stored, **each) for each in described), xarray.DataArray(stored, attrs=described[0])]


def unlabelled(values: np.ndarray) -> List[Any]:
    """The types that state nothing more than an array."""
    forms = [values.tolist(), list(values), np.asfortranarray(values), np.ma.array(values), xarray.DataArray(values), dataset(values)]
    return forms + [each(values) for each in {1: [pd.Series, pd.Index, pd.array], 2: [pd.DataFrame]}.get(values.ndim, [])]


def masked(random: Generator, values: np.ndarray) -> "tuple[np.ndarray, np.ndarray]":
    """The values with NaN in some places, and with a mask over them."""
    mask = random.permutation(values.size).reshape(values.shape) % 3 == 0
    return np.where(mask, np.nan, values), np.ma.array(values, mask=mask)


def durations(seconds: Any) -> List[Any]:
    return [np.round(1e6 * np.asarray(seconds)).astype("timedelta64[us]")[()], *(np.asarray(seconds) * unit for unit in SECONDS)]


def time(random: Generator) -> Groups:
    value = int(random.integers(1, 90)) / 1000
    yield Group(value, [np.float64(value), pd.Timedelta(seconds=value), *durations(value)], [value * brian2.volt, np.ma.masked])


def period(random: Generator) -> Groups:
    limits = np.sort(random.choice(900, 2, replace=False)) / 1000
    forms = [limits, pd.Series(limits), *durations(limits), *map(tuple, durations(limits)), pynapple.IntervalSet(*limits)]
    yield Group(tuple(limits), forms, [np.ma.array(limits, mask=[0, 1]), limits * brian2.volt])


def windows(random: Generator) -> Groups:
    yield from period(random)
    limits = np.sort(random.choice(900, 6, replace=False)).reshape(3, 2) / 1000
    forms = [limits, list(limits), pynapple.IntervalSet(limits[:, 0], limits[:, 1]), [f"{start}s:{end}s" for start, end in limits]]
    yield Group([tuple(each) for each in limits], forms, [limits.T, limits * brian2.volt])


def neurons(random: Generator) -> Groups:
    chosen = np.sort(random.choice(N, 3, replace=False))
    mask, ids = np.isin(np.arange(N), chosen), IDS[chosen]
    by_ids = pd.Series(mask, pd.Index(IDS, name="unit_id"))
    group = pynapple.TsGroup({int(ids[0]): pynapple.Ts(STARTS)}, time_support=pynapple.IntervalSet(0, 9))
    yield Group(entrain.by_index(chosen[:1]), [group, pd.Series({"unit_id": ids[0], "area": "A"}), {"id": ids[0]}])
    yield Group(
        entrain.by_index(chosen),
        [
            *unlabelled(chosen), mask, mask.tolist(), xarray.DataArray(mask), mixed(random, by_ids),
            mixed(random, by_ids.rename_axis(None)), labelled(random, mask, unit_id=IDS), entrain.by_id(ids),
            pd.Series(ids, name="unit_id"), pd.DataFrame({"id": ids}), pd.DataFrame({"id": ids}).to_records(index=False),
            pd.DataFrame({"area": "A"}, pd.Index(ids, name="unit_id"))],
        [masked(random, mask)[1], masked(random, chosen)[1], by_ids.astype("boolean").shift(), chosen * brian2.second])


def _numbers_to_mark(random: Generator) -> Groups:
    values = random.permutation(N)
    yield Group(values, unlabelled(values), [masked(random, values)[1], values * brian2.second])


def _for_each_neuron(random: Generator, values: np.ndarray) -> Group:
    named = [pd.Series(values, index) for index in (pd.Index(IDS, name="unit_id"), IDS, range(N), pd.Index(range(1, N + 1), name="neuron"))]
    return Group(
        values, [*unlabelled(values), *(mixed(random, each) for each in named), labelled(random, values, unit_id=IDS)],
        [pd.Series(values, IDS + 1), pd.Series(values, IDS[[0] * N]), values * brian2.amp])


def vector(random: Generator) -> Groups:
    values = random.permutation(N)
    yield _for_each_neuron(random, values)
    plain, with_mask = masked(random, values)
    yield Group(plain, [with_mask, pd.Series(plain).astype("Int64")])


def _over_time(random: Generator, labels: Any) -> Groups:
    values, times_s = random.random((2, ROWS, N)), STEP_S * np.arange(ROWS)
    yield Group(values, [*unlabelled(values), labelled(random, values, condition=[1, 2], time=None, neuron=labels)], [
        labelled(random, values, trial=None, time=None, neuron=None), values * brian2.amp])
    table = pd.DataFrame(values[0], columns=labels)
    yield Group(
        values[0],
        [*unlabelled(values[0]), scipy.sparse.csr_matrix(values[0]), mixed(random, table), mixed(random, table.rename_axis("bin").T)],
        [table.iloc[[0, 1, 3]], table.assign(time=times_s), table.set_index(100 * times_s[::-1] ** 2)])
    plain, with_mask = masked(random, values[0])
    yield Group(plain, [with_mask, *packed(with_mask), list(with_mask), pd.DataFrame(plain).astype("Float64")])


def _with_times(random: Generator, values: np.ndarray, labels: Any) -> List[Any]:
    times_s = STEP_S * np.arange(ROWS)
    indexes = [times_s, pd.Index(1000 * times_s, name="time_ms"), pd.to_timedelta(times_s, "s")]
    return [
        *(mixed(random, pd.DataFrame(values, index, labels)) for index in indexes), labelled(random, values, time=times_s, neuron=labels),
        pynapple.TsdFrame(times_s, values, columns=labels)]


def activity(random: Generator, labels: Any = np.arange(N)) -> Groups:
    """The parameters have rows of ``STEP_S``, and a stimulus that lasts for ``ROWS`` of them."""
    yield from _over_time(random, labels)
    values = random.random((ROWS, N))
    yield Group(values, _with_times(random, values, labels), [pd.DataFrame(values, 0.5 * np.arange(ROWS))], {"bin": STEP_S})


def rates(random: Generator) -> Groups:
    yield from activity(random)
    values = random.random((ROWS, N))
    yield Group(values, _with_times(random, values, np.arange(N)), plain_others={"bin": STEP_S})
    yield Group(values, [values * brian2.Hz, xarray.DataArray(values, attrs={"units": "Hz"}), *(values / unit for unit in SECONDS)])


def stimulus(random: Generator) -> Groups:
    yield from activity(random)
    yield _for_each_neuron(random, random.random(N))


def drive(random: Generator) -> Groups:
    values, chosen = random.random((ROWS, N)), entrain.by_index(np.arange(N))
    table = pd.DataFrame(values, columns=pd.Index(IDS, name="unit_id"))
    forms = [
        mixed(random, table), mixed(random, table.T), table.rename_axis(columns=None), labelled(random, values, time=None, unit_id=IDS)]
    yield Group((chosen, values), [*forms, *((chosen, each) for each in unlabelled(values))], [("10%", table), ("10%", 2 * brian2.amp)])
    yield Group((chosen, values), _with_times(random, values, IDS), plain_others={"during_s": (0, ROWS * STEP_S)})
    yield Group((chosen, values), [], _with_times(random, values, IDS), {"during_s": (0.1, 0.2)})
    yield Group((chosen[:3], values[0, :3]), [mixed(random, table.iloc[0, :3])])
    yield Group(("10%", values[:, :1]), [("10%", mixed(random, pd.Series(values[:, 0]).rename_axis("bin")))])
    plain, with_mask = masked(random, values)
    yield Group(plain, [with_mask])


def drive_pattern(random: Generator) -> Groups:
    values, others = random.random((ROWS, N)), {"drive": ("10%", 0.2)}
    forms = [*unlabelled(values), labelled(random, values, time=np.arange(ROWS), neuron=None)]
    yield Group(values, forms, [pd.DataFrame(values, columns=IDS), values * brian2.amp], others)
    plain, with_mask = masked(random, values)
    yield Group(plain, [with_mask], others=others)


def _amounts(random: Generator, target: str) -> Group:
    values = random.random(3).round(3)
    return Group((target, values), [(target, each) for each in unlabelled(values)], [
        (target, masked(random, values)[1]), (target, values * brian2.amp)])


def _amount(random: Generator, target: str) -> Group:
    value = round(random.random(), 3)
    return Group((target, value), [[target, np.float64(value)]], [(target, np.ma.masked), (target, np.ones(2).view(Unknown))])


def mix(random: Generator) -> Groups:
    share = int(random.integers(1, 8)) / 8
    yield Group({"left": share, "right": 1 - share}, [pd.Series({"left": share, "right": 1 - share})], [{"left": share * brian2.amp}])


def wiring(random: Generator) -> Groups:
    weights = random.normal(size=(N, N)) * (random.random((N, N)) < 0.4) + np.eye(N)[::-1]
    post, pre = np.nonzero(weights)
    numbers = np.arange(1, N + 1)
    synapses = pd.DataFrame({"pre": pre + 1, "post": post + 1, "weight": weights[post, pre]})
    by_ids = pd.DataFrame({"pre_id": IDS[pre], "post_id": IDS[post], "weight_ms": weights[post, pre]})
    matrices = [pd.DataFrame(weights, labels, labels) for labels in (range(N), numbers, IDS)]
    named = [
        synapses.pivot(index="pre", columns="post", values="weight"), matrices[1].rename_axis(index="to", columns="from"),
        matrices[0].T.rename_axis("presynaptic"), by_ids.pivot(index="pre_id", columns="post_id", values="weight_ms")]
    sparse = scipy.sparse.csr_matrix(weights)
    yield Group(
        weights,
        [
            *unlabelled(weights), *(mixed(random, each) for each in matrices + named), mixed(random, by_ids), sparse,
            by_ids.to_records(index=False), sparse.tocsc(), sparse.todok(), sparse.tolil(), sparse.todia(), sparse.tobsr((2, 2)),
            scipy.sparse.coo_array(sparse), entrain.Synapses(sparse.indptr, sparse.indices, sparse.data, N),
            labelled(random, weights, post=None, pre=None), labelled(random, weights, post_id=IDS, pre_id=IDS)],
        [
            weights * brian2.second, labelled(random, weights, here=None, there=None), matrices[0].rename_axis(index="pre", columns="from"),
            pd.DataFrame(weights, IDS + 1, IDS + 1), synapses.assign(weight=pd.Timedelta(1, "ms"))])
    plain, with_mask = masked(random, weights)
    yield Group(np.nan_to_num(plain), [with_mask, *packed(with_mask)])
    crossed = xarray.DataArray(weights, {"unit_id": ("post", IDS[::-1])}, ("pre", "post"))
    stored = [dataset(weights.T, axes=each) for each in ("pre,post", np.bytes_("pre, post"), ["pre", "post"])]
    contradicted = dataset(weights, axes="pre,post")
    contradicted.dims[0].label = "post"
    yield Group(weights, [*stored, dataset(weights, offset=2)], [
        crossed, contradicted, *(dataset(weights, **{key: "pre"}) for key in ("axes", "MATLAB_class", "flag_meanings"))])
    yield Group(weights != 0, [sparse.astype(bool), mixed(random, matrices[1] != 0)])
    yield Group(by_ids.assign(delay_ms=1.5), [by_ids.assign(delay=pd.Timedelta(1500, "us"))])
    synapses["delay"] = 1.5
    yield Group(synapses.to_dict("list"), [*tables(random, synapses), synapses.set_index(["pre", "post"])])


def tables(random: Generator, table: pd.DataFrame) -> List[Any]:
    """The types that state nothing more than a mapping of lists. The Series of a mapping are aligned by their index."""
    series = {name: mixed(random, column) if index else column for index, (name, column) in enumerate(table.items())}
    variables = {name: xarray.DataArray(column.to_numpy(), dims=["row"]) for name, column in table.items()}
    return [table, table.to_records(index=False), series, xarray.Dataset(variables)]


def _with_gaps(random: Generator, table: pd.DataFrame, name: str) -> Group:
    plain, with_mask = masked(random, table[name].to_numpy())
    columns = table.to_dict("list")
    return Group({**columns, name: plain}, [{**columns, name: with_mask}, table.assign(**{name: pd.array(plain, "Float64")})])


def trials(random: Generator) -> Groups:
    table = pd.DataFrame({"start_time": STARTS, "stop_time": STARTS + 1, "level": random.random(TRIALS)})
    columns = table.to_dict("list")
    yield Group(
        columns,
        [
            *tables(random, table), table.set_index("start_time"), *({**columns, "start_time": each} for each in durations(STARTS)),
            pynapple.IntervalSet(STARTS, STARTS + 1, metadata={"level": table.level.to_numpy()})],
        [{**columns, "start_time": table.start_time, "level": table.level[::-1]}, STARTS])
    yield Group({"id": range(TRIALS), "start_time": STARTS, "stop_time": STARTS + 1}, [_intervals(STARTS, STARTS + 1)])
    yield Group({"start_time_ms": 1000 * STARTS}, [{"start_time_ms": each} for each in durations(STARTS)])
    yield Group({"start_time": STARTS}, [], [{"start_time": each} for each in durations(STARTS)], {"time_unit": "ms"})
    yield _with_gaps(random, table, "level")
    yield Group(table, [], [mixed(random, table)], {"session": np.ones((TRIALS, 50, N), int), "source_bin": STEP_S})


def _intervals(starts: np.ndarray, stops: np.ndarray) -> Any:
    intervals = pynwb.epoch.TimeIntervals(name="intervals", description="")
    for start, stop in zip(starts, stops):
        intervals.add_row(start_time=start, stop_time=stop)
    return intervals


def periods(random: Generator) -> Groups:
    table = pd.DataFrame({"name": ["a", "b", "c"], "from": random.integers(1, 9, 3) / 10, "intensity": random.random(3)})
    columns = table.to_dict("list")
    with_units = [{**columns, "from": each} for each in durations(table["from"])]
    yield Group(columns, [*tables(random, table), table.set_index("name"), *with_units])
    yield _with_gaps(random, table, "from")


def _trains(random: Generator) -> List[np.ndarray]:
    return [np.sort(random.integers(1, 8000, 7 + unit) / 1000) for unit in range(N)]


def session(random: Generator) -> Groups:
    trains = _trains(random)
    by_ids, support = dict(zip(IDS.tolist(), trains)), pynapple.IntervalSet(0, 9)
    padded = np.ma.masked_equal([np.pad(each, (0, 20 - len(each))) for each in trains], 0)
    yield Group(trains, [tuple(trains), padded, list(padded), *([each * unit for each in trains] for unit in SECONDS)], [
        trains[0], [each * brian2.volt for each in trains], [each.view(Unknown) for each in trains]])
    series = pd.Series(by_ids).rename_axis("id")
    yield Group(by_ids, [mixed(random, series), mixed(random, series.to_frame("spike_times")), {
        key: pynapple.Ts(each) for key, each in by_ids.items()}])
    group = pynapple.TsGroup({key: pynapple.Ts(each) for key, each in by_ids.items()}, time_support=support)
    yield Group(group, [{key: pynapple.Ts(each, time_support=support) for key, each in by_ids.items()}])
    yield Group(by_ids, [], [group], {"time_unit": "ms"})
    table = pd.DataFrame({"unit": np.repeat(IDS, list(map(len, trains))), "time": np.concatenate(trains)})
    yield Group(table.to_dict("list"), [*tables(random, table), table.set_index("unit"), table.set_index("unit").time])
    yield from _binned_session(random)


def _binned_session(random: Generator) -> Groups:
    counts, others = random.poisson(2, (TRIALS, 50, N)), {"source_bin": STEP_S}
    named = labelled(random, counts, trial=None, time=None, unit=None)
    yield Group(counts, [*unlabelled(counts)[2:], counts.tolist(), named, dataset(counts.T, axes="unit,time,trial")], others=others)
    plain, with_mask = masked(random, counts)
    yield Group(plain, [with_mask], others=others, plain_others={"values": "counts"})
    yield Group(list(plain), [list(with_mask)], [[pd.DataFrame(each, columns=IDS) for each in counts]], others, {"values": "counts"})
    yield Group(counts[0], [scipy.sparse.csr_matrix(counts[0]), labelled(random, counts[0], bin=np.arange(50), unit=None)], others=others)
    times_s = 3 + STEP_S * np.arange(50)
    stated = xarray.DataArray(counts[0], {"time": times_s, "unit": IDS}, ("time", "unit"))
    in_ms = xarray.DataArray(counts[0], {"time": ("time", 1000 * times_s, {"units": "ms"}), "unit": IDS}, ("time", "unit"))
    wide = pd.DataFrame(counts[0].T, IDS, pd.Index(times_s, name="time"))
    yield Group(stated, [in_ms, labelled(random, counts[0], time=times_s, unit=IDS), mixed(random, wide)])
    yield Group(counts / STEP_S, [counts / STEP_S * brian2.Hz], others=others, plain_others={"values": "rates"})


def session_with_trials(random: Generator) -> Groups:
    yield from session(random)
    counts, numbers = random.poisson(2, (TRIALS, 50, N)), shuffled(random, TRIALS) + 1
    others = {"source_bin": STEP_S, "trials": {"trial": numbers, "start_time": STARTS, "stop_time": STARTS + 1}}
    yield Group(counts, [labelled(random, counts, trial=numbers, time=None, unit=None)], [counts.transpose(0, 2, 1)], others)
    named = labelled(random, counts, trial_id=numbers, time=None, unit=None)
    starts = STARTS[[numbers.tolist().index(each) for each in named.coords["trial_id"].data]]
    yield Group(counts, [with_coordinates(named, start_time=("trial_id", starts))], [
        with_coordinates(named, start_time=("trial_id", starts[::-1])), with_coordinates(named, level=("trial_id", starts))], others)


def units(random: Generator) -> Groups:
    trains, table = _trains(random), pd.DataFrame({"area": list("AABBCC"), "depth": random.random(N)})
    columns, indexed = table.to_dict("list"), table.set_index(IDS)
    forms = [table, mixed(random, indexed), indexed.to_dict(), {name: mixed(random, column) for name, column in indexed.items()}]
    yield Group(columns, forms, [indexed[1:]], {"session": dict(zip(IDS.tolist(), trains))})
    counts = xarray.DataArray(np.ones((9, N), int), {"time": np.arange(9) / 10, "unit": IDS}, ("time", "unit"))
    yield Group(columns, forms, [indexed[1:]], {"session": counts})
    numbered = mixed(random, table.assign(id=range(N)))
    without_names: List[Dict[str, Any]] = [{"session": trains}, {"session": np.ones((50, N), int), "source_bin": STEP_S}]
    for unnamed in without_names:
        yield Group(columns, tables(random, table)[:2], [mixed(random, table), numbered, numbered.reset_index(drop=True)], unnamed)
        yield _with_gaps(random, table, "depth")._replace(others=unnamed)


def sessions(random: Generator) -> Groups:
    sources = [dict(zip(IDS.tolist(), _trains(random))) for _ in range(2)]
    columns: Dict[str, Any] = {"source": sources, "clock_offset": [0.5, 1.5], "depth": [random.random(N), None]}
    depths = [mixed(random, pd.Series(columns["depth"][0], IDS)), None]
    forms = [pd.DataFrame(columns), {**columns, "depth": depths}, *({**columns, "clock_offset": each} for each in durations([0.5, 1.5]))]
    yield Group(columns, forms, others={"session": None})


def signals(random: Generator) -> Groups:
    for group in _signals(random):
        yield group._replace(
            plain={"x": group.plain}, same=[{"x": each} for each in group.same],
            refused=[{"x": each} for each in (*group.refused, np.ones(3).view(Unknown), Convertible())])


def _signals(random: Generator) -> Groups:
    times_s, values = 5 + np.arange(40) / 8, np.cumsum(random.random((40, 2)), 0)
    series = pd.Series(values[:, 0], times_s)
    in_ms = series.set_axis(pd.Index(1000 * times_s, name="time_ms"))
    yield Group(
        {"time": times_s, "x": values[:, 0]},
        [
            mixed(random, series), mixed(random, in_ms), series.set_axis(pd.to_timedelta(times_s, "s")), series.to_frame("x"),
            labelled(random, values[:, 0], time=times_s), pynapple.Tsd(times_s, values[:, 0]),
            pynwb.TimeSeries(name="x", data=values[:, 0], timestamps=times_s, unit="m"),
            pynwb.TimeSeries(name="x", data=2 * values[:, 0] - 2, starting_time=5.0, rate=8.0, conversion=0.5, offset=1.0, unit="m")],
        [(series, 0.01), series.set_axis(range(5, 45)), series.set_axis(pd.to_datetime(times_s, unit="s")), values[:, 0] * brian2.volt])
    table = pd.DataFrame({"time": times_s, "x": values[:, 0], "y": values[:, 1]})
    yield Group(table.to_dict("list"), [
        *tables(random, table), table.set_index("time"), table.rename_axis("frame"),
        labelled(random, values, time=times_s, axis=["x", "y"]), pynapple.TsdFrame(times_s, values, columns=["x", "y"])])
    plain, with_mask = masked(random, values[:, 0])
    yield Group({"time": times_s, "x": plain}, [{"time": times_s, "x": with_mask}, pd.Series(plain, times_s).astype("Float64")])
    yield Group((plain, 0.125), [(with_mask, each) for each in durations(0.125)], [(pd.Series(plain).dropna(), 0.125)])
    yield Group((values, 0.125), [(each, 0.125) for each in (*unlabelled(values), labelled(random, values, time=None, channel=None))])
    yield Group(times_s, [*unlabelled(times_s), dataset(times_s - 5, add_offset=5), dataset(times_s - 5, conversion=1, offset=5)])
    stored = dataset(1000 * times_s, units=np.bytes_("ms"))
    yield Group({"time": times_s}, [*durations(times_s), stored, pd.Series(times_s, range(5, 45), name="time")])
    bins = random.random((TRIALS, ROWS, 2))
    yield Group(bins, [*unlabelled(bins), labelled(random, bins, trial=None, bin=np.arange(ROWS), channel=None)])


def _lists_of_times(random: Generator) -> Groups:
    licks = [start + np.sort(random.integers(1, 999, count)) / 1000 for start, count in zip(STARTS, (2, 0, 3, 1))]
    table = pd.DataFrame({
        "start_time": STARTS, "x": licks, "x_ms": [1000 * each for each in licks], "gaps": [licks[0], None, *map(list, licks[2:])],
        "anew": [each % 1 for each in licks[:1] * TRIALS], "tags": [["a"]] * TRIALS})
    forms = ["x", "x=gaps", ["x=x_ms"], {"x": "x"}, {"x": table.x}]
    for each in (table, mixed(random, table)):
        yield Group({"x": {"time": np.concatenate(licks)}}, forms, ["anew", "tags"], {"trials": each})


def new_signals(random: Generator) -> Groups:
    """The network has learned ``heading`` in degrees, and ``phase`` in radians."""
    yield from signals(random)
    times_s, turns = np.arange(8) / 8, random.random(8)
    for name, turn in (("heading", 360), ("phase", 2 * np.pi)):
        forms = []
        for unit, values in (("degrees", 360 * turns), ("radians", 2 * np.pi * turns)):
            forms += [
                pynwb.TimeSeries(name="x", data=values, timestamps=times_s, unit=unit, continuity="step"),
                labelled(random, values, {"units": unit}, time=times_s), {"time": times_s, "x": dataset(values, units=unit)}]
        events = pynwb.TimeSeries(name="x", data=turns, timestamps=times_s, unit="n/a", continuity="instantaneous")
        yield Group({name: {"time": times_s, "x": turn * turns}}, [{name: each} for each in forms], [{name: events}])


def signals_of_a_recording(random: Generator) -> Groups:
    """Only a conversion gets their kinds."""
    yield from signals(random)
    times_s, values = 5 + np.arange(8) / 8, random.random(8)
    table, limits = {"time": times_s, "x": values}, {"start_time": STARTS, "stop_time": STARTS + 1}

    def series(**stated: Any) -> Any:
        return pynwb.TimeSeries(**{"name": "x", "data": values, "timestamps": times_s, "unit": "n/a", **stated})

    members = pynapple.TsGroup({3: pynapple.Ts(times_s[:2]), 4: pynapple.Ts(times_s[2:])}, time_support=pynapple.IntervalSet(0, 9))
    sized = {3: pynapple.Tsd(times_s[:2], values[:2]), 4: pynapple.Ts(times_s[2:])}
    sizes = {"time": times_s, "kind": ["member 3"] * 2 + ["member 4"] * 6, "size": [*values[:2], *[1] * 6]}
    rewards, frequent = series(), series(timestamps=times_s / 10)
    for each in (rewards, frequent):
        pynwb.behavior.BehavioralEvents(time_series=each)
    yield Group({"x": {**table, "time": times_s / 10}}, [{"x": frequent}])
    texts = list("abcabcab")
    yield Group({"x": {"time": times_s, "kind": texts}}, [
        {"x": pynwb.misc.AnnotationSeries(name="x", data=texts, timestamps=times_s)}, {"x": pd.Series(texts, times_s)}])
    yield from _lists_of_times(random)
    for kind, plain, *same in (
        ("events", table, rewards), ("events", sizes, pynapple.TsGroup(sized, time_support=pynapple.IntervalSet(0, 9))),
        ("held", table, series(continuity="step")), ("events", table, series(continuity="instantaneous")),
        ("radians", table, series(unit="radians", continuity="continuous"), labelled(random, values, {"units": "rad"}, time=times_s)),
        ("degrees", table, series(unit="degrees")), ("events", {"time": times_s}, pynapple.Ts(times_s)),
        ("events", {"time": times_s, "kind": ["member 3"] * 2 + ["member 4"] * 6}, members),
        ("intervals", {"time": times_s, "x": [1, -1] * 4}, pynwb.misc.IntervalSeries(name="x", data=[1, -1] * 4, timestamps=times_s)),
        ("intervals", limits, pynapple.IntervalSet(STARTS, STARTS + 1), _intervals(STARTS, STARTS + 1)),
    ):
        yield Group({"x": plain}, [{"x": each} for each in same], plain_others={"signal_kind": {"x": kind}})
    bins, numbers = random.random((TRIALS, ROWS)), shuffled(random, TRIALS) + 1
    others: Dict[str, Any] = {"trials": {**limits, "trial_id": numbers}}
    joined = labelled(random, bins, trial_id=numbers, bin=None)
    unknown = labelled(random, bins, trial_id=list("abcd"), bin=None)
    yield Group({"x": bins}, [{"x": joined}, {"x": without_index(joined)}], [{"x": unknown}], others)
    yield Group({"x": bins[:, 0]}, [{"x": pd.Series(bins[:, 0], pd.Index(numbers, name="trial")).sort_index()}], others=others)
    described = xarray.Dataset({"x": xarray.DataArray(values, {"time": times_s, "side": ("time", values)}, ["time"])})
    yield Group({"x": table}, [], [{"x": described}])
    tagged: Dict[str, Any] = {**limits, "tags": ["light"] * TRIALS}
    yield Group({"x": tagged}, [{"x": {**tagged, "tags": [["light"]] * TRIALS}}], [{"x": {**tagged, "levels": [[1, 2]] * TRIALS}}])
    yield Group({"x": table}, [{"x": series(continuity="step")}], others={"signal_kind": {"x": "smooth"}})


def parameters(random: Generator) -> Groups:
    value, values = int(random.integers(1, 90)), random.integers(1, 90, N)
    yield Group({"tau_plas": f"{value} ms"}, [{"tau_plas": each} for each in durations(value / 1000)], [{"tau_plas": Convertible()}])
    yield Group({"cell": {"C": f"{value} pF"}}, [{"cell": {"C": value * brian2.pF}}], [{"cell": {"C": values.view(Unknown)}}])
    yield Group({"sig": values.tolist()}, [{"sig": each} for each in unlabelled(values)], [
        {"sig": masked(random, values)[1]}, {"sig": mixed(random, pd.Series(values))}])


def _task_array(names: str) -> "Callable[[Generator], Groups]":
    """``names``: the argument with the names of the channels."""

    def forms(random: Generator) -> Groups:
        values = random.random((TRIALS, ROWS, 2))
        unasked, hidden = masked(random, values)
        yield Group(values, [*unlabelled(values), labelled(random, values, trial=None, time=None, channel=None)], [values[0, 0]])
        yield Group(unasked, [hidden])
        yield Group(values, [], [labelled(random, values, trial=np.arange(TRIALS), time=None, channel=None)])
        times_s = STEP_S * np.arange(ROWS)
        stated = xarray.DataArray(values.T, {"side": ["left", "right"], "time": times_s}, ["side", "time", "trial"])
        uneven = xarray.DataArray(values, {"time": times_s**2}, ["trial", "time", "side"])
        yield Group(values, [stated], [uneven], plain_others={"step": STEP_S, names: ["left", "right"]})

    return forms


def _new_trials(random: Generator) -> Groups:
    """Without the labels that must agree with a network."""
    return itertools.islice(_task_array("")(random), 3)


def _held_out_trials(random: Generator) -> Groups:
    chosen = random.choice(TRIALS, 2, replace=False)
    mask = np.isin(np.arange(TRIALS), chosen)
    yield Group(chosen, [chosen.tolist(), chosen[::-1], mask, pd.Series(mask)], [mask[1:], -1 - chosen, mixed(random, pd.Series(mask))])


Forms = Callable[[Generator], Groups]
_WITH_TRIALS = ("test", "simulate", "perturb", "screen", "submit_test", "submit_perturb")

# By the name of the argument, or by those of the call and the argument. A scan has a list in place of some values.
ARGUMENTS: Dict[str, Forms] = {
    **dict.fromkeys(("convert.bin", "init.bin", "embed.bin", "submit_init.bin", "submit_embed.bin", "record_every"), time),
    **dict.fromkeys(("smooth", "source_bin", "convert.clock_offset"), time),
    **dict.fromkeys(("window", "during_s", "choice_window"), period), "readout_windows": windows,
    **dict.fromkeys(("neurons", "silence", "record", "excitatory", "train_only", "hold_out_neurons"), neurons),
    **dict.fromkeys(("by_id.ids", "by_index.indices"), _numbers_to_mark),
    **dict.fromkeys(("neuron_map", "sigma"), vector), **dict.fromkeys(("targets", "feedforward_rates"), activity),
    **dict.fromkeys(("wiring", "static_wiring"), wiring), **dict.fromkeys(("stimulations", "perturbations"), periods),
    **dict.fromkeys(("set", "parameters"), parameters),
    **{f"{call}.{name}s": _task_array(f"{name}_names") for call in ("train_task", "submit_train_task") for name in ("input", "output")},
    **{f"{call}.{name}": _new_trials for call in _WITH_TRIALS for name in ("inputs", "wanted")},
    "step": time, "held_out_trials": _held_out_trials,
    "rates": rates, "stimulus": stimulus, "drive": drive, "drive_pattern": drive_pattern, "mix": mix,
    **dict.fromkeys(("shift", "strength"), lambda random: iter([_amount(random, "cue")])),
    **dict.fromkeys(("scan.shift", "scan.strength"), lambda random: iter([_amounts(random, "cue")])),
    "scan.drive": lambda random: iter([_amounts(random, "10%")]),
    "inspect.session": session, "convert.session": session_with_trials, "convert.trials": trials, "units": units, "sessions": sessions,
    "signals": new_signals, "convert.signals": signals_of_a_recording,
    "submit_sweep.values": lambda random: iter([Group({"tau": ["20 ms", "30 ms"]}, [{"tau": each} for each in durations([0.02, 0.03])])]),
}
