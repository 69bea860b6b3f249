"use strict";
/* The whole network: responses of many neurons, and weights between groups of neurons. */

/** A heat map, a row for each neuron. `bytes`: 0 to 254, 255 for what is not known; neuron by neuron. */
const HeatMap = ({ title, bytes, columns, rows, from, to, marks, height = 320 }) => {
  const paint = (pen, plotWidth, plotHeight) => {
    const image = new ImageData(columns, rows);
    for (let cell = 0; cell < bytes.length; cell++) {
      const value = bytes.charCodeAt(cell);
      image.data.set(value === 255 ? [0, 0, 0, 0] : [...heat(value / 254), 255], 4 * cell);
    }
    const cells = document.createElement("canvas");
    cells.width = columns;
    cells.height = rows;
    cells.getContext("2d").putImageData(image, 0, 0);
    pen.imageSmoothingEnabled = false;
    pen.drawImage(cells, 0, 0, plotWidth, plotHeight);
  };
  const between = ticks(1, rows, 3).filter(tick => tick > rows / 8 && tick < rows * .93);
  return html`<${TimeFigure} title=${title} label=${`${title}: rates of ${rows} neurons`} from=${from} to=${to} marks=${marks}
    filled=${true} paint=${paint} drawn=${bytes} height=${height} y=${{ label: "neuron, by time of the highest rate", ticks: [1, ...between, rows] }} />`;
};

const Population = () => {
  const { population, recorded, traces, targets } = data.test;
  const maps = useMemo(() => Object.fromEntries(["targets", "model"].map(part => [part, population[part].map(atob)])), [population]);
  const rows = population.neurons.length;
  const source = targets === "recorded" ? "recorded" : "predicted";
  const map = (title, bytes, task) => html`<${HeatMap} title=${withTask(title, task)} bytes=${bytes} columns=${population.columns} rows=${rows}
    from=${0} to=${traces.to_ms} marks=${Object.values(recorded?.events ?? {}).map(times => times[task])} />`;
  return html`<section id="population"><h2>Population</h2>
    <p class="soft">Firing rates of ${rows} neurons, in the same order in all maps.${source === "predicted" && maps.targets.length > 0
      && " The rates of the targets are those that Ricciardi's formula predicts."}
      ${Object.keys(recorded?.events ?? {}).length > 0 && ` Vertical lines: ${dashed(recorded.events)}.`}</p>
    <${HeatScale} low="lowest" high=${`highest ${maps.targets.length ? source : "simulated"} rate of each neuron, or more`} />
    <div class="charts">${maps.model.map((bytes, task) => html`
      ${maps.targets.length > 0 && map(source === "recorded" ? "Recorded rates" : "Rates of the targets", maps.targets[task], task)}
      ${map("Rates of the network", bytes, task)}`)}</div></section>`;
};

/** Sums of weights as a table: a row for each postsynaptic group, a column for each presynaptic one. */
const Matrix = ({ title, sums, highest }) => {
  const { from, onto } = data.test.weights;
  const cell = sum => {
    const rgb = heat(Math.abs(sum) / highest);
    return { background: `rgb(${rgb})`, color: readable(rgb) };
  };
  const decimals = Math.max(0, 2 - Math.floor(Math.log10(highest)));
  const kind = from.length > 7 ? "matrix upright many" : from.length > 3 ? "matrix upright" : "matrix";
  return html`<figure><figcaption>${title}</figcaption><div class="scroll"><table class=${kind}>
    <thead><tr><th>onto ↓ from →</th>${from.map(group => html`<th><span>${group}</span></th>`)}</tr></thead>
    <tbody>${onto.map((group, row) => html`<tr><th>${group}</th>
      ${sums[row].map(sum => html`<td style=${cell(sum)}>${fixed(sum, decimals)}</td>`)}</tr>`)}</tbody></table></div></figure>`;
};

const Weights = () => {
  const { positive, negative } = data.test.weights;
  const highest = Math.max(...[...positive, ...negative].flat().map(Math.abs)) || 1;
  return html`<section id="weights"><h2>Weights</h2>
    <p class="soft">Sum of the plastic weights from a group of neurons onto a neuron of another group, in ms: mean over the neurons of this group.
      Both tables have the same colors:</p>
    <${HeatScale} low="0" high=${`±${short(highest)} ms`} />
    <div class="charts"><${Matrix} title="Positive weights (ms)" sums=${positive} highest=${highest} />
      <${Matrix} title="Negative weights (ms)" sums=${negative} highest=${highest} /></div></section>`;
};
