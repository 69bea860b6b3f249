"use strict";
/* The readout of a network: single simulated trials with their inputs, spikes and outputs. */

/** Curves at the times of the outputs. A wanted output is a broad, pale line behind the output of its channel. */
const OutputCurves = ({ all, trial }) => {
  const channels = all.channels.slice(0, CHANNEL_COLORS.length);
  const colorOf = channel => channels.length === 1 ? "model" : channelColor(channel);
  const known = [trial.outputs, trial.wanted].flatMap(rows => rows.flatMap(row => row.slice(0, channels.length))).filter(value => value != null);
  const low = known.reduce((a, b) => Math.min(a, b), all.rule === "sign" ? 0 : Infinity);
  const high = known.reduce((a, b) => Math.max(a, b), all.rule === "sign" ? 0 : -Infinity);
  const [bottom, top] = [low - .08 * (high - low || 1), high + .08 * (high - low || 1)];
  const share = value => (top - value) / (top - bottom);
  const paint = (pen, width, height) => {
    const draw = (rows, channel, lineWidth, alpha) => {
      Object.assign(pen, { strokeStyle: color(colorOf(channel)), lineWidth, globalAlpha: alpha, lineCap: "round", lineJoin: "round" });
      const at = row => [all.times_ms[row] / all.end_ms * width, share(rows[row][channel]) * height];
      pen.beginPath();
      rows.forEach((values, row) => {
        if (values[channel] != null) {
          if (rows[row - 1]?.[channel] == null) {
            pen.moveTo(...at(row));
          }
          pen.lineTo(...at(row));
        }
      });
      pen.stroke();
      if (rows.length <= 20) {
        rows.forEach((values, row) => values[channel] != null
          && (pen.beginPath(), pen.arc(...at(row), 1.5, 0, 2 * Math.PI), pen.stroke()));
      }
    };
    if (bottom < 0 && top > 0) {
      pen.fillStyle = color("line");
      pen.fillRect(0, share(0) * height, width, 1);
    }
    channels.forEach((_, channel) => draw(trial.wanted, channel, 8, .3));
    channels.forEach((_, channel) => draw(trial.outputs, channel, 2, 1));
  };
  const title = all.of_task ? "Outputs" : `Decoded ${all.name}`;
  const asked = trial.wanted.some(row => row.some(value => value != null));
  return html`<${TrialFigure} title=${title + (asked ? ", and the wanted ones as pale bands" : "")} y="output" toMs=${all.end_ms} height=${220}
    labels=${ticks(bottom, top, 5).map(tick => [share(tick), short(tick)])} paint=${paint} drawn=${trial} />
    ${channels.length > 1 && html`<${Legend} entries=${channels.map((label, channel) => ({ label, color: colorOf(channel) }))} />`}`;
};

const choicesOf = ({ choices, right }) => choices.map((choice, decision) => choice
  && choice.replace(/^-$/, "−") + (right[decision] ? (choice === right[decision] ? " (right)" : " (wrong)") : "")).filter(Boolean).join(", ");

const ReadoutScores = ({ all: { score, held_out: heldOut, trials, rule } }) => {
  const accuracies = score.accuracies.map(each => each.share).filter(share => share != null);
  const chooses = rule !== "none" && accuracies.length > 0;
  const recorded = heldOut.map(each => chooses ? percent(each.score) : fixed(each.score, 2)).join(", ");
  return html`<p id="readout-score">In ${counted(trials, "simulated trial")}, ${chooses
    ? `the share of right choices is ${accuracies.map(percent).join(", ")}` : `the outputs have an R² of ${fixed(score.r2, 2)}`}${
    recorded && `; in held-out recorded trials, it is ${recorded}`}.</p>`;
};

const SimulatedTrials = () => {
  const all = data.readout;
  const [index, setIndex] = useState(0);
  const trial = all.examples[index] ?? all.examples[0];
  const inputs = trial.inputs.slice(0, CHANNEL_COLORS.length)
    .map((values, channel) => ({ label: all.input_names[channel], values, color: channelColor(channel) }));
  const rows = trial.spikes_ms.map(timesMs => ({ timesMs, color: "target" }));
  const neurons = rows.length > 0 ? [0, rows.length - 1].map(row => [(row + .5) / rows.length, all.neurons[row] + 1]) : [];
  const whose = { stored: all.of_task ? " with held-out inputs" : "", given: " with the inputs that it was given", signals: " with new signals" };
  return html`<section id="readout"><h2>${all.of_task ? "Single trials" : `Decoder of ${all.name}`}</h2>
    ${all.score && html`<${ReadoutScores} all=${all} />`}
    ${all.notes.map(note => html`<p>${withFlags(note)}</p>`)}
    <div class="bar"><label>Simulated trial <select id="simulated-trial" value=${index} onChange=${({ target }) => setIndex(Number(target.value))}>
      ${all.examples.map((each, i) => html`<option value=${i}>${withTask(String(each.number + 1), each.task)}</option>`)}</select></label>
      ${choicesOf(trial) && html`<span id="choice">${trial.choices.length > 1 ? "Choices" : "Choice"}: <b>${choicesOf(trial)}</b></span>`}</div>
    <div class="trial">
      ${inputs.length > 0 && html`<${TrialCurves} title=${inputs.length > 1 ? "Inputs" : `Input ${inputs[0].label}`}
        y="value" lines=${inputs} toMs=${all.end_ms} height=${150} drawn=${trial} />
        ${inputs.length > 1 && html`<${Legend} entries=${inputs} />`}`}
      <${TrialRows} title=${`Spikes of ${rows.length} of the neurons that are read`} y="neuron" rows=${rows} labels=${neurons}
        toMs=${all.end_ms} height=${Math.min(320, 90 + 8 * rows.length)} drawn=${trial} />
      <${OutputCurves} all=${all} trial=${trial} /></div>
    <p class="soft caption">These are the first trials of the last simulation${whose[all.inputs]}. A trial shows at most
      ${" " + CHANNEL_COLORS.length} inputs and outputs. In Python, <code>simulate()</code> returns all of them.</p></section>`;
};

/** The result of the training of a task, or how to get single trials if there are none. */
const TaskScore = () => html`${data.task.answer && html`<section id="task"><${Result} result=${data.task} /></section>`}
  ${!data.readout && html`<p class="soft" id="missing-trials">To see single trials, run <code>entrain test DIR</code></p>`}`;
