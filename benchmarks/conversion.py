"""Measures how the time of a conversion grows with the rows of a table. Needs pandas, PyArrow and openpyxl.

Each table has the spikes of 300 units at 10 Hz, with a trial every 10 s. It is converted in a heap of 1 GB.
"""

import argparse
import os
import subprocess
import tempfile
import time
from pathlib import Path

import numpy as np
import pandas as pd

UNITS = 300
RATE_HZ = 10
PERIOD_S = 10
# The rows of the larger table of each format. A sheet of Excel ends after about a million.
ROWS = {"csv": 10_000_000, "parquet": 20_000_000, "xlsx": 1_000_000}


def seconds(entrain: str, folder: Path, extension: str, rows: int) -> float:
    random = np.random.default_rng(1)
    duration_s = rows / UNITS / RATE_HZ
    table = pd.DataFrame({"unit": random.integers(UNITS, size=rows), "spike_time": np.sort(random.uniform(0, duration_s, rows)).round(6)})
    spikes, trials = folder / f"spikes.{extension}", folder / "trials.csv"
    {"csv": table.to_csv, "parquet": table.to_parquet, "xlsx": table.to_excel}[extension](spikes, index=False)
    pd.DataFrame({"start_time": np.arange(0, duration_s - 3, PERIOD_S)}).to_csv(trials, index=False)
    begin = time.perf_counter()
    subprocess.run(
        [entrain, "convert", spikes, folder / "converted.h5", "--trials", trials, "--window", "0s:3s"], check=True,
        stdout=subprocess.DEVNULL, env={**os.environ, "ENTRAIN_JAVA_OPTS": "-Xmx1g"})
    return time.perf_counter() - begin


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--entrain", default=str(Path(__file__).resolve().parent.parent / "entrain"), help="default: %(default)s")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        for kind, count in ROWS.items():
            small, large = (seconds(options.entrain, Path(work), kind, size) for size in (count // 10, count))
            print(f"{kind}: {small:.1f} s for {count // 10} rows, {large:.1f} s for {count}: {large / small:.1f} times as long", flush=True)
