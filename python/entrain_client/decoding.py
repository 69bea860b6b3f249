"""The scores of the readout of a fit."""

from typing import Optional

import numpy as np

from .record import Record


def readout_scores(stored: Optional[Record]) -> Optional[Record]:
    """The scores as the engine gives them, but with the windows as a table, in which NaN stands for a score that is not known."""
    if not stored:
        return None
    table = Record({end: np.array([window[end] for window in stored.windows]) for end in ("from_s", "to_s")})
    for trials in ("held_out", "simulated"):
        for column, part in ((trials, "value"), (f"{trials}_error", "error")):
            table[column] = np.array([window[trials][part] if window[trials] else np.nan for window in stored.windows])
    return Record(stored, windows=table)
