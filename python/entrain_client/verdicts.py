"""The verdicts on the effects of a perturbation."""

import textwrap
from typing import Dict

from .record import Record, Records

_WIDTH = 100


class Verdicts(Records):
    """A record for each group of neurons. They are printed as a table, with each explanation once below it."""

    def __repr__(self) -> str:
        if not self:
            return super().__repr__()
        notes = list(dict.fromkeys(effect.explanation for effect in self))
        cells = [_cells(effect, notes.index(effect.explanation) + 1) for effect in self]
        rows = [list(cells[0]), *(list(row.values()) for row in cells)]
        widths = [max(map(len, column)) for column in zip(*rows)]
        lines = ["   ".join(map(str.ljust, row, widths)).rstrip() for row in rows]
        explained = [textwrap.fill(f"[{number}] {note}", _WIDTH, subsequent_indent="    ") for number, note in enumerate(notes, 1)]
        return "\n".join([*lines, *explained])


def _cells(effect: Record, note: int) -> Dict[str, str]:
    def number(name: str, style: str) -> str:
        return "-" if effect.get(name) is None else format(effect[name], style)

    return {
        **{name: str(effect[name]) for name in ("session", "group", "neurons") if name in effect},
        "rate (Hz)": number("rate_hz", ".2f"),
        "change (Hz)": number("change_hz", "+.2f"),
        "sampling noise (95 %)": f"{number('low_hz', '+.2f')} to {number('high_hz', '+.2f')}",
        "verdict": f"{effect.get('verdict_text', effect.verdict)} [{note}]",
    }
