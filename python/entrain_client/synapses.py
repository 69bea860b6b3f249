"""Synapse tables: rows of different lengths."""

from typing import Tuple

import numpy as np


class Synapses:
    """Synapses in compressed rows, one row for each neuron.

    Row ``i`` has the partners ``indices[indptr[i]:indptr[i + 1]]`` with the weights ``data[indptr[i]:indptr[i + 1]]``, in ms. These are the
    names of SciPy: ``scipy.sparse.csr_matrix((s.data, s.indices, s.indptr), s.shape)`` makes a sparse matrix.

    In plastic synapses, a row belongs to the postsynaptic neuron, and the partners are its presynaptic neurons; those from ``neurons`` on
    are feed-forward neurons. In static synapses, a row belongs to the presynaptic neuron.
    """

    def __init__(self, indptr: np.ndarray, indices: np.ndarray, data: np.ndarray, partners: int) -> None:
        self.indptr = indptr
        self.indices = indices
        self.data = data
        self.shape = (len(indptr) - 1, partners)

    def __len__(self) -> int:
        return self.shape[0]

    def __getitem__(self, neuron: int) -> Tuple[np.ndarray, np.ndarray]:
        """Partners and weights of a neuron."""
        if not 0 <= neuron < len(self):
            raise IndexError(f"neuron {neuron}: must be from 0 to {len(self) - 1}")
        row = slice(self.indptr[neuron], self.indptr[neuron + 1])
        return self.indices[row], self.data[row]

    def toarray(self) -> np.ndarray:
        """All weights as a full matrix, with 0 where there is no synapse. Only for small networks."""
        matrix = np.zeros(self.shape, self.data.dtype)
        rows = np.repeat(np.arange(len(self)), np.diff(self.indptr))
        np.add.at(matrix, (rows, self.indices), self.data)
        return matrix

    def __repr__(self) -> str:
        return f"{len(self.data)} synapses in {len(self)} rows"
