"""Replaces a file so that other calls read either the old content or the new one."""

import secrets
from pathlib import Path


def write(file: Path, content: bytes) -> None:
    """Leaves the file as it is if it has this content."""
    if file.is_file() and file.read_bytes() == content:
        return
    target = file.resolve()  # a link stays one
    temporary = target.with_name(f".{target.name}.{secrets.token_hex(4)}.tmp")
    try:
        temporary.write_bytes(content)
        temporary.replace(target)
    finally:
        temporary.unlink(missing_ok=True)
