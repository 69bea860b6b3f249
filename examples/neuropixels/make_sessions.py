"""Rewrites public Neuropixels sessions from R files as NumPy files that `entrain convert` reads. Needs the package rdata (1.0 or later).

The recordings are those of Steinmetz, Zatka-Haas, Carandini and Harris (2019, Nature 576:266), CC BY 4.0, in excerpts of 400 ms. The files
session1.rds to session18.rds are in the folder "sessions" of
https://github.com/nicolecshum/Predictive-modeling-for-mouse-decision-making-by-neural-activity
"""

import argparse
from pathlib import Path

import numpy as np
import rdata

MAX_COUNT = np.iinfo(np.uint8).max


def rewrite(source: Path, folder: Path) -> Path:
    """Writes a session into a file that is named after its mouse and its date. The counts are by trial, bin of 10 ms and unit."""
    session = rdata.read_rds(source)
    counts = np.stack([np.asarray(trial).T for trial in session["spks"]])
    if not np.isin(counts, np.arange(MAX_COUNT + 1)).all():
        raise ValueError(f"spks must have whole numbers from 0 to {MAX_COUNT}")
    target = folder / f"{session['mouse_name'][0].lower()}-{session['date_exp'][0]}.npz"
    np.savez_compressed(
        target, counts=counts.astype(np.uint8), unit_area=np.asarray(session["brain_area"], dtype=str),
        trial_contrast_left=np.ravel(session["contrast_left"]), trial_contrast_right=np.ravel(session["contrast_right"]))
    return target


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="for the NumPy files")
    parser.add_argument("sessions", type=Path, nargs="+", metavar="RDS", help="the R files")
    options = parser.parse_args()
    options.folder.mkdir(parents=True, exist_ok=True)
    for source in options.sessions:
        try:
            print(f"wrote {rewrite(source, options.folder)}")
        except (OSError, ValueError, NotImplementedError) as error:
            parser.error(f"{source}: {error}")
        except KeyError as error:
            parser.error(f"{source}: has no field {error}, so it is not one of these sessions")


if __name__ == "__main__":
    main()
