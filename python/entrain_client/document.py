"""The result of a job for people, as the terminal and the report show it."""

from typing import Any, List, Optional

from . import display
from .record import Record


class Document(Record):
    """The ``answer`` of a job, the ``subject`` that it is about, its ``findings``, ``notes``, ``details`` and ``figures``.

    The findings and each of the details have a ``title``, a ``header``, ``rows`` of ``cells``, and sentences as ``text``. A figure has a
    ``name``, and ``pages`` with grids of ``panels``, whose ``series`` are lists of numbers. It is printed without its details.
    """

    def __repr__(self) -> str:
        return self.text(details=False)

    def text(self, details: bool = True) -> str:
        """What ``--output text`` prints of the result."""
        parts = [[display.wrapped(line) for line in (self.answer, self.subject) if line], *map(_lines, self._tables(details))]
        return "\n\n".join("\n".join(lines) for lines in parts if lines)

    def _repr_html_(self) -> str:
        tables = [
            display.paragraphs(*filter(None, [table.title])) + display.rows(table.header, _cells(table)) + display.paragraphs(*table.text)
            for table in self._tables(details=True)]
        details = f"<details><summary>Details</summary>{''.join(tables[2:])}</details>" if self.details else ""
        return display.paragraphs(*filter(None, [self.answer, self.subject])) + "".join(tables[:2]) + details

    def _tables(self, details: bool) -> List[Record]:
        return [self.findings, Record(title="", header=[], rows=[], text=self.notes), *(self.details if details else ())]

    def plot(self, index: int = 0, ax: Any = None) -> Any:
        """Draws one of the ``figures``. ``ax``: axes to draw on, one for each panel. Needs Matplotlib; returns its figure."""
        from . import figures

        if not 0 <= index < len(self.figures):
            raise IndexError(f"figure {index}: the result has {len(self.figures)} figures")
        return figures.of_document(self.figures[index], ax)


def document_of(result: Record) -> Optional[Document]:
    """The document in the JSON of a result; None if it was stored without one."""
    return Document(result.document) if result.get("document") else None


def _cells(table: Record) -> List[List[str]]:
    return [row.cells for row in table.rows]


def _lines(table: Record) -> List[str]:
    rows = [table.header, *_cells(table)] if table.header and table.rows else _cells(table)
    return [*filter(None, [table.title]), *display.aligned(rows), *map(display.wrapped, table.text)]
