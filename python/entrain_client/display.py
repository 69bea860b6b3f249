"""Tables as text, and as HTML for notebooks. They do not need pandas."""

import html
import textwrap
from typing import Any, List, Mapping, Sequence

import numpy as np

# Of a longer table, only the first and the last rows are shown.
_MAX_ROWS = 40
_ROWS_AT_EACH_END = 5
_WIDTH = 100


def text_table(columns: Mapping[str, Sequence[str]]) -> List[str]:
    """The lines of a table, from the texts in each column."""
    return aligned([list(columns), *zip(*columns.values())])


def aligned(rows: Sequence[Sequence[str]]) -> List[str]:
    """The lines of a table, from the texts in each row."""
    widths = [max(map(len, column)) for column in zip(*rows)]
    return ["   ".join(map(str.ljust, row, widths)).rstrip() for row in rows]


def wrapped(text: str, indent: str = "") -> str:
    """A paragraph in lines that fit beside a table."""
    return textwrap.fill(text, _WIDTH, subsequent_indent=indent)


def difference(points: float, error: float) -> str:
    """The line that compares a network with its denoised baseline; empty if the difference or its standard error is not known."""
    return f"network minus denoised baseline: {points:+.1f} ± {error:.1f} points\n" if np.isfinite([points, error]).all() else ""


def table(columns: Mapping[str, Any]) -> str:
    """A table in HTML, from a sequence of cells for each column."""
    count = len(next(iter(columns.values()), ()))

    def lines(indices: range) -> str:
        return "".join(_row("td", [_text(cells[index]) for cells in columns.values()]) for index in indices)

    head = f"<thead>{_row('th', [str(name) for name in columns])}</thead>"
    if count <= _MAX_ROWS:
        return f"<table>{head}<tbody>{lines(range(count))}</tbody></table>"
    body = lines(range(_ROWS_AT_EACH_END)) + _row("td", ["…"] * len(columns)) + lines(range(count - _ROWS_AT_EACH_END, count))
    return f"<table>{head}<tbody>{body}</tbody></table>{paragraphs(f'{count} rows')}"


def rows(header: Sequence[str], cells: Sequence[Sequence[str]]) -> str:
    """A table in HTML with all of these rows; nothing if there are none. The header may be empty."""
    head = f"<thead>{_row('th', header)}</thead>" if header else ""
    return f"<table>{head}<tbody>{''.join(_row('td', row) for row in cells)}</tbody></table>" if cells else ""


def paragraphs(*texts: str) -> str:
    """A paragraph in HTML for each text."""
    return "".join(f"<p>{_escaped(text)}</p>" for text in texts)


def _row(tag: str, cells: Sequence[str]) -> str:
    return "<tr>" + "".join(f"<{tag}>{_escaped(cell)}</{tag}>" for cell in cells) + "</tr>"


def _escaped(text: str) -> str:
    """Jupyter would take the text between two dollar signs for a formula."""
    return html.escape(text).replace("$", "<span>$</span>")


def _text(value: object) -> str:
    """Numbers have four digits, but at least three decimals if they are large: they may be times or ids."""
    if isinstance(value, (float, np.floating)):
        return f"{value:.4g}" if abs(float(value)) < 10 else f"{value:.3f}".rstrip("0").rstrip(".")
    return "" if value is None else str(value)
