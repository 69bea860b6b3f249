"use strict";
/** The size of each effect beside its baseline, for the first screen. A wrong sign stands out. */
const StimulationScores = () => data.stimulation_scores && html`<div id="stimulation-scores">
  ${data.stimulation_scores.map(score => html`<p class=${score.size_error < -1 ? "problem" : "caption"}>${score.text}</p>`)}</div>`;

/** What stimulations of some neurons change in the others: predicted by the network, and recorded. */
const Stimulations = () => {
  const { stimulations, changes } = data;
  const value = (column, row) => stimulations[column]?.[row] ? Number(stimulations[column][row]) : null;
  const panels = useMemo(() => stimulations.stimulation.map(name => {
    const points = changes.stimulation.flatMap((own, row) =>
      own === name ? [[Number(changes.recorded_hz[row]), Number(changes.network_hz[row])]] : []).sort((a, b) => a[0] - b[0]);
    return [{ label: "network", x: points.map(point => point[0]), y: points.map(point => point[1]), color: "model", points: true, width: 0 }];
  }), [changes]);
  return html`<section id="stimulations"><h2>Stimulations</h2>
    <p class="soft">Change of the firing rate of each neuron that was not stimulated, during the stimulation: in trials that the network has
      not learned, and in the network, whose stimulated neurons fire as they were recorded, unless they get a current. Judge R² by
      that of the common factor, which multiplies all rates alike, and is raised to the relative dose. The correlation
      ignores the size, and resting rates alone can make it high.</p>
    <div class="charts">${panels.map((lines, row) => html`<${Chart} title=${stimulations.stimulation[row]
      + (stimulations.extrapolated?.[row] === "yes" ? ", extrapolated" : stimulations.learned[row] === "no" ? ", not learned" : "")}
      lines=${lines} x="recorded change (Hz)" y="network (Hz)" />`)}</div>
    <${Table} columns=${[{ name: "stimulation", wide: true }, ...["trials", "mean change (Hz)", "recorded (Hz)", "R²",
      "R² of the common factor", "correlation", "noise ceiling", "shuffle control"].map(name => ({ name, number: true }))]}
      rows=${stimulations.stimulation.map((name, row) => [name, stimulations.trials[row],
        ...["network_hz", "recorded_hz", "explained", "common_factor_explained", "correlation", "ceiling", "chance"]
          .map(column => fixed(value(column, row), 2))])} />
  </section>`;
};
