"use strict";
/* What all views use. The scripts of the page share their names: each view is a component in a file of its own. */
const { html, render, useState, useEffect, useRef, useMemo } = htmPreact;

/** What is shown: the results of a data directory. Empty until they are read; only `live.js` changes it. */
let data = JSON.parse(document.getElementById("data").textContent);

/** A number as text, with as many digits as a reader needs. */
const number = (value, digits = 6) => String(Number(value.toPrecision(digits))).replace("-", "−");
const short = value => value == null ? "–" : number(value, 3);
/** With the same number of decimals in all rows of a table. It rounds the decimal digits, as the terminal does: 0.15 gives 0.2. */
const fixed = (value, decimals) => value == null ? "–" : new Intl.NumberFormat("en", {
  minimumFractionDigits: decimals, maximumFractionDigits: decimals, useGrouping: false, signDisplay: "negative",
}).format(String(value)).replace("-", "−");
/** Only what is complete is 100 %. */
const percent = value => value == null ? "–" : fixed(100 * value, value < 1 && value >= .995 ? 1 : 0) + "\u00a0%";
const mean = values => {
  const known = values.filter(value => value != null);
  return known.length ? known.reduce((sum, value) => sum + value, 0) / known.length : null;
};
const counted = (count, thing) => `${count} ${thing}${count === 1 ? "" : "s"}`;
const duration = seconds => seconds < 90 ? counted(Math.round(seconds), "second") : seconds < 5400 ? Math.round(seconds / 60) + " minutes"
  : short(seconds / 3600) + " hours";
const size = bytes => bytes < 1e6 ? Math.ceil(bytes / 1e3) + " kB" : bytes < 1e9 ? short(bytes / 1e6) + " MB" : short(bytes / 1e9) + " GB";
const moment = time => time.slice(0, 19).replace("T", " ");

/** The conditions and events of the recorded trials, if the network has learned any. */
const recordedTrials = () => (data.test ?? data.single_trials)?.recorded;

/** The tasks of the last test without a stimulation. They come first, and all scores are theirs. */
const scoredTasks = () => data.test.tasks.slice(0, data.test.scored_tasks);
const withoutStimulation = () => scoredTasks().length < data.test.tasks.length ? " without a stimulation" : "";

/** What the trials of a task have in common, or its number; empty if there is only one task. */
const taskName = task => recordedTrials()?.conditions[task] || ((data.test?.tasks ?? data.curve?.correlation ?? []).length > 1
  ? `condition ${task + 1}` : "");
const withTask = (title, task) => taskName(task) ? `${title}, ${taskName(task)}` : title;

/** Times of a trial: from the event that recorded trials are aligned to, or else from the end of the stimulus. */
const startMs = () => recordedTrials()?.start_ms ?? 0;
const timeLabel = () => data.task ? "time (ms)" : `time ${recordedTrials() ? "from " + recordedTrials().event : "after the stimulus"} (ms)`;

/** Names the dashed lines, with their times. `events`: names, and for each task a time in ms after the stimulus. */
const dashed = events => {
  const time = times => [...new Set([Math.min(...times), Math.max(...times)])].map(ms => number(ms + startMs())).join(" to ");
  return Object.entries(events).map(([name, times]) => `${name} (${time(times)}\u00a0ms)`).join(", ");
};

const color = name => getComputedStyle(document.documentElement).getPropertyValue("--" + name).trim();

/** Offers columns as a CSV file. */
const save = (name, columns) => {
  const cell = value => /[",\n]/.test(value) ? `"${String(value).replaceAll('"', '""')}"` : value ?? "";
  const names = Object.keys(columns);
  const rows = columns[names[0]].map((_, row) => names.map(column => cell(columns[column][row])).join(","));
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([names.map(cell).join(",") + "\n" + rows.join("\n") + "\n"], { type: "text/csv" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10000);
};

const numberColumns = (...names) => names.map(name => ({ name, number: true }));

/**
 * A table with a head. Each column has a name; `number` aligns it to the right, `wide` lets long texts break. `rows` are arrays of cells.
 * On a phone, each row is a paragraph with the names of its cells, except those of `plain` columns.
 */
const Table = ({ columns, rows, chosen }) => html`<div class="scroll"><table class="data list">
  ${columns.some(column => column.name) && html`
    <thead><tr>${columns.map(column => html`<th class=${column.number ? "number" : ""}>${column.name}</th>`)}</tr></thead>`}
  <tbody>${rows.map((row, index) => html`<tr class=${index === chosen ? "chosen" : ""}>${row.map((cell, column) => html`
    <td class=${columns[column].number ? "number" : columns[column].wide ? "wide" : ""}
      data-name=${columns[column].plain ? null : columns[column].name}>${cell}</td>`)}</tr>`)}
  ${!rows.length && html`<tr><td colspan=${columns.length} class="soft">none</td></tr>`}</tbody></table></div>`;
