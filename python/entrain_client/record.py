"""Results that Entrain gives as JSON objects."""

from typing import Any, List


class Record(dict):
    """A dictionary whose entries can also be read as attributes: ``loop.correlation`` is ``loop["correlation"]``."""

    def __getattr__(self, name: str) -> Any:
        try:
            return self[name]
        except KeyError:
            raise AttributeError(f"there is no {name!r}; there are {', '.join(map(str, self))}") from None

    def __dir__(self) -> List[str]:
        return [*super().__dir__(), *self]

    def __repr__(self) -> str:
        return ", ".join(f"{name}={value!r}" for name, value in self.items())
