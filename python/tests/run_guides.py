"""Runs the Python of each how-to guide twice: run_guides.py [PAGE...]. A page continues with the names of those before it."""

import contextlib
import io
import re
import shutil
import subprocess
import sys
from pathlib import Path

import h5py
import numpy as np

ROOT = Path(__file__).resolve().parents[2]
TUTORIALS = ("signals", "task")
PAGES = ("study", "recordings", "fitting", "perturbations", "analysis", "export", "sweeps", "connectomes", "embedding", "cells", *TUTORIALS)


def text(page: str) -> str:
    """The study is a section of the README of the package; the other pages are how-to guides, or a tutorial."""
    if page == "study":
        readme = (ROOT / "python/README.md").read_text(encoding="utf-8")
        return readme.split("\n## From a recording to a network\n")[1].split("\n## ")[0]
    return (ROOT / "docs" / ("tutorials" if page in TUTORIALS else "how-to") / f"{page}.md").read_text(encoding="utf-8")


def code(page: str) -> str:
    return "\n".join(re.findall(r"(?ms)^```python\n(.*?)^```$", text(page)))


def run(pages: "list[str]") -> "tuple[str, dict[Path, int]]":
    """Returns what the pages print, and when each checkpoint was written."""
    names: "dict[str, object]" = {}
    printed = io.StringIO()
    for page in pages:
        Path(f"{page}.py").write_text(code(page), encoding="utf-8")
        with contextlib.redirect_stdout(printed):
            exec(compile(code(page), f"{page}.py", "exec"), names)
        print("done:", page, flush=True)
    return printed.getvalue(), {file: file.stat().st_mtime_ns for file in Path().rglob("*ckpt*")}


def write_psths() -> None:
    """Short ramps stand in for the files that the page on embedding asks its readers to download."""
    random = np.random.default_rng(1)
    for side in ("left", "right"):
        with h5py.File(f"movingrate_Pyr1Hz_lick{side}.jld", "w") as file:
            file["Pyr"] = np.linspace(random.uniform(2, 12, 60), random.uniform(2, 12, 60), 40)


def main(pages: "list[str]") -> None:
    for example, folder in (("two-areas", "two-areas"), ("recording", "session")):
        subprocess.run([sys.executable, ROOT / f"examples/{example}/make_session.py", folder], check=True)
    shutil.copytree(ROOT / "examples/connectome", "my-connectome")
    write_psths()
    (first, checkpoints), (second, later) = run(pages), run(pages)
    assert first == second, f"the first run has printed\n{first}\nand the second one\n{second}"
    assert checkpoints and checkpoints == later, f"the second run has trained: {sorted(later.items() - checkpoints.items())}"
    print(first)


if __name__ == "__main__":
    main(sys.argv[1:] or list(PAGES))
