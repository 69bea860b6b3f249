"""Cross-validation: a fit for each fold of a recording."""

import os
from pathlib import Path
from typing import Any, Dict, List, Mapping, Optional, Sequence, Union

import numpy as np

from . import alignment, arguments, command, scan_request, stored
from .arguments import Drive
from .command import EntrainError
from .decoding import readout_scores
from .document import document_of
from .given_tables import saved_perturbation
from .options import CrossValidateOptions, PerturbOptions
from .record import Record, Records, renamed
from .recordings import FittedNetwork
from .scan import Scan, run_scan
from .signatures import Unpack, takes
from .tables import Tables
from .trial_prediction import TrialPrediction
from .units import Neurons


class _DocumentedTables(Tables):
    """Tables that are shown as their ``document``."""

    document: Any = None

    def __repr__(self) -> str:
        return repr(self.document)

    def _repr_html_(self) -> str:
        return str(self.document._repr_html_())


class FoldEffects(_DocumentedTables):
    """What a perturbation changes in the fits of a cross-validation. Created by :meth:`CrossValidation.perturb`.

    ``folds``: a table with the ``change_hz``, the range in the brain and the ``verdict`` of each ``group`` of neurons in each fit.
    ``mean``: one with the mean ``change_hz`` of each group over folds, and its standard error ``error_hz``.

    ``recovery``: a table with the ``recovery`` of each fit and its standard ``error``; None unless all fits have one. ``agreement``: one
    with the ``correlation`` between the effects of two fits on single ``units``, as the mean over all pairs, and its ``lowest`` and
    ``highest`` value; None if too few units are left. Agreement never makes an effect supported. Loops leave out these two tables.
    ``document``: the :class:`Document` with the answer.
    """

    recovery: Any = None
    agreement: Any = None

    def plot(self, ax: Any = None) -> Any:
        """Draws the effect and the verdict in each fit, and its recovery if there is one. Needs Matplotlib; returns its figure.

        ``ax``: axes to draw on, one for the effects, and perhaps one for the recovery.
        """
        from . import figures

        return figures.fold_effects(self["folds"], self.recovery, ax)


class FoldComparison(_DocumentedTables):
    """The held-out scores of two cross-validations. Created by :meth:`CrossValidation.compare`.

    The scores are fractions of the explainable variance, or with signals, bits per spike.

    ``folds``: a table with the ``fold``, the scores ``explained`` and ``other_explained``, and their ``difference``; NaN for a fold that is
    too noisy. The attribute ``difference`` has the ``mean`` of all folds together, and its paired standard ``error``.
    ``document``: the :class:`Document` with the answer.
    """

    difference: Any = None

    def plot(self, ax: Any = None) -> Any:
        """Draws both scores in each fold, and their difference. ``ax``: two axes to draw on. Needs Matplotlib; returns its figure."""
        return self.document.plot(ax=ax)


class CrossValidation:
    """The fits of a recording with each fold held out in turn. Created by :func:`cross_validate` or :meth:`CrossValidation.open`.

    ``scores`` is a table with a row for each fit: ``fold`` (from 1), ``seed``, ``directory``, ``checkpoint_loop``, the number of held-out
    ``trials``, the fractions that the network has ``explained`` (with its standard ``error``) and that the ``psth_baseline`` and the
    ``denoised_baseline`` have, and whether the connectivity check was possible (``checked``) and passed (``determined``).
    ``release`` is the version of Entrain that made the fit.
    The attributes ``explained``, ``psth_baseline``, ``psth_difference``,
    ``denoised_baseline`` and ``denoised_difference`` each have the ``mean`` over all folds, weighted by their explainable variance,
    and its standard ``error``.
    With signals, these shares are NaN. ``scores`` then has the bits per spike ``network_bits``, ``glm_bits`` and ``psth_bits``, and
    ``signal_score`` is the mean of ``FittedNetwork.signal_score`` over the fits; without signals, it is None.
    ``ablation`` is the mean of ``FittedNetwork.ablation`` over the fits, and ``stimulations`` that of the scores of each stimulation.
    ``readout`` is the mean of ``FittedNetwork.readout``, or None.
    Each of the ``warnings`` has a ``kind`` and a ``message``. ``document``: the :class:`Document` with the answer; None if the
    result was stored without one.
    """

    def __init__(self, directory: Union[str, "os.PathLike[str]"], result: Record) -> None:
        self.directory = Path(directory)
        self.scores = _table([{**fit, "directory": str(self.directory / Path(fit.directory).name)} for fit in result.fits])
        self.signal_score: Optional[Record] = result.get("signals")
        if self.signal_score:
            own = [alignment.read_json(Path(fit) / "fit.json").get("signals") or {} for fit in self.scores.directory]
            self.scores.update(_table([{f"{name}_bits": fit.get(name) for name in ("network", "glm", "psth")} for fit in own]))
        self.explained = _estimate(result.explained)
        self.psth_baseline = _estimate(result.psth_baseline)
        self.psth_difference = _estimate(result.psth_difference)
        self.denoised_baseline = _estimate(result.denoised_baseline)
        self.denoised_difference = _estimate(result.denoised_difference)
        self.ablation: Optional[Record] = result.get("ablation")
        self.readout: Optional[Record] = readout_scores(result.get("readout"))
        self.stimulations = Records(result.get("stimulations", ()))
        self.warnings = list(result.warnings)
        self.document = document_of(result)

    def __getattr__(self, name: str) -> Any:
        raise AttributeError(renamed(name, vars(self)) or f"a cross-validation has no {name!r}")

    @classmethod
    def open(cls, directory: Union[str, "os.PathLike[str]"]) -> "CrossValidation":  # noqa: A003
        """Opens a complete cross-validation. Fails if the weights of one of its fits were replaced since."""
        result = alignment.read_json(Path(directory) / "cross-validation.json")
        if not result:
            raise EntrainError(f"{directory}: has no complete cross-validation; cross_validate() continues it")
        stored.check(Path(directory), "cross-validation.csv")
        return cls(directory, stored.upgraded(Path(directory), "cross-validation.csv") or result)

    def __repr__(self) -> str:
        if self.document is not None:
            return repr(self.document)
        network, denoised = (f"{100 * each.mean:.1f} ± {100 * each.error:.1f} %" for each in (self.explained, self.denoised_baseline))
        baseline = "" if np.isnan(self.denoised_baseline.mean) else f" (denoised baseline {denoised})"
        return f"noise-corrected R² {network}{baseline} in {len(set(self.scores.fold))} folds"

    def _repr_html_(self) -> Optional[str]:
        return (self.scores if self.document is None else self.document)._repr_html_()

    def to_pandas(self) -> Any:
        """The ``scores`` as a DataFrame. Needs pandas."""
        return self.scores.to_pandas()

    def report(self, **options: object) -> Path:
        """Writes the scores, checks and effects across folds to one HTML page, with a methods paragraph, and returns its path."""
        (written,) = command.run("report", self.directory, *command.options(options))
        return Path(written.file)

    def plot(self, effects: Optional[Tables] = None, ax: Any = None) -> Any:
        """Draws the score of each fit beside its baseline, and whether it has passed the connectivity check.

        ``effects``: a result of :meth:`perturb`, for the panels of :meth:`FoldEffects.plot` beside this one. ``ax``: axes to draw on,
        one for each panel. Needs Matplotlib; returns its figure.
        """
        from . import figures

        if effects is None:
            return figures.folds(self.scores, None, ax)
        return figures.folds(self.scores, effects["folds"], ax, effects.get("recovery"))

    def compare(self, other: Union["CrossValidation", str, "os.PathLike[str]"]) -> FoldComparison:
        """Compares the scores with those of another cross-validation of the same recording, fold by fold.

        >>> study.compare(entrain.cross_validate("generated", "two-areas.h5", inputs="pulses")).difference
        """
        (result,) = command.run("compare", self.directory, other.directory if isinstance(other, CrossValidation) else Path(other))
        comparison = FoldComparison(folds=_table(result.folds) if result.folds else Record(), warnings=[])
        vars(comparison).update(difference=_estimate(result.difference), document=document_of(result))
        return comparison

    @property
    def networks(self) -> List[FittedNetwork]:
        """The fitted networks, in the order of ``scores``."""
        return [FittedNetwork.open(Path(directory)) for directory in self.scores.directory]

    def predict_trials(self, session: Union[str, float, None] = None) -> List[TrialPrediction]:
        """What :meth:`FittedNetwork.predict_trials` gives for each fit, in the order of ``scores``. Each seed predicts every trial once."""
        return [network.predict_trials(session) for network in self.networks]

    @takes(PerturbOptions)
    def perturb(
        self,
        trials: Optional[int] = None,
        silence: Neurons = None,
        drive: Drive = None,
        cut: Optional[str] = None,
        **options: "Unpack[PerturbOptions]",
    ) -> FoldEffects:
        """Applies a perturbation to each fit, with the arguments of :meth:`Experiment.perturb`.

        Other options are those of ``entrain perturb``.

        >>> study.perturb(silence="area == 'A'", during_s=(0.2, 0.4)).mean.to_pandas()
        """
        first = Path(self.scores.directory[0])
        settings: Mapping[str, object] = {"ntrials": trials, "silence": silence, "drive": drive, "cut": cut, **options}
        with saved_perturbation(settings, first) as given, command.holding():
            (result,) = command.run("perturb", self.directory, *command.options(given, joined=True))
        named = alignment.of(first).with_ids
        folds = [
            {"perturbation": named(group.perturbation), "fold": fit.fold, "seed": fit.seed, **fit.effect}
            for group in result.effects
            for fit in group.fits
        ]
        means = [
            dict(perturbation=named(group.perturbation), group=group.group, change_hz=group.change_hz.mean, error_hz=group.change_hz.error,
                 zero_by_construction=group.zero_by_construction)
            for group in result.effects
        ]
        recoveries = [
            dict(perturbation=named(each.perturbation), fold=fold, seed=seed, recovery=fit.mean, error=fit.error)
            for each in result.recovery
            for fold, seed, fit in zip(self.scores.fold, self.scores.seed, each.fits)
        ]
        agreements = [{**each, "perturbation": named(each.perturbation)} for each in result.agreement]
        tables = FoldEffects(folds=_table(folds), mean=_table(means), warnings=result.warnings)
        vars(tables).update(recovery=_table(recoveries) if recoveries else None, agreement=_table(agreements) if agreements else None)
        vars(tables).update(document=document_of(result))
        return tables

    def scan(self, trials: Optional[int] = None, *, name: str = "scan", **options: Any) -> Scan:
        """Scans each fit, with the arguments of :meth:`Experiment.scan`."""
        return run_scan(self.directory, trials, name, *scan_request.split(options))


@takes(CrossValidateOptions)
def cross_validate(
    directory: Union[str, "os.PathLike[str]"],
    recording: Union[str, "os.PathLike[str]", None] = None,
    **options: "Unpack[CrossValidateOptions]",
) -> CrossValidation:
    """Fits a network for each fold of a recording from :func:`convert`, and scores each in its held-out fold.

    If it is interrupted, the same call continues it. ``seeds``: the number of consecutive seeds for each fold; the first one is ``seed``,
    or 1. ``recording`` and the other options are those of :func:`fit`, except ``fold``.

    >>> study = entrain.cross_validate("study", "two-areas.h5")
    >>> study.scores.to_pandas()
    """
    words = command.options(arguments.fit(options, recording), joined=True)
    (result,) = command.follow("cross-validate", directory, *([] if recording is None else [os.fspath(recording)]), *words)
    return CrossValidation(directory, result)


def _table(rows: Sequence[Dict[str, Any]]) -> Record:
    return Record((name, np.array([np.nan if row[name] is None else row[name] for row in rows])) for name in rows[0])


def _estimate(given: Record) -> Record:
    return Record((name, np.nan if value is None else value) for name, value in given.items())
