package io.entrain.cluster.control;

import static io.entrain.cluster.control.Contract.ask;
import static io.entrain.cluster.control.Contract.change;
import static io.entrain.cluster.control.Contract.get;
import static io.entrain.cluster.control.Parameter.AFTER;
import static io.entrain.cluster.control.Parameter.ALL;
import static io.entrain.cluster.control.Parameter.DIRECTORY;
import static io.entrain.cluster.control.Parameter.EVENT_LIMIT;
import static io.entrain.cluster.control.Parameter.FILE;
import static io.entrain.cluster.control.Parameter.KEY;
import static io.entrain.cluster.control.Parameter.KNOWN_CHECKSUM;
import static io.entrain.cluster.control.Parameter.LAST_EVENT;
import static io.entrain.cluster.control.Parameter.LENGTH;
import static io.entrain.cluster.control.Parameter.LOOP;
import static io.entrain.cluster.control.Parameter.MODIFIED;
import static io.entrain.cluster.control.Parameter.NODE;
import static io.entrain.cluster.control.Parameter.OFFSET;
import static io.entrain.cluster.control.Parameter.OF_DIRECTORY;
import static io.entrain.cluster.control.Parameter.OPERATION;
import static io.entrain.cluster.control.Parameter.PART;
import static io.entrain.cluster.control.Parameter.RUN;
import static io.entrain.cluster.control.Parameter.RUN_LIMIT;
import static io.entrain.cluster.control.Parameter.SIZE;
import static io.entrain.cluster.control.Parameter.UPLOAD;
import static io.entrain.cluster.control.Parameter.WAIT;

import io.entrain.cluster.job.JobResult;
import io.entrain.cluster.protocol.OperationView;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Parts;
import io.entrain.cluster.transfer.RootFiles;
import io.entrain.cluster.transfer.Upload;
import io.entrain.cluster.transfer.Uploads;
import io.entrain.result.report.ReportData;

/**
 * All requests of the API. {@link Routes} serves them, and {@link ApiDescription} describes them. The name of a constant is its
 * {@code operationId}, after which generated clients name their methods.
 */
enum Endpoint {
  LIST_RUNS(
      "runs",
      get(
          "runs",
          "List runs in the order of the queue. If there are more than limit, the oldest ended runs are omitted.",
          OF_DIRECTORY, RUN_LIMIT)
          .answers(200, "The runs.", RunHandlers.RunList.class)),
  SUBMIT_RUN(
      "runs",
      change(
          "runs",
          "Submit a run. Repeated requests with the same Idempotency-Key start one run; without a key each request starts"
              + " a run.",
          KEY)
          .takes(RunHandlers.Submission.class)
          .answers(200, "The run was already submitted with the same key.", RunView.class)
          .answers(201, "The run was submitted.", RunView.class)
          .setsLocation()
          .refuses(409)),
  GET_RUN(
      "runs",
      get("runs/{id}", "Status of a run.", RUN)
          .answers(200, "The run.", RunView.class)),
  LIST_EVENTS(
      "runs",
      get("runs/{id}/events", "List the events of a run.", RUN, AFTER, EVENT_LIMIT, WAIT)
          .answers(200, "Events in ascending order of their numbers.", RunHandlers.EventList.class)
          .refuses(403)),
  STREAM_EVENTS(
      "runs",
      get("runs/{id}/stream", "Stream the events of a run.", RUN, AFTER, LAST_EVENT)
          .answers(200, EventStreams.DESCRIPTION, "text/event-stream")
          .refuses(403)),
  STREAM_ALL_EVENTS(
      "runs",
      get("stream", "Stream the events of all runs whose directories the caller may use.", AFTER, LAST_EVENT)
          .answers(200, EventStreams.DESCRIPTION, "text/event-stream")),
  GET_RESULTS(
      "runs",
      get(
          "runs/{id}/results",
          "Results of a run as the page of the node shows them: learning curve, last test, checkpoints, times, parameters,"
              + " events.",
          RUN)
          .answers(200, "The results. Fields may be added in later releases.", ReportData.class)
          .refuses(403, 409)),
  GET_OUTCOME(
      "runs",
      get("runs/{id}/outcome", "Get the main numbers of a job that has completed.", RUN)
          .answers(200, "The result.", JobResult.class)
          .refuses(403, 409)),
  PAUSE_RUN("runs", operation(OperationKind.PAUSE, "Pause after the current loop.")),
  RESUME_RUN("runs", operation(OperationKind.RESUME, "Continue a paused run, or queue a stopped or failed run again.")),
  CHECKPOINT_RUN("runs", operation(OperationKind.CHECKPOINT, "Save a checkpoint after the current loop.")),
  STOP_RUN("runs", operation(OperationKind.STOP, "Save a checkpoint after the current loop and end the run.")),
  CANCEL_RUN("runs", operation(OperationKind.CANCEL, "End the run immediately, without a checkpoint.")),
  PRIORITISE_RUN(
      "runs",
      change("runs/{id}/priority", "Change the priority of a queued run.", RUN)
          .takes(RunHandlers.Priority.class)
          .answers(200, "The run.", RunView.class)
          .refuses(409)),

  GET_OPERATION(
      "operations",
      get("operations/{id}", "Status of an operation.", OPERATION)
          .answers(200, "The operation.", OperationView.class)),

  LIST_FILES(
      "files",
      get("runs/{id}/files", "List the files in the data directory of a run, except hidden ones and run.lock.", RUN)
          .answers(200, "The files.", FileTree.class)
          .refuses(403, 409)),
  GET_FILE_PART(
      "files",
      get(
          "runs/{id}/file",
          "Read up to 4 MiB of a listed file. The status is 409 if the file has changed since it was listed, except if a"
              + " CSV or JSONL file has grown.",
          RUN, FILE, SIZE, MODIFIED, OFFSET, LENGTH, KNOWN_CHECKSUM)
          .answers(200, "The part.", Contract.BYTES)
          .answers(204, "The part has the checksum that the client knows.", "")
          .sets(Parts.CHECKSUM_HEADER, "SHA-256 of the part, as 64 hexadecimal digits.")
          .refuses(403, 409)),
  GET_DIRECTORY(
      "files",
      get("directory", "Find out whether the nodes have a directory, and which network it holds.", DIRECTORY, LOOP)
          .answers(200, "The directory, also if it does not exist.", RootFiles.Directory.class)
          .refuses(403)),
  OFFER_UPLOAD(
      "files",
      change(
          "uploads",
          "Offer files for a new directory. Send the missing parts, then repeat this request: the directory appears when"
              + " none is missing. An upload that receives nothing for a day is deleted by the next one.")
          .takes(Upload.class)
          .answers(200, "Parts are missing.", Uploads.State.class)
          .answers(201, "The directory is in the root.", Uploads.State.class)
          .refuses(409)),
  SEND_PART(
      "files",
      change(
          "uploads/{id}/parts/{part}",
          "Send a part of an upload, to any node. It must have the checksum that was offered.",
          UPLOAD, PART)
          .takesPart()
          .answers(200, "The part is stored.", TransferHandlers.StoredPart.class)),
  LIST_DIRECTORIES(
      "files",
      get("directories", "List the directories of the caller.", ALL)
          .answers(200, "The directories.", DirectoryHandlers.DirectoryList.class)),
  SHARE_DIRECTORY(
      "files",
      change("directories/share", "Let another person fetch a directory of the caller, and submit runs in it.")
          .takes(DirectoryHandlers.Sharing.class)
          .answers(200, "The directory.", DirectoryOwners.Listed.class)
          .refuses(404)),
  REMOVE_DIRECTORY(
      "files",
      change("directories/remove", "Delete a directory of the caller and its runs, unless a run that has not ended uses it.")
          .takes(DirectoryHandlers.Removal.class)
          .answers(200, "It is deleted.", DirectoryHandlers.Removed.class)
          .refuses(404, 409)),

  CREATE_CODE(
      "access",
      ask("codes", "Create a code with which a browser can log in once, within a minute.")
          .answers(200, "The code; the link is the address of the node with #code=CODE.", Authentication.Code.class)),
  LOG_IN(
      "access",
      ask(
          "session",
          "Log a browser in, with a token or a code. The answer sets the cookie entrain-session-PORT, which scripts cannot"
              + " read. With it, changes are accepted only from pages of the same node.")
          .withoutToken()
          .takes(Authentication.Login.class)
          .answers(204, "The browser is logged in.", "")
          .refuses(401)),
  LOG_OUT(
      "access",
      ask("session/end", "Log a browser out. Its cookie is refused from then on, and its streams end.")
          .answers(204, "The browser is logged out.", "")),
  GET_CALLER(
      "access",
      get("caller", "Find out whose token this is.")
          .answers(200, "The caller.", Authentication.Identity.class)),

  LIST_NODES(
      "nodes",
      get("nodes", "List the nodes of the cluster.")
          .answers(200, "The nodes.", RunHandlers.NodeList.class)),
  DRAIN_NODE(
      "nodes",
      change(
          "nodes/{name}/drain",
          "Drain a node: it finishes the current loop, its shards move to other nodes, and it leaves the cluster.",
          NODE)
          .answers(202, "The node will leave as soon as possible.", RunHandlers.Draining.class)
          .setsLocation()
          .refuses(409)),
  LIST_LOGS(
      "nodes",
      get(
          "logs",
          "List the last warnings and errors of each node, also of lost ones, of the last seven days. Needs a token that"
              + " controls all runs.")
          .answers(200, "The logs, that with the newest message first.", ResultsPage.LogList.class)
          .refuses(403)),
  GET_DESCRIPTION(
      "nodes",
      get("openapi.json", "This document.")
          .answers(200, "OpenAPI 3.1.", Contract.JSON)),
  GET_METRICS(
      "nodes",
      get("/metrics", "Metrics of runs, nodes and this process in Prometheus format.")
          .answers(200, "Metrics in Prometheus text format.", "text/plain")),

  SHOW_PAGE(
      "health",
      get(
          "/",
          "A page for browsers with runs, results and nodes. It has no data; it asks the API for them with the token after"
              + " # in its link.")
          .withoutToken()
          .answers(200, "The page.", "text/html")),
  IS_LIVE(
      "health",
      get("/health/live", "Whether this process works.")
          .withoutToken()
          .answers(200, "The process works.", Routes.Health.class)
          .answers(503, "The process does not work and should be restarted.", Routes.Health.class)),
  IS_READY(
      "health",
      get("/health/ready", "Whether this node is a member of its cluster.")
          .withoutToken()
          .answers(200, "The node is a member of its cluster.", Routes.Health.class)
          .answers(503, "The node is not a member of its cluster.", Routes.Health.class));

  /** The group in which the description lists it. */
  final String tag;
  final Contract contract;

  Endpoint(String tag, Contract contract) {
    this.tag = tag;
    this.contract = contract;
  }

  private static Contract operation(OperationKind kind, String summary) {
    return change("runs/{id}/" + kind, summary, RUN, KEY)
        .answers(202, "Accepted; request the operation for its result.", OperationView.class)
        .setsLocation()
        .refuses(409);
  }
}
