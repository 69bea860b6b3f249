"""Opens or imports a data directory."""

import json
import os
from pathlib import Path
from typing import Any, Mapping, Optional, Union

from . import alignment, atomic_file, command, data
from .command import EntrainError
from .data_directory import Experiment, PARAMETERS
from .options import ImportOptions
from .recordings import FittedNetwork
from .results import PerturbationResults
from .signatures import Unpack, takes
from .task import RESULT, TaskNetwork

_WRITTEN_HERE = "# Written by entrain_client. Parameters that are given to open() replace this file.\n"


def open(directory: "Union[str, os.PathLike[str]]", **parameters: object) -> Experiment:  # noqa: A001
    """Opens a data directory.

    ``parameters`` are written to its ``entrain.conf``: ``open("my-data", Ncells=1000, stim_off="1 s")``. Numbers without a unit have that
    of the parameter list. A block, such as the equations of ``cell_model``, is a dictionary. Those that are left out have their defaults;
    a network that was initialised otherwise is refused when it is used, unless :meth:`Experiment.init` is called first.

    A file that you have written yourself is never replaced. Without parameters, the file is used as it is; ``init`` creates one with
    default parameters if there is none. A directory that :func:`fit` has made gives a :class:`FittedNetwork`, and one of
    :func:`train_task` a :class:`TaskNetwork`.
    """
    directory = Path(directory)
    if directory.is_file():
        raise EntrainError(f"{directory}: is a file, not a data directory; Recording() opens a converted recording")
    if (directory / "cross-validation-plan.json").exists():
        raise EntrainError(f"{directory}: has the fits of a cross-validation; open it with CrossValidation.open(), or open one of them")
    if parameters:
        _write_parameters(directory / PARAMETERS, parameters)
    elif alignment.read_json(directory / "provenance.json").get("selection") and alignment.recording_files(directory):
        return FittedNetwork.open(directory)
    elif (directory / RESULT).is_file() and (directory / "task.h5").is_file():
        return TaskNetwork(directory)
    network = Experiment(directory)
    network._stated = parameters
    return network


@takes(ImportOptions)
def import_run(
    source: "Union[str, os.PathLike[str]]",
    directory: "Union[str, os.PathLike[str]]",
    restore: Union[int, str, None] = None,
    **options: "Unpack[ImportOptions]",
) -> Experiment:
    """Imports a data directory of TrainSpikingNet.jl. ``restore``: its checkpoint. Other options are those of ``entrain import``."""
    command.run("import", os.fspath(source), os.fspath(directory), *command.options({"restore": restore, **options}))
    return Experiment(directory)


def perturb(directory: "Union[str, os.PathLike[str]]", trials: Optional[int] = None, **options: Any) -> PerturbationResults:
    """Tests what a change to some neurons or synapses does; see :meth:`Experiment.perturb`.

    >>> entrain.perturb("my-network", 40, silence="area == 'ALM'", during_s=(0, 0.5)).plot()
    """
    return Experiment(directory).perturb(trials, **options)


def _write_parameters(file: Path, parameters: Mapping[str, object]) -> None:
    """Keeps what stands before the marker: the parameters that ``init`` has chosen."""
    chosen, marker, _ = (file.read_text(encoding="utf-8") if file.exists() else _WRITTEN_HERE).partition(_WRITTEN_HERE)
    if not marker:
        raise EntrainError(f"{file}: was not written by Python; change the parameters there, or give another directory")
    lines = [f"{name} = {_written(name, value)}\n" for name, value in parameters.items()]
    command.ready()  # nothing is created if it cannot be used
    file.parent.mkdir(parents=True, exist_ok=True)
    atomic_file.write(file, (chosen + _WRITTEN_HERE + "".join(lines)).encode("utf-8"))


def _written(name: str, value: object) -> str:
    """A value as JSON. Each entry of a dictionary has its own line, so that messages can name it."""
    return json.dumps(data.parameter(name, value), ensure_ascii=False, indent=2 if isinstance(value, dict) else None)
