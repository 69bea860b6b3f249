"use strict";
/* All runs and nodes of a cluster, and the results of the chosen run. */
const POLL_MS = 10000;
const OPERATION_POLL_MS = 500;
const COMMANDS = {
  queued: ["cancel"], running: ["pause", "checkpoint", "stop", "cancel"], paused: ["resume", "stop", "cancel"], recovering: ["cancel"],
  stopping: ["cancel"], stopped: ["resume"], failed: ["resume"], lost: ["resume"],
};
const QUESTIONS = {
  stop: "Stop this run after the present loop? It saves a checkpoint first.",
  cancel: "Cancel this run? What was trained since the last checkpoint is lost.",
  drain: "Shut this node down? The other nodes take over its neurons first.",
};

/** Repeats a request while the tab is shown. Returns a function that ends this. */
const repeat = read => {
  const timer = setInterval(() => document.hidden || read(), POLL_MS);
  return () => clearInterval(timer);
};

/** More ended runs than this are folded. */
const SHOWN_ENDED = 5;

const Runs = ({ runs, ...rest }) => {
  const ended = runs.filter(run => run.ended);
  return html`<h1>Runs</h1><${RunTable} runs=${runs.filter(run => !run.ended)} ...${rest} />
    ${ended.length > 0 && html`<details open=${ended.length <= SHOWN_ENDED || ended.some(run => run.id === rest.chosen)}>
      <summary>${counted(ended.length, "run")} that ended</summary><${RunTable} runs=${ended} ...${rest} /></details>`}`;
};

/** A further line in a cell. */
const detail = text => text && html`<div class="soft">${text}</div>`;

/** Time for work between two loops, such as a checkpoint. */
const ALLOWED_PAUSE_S = 10;

/** A run that has given its nodes to another one keeps the state "running" in the API. */
const shownState = run => run.state === "running" && run.waiting_for ? "waiting" : run.state;

/** Estimated from the last loop, unless that was the slow first one, or the next one is overdue. */
const timeLeft = ({ last_loop, completed_loop, last_loop_result, last_progress }) => last_loop_result
  && completed_loop > 1 && completed_loop < last_loop
  && (Date.now() - Date.parse(last_progress)) / 1000 <= 2 * last_loop_result.elapsed_seconds + ALLOWED_PAUSE_S
  && detail(duration((last_loop - completed_loop) * last_loop_result.elapsed_seconds) + " left");

/** Who submitted a run, and who stopped or cancelled it. Nothing if no personal token was used. */
const people = ({ owner, changed_by, state }) => {
  const ended = (state === "cancelled" || state === "stopped") && (owner || changed_by);
  const text = [owner && `submitted by ${owner}`, ended && `${state} ${changed_by ? "by " + changed_by : "with the cluster's token"}`];
  return detail(text.filter(Boolean).join(", "));
};

const lastProgress = ({ last_progress }) => last_progress
  && detail(`last progress ${duration(Math.max(0, Date.now() - Date.parse(last_progress)) / 1000)} ago`);

/** Loops for a training or a fit, tasks for a cross-validation or a sweep, and the stage of a job that is running. */
const progress = run => {
  const [done, total, unit] = run.tasks ? [run.tasks_done, run.tasks, "task"] : [run.completed_loop, run.last_loop, "loop"];
  const correlation = run.last_loop_result?.correlation;
  return html`${total ? html`<progress max=${total} value=${done}></progress><div>${done} of ${counted(total, unit)}</div>`
    : done > 0 && counted(done, unit)}${shownState(run) === "running" && timeLeft(run)}${detail(run.stage)}${lastProgress(run)}
    ${correlation != null && detail("correlation " + fixed(correlation, 3))}`;
};

/** When a run was submitted, and for how long it has worked. */
const runTimes = ({ submitted, worked_seconds }) => html`${moment(submitted).slice(0, -3)}${
  worked_seconds != null && detail("worked for " + duration(worked_seconds))}`;

/** Whether the token of the page may control a run. */
const mayControl = ({ name, access }, run) => access === "command" || (access === "own" && run.owner === name);

const RunTable = ({ runs, caller, chosen, choose, command, pending }) => html`<${Table} chosen=${runs.findIndex(run => run.id === chosen)}
    columns=${[{ name: "data directory", wide: true, plain: true }, { name: "state", wide: true }, { name: "progress" },
    { name: "submitted (UTC)" }, { name: "", wide: true, plain: true }]}
    rows=${runs.map(run => [
      html`<button onClick=${() => choose(run.id)}>${run.directory}</button>${detail(run.settings.job?.kind ?? "train")}
        <div class="soft id">${run.id}</div>${people(run)}`,
      html`${shownState(run)}${detail(run.waiting_for || run.reason)}${run.recoveries > 0 && detail("recoveries: " + run.recoveries)}
        ${pending.filter(operation => operation.run === run.id).map(operation => detail(operation.kind + " was requested"))}`,
      progress(run), runTimes(run),
      ((mayControl(caller, run) && COMMANDS[run.state]) || []).filter(name => !(run.settings.job && name === "checkpoint"))
        .map(name => html`<button class="action" onClick=${() => command(run, name)}>${name}</button> `),
    ])} />`;

/** What needs attention. */
const Warnings = ({ nodes, problems }) => html`${problems.map(problem => html`<p class="problem">${problem}</p>`)}
  ${nodes.filter(node => node.waited_for >= .5).map(node => html`<p class="problem">The other nodes wait for <strong>${node.name}</strong>
    in ${percent(node.waited_for)} of the time.</p>`)}`;

/** Links to the pages of the other nodes, for when this one does not answer. */
const OtherNodes = ({ nodes }) => {
  const others = nodes.filter(node => /^https?:/.test(node.api) && node.api !== location.origin);
  return others.length > 0 && html`<p>Other nodes show this page, too: ${others.map(node =>
    html`<a href=${node.api}>${node.name}</a> `)}</p>`;
};

const Nodes = ({ nodes, missing, runs, caller, drain }) => {
  const gpus = nodes.some(node => node.used_gpus);
  const columns = [{ name: "node", plain: true }, { name: "status" }, { name: "threads", number: true },
    ...(gpus ? [{ name: "GPUs", number: true }] : []), { name: "run" }, { name: "neurons" },
    { name: "the others wait for it", number: true }, { name: "", plain: true }];
  const missingRow = (node, status, when) => [node.name, html`${status}${detail(`${when} ${moment(node.since)} UTC`)}`,
    ...columns.slice(2).map(() => null)];
  const silent = missing.filter(node => node.status !== "stopped")
    .map(node => missingRow(node, html`<b class="verdict doubted">${node.status}</b>`, "no answer since"));
  const stopped = missing.filter(node => node.status === "stopped").map(node => missingRow(node, node.status, "since"));
  const rows = nodes.map(node => [node.name + (node.supervises ? " (leads)" : ""), node.status, node.threads,
    ...(gpus ? [node.used_gpus ?? 0] : []), runs.find(run => run.id === node.run)?.directory ?? null,
    node.shards.join(", ").replaceAll("-", " to ") || null, percent(node.waited_for),
    caller.access === "command" && node.status === "up" && nodes.length > 1
      && html`<button class="action" onClick=${() => drain(node)}>drain</button>`]);
  return html`<h2>Nodes</h2><${Table} columns=${columns} rows=${[...silent, ...rows, ...stopped]} />`;
};

/** The last warnings and errors of all nodes, also of lost ones. They are read while they are shown. */
const Logs = () => {
  const [open, setOpen] = useState(false);
  const [logs, setLogs] = useState(null);
  useEffect(() => {
    const read = () => ask("/api/v1/logs").then(answer => setLogs(answer.logs)).catch(() => {}); // The stream fails, too.
    if (!open) {
      return undefined;
    }
    read();
    return repeat(read);
  }, [open]);
  return html`<details onToggle=${event => setOpen(event.target.open)}><summary>Warnings and errors in the logs</summary>
    ${logs?.length === 0 && html`<p>None in the last seven days.</p>`}
    ${logs?.map(log => html`<h3>${log.node}</h3><pre class="log" tabindex="0"><span>${log.lines.join("\n")}</span></pre>`)}</details>`;
};

/** The code of a link works once. Who opens it again stays in the session that the browser has. */
const login = secret => {
  const begin = body => request("/api/v1/session", { method: "POST", body: JSON.stringify(body) }, { "Content-Type": "application/json" });
  return !secret.startsWith("code=") ? begin({ token: secret })
    : begin({ code: secret.slice(5) }).catch(refusal => ask("/api/v1/caller").catch(() => Promise.reject(refusal)));
};

/** Asks for a token until the node accepts it. */
const Entrance = ({ problem, enter }) => {
  const submit = event => {
    event.preventDefault();
    enter(event.target.elements.token.value.trim());
  };
  return html`<h1>Entrain</h1><${Problem} text=${problem} />
    <form class="bar" onSubmit=${submit}><label>Token <input name="token" type="password" autocomplete="off" required autofocus /></label>
      <button>Log in</button></form>
    <p class="soft">The token is in the token file of the nodes, by default <code>~/.entrain/token</code>. <code>entrain link</code> prints a link that logs you in.</p>`;
};

/** Shows the cluster to who is logged in. */
const Cluster = () => {
  const [access, setAccess] = useState(linkedSecret ? "entering" : "open");
  const [problem, setProblem] = useState("");
  const enter = async secret => {
    try {
      await login(secret);
      setProblem("");
      setAccess("open");
    } catch (error) {
      setProblem(reason(error));
      setAccess("closed");
    }
  };
  useEffect(() => { if (linkedSecret) { enter(linkedSecret); } }, []);
  /** The next person in this tab must see nothing of the last one. */
  const close = why => {
    sessionStorage.removeItem("run");
    setProblem(why);
    setAccess("closed");
  };
  return access === "open" ? html`<${Overview} close=${close} />`
    : access === "closed" ? html`<${Entrance} problem=${problem} enter=${enter} />` : "";
};

/** Waits until an operation on a run is done. Fails with its reason. */
const completion = async operation => {
  while (operation.state === "pending") {
    await new Promise(resolve => setTimeout(resolve, OPERATION_POLL_MS));
    await shown();
    operation = await ask(`/api/v1/operations/${encodeURIComponent(operation.id)}`);
  }
  if (operation.state === "failed") {
    throw new Error(operation.detail);
  }
};

/**
 * The runs that write what the results of a run show: those in its directory, and above or below it, as with folds. It maps their ids to
 * whether the directory is the same.
 */
const writers = (runs, id) => {
  const within = (inner, outer) => (inner + "/").startsWith(outer + "/");
  const own = runs.find(run => run.id === id)?.directory;
  const near = runs.filter(run => own != null && (within(run.directory, own) || within(own, run.directory)));
  return new Map([[id, true], ...near.map(run => [run.id, run.directory === own])]);
};

/** The results of the chosen run. They come into view whenever the number of `requests` for them grows. */
const Chosen = ({ requests, children }) => {
  const section = useRef();
  useEffect(() => {
    if (requests > 0) {
      section.current.scrollIntoView();
      section.current.focus({ preventScroll: true });
    }
  }, [requests]);
  const back = () => {
    scrollTo(0, 0);
    document.querySelector("tr.chosen button")?.focus();
  };
  return html`<section id="chosen" tabindex="-1" ref=${section}>
    <div class="bar"><button onClick=${back}>Back to the runs</button></div>${children}</section>`;
};

const Overview = ({ close }) => {
  const [{ runs, nodes, missing, problems, caller }, setLists] = useState({ runs: [], nodes: [], missing: [], problems: [], caller: {} });
  const [chosen, setChosen] = useState(linkedRun ?? sessionStorage.getItem("run"));
  const [requests, setRequests] = useState(linkedRun ? 1 : 0);
  const [, setNumber] = useState(0);
  const [problem, setProblem] = useState("");
  const [whyNoResults, setWhyNoResults] = useState("");
  const [pending, setPending] = useState([]);
  const [refusal, setRefusal] = useState("");
  const current = useRef({});
  const admitted = useRef(false);
  const readings = useRef({ begun: 0, shown: 0 });
  const read = async () => {
    const number = ++readings.current.begun;
    const { runs, last_event } = await ask("/api/v1/runs");
    const { nodes, missing, problems } = await ask("/api/v1/nodes");
    const caller = await ask("/api/v1/caller");
    // A slow answer must not replace a later one.
    if (number > readings.current.shown) {
      readings.current.shown = number;
      setLists({ runs: runs.reverse(), nodes, missing, problems, caller });
    }
    admitted.current = true;
    return last_event;
  };
  /** Handles an error. A request that the node refuses for its session leads to the login; `show` gets the reason of any other. */
  const failure = show => error => error.status !== 401 ? show(reason(error))
    : close(admitted.current ? "The session has ended: it has expired, the leading node was restarted, or its token was removed." : "");
  const refresh = () => read().catch(failure(() => {})); // The stream fails, too, and says why.
  useEffect(() => {
    if (!chosen) {
      return undefined;
    }
    const results = source(`/api/v1/runs/${encodeURIComponent(chosen)}/results`, () => {
      setWhyNoResults("");
      setNumber(number => number + 1);
    }, failure(setWhyNoResults));
    current.current = { results, writers: writers(runs, chosen) };
    results.refresh();
    return () => {
      results.end();
      data = {};
    };
  }, [chosen]);
  // The first events of a new run arrive before the list says where it writes.
  useEffect(() => {
    const writing = writers(runs, chosen);
    if (chosen && [...writing.keys()].some(run => !current.current.writers.has(run))) {
      current.current.writers = writing;
      current.current.results.refresh();
    }
  }, [runs]);
  // A run that has ended sends no event after which its results would be read again.
  useEffect(() => whyNoResults ? repeat(() => current.current.results.refresh()) : undefined, [whyNoResults]);
  const connections = useRef(0);
  /** A new leading node does not repeat the events of the last one, which the page may have missed. */
  const connected = () => {
    setProblem("");
    if (connections.current++ > 0) {
      refresh();
      current.current.results?.refresh();
    }
  };
  useEffect(() => follow("/api/v1/stream", read, event => {
    // Loops in another directory belong to another learning curve.
    if (event.kind === "loop" ? current.current.writers?.get(event.run) : current.current.writers?.has(event.run)) {
      current.current.results.receive(event);
    }
    if (event.kind === "loop") {
      setLists(({ runs, ...rest }) => ({ ...rest, runs: runs.map(run => run.id === event.run
        ? { ...run, completed_loop: event.loop.loop, last_loop_result: event.loop, last_progress: event.time } : run) }));
    } else {
      refresh();
    }
  }, connected, failure(setProblem)), []);
  // No event tells that a node has joined or left.
  useEffect(() => repeat(refresh), []);
  const choose = run => {
    setRequests(requests + 1);
    if (run === chosen) {
      current.current.results?.refresh();
      return;
    }
    current.current.results?.end();
    data = {};
    setWhyNoResults("");
    sessionStorage.setItem("run", run);
    setChosen(run);
  };
  const perform = async (subject, name, action) => {
    if (QUESTIONS[name] && !confirm(`${subject}\n\n${QUESTIONS[name]}`)) {
      return;
    }
    setRefusal("");
    await action().catch(failure(text => setRefusal(`${subject}: ${text}`)));
    refresh();
  };
  const command = (run, name) => perform(run.directory, name, async () => {
    const operation = await ask(`/api/v1/runs/${encodeURIComponent(run.id)}/${name}`, "POST");
    setPending(all => [...all, operation]);
    await completion(operation).finally(() => setPending(all => all.filter(each => each !== operation)));
  });
  const drain = node => perform(node.name, "drain", () => ask(`/api/v1/nodes/${encodeURIComponent(node.name)}/drain`, "POST"));
  const logOut = () => request("/api/v1/session/end", { method: "POST" })
    .then(() => close(""), failure(text => setRefusal("You are still logged in: " + text)));
  return html`${caller.access && html`<div class="bar account">
      <span class="soft">Logged in ${caller.name ? "as " + caller.name : "with the cluster's token"}</span>
      <button onClick=${logOut}>Log out</button></div>`}
    <${Problem} text=${problem} />${problem && html`<${OtherNodes} nodes=${nodes} />`}
    ${refusal && html`<p role="alert" class="problem refusal">${refusal} <button onClick=${() => setRefusal("")}>Close</button></p>`}
    <${Warnings} nodes=${nodes} problems=${problems} />
    <${Runs} runs=${runs} caller=${caller} chosen=${chosen} choose=${choose} command=${command} pending=${pending} />
    <${Nodes} nodes=${nodes} missing=${missing} runs=${runs} caller=${caller} drain=${drain} />
    ${caller.access === "command" && html`<${Logs} />`}
    ${chosen && html`<${Chosen} requests=${caller.access ? requests : 0}>
      ${whyNoResults !== problem && html`<${Problem} text=${whyNoResults && "The results cannot be read: " + whyNoResults} />`}
      <${Results} key=${chosen} problem=${problem || whyNoResults} /><//>`}`;
};
