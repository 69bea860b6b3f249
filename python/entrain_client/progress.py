"""Shows how far a command is: a bar in notebooks, one line in terminals, nothing elsewhere."""

import html
import sys
from typing import Any, Optional

from .record import Record


class Progress:
    """Shows what a command reports about its progress."""

    def __init__(self) -> None:
        self._bar = _notebook_display()
        self._length = 0

    def show(self, status: Record) -> None:
        """Shows the steps that are ``done`` of a ``total``, and the ``text`` that describes them."""
        if self._bar is not None:
            size = f' value="{status.done}" max="{status.total}"' if status.total > 1 else ""
            self._show(f"<progress{size}></progress> {html.escape(status.text)}")
        elif sys.stderr.isatty():
            print("\r" + status.text.ljust(self._length), end="", file=sys.stderr, flush=True)
            self._length = len(status.text)

    def close(self) -> None:
        """Removes what was shown."""
        if self._bar is not None:
            self._show("")
        elif self._length:
            print("\r" + " " * self._length + "\r", end="", file=sys.stderr, flush=True)
            self._length = 0

    def _show(self, text: str) -> None:
        from IPython.display import HTML

        assert self._bar is not None
        self._bar.update(HTML(text))


def _notebook_display() -> Optional[Any]:
    """A place for output in the current cell; none outside of notebooks."""
    if "IPython" not in sys.modules:
        return None
    from IPython import get_ipython
    from IPython.display import HTML, display

    shell = get_ipython()
    return display(HTML(""), display_id=True) if shell is not None and hasattr(shell, "kernel") else None
