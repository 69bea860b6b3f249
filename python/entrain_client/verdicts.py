"""The verdicts on the effects of a perturbation."""

import math
import re
from typing import Dict, List, Optional, Sequence, Tuple

from . import display
from .record import Record, Records

# Stands in place of a change that no synapses can carry.
BY_CONSTRUCTION = "0 by construction"


class Verdicts(Records):
    """A record for each group of neurons. They are printed as a table, with each explanation once below it."""

    def __repr__(self) -> str:
        if not self:
            return super().__repr__()
        columns, notes = self._columns()
        return "\n".join([*display.text_table(columns), *(display.wrapped(note, indent="    ") for note in notes)])

    def _repr_html_(self) -> Optional[str]:
        if not self:
            return None
        columns, notes = self._columns()
        return display.table(columns) + display.paragraphs(*notes)

    def _columns(self) -> Tuple[Dict[str, List[str]], List[str]]:
        """The cells of each column, and the numbered explanations."""
        verdicts, notes = with_footnotes(self)
        rows = list(map(_cells, self))
        return {**{name: [row[name] for row in rows] for name in rows[0]}, "verdict": verdicts}, notes


def _cells(effect: Record) -> Dict[str, str]:
    def number(name: str, style: str) -> str:
        return "-" if effect.get(name) is None else format(effect[name], style)

    return {
        **{name: str(effect[name]) for name in ("session", "group", "neurons") if name in effect},
        "rate (Hz)": number("rate_hz", ".2f"),
        "in the network (Hz)": BY_CONSTRUCTION if effect.get("zero_by_construction") else number("change_hz", "+.2f"),
        "sampling noise (95 %)": "-" if effect.get("zero_by_construction") else span(effect.get("low_hz"), effect.get("high_hz")),
        "in the brain (Hz)": in_the_brain(effect),
    }


def with_footnotes(effects: Sequence[Record]) -> Tuple[List[str], List[str]]:
    """Each verdict with the number of its explanation, and these explanations. They leave the number of trials to the table."""
    reasons = [re.sub(r"about \d+ trials", "so many trials", effect.explanation) for effect in effects]
    numbers = {reason: number for number, reason in enumerate(dict.fromkeys(reasons), 1)}
    verdicts = [f"{effect.verdict} [{numbers[reason]}]" for effect, reason in zip(effects, reasons)]
    return verdicts, [f"[{number}] {reason}" for reason, number in numbers.items()]


def in_the_brain(effect: Record) -> str:
    """The range of an effect, or the number of trials that would determine it."""
    return f"needs {effect.trials_needed} trials" if effect.get("trials_needed") else span(effect.range_low_hz, effect.range_high_hz)


def span(low_hz: Optional[float], high_hz: Optional[float]) -> str:
    """An interval of changes, or a dash if it is not known."""
    return "-" if low_hz is None or high_hz is None or math.isnan(low_hz) else f"{low_hz:+.2f} to {high_hz:+.2f}"


def recovery_notes(warnings: Sequence[Record]) -> List[str]:
    """Why there is no recovery, or why it is not what it seems."""
    return [warning.message for warning in warnings if warning.kind.endswith("_recovery")]


def percent(fraction: float, error: float) -> str:
    """A fraction with its standard error, in percent, and without that sign."""
    return "-" if math.isnan(fraction) else f"{round(100 * fraction)} ± {100 * error:.0f}"
