"use strict";
/** The predicted effects of perturbations, each with its verdict. */
const Perturbations = () => {
  const finalRecovery = table => table.course?.final_recovery ?? [];
  const recovers = data.perturbations.some(table => finalRecovery(table).length);
  const rows = data.perturbations.flatMap(table => table.group.map((group, row) => {
    const hz = column => fixed(table[column][row] === "" ? null : Number(table[column][row]), 2);
    const [recovery, error] = finalRecovery(table);
    return [table.perturbation[row], `${table.from_ms[row]} to ${table.to_ms[row]}`, table.checkpoint_loop[row], group, hz("rate_hz"),
      hz("change_hz"), `${hz("low_hz")} to ${hz("high_hz")}`,
      html`<b class=${"verdict " + table.verdict[row]}>${table.verdict_text[row]}</b>: ${table.explanation[row]}`,
      ...recovers ? [recovery == null ? "–" : `${fixed(100 * recovery, 0)}\u00a0±\u00a0${fixed(100 * error, 0)}`] : []];
  }));
  const figures = useMemo(() => data.perturbations.filter(table => table.course && table.group.length).flatMap(table => {
    const { times_ms: times, mean_rate_hz: rates, mean_change_hz: changes, recovery } = table.course;
    const x = times.map(ms => ms + (data.test ? startMs() : 0));
    const common = { title: table.perturbation[0], marks: data.test ? [Number(table.from_ms[0]), Number(table.to_ms[0])] : [] };
    const rate = { ...common, y: "rate (Hz)", lines: [
      { label: "without", x, y: rates, color: "target" },
      { label: "with the perturbation", x, y: rates.map((hz, bin) => hz == null ? null : hz + changes[bin]), color: "second" }] };
    return recovery.length === 0 ? [rate] : [rate, { ...common, y: "difference between conditions", lines: [
      { label: "without", x, y: x.map(() => 1), color: "target" }, { label: "with the perturbation", x, y: recovery, color: "second" }] }];
  }), [data.perturbations]);
  return html`<section id="perturbations"><h2>Perturbations</h2>
    <p class="soft">Predicted change of the mean rate of each group of neurons while the perturbation lasts, on average over the tasks.
      Times count from the event that recorded trials are aligned to. An effect remains a hypothesis until perturbation trials
      have tested it. The 95 % interval of sampling noise leaves out the
      errors of the model.</p>
    <${Table} rows=${rows} columns=${[{ name: "perturbation", wide: true }, ...numberColumns("time (ms)", "loop"), { name: "group" },
      ...numberColumns("rate (Hz)", "change (Hz)", "sampling noise"), { name: "verdict", wide: true },
      ...recovers ? numberColumns("recovery (%), unchecked") : []]} />
    <p class="soft">The figures show the mean rate of all neurons that are neither perturbed nor hidden, and how much of the
      difference between conditions recovers. Only perturbation trials could support the latter. Dashed lines enclose the perturbation.</p>
    <div class="charts">${figures.map(figure => html`<${Chart} ...${figure}
      x=${data.test ? timeLabel() : "time (ms)"} />`)}</div>
  </section>`;
};
