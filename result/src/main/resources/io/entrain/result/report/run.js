"use strict";
/* The course of a training run: where the time went, checkpoints, events. */

const USES = [
  ["simulation_s", "simulation", "model"], ["learning_s", "learning", "second"], ["threads_s", "waiting for threads", "third"],
  ["nodes_s", "exchange with other nodes", "fourth"],
];

/** How each shard spent the time of the loops, and which one the others wait for. */
const Shards = () => {
  const { times } = data;
  const seconds = (use, row) => Number(times[use][row]);
  const shards = times.node.map((node, row) => {
    const all = USES.reduce((sum, [use]) => sum + seconds(use, row), 0);
    const shares = USES.map(([use]) => seconds(use, row) / all);
    return { node, neurons: `${times.first_neuron[row]} to ${times.last_neuron[row]}`, shares };
  });
  const used = USES.map((use, index) => [...use, index]).filter(([, , , index]) => shards.some(shard => shard.shares[index] >= .005));
  const name = shard => shard.node || "neurons " + shard.neurons;
  const sorted = [...shards].sort((a, b) => a.shares[3] - b.shares[3]);
  const slowest = sorted.length > 1 && sorted.at(-1).shares[3] - sorted[0].shares[3] > .05 && sorted[0];
  return html`<p>${slowest ? html`The others wait for <strong>${name(slowest)}</strong>, which computes longest.`
    : shards.length > 1 ? "All parts of the network need about the same time." : ""}</p>
    <p class="legend">${used.map(([, label, tint]) => html`<span><i class=${tint}></i>${label}</span>`)}</p>
    <${Table} columns=${[{ name: "node", plain: true }, { name: "neurons" }, { name: "time of its threads", wide: true },
      ...used.map(([, label]) => ({ name: label, number: true }))]}
      rows=${shards.map(shard => [shard.node || "this process", shard.neurons,
        html`<div class="shares">${used.map(([, , tint, index]) => html`<i class=${tint} style=${{ width: 100 * shard.shares[index] + "%" }}></i>`)}</div>`,
        ...used.map(([, , , index]) => percent(shard.shares[index]))])} />`;
};

const Time = () => {
  const { curve, times } = data;
  const lines = useMemo(() => [{ ...curve.loop_s, label: "duration", color: "model", width: 1.5 }], [curve]);
  return html`<section id="time"><h2>Time</h2>
    <div class="charts"><${Chart} title="Duration of a loop" lines=${lines} x="loop" y="duration (s)"
      range=${(_, low, high) => [0, (high ?? 1) * 1.1]} /></div>
    ${curve.explained.x.length > 0 && html`<p class="soft">Loops after which the network was tested take longer.</p>`}
    ${times?.node.length > 0 && html`<${Shards} />`}</section>`;
};

const Checkpoints = () => html`<section id="checkpoints"><h2>Checkpoints</h2>
  <${Table} columns=${[{ name: "loop", number: true }, { name: "saved (UTC)" }, { name: "size", number: true },
    { name: "correlation", number: true }, { name: "", plain: true }]}
    rows=${data.checkpoints.map(checkpoint => [checkpoint.loop, moment(checkpoint.time), size(checkpoint.bytes),
      fixed(checkpoint.correlation, 3), checkpoint.best ? "best" : ""])} /></section>`;

/** The newest event comes first. Consecutive lines that a job has printed become one event, because they may form a table. */
const newestFirst = events => {
  const joined = [];
  for (const event of events) {
    const continues = event.kind === "output" && joined.at(-1)?.kind === "output";
    joined.push(continues ? { ...event, text: joined.pop().text + "\n" + event.text } : event);
  }
  return joined.reverse();
};

const Events = () => html`<section id="events"><h2>Events on the cluster</h2>
  <${Table} columns=${[{ name: "time (UTC)", plain: true }, { name: "event", plain: true }, { name: "cause" },
    { name: "details", wide: true, plain: true }]}
    rows=${newestFirst(data.events).map(event => [moment(event.time), event.kind.replaceAll("_", " "), event.cause.replaceAll("_", " "),
      event.kind === "output" ? html`<pre>${event.text}</pre>` : event.text])} /></section>`;
