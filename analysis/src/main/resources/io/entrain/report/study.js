"use strict";
/* A directory without a network of its own: a cross-validation, or that of a job that has not created one yet. */

const Folds = ({ fits }) => html`<section id="folds"><h2>Folds</h2>
  <p>${fits.filter(fit => fit.score).length} of ${counted(fits.length, "fit")} are complete. Scores are the noise-corrected R² in the
    ${" "}held-out trials; judge each network by its denoised baseline.</p>
  <${Table} columns=${[{ name: "fit", plain: true }, ...["trials", "network", "denoised baseline", "PSTH baseline"]
    .map(name => ({ name, number: true })), { name: "connectivity check" }]}
    rows=${fits.map(({ name, score }) => [name, score?.trials ?? "–", percent(score?.explained), percent(score?.denoised_baseline),
      percent(score?.baseline), !score ? "–" : score.determined ? "passed" : "not passed"])} /></section>`;

const Study = () => html`<h1>${data.name}</h1>
  ${data.fits.length ? html`<${Folds} fits=${data.fits} />` : html`<p>This directory has no network yet.</p>`}
  ${data.events?.length > 0 && html`<${Events} />`}`;
