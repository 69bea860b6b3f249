"""Sends data directories to a cluster and fetches them, by running ``entrain submit`` and ``entrain fetch``."""

import os
import tempfile
from pathlib import Path
from typing import NamedTuple, Optional, Sequence

from . import command
from .command import EntrainError
from .record import Record


class RefusedError(EntrainError):
    """The target of a request does not exist, or its state does not allow the request."""


class Access(NamedTuple):
    """How a command reaches the cluster. ``token`` is the secret itself."""

    addresses: Sequence[str]
    token: str
    ca: Optional[str]
    insecure: bool


def has_engine() -> bool:
    """Whether this machine can run the commands. If not, ``http_upload`` and ``http_download`` do a simpler transfer."""
    try:
        command.ready()
    except EntrainError:
        return False
    return True


def run(access: Access, *words: object) -> Record:
    """Runs a command that transfers files, and returns its result."""
    with tempfile.TemporaryDirectory() as folder:
        token = Path(folder) / "token"
        with open(os.open(token, os.O_WRONLY | os.O_CREAT, 0o600), "w", encoding="ascii") as file:
            file.write(access.token + "\n")
        options = command.options({"address": ",".join(access.addresses), "token": token, "ca": access.ca, "insecure": access.insecure})
        return command.follow(*words, *options)[-1]
