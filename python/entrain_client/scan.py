"""Many perturbations that differ in their times, strengths or neurons."""

import os
import re
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, Dict, Iterator, List, Mapping, Optional, Sequence, Set, Tuple, Union

import numpy as np

from . import alignment, command, display, scan_request, stored
from .command import EntrainError
from .given_tables import saved_perturbation
from .record import Record
from .results import PerturbationResults
from .verdicts import BY_CONSTRUCTION, in_the_brain, percent, recovery_notes, with_footnotes

if TYPE_CHECKING:
    from matplotlib.figure import Figure

# For each kind of perturbation with a number: its column, and the unit with which the command writes it.
_AMOUNTS = {"drive": ("current", ""), "shift": ("shift_ms", " ms"), "strength": ("strength", "%")}


class Scan:
    """The effects of many perturbations. Created by :meth:`Experiment.scan`, :meth:`CrossValidation.scan` or :meth:`Scan.open`.

    ``effects``: the :class:`PerturbationResults` of each perturbation; in a cross-validation, fit after fit. A loop over the scan gives
    them, too. ``warnings``: those of all effects.

    ``table``: a row for each perturbation and ``group`` of neurons, with the entries of its verdict, and with the ``recovery`` and its
    ``recovery_error``. Its other columns are the ``name`` of the perturbation, its ``kind``, the neurons, synapses, event or mixture
    (``target``), the ``current``, ``shift_ms`` or ``strength``, the times ``from_s`` and ``to_s``, and in a cross-validation the ``fold``
    and the ``seed``.

    ``readout``: a table with the same first columns, and the name and ``effects`` of each :class:`ReadoutEffect`; None without a readout.
    """

    def __init__(self, effects: Sequence[Tuple[Record, PerturbationResults]]) -> None:
        """Each effect comes with the columns that name its fit."""
        self.effects: List[PerturbationResults] = [effect for _, effect in effects]
        self.warnings: List[Record] = list({each.message: each for effect in self.effects for each in effect.warnings}.values())
        rows = [
            Record(name=effect.name, **fit, **_variables(effect), **verdict, recovery=effect.recovery, recovery_error=effect.recovery_error)
            for fit, effect in effects
            for verdict in effect.verdicts
        ]
        names = dict.fromkeys(name for row in rows for name in row)
        self.table: Record = Record(
            (name, np.array([np.nan if row.get(name) is None else row[name] for row in rows])) for name in names)
        self.readout: Optional[Record] = _readout_table(effects)

    @classmethod
    def open(cls, directory: Union[str, "os.PathLike[str]"], name: str = "scan") -> "Scan":  # noqa: A003
        """Opens a complete scan of a network or of a cross-validation. Fails if its weights were replaced since.

        ``name``: that of the scan; for ``entrain perturb --perturbations``, that of the file without ``.csv``.
        """
        files: Set[Path] = set()
        while True:  # all files must be held at once, but only a list of perturbations says which they are
            with command.reading(*files):
                held, files = files, _main_files(Path(directory), name)
                if files <= held:
                    scan = _read(Path(directory), name)
                    for file in sorted(files):
                        if file.suffix == ".h5" and file.exists():
                            listed = f"scans/{file.name}" if file.parent.name == "scans" else f"perturbations/{file.stem}-verdicts.csv"
                            stored.check(file.parents[1], listed)
                    return scan

    def __len__(self) -> int:
        return len(self.effects)

    def __iter__(self) -> Iterator[PerturbationResults]:
        return iter(self.effects)

    def __getitem__(self, index: int) -> PerturbationResults:
        return self.effects[index]

    def __repr__(self) -> str:
        columns, notes = self._shown()
        return "\n".join([self._common_title(), *display.text_table(columns), *(display.wrapped(note, indent="    ") for note in notes)])

    def _repr_html_(self) -> str:
        columns, notes = self._shown()
        return display.paragraphs(self._common_title()) + display.table(columns) + display.paragraphs(*notes)

    def _shown(self) -> Tuple[Dict[str, List[str]], List[str]]:
        """The cells of the main columns, and the notes below them."""
        table = self.table
        if self._is_of_task():
            return self._shown_of_task()
        labels = [*self._independent_variables(), *self._varying_fits(), "group"]
        columns = {name: [f"{cell:g}" if isinstance(cell, float) else str(cell) for cell in table[name].tolist()] for name in labels}
        verdicts = [verdict for effect in self.effects for verdict in effect.verdicts]
        columns["in the network (Hz)"] = [
            BY_CONSTRUCTION if verdict.get("zero_by_construction") else f"{hz:+.2f} ± {high - hz:.2f}"
            for verdict, hz, high in zip(verdicts, table.change_hz, table.high_hz)]
        columns["in the brain (Hz)"] = list(map(in_the_brain, verdicts))
        columns["verdict"], notes = with_footnotes(verdicts)
        if np.isfinite(table.recovery).any():
            columns["recovery ± s.e. (%)"] = list(map(percent, table.recovery, table.recovery_error))
        return columns, [*notes, "Changes in the network have the 95 % interval of sampling noise.", *recovery_notes(self.warnings)]

    def _is_of_task(self) -> bool:
        return any(effect.readout and effect.readout._of_task for effect in self.effects)

    def _shown_of_task(self) -> Tuple[Dict[str, List[str]], List[str]]:
        """The first row of the findings of each perturbation."""
        columns: Dict[str, List[str]] = {"perturbation": [effect._title() for effect in self.effects]}
        findings = [effect.document.findings for effect in self.effects if effect.document]
        for column, name in enumerate(max(findings, key=lambda each: len(each.header)).header):
            columns[name.lower()] = [(each.rows[0].cells + ["-"])[column] for each in findings]
        return columns, ["The table readout has all measures of the outputs and choices, and table has the rates."]

    def _varying_fits(self) -> List[str]:
        return [name for name in ("fold", "seed") if name in self.table and not self._follows(name)]

    def to_pandas(self) -> Any:
        """The ``table`` as a DataFrame. Needs pandas."""
        return self.table.to_pandas()

    def plot(self, ax: Any = None, *, x: Optional[str] = None, groups: Union[str, Sequence[str], None] = None) -> "Figure":
        """Draws the change of each group of neurons with its verdict, and the recovery if there is one. Needs Matplotlib.

        ``ax``: axes to draw on, one for each group, and perhaps one more for the recovery. ``x``: the column of the ``table`` on the
        horizontal axis; by default the first that varies among the times, the number and the target. ``groups``: those to draw; by default
        all. For a cross-validation, lines show the mean over folds with its standard error, and pale markers the single fits. For a task,
        it draws the first measure of its ``readout`` instead, unless ``groups`` are given.
        """
        from . import scan_figure

        known = list(dict.fromkeys(self.table.group.tolist()))
        chosen = known if groups is None else [groups] if isinstance(groups, str) else list(groups)
        if not chosen or not set(chosen) <= set(known):
            raise EntrainError(f"groups = {groups!r}: must be some of {', '.join(known)}")
        variables = self._independent_variables()
        if x is not None and x not in self.table:
            raise EntrainError(f"x = {x!r}: must be a column of the table, such as {variables[0]}")
        x = x or variables[0]
        over_folds = "fold" in self.table and x not in ("fold", "seed")
        series = [name for name in [*variables, *([] if over_folds else self._varying_fits())] if not self._follows(name, x)]
        if groups is None and self.readout is not None and self._is_of_task():
            return scan_figure.draw_readout(self.readout, x, series, self._common_title(), ax)
        return scan_figure.draw(self.table, x, series, chosen, self.effects[0]._alignment.event, self._common_title(), over_folds, ax)

    def _independent_variables(self) -> List[str]:
        """The columns that tell the perturbations apart, without those that follow from an earlier one, as the end from the beginning."""
        # The times of changed inputs are not given, but follow from the event and its shift.
        times = ["from_s", "to_s"] if set(self.table.kind) & {"silence", "drive"} else []
        found: List[str] = []
        for name in [*times, *(column for column, _ in _AMOUNTS.values() if column in self.table), "target", "kind"]:
            if not self._follows(name, *found):
                found.append(name)
        return found or ["target"]

    def _follows(self, name: str, *others: str) -> bool:
        """Whether the other columns determine this one. Without any, whether it is constant."""
        def distinct(*names: str) -> int:
            return len(set(zip(*(self.table[each].astype(str) for each in names)))) or 1

        return distinct(name, *others) == distinct(*others)

    def _common_title(self) -> str:
        """What all perturbations have in common."""
        table = self.table
        words = [str(table[name][0]) for name in ("kind", "target") if self._follows(name)]
        words += [f"with {name} {table[name][0]:g}" for name, _ in _AMOUNTS.values() if name in table and self._follows(name)]
        durations_s = np.round(table.to_s - table.from_s, 6)
        if self._follows("from_s") and self._follows("to_s"):
            words.append(f"from {table.from_s[0]:g} s to {table.to_s[0]:g} s")
        elif len(set(durations_s)) == 1:
            words.append(f"for {durations_s[0]:g} s")
        return " ".join(words)


def run_scan(directory: Path, trials: Optional[int], name: str, given: Mapping[str, Any], options: Mapping[str, object]) -> Scan:
    """Scans a network, or each fit of a cross-validation. ``given``: the changes, and ``during_s``."""
    if options.get("each"):
        raise EntrainError("each: a scan takes a list of neurons; screen() perturbs each neuron in turn")
    if "during" in options:
        raise EntrainError("during: a scan takes its periods as during_s, in seconds or as texts such as 'go+100ms'")
    network = scan_request.networks(directory)[0][1]
    with scan_request.table_file(name, given, network) as file:
        settings: Mapping[str, object] = {"ntrials": trials, "perturbations": file, "no_plot": True, **options}
        with saved_perturbation(settings, network) as passed, command.holding():
            command.follow("perturb", directory, *command.options(passed, joined=True))
            return _read(directory, name, options.get("save_in"))


def _main_files(directory: Path, name: str) -> Set[Path]:
    """The file of a scan in each network. A stored scan may also be a list of perturbations, each of which has its own files."""
    files = set()
    for _, network in scan_request.networks(directory):
        file, listed = network / "scans" / f"{name}.h5", network / "perturbations" / f"{name}-scan.txt"
        if file.parent.is_dir():
            files.add(file)
        if not file.exists():
            with suppress(FileNotFoundError):
                files.update(listed.with_name(f"{each}.h5") for each in listed.read_text(encoding="utf-8").splitlines())
    return files


def _read(directory: Path, name: str, saved_in: Any = None) -> Scan:
    effects, contents = [], []
    for fit, network in scan_request.networks(directory):
        own = _read_network(Path(saved_in or network), name, alignment.of(network))
        contents.append([(effect.name, effect.perturbation, effect.pairs, effect.beyond.shape[1]) for effect in own])
        if contents[-1] != contents[0]:
            raise EntrainError(f"{network}: has another scan with the name {name!r} than the first fit; repeat the scan of {directory}")
        effects += [(fit, effect) for effect in own]
    return Scan(effects)


def _read_network(folder: Path, name: str, aligned: alignment.Alignment) -> List[PerturbationResults]:
    file, listed = folder / "scans" / f"{name}.h5", folder / "perturbations" / f"{name}-scan.txt"
    if file.is_file():
        return PerturbationResults._of_scan(file, aligned)
    if listed.is_file():
        names = listed.read_text(encoding="utf-8").splitlines()
        return [PerturbationResults._stored(listed.with_name(f"{each}.h5"), aligned) for each in names]
    known = {each.stem for each in file.parent.glob("*.h5")} | {each.name[: -len("-scan.txt")] for each in listed.parent.glob("*-scan.txt")}
    raise EntrainError(f"name = {name!r}: must be one of the complete scans in {folder}: {', '.join(sorted(known)) or 'there are none'}")


def _readout_table(effects: Sequence[Tuple[Record, PerturbationResults]]) -> Optional[Record]:
    parts = [(Record(name=effect.name, **fit, **_variables(effect), readout=effect.readout.name), effect.readout.effects)
             for fit, effect in effects if effect.readout]
    if not parts:
        return None
    sizes = [len(changes.route) for _, changes in parts]
    names = dict.fromkeys(name for setting, _ in parts for name in setting)
    table = Record((name, np.repeat([setting.get(name, np.nan) for setting, _ in parts], sizes)) for name in names)
    table.update((name, np.concatenate([changes[name] for _, changes in parts])) for name in parts[0][1])
    return table


def _variables(effect: PerturbationResults) -> Dict[str, object]:
    """The parts of a perturbation, from its text, such as ``drive area == 'A': 0.2 from 100 ms to 300 ms``."""
    text = re.sub(r"( from -?[\d.E-]+ ms)?( to -?[\d.E-]+ ms)?$", "", effect._alignment.with_ids(effect.perturbation))
    kind, target = text.split(" ", 1)
    amount = {}
    if kind in _AMOUNTS:
        column, unit = _AMOUNTS[kind]
        target, number = target.rsplit(": ", 1)
        number, times, pattern = number.partition(" times ")
        target += times + pattern
        amount[column] = round(float(number.removesuffix(unit)) / (100 if unit == "%" else 1), 9)
    from_s, to_s = effect.during_s or (np.nan, np.nan)
    return {"kind": kind, "target": target, **amount, "from_s": round(from_s, 9), "to_s": round(to_s, 9)}
