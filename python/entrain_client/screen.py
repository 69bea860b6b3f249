"""The effects of single neurons on all units."""

import os
from pathlib import Path
from typing import TYPE_CHECKING, Any, List, Optional, Tuple, Union

import h5py
import numpy as np

from . import alignment, command, stored
from .batches import stored_json, texts
from .command import EntrainError
from .document import Document
from .identifiers import by_id, by_index
from .record import Record

if TYPE_CHECKING:
    from matplotlib.figure import Figure


class Screen:
    """What silencing or driving each of some neurons does to each unit. Created by :meth:`Experiment.screen` or :meth:`Screen.open`.

    ``change_hz`` and ``change_error_hz`` (perturbed neurons, units): the change of the rate while the perturbation lasts, on average over
    the conditions, and its standard error over pairs of trials. A row has what :meth:`Experiment.perturb` gives for its neuron, including
    the change of this neuron itself. ``neurons``: the perturbed neuron of each row, and ``perturbed_ids``: its id. ``unit_ids``: the id of
    each column; hidden neurons have no column. ``rates_hz`` (perturbed neurons, units): the rates without the perturbation, in the
    same pairs of trials as the changes. ``mean_change_hz`` and ``mean_change_error_hz`` (perturbed neurons): the mean change of all other
    units.

    ``found`` (perturbed neurons, units): whether an effect stands out from the noise, at a false discovery rate of 5 % in the whole screen.
    Judge by this, and not by the errors, of which many are exceeded by chance. ``p_value`` and ``q_value``: the p-value of each effect, and
    the lowest false discovery rate at which it is found. ``zero_by_construction``: whether no synapses lead from the neuron to the unit, so
    that the change of 0 is no measurement. These effects, and that of a neuron on itself, have NaN as their p-value.

    ``name``: that of its files. ``pairs``: the number of pairs of trials of each condition. ``event_pairs`` (perturbed neurons,
    conditions): how many of them have a population event, and are left out. ``during_s``: the beginning and the end of the perturbations,
    in seconds after the alignment event. ``warnings``: each with a ``kind`` and a ``message``. ``document``: the :class:`Document` with
    the answer and the largest effects.
    """

    def __init__(self, file: Path, aligned: alignment.Alignment) -> None:
        with h5py.File(file, "r") as source:
            self.pairs = int(source.attrs["trials"])
            self.neurons: np.ndarray = by_index(source["screened"][:])
            self.event_pairs: np.ndarray = source["event_pairs"][:]
            self.rates_hz: np.ndarray = source["rate_hz"][:]
            self.change_hz: np.ndarray = source["change_hz"][:]
            self.change_error_hz: np.ndarray = source["change_error_hz"][:]
            self.p_value: np.ndarray = source["p_value"][:]
            self.q_value: np.ndarray = source["q_value"][:]
            self.found: np.ndarray = self.q_value <= source.attrs["false_discovery_rate"]
            self.zero_by_construction: np.ndarray = source["zero_by_construction"][:].astype(bool)
            self.mean_change_hz: np.ndarray = source["mean_change_hz"][:]
            self.mean_change_error_hz: np.ndarray = source["mean_change_error_hz"][:]
            self.during_s: Tuple[float, float] = (float(source["period_s"][0]), float(source["period_s"][1]))
            self.warnings: List[Record] = stored_json(source["review"]).warnings
            self.document = Document(stored_json(source["document"]))
            (self._title,) = texts(source["titles"])
        self.name = file.stem
        units = self.change_hz.shape[1]
        ids = np.asarray(aligned.unit_ids(units + aligned.hidden))
        self.unit_ids: np.ndarray = by_id(ids[:units])
        # Feed-forward neurons have no ids, so a screen with any of them has numbers from 0.
        self.perturbed_ids: np.ndarray = by_id(ids[self.neurons]) if self.neurons.max() < len(ids) else self.neurons
        self._unit_labels = aligned.unit_labels(np.arange(units), self.unit_ids)
        self._perturbed_labels = aligned.unit_labels(self.neurons, self.perturbed_ids)

    @classmethod
    def open(cls, directory: Union[str, "os.PathLike[str]"], name: Optional[str] = None) -> "Screen":  # noqa: A003
        """Opens a stored screen of a network. Fails if its weights were replaced since.

        ``name``: that of its file in the folder ``screens``, without ``.h5``; it is needed if there are several.
        """
        known = sorted(file.stem for file in Path(directory).glob("screens/*.h5"))
        chosen = known[0] if name is None and len(known) == 1 else name
        if chosen not in known:
            raise EntrainError(f"name = {name!r}: must be one of the screens in {directory}: {', '.join(known) or 'there are none'}")
        file = Path(directory, "screens", f"{chosen}.h5")
        with command.reading(file):
            stored.check(Path(directory), f"screens/{file.name}")
            return cls(file, alignment.of(Path(directory)))

    def __repr__(self) -> str:
        return repr(self.document)

    def _repr_html_(self) -> str:
        return self.document._repr_html_()

    def to_pandas(self) -> Any:
        """A DataFrame with a row for each perturbed neuron and unit, and a column for each matrix. Needs pandas."""
        row, unit = np.indices(self.change_hz.shape).reshape(2, -1)
        names = ("change_hz", "change_error_hz", "p_value", "q_value", "found", "zero_by_construction")
        labels = Record(
            perturbed_neuron=self.neurons[row], perturbed_id=self.perturbed_ids[row], neuron=unit, unit_id=self.unit_ids[unit],
            rate_hz=self.rates_hz.ravel())
        return Record(labels, **{name: getattr(self, name).ravel() for name in names}).to_pandas()

    def plot(self, ax: Any = None, *, noise: bool = False) -> "Figure":
        """Draws the matrix of the effects that were ``found``; those that are zero by construction are grey.

        ``ax``: axes to draw on. ``noise``: whether the measured effects that do not stand out from the noise are drawn, too. Needs
        Matplotlib; returns its figure.
        """
        from . import figures

        shown = self.zero_by_construction | (np.isfinite(self.q_value) if noise else self.found)
        what = "all measured effects, with their noise" if noise else f"{self.found.sum()} effects stand out from the noise"
        what += "; grey: zero by construction" if self.zero_by_construction.any() else ""
        what = what if np.isfinite(self.q_value).any() else "all effects on other units are zero by construction"
        change_hz = np.where(shown, self.change_hz, np.nan)
        return figures.screen(change_hz, self._perturbed_labels, self._unit_labels, f"{self._title}\n{what}", ax)
