"use strict";
/** The size of each effect beside its baseline, for the first screen. A wrong sign stands out. */
const StimulationScores = () => data.stimulation_scores && html`<div id="stimulation-scores">
  ${data.stimulation_scores.map(score => html`<p class=${score.size_error < -1 ? "problem" : "caption"}>${score.text}</p>`)}</div>`;

/** The change of each neuron in the network against the recorded one. Both axes have the same range, which includes 0. */
const changesPanel = (title, recordedHz, networkHz) => {
  const [low, high] = [Math.min, Math.max].map(extreme => extreme(0, ...recordedHz, ...networkHz));
  const [lower, upper] = [low - .05 * (high - low || 1), high + .05 * (high - low || 1)];
  const axis = label => ({ label, lower, upper, names: [] });
  const series = (kind, label, colour, x, y) => ({ kind, label, colour, x, y, width_pt: .5, lower: [], upper: [], cells: [] });
  return { title, x: axis("recorded change (Hz)"), y: axis("change in the network (Hz)"), series: [
    series("dashed_line", "equal changes", "#707070", [lower, upper], [lower, upper]),
    series("points", "a neuron in one condition", "#0072b2", recordedHz, networkHz)] };
};

/** What stimulations of some neurons change in the others: predicted by the network, and recorded. */
const Stimulations = () => {
  const { stimulations, changes } = data;
  const value = (column, row) => stimulations[column]?.[row] ? Number(stimulations[column][row]) : null;
  const panels = stimulations.stimulation.map((name, row) => {
    const hz = column => changes[column].filter((_, each) => changes.stimulation[each] === name).map(cell => cell === "" ? null : Number(cell));
    const kind = stimulations.extrapolated?.[row] === "yes" ? ", extrapolated" : stimulations.learned[row] === "no" ? ", not learned" : "";
    return changesPanel(name + kind, hz("recorded_hz"), hz("network_hz"));
  });
  return html`<section id="stimulations"><h2>Stimulations</h2>
    <p class="soft">Change of the firing rate of each neuron that was not stimulated, during the stimulation: in trials that the network has
      not learned, and in the network, whose stimulated neurons fire as they were recorded, unless they get a current. Judge R² by
      that of the common factor, which multiplies all rates alike, and is raised to the relative dose. The correlation
      ignores the size, and resting rates alone can make it high.</p>
    <div class="charts">${panels.map(panel => html`<${DrawnPanel} panel=${panel} />`)}</div>
    <${Table} columns=${[{ name: "stimulation", wide: true }, ...["trials", "mean change (Hz)", "recorded (Hz)", "R²",
      "R² of the common factor", "correlation", "noise ceiling", "shuffle control"].map(name => ({ name, number: true }))]}
      rows=${stimulations.stimulation.map((name, row) => [name, stimulations.trials[row],
        ...["network_hz", "recorded_hz", "explained", "common_factor_explained", "correlation", "ceiling", "chance"]
          .map(column => fixed(value(column, row), 2))])} />
  </section>`;
};
