"""Shows the options that a function takes as ``**options`` in its signature, for ``help`` and for completion in notebooks."""

import inspect
from typing import TYPE_CHECKING, Any, Callable, TypeVar

if TYPE_CHECKING:
    from typing_extensions import Unpack
else:
    Unpack = None  # it stands only in quoted annotations

__all__ = ["Unpack", "takes"]

_Function = TypeVar("_Function", bound=Callable[..., Any])


def takes(options: type) -> Callable[[_Function], _Function]:
    """A decorator for a function whose ``**options`` are the keys of this TypedDict."""

    def decorate(function: _Function) -> _Function:
        signature = inspect.signature(function)
        *named, rest = signature.parameters.values()
        for name, annotation in options.__annotations__.items():
            if name not in signature.parameters:
                named.append(inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY, default=None, annotation=annotation))
        setattr(function, "__signature__", signature.replace(parameters=[*named, rest]))
        return function

    return decorate
