"use strict";
/* The result of a job, as the terminal and Python show it: its answer, findings, notes, figures and details. */

const VERDICT_OF_TONE = { good: "supported", bad: "doubted" };

/** A part of a result: a table, and the sentences below it. */
const ResultTable = ({ table: { title, header, rows, text } }) => html`
  ${title && html`<p><b>${title}</b></p>`}
  ${rows.length > 0 && html`<${Table} columns=${rows[0].cells.map((_, column) => ({ name: header[column], wide: true }))}
    rows=${rows.map(({ cells, toned, tone }) => cells.map((cell, column) =>
      column === toned && tone !== "plain" ? html`<b class=${"verdict " + (VERDICT_OF_TONE[tone] ?? "")}>${cell}</b>` : cell))} />`}
  ${text.map(sentences => html`<p class="soft">${withFlags(sentences)}</p>`)}`;

/** The colors of series are made for white paper. On a dark page, greys and pale tints are mirrored, and dark colors are lighter. */
const ink = ({ colour }) => {
  const parts = colour.match(/\w\w/g).map(part => parseInt(part, 16));
  const mirrored = new Set(parts).size === 1 || Math.min(...parts) > 0xb0;
  return `light-dark(${colour}, oklch(from ${colour} ${mirrored ? "min(.95, 1.28 - l)" : "max(.72, l)"} c h))`;
};

/** The color of a value from -1 to 1: blue below 0 and red above, and the stronger the further from 0. */
const signed = share => `color-mix(in srgb, ${share < 0 ? "#2166ac" : "#b2182b"} ${100 * Math.sqrt(Math.min(1, Math.abs(share)))}%, #d8d8d8)`;

/** A series in SVG. `x` and `y` convert values to pixels, and `box` is the area within the axes. */
const DrawnSeries = ({ series, x, y, box }) => {
  const { kind } = series;
  const known = values => values.flatMap((value, i) => value == null || series.x[i] == null ? [] : [[x(series.x[i]), y(value)]]);
  const line = series.y.map((value, i) => value == null ? "" : `${series.y[i - 1] == null ? "M" : "L"}${x(series.x[i])} ${y(value)}`);
  const stroke = { fill: "none", stroke: "currentColor", "stroke-width": 2 * series.width_pt };
  const cell = { width: box.width / series.cells[0]?.length, height: box.height / series.cells.length };
  return html`<g style=${{ color: ink(series) }}>
    <polygon points=${[...known(series.lower), ...known(series.upper).reverse()].join(" ")} fill="currentColor"
      opacity=${kind === "band" ? 1 : .22} />
    ${kind.includes("line") && html`<path d=${line.join("")} ...${stroke} stroke-dasharray=${kind === "dashed_line" ? "4 3" : null} />`}
    ${kind.includes("points") && known(series.y).map(([cx, cy]) => html`<circle cx=${cx} cy=${cy} r="2.5" fill="currentColor" />`)}
    ${kind === "marks" && series.x.map(at => html`<path d=${`M${x(at)} ${box.y}v${box.height}`} ...${stroke} stroke-dasharray="4 3" />`)}
    ${kind === "span" && html`<rect ...${box} x=${x(series.x[0])} width=${x(series.x[1]) - x(series.x[0])} fill="#888" opacity=".2" />`}
    ${series.cells.map((row, i) => row.map((share, j) => share != null && html`
      <rect ...${cell} x=${box.x + j * cell.width} y=${box.y + i * cell.height} fill=${kind === "signed_map" ? signed(share) : `rgb(${heat(share)})`} />`))}</g>`;
};

/** A sample of a series for the legend. The same code draws both, so they look alike. */
const Swatch = ({ series }) => {
  const [width, height] = [26, 12];
  const xs = series.kind === "marks" || series.kind === "points" ? [width / 2] : series.kind === "line_with_points" ? [0, width / 2, width] : [0, width];
  const level = (values, at) => values.length ? xs.map(() => at) : [];
  const scale = series.kind === "signed_map" ? [-1, -.3, 0, .3, 1] : [0, .25, .5, .75, 1];
  const sample = { ...series, x: xs, y: level(series.y, height / 2), lower: level(series.lower, height), upper: level(series.upper, 0),
    cells: series.cells.length ? [scale] : [] };
  return html`<svg class="swatch" width=${width} height=${height} aria-hidden="true">
    <${DrawnSeries} series=${sample} x=${at => at} y=${at => at} box=${{ x: 0, y: 0, width, height }} /></svg>`;
};

const DrawnPanel = ({ panel }) => {
  const [width, height] = [420, 250];
  const left = panel.y.names.length ? 150 : 55;
  const box = { x: left, y: 8, width: width - left - 15, height: height - 52 };
  const share = (axis, value) => (value - axis.lower) / (axis.upper - axis.lower);
  const x = value => box.x + box.width * share(panel.x, value);
  const y = value => box.y + box.height * (panel.y.inverted ? share(panel.y, value) : 1 - share(panel.y, value));
  const labels = axis => axis.names.length ? [...axis.names.entries()]
    : ticks(axis.lower, axis.upper, 6).filter(at => !axis.whole || Number.isInteger(at)).map(at => [at, number(at)]);
  const legend = new Map(panel.series.filter(series => series.label).map(series => [series.label, series]));
  return html`<figure class="drawn"><figcaption>${panel.title}</figcaption>
    <svg viewBox=${`0 0 ${width} ${height}`} role="img" aria-label=${`${panel.title}: ${panel.y.label} by ${panel.x.label}`}>
      <svg ...${box} viewBox=${Object.values(box).join(" ")}>
        ${panel.series.map(series => html`<${DrawnSeries} series=${series} x=${x} y=${y} box=${box} />`)}</svg>
      <path d=${`M${box.x} ${box.y}v${box.height}h${box.width}`} fill="none" stroke="currentColor" />
      ${labels(panel.x).map(([at, text]) => html`<text x=${x(at)} y=${box.y + box.height + 16} text-anchor="middle">${text}</text>`)}
      ${labels(panel.y).map(([at, text]) => html`<text x=${box.x - 5} y=${y(at) + 4} text-anchor="end">${text}</text>`)}
      <text x=${box.x + box.width / 2} y=${height - 6} text-anchor="middle">${panel.x.label}</text>
      <text transform=${`translate(13 ${box.y + box.height / 2}) rotate(-90)`} text-anchor="middle">${panel.y.label}</text></svg>
    <p class="soft">${[...legend].map(([label, series]) => html`<span><${Swatch} series=${series} />${label}</span> `)}</p>
  </figure>`;
};

const DrawnFigure = ({ figure }) => html`<p class="soft">${figure.captions.join(". ")}</p>
  ${figure.pages.flat().map(grid => html`${grid.remarks.map(remark => html`<p class="soft">${remark}</p>`)}
    <div class="charts">${grid.panels.map(panel => html`<${DrawnPanel} panel=${panel} />`)}</div>`)}`;

const Result = ({ result }) => html`<div class="result">
  ${result.answer && html`<p><strong>${result.answer}</strong><br /><span class="soft">${result.subject}</span></p>`}
  <${ResultTable} table=${result.findings} />
  ${result.notes.map(note => html`<p>${withFlags(note)}</p>`)}
  ${result.figures.map(figure => html`<${DrawnFigure} figure=${figure} />`)}
  ${result.details.length > 0 && html`<details><summary>Details</summary>
    ${result.details.map(table => html`<${ResultTable} table=${table} />`)}</details>`}</div>`;
