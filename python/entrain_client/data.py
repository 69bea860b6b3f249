"""The one way in for the data of users. It knows a fixed list of types, and refuses any other by name.

NumPy converts almost anything to an array, and drops its labels, times, mask and unit without a word. So no other module converts an
argument or asks for its attributes. The types are known by their names, so that no library is imported.
"""

import collections.abc
import datetime
import numbers
import os
from dataclasses import replace
from typing import Any, Callable, Dict, Iterable, List, Mapping

import numpy as np

from .errors import EntrainError
from .forms import SECONDS, TIME, UNIT, Array, Axis, Form, Nwb, Sparse, Stated, Table, end, role, words

_SINGLE = (str, numbers.Number, np.bool_, np.datetime64, datetime.date, datetime.timedelta, os.PathLike, type(None))
_LISTS = (list, tuple, range, collections.abc.Set, collections.abc.ValuesView, collections.abc.Iterator)
_MISSING = ("builtins.NoneType", "pandas.NAType", "pandas.NaTType", "numpy.MaskedConstant")
_UNITS = {
    **dict.fromkeys(("", "1", "n/a", "na", "none", "dimensionless", "a.u.", "au"), ""),
    **dict.fromkeys(("hz", "hertz", "1/s", "spikes/s", "sp/s"), "Hz"),
    **dict.fromkeys(("rad", "radian", "radians"), "radians"), **dict.fromkeys(("deg", "degree", "degrees", "°"), "degrees"),
}
_CONTINUITY = {"continuous": "smooth", "step": "held", "instantaneous": "events"}
_CODES = ("flag_meanings", "categories", "elements")
_ATTRIBUTES = (
    "axes", "units", "unit", "scale_factor", "add_offset", "conversion", "offset", "_FillValue", "missing_value", "continuity",
    "MATLAB_class", "MATLAB_empty", "MATLAB_object_decode", *_CODES)

# The base units of quantities, each with the unit and the factor in which it is written as a parameter.
WRITTEN_UNITS = {
    "s": ("ms", 1e3), "Hz": ("Hz", 1), "V": ("mV", 1e3), "A": ("pA", 1e12), "S": ("nS", 1e9), "F": ("pF", 1e12), "ohm": ("Mohm", 1e-6)}


def read(name: str, given: Any) -> Form:
    """What the argument ``name`` states. A single value is an array without axes."""
    found = described(name, given)
    for axis in found.axes if isinstance(found, Array) and found is not given else ():
        axis.require_used(name)
    return found


def described(name: str, given: Any) -> Form:
    """As ``read``, for a caller that uses the coordinates of each axis, or else calls ``Axis.require_used``."""
    if isinstance(given, (Array, Table, Sparse, Nwb)):
        return given
    for known in map(_type_name, type(given).__mro__):
        if known in _ADVICE:
            raise TypeError(f"{name}: takes no {_type_name(type(given))}; {_ADVICE[known]}")
        # An unknown subclass of an array states something, such as a unit, that would be lost.
        if known in READERS and (known != "numpy.ndarray" or type(given) is np.ndarray):
            return READERS[known](name, given)
    if isinstance(given, _SINGLE):
        return _ndarray(name, np.array(given, object if given is None else None))
    if isinstance(given, Mapping):
        return _mapping(name, given)
    if isinstance(given, _LISTS):
        return vector(name, given)
    raise TypeError(
        f"{name}: takes no {_type_name(type(given))}; give a plain array of NumPy in the units of this argument, a single value with a "
        "unit as a text such as '50 ms', or data with labels as an object of pandas or xarray")


def array(name: str, given: Any) -> Array:
    """As ``read``, for an argument that must be a regular array. It may be nested lists, a DataFrame or a sparse matrix."""
    found = read(name, given)
    if isinstance(found, Sparse):
        dense = np.zeros(found.shape, found.values.dtype)
        dense[found.rows, found.columns] = found.values
        return _plain(dense)
    if isinstance(found, Table) and found.rows is not None and found.columns:
        found.rows.require_used(name)
        return _stacked(name, list(found.columns.values()), found.header).transposed((1, 0))
    if not isinstance(found, Array):
        raise TypeError(f"{name}: takes an array of numbers, which this {type(given).__name__} is not")
    if is_nested(found):
        return _stacked(name, [array(name, each) for each in found.values], found.axes[0])
    return found


def table(name: str, given: Any) -> Table:
    """As ``read``, for an argument that must be a table. A Series is one with a single column."""
    found = described(name, given)
    if isinstance(found, Array) and len(found.axes) == 1 and (found.name or found.axes[0].coordinates):
        return Table({found.name or "value": found}, found.axes[0], stated=found.stated)
    if not isinstance(found, Table):
        raise TypeError(f"{name}: takes a DataFrame or a mapping of columns, which this {type(given).__name__} is not")
    return found


def vector(name: str, given: Iterable[Any]) -> Array:
    """The elements of a list. They are numbers if all are that are not missing."""
    cells = list(given)
    types = set(map(type, cells))
    if types <= {int, float, np.int64, np.float64}:
        return _plain(np.array(cells))
    absent = {each for each in types if _type_name(each) in _MISSING}
    mask = np.array([type(cell) in absent or isinstance(cell, (float, np.floating)) and cell != cell for cell in cells])
    present, unit = [cell for cell, missing in zip(cells, mask) if not missing], ""
    if all(map(_has_unit, present)):
        singles = [array(name, cell) for cell in present]
        if len({each.unit for each in singles}) == 1:
            present, unit = [each.values[()] for each in singles], singles[0].unit
    are_numbers = all(isinstance(cell, (int, float, np.number, np.bool_)) and not _has_unit(cell) for cell in present)
    values = np.zeros(len(cells), np.array(present).dtype if are_numbers else object)
    for position, cell in zip(np.flatnonzero(~mask), present):
        values[position] = cell
    return Array(values, (Axis(),), mask if mask.any() else None, unit)


def is_single(given: object) -> bool:
    """Whether it is one number, text, time or path."""
    return isinstance(given, _SINGLE) or getattr(given, "shape", None) == ()


def is_nested(found: Array) -> bool:
    """Whether it lists arrays or tables."""
    return found.values.dtype == object and found.values.ndim == 1 and not all(map(is_single, found.values))


def text(name: str, given: object) -> str:
    """A single value as the command reads it."""
    if isinstance(given, os.PathLike):
        return str(os.fspath(given))
    if not is_single(given):
        raise TypeError(f"{name}: takes a text, a number or a file, not a value of the type {type(given).__name__}")
    return str(given if isinstance(given, _SINGLE) and not _has_unit(given) else parameter(name, given))


def parameter(name: str, given: Any) -> Any:
    """The value of a parameter in the types of JSON. A quantity becomes a text, or the ``values`` and the ``unit`` of a cell model."""
    if given is None or isinstance(given, (str, int, float)):
        return given
    if isinstance(given, os.PathLike):
        return os.fspath(given)
    if isinstance(given, (list, tuple)):
        return [parameter(name, each) for each in given]
    if isinstance(given, Mapping):
        return {key: parameter(name, each) for key, each in given.items()}
    found = array(name, given)
    if found.is_labelled or found.mask is not None:
        raise EntrainError(f"{name}: a parameter has no labels and no missing values; give a plain array in the order of the network")
    if found.values.dtype.kind not in "biuf" and not all(isinstance(each, str) for each in found.values.flat):
        raise TypeError(f"{name}: takes real numbers, texts, arrays, and lists or dictionaries of these, not {type(given).__name__}")
    if not found.unit:
        return found.values.tolist()
    unit, factor = WRITTEN_UNITS.get(found.unit, (found.unit, 1))
    scaled = [float(f"{each:.12g}") for each in (factor * found.values).flat]
    return {"values": scaled, "unit": unit} if found.axes else f"{scaled[0]:.12g} {unit}"


def parameters(name: str, given: Any) -> List[Any]:
    """As ``parameter``, for each of the values in a list or a vector, or for a single one."""
    found = parameter(name, given)
    if isinstance(found, dict) and not isinstance(given, Mapping):
        return [f"{each:.12g} {found['unit']}" for each in found["values"]]
    return found if isinstance(found, list) else [found]


def _type_name(kind: type) -> str:
    return f"{kind.__module__.partition('.')[0]}.{kind.__name__}"


def _has_unit(cell: object) -> bool:
    """Whether it is a duration or a single quantity."""
    return isinstance(cell, (datetime.timedelta, np.timedelta64)) or isinstance(cell, np.ndarray) and cell.ndim == 0


def _plain(values: np.ndarray) -> Array:
    return Array(values, (Axis(),) * values.ndim)


def _with_unit(found: Array, written: object) -> Array:
    """Times become seconds, and rates Hz."""
    unit = str(written or "").strip()
    if factor := SECONDS.get(unit.lower()[:-1] if len(unit) > 3 and unit.endswith("s") else unit):
        return replace(found, values=found.values if factor == 1 else factor * found.values.astype(float), unit="s")
    if unit == "kHz":
        return replace(found, values=1000.0 * found.values, unit="Hz")
    return replace(found, unit=_UNITS.get(unit.lower(), unit) or found.unit)


def _stacked(name: str, parts: List[Array], axis: Axis) -> Array:
    """One array with a new first axis."""
    first = parts[0]
    for part in parts:
        if (part.values.shape, part.unit) != (first.values.shape, first.unit):
            raise EntrainError(f"{name}: its parts differ in their shapes or units: must be a regular array")
        if any(own is not other and (own.name, own.keys) != (other.name, other.keys) for own, other in zip(part.axes, first.axes)):
            raise EntrainError(f"{name}: its parts differ in their labels; give them the same ones in the same order")
    masks = [np.zeros(part.values.shape, bool) if part.mask is None else part.mask for part in parts]
    mask = np.stack(masks) if any(part.mask is not None for part in parts) else None
    return Array(np.stack([part.values for part in parts]), (axis, *first.axes), mask, first.unit)


def _mapping(name: str, given: Mapping[Any, Any]) -> Table:
    return Table({key: _column(name, each) for key, each in given.items()})


def _column(name: str, given: Any) -> Array:
    """The keys of a mapping are labels."""
    if isinstance(given, Mapping):
        return replace(vector(name, given.values()), axes=(Axis(labels=vector(name, given)),))
    found = read(name, given)
    return found if isinstance(found, Array) else array(name, found)


# --- NumPy, h5py and SciPy ---


def _ndarray(name: str, given: Any) -> Form:
    values = np.asarray(given)
    if values.dtype.names:
        return Table({column: _column(name, values[column]) for column in values.dtype.names}, Axis())
    if values.dtype.kind == "m":
        return replace(_plain(np.asarray(values / np.timedelta64(1, "s"))), unit="s")
    if values.dtype.kind == "S":
        return _plain(np.char.decode(values))
    if values.dtype != object:
        return _plain(values)
    if values.ndim == 0 and isinstance(values[()], datetime.timedelta):
        return replace(_plain(np.array(values[()].total_seconds())), unit="s")
    flat = vector(name, values.flat)
    mask = None if flat.mask is None else flat.mask.reshape(values.shape)
    return replace(_plain(flat.values.reshape(values.shape)), mask=mask, unit=flat.unit)


def _masked(name: str, given: Any) -> Form:
    if given.dtype.names:
        return Table({column: _column(name, given[column]) for column in given.dtype.names}, Axis())
    found = _column(name, given.data)
    mask = np.ma.getmaskarray(given) | (False if found.mask is None else found.mask)
    return replace(found, mask=np.asarray(mask) if mask.any() else None)


def _marked(meaning: str) -> Callable[[str, Any], Form]:
    return lambda name, given: replace(_column(name, np.asarray(given)), stated=Stated(meaning))


def _attributes(given: Any) -> Dict[str, Any]:
    """Those that the command honours in a file. HDF5 may have bytes for a text, and an array for a single value."""
    found = {key: np.asarray(given.attrs[key]).ravel().tolist() for key in _ATTRIBUTES if key in given.attrs}
    found = {key: [each.decode() if isinstance(each, bytes) else each for each in cells] for key, cells in found.items() if cells}
    return {key: cells[0] if len(cells) == 1 else ",".join(map(str, cells)) for key, cells in found.items()}


def _unpacked(name: str, found: Array, known: Mapping[str, Any]) -> Array:
    """The values that are meant by those that netCDF has packed, or that NWB has stored in another unit."""
    for key in (each for each in _CODES if each in known):
        raise EntrainError(f"{name}: has codes for texts, as its attribute {key} says; give its file, or an array of the texts")
    number = {key: each for key, each in known.items() if isinstance(each, (int, float)) and found.values.dtype.kind in "iuf"}
    missing = number.get("_FillValue", number.get("missing_value"))
    if missing is not None and (found.values == missing).any():
        found = replace(found, mask=np.asarray((found.values == missing) | (False if found.mask is None else found.mask)))
    factor = number.get("scale_factor", number.get("conversion", 1))
    offset = number.get("add_offset", number.get("offset", 0) if "conversion" in known else 0)
    if (factor, offset) != (1, 0):
        found = replace(found, values=np.asarray(found.values.astype(float) * factor + offset))
    found = replace(found, stated=Stated(_CONTINUITY.get(known.get("continuity", ""), "")))
    return _with_unit(found, known.get("units", known.get("unit")))


def _dataset(name: str, given: Any) -> Form:
    found, known = _ndarray(name, given[()]), _attributes(given)
    if not isinstance(found, Array):
        return found
    if known.get("MATLAB_class") in ("char", "cell") or "MATLAB_object_decode" in known or known.get("MATLAB_empty"):
        raise EntrainError(f"{name}: has the numbers in which MATLAB stores a text, an object or an empty array; give its file")
    axes = tuple(_stored_axis(name, each) for each in given.dims)
    if "axes" in known:
        stated = [each.strip() for each in str(known["axes"]).split(",")]
        if len(stated) != len(axes) or any(_contradict(axis.name, each) for axis, each in zip(axes, stated)):
            raise EntrainError(
                f"{name}: its attribute axes, {known['axes']!r}, must have a name for each axis, and agree with their labels; correct it, "
                "or give dataset[()] with the documented order of axes")
        axes = tuple(replace(axis, name=each or axis.name) for axis, each in zip(axes, stated))
    is_reversed = "MATLAB_class" in known or given.file.filename.lower().endswith((".mat", ".jld", ".jld2"))
    if is_reversed and sum(size > 1 for size in given.shape) > 1 and not any(axis.name for axis in axes):
        raise EntrainError(
            f"{name}: is from MATLAB or Julia, whose axes h5py shows in reverse order; give dataset[()].T for the order that they have "
            f"there, or dataset[()] for the shape {given.shape}")
    if known.get("MATLAB_class") == "logical":
        found = replace(found, values=found.values.astype(bool))
    return _unpacked(name, replace(found, axes=axes), known)


def _contradict(first: str, second: str) -> bool:
    return any(meaning(first) and meaning(second) and meaning(first) != meaning(second) for meaning in (role, end))


def _stored_axis(name: str, dimension: Any) -> Axis:
    """netCDF names an axis by its scale, which is only a placeholder if the axis has no labels."""
    if not len(dimension):
        return Axis(dimension.label)
    scale = dimension[0]
    is_placeholder = "This is a netCDF dimension but not" in str(scale.attrs.get("NAME"))
    own = scale.name.rpartition("/")[2] if "_Netcdf4Dimid" in scale.attrs else ""
    return Axis(dimension.label or own, None if is_placeholder else _column(name, scale))


def _sparse(name: str, given: Any) -> Form:
    """A stored 0 is an element, unless it only fills a block."""
    if given.ndim != 2:
        return _plain(given.toarray())
    elements = given.tocoo(copy=True)
    elements.sum_duplicates()
    if given.format == "bsr" or elements.dtype == bool:
        elements.eliminate_zeros()
    return Sparse(elements.row, elements.col, elements.data, elements.shape)


# --- pandas and xarray ---


def _index(name: str, given: Any) -> Array:
    """The values of an Index or a Series."""
    values = given.to_numpy() if isinstance(given.dtype, np.dtype) else given.to_numpy(object)
    return replace(_column(name, values), name="" if given.name is None else str(given.name))


def _axis(name: str, index: Any) -> Axis:
    if index.nlevels == 1:
        labels = _index(name, index)
        return Axis(labels.name, labels)
    levels = [_index(name, index.get_level_values(level)) for level in range(index.nlevels)]
    return Axis("", _index(name, index.to_flat_index()), {each.name: each for each in levels if each.name})


def _series(name: str, given: Any) -> Array:
    return replace(_index(name, given), axes=(_axis(name, given.index),))


def _data_frame(name: str, given: Any) -> Table:
    if not given.columns.is_unique:
        raise EntrainError(f"{name}: has two columns called {given.columns[given.columns.duplicated()][0]}; rename one of them")
    rows = _axis(name, given.index)
    return Table({label: replace(_index(name, column), axes=(rows,)) for label, column in given.items()}, rows, _axis(name, given.columns))


def _variable(name: str, given: Any) -> Array:
    return _unpacked(name, _column(name, given.data), _attributes(given))


def _dimension(name: str, given: Any, dimension: str, variable: object = None) -> Axis:
    """Its labels are its index, or else a coordinate with its times or its ids. Times replace the numbers of bins and frames."""
    along = {str(key): _variable(name, each) for key, each in given.coords.items() if each.dims == (dimension,)}
    times = [key for key in along if _names_times(key) and role(dimension) in ("", TIME)]
    counters = [key for key in times if {"bin", "frame"}.intersection(words(key)) and Axis(key, along[key]).times_s(name) is None]
    if len(counters) < len(times) and role(dimension) == TIME:
        along = {key: each for key, each in along.items() if key not in counters}
    ids = ("unit_id", "id") if role(dimension) in ("", UNIT) and not end(dimension) else ()
    own = next((key for key in (dimension, *sorted(times, key=counters.__contains__), *ids, f"{dimension}_id") if key in along), dimension)
    labels = along.pop(own, None)
    # A variable that is itself a coordinate, such as array.area, brings along the other descriptions of its labels.
    binding = tuple(key for key in along if key != variable and (variable not in given.coords or labels is None or role(key)))
    return Axis("" if own.startswith("dim_") else own, labels, along, binding, dimension)


def _names_times(key: str) -> bool:
    """Unlike ``reward_time``, it says nothing but that these are the times or the numbers of the rows."""
    others = {word for word in words(key) if role(word) != TIME} - {*SECONDS, "start", "center", "centre", "id", "index", "number"}
    return role(key) == TIME and (not others or key.startswith("time_from_"))


def _data_array(name: str, given: Any) -> Array:
    for key, each in given.coords.items():
        if len(each.dims) != 1 and key != given.name:
            remedy = "a table with a row for each element, as from to_dataframe()" if each.dims else f"its expand_dims({key!r})"
            raise EntrainError(
                f"{name}: cannot use its coordinate {key}, which belongs to no single axis; give its drop_vars({key!r}) if that does not "
                f"matter, or else {remedy}")
    axes = tuple(_dimension(name, given, str(dimension), given.name) for dimension in given.dims)
    return replace(_variable(name, given), axes=axes, name=str(given.name or ""))


def _data_set(name: str, given: Any) -> Table:
    if len(given.sizes) != 1 or any(len(each.dims) != 1 for each in given.data_vars.values()):
        variables = ", ".join(map(str, given.data_vars))
        raise TypeError(f"{name}: takes a Dataset only if it has one dimension; give one of its variables: {variables}")
    columns = {str(key): _data_array(name, each) for key, each in given.data_vars.items()}
    return Table(columns, _dimension(name, given, str(next(iter(given.sizes)))))


# --- pynapple ---


def _seconds(times: Any) -> Array:
    return replace(_plain(np.asarray(times, float)), unit="s")


def _support(given: Any, meaning: str = "") -> Stated:
    return Stated(meaning, np.column_stack([given.time_support.start, given.time_support.end]))


def _metadata(name: str, given: Any) -> Dict[str, Array]:
    return {key: replace(_column(name, given.get_info(key)), axes=(Axis(),)) for key in given.metadata_columns}


def _times(name: str, given: Any) -> Array:
    return replace(_seconds(given.t), stated=_support(given, "events"))


def _time_series(name: str, given: Any) -> Array:
    found = _column(name, given.d)
    return replace(found, axes=(Axis("time", _seconds(given.t)), *found.axes[1:]), stated=_support(given))


def _time_frame(name: str, given: Any) -> Array:
    found = _time_series(name, given)
    return replace(found, axes=(found.axes[0], Axis("", vector(name, given.columns), _metadata(name, given))))


def _member(name: str, given: Any) -> Array:
    """The values of a member of a group are the sizes of its events."""
    sizes = {} if _type_name(type(given)) == "pynapple.Ts" else {"size": _column(name, given.d)}
    return replace(_seconds(given.t), axes=(Axis(coordinates=sizes),))


def _group(name: str, given: Any) -> Table:
    members = {key: _member(name, each) for key, each in given.items()}
    return Table(members, header=Axis("unit_id", vector(name, members), _metadata(name, given)), stated=_support(given, "events"))


def _interval_set(name: str, given: Any) -> Table:
    columns = {"start_time": _seconds(given.start), "stop_time": _seconds(given.end)}
    return Table({**_metadata(name, given), **columns}, Axis(), stated=Stated("intervals"))


# --- PyNWB ---


def _nwb_series(name: str, given: Any) -> Array:
    """``data`` is what was stored, which a factor and an offset convert to the unit."""
    found = _column(name, given.data[:])
    if (given.conversion, given.offset) != (1, 0):
        found = replace(found, values=found.values * given.conversion + given.offset)
    if getattr(given, "channel_conversion", None) is not None:
        found = replace(found, values=(found.values - given.offset) * given.channel_conversion[:] + given.offset)
    times_s = given.starting_time + np.arange(len(found)) / given.rate if given.timestamps is None else given.timestamps[:]
    kind = _CONTINUITY.get(given.continuity) or ("events" if _are_events(given, found) else "")
    stated = Stated(kind, origin=given.get_ancestor("NWBFile"))
    return _with_unit(replace(found, axes=(Axis("time", _seconds(times_s)), *found.axes[1:]), stated=stated), given.unit)


def _are_events(given: Any, values: Array) -> bool:
    """People keep other series among ``BehavioralEvents``, too. As for the command, events are rare, and have sizes above 0."""
    if given.get_ancestor("BehavioralEvents") is None or given.timestamps is None or values.values.dtype.kind not in "biuf":
        return False
    return bool((values.values > 0).all() and (len(values) < 2 or np.median(np.diff(np.sort(given.timestamps[:]))) > 0.1))


def _nwb_interval_series(name: str, given: Any) -> Array:
    """A positive number begins an interval, and a negative one ends it."""
    found = _nwb_series(name, given)
    return replace(found, stated=replace(found.stated, meaning="intervals"))


def _nwb_table(meaning: str) -> Callable[[str, Any], Form]:
    """References to other objects of the file become numbers."""
    return lambda name, given: replace(
        _data_frame(name, given.to_dataframe(index=True)), stated=Stated(meaning, origin=given.get_ancestor("NWBFile")))


# --- Brian2 and quantities ---


def _brian_quantity(name: str, given: Any) -> Array:
    import brian2

    return _with_unit(_plain(np.asarray(given)), "" if given.is_dimensionless else brian2.get_unit(given.dim))


def _quantity(name: str, given: Any) -> Array:
    for unit in WRITTEN_UNITS:
        try:
            return _with_unit(_plain(np.asarray(given.rescale(unit))), unit)
        except ValueError:  # it has another dimension
            pass
    return _with_unit(_plain(np.asarray(given)), given.dimensionality.string)


def _spike_monitor(name: str, given: Any) -> Table:
    return replace(_mapping(name, given.spike_trains()), stated=Stated("events"))


def _synapses(name: str, given: Any) -> Sparse:
    post, pre = given._ends()
    return Sparse(post, pre, given.data, given.shape, oriented=True)


# The known types, beside single values, lists and mappings. A class is read as its nearest base class in this list or in the next one.
READERS: Dict[str, Callable[[str, Any], Form]] = {
    "numpy.ndarray": _ndarray, "numpy.matrix": _ndarray, "numpy.memmap": _ndarray, "numpy.recarray": _ndarray, "numpy.MaskedArray": _masked,
    "h5py.Dataset": _dataset,
    "scipy.spmatrix": _sparse, "scipy.sparray": _sparse,
    "pandas.Index": _index, "pandas.Series": _series, "pandas.DataFrame": _data_frame, "pandas.ExtensionArray": vector,
    "xarray.DataArray": _data_array, "xarray.Dataset": _data_set,
    "pynapple.Ts": _times, "pynapple.Tsd": _time_series, "pynapple.TsdFrame": _time_frame, "pynapple.TsGroup": _group,
    "pynapple.IntervalSet": _interval_set,
    "pynwb.NWBFile": lambda name, given: Nwb(given), "pynwb.TimeSeries": _nwb_series, "pynwb.IntervalSeries": _nwb_interval_series,
    "pynwb.TimeIntervals": _nwb_table("intervals"), "hdmf.DynamicTable": _nwb_table(""),
    "brian2.Quantity": _brian_quantity, "brian2.VariableView": lambda name, given: read(name, given[:]),
    "brian2.SpikeMonitor": _spike_monitor, "quantities.Quantity": _quantity,
    "entrain_client.UnitIds": _marked("ids"), "entrain_client.NeuronIndices": _marked("indices"),
    "entrain_client.CountedFromOne": _marked("from one"), "entrain_client.Synapses": _synapses,
}

# What to give in place of some other types.
_ADVICE = {
    "pynapple.TsdTensor": "give a TsdFrame with a column for each channel or unit",
    "pynwb.MultiContainerInterface": "give one of the series that it contains, as container['name']",
    "pynwb.ProcessingModule": "give one of the series that it contains, as module['name'] or module['Position']['name']",
    "hdmf.VectorData": "give its table, or its values as column[:]",
    "brian2.Synapses": "give a table such as {'pre': synapses.i[:] + 1, 'post': synapses.j[:] + 1, 'weight': ...}, with weights in ms",
    "brian2.StateMonitor": "give a table such as {'time': monitor.t, 'v': monitor.v[0]}",
    "brian2.PopulationRateMonitor": "give a table such as {'time': monitor.t, 'rate': monitor.rate}",
    "brian2.TimedArray": "give its values without their unit; as a signal, give the pair (array.values, array.dt)",
    "brian2.Equations": "write the equations as the texts of a cell_model, with a unit on each value",
    "neo.AnalogSignal": "give a table such as {'time': signal.times, 'x': signal.magnitude[:, 0]}",
    "neo.IrregularlySampledSignal": "give a table such as {'time': signal.times, 'x': signal.magnitude[:, 0]}",
}
