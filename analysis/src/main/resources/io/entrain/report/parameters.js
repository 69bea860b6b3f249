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

const Repeat = () => {
  const seed = data.parameters.find(parameter => parameter.key === "seed")?.value;
  return html`<section id="repeat"><h2>Repeat and cite</h2>
    <p>${data.program}, the parameters above and seed ${seed} give the same weights, bit for bit, on any machine. Digest of the parameters:
      ${" "}<code>${data.digest}</code>. Copy <code>entrain.conf</code> of this directory and, if there is one,${" "}
      <code>seed.conf</code>. If there is <code>init-options.txt</code>, give its options to <code>init</code>:</p>
    <pre>entrain init my-copy${"\n"}entrain train my-copy -n ${data.curve?.loops ?? 100}</pre>
    <p>Please cite Entrain, and the paper of the method: Arthur, Kim, Chen, Preibisch and Darshan (2023), <em>Frontiers in
      Neuroinformatics</em> 17:1099510, doi 10.3389/fninf.2023.1099510.</p></section>`;
};
