"use strict";
/* A network that has learned signals. It is judged in single trials, so nothing here is a mean over trials. */

const bits = value => fixed(value, 4);
const signedBits = value => (value >= 0 ? "+" : "") + bits(value);

const DifferenceCard = ({ name, difference: { value, error } }) => html`<${Card} value=${signedBits(value)}>
  <b>Network minus ${name},</b> with a paired standard error of ${bits(error)}.<//>`;

/** The answer of a fit or of a cross-validation, and the scores behind it. */
const SignalScore = ({ answer, score }) => html`
  ${answer && html`<p class="caption" id="answer"><strong>${answer}</strong></p>`}
  ${score && html`<section class="cards" id="score">
    <${Card} value=${bits(score.network)}><b>Network:</b> bits per spike in ${score.trials} held-out single trials.<//>
    <${Card} value=${bits(score.glm)}><b>GLM:</b> a regression on the signals, which adds up their effects.<//>
    <${Card} value=${bits(score.psth)}><b>PSTH:</b> the mean response in each condition.<//>
    <${DifferenceCard} name="GLM" difference=${score.network_minus_glm} /><${DifferenceCard} name="PSTH" difference=${score.network_gain} />
    ${score.without_recurrence != null && html`<${Card} value=${bits(score.without_recurrence)}>
      <b>Without recurrence</b> among the hidden neurons.<//>`}</section>`}`;

/** The values of a curve; null where they are not known. */
const valuesOf = ({ bytes, low, range }) => ratesOf(bytes, range).map(value => value == null ? null : low + value);

const CHANNEL_COLORS = ["third", "fourth", "fifth", "soft", "link", "target"];
const channelColor = index => CHANNEL_COLORS[index % CHANNEL_COLORS.length];

/** An entry looks like a curve, which may be `thin`, or like the `ticks` of events. */
const Legend = ({ entries }) => html`<p class="legend">${entries.map(({ label, color: name, thin, ticks: isTick }) => html`
  <span><i class=${isTick ? "tick" : thin ? "curve thin" : "curve"} style=${{ background: `var(--${name})` }}></i>${label}</span>`)}</p>`;

/** A part of a trial. All parts have the same axis of time. `labels`: texts on the y axis, each with its share of the height from the top. */
const TrialFigure = ({ title, y, labels, toMs, height, paint, drawn }) => html`<${TimeFigure} title=${title} label=${title} from=${0}
  to=${toMs} y=${{ label: y, labels }} height=${height} paint=${paint} drawn=${drawn} />`;

/** Curves in a trial. Each of `lines` has `values` at equal distances, and the name of a color. `spikesMs` are drawn above them. */
const TrialCurves = ({ title, y, lines, fromZero, spikesMs, toMs = data.single_trials.held_out.to_ms, height, drawn }) => {
  const known = lines.flatMap(line => line.values).filter(value => value != null);
  const low = known.reduce((a, b) => Math.min(a, b), fromZero ? 0 : known[0] ?? 0);
  const high = known.reduce((a, b) => Math.max(a, b), low);
  const range = high - low || 1;
  const [bottom, top] = [fromZero ? low : low - .06 * range, low + range * (spikesMs ? 1.2 : 1.06)];
  const share = value => (top - value) / (top - bottom);
  const paint = (pen, width, plotHeight) => {
    for (const { values, color: name, thin } of lines) {
      pen.beginPath();
      values.forEach((value, column) => value != null
        && pen[values[column - 1] == null ? "moveTo" : "lineTo"]((column + .5) / values.length * width, share(value) * plotHeight));
      pen.strokeStyle = color(name);
      pen.lineWidth = thin ? 1 : 2;
      pen.stroke();
    }
    pen.fillStyle = color("target");
    spikesMs?.forEach(ms => pen.fillRect(ms / toMs * width - .75, .02 * plotHeight, 1.5, .1 * plotHeight));
  };
  const labels = ticks(bottom, low + range * 1.06, height > 150 ? 5 : 3).map(tick => [share(tick), short(tick)]);
  return html`<${TrialFigure} title=${title} y=${y} labels=${labels} toMs=${toMs} height=${height} paint=${paint} drawn=${drawn} />`;
};

/** Rows of events in a trial. Each has a color, and either `timesMs`, or `values` at equal distances, which are drawn as shades. */
const TrialRows = ({ title, y, rows, labels, toMs = data.single_trials.held_out.to_ms, height, drawn }) => {
  const paint = (pen, width, plotHeight) => rows.forEach(({ timesMs, values, color: name }, row) => {
    const [top, size] = [(row + .1) / rows.length * plotHeight, Math.max(1, .8 * plotHeight / rows.length)];
    pen.fillStyle = color(name);
    timesMs?.forEach(ms => pen.fillRect(ms / toMs * width - .75, top, 1.5, size));
    const highest = Math.max(...values ?? []);
    values?.forEach((value, column) => {
      pen.globalAlpha = value > 0 ? value / highest : 0;
      pen.fillRect(column / values.length * width, top, Math.max(1.5, width / values.length), size);
    });
    pen.globalAlpha = 1;
  });
  return html`<${TrialFigure} title=${title} y=${y} labels=${labels} toMs=${toMs} height=${height} paint=${paint} drawn=${drawn} />`;
};

const TrialSignal = ({ signal, drawn }) => {
  const lines = signal.channels.map((channel, index) => ({ label: channel.name, values: valuesOf(channel), color: channelColor(index),
    ticks: signal.events }));
  const title = `Signal: ${signal.name}`;
  return html`${signal.events
    ? html`<${TrialRows} title=${title} y="events" rows=${lines} labels=${[]} height=${56 + 16 * Math.max(2, lines.length)} drawn=${drawn} />`
    : html`<${TrialCurves} title=${title} y="value" lines=${lines} height=${140} drawn=${drawn} />`}
    ${lines.length > 1 && html`<${Legend} entries=${lines} />`}`;
};

const trialName = ({ trial, session, condition }) => withTask(`${trial}${session && `, session ${session}`}`, condition);

/** The signals and the spikes of a trial, and the rates that were predicted for one of its units. */
const HeldOutTrial = ({ trial, unit }) => {
  const own = trial.units.find(each => each.neuron === unit.neuron);
  const drawn = useMemo(() => [trial, unit], [trial, unit]);
  const rows = trial.units.map(each => ({
    timesMs: each.spikes_ms, values: each.spikes_ms ? null : valuesOf(each.recorded), color: each === own ? "target" : "soft",
  }));
  const lines = [
    own.spikes_ms ? [] : { label: "recorded activity", values: valuesOf(own.recorded), color: "target", thin: true },
    { label: "PSTH", values: valuesOf(own.psth), color: "soft", thin: true }, { label: "GLM", values: valuesOf(own.glm), color: "second" },
    { label: "network", values: valuesOf(own.network), color: "model" },
  ].flat();
  const unobserved = own.recorded ? valuesOf(own.recorded).filter(value => value == null).length / atob(own.recorded.bytes).length : 0;
  return html`<div class="trial">
    ${trial.signals.map(signal => html`<${TrialSignal} signal=${signal} drawn=${drawn} />`)}
    <${TrialCurves} title=${`Predicted rates of ${unitName(unit)}`} y="rate (Hz)" lines=${lines} fromZero=${true} spikesMs=${own.spikes_ms}
      height=${240} drawn=${drawn} />
    <${Legend} entries=${[...lines.toReversed(), ...own.spikes_ms ? [{ label: "recorded spikes", color: "target", ticks: true }] : []]} />
    ${unobserved > 0 && html`<p class="soft">This unit was not observed in ${percent(unobserved)} of this trial, which is not scored.</p>`}
    <${TrialRows} title=${`Recorded activity of ${counted(rows.length, "unit")}`} y="unit" rows=${rows} drawn=${drawn}
      labels=${[[(trial.units.indexOf(own) + .5) / rows.length, "▸"]]} height=${Math.min(360, 70 + 12 * rows.length)} /></div>`;
};

/** A chart for each signal, with a line for each of its channels. */
const Filters = ({ unit }) => {
  const { filters } = data.single_trials.held_out;
  const charts = useMemo(() => [...Map.groupBy(filters.keys(), index => filters[index].signal)].map(([signal, indices]) => ({
    title: `Filter of ${unitName(unit)} for ${signal}`, x: `time after ${filters[indices[0]].events ? "an event" : "a pulse"} (ms)`,
    lines: indices.map((index, channel) =>
      ({ label: filters[index].channel, x: filters[index].lags_ms, y: valuesOf(unit.filters[index]), color: channelColor(channel) })),
  })), [unit]);
  return html`<div class="charts" id="filters">${charts.map(chart => html`<${Chart} ...${chart} y="change of ln(rate)" marks=${[0]}
    range=${(_, low, high) => uPlot.rangeNum(Math.min(0, low ?? 0), Math.max(0, high ?? 0), .1, true)} height=${200} />`)}</div>
    <p class="soft caption">A filter says how the rate changes after one event, or after a pulse that raises a time series by one
      standard deviation for 5 ms. Before time 0, the unit leads the signal. Only lobes beyond 4.5 standard errors are drawn, and they
      are no sharper than the signal can show. A flat line does not rule out a response that is weak, that is not linear, or whose sign
      differs between conditions.</p>`;
};

/** The units from the highest score of the network to the lowest. */
const rankedUnits = () => data.single_trials.held_out.units.toSorted((a, b) => (b.network ?? -Infinity) - (a.network ?? -Infinity) || 0);

const HeldOutTrials = () => {
  const { held_out: all, fit } = data.single_trials;
  const [neuron, setNeuron] = useState(null);
  const [number, setNumber] = useState(null);
  const trialsOf = unit => all.trials.filter(trial => trial.units.some(each => each.neuron === unit.neuron));
  const typical = useMemo(() => rankedUnits().filter(unit => unit.network != null && trialsOf(unit).length), [all]);
  const unit = all.units.find(each => each.neuron === neuron) ?? typical[Math.floor(typical.length / 2)] ?? all.units[0];
  const trials = trialsOf(unit);
  const trial = trials.find(each => each.trial === number) ?? trials[0];
  const omitted = [[all.units.length, all.all_units, "units"], [all.trials.length, all.all_trials, "held-out trials"],
    [all.filters.length, all.all_channels, "channels of the signals"]].filter(([shown, count]) => shown < count);
  return html`<section id="trials"><h2>${all.all_trials ? "Held-out trials" : "Filters"}${data.fits && ` of ${fit}`}</h2>
    <div class="bar">
      ${trial && html`<label>Trial <select id="trial" value=${trial.trial} onChange=${({ target }) => setNumber(Number(target.value))}>
        ${trials.map(each => html`<option value=${each.trial}>${trialName(each)}</option>`)}</select></label>`}
      <label>Unit <select id="unit" value=${unit.neuron} onChange=${({ target }) => setNeuron(Number(target.value))}>
        ${all.units.map(each => html`<option value=${each.neuron}>${unitName(each)}</option>`)}</select></label>
      ${unit.network != null && html`<span class="soft">Bits per spike of this unit in all held-out trials: network ${bits(unit.network)},
        GLM ${bits(unit.glm)}, PSTH ${bits(unit.psth)}.${neuron == null && " It is the median unit."}</span>`}</div>
    ${trial && html`<${HeldOutTrial} trial=${trial} unit=${unit} />`}
    <${Filters} unit=${unit} />
    <p class="soft caption">${all.all_trials > 0 && "Trials have the numbers of their rows in the table of trials, from 1. "}
      ${omitted.length > 0 && html`To limit its size, the page has ${omitted.map(([shown, count, what]) => `${shown} of the ${count} ${what}`)
        .join(", and ")}. In Python, <code>predict_trials()</code> returns all of them.`}</p></section>`;
};

/** The score of each unit in the network, beside those in the GLM and in the PSTH. */
const UnitScores = () => {
  const units = rankedUnits().filter(unit => unit.network != null);
  const lines = useMemo(() => [["network", "network", "model"], ["GLM", "glm", "second"], ["PSTH", "psth", "soft"]].map(([label, key, name]) =>
    ({ label, x: units.map((_, rank) => rank + 1), y: units.map(unit => unit[key]), color: name, points: true, width: 1 })), [data.single_trials]);
  const column = key => units.map(unit => unit[key]);
  const table = () => Object.fromEntries(["neuron", "id", "area", "spikes", "network", "glm", "psth"].map(key => [key, column(key)]));
  return html`<section id="units"><h2>Units</h2>
    <p class="soft caption">The main score is the mean over all units, weighted by their spikes. That of a unit with few spikes is uncertain.</p>
    <${Chart} title="Bits per spike of each unit, ranked by the network" lines=${lines} x="rank" y="bits per spike" />
    <div class="bar"><button onClick=${() => save(data.name + "-units.csv", table())}>Save as CSV</button></div></section>`;
};

/** The sections with single trials, each as its id, its name and its content. */
const singleTrialSections = () => {
  const all = data.single_trials?.held_out;
  return [
    all && ["trials", all.all_trials ? "Trials" : "Filters", html`<${HeldOutTrials} />`],
    all?.units.some(unit => unit.network != null) && ["units", "Units", html`<${UnitScores} />`],
  ].filter(Boolean);
};

/** Says how a fit that was stored without its single trials gets them. */
const MissingTrials = () => data.single_trials && !data.single_trials.held_out && html`<p class="soft" id="missing-trials">
  The predictions of single trials are not stored. To add them, run <code>entrain fit DIR${data.fits && "/" + data.single_trials.fit}</code></p>`;

/** The findings and notes of a result. The scores above have its answer and its details. */
const notesOf = result => ({ ...result, answer: "", details: [] });

const SignalFolds = ({ fits }) => html`<section id="folds"><h2>Folds</h2>
  <p class="soft caption">Bits per spike in the held-out trials of each fit. <code>entrain report DIR/FIT</code> shows one fit in detail.</p>
  <${Table} columns=${[{ name: "fit", plain: true }, ...numberColumns("trials", "network", "GLM", "PSTH", "network minus GLM"), { name: "release" }]}
    rows=${fits.map(({ name, score, signals: own }) => [name, own?.trials ?? "–", bits(own?.network), bits(own?.glm), bits(own?.psth),
      own ? `${signedBits(own.network_minus_glm.value)} ± ${bits(own.network_minus_glm.error)}` : "–", score?.release ?? "–"])} /></section>`;
