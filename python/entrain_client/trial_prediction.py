"""The firing rates that a network with signals predicts in single held-out trials."""

from pathlib import Path
from typing import TYPE_CHECKING, Any, List, Union

import h5py
import numpy as np

from .alignment import Alignment
from .command import EntrainError
from .identifiers import by_id
from .record import Record
from .trial_signals import read_signals
from .units import Neurons

if TYPE_CHECKING:
    from matplotlib.figure import Figure

# The ranks of the units that a figure shows by default. The best and the worst ones would not be typical.
_QUANTILES = (0.75, 0.5, 0.25)


class TrialPrediction:
    """The held-out trials of a fit with signals, with the rates that were scored. Created by :meth:`FittedNetwork.predict_trials`.

    ``network_hz``, ``glm_hz`` and ``psth_hz`` (trials, time, neurons): the predicted rates; the last is the one of three
    estimates from the training trials that scores best in these trials. ``counts``: the recorded spikes in the same
    bins; NaN where a neuron was not observed. All four are NaN for a neuron of another session. ``mean_hz`` (neurons): the mean rates in
    the training trials. ``times_s`` (time): the beginning of each bin in seconds after the alignment event. ``bin_s``: their width.

    ``trial`` (trials): the row of each trial in ``Recording.trials``, from 0. ``conditions``: its condition. ``unit_ids``: the id of each
    neuron in the recording. ``signals``: those of these trials, as :meth:`Recording.signals` gives them.

    ``units``: a table with the ``unit_id`` of each neuron, its ``spikes`` in these trials, and its bits per spike in the ``network``, the
    ``glm`` and the ``psth``. ``filters``: for each signal, its ``channels``, and the ``weights`` (neurons, lags, channels) at
    ``lags_s`` after the signal. A weight is the change of the natural logarithm of the rate after one event, or after a time series was
    higher by one standard deviation for 5 ms, in the mean of all conditions. A filter has only the lobes that stand out of the noise.

    The score of the fit follows from these arrays:

    >>> held = network.predict_trials()
    >>> nats = held.counts * np.log(held.network_hz / held.mean_hz) - (held.network_hz - held.mean_hz) * held.bin_s
    >>> np.nansum(nats) / np.nansum(held.counts) / np.log(2)
    """

    def __init__(self, file: Path, alignment: Alignment, session: Union[str, float, None] = None) -> None:
        with h5py.File(file, "r") as source:
            groups = _sessions(source, session)
            neurons = np.arange(len(source["units/mean_hz"])) if session is None else groups[0]["unit"][:]
            self.trial: np.ndarray = _joined(groups, "trial")
            tasks = _joined(groups, "condition")
            psth_hz = source["psth_hz"][:]
            self.network_hz, self.glm_hz, self.counts = (
                _table(groups, name, psth_hz.shape[1], neurons) for name in ("network_hz", "glm_hz", "counts"))
            self.psth_hz: np.ndarray = np.where(np.isnan(self.network_hz), np.nan, psth_hz[:, :, neurons][tasks])
            self.mean_hz: np.ndarray = source["units/mean_hz"][:][neurons]
            self.unit_ids: np.ndarray = by_id(alignment.unit_ids(len(source["units/mean_hz"]))[neurons])
            spikes = source["units/spikes"][:][neurons]
            scores = {name: source[f"units/{name}_bits"][:][neurons] for name in ("network", "glm", "psth")}
            self.signals: Record = read_signals(source, self.trial)
            self.filters: Record = _filters(source, neurons)
            self.bin_s: float = float(source["psth_hz"].attrs["bin_s"])
        self.times_s: np.ndarray = alignment.seconds(1000 * self.bin_s * np.arange(psth_hz.shape[1]))
        self.conditions: List[str] = [alignment.task_names(len(psth_hz))[task] for task in tasks]
        self.units: Record = Record(unit_id=self.unit_ids, spikes=spikes, **alignment.session_column(neurons))
        self.units.update({name: bits / np.where(spikes > 0, spikes, np.nan) for name, bits in scores.items()})
        names = None if alignment.names is None else alignment.names[neurons]
        self._alignment = Alignment(event=alignment.event, ids=self.unit_ids, names=names)

    def __repr__(self) -> str:
        return f"rates of {len(self.unit_ids)} neurons in {len(self.trial)} held-out trials, {len(self.times_s)} bins"

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each trial, time and neuron that was scored, with its ``count`` and the three rates. Needs pandas."""
        trial, time, neuron = scored = np.nonzero(~np.isnan(self.counts))
        table = Record(trial=self.trial[trial], condition=np.array(self.conditions, dtype=object)[trial], time_s=self.times_s[time])
        table.update({name: self.units[name][neuron] for name in ("unit_id", "session") if name in self.units})
        table.update(count=self.counts[scored], **{name: getattr(self, name)[scored] for name in ("network_hz", "glm_hz", "psth_hz")})
        return table.to_pandas()

    def plot(self, index: int = 0, neurons: Neurons = None, ax: Any = None) -> "Figure":
        """Draws the signals of one trial, and the recorded and the predicted rates of some neurons. Needs Matplotlib; returns its figure.

        ``index``: the place of the trial in ``trial``. ``neurons``: by default three, at the quartiles of the score. ``ax``: axes to draw
        on, one for each signal and then one for each neuron.
        """
        from . import figures

        named = None if neurons is None else self._alignment.indices("neurons", neurons, len(self.unit_ids))
        if not 0 <= index < len(self.trial):
            raise EntrainError(f"index = {index}: there are {len(self.trial)} held-out trials, which count from 0")
        chosen = self._typical(index) if named is None else named
        signals = {name: (each, each.data[index]) for name, each in self.signals.items()}
        rates_hz = {"recorded": self.counts / self.bin_s, "PSTH": self.psth_hz, "GLM": self.glm_hz, "network": self.network_hz}
        return figures.held_out_trial(
            signals, self.times_s + self.bin_s / 2, {name: table[index][:, chosen] for name, table in rates_hz.items()},
            self._alignment.unit_labels(np.asarray(chosen), self.unit_ids[chosen]),
            f"held-out trial {self.trial[index]}, {self.conditions[index]}".rstrip(", "), self._alignment.event, ax)

    def _typical(self, index: int) -> np.ndarray:
        (scored,) = np.nonzero(~np.isnan(self.network_hz[index, 0] + self.units.network))
        ranked = scored[np.argsort(self.units.network[scored], kind="stable")]
        return np.asarray(ranked[sorted({int(quantile * len(ranked)) for quantile in _QUANTILES if len(ranked)}, reverse=True)])


def _sessions(source: h5py.File, session: Union[str, float, None]) -> List[h5py.Group]:
    groups = [source[f"sessions/{number + 1}"] for number in range(source.attrs["sessions"])]
    names = [group["name"].asstr()[()] for group in groups]
    if session is None:
        return groups
    name = str(int(session) if isinstance(session, float) and session.is_integer() else session)
    if name not in names:
        raise EntrainError(f"session = {session!r}: must be one of the pooled sessions with held-out trials {list(filter(None, names))}")
    return [groups[names.index(name)]]


def _joined(groups: List[h5py.Group], name: str) -> np.ndarray:
    return np.concatenate([np.empty(0, dtype=int), *(group[name][:] for group in groups)])


def _table(groups: List[h5py.Group], name: str, bins: int, neurons: np.ndarray) -> np.ndarray:
    """A table of all these sessions, (trials, time, neurons)."""
    sizes = [len(group["trial"]) for group in groups]
    table = np.full((sum(sizes), bins, len(neurons)), np.nan)
    column = dict(zip(neurons.tolist(), range(len(neurons))))
    for group, size, end in zip(groups, sizes, np.cumsum(sizes)):
        table[end - size:end, :, [column[unit] for unit in group["unit"][:].tolist()]] = group[name][:]
    return table


def _filters(source: h5py.File, neurons: np.ndarray) -> Record:
    groups = [source[f"filters/{number + 1}"] for number in range(source.attrs["filters"])]
    filters = Record()
    for name in dict.fromkeys(group["signal"].asstr()[()] for group in groups):
        own = [group for group in groups if group["signal"].asstr()[()] == name]
        filters[name] = Record(
            weights=np.stack([group["weights"][:][neurons] for group in own], axis=2), lags_s=own[0]["lags_ms"][:] / 1000,
            channels=[group["channel"].asstr()[()] for group in own])
    return filters
