"use strict";
/** Stands in place of a change that no synapses can carry. */
const BY_CONSTRUCTION = "0 by construction";

/** The range of an effect in the recorded brain, from the cells of its ends. */
const brainRange = (low, high) => low === "" ? "–" : `${fixed(Number(low), 2)} to ${fixed(Number(high), 2)}`;

/** The result of a perturbation, whose notes have its recovery. One that was stored without a document has it only as a number. */
const withRecovery = ({ title, course, document: result }) => {
  const [recovery, error] = course?.final_recovery ?? [];
  return result.answer || recovery == null ? result
    : { ...result, notes: [`Recovery after ${title}: ${fixed(100 * recovery, 0)} ± ${percent(error)} in the network.`, ...result.notes] };
};

/** The effects of perturbations in the network, each with what the recording determines of it. */
const Perturbations = () => {
  const single = data.perturbations ?? [];
  // A result has its own table, unless it was stored without a document.
  const rows = single.filter(table => !table.document.answer).flatMap(table => table.group.map((group, row) => {
    const hz = column => fixed(table[column][row] === "" ? null : Number(table[column][row]), 2);
    return [table.perturbation[row], `${table.from_ms[row]} to ${table.to_ms[row]}`, table.checkpoint_loop[row], group, hz("rate_hz"),
      ...table.zero_by_construction?.[row] === "yes" ? [BY_CONSTRUCTION, "–"] : [hz("change_hz"), `${hz("low_hz")} to ${hz("high_hz")}`],
      brainRange(table.range_low_hz[row], table.range_high_hz[row]),
      html`<b class=${"verdict " + table.verdict[row]}>${table.verdict_text[row]}</b>: ${withFlags(table.explanation[row])}`];
  }));
  // A result that was stored without its figures gets some from its time courses.
  const figures = useMemo(() => single
    .filter(table => table.course && table.group.length && !table.document.figures.length).flatMap(table => {
    const { times_ms: times, mean_rate_hz: rates, mean_change_hz: changes, recovery } = table.course;
    const x = times.map(ms => ms + (data.test ? startMs() : 0));
    const common = { title: table.title, marks: data.test ? [Number(table.from_ms[0]), Number(table.to_ms[0])] : [] };
    const rate = { ...common, y: "rate (Hz)", lines: [
      { label: "without", x, y: rates, color: "target" },
      { label: "with the perturbation", x, y: rates.map((hz, bin) => hz == null ? null : hz + changes[bin]), color: "second" }] };
    return recovery.length === 0 ? [rate] : [rate, { ...common, y: "difference between conditions", lines: [
      { label: "without", x, y: x.map(() => 1), color: "target" }, { label: "with the perturbation", x, y: recovery, color: "second" }] }];
  }), [data.perturbations]);
  if (data.task) {
    return html`<section id="perturbations"><h2>Perturbations</h2>
      <p class="soft">Each trial is simulated with and without the perturbation, with the same inputs and the same noise.</p>
      ${[...single.map(table => table.document), ...data.scans_and_screens ?? []].map(result => html`<${Result} result=${result} />`)}</section>`;
  }
  return html`<section id="perturbations"><h2>Perturbations</h2>
    <p class="soft">Change of the mean rate of each group of neurons while the perturbation lasts, on average over the conditions.
      Times count from the event that recorded trials are aligned to. The change in the network has the 95 % interval of its sampling
      noise. Only recorded perturbation trials give a range for the brain; without them, even the sign may be wrong there.</p>
    ${rows.length > 0 && html`<${Table} rows=${rows} columns=${[{ name: "perturbation", wide: true }, ...numberColumns("time (ms)", "loop"), { name: "group" },
      ...numberColumns("rate (Hz)", "in the network (Hz)", "sampling noise", "in the brain (Hz)"), { name: "verdict", wide: true }]} />`}
    ${[...single.map(withRecovery), ...data.scans_and_screens ?? []].map(result => html`<${Result} result=${result} />`)}
    ${figures.length > 0 && html`<p class="soft">These figures show the mean rate of the neurons that are neither perturbed nor hidden;
      of pooled sessions, only those
      count that can show the effect. Figures of perturbations with a recovery also show how much of the difference between conditions is
      left. Dashed lines enclose the perturbation.</p>
    <div class="charts">${figures.map(figure => html`<${Chart} ...${figure}
      x=${data.test ? timeLabel() : "time (ms)"} />`)}</div>`}
  </section>`;
};
