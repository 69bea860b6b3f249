#!/usr/bin/env python3
"""Runs the notebook from its first cell to its last: run_notebook.py [--save]. With --save, the file gets the new outputs."""

import sys
from pathlib import Path

import nbformat
from nbclient import NotebookClient

FILE = Path(__file__).parents[1] / "entrain.ipynb"

notebook = nbformat.read(FILE, as_version=4)
NotebookClient(notebook, timeout=600, kernel_name="python3", resources={"metadata": {"path": str(FILE.parent)}}).execute()
figures = sum("image/png" in output.get("data", {}) for cell in notebook.cells for output in cell.get("outputs", []))
print(f"{len(notebook.cells)} cells, {figures} figures")
if "--save" in sys.argv:
    for cell in notebook.cells:
        cell.metadata.pop("execution", None)  # the times of the execution
    nbformat.write(notebook, FILE)
