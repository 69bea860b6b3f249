"use strict";
/* How good a fit is, and where it is poor: the population in held-out trials, the scores of its parts, and example neurons. */

const MAX_BARS = 9;
// With a smaller share of signal, the R² of one unit divides by almost nothing. A stored comparison may have only the mean noise ceiling.
const MIN_SIGNAL = .25;
const hasSignal = unit => Number(unit.signal_share || unit.ceiling ** 2) >= MIN_SIGNAL;
const unitName = ({ neuron, label, area }) => (label ? `unit ${label}` : `neuron ${neuron}`) + (area ? ` (${area})` : "");

/** The scores that lie furthest below their baselines. Each of `rows` has a name, and `network`, `error` and `baseline` in per cent. */
const ScoreBars = ({ kind, rows, all = rows.length, baseline = "denoised baseline" }) => {
  const worst = rows.toSorted((a, b) => (a.network - a.baseline) - (b.network - b.baseline)).slice(0, MAX_BARS);
  const end = Math.min(150, Math.max(100, ...worst.flatMap(row => [row.network, row.baseline])));
  const at = value => 100 * Math.min(1, Math.max(0, value / end)) + "%";
  return rows.length > 0 && html`<figure class="bars"><figcaption>R² by ${kind}, largest loss first</figcaption>
    <div>${worst.map(row => html`<span class="name">${row.name}</span>
      <span class="track" role="img" aria-label=${`${baseline} ${fixed(row.baseline, 0)} %`}>
        <i class="model" style=${{ width: at(row.network) }}></i><b style=${{ left: at(row.baseline) }}></b></span>
      <span>${fixed(row.network, 0)}${row.error ? ` ± ${fixed(row.error, 0)}` : ""}</span><span class="soft">(${fixed(row.baseline, 0)})</span>`)}</div>
    <p class="soft">In %: the network, and as a line and in parentheses the ${baseline}.
      ${worst.length < all && ` ${worst.length} of ${all} are shown.`}${rows.length < all && ` Too uncertain to be drawn: ${all - rows.length}.`}</p>
  </figure>`;
};

/** The same for a table of areas or sessions. */
const GroupBars = ({ kind, table }) => {
  const denoised = table.denoised_explained.some(Boolean);
  const baselines = denoised ? table.denoised_explained : table.psth_explained;
  const rows = table.name.flatMap((name, row) => table.explained[row] && baselines[row] && Number(table.explained_error[row]) < MOST_ERROR
    ? [{ name, network: Number(table.explained[row]), error: Number(table.explained_error[row]), baseline: Number(baselines[row]) }] : []);
  return html`<${ScoreBars} kind=${kind} rows=${rows} all=${table.name.length} baseline=${denoised ? undefined : "PSTH baseline"} />`;
};

/** The neurons with a held-out score, by their correlation: the highest noise-corrected R² would be those whose noise was overestimated. Unreliable
 * neurons count only if there are no others. */
const scoredNeurons = ({ neurons, reliable, min_reliability: least }) =>
  neurons.filter(each => each.explained !== "" && (!reliable || each.reliability >= least)).sort((a, b) => b.correlation - a.correlation);

/** Chooses a task, or with null the preferred one of each neuron. */
const ConditionChoice = ({ task, choose }) => data.test.tasks.length > 1 && html`<label>Condition${" "}
  <select value=${task ?? ""} onChange=${({ target }) => choose(target.value === "" ? null : Number(target.value))}>
    <option value="">the preferred one of each unit</option>
    ${data.test.tasks.map((_, each) => html`<option value=${each}>${taskName(each)}${each >= data.test.scored_tasks && " (not in the main score)"}</option>`)}</select></label>`;

const eventTimes = task => Object.values(data.test.recorded.events).map(times => task == null ? mean(times.slice(0, data.test.scored_tasks)) : times[task]);

const ResponseMap = ({ title, part, task }) => {
  const { responses, traces, fit } = data.test;
  const bytes = useMemo(() => responses.neurons.flatMap(each => ratesOf(each[part][task ?? each.preferred], each.highest).map(hz =>
    String.fromCharCode(hz == null ? 255 : Math.round(254 * Math.min(1, Math.max(0, (hz - each.low) / (each.high - each.low || 1))))))).join(""),
  [responses, task]);
  return html`<${HeatMap} title=${fit ? `${title}, ${fit}` : title} bytes=${bytes} columns=${responses.columns} rows=${responses.neurons.length}
    from=${0} to=${traces.to_ms} marks=${eventTimes(task)} height=${280} />`;
};

const MapLegend = ({ task, choose }) => {
  const { neurons, reliable, all, min_reliability: least, smoothing_ms: width } = data.test.responses;
  const { events } = data.test.recorded;
  const which = neurons.length === reliable ? "them" : neurons.length < reliable ? `an even sample of ${neurons.length} of them`
    : neurons.length === all ? "all units" : `${neurons.length} of the most reliable units`;
  return html`<div class="bar"><${ConditionChoice} task=${task} choose=${choose} />
    <${HeatScale} low="lowest" high="highest rate of each unit in the training trials" /></div>
    <p class="soft caption">${reliable} of the ${all} units respond reliably (split-half correlation of at least ${least}); the maps show ${which}.
      The training trials${withoutStimulation() || " alone"} give this choice, the order, the preferred conditions and the smoothing
      (${width ? `a Gaussian with a standard deviation of ${width} ms` : "none"}). The network is averaged over more trials, so it looks less noisy.
      ${Object.keys(events).length > 0 && ` Events: ${dashed(events)}.`}</p>`;
};

/** The first figures of a fit or a study. `children` are further panels. */
const FitOverview = ({ children }) => {
  const [task, setTask] = useState(null);
  const responses = data.test?.responses;
  const groups = [["area", data.areas], ["session", data.sessions]].filter(([, table]) => table?.name);
  const units = () => scoredNeurons(responses).filter(each => each.psth_explained !== "" && hasSignal(each))
    .map(each => ({ name: unitName(each), network: 100 * each.explained, baseline: 100 * each.psth_explained }));
  return html`<section id="overview"><div class="panels">
    ${responses && html`<${ResponseMap} title="Held-out trials" part="held_out" task=${task} /><${ResponseMap} title="Network" part="model" task=${task} />`}
    ${children}${groups.map(([kind, table]) => html`<${GroupBars} kind=${kind} table=${table} />`)}
    ${responses && !children && !groups.length && html`<${ScoreBars} kind="unit" rows=${units()} all=${scoredNeurons(responses).length} baseline="PSTH baseline" />`}</div>
    ${responses && html`<${MapLegend} task=${task} choose=${setTask} />`}
    ${!responses && data.test?.rates?.held_out && html`<p class="soft">For heat maps of the held-out trials, compare the network
      again: <code>entrain compare DIR RECORDING</code></p>`}</section>`;
};

/** The conditions of a unit share their axis, but a stimulation that is not shown must not flatten the curves. */
const highestShown = (unit, task) => Math.max(0, ...[unit.held_out, unit.model]
  .flatMap(tasks => [...tasks.slice(0, data.test.scored_tasks), tasks[task]]).map(text => Math.max(0, ...ratesOf(text, unit.highest))));

const UnitResponse = ({ rank, unit, task }) => {
  const { responses: { columns }, traces } = data.test;
  const lines = useMemo(() => {
    const x = Array.from({ length: columns }, (_, column) => (column + .5) / columns * traces.to_ms + startMs());
    return [{ label: "held-out trials", x, y: ratesOf(unit.held_out[task], unit.highest), color: "target", width: 1.2 },
      { label: "network", x, y: ratesOf(unit.model[task], unit.highest), color: "model" }];
  }, [unit, task]);
  const known = cell => cell === "" ? null : Number(cell);
  const share = cell => percent(known(cell));
  const score = hasSignal(unit) ? `R² ${share(unit.explained)} (PSTH ${share(unit.psth_explained)})` : "too noisy for an R²";
  return html`<${Chart} key=${`${unit.neuron} ${task}`} lines=${lines} x=${timeLabel()} y="rate (Hz)" range=${[0, 1.05 * highestShown(unit, task) || 1]}
    title=${`${withTask(`${rank}: ${unitName(unit)}`, task)}\nr = ${fixed(known(unit.correlation), 2)}, ${score}`}
    marks=${eventTimes(task).map(time => time + startMs())} height=${190} />`;
};

const EXAMPLES = [["Good", .1], ["Median", .45], ["Poor", .9], ["Good", .2], ["Median", .55], ["Poor", .8]];

const Examples = () => {
  const [task, setTask] = useState(null);
  const [chosen, setChosen] = useState("");
  const { responses } = data.test;
  const ranked = scoredNeurons(responses);
  const examples = new Map((ranked.length >= 10 ? EXAMPLES : EXAMPLES.slice(0, 3))
    .map(([rank, quantile]) => [ranked[Math.floor(quantile * ranked.length)], ranked.length < 3 ? "Example" : rank]));
  const listed = [...responses.neurons, ...responses.others].sort((a, b) => a.neuron - b.neuron);
  const own = listed.find(unit => String(unit.neuron) === chosen);
  const units = own ? [[own, "Chosen"]] : [...examples].filter(([unit]) => unit);
  return html`<section id="examples"><h2>Example units</h2>
    <p class="soft caption">Good, median and poor are ranks of the held-out correlation r among ${counted(ranked.length, responses.reliable ? "reliable unit" : "unreliable unit")} with a score,
      without the best and the worst tenth. The scores cover all conditions${withoutStimulation()}, in the bins of the main score. The noise-corrected R² of one unit is uncertain, and can exceed 100 %.
      It is left out if less than ${percent(MIN_SIGNAL)} of the unit's variance is signal.</p>
    <div class="bar"><${ConditionChoice} task=${task} choose=${setTask} />
      <label>Unit <select value=${chosen} onChange=${({ target }) => setChosen(target.value)}><option value="">the examples</option>
        ${listed.map(unit => html`<option value=${unit.neuron}>${unitName(unit)}</option>`)}</select></label>
      ${listed.length < responses.all && html`<span class="soft">To limit the size of the page, the list has ${listed.length} of
        the ${responses.all} units: those of the heat maps, and an even sample of the others.</span>`}</div>
    <div class="panels thirds">${units.map(([unit, rank]) => html`<${UnitResponse} rank=${rank} unit=${unit} task=${task ?? unit.preferred} />`)}</div>
  </section>`;
};
