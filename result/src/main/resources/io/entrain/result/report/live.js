"use strict";
/* Results that still change. They come from the program that serves the page, which gives them only to who has the token at the end of the
   link. Browsers do not send this part. The id of a run may follow after a slash. The node of a cluster exchanges the token, or a code that
   works once, for a cookie that scripts cannot read. */
const RETRY_MS = 2000;
/** The server sends something at least every 20 seconds. */
const SILENCE_MS = 60000;

const IS_CLUSTER_PAGE = data.cluster === true;

const [linkedSecret, linkedRun] = (data.name == null && location.hash.slice(1) || "").split("/");
if (linkedSecret) {
  history.replaceState(null, "", location.pathname);
  if (!IS_CLUSTER_PAGE) {
    sessionStorage.setItem("token", linkedSecret);
  }
}
// Browsers do not load a page again for a link that differs only after #.
if (data.name == null) {
  addEventListener("hashchange", () => location.reload());
}
const token = IS_CLUSTER_PAGE ? null : sessionStorage.getItem("token");

const request = async (path, options = {}, headers = {}) => {
  const authorization = token == null ? {} : { Authorization: "Bearer " + token };
  const answer = await fetch(path, { ...options, cache: "no-store", headers: { ...headers, ...authorization } });
  if (!answer.ok) {
    const text = await answer.text();
    let detail = text;
    try { detail = JSON.parse(text).detail ?? text; } catch { /* It is plain text. */ }
    throw Object.assign(new Error(detail), { status: answer.status });
  }
  return answer;
};
/** A firewall may have forgotten the connection to a node. The browser would then wait for many minutes. */
const ask = async (path, method = "GET") =>
  (await request(path, { method, signal: IS_CLUSTER_PAGE ? AbortSignal.timeout(SILENCE_MS) : null })).json();
const reason = error => error instanceof Error && !(error instanceof TypeError) && !["AbortError", "TimeoutError"].includes(error.name)
  ? error.message : "Entrain does not answer. This page shows what it knew last.";

/** Waits until the tab is shown. */
const shown = () => new Promise(resolve => {
  const check = () => {
    if (!document.hidden) {
      document.removeEventListener("visibilitychange", check);
      resolve();
    }
  };
  document.addEventListener("visibilitychange", check);
  check();
});

/** Reads server-sent events until the server ends the stream. `receive` gets the number and the data of each. */
const readEvents = async (answer, alive, receive) => {
  const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    alive();
    const events = (text + part.value).split("\n\n");
    text = events.pop();
    for (const event of events) {
      const field = name => event.match(new RegExp(`^${name}: ?(.*)$`, "m"))?.[1];
      if (field("id")) {
        receive(field("id"), JSON.parse(field("data")));
      }
    }
  }
};

/**
 * Follows a stream of events. `begin` reads what there is, and returns the number of the last event that it contains; `receive` gets every
 * later one. After a cut, the stream goes on after the last event that was received. A hidden tab has no connection, because browsers open
 * only six to a host; it goes on when it is shown again. Returns a function that ends it.
 */
const follow = (path, begin, receive, connected, failed) => {
  let last;
  let ended = false;
  let connection = new AbortController();
  const hide = () => document.hidden && connection.abort();
  document.addEventListener("visibilitychange", hide);
  const run = async () => {
    while (!ended) {
      await shown();
      connection = new AbortController();
      let silence;
      const alive = () => {
        clearTimeout(silence);
        silence = setTimeout(() => connection.abort(), SILENCE_MS);
      };
      try {
        last ??= await begin();
        alive();
        const answer = await request(path, { signal: connection.signal }, { "Last-Event-ID": last });
        connected();
        await readEvents(answer, alive, (id, event) => {
          last = id;
          receive(event);
        });
      } catch (error) {
        if (!ended && !document.hidden) {
          failed(error);
        }
      }
      clearTimeout(silence);
      await new Promise(resolve => setTimeout(resolve, RETRY_MS));
    }
  };
  run();
  return () => {
    ended = true;
    document.removeEventListener("visibilitychange", hide);
    connection.abort();
  };
};

/** Adds a loop to the learning curve, unless it is known. False: loops are missing before it. */
const addLoop = loop => {
  const { curve } = data;
  const series = curve?.correlation[loop.task - 1];
  if (!series || loop.loop > curve.loops + 1) {
    return false;
  }
  if (loop.loop <= curve.loops) {
    return true;
  }
  const extended = (part, value) => value == null ? part : { x: [...part.x, loop.loop], y: [...part.y, value] };
  data = { ...data, curve: {
    ...curve, loops: loop.loop, seconds: curve.seconds + loop.elapsed_seconds,
    correlation: curve.correlation.with(loop.task - 1, extended(series, loop.correlation)),
    explained: extended(curve.explained, loop.validation?.loop === loop.loop ? loop.validation.explained?.mean : null),
    rate_hz: extended(curve.rate_hz, loop.rate_hz), loop_s: extended(curve.loop_s, loop.elapsed_seconds),
  } };
  return true;
};

/** Reads results from `path`, one request after the other. Calls `changed` when there are new ones, and `failed` with an error. */
const source = (path, changed, failed) => {
  let reading = null;
  let again = false;
  let ended = false;
  let early = [];
  const read = async () => {
    do {
      again = false;
      early = [];
      const next = await ask(path);
      if (ended) {
        return;
      }
      // What has not changed keeps its identity, so that it is not drawn again.
      for (const part of Object.keys(next)) {
        if (JSON.stringify(next[part]) === JSON.stringify(data[part])) {
          next[part] = data[part];
        }
      }
      data = next;
      again ||= !early.every(addLoop);
      changed();
    } while (again);
  };
  const load = () => {
    again = true;
    reading ??= read().finally(() => { reading = null; });
    return reading;
  };
  const refresh = () => load().catch(error => ended || failed(error));
  return {
    load,
    refresh,
    end: () => { ended = true; },
    /** Takes an event of this directory. Loops that are completed while the results are read are added afterwards. */
    receive: event => {
      if (event.kind === "loop" && reading) {
        early.push(event.loop);
      } else if (event.kind === "loop" && addLoop(event.loop)) {
        changed();
      } else if (event.kind !== "repeated") {
        refresh();
      }
    },
  };
};

const Problem = ({ text }) => text && html`<p role="status" class="problem">${text}</p>`;

const Results = ({ problem }) => data.name != null ? html`<${data.fits ? Study : Page} />`
  : !problem && html`<p>Reading the results …</p>`;

/** The results of a directory on this machine, which may still be trained. */
const Directory = () => {
  const [, setNumber] = useState(0);
  const [problem, setProblem] = useState("");
  useEffect(() => {
    const failed = error => setProblem(reason(error));
    const results = source("data.json", () => {
      document.title = data.name;
      setProblem("");
      setNumber(number => number + 1);
    }, failed);
    return follow("stream", async () => {
      await results.load();
      return data.curve?.loops ?? 0;
    }, results.receive, () => setProblem(""), failed);
  }, []);
  return html`<div class="refusal"><${Problem} text=${withFlags(problem)} /></div><${Results} problem=${problem} />`;
};
