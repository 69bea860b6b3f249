"""The verdicts on the effects of a perturbation."""

import math
from typing import Dict, List, Optional, Tuple

from . import display
from .record import Record, Records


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
        notes = list(dict.fromkeys(effect.explanation for effect in self))
        rows = [_cells(effect, notes.index(effect.explanation) + 1) for effect in self]
        return {name: [row[name] for row in rows] for name in rows[0]}, [f"[{number}] {note}" for number, note in enumerate(notes, 1)]


def _cells(effect: Record, note: int) -> Dict[str, str]:
    def number(name: str, style: str) -> str:
        return "-" if effect.get(name) is None else format(effect[name], style)

    return {
        **{name: str(effect[name]) for name in ("session", "group", "neurons") if name in effect},
        "rate (Hz)": number("rate_hz", ".2f"),
        "change (Hz)": number("change_hz", "+.2f"),
        "sampling noise (95 %)": f"{number('low_hz', '+.2f')} to {number('high_hz', '+.2f')}",
        "verdict": f"{effect.verdict_text} [{note}]",
    }


def percent(fraction: float, error: float) -> str:
    """A fraction with its standard error, in percent, and without that sign."""
    return "-" if math.isnan(fraction) else f"{round(100 * fraction)} ± {100 * error:.0f}"
