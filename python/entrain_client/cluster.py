"""Runs on a cluster, over the control API."""

import json
import os
import ssl
import time
import urllib.parse
import uuid
from pathlib import Path
from typing import Any, Iterable, Iterator, List, Mapping, Optional, Sequence, Union

import numpy as np

from . import arguments, command, data, jobs, new_trials, scan_request, transfer
from .arguments import Drive
from .command import EntrainError
from .document import document_of
from .given_tables import saved_perturbation, saved_sources
from .http_connection import Connection, NoNodeAnswersError
from .messages import folder_for_arguments
from .options import (
    CrossValidateOptions, EmbedOptions, FileOrData, FitOptions, InitOptions, PerturbOptions, SweepOptions, TestOptions, Time,
    TrainTaskOptions)
from .record import Record
from .signatures import Unpack, takes
from .task import saved_task
from .token_file import read_token
from .units import Neurons

_ENDED = ("completed", "stopped", "cancelled", "failed", "lost")
_WAIT_S = 15
_RETRY_S = 60


def connect(
    url: "str | Iterable[str] | None" = None,
    token: Union[str, Path, None] = None,
    ca: Union[str, Path, None] = None,
    *,
    insecure: bool = False,
) -> "Cluster":
    """Connects to a cluster.

    ``url``: the API address of a node, such as ``http://127.0.0.1:25580``, or several, which are tried in this order (default:
    $ENTRAIN_ADDRESS, or port 25580 of this machine). ``token``: the access token, or the path of its private file (default:
    $ENTRAIN_TOKEN, or ~/.entrain/token). ``ca``: file ``ca.pem`` of the cluster, for https addresses (default: $ENTRAIN_CA).
    ``insecure``: allow ``http://`` for other machines, in a network in which you trust everyone (default: if $ENTRAIN_INSECURE is 1).
    """
    url = url or os.environ.get("ENTRAIN_ADDRESS") or "http://127.0.0.1:25580"
    token = token or Path(os.environ.get("ENTRAIN_TOKEN") or Path.home() / ".entrain" / "token")
    ca = ca or os.environ.get("ENTRAIN_CA")
    context = ssl.create_default_context(cafile=ca) if ca else None
    insecure = insecure or os.environ.get("ENTRAIN_INSECURE") == "1"
    cluster = Cluster(url.split(",") if isinstance(url, str) else url, _secret(token), context, ca, insecure)
    cluster.nodes()  # reports a wrong address or token here
    return cluster


def _secret(token: Union[str, Path]) -> str:
    path = Path(token)
    if isinstance(token, Path) or os.sep in str(token) or path.is_file():
        return read_token(path.expanduser())
    return token


class Cluster:
    """A cluster of nodes. Created by :func:`connect`."""

    def __init__(
        self,
        addresses: Iterable[str],
        token: str,
        context: Optional[ssl.SSLContext],
        ca: Union[str, Path, None] = None,
        insecure: bool = False,
    ) -> None:
        self._connection = Connection(addresses, token, context, insecure)
        self._ca = None if ca is None else os.path.abspath(ca)

    def __repr__(self) -> str:
        return f"cluster at {self._connection.addresses[0]}"

    def nodes(self) -> List[Record]:
        """The nodes of the cluster."""
        return self.request("GET", "nodes")["nodes"]

    def missing_nodes(self) -> List[Record]:
        """The nodes that are unreachable, lost or stopped: their ``name``, their ``status``, and ``since`` when."""
        return self.request("GET", "nodes")["missing"]

    def submit(
        self,
        directory: Union[str, Path],
        loops: Optional[int] = None,
        key: Optional[str] = None,
        *,
        until: Optional[int] = None,
        priority: Optional[int] = None,
        nodes: Optional[int] = None,
        send_as: Optional[str] = None,
        **settings: object,
    ) -> "Run":
        """Submits a run and returns it.

        ``loops``: the number of training loops. ``directory``: data directory, relative to the root of the cluster. If only this machine
        has it, it is sent first, under its own name or as ``send_as``: up to 16 GiB, without links and plugins. ``key``: submissions with
        the same key create only one run. ``until``, in place of ``loops``: train up to this loop, from the latest checkpoint. ``priority``:
        runs with a higher one go first. ``nodes``: train on exactly so many (default: on those free ones that make it faster).
        ``settings``: as in the control API, such as ``checkpoint_loops=10``, ``init_tasks=1`` or ``restore="latest"``.
        """
        if (loops is None) == (until is None):
            raise EntrainError("submit: needs either loops or until")
        settings = {"loops": loops, **settings} if until is None else {"loops": until, "total": True, **settings}
        return self._submit(directory, settings, priority or 0, nodes, send_as, key)

    def _submit(
        self,
        directory: Union[str, Path],
        settings: Mapping[str, Any],
        priority: int,
        nodes: Optional[int],
        send_as: Optional[str],
        key: Optional[str],
    ) -> "Run":
        """Only a submission that may have something to send needs the ``entrain`` command."""
        job = settings.get("job", {})
        paths = [str(directory), *(job[field] for field in jobs.file_fields(job)), *job.get("rates", ())]
        if send_as is not None or job.get("sources") or any(os.path.exists(path) for path in paths):
            given = {"settings": json.dumps(settings, default=_number), "priority": priority, "nodes": nodes, "as": send_as, "key": key}
            return Run(self, self._transfer("submit", directory, *command.options(given, joined=True))["id"])
        body = {"directory": str(directory), "settings": settings, "priority": priority, "nodes": nodes}
        return Run(self, self.request("POST", "runs", body, key)["id"])

    def _transfer(self, *words: object) -> Record:
        connection = self._connection
        return transfer.run(transfer.Access(connection.addresses, connection.token, self._ca, connection.insecure), *words)

    @takes(InitOptions)
    def submit_init(
        self,
        directory: Union[str, Path],
        rates: FileOrData = None,
        targets: FileOrData = None,
        *,
        priority: int = 0,
        nodes: Optional[int] = None,
        send_as: Optional[str] = None,
        key: Optional[str] = None,
        **options: "Unpack[InitOptions]",
    ) -> "Run":
        """Lets the cluster do what :meth:`Experiment.init` does, and returns the run.

        ``priority``, ``nodes``, ``send_as`` and ``key`` are those of :meth:`submit`.
        """
        given = dict(options, rates=rates, targets=targets)
        with folder_for_arguments() as folder, saved_sources(Path(folder), given, Path(directory)) as passed:
            job = jobs.of("init", {name: passed.pop(name, None) for name in ("set", "inputs", "bin")})
            job["sources"] = command.options(passed, joined=True)
            return self._submit(directory, {"job": job}, priority, nodes, send_as, key)

    @takes(FitOptions)
    def submit_fit(
        self,
        directory: Union[str, Path],
        recording: Union[str, "os.PathLike[str]", None] = None,
        *,
        priority: int = 0,
        nodes: Optional[int] = None,
        send_as: Optional[str] = None,
        key: Optional[str] = None,
        **options: "Unpack[FitOptions]",
    ) -> "Run":
        """Lets the cluster do what :func:`fit` does, and returns the run. The recording is sent if only this machine has it.

        ``priority``, ``nodes``, ``send_as`` and ``key`` are those of :meth:`submit`.

        >>> run = cluster.submit_fit("areas", "two-areas.h5", seed=1)
        >>> run.wait()
        >>> network = entrain.open(run.fetch())
        """
        job = jobs.of("fit", {"recording": recording, **arguments.fit(options, recording)})
        return self._submit(directory, {"job": job}, priority, nodes, send_as, key)

    @takes(CrossValidateOptions)
    def submit_cross_validation(
        self,
        directory: Union[str, Path],
        recording: Union[str, "os.PathLike[str]", None] = None,
        *,
        priority: int = 0,
        nodes: Optional[int] = None,
        send_as: Optional[str] = None,
        key: Optional[str] = None,
        **options: "Unpack[CrossValidateOptions]",
    ) -> "Run":
        """Lets the cluster do what :func:`cross_validate` does, and returns the run. Other options are those of :meth:`submit_fit`."""
        job = jobs.of("cross-validate", {"recording": recording, **arguments.fit(options, recording)})
        return self._submit(directory, {"job": job}, priority, nodes, send_as, key)

    @takes(EmbedOptions)
    def submit_embed(
        self,
        directory: Union[str, Path],
        rates: FileOrData,
        *,
        trials: Optional[int] = None,
        priority: int = 0,
        nodes: Optional[int] = None,
        send_as: Optional[str] = None,
        key: Optional[str] = None,
        **options: "Unpack[EmbedOptions]",
    ) -> "Run":
        """Lets the cluster do what :func:`embed` does, and returns the run. Other options are those of :meth:`submit_fit`.

        After a fetch, :func:`embed` with the same arguments returns the results at once.
        """
        with folder_for_arguments() as folder, saved_sources(Path(folder), dict(options, rates=rates, ntrials=trials)) as passed:
            return self._submit(directory, {"job": jobs.of("embed", passed)}, priority, nodes, send_as, key)

    @takes(TrainTaskOptions)
    def submit_train_task(
        self,
        directory: Union[str, Path],
        inputs: FileOrData,
        outputs: FileOrData,
        *,
        step: Optional[Time] = None,
        held_out_trials: Optional[Iterable[Any]] = None,
        priority: int = 0,
        nodes: Optional[int] = None,
        send_as: Optional[str] = None,
        key: Optional[str] = None,
        **options: "Unpack[TrainTaskOptions]",
    ) -> "Run":
        """Lets the cluster do what :func:`train_task` does, and returns the run. Other options are those of :meth:`submit_fit`.

        After a fetch, :func:`open` gives the network with its score.
        """
        with folder_for_arguments() as folder:
            passed = saved_task(Path(folder), inputs, outputs, options, step, held_out_trials)
            return self._submit(directory, {"job": jobs.of("train-task", passed)}, priority, nodes, send_as, key)

    @takes(SweepOptions)
    def submit_sweep(
        self,
        directory: Union[str, Path],
        values: Optional[Mapping[str, Sequence[object]]] = None,
        *,
        trials: Optional[int] = None,
        priority: int = 0,
        nodes: Optional[int] = None,
        send_as: Optional[str] = None,
        key: Optional[str] = None,
        **options: "Unpack[SweepOptions]",
    ) -> "Run":
        """Lets the nodes share the networks of a sweep, and returns the run.

        ``values``: for each parameter, its values, written as in entrain.conf. The other arguments are those of ``entrain sweep``.
        """
        lines = [f"{name} = {', '.join(map(str, data.parameters(name, each)))}" for name, each in (values or {}).items()]
        job = jobs.of("sweep", {**options, "set": lines + command.texts("set", options.get("set") or ()), "ntrials": trials})
        return self._submit(directory, {"job": job}, priority, nodes, send_as, key)

    @takes(TestOptions)
    def submit_test(
        self,
        directory: Union[str, Path],
        trials: Optional[int] = None,
        *,
        neurons: Neurons = None,
        priority: int = 0,
        nodes: Optional[int] = None,
        send_as: Optional[str] = None,
        key: Optional[str] = None,
        **options: "Unpack[TestOptions]",
    ) -> "Run":
        """Lets the cluster simulate trials with frozen weights, and returns the run. After a fetch, ``Experiment.results`` has the results.

        ``restore``: the checkpoint. ``spikes="all"`` keeps the spikes. Other options are those of ``entrain test`` and :meth:`submit`.
        """
        given = {"ntrials": trials, "neurons": arguments.neurons("neurons", neurons, Path(directory)), "no_plot": True}
        with folder_for_arguments() as folder:
            passed = new_trials.saved({**given, **options, **arguments.sampling(options, Path(directory))}, Path(folder), Path(directory))
            return self._submit(directory, {"job": jobs.of("test", passed)}, priority, nodes, send_as, key)

    @takes(PerturbOptions)
    def submit_perturb(
        self,
        directory: Union[str, Path],
        trials: Optional[int] = None,
        *,
        silence: Neurons = None,
        drive: Drive = None,
        cut: Optional[str] = None,
        priority: int = 0,
        nodes: Optional[int] = None,
        send_as: Optional[str] = None,
        key: Optional[str] = None,
        **options: "Unpack[PerturbOptions]",
    ) -> "Run":
        """Lets the cluster do what ``entrain perturb`` does, and returns the run. Its events have the table of verdicts.

        The arguments are those of :meth:`Experiment.perturb`. Neurons must be filter expressions unless this machine has the directory.
        ``perturbations``: a CSV file with several. ``recording``: the converted recording, if it has moved since the fit. With
        ``each=True``, it does what :meth:`Experiment.screen` does.

        >>> run = cluster.submit_perturb("my-network", silence="area == 'A'", each=True)
        >>> run.wait()
        >>> screen = entrain.Screen.open(run.fetch())
        """
        network = scan_request.networks(Path(directory))[0][1]
        with saved_perturbation({"ntrials": trials, "silence": silence, "drive": drive, "cut": cut, **options}, network) as given:
            return self._submit(directory, {"job": jobs.of("perturb", given)}, priority, nodes, send_as, key)

    def submit_scan(self, directory: Union[str, Path], trials: Optional[int] = None, *, name: str = "scan", **options: Any) -> "Run":
        """Lets the cluster do what :meth:`Experiment.scan` does, for a network or a cross-validation, and returns the run.

        Neurons must be filter expressions unless this machine has the directory. Other options are those of :meth:`submit_perturb`.

        >>> run = cluster.submit_scan("my-network", silence="area == 'A'", during_s=[(0, 0.4), (0.4, 0.8)])
        >>> run.wait()
        >>> scan = entrain.Scan.open(run.fetch())
        """
        changes, others = scan_request.split(options)
        with scan_request.table_file(name, changes, scan_request.networks(Path(directory))[0][1]) as file:
            return self.submit_perturb(directory, trials, perturbations=file, **others)

    def directories(self, everybody: bool = False) -> List[Record]:
        """Your directories on the cluster, or those of everybody: their ``name``, ``owner``, ``bytes`` and ``shared_with``."""
        return self.request("GET", "directories" + ("?all=1" if everybody else ""))["directories"]

    def share(self, directory: str, person: str, revoke: bool = False) -> None:
        """Lets another person submit runs in one of your directories, or no longer."""
        self.request("POST", "directories/share", {"directory": directory, "person": person, "revoke": revoke})

    def remove(self, directory: str) -> None:
        """Deletes one of your directories on the cluster, with its runs. Raises an error if a run that has not ended uses it."""
        self.request("POST", "directories/remove", {"directory": directory})

    def run(self, name: str) -> "Run":
        """The run with this name."""
        return Run(self, self.request("GET", "runs/" + urllib.parse.quote(name, safe=""))["id"])

    def runs(self, directory: Union[str, Path, None] = None) -> List["Run"]:
        """All runs, in the order of the queue; or those of one data directory."""
        query = "" if directory is None else "?" + urllib.parse.urlencode({"directory": str(directory)})
        return [Run(self, run["id"]) for run in self.request("GET", "runs" + query)["runs"]]

    def request(self, method: str, path: str, body: Optional[Mapping[str, object]] = None, key: Optional[str] = None) -> Record:
        """Sends a request to the first node that answers. ``path`` is relative to /api/v1. Returns the response as records and lists.

        Requests that change something carry a key, so that they take effect once even if they are sent to several nodes.
        """
        headers = {"Content-Type": "application/json"}
        if method == "POST":
            headers["Idempotency-Key"] = key or str(uuid.uuid4())
        content = None if body is None else json.dumps(body, default=_number).encode()
        return self._connection.send(method, path, headers, content)


def _number(value: object) -> object:
    """Converts the numbers of NumPy, such as the seeds of ``np.arange``."""
    if isinstance(value, np.generic):
        return value.item()
    raise TypeError(f"{value!r}: cannot be sent to a cluster as a setting; submit_init takes the arrays of a new network")


class Run:
    """A run on a cluster. It does not depend on this process: it continues if Python ends."""

    def __init__(self, cluster: Cluster, name: str) -> None:
        self.name = name
        self._cluster = cluster
        self._path = "runs/" + urllib.parse.quote(name, safe="")

    def __repr__(self) -> str:
        return f"run {self.name}"

    def status(self) -> Record:
        """State and progress of the run, its ``owner``, its ``worked_seconds``, and what it is ``waiting_for``.

        A running job has a ``stage``. A cross-validation or a sweep has ``tasks`` and ``tasks_done``.
        """
        return self._cluster.request("GET", self._path)

    def events(self) -> Iterator[Record]:
        """Yields all events of the run, from the first one, until the run ends. Continues with other nodes if a node is lost."""
        last, ended, failing_since = 0, False, None
        while True:
            try:
                if not ended:
                    ended = self.status()["state"] in _ENDED
                wait = 0 if ended else _WAIT_S
                events = self._cluster.request("GET", f"{self._path}/events?after={last}&wait={wait}")["events"]
            except NoNodeAnswersError:
                failing_since = failing_since or time.monotonic()
                if time.monotonic() - failing_since > _RETRY_S:
                    raise
                time.sleep(1)
                continue
            failing_since = None
            if ended and not events:
                return
            for event in events:
                last = event["number"]
                ended = event["state"] in _ENDED
                yield event

    def loops(self) -> Iterator[Record]:
        """Yields the result of each loop, like ``Experiment.train``, until the run ends. Loops are repeated after the loss of a node.

        Raises an error if the run fails.
        """
        for event in self.events():
            if event["loop"] is not None:
                yield event["loop"]
        self._require_success()

    def wait(self) -> Record:
        """Waits until the run ends and returns its final state. Raises an error if it has failed."""
        for _ in self.events():
            pass
        return self._require_success()

    def _require_success(self) -> Record:
        status = self.status()
        if status["state"] in ("failed", "lost"):
            raise EntrainError(
                f"run {self.name} has {'failed' if status['state'] == 'failed' else 'lost its directory'}: {status['reason']}"
            )
        return status

    def fetch(self, to: Union[str, Path, None] = None, replace: bool = False) -> Path:
        """Copies the data directory of the run to this machine, and returns the copy. No file changes until all have arrived.

        ``to``: a new directory, or one with the same network, such as the one that was sent (default: the name of the data directory of
        the run, in the working directory). ``replace``: replace local files that have changed on both sides, and displace a local
        training. Checkpoints are never deleted: they move to a folder ``earlier-N``.
        """
        fetched = self._cluster._transfer("fetch", self.name, *command.options({"to": to, "replace": replace}, joined=True))
        return Path(os.path.abspath(fetched.directory))

    def result(self) -> Record:
        """Waits until a job has ended, and returns its main numbers, such as the ``score`` of a fit, and its ``document``."""
        self.wait()
        result: Record = self._cluster.request("GET", self._path + "/outcome")
        return Record(result, document=document_of(result))

    def prioritise(self, priority: int) -> Record:
        """Changes the priority of a queued run, and returns its state."""
        return self._cluster.request("POST", f"{self._path}/priority", {"priority": priority})

    def pause(self) -> Record:
        """Pauses after the current loop, with a checkpoint."""
        return self._operation("pause")

    def resume(self) -> Record:
        """Continues a run that was paused or stopped, or that has failed."""
        return self._operation("resume")

    def checkpoint(self) -> Record:
        """Saves a checkpoint and continues."""
        return self._operation("checkpoint")

    def stop(self) -> Record:
        """Saves a checkpoint and ends the run."""
        return self._operation("stop")

    def cancel(self) -> Record:
        """Ends the run at once, without saving."""
        return self._operation("cancel")

    def _operation(self, kind: str) -> Record:
        """Requests an operation and waits until it is finished."""
        operation = self._cluster.request("POST", f"{self._path}/{kind}")
        while operation["state"] == "pending":
            time.sleep(0.3)
            operation = self._cluster.request("GET", "operations/" + operation["id"])
        if operation["state"] != "done":
            raise EntrainError(f"{kind} of run {self.name}: {operation['detail']}")
        return operation
