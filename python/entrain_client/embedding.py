"""Recorded neurons inside a balanced network."""

import os
from pathlib import Path
from typing import Any, Optional, Union

from . import alignment, command, given_tables
from .data_directory import Experiment
from .document import Document
from .options import EmbedOptions, FileOrData
from .record import Record
from .recordings import Comparison, mean_rate_scores, read_comparison
from .signatures import Unpack, takes
from .tables import read_table


class EmbeddedNetwork(Experiment):
    """A network that :func:`embed` has made, with its results at that time, and everything that an :class:`Experiment` offers.

    ``document``: the answer, findings and notes. ``warnings``: each with a ``kind`` and a ``message``.
    ``scores``: how well the trained neurons follow the rates that they have learned, as :func:`compare` gives it without a recording.
    ``comparison``: the score in the trials of the ``held_out_fold``; both are None unless trials were held out.
    ``components``: the time course ``score_hz`` of each principal ``component``, for each ``task`` and ``population``, and its
    ``correlation`` with the recorded one. ``selectivity``: for the neurons of each ``population`` that fire at 1 Hz or more, the range of
    their rates over the conditions divided by their mean rate, and the ``task`` that they prefer; None if there is one condition.
    """

    def __init__(self, directory: Union[str, "os.PathLike[str]"], result: Record) -> None:
        super().__init__(directory)
        self.document = Document(result.document)
        self.warnings = result.warnings
        self.scores = mean_rate_scores(self.directory)
        self.held_out_fold: Optional[int] = result.held_out_fold or None
        self.comparison: Optional[Comparison] = None
        if result.comparison is not None:
            self.comparison = read_comparison(self.directory, self.directory / result.comparison, result.warnings)
        self.components: Optional[Record] = self._analysed("analysis-components.csv", result)
        self.selectivity: Optional[Record] = self._analysed("analysis-selectivity.csv", result)

    def _analysed(self, name: str, result: Record) -> Optional[Record]:
        if name not in result.tables:
            return None
        return alignment.of(self.directory).labelled(read_table(self.directory / name, whole_numbers=True))

    def __repr__(self) -> str:
        return repr(self.document)

    def plot(self, index: int = 0, ax: Any = None) -> Any:
        """Draws the principal components, or with ``index=1`` the selectivity. ``ax``: one axes for each panel. Needs Matplotlib."""
        return self.document.plot(index, ax)


@takes(EmbedOptions)
def embed(
    directory: Union[str, "os.PathLike[str]"], rates: FileOrData, *, trials: Optional[int] = None, **options: "Unpack[EmbedOptions]"
) -> EmbeddedNetwork:
    """Trains some neurons of a balanced network to fire like recorded ones, and measures how their activity spreads to the others.

    If it is interrupted, the same call continues it. ``directory``: where the network is stored. ``rates``: a result of :func:`convert`,
    or rates in Hz as files or as an array (conditions, time, neurons). ``bin``: the time between two rows of such rates.
    ``static_wiring``: your own static synapses, such as a matrix with a row for each postsynaptic neuron; by default, they are drawn for
    the number of recorded neurons. ``trials``: the number of simulated trials of each condition. ``set``: parameters, such as
    ``{"cell_model": "glif3"}``. Other options, such as ``seed`` and ``fold``, are those of ``entrain embed``.

    >>> network = entrain.embed("balanced", rates, bin="20ms", seed=1)
    >>> network.selectivity.to_pandas().groupby("population").selectivity.mean()
    """
    with given_tables.saved_sources(Path(directory), dict(options, rates=rates, ntrials=trials, embed=True)) as passed:
        files = command.texts("rates", passed.pop("rates"))
        (result,) = command.follow("embed", directory, *files, *command.options({**passed, "embed": None}, joined=True))
        return EmbeddedNetwork(directory, result)
