"""What this package raises, and what it warns of."""


class EntrainError(Exception):
    """Entrain has refused something or has failed. The message is that of the command or of the cluster."""


class EntrainWarning(UserWarning):
    """Something that must be known before a result is used."""
