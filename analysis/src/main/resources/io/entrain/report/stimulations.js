"use strict";
/** What stimulations of some neurons change in the others: predicted by the network, and recorded. */
const Stimulations = () => {
  const { stimulations, changes } = data;
  const value = (column, row) => stimulations[column][row] === "" ? null : Number(stimulations[column][row]);
  const panels = useMemo(() => stimulations.stimulation.map(name => {
    const points = changes.stimulation.flatMap((own, row) =>
      own === name ? [[Number(changes.recorded_hz[row]), Number(changes.network_hz[row])]] : []).sort((a, b) => a[0] - b[0]);
    return [{ label: "network", x: points.map(point => point[0]), y: points.map(point => point[1]), color: "model", points: true, width: 0 }];
  }), [changes]);
  return html`<section id="stimulations"><h2>Stimulations</h2>
    <p class="soft">Change of the firing rate of each neuron that was not stimulated, during the stimulation: in trials that the network has
      not learned, and in the network, whose stimulated neurons fire as they were recorded.</p>
    <div class="charts">${panels.map((lines, row) => html`<${Chart} title=${stimulations.stimulation[row]
      + (stimulations.learned[row] === "no" ? ", not learned" : "")} lines=${lines} x="recorded change (Hz)" y="network (Hz)" />`)}</div>
    <${Table} columns=${[{ name: "stimulation", wide: true }, ...["trials", "mean change (Hz)", "recorded (Hz)", "correlation", "noise ceiling",
      "shuffle control"].map(name => ({ name, number: true }))]}
      rows=${stimulations.stimulation.map((name, row) => [name, stimulations.trials[row],
        ...["network_hz", "recorded_hz", "correlation", "ceiling", "chance"].map(column => fixed(value(column, row), 2))])} />
  </section>`;
};
