"""A call of ``train``, which may or may not be iterated."""

import os
import sys
import threading
from collections import deque
from contextlib import closing
from typing import Any, Callable, Deque, Generator, List

from . import command
from .command import EntrainError
from .progress import Progress
from .record import Record


class Training(Generator[Record, None, None]):
    """The loops of a training. Iterate it to get each loop when it is complete.

    If it is not iterated, all loops are trained as soon as it is discarded or shown, or when the network is used again.
    """

    def __init__(self, loops: Generator[Record, None, None], total: int, failed: Callable[[EntrainError], None]) -> None:
        self._loops, self._total, self._failed = loops, total, failed
        self._begun = False
        self._trained: Deque[Record] = deque()
        self._process, self._starting = os.getpid(), threading.RLock()

    def wait(self) -> List[Record]:
        """Trains all remaining loops, and returns those that were not yet iterated."""
        self._begun = True
        with closing(Progress()) as progress, closing(self._loops):
            for loop in self._loops:
                self._trained.append(loop)
                done = len(self._trained)
                progress.show(Record(done=done, total=self._total, text=f"training: {done} of {self._total} loops"))
        return list(self._trained)

    def wait_unless_begun(self) -> None:
        """As :meth:`wait`, unless somebody iterates the loops. Other threads that call this meanwhile wait, too."""
        if self._process != os.getpid():
            if not self._begun:
                raise EntrainError("train() had not run when this process was forked; call train(...).wait() before you start workers")
            return
        with self._starting:
            if not self._begun:
                self.wait()

    def send(self, value: None) -> Record:
        """Returns the next loop, as ``next`` does. A training is a generator."""
        self._begun = True
        return self._trained.popleft() if self._trained else self._loops.send(value)

    def throw(self, *arguments: Any) -> Record:
        """Stops the training with a checkpoint, and raises the given exception, as in any generator."""
        self._begun = True
        self._trained.clear()
        return self._loops.throw(*arguments)

    def __repr__(self) -> str:
        self.wait_unless_begun()
        return f"trained up to loop {self._trained[-1].loop}" if self._trained else "training"

    def __del__(self) -> None:
        if self._process != os.getpid():
            return
        if sys.is_finalizing():
            if not self._begun and sys.stderr is not None:
                sys.stderr.write("entrain: train() has not run, because its result was kept, but never used; call train(...).wait()\n")
            return
        try:
            self.wait_unless_begun()
        except EntrainError as error:  # an exception cannot leave this method
            self._failed(error)
            command.warn(f"train() has failed: {error}")
