#!/usr/bin/env python3
"""Writes two small data directories with the layout of TrainSpikingNet.jl beside this script, both with the same network.

exported: as tools/export-jld2.jl saves the current release: tables with rows of different length.
arrays: as earlier releases and the GPU version save them: arrays padded with zeros, and P as full matrices.

Julia stores the first dimension last, so the shapes here are reversed: (tasks, neurons, time) is time x neurons x tasks in Julia.
"""

from collections.abc import Sequence
from pathlib import Path

import h5py
import numpy as np

N, NE, K, L, LX, TASKS = 24, 12, 2, 3, 2, 2
STIMULUS_STEPS, TRAINED_STEPS, ROWS = 20, 400, 4
PARAMETERS = f"""\
PPrecision = Float32
PScale = 1
FloatPrecision = Float32
IntPrecision = UInt32
PType = LinearAlgebra.Symmetric
seed = nothing
rng_func = (gpu = :(CUDA.RNG()), cpu = :(Random.default_rng()))
example_neurons = 5
wid = 10
maxrate = 500
penlambda = 0.8
penlamFF = 1.0
penmu = 0.01
learn_every = 10.0
train_duration = 40.0
stim_on = 8.0
stim_off = 10.0
train_time = 50.0
dt = 0.1
Nsteps = 500
u0_skip_time = 5.0
u0_ncells = 10
Ncells = {N}
Ne = {NE}
Ni = {N - NE}
tau_meme = 10
tau_memi = 10
K = {K}
L = {L}
LX = {LX}
Lexc = {L}
Linh = {L}
X_bal = [{", ".join(["1.5"] * NE + ["1.25"] * (N - NE))}]
vre = 0.0
threshe = 1.0
threshi = 1.0
refrac = 0.1
tau_bale = 3
tau_bali = 3
tau_plas = 150
noise_model = current
sig = 0.2
correlation_var = utotal
genXStim_file = /julia/src/genXStim-ornstein-uhlenbeck.jl
cellModel_file = /julia/src/cellModel-LIF.jl
cellModel_args.vre = 0.0
choose_task_func = (iloop, ntasks)->begin iloop % ntasks + 1 end
lucky_number = 7
"""


def save(file: Path, **datasets: np.ndarray) -> None:
    """Writes a file with the header of JLD2 files."""
    with h5py.File(file, "w", userblock_size=512, libver="latest") as target:
        for name, values in datasets.items():
            target[name.replace("__", "/")] = values
    with open(file, "r+b") as target:
        target.write(b"HDF5-based Julia Data Format, version 0.1.1\0 (Julia 1.8.5 64-bit linux on x86_64)\0")


def save_rows(folder: Path, name: str, rows: Sequence[np.ndarray], suffix: str = "", dtype: type[np.number] = np.float32) -> None:
    """A table with a row for each neuron, in both layouts."""
    offsets = np.cumsum([0] + [len(row) for row in rows])
    flat = {f"{name}__offsets": offsets, f"{name}__values": np.concatenate(rows).astype(float)}
    save(folder / "exported" / f"{name}{suffix}.jld2", **flat)
    padded = np.zeros((N, max(map(len, rows))), dtype)
    for neuron, row in enumerate(rows):
        padded[neuron, : len(row)] = row
    save(folder / "arrays" / f"{name}{suffix}.jld2", **{name: padded})


def save_both(folder: Path, name: str, values: np.ndarray, suffix: str = "") -> None:
    for layout in ("exported", "arrays"):
        save(folder / layout / f"{name}{suffix}.jld2", **{name: values.astype(np.float32)})


def main() -> None:
    folder = Path(__file__).parent
    random = np.random.default_rng(5)
    for layout in ("exported", "arrays"):
        (folder / layout).mkdir(exist_ok=True)
    (folder / "exported" / "param.txt").write_text(PARAMETERS)

    others = [np.delete(np.arange(1, N + 1), neuron) for neuron in range(N)]
    save_rows(folder, "w0Index", [np.sort(random.choice(each, 2 * K, replace=False)) for each in others], dtype=np.int64)
    save_rows(folder, "w0Weights", [np.full(2 * K, 2.0 if neuron < NE else -2.0) for neuron in range(N)])

    inputs = [2 * L - neuron % 3 for neuron in range(N)]
    save_rows(folder, "wpIndexIn", [np.sort(random.choice(N, n, replace=False)) + 1 for n in inputs], dtype=np.int64)
    with h5py.File(folder / "arrays" / "wpIndexIn.jld2", "r") as file:
        table = file["wpIndexIn"][:]
    save(folder / "arrays" / "wpIndexIn.jld2", wpIndexIn=table.T)  # the first releases store this table the other way round
    for suffix in ("", "-ckpt3"):
        save_rows(folder, "wpWeightIn", [random.normal(0, 3, n).astype(np.float32) for n in inputs], suffix)
        save_both(folder, "wpWeightX", random.normal(0, 1, (LX, N)), suffix)

    matrices = np.zeros((N, LX + 2 * L, LX + 2 * L), np.float32)
    for neuron, n in enumerate(inputs):
        factor = random.normal(0, 0.1, (LX + n, LX + n))
        matrices[neuron, : LX + n, : LX + n] = (np.eye(LX + n) + factor @ factor.T).astype(np.float32)
    triangles = [matrix[np.tril_indices(LX + n)] for matrix, n in zip(matrices, inputs)]
    save_rows(folder, "P", triangles, "-ckpt3")
    save(folder / "arrays" / "P-ckpt3.jld2", P=matrices)

    save_both(folder, "X_stim", random.normal(0, 0.3, (TASKS, N, STIMULUS_STEPS)))
    save_both(folder, "utarg", 0.5 * np.sin(random.uniform(0, 6, (TASKS, N, 1)) + np.arange(ROWS)))
    save_both(folder, "rateX", random.uniform(0, 0.005, (LX, TRAINED_STEPS)))  # probabilities per step: 0 to 50 Hz


if __name__ == "__main__":
    main()
