"use strict";
/** Spikes of a neuron, a row for each trial. */
const Raster = ({ title, trials, from, to, marks }) => {
  const paint = (pen, width, height) => {
    const row = height / trials.length;
    pen.fillStyle = color("model");
    trials.forEach((trial, index) => trial.filter(time => time >= from).forEach(time =>
      pen.fillRect((time - from) / (to - from) * width - .8, (index + .1) * row, 1.6, Math.max(1, row * .8))));
  };
  return html`<${TimeFigure} title=${title} label=${`${trials.reduce((sum, trial) => sum + trial.filter(time => time >= from).length, 0)} spikes in ${counted(trials.length, "trial")}`}
    from=${from} to=${to} marks=${marks} paint=${paint} drawn=${trials} height=${276}
    y=${{ label: "trial", ticks: trials.length > 1 ? [1, trials.length] : [1] }} />`;
};

/** Rates of a neuron over time. `text`: a byte for each time, 0 to 254 up to the highest rate of the neuron, 255 if it is not known. */
const ratesOf = (text, highest) => Array.from(atob(text), byte => byte.charCodeAt(0) === 255 ? null : byte.charCodeAt(0) / 254 * highest);

/** The correction for noise can give any share if a target hardly varies. */
const explainedText = share => share == null ? "" : share > 1 ? ", equal to its training target within the noise of the trials"
  : `, ${share < 0 ? "none" : percent(share)} of its training target explained`;

/** Recorded and model rates of a neuron; current and spikes, too, if it is one of the tested neurons. */
const Activity = ({ chosen, choose }) => {
  const { traces, rates, recorded, neurons, trials, targets } = data.test;
  const current = [traces.neurons, rates.neurons].flat().find(each => each.neuron === chosen)?.neuron ?? traces.neurons[0].neuron;
  const trace = traces.neurons.find(each => each.neuron === current);
  const source = rates.held_out ? "held-out trials" : targets === "recorded" ? "recorded trials" : "predicted from the target";
  const own = rates.neurons.find(each => each.neuron === current);
  const highest = 1.05 * own?.highest || 1;
  const curves = useMemo(() => {
    const x = Array.from({ length: rates.columns }, (_, column) => (column + .5) / rates.columns * traces.to_ms + startMs());
    return own ? own.model.map((model, task) => [
      { label: "network", x, y: ratesOf(model, own.highest), color: "model" },
      { label: source, x, y: ratesOf(own.target[task], own.highest), color: "target", dash: [6, 4] },
    ]) : [];
  }, [current, rates]);
  const tasks = useMemo(() => (trace?.tasks ?? []).map(task => {
    const x = task.mean.map((_, row) => (row + 1) * traces.interval_ms + startMs());
    const moved = sign => task.mean.map((value, row) => value == null || task.deviation[row] == null ? null
      : value + sign * task.deviation[row]);
    const lines = [
      { label: trials > 1 ? "network, mean ± s.d." : "network", x, y: task.mean, color: "model", banded: trials > 1 },
      { label: "target", x, y: task.target, color: "target", dash: [6, 4] },
    ];
    return task.deviation.some(value => value != null)
      ? [...lines, ...[1, -1].map(sign => ({ label: "", edge: true, x, y: moved(sign), color: "band", width: 0 }))] : lines;
  }), [trace]);
  const events = { ...(recorded ? {} : { "end of the stimulus": data.test.tasks.map(() => 0) }), ...recorded?.events };
  const marks = task => Object.values(events).map(times => times[task]);
  const explained = neuron => explainedText(neurons?.explained[neurons.neuron.indexOf(neuron)]);
  const name = neuron => traces.neurons.find(each => each.neuron === neuron)?.name ?? `neuron ${neuron}`;
  const all = [...new Set([...traces.neurons, ...rates.neurons].map(each => each.neuron))];
  const untraced = trace ? Array.from({ length: data.neurons }, (_, index) => index + 1)
    .find(neuron => !traces.neurons.some(each => each.neuron === neuron)) : current;
  return html`<section id="activity"><h2>Activity</h2>
    <div class="bar"><label>Neuron <select value=${current} onChange=${event => choose(Number(event.target.value))}>
      ${all.map(neuron => html`<option value=${neuron}>${name(neuron)}${explained(neuron)}</option>`)}</select></label></div>
    <p class="soft">${own && html`Mean firing rate of the network over ${counted(trials, "trial")}, beside the ${targets === "recorded" ? "PSTH of the " + source : "rate " + source}.
      Both are smoothed in the same way. `}The target of the synaptic current is what the network was trained on.${withoutStimulation()
      && ` Conditions with a stimulation are not scored here. The curves do not show what acts on a stimulated neuron, so it need not
      follow its target.`}</p>
    <div class="charts">${curves.map((lines, task) => html`
      <${Chart} title=${withTask("Firing rate", task)} lines=${lines} x=${timeLabel()} y="rate (Hz)" range=${[0, highest]}
        marks=${marks(task).map(time => time + startMs())} />`)}
    </div>
    <div class="charts">${tasks.map((lines, task) => html`
      <${Chart} title=${withTask("Synaptic current", task)} lines=${lines} x=${timeLabel()} y="current (a.u.)"
        marks=${marks(task).map(time => time + startMs())} />
      <${Raster} title=${withTask("Spikes in single trials", task)} trials=${trace.tasks[task].spikes} from=${recorded ? 0 : traces.from_ms}
        to=${traces.to_ms} marks=${marks(task)} />`)}
    </div>
    <p class="soft">${Object.keys(events).length > 0 && `Vertical lines: ${dashed(events)}. `}Currents have no unit; by default, the threshold
      of the neurons is 1. ${trace ? "" : "Currents and spikes of this neuron were not kept. "}${untraced && html`To see those of
      neuron ${untraced}, repeat the test: <code>entrain test DIR -n ${trials} -i ${untraced}</code>`}</p></section>`;
};
