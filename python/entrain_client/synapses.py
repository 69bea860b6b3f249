"""Synapse tables: rows of different lengths."""

from typing import Any, Optional, Tuple

import numpy as np

from .identifiers import by_id
from .record import Record


class Synapses:
    """Synapses in compressed rows, one row for each neuron. :meth:`to_matrix` gives static and plastic ones in the same form.

    Row ``i`` has the partners ``indices[indptr[i]:indptr[i + 1]]`` with the weights ``data[indptr[i]:indptr[i + 1]]``, in ms. These are the
    names of SciPy: ``scipy.sparse.csr_matrix((s.data, s.indices, s.indptr), s.shape)`` makes a sparse matrix.

    In plastic synapses, a row belongs to the postsynaptic neuron, and the partners are its presynaptic neurons; those from ``neurons`` on
    are feed-forward neurons. In static synapses, a row belongs to the presynaptic neuron.

    ``unit_ids``: the id of the neuron of each row in the recording. ``partner_ids``: those of the columns; feed-forward neurons are called
    ``"input 0"`` and so on.
    """

    def __init__(
        self, indptr: np.ndarray, indices: np.ndarray, data: np.ndarray, partners: int, unit_ids: Optional[np.ndarray] = None,
        rows_are_postsynaptic: bool = True,
    ) -> None:
        self.indptr = indptr
        self.indices = indices
        self.data = data
        self.shape = (len(indptr) - 1, partners)
        self.unit_ids: np.ndarray = np.arange(len(self)) if unit_ids is None else unit_ids
        inputs = [f"input {number}" for number in range(partners - len(self))]
        self.partner_ids: np.ndarray = by_id(np.array([*self.unit_ids.tolist(), *inputs], dtype=object)) if inputs else self.unit_ids
        self._axes = ("post_id", "pre_id") if rows_are_postsynaptic else ("pre_id", "post_id")

    def __len__(self) -> int:
        return self.shape[0]

    def __getitem__(self, neuron: int) -> Tuple[np.ndarray, np.ndarray]:
        """Partners and weights of a neuron."""
        if not 0 <= neuron < len(self):
            raise IndexError(f"neuron {neuron}: must be from 0 to {len(self) - 1}")
        row = slice(self.indptr[neuron], self.indptr[neuron + 1])
        return self.indices[row], self.data[row]

    def _ends(self) -> Tuple[np.ndarray, np.ndarray]:
        """The postsynaptic and the presynaptic neuron of each synapse."""
        rows = np.repeat(np.arange(len(self)), np.diff(self.indptr))
        return (rows, self.indices) if self._axes[0] == "post_id" else (self.indices, rows)

    def to_matrix(self, *, sparse: bool = False, inputs: bool = False) -> Any:
        """The weights in ms, ``matrix[post, pre]``, as :meth:`Experiment.init` and :meth:`Experiment.rewire` take them.

        It has a row and a column for each neuron, and 0 where there is no synapse. ``sparse``: a CSR matrix of SciPy in place of an array.
        ``inputs``: whether the columns of the feed-forward neurons follow, which only plastic synapses have.

        >>> total = network.static_synapses().to_matrix() + network.plastic_synapses().to_matrix()
        """
        shape = self.shape if inputs else (len(self), len(self))
        post, pre = self._ends()
        kept = pre < shape[1]
        if sparse:
            import scipy.sparse

            return scipy.sparse.csr_matrix((self.data[kept], (post[kept], pre[kept])), shape)
        matrix = np.zeros(shape, self.data.dtype)
        np.add.at(matrix, (post[kept], pre[kept]), self.data[kept])
        return matrix

    def toarray(self) -> np.ndarray:
        """A full matrix ``matrix[post, pre]``, as from :meth:`to_matrix` with the columns of the feed-forward neurons."""
        matrix: np.ndarray = self.to_matrix(inputs=True)
        return matrix

    def to_pandas(self, matrix: bool = False) -> Any:
        """A DataFrame with a row for each synapse: ``post_id``, ``pre_id`` and ``weight_ms``. Needs pandas.

        ``matrix``: instead, :meth:`toarray` with the ids as the labels of its rows and columns.
        """
        import pandas

        if matrix:
            labels = pandas.Index(self.unit_ids, name="post_id"), pandas.Index(self.partner_ids, name="pre_id")
            return pandas.DataFrame(self.toarray(), *labels)
        rows, columns = self._axes
        ids = {rows: np.repeat(self.unit_ids, np.diff(self.indptr)), columns: self.partner_ids[self.indices]}
        return Record(ids, weight_ms=self.data).to_pandas()

    def __repr__(self) -> str:
        return f"{len(self.data)} synapses in {len(self)} rows"
