"use strict";
/** How many neurons explain how much, in steps of 10 %. */
const Histogram = ({ values }) => {
  const counts = Array(11).fill(0);
  values.filter(value => value != null).forEach(value => counts[value < 0 ? 0 : 1 + Math.min(9, Math.floor(10 * value))]++);
  const most = Math.max(...counts);
  const name = bin => bin ? `${10 * bin - 10} to ${10 * bin} %${bin === 10 ? " or more" : ""}` : "below 0";
  const last = values.some(value => value > 1) ? "≥100" : "100"; // the correction for noise can give more than 100 %
  // The numbers below the bars stand at their edges.
  return html`<figure class="histogram"><figcaption>Number of neurons by explained variance</figcaption>
    <div class="bins">${counts.map((count, bin) => html`<div aria-label=${`${name(bin)}: ${count} neurons`} role="img">
      <span>${count || ""}</span><i style=${{ height: 110 * count / most + "px" }}></i>
      <b class=${bin ? "" : "below"}>${bin ? 10 * bin - 10 : "<0"}</b>${bin === 10 && html`<b class="last">${last}</b>`}</div>`)}</div>
    <p class="soft">explained variance of the target (%)</p></figure>`;
};

const PAGE = 15;

/** These columns are not rounded, even if they look like numbers. */
const LABELS = ["id", "name", "session"];

const HEADS = { explained: "explained variance" };

/** Decimals that a column of the recording needs, at most two; null if it does not contain numbers. */
const decimalsOf = cells => {
  const known = cells.filter(cell => cell !== "");
  const decimals = cell => /e/i.test(cell) ? 2 : (cell.split(".")[1] ?? "").length;
  return known.length && known.every(cell => /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(cell))
    ? Math.min(2, Math.max(...known.map(decimals))) : null;
};

const Neurons = ({ chosen, choose }) => {
  const { neurons, traces, rates } = data.test;
  const [sort, setSort] = useState({ by: "explained", down: false });
  const [page, setPage] = useState(0);
  const shown = new Set([...traces.neurons, ...rates.neurons].map(each => each.neuron));
  const columns = useMemo(() => ({
    neuron: neurons.neuron,
    ...Object.fromEntries(neurons.columns.map(column => [column.name, column.cells])),
    ...(neurons.explained.length ? { explained: neurons.explained } : {}),
    correlation: neurons.correlation,
  }), [neurons]);
  const decimals = useMemo(() => Object.fromEntries(neurons.columns.map(({ name, cells }) =>
    [name, LABELS.includes(name) && decimalsOf(cells) > 0 ? null : decimalsOf(cells)])), [neurons]);
  const numeric = name => decimals[name] !== null;
  const order = useMemo(() => {
    const values = columns[sort.by] ?? columns.correlation;
    const compare = (a, b) => typeof a === "string" && !numeric(sort.by) ? a.localeCompare(b, "en", { numeric: true }) : a - b;
    const unknown = value => value == null || value === "";
    return neurons.neuron.map((_, row) => row).sort((a, b) =>
      unknown(values[a]) - unknown(values[b]) || (sort.down ? -1 : 1) * compare(values[a], values[b]) || a - b);
  }, [sort, neurons]);
  const pages = Math.ceil(order.length / PAGE);
  const text = (name, row) => {
    const value = columns[name][row];
    return name === "explained" ? percent(value) : name === "correlation" ? fixed(value, 3)
      : decimals[name] > 0 && value !== "" ? fixed(Number(value), decimals[name]) : value;
  };
  const sortBy = name => { setSort({ by: name, down: sort.by === name && !sort.down }); setPage(0); };
  return html`<section id="neurons"><h2>Neurons</h2>
    <p class="soft">How much of the variance of its training target each neuron explains, and the correlation of its mean current with the target,
      over all conditions${withoutStimulation()}. The first is corrected for the noise of the trials, so it can lie far outside of 0 to 100 % if the
      target hardly varies. A link shows the activity of its neuron.
      ${neurons.all > neurons.neuron.length && ` ${neurons.neuron.length} of ${neurons.all} neurons are listed, from all ranks.`}</p>
    ${neurons.explained.length > 0 && html`<${Histogram} values=${neurons.explained} />`}
    <div class="scroll"><table class="data list sorted">
      <thead><tr>${Object.keys(columns).map(name => html`<th class=${numeric(name) ? "number" : ""}
        aria-sort=${sort.by === name ? (sort.down ? "descending" : "ascending") : "none"}>
        <button onClick=${() => sortBy(name)}>
          ${HEADS[name] ?? name}${sort.by === name ? (sort.down ? " ↓" : " ↑") : ""}</button></th>`)}</tr></thead>
      <tbody>${order.slice(page * PAGE, (page + 1) * PAGE).map(row => html`
        <tr class=${neurons.neuron[row] === chosen ? "chosen" : ""}>${Object.keys(columns).map(name => html`
          <td class=${numeric(name) ? "number" : ""} data-name=${HEADS[name] ?? name}>${name === "neuron" && shown.has(neurons.neuron[row])
            ? html`<button onClick=${() => choose(neurons.neuron[row])}>${text(name, row)}</button>` : text(name, row)}</td>`)}</tr>`)}
      </tbody></table></div>
    <div class="bar">
      <button disabled=${page === 0} onClick=${() => setPage(page - 1)}>Previous</button>
      <span class="soft">${page + 1} of ${pages}</span>
      <button disabled=${page >= pages - 1} onClick=${() => setPage(page + 1)}>Next</button>
      <button onClick=${() => save(data.name + "-neurons.csv", columns)}>Save as CSV</button>
    </div></section>`;
};
