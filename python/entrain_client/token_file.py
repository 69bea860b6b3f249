"""Reads the file with the access token, if other users have no access to it."""

import os
import shlex
import stat
import sys
from pathlib import Path

from .command import EntrainError


def read_token(path: Path) -> str:
    """The permissions are those of the open file, so it cannot be replaced between the check and its use."""
    try:
        with path.open(encoding="ascii") as file:
            _require_private(path, os.fstat(file.fileno()))
            return file.read().strip()
    except OSError as e:
        raise EntrainError(f"{path}: the token cannot be read: {e.strerror}") from None
    except UnicodeDecodeError:
        raise EntrainError(f"{path}: does not contain a token") from None


def _require_private(path: Path, status: os.stat_result) -> None:
    if sys.platform == "win32":
        return  # the standard library cannot read access control lists
    if status.st_uid != os.getuid():
        raise EntrainError(f"{path}: belongs to uid {status.st_uid}: must belong to uid {os.getuid()}, the user of this process")
    permission = stat.S_IMODE(status.st_mode)
    if permission & ~0o600:
        raise EntrainError(
            f"{path}: has permission {permission:04o}: must be 0600 or stricter: other users must not read it; "
            f"run: chmod 0600 {shlex.quote(str(path))}")
