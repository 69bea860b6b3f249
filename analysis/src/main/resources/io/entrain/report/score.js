"use strict";
const Card = ({ value, children }) => html`<div class="card"><strong>${value}</strong><span>${children}</span></div>`;

/** Percent, with as many decimals as the error allows. */
const withError = (value, error) => {
  const decimals = Number(error) < 1 ? 1 : 0;
  return error === "" ? percent(value / 100) : `${fixed(Number(value), decimals)} ± ${fixed(Number(error), decimals)}\u00a0%`;
};

/** Shares that are uncertain by this many percent say nothing. */
const MOST_ERROR = 50;

/** The main results as numbers, with what they mean. */
const Score = () => {
  const { test, curve, comparison } = data;
  const groups = comparison?.group ?? [];
  const known = groups.map((_, row) => row).filter(row => comparison.explained[row] !== "");
  const main = known.find(row => groups[row].startsWith("held out")) ?? known[0];
  const share = (value, error) => Number(error) >= MOST_ERROR ? "–" : withError(value, error);
  const baseline = main != null && comparison.psth_explained?.[main];
  return html`<section class="cards" id="score">
    ${main != null && html`<${Card} value=${share(comparison.explained[main], comparison.explained_error[main])}>
      of the recorded responses is explained by the network, without noise, ± standard error (${groups[main]}). 100 % would mean equal
      firing rates at all times<//>`}
    ${baseline && html`<${Card} value=${share(baseline, comparison.psth_explained_error[main])}>
      is explained by the mean of the fitted trials: what a good network can reach with these data<//>`}
    ${test && html`<${Card} value=${percent(mean(test.tasks.map(task => task.explained)))}>
      of the variance of the ${test.targets} targets, explained in ${test.trials} trials without learning. The targets are the currents that
      the network has learned; 0 % is what constant currents reach<//>`}
    ${test && html`<${Card} value=${short(mean(test.tasks.map(task => task.correlation)))}>
      correlation of the mean current with its target, mean over neurons. 1 would mean equal shapes, whatever their sizes<//>`}
    ${test && html`<${Card} value=${short(mean(test.tasks.map(task => task.rate_hz))) + " Hz"}>mean firing rate of all neurons<//>`}
    ${curve && html`<${Card} value=${curve.loops}>${curve.loops === 1 ? "loop" : "loops"} of training, one trial each: ${duration(curve.seconds)}<//>`}
  </section>
  ${curve && !test && html`<p>To see how well each neuron follows its target, and what it does, test the network:${" "}
    <code>entrain test DIR</code></p>`}
  ${!curve && html`<p>This network has not been trained yet.</p>`}`;
};
