"""Shows a warning that holds for a whole kind of fit once for each network, and not with each perturbation."""

import re
from pathlib import Path
from typing import Set, Tuple

from .record import Record

_KINDS = ("built_in_recovery", "undetermined_weights")
# A fit always shows all its warnings.
_FITS = ("fit", "cross-validate")
_shown: Set[Tuple[Path, str]] = set()


class Caveats:
    """Those of one command. Its results have the kind of each warning, but the messages that are issued come as plain text."""

    def __init__(self, command: str, directory: object) -> None:
        self._command, self._directory = command, Path(str(directory))
        self._messages: Set[str] = set()

    def find_in(self, result: Record) -> None:
        """Notes the caveats among the warnings of a result."""
        warnings = [*(result.get("warnings") or ()), *result.get("caveats", ())]
        self._messages.update(_letters(each["message"]) for each in warnings if isinstance(each, dict) and each.get("kind") in _KINDS)

    def is_repeated(self, message: str) -> bool:
        """Whether a message is a caveat that was shown for this network."""
        return _letters(message) in self._messages and self._command not in _FITS and self._key(message) in _shown

    def mark_as_shown(self, message: str) -> None:
        """Remembers a message if it is a caveat."""
        if _letters(message) in self._messages:
            _shown.add(self._key(message))

    def _key(self, message: str) -> Tuple[Path, str]:
        """The fits of a cross-validation count as one network."""
        network = self._directory.resolve()
        return network.parent if (network.parent / "cross-validation-plan.json").exists() else network, _letters(message)


def _letters(message: str) -> str:
    """A message without the folds that it names, and without the signs that mark options."""
    return re.sub(r"^fold \d+( \(similarly [\d, ]+\))?: |[\W_]", "", message)
