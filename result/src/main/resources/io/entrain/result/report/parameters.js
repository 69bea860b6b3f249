"use strict";
/** A value as the table shows it: what was computed can have many digits. */
const shownValue = value => value?.replace(/-?\d+\.\d{7,}(?![\de])/g, digits => number(Number(digits))) ?? "–";

const Parameters = () => {
  const [text, setText] = useState("");
  const [all, setAll] = useState(false);
  const others = data.other && new Map(data.other.parameters.map(parameter => [parameter.key, parameter.value]));
  const chosen = parameter => others ? others.get(parameter.key) !== parameter.value : !["default", "derived"].includes(parameter.origin);
  const rows = data.parameters.filter(parameter =>
    text ? (parameter.key + " " + parameter.value).toLowerCase().includes(text.toLowerCase()) : all || chosen(parameter));
  return html`<section id="parameters"><h2>Parameters</h2>
    <div class="bar"><label>Find <input type="search" value=${text} onInput=${event => setText(event.target.value)} /></label>
      <label><input type="checkbox" checked=${all} onChange=${event => setAll(event.target.checked)} />
        ${others ? " also those that are equal" : " also defaults"}</label></div>
    <${Table} columns=${[{ name: "parameter", plain: true }, { name: "value", wide: true, plain: true },
      ...(others ? [{ name: data.other.name, wide: true }] : []), { name: "origin" }]}
      rows=${rows.map(row => [html`<strong>${row.key}</strong>`, shownValue(row.value),
        ...(others ? [shownValue(others.get(row.key))] : []), html`<span class="soft">${row.origin}</span>`])} /></section>`;
};

const Methods = () => html`<section id="methods"><h2>For your methods section</h2>
  <p class="soft">This paragraph is generated from what was done. ${data.task
    ? "Add what the inputs and outputs of your task mean. This method has not been peer reviewed."
    : `Add how you have selected and aligned the units and trials.
      Apart from the neurons, the conversion of rates and recursive least squares, these methods have not been peer reviewed.`}</p>
  <blockquote><p>${data.methods}</p></blockquote></section>`;

const Repeat = () => {
  const seed = data.parameters.find(parameter => parameter.key === "seed")?.value;
  const { program, recording, held_out_fold: fold, swept_from: parent, selection } = data.provenance ?? {};
  return html`<section id="repeat"><h2>Repeat and cite</h2>
    <p>Seed ${seed}; digest of the parameters: <code>${data.digest}</code>.
      ${recording && html` The network has learned <code>${recording.file}</code>, whose SHA-256 begins with <code>${recording.sha256}</code>${
        fold ? `, without fold ${fold}` : ""}.`}
      ${selection && ` The fit has selected the checkpoint of loop ${selection.loop}.`}</p>
    ${data.recipe?.length ? html`<p>With ${program ?? "the release that made this directory"}, these commands give the same weights, bit for
      bit, on any machine. Run them in the data directory, in a shell such as bash. If <code>entrain.conf</code> includes other files, copy those too.</p>
      <pre>${data.recipe.join("\n")}</pre>`
    : data.task ? html`<p>With ${program ?? "the release that made this directory"}, <code>entrain train-task</code> gives the same weights from
      the same arrays, options and seed. <code>task.json</code> has the options, and checksums of the arrays.</p>`
    : parent ? html`<p>A sweep of <code>${parent}</code> made this network. The same sweep gives the same weights.</p>`
    : html`<p>This directory does not record all that is needed to repeat it, as after an import.</p>`}
    <p>Please cite Entrain, and the paper of the method: Arthur, Kim, Chen, Preibisch and Darshan (2023), <em>Frontiers in
      Neuroinformatics</em> 17:1099510, doi 10.3389/fninf.2023.1099510.</p></section>`;
};
