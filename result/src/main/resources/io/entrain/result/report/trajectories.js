"use strict";
/** The population in the principal components of the held-out trials. */
const Trajectories = () => {
  const { trajectories } = data.test;
  const colors = ["model", "second", "third", "fourth", "fifth", "target", "soft", "link"];
  const panels = useMemo(() => {
    const x = trajectories.times_ms.map(ms => ms + startMs());
    return trajectories.components.map(component => component.model.flatMap((y, task) => [
      { label: withTask("network", task), x, y, color: colors[task] },
      { label: withTask("held out", task), x, y: component.recorded[task], color: colors[task], width: 1, dash: [5, 4] },
    ]));
  }, [trajectories]);
  return html`<section id="trajectories"><h2>Trajectories</h2>
    <p class="soft">The PSTHs of the network (solid) and of the held-out trials (dashed) in up to eight conditions${withoutStimulation()}. Both are projected onto
      the first principal components of the held-out PSTHs.</p>
    <div class="charts">${panels.map((lines, index) => html`<${Chart} lines=${lines} x=${timeLabel()} y="projection (Hz)"
      title=${`Component ${index + 1}: ${percent(trajectories.components[index].variance)} of the variance`} />`)}</div>
  </section>`;
};
