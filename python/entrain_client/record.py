"""Results that Entrain gives as JSON objects."""

from typing import Any, Dict, List


class Record(Dict[str, Any]):
    """A dictionary whose entries can also be read as attributes: ``loop.correlation`` is ``loop["correlation"]``."""

    def __getattr__(self, name: str) -> Any:
        try:
            return self[name]
        except KeyError:
            raise AttributeError(f"there is no {name!r}; there are {', '.join(map(str, self))}") from None

    def to_pandas(self) -> Any:
        """A DataFrame, if this is a table with an array for each column. Needs pandas."""
        import pandas

        return pandas.DataFrame(dict(self))

    def __dir__(self) -> List[str]:
        return [*super().__dir__(), *self]

    def __repr__(self) -> str:
        return ", ".join(f"{name}={value!r}" for name, value in self.items())
