"""Sends data directories to a cluster and fetches them, by running ``entrain submit`` and ``entrain fetch``."""

import os
import tempfile
from pathlib import Path
from typing import NamedTuple, Optional, Sequence

from . import command
from .command import EntrainError
from .record import Record


class Access(NamedTuple):
    """How a command reaches the cluster. ``token`` is the secret itself."""

    addresses: Sequence[str]
    token: str
    ca: Optional[str]
    insecure: bool


def run(access: Access, *words: object) -> Record:
    """Runs a command that transfers files, and returns its result."""
    try:
        command.find()
    except EntrainError as error:
        raise EntrainError(f"files are sent and fetched by the engine, which pip installs with this package: {error}") from None
    with tempfile.TemporaryDirectory() as folder:
        token = Path(folder) / "token"
        with open(os.open(token, os.O_WRONLY | os.O_CREAT, 0o600), "w", encoding="ascii") as file:
            file.write(access.token + "\n")
        options = command.options({"address": ",".join(access.addresses), "token": token, "ca": access.ca, "insecure": access.insecure})
        return command.follow(*words, *options)[-1]
