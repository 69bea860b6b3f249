"use strict";
/** The predicted effects of perturbations, each with its verdict. */
const Perturbations = () => {
  const verdicts = { supported: "supported", doubted: "Do not rely", unchecked: "not checked" };
  const rows = data.perturbations.flatMap(table => table.group.map((group, row) => {
    const hz = column => fixed(table[column][row] === "" ? null : Number(table[column][row]), 2);
    return [table.perturbation[row], `${table.from_ms[row]} to ${table.to_ms[row]}`, table.checkpoint_loop[row], group, hz("rate_hz"),
      hz("change_hz"), `${hz("low_hz")} to ${hz("high_hz")}`, `${verdicts[table.verdict[row]]}: ${table.explanation[row]}`];
  }));
  const numbers = (...names) => names.map(name => ({ name, number: true }));
  return html`<section id="perturbations"><h2>Perturbations</h2>
    <p class="soft">Predicted change of the mean rate of each group of neurons while the perturbation lasts, on average over the tasks.
      Times count from the event that recorded trials are aligned to. A supported effect has passed the checks that the recording
      allows; only an experiment can confirm it.</p>
    <${Table} rows=${rows} columns=${[{ name: "perturbation", wide: true }, ...numbers("time (ms)", "loop"), { name: "group" },
      ...numbers("rate (Hz)", "change (Hz)", "95 % interval"), { name: "verdict", wide: true }]} />
  </section>`;
};
