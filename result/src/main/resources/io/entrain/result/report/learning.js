"use strict";
const TASK_COLORS = ["second", "third", "fourth", "fifth"];

/** The mean over tasks, each with its last value, from the loop on in which all are known. */
const meanOfTasks = tasks => {
  const points = tasks.flatMap(({ x, y }, task) => x.map((loop, index) => ({ loop, task, value: y[index] })))
    .sort((a, b) => a.loop - b.loop);
  const last = new Map();
  const means = points.map(({ loop, task, value }) => {
    last.set(task, value);
    return { loop, value: last.size === tasks.length ? mean([...last.values()]) : null };
  }).filter(({ value }) => value != null);
  return { x: means.map(({ loop }) => loop), y: means.map(({ value }) => value) };
};

/** An axis up to a perfect fit. Bad loops at the beginning may lie below it. */
const fromLowest = (_, low) => {
  const bottom = Math.max(-1, Math.min(low ?? 0, .98));
  return [bottom - .05 * (1 - bottom), 1 + .05 * (1 - bottom)];
};

/** The learning curve. */
const Learning = () => {
  const { curve } = data;
  const lines = useMemo(() => {
    const label = "correlation while learning";
    const tasks = curve.correlation.length <= TASK_COLORS.length
      ? curve.correlation.map((series, task) => ({ ...series, label: withTask(label, task), color: TASK_COLORS[task], width: 1.5 }))
      : [{ ...meanOfTasks(curve.correlation), label: `${label}, mean of ${curve.correlation.length} conditions`, color: "second", width: 1.5 }];
    const explained = { ...curve.explained, label: "explained variance with frozen weights", color: "model", points: true };
    const shown = explained.x.length && !data.single_trials ? [explained, ...tasks] : tasks;
    const other = data.other?.curve;
    const tested = explained.x.length && other?.explained.x.length;
    return other ? [...shown, {
      ...(tested ? other.explained : meanOfTasks(other.correlation)), label: `${tested ? explained.label : label}, ${data.other.name}`,
      color: "soft", dash: [5, 4],
    }] : shown;
  }, [curve]);
  const rate = useMemo(() => [{ ...curve.rate_hz, label: "rate", color: "model" }], [curve]);
  return html`<section id="learning"><h2>Learning</h2>
    <div class="charts">
      <${Chart} title="How well the network follows its targets" lines=${lines} x="loop"
        y=${lines.length > 1 ? "fit (1 = perfect)" : lines[0].label}
        range=${fromLowest} />
      <${Chart} title="Mean firing rate" lines=${rate} x="loop" y="rate (Hz)" range=${(_, low, high) => [0, (high ?? 1) * 1.1]} />
    </div></section>`;
};
