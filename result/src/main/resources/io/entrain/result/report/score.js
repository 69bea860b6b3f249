"use strict";
const Card = ({ value, children }) => html`<div class="card"><strong>${value}</strong><span>${children}</span></div>`;

/** A score in percent. It has one decimal, like the differences between scores. */
const withError = (value, error) => `${fixed(Number(value), 1)}${error === "" ? "" : ` ± ${fixed(Number(error), 1)}`}\u00a0%`;

/** A difference between two scores in percent, with its sign. */
const inPoints = (value, error) => `${value >= 0 ? "+" : ""}${fixed(value, 1)}${Number.isFinite(error) ? ` ± ${fixed(error, 1)}` : ""}`;

/** Shares that are uncertain by this many percent say nothing. */
const MOST_ERROR = 50;

/** A message of a job, with its options spelled as on the command line. */
const withFlags = text => text.replace(/`(\w+)`/g, (_, name) => "--" + name.replaceAll("_", "-"));

/** The results that are not those of the current network. Stale ones are missing on the page. */
const NotCurrent = () => data.not_current && html`<section id="not-current">
  ${data.not_current.map(result => html`<p class="problem">${result.message}</p>`)}</section>`;

/** Says that the rates on the page are assumed ones. */
const Imaging = () => data.imaging && html`<p id="imaging"><strong>Calcium imaging:</strong> ${data.imaging}.</p>`;

/** What `fit` has concluded, unless the results are those of another checkpoint. */
const currentFit = () => data.single_trials || data.fit?.checkpoint_loop === data.test?.loop ? data.fit : null;

/** Where the responses come from. */
const Ablation = ({ scores }) => scores && html`<p class="caption" id="ablation">${scores.text} Mean rates were restored after the cut.</p>
  ${scores.shifts?.map((shift) => html`<p class="caption">${shift.text}</p>`)}`;

/** Whether the fit has failed, and how it compares with its baseline. */
const Conclusion = () => {
  const fit = currentFit();
  return fit && html`
    ${fit.document.answer && html`<p class="caption" id="answer"><strong>${fit.document.answer}</strong></p>`}
    ${fit.warnings.filter(warning => warning.kind === "failed_fit").map(warning => html`<p class="problem">${warning.message}</p>`)}
    ${fit.verdict && html`<p class="caption">${withFlags(fit.verdict.text)}</p>`}
    <${Ablation} scores=${fit.ablation} />`;
};

const Verdicts = () => {
  const { fit } = data;
  const doubt = fit.warnings.find(warning => warning.kind === "undetermined_weights");
  const score = fit.single_trials;
  return html`<section id="verdicts"><h2>Checks and notes</h2><${Result} result=${data.single_trials ? notesOf(fit.document) : fit.document} />
    ${doubt || fit.check === "failed" ? html`<p class="problem"><strong>Connectivity check: ${fit.check}.</strong>${" "}
      ${withFlags(doubt?.message ?? "The weights are not two standard errors above the threshold.")} ${score?.rule}</p>`
    : fit.passed && html`<p><strong>Connectivity check: ${fit.check}.</strong> The weights predict single-trial residuals: r = ${fixed(score.network, 3)}
      ${" "}(shuffle control ${fixed(score.chance, 3)}).
      ${score.factors == null ? " " : ` Shared factors without any connection reach r = ${fixed(score.factors, 3)}. `}
      Shared input from unrecorded neurons can also produce this result. ${score.rule}</p>`}</section>`;
};

/** The score in the recorded trials, which are the held-out ones if there are any, beside its baseline. */
const Score = () => {
  const { comparison } = data;
  const fit = currentFit();
  const groups = comparison.group;
  const known = groups.map((_, row) => row).filter(row => comparison.explained[row] !== "");
  const heldOut = known.find(row => groups[row].startsWith("held out"));
  const main = heldOut ?? known[0];
  const share = (value, error) => Number(error) >= MOST_ERROR ? "–" : withError(value, error);
  const baseline = main != null && comparison.psth_explained?.[main];
  const denoised = main != null && comparison.denoised_explained?.[main];
  const other = data.not_current?.find(result => result.file.startsWith("comparison"));
  const paired = denoised && comparison.denoised_difference_error?.[main];
  return html`<section class="cards" id="score">
    ${paired && html`<${Card} value=${inPoints(Number(comparison.denoised_difference[main]), Number(paired))}>
      <b>Network minus denoised baseline</b>, in points ± paired s.e. Judge by it.<//>`}
    ${main != null && html`<${Card} value=${share(comparison.explained[main], comparison.explained_error[main])}>
      <b>${other ? `Network of loop ${other.checkpoint_loop}, not the current one:` : "Network:"}</b>
      ${" "}noise-corrected R² ± s.e. (${groups[main]}).${heldOut == null && " The network may have been trained on these trials."}<//>`}
    ${denoised && html`<${Card} value=${share(denoised, comparison.denoised_explained_error[main])}>
      <b>Denoised baseline:</b> the denoised PSTH of the training trials.${!paired && " Judge by it."}<//>`}
    ${baseline && html`<${Card} value=${share(baseline, comparison.psth_explained_error[main])}>
      <b>PSTH baseline:</b> the training trials, only smoothed over time.<//>`}
    ${fit && html`<${Card} value=${fit.check}><b>Connectivity check:</b> do the weights predict single trials?<//>`}
  </section>
  <${Conclusion} /><${StimulationScores} /><${FitOverview} />`;
};

/** The scores of each area, or of each session. */
const GroupScores = ({ id, kind }) => {
  const table = data[id];
  const columns = ["explained", "denoised_explained", "psth_explained"];
  // A runaway makes the error of the network large. Its score must still be seen wherever a baseline is known.
  const known = row => columns.some(column => table[column]?.[row] && Number(table[column + "_error"][row]) < MOST_ERROR);
  const share = (column, row) => table[column]?.[row] && known(row) ? withError(table[column][row], table[column + "_error"][row]) : "–";
  const counts = table.scored_fits ? [table.scored_fits] : [];
  return html`<section id=${id}><h2>Scores by ${kind}</h2>
    <p class="soft">Noise-corrected R² ± standard error over ${data.fits ? "folds" : "neurons and conditions"}, in the same trials as
      the main score. A dash means that noise hides the responses.</p>
    <${Table} columns=${[{ name: kind, wide: true }, ...numberColumns("neurons", "network", "denoised baseline", "PSTH baseline"),
      ...numberColumns(...counts.map(() => "fits in the means"))]}
      rows=${table.name.map((name, row) =>
        [name, table.neurons[row], ...columns.map(column => share(column, row)), ...counts.map(each => each[row])])} />
  </section>`;
};

/** Whether simulated trials vary as recorded ones do. */
const Variability = () => {
  const table = data.variability;
  const cell = (column, row, factor, decimals) => table[column][row] === "" ? "–" : fixed(factor * Number(table[column][row]), decimals);
  const measures = ["Fano factor", "noise correlations: r with held-out trials", "shared variance (%)"];
  return html`<section id="variability"><h2>Variability of single trials</h2>
    <p class="soft">${data.imaging ? "Summed activity" : "Spike counts"} of the ${table.neurons[0]} neurons above 1 Hz,
      in windows of ${table.window_ms ? fixed(Number(table.window_ms[0]), 0) : "up to 400"} ms. The noise correlations of the
      training trials show what can be reached. A network can have the right mean responses and still miss these measures.</p>
    <${Table} columns=${[{ name: "trials", wide: true }, ...numberColumns(...measures)]}
      rows=${table.trials.map((name, row) =>
        [name, cell("fano_factor", row, 1, 2), cell("noise_correlation_match", row, 1, 2), cell("shared_variance", row, 100, 1)])} />
  </section>`;
};

/** How well the network follows the currents that it was trained on. */
const TrainingScore = () => {
  const { test, curve, comparison } = data;
  return html`<section id="training">${comparison && html`<h2>Fit to the training targets</h2>
    <p class="soft">The targets are synaptic currents, computed from the training trials. The scores from here on show whether training has
      worked, not how well the network predicts other trials.</p>`}
    ${test && withoutStimulation() && html`<p class="soft">These are means over the conditions without a stimulation.</p>`}
    <div class="cards">
    ${test && html`<${Card} value=${percent(mean(scoredTasks().map(task => task.explained)))}>
      of the variance of the ${test.targets} training targets, explained in ${counted(test.trials, "trial")} with frozen weights. 0 % is what constant
      currents reach<//>`}
    ${test && html`<${Card} value=${short(mean(scoredTasks().map(task => task.correlation)))}>
      correlation of the mean current with its target, mean over neurons. 1 would mean equal shapes, whatever their sizes<//>`}
    ${test && html`<${Card} value=${short(mean(scoredTasks().map(task => task.rate_hz))) + " Hz"}>mean firing rate of all neurons<//>`}
    ${curve && html`<${Card} value=${curve.loops}>${curve.loops === 1 ? "loop" : "loops"} of training, one trial each: ${duration(curve.seconds)}<//>`}
    </div>
    ${!comparison && html`<${Ablation} scores=${currentFit()?.ablation} />`}
    ${curve && !test && html`<p>To see how well each neuron follows its target, and what it does, test the network:${" "}
      <code>entrain test DIR</code></p>`}
    ${!curve && html`<p>This network has not been trained yet.</p>`}</section>`;
};
