"""Files of a result that are read later, when another call may have replaced them."""

import hashlib
import io
import os
from pathlib import Path
from typing import BinaryIO, Optional, Tuple

import h5py

from .command import EntrainError

# A larger file is not kept in memory, because it may never be used, and a scan has many.
_MAX_KEPT_BYTES = 32 << 20


class KeptFile:
    """An HDF5 file as it is now, which may be missing. It never gives the content of a later one."""

    def __init__(self, path: Path, sha256: Optional[str] = None) -> None:
        """``sha256``: the first digits of its checksum, if another call may have written it already; empty if the result has none."""
        self.path = path.absolute()
        self._content: Optional[bytes] = None
        self._version: Optional[Tuple[int, int, int]] = None
        self._sha256 = sha256
        if sha256 == "":
            return
        try:
            with path.open("rb") as source:
                found = os.fstat(source.fileno())
                self._version = _version(found)
                self._content = source.read() if found.st_size <= _MAX_KEPT_BYTES else None
        except (FileNotFoundError, NotADirectoryError):
            pass

    def open(self, advice: str) -> h5py.File:  # noqa: A003
        """Opens it for reading. ``advice``: what to do if it is missing."""
        if self._content is not None:
            self._require_own(io.BytesIO(self._content), advice)
            return h5py.File(io.BytesIO(self._content), "r")
        if self._version is None or not self.path.exists():
            raise EntrainError(f"{self.path}: there is no such file; {advice}")
        with self.path.open("rb") as content:
            self._require_own(content, advice)
        source = h5py.File(self.path, "r")
        if _version(self.path.stat()) != self._version:
            source.close()
            raise EntrainError(f"{self.path}: was replaced by a later call; give each call its own folder with save_in")
        return source

    def _require_own(self, content: BinaryIO, advice: str) -> None:
        if self._sha256 is not None:
            digest = hashlib.sha256()
            while block := content.read(1 << 20):
                digest.update(block)
            if not digest.hexdigest().startswith(self._sha256):
                raise EntrainError(f"{self.path}: was replaced by a later call; {advice}")


def _version(found: os.stat_result) -> Tuple[int, int, int]:
    return found.st_ino, found.st_size, found.st_mtime_ns
