"use strict";
/* A cross-validation, or the directory of a job that has not created its network yet. */

/** The different texts, each with how often it occurs. */
const tally = texts => [...new Set(texts)].map(text => [text, texts.filter(each => each === text).length]);

/** In what the fits differ for an effect. A sign counts if it is beyond the sampling noise. */
const disagreements = ({ fits }) => [
  tally(fits.verdict).length > 1 && "verdict",
  fits.low_hz.some(hz => Number(hz) > 0) && fits.high_hz.some(hz => Number(hz) < 0) && "sign",
].filter(Boolean);

const StudyScore = ({ complete }) => {
  const { explained, psth_baseline: baseline, denoised_baseline: denoised, denoised_difference: difference } = data.means;
  const share = ({ mean: value, error }) => value == null ? "–" : withError(100 * value, error == null ? "" : 100 * error);
  const checks = tally(complete.map(fit => fit.check ?? "unknown"));
  const coupled = complete.filter(fit => fit.couplings).length;
  const disputed = (data.effects ?? []).filter(effect => disagreements(effect).length).length;
  const differences = [
    coupled % complete.length > 0 && `Only ${coupled} of the ${complete.length} fits have couplings.`,
    checks.length > 1 && "The connectivity check depends on the fit.",
    disputed > 0 && `Verdicts or signs differ in ${disputed} of ${counted(data.effects.length, "effect")}.`,
  ].filter(Boolean);
  return html`<section class="cards" id="score">
    ${difference.mean != null && html`<${Card} value=${inPoints(100 * difference.mean, 100 * (difference.error ?? NaN))}>
      <b>Networks minus denoised baseline</b>, in points ± s.e. over folds.<//>`}
    <${Card} value=${share(explained)}><b>Networks:</b> noise-corrected R² in held-out trials, mean ± s.e. over folds.<//>
    ${denoised.mean != null && html`<${Card} value=${share(denoised)}><b>Denoised baseline:</b> the denoised PSTH of the training trials.<//>`}
    <${Card} value=${share(baseline)}><b>PSTH baseline:</b> the training trials, only smoothed over time.<//>
    <${Card} value=${`${complete.filter(fit => fit.passed).length} of ${complete.length}`}>
      <b>Connectivity check:</b> ${checks.map(([text, count]) => `${text} in ${count}`).join(", ")}.<//></section>
    ${differences.length > 0 && html`<p class="problem caption" id="disagreement"><strong>The folds disagree.</strong> ${differences.join(" ")}</p>`}`;
};

const Folds = ({ fits }) => html`<section id="folds"><h2>Folds</h2>
  <p class="soft caption">Folds share most of their training trials, so errors over folds are lower bounds. Weights, shuffled and shared factors are the correlations of
    the connectivity check. <code>entrain report DIR/FIT</code> shows one fit in detail.</p>
  <${Table} columns=${[{ name: "fit", plain: true }, ...numberColumns("trials", "network", "denoised baseline", "PSTH baseline"),
    { name: "couplings" }, { name: "connectivity check" }, ...numberColumns("weights", "shuffled", "shared factors"), { name: "release" }]}
    rows=${fits.map(({ name, score, check, couplings, single_trials: r }) => [name, score?.trials ?? "–", percent(score?.explained),
      percent(score?.denoised_baseline), percent(score?.psth_baseline), !score ? "–" : couplings ? "yes" : "none", check ?? "–",
      ...[r?.network, r?.chance, r?.factors].map(value => fixed(value, 3)), score?.release ?? "–"])} /></section>`;

const FoldEffects = () => html`<section id="effects"><h2>Effects across folds</h2>
  <p class="soft caption">Change of the mean rate of each group in the networks while the perturbation lasts. Agreement between folds does not exclude an
    error that all of them share.${data.omitted_effects && ` ${data.omitted_effects} further perturbations are only in the tables of the directory.`}</p>
  ${data.effect_documents.map(result => html`<${Result} result=${result} />`)}
  <details id="each-fit" open=${data.effects.some(effect => disagreements(effect).length) || data.effect_documents.some(result => !result.answer)}>
  <summary>The effects in each fit</summary>
  <${Table} columns=${[{ name: "perturbation", wide: true }, { name: "group", wide: true }, ...numberColumns("rate (Hz)", "change ± s.e. (Hz)"),
    { name: "in each fit (Hz)", wide: true }, { name: "in the brain (Hz)", wide: true }, { name: "verdicts", wide: true }]}
    rows=${data.effects.map(effect => {
      const { fits, change_hz: change } = effect;
      const texts = fits.verdict_text.map((text, row) => `${text}: ${fits.explanation[row]}`);
      return [effect.title, effect.group, fixed(mean(fits.rate_hz.map(Number)), 2),
        ...fits.zero_by_construction?.every(cell => cell === "yes") ? [BY_CONSTRUCTION, "–"] : [
          `${fixed(change.mean, 2)} ± ${fixed(change.error, 2)}`, fits.change_hz.map(hz => fixed(hz === "" ? null : Number(hz), 2)).join(", ")],
        tally(fits.range_low_hz.map((low, row) => brainRange(low, fits.range_high_hz[row]))).map(([range]) => range).join(", "),
        html`${disagreements(effect).map(what => html`<div><b>The fits disagree on the ${what}.</b></div>`)}
          ${tally(texts).map(([text, count]) => html`<div class=${"verdict " + fits.verdict[texts.indexOf(text)]}>${text} (${count} of ${texts.length})</div>`)}`];
    })} /></details></section>`;

const Study = () => {
  const complete = data.fits.filter(fit => fit.score);
  const denoised = data.means.denoised_baseline.mean != null;
  const bars = complete.filter(({ score }) => score.explained != null).map(({ name, score }) =>
    ({ name, network: 100 * score.explained, error: 100 * score.error, baseline: 100 * (score.denoised_baseline ?? score.psth_baseline) }));
  return html`<h1>${data.name}</h1>
    ${data.fits.length ? html`<p class=${complete.length < data.fits.length ? "problem" : "soft"}>
      Cross-validation, reported by ${data.program}. ${complete.length} of ${counted(data.fits.length, "fit")} are complete and current.</p>`
    : html`<p>This directory has no network yet.</p>`}
    <${NotCurrent} /><${Imaging} />
    ${data.release_warning && html`<p class="problem caption" id="releases">${data.release_warning}</p>`}
    ${data.signals && html`<${SignalScore} answer=${data.document?.answer} score=${data.signals} /><${MissingTrials} />
      <${SignalFolds} fits=${data.fits} />${singleTrialSections().map(([, , section]) => section)}`}
    ${complete.length > 0 && !data.signals && html`<${StudyScore} complete=${complete} /><${Ablation} scores=${data.ablation} /><${StimulationScores} />
      <${FitOverview}>
      <${ScoreBars} kind="fit" rows=${bars} all=${complete.length} baseline=${denoised ? undefined : "PSTH baseline"} /><//>`}
    ${data.fits.length > 0 && !data.signals && html`<${Folds} fits=${data.fits} />`}
    ${data.effects && html`<${FoldEffects} />`}
    ${data.areas && !data.signals && html`<${GroupScores} id="areas" kind="area" />`}
    ${data.sessions && !data.signals && html`<${GroupScores} id="sessions" kind="session" />`}
    ${data.document && html`<section id="verdicts"><h2>Checks and notes</h2>
      <${Result} result=${data.signals ? notesOf(data.document) : data.document} /></section>`}
    ${data.methods && html`<${Methods} />`}
    ${data.events?.length > 0 && html`<${Events} />`}`;
};
