"use strict";
/* Drawings: curves by uPlot; rasters and heat maps on a canvas. */

/** Calls `draw(element, width)` at first, when the width changes, and when the system changes between light and dark. */
const useDrawing = (draw, dependencies) => {
  const place = useRef();
  const latest = useRef();
  latest.current = draw;
  useEffect(() => {
    let drawn;
    const redraw = () => {
      drawn?.destroy?.();
      place.current.replaceChildren();
      drawn = latest.current(place.current, Math.max(200, place.current.clientWidth));
    };
    let width = place.current.clientWidth;
    redraw();
    const resize = new ResizeObserver(() => requestAnimationFrame(() => {
      if (place.current && place.current.clientWidth !== width) {
        width = place.current.clientWidth;
        redraw();
      }
    }));
    resize.observe(place.current);
    const dark = matchMedia("(prefers-color-scheme: dark)");
    dark.addEventListener("change", redraw);
    return () => {
      resize.disconnect();
      dark.removeEventListener("change", redraw);
      drawn?.destroy?.();
    };
  }, dependencies);
  return place;
};

const Figure = ({ title, place }) => html`<figure><figcaption>${title}</figcaption><div class="plot" ref=${place}></div></figure>`;

/** Dashed lines at some times, from `top` to `bottom`. On dark pictures they are seen by their pale edges. */
const drawMarks = (pen, positions, top, bottom, onPicture) => {
  const line = (at, style, width, dash) => {
    pen.strokeStyle = style;
    pen.lineWidth = width;
    pen.setLineDash(dash);
    pen.beginPath();
    pen.moveTo(at, top);
    pen.lineTo(at, bottom);
    pen.stroke();
  };
  pen.save();
  positions.forEach(at => {
    if (onPicture) {
      line(at, "rgba(255, 255, 255, .7)", 2.4, []);
    }
    line(at, onPicture ? "#000" : color("soft"), onPicture ? 1.2 : 1, [4, 3]);
  });
  pen.restore();
};

/** Whether a line shows its points, also as it grows: one point alone is no line. */
const pointsShown = line => (chart, index) => !line.edge
  && (Boolean(line.points) || chart.data[index].filter(value => value != null).length === 1);

/** Distances of ticks between whole numbers. */
const WHOLE = Array.from({ length: 9 }, (_, power) => [1, 2, 5].map(factor => factor * 10 ** power)).flat();

/**
 * A chart. Each of `lines` has a label, arrays x and y, and the name of a color; `dash` and `points` change how it looks. The area between
 * the two lines with `edge` is filled; `banded` is the line within it. `marks` are dashed lines at values of x.
 */
const Chart = ({ title, lines, x, y, range, marks = [], height = 240 }) => {
  const chart = useRef();
  const joined = () => uPlot.join(lines.map(line => [line.x, line.y]));
  const place = useDrawing((element, width) => {
    const axis = label => ({
      label, labelSize: 22, labelFont: "13px system-ui", font: "12px system-ui", stroke: color("soft"), size: label === y ? 52 : 34,
      values: (_, ticks) => ticks.map(tick => tick == null ? "" : number(tick)),
      grid: { stroke: color("line"), width: 1 }, ticks: { stroke: color("line"), size: 4 },
    });
    const edges = lines.flatMap((line, index) => line.edge ? [index + 1] : []);
    chart.current = new uPlot({
      width, height,
      scales: { x: { time: false }, y: range ? { range } : {} },
      axes: [{ ...axis(x), ...(["loop", "rank"].includes(x) ? { incrs: WHOLE } : {}) }, axis(y)],
      cursor: { drag: { x: true, y: false } },
      legend: { markers: {
        width: 2, fill: () => "", stroke: (_, index) => index ? color(lines[index - 1].color) : "",
        dash: (_, index) => lines[index - 1]?.dash ? "dashed" : "solid",
      } },
      hooks: { drawAxes: [drawn => {
        const { left, top, width, height } = drawn.bbox;
        const positions = marks.map(mark => drawn.valToPos(mark, "x", true)).filter(at => at > left + 1 && at < left + width - 1);
        drawMarks(drawn.ctx, positions, top, top + height);
      }] },
      bands: edges.length ? [{ series: edges, fill: color("band") }] : [],
      series: [{ label: x, value: (_, value) => value == null ? "" : short(value) }, ...lines.map(line => ({
        label: line.label, stroke: color(line.color), width: line.width ?? 2, dash: line.dash, spanGaps: true,
        class: line.edge ? "edge" : line.banded ? "banded" : "listed", points: { show: pointsShown(line), size: 5 },
        value: (_, value) => value == null ? "" : short(value),
      }))],
    }, joined(), element);
    chart.current.root.classList.toggle("single", lines.length === 1);
    const canvas = chart.current.root.querySelector("canvas");
    canvas.setAttribute("role", "img");
    canvas.setAttribute("aria-label", `${title}: ${y} by ${x}`);
    return chart.current;
  }, [JSON.stringify([title, x, y, range, marks, height, lines.map(line => ({ ...line, x: null, y: null }))])]);
  // Only the points change without a new chart. A part of the x axis that the user has chosen stays, and the y axis follows the points.
  useEffect(() => {
    const { scales, data: [known] } = chart.current;
    const zoomed = scales.x.min != null && (scales.x.min > known[0] || scales.x.max < known.at(-1));
    chart.current.setData(joined(), !zoomed);
    if (zoomed) {
      chart.current.redraw();
    }
  }, [lines]);
  return html`<${Figure} title=${title} place=${place} />`;
};

/** About `count` round numbers between two others. */
const ticks = (from, to, count) => {
  const rough = (to - from) / count;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = [1, 2, 5, 10].map(factor => factor * power).find(size => size >= rough);
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step + 1e-9) - first + 1 }, (_, index) => (first + index) * step);
};

/**
 * A picture of a trial over time. `paint(pen, width, height)` draws it; `label` describes it to who cannot see it; `y` is the axis on the
 * left, with `ticks` from the top, or with `labels` at shares of the height. `marks` are times, like `from` and `to` in ms after the
 * stimulus; `filled`: the picture has no empty background.
 */
const TimeFigure = ({ title, label, from, to, y, marks = [], filled, paint, drawn, height = 240 }) => {
  const place = useDrawing((element, width) => {
    const canvas = document.createElement("canvas");
    const scale = devicePixelRatio || 1;
    canvas.width = width * scale;
    canvas.height = height * scale;
    canvas.style.width = width + "px";
    canvas.style.height = height + "px";
    canvas.setAttribute("role", "img");
    canvas.setAttribute("aria-label", label);
    const pen = canvas.getContext("2d");
    pen.scale(scale, scale);
    const left = 52, top = 6, plotWidth = width - left - 18, plotHeight = height - top - 42;
    const at = time => left + (time - from) / (to - from) * plotWidth;
    pen.save();
    pen.translate(left, top);
    paint(pen, plotWidth, plotHeight);
    pen.restore();
    pen.strokeStyle = color("soft");
    pen.lineWidth = 1;
    pen.strokeRect(left, top, plotWidth, plotHeight);
    drawMarks(pen, marks.filter(time => time > from && time < to).map(at), top, top + plotHeight, filled);
    pen.fillStyle = color("soft");
    pen.font = "12px system-ui";
    pen.textAlign = "center";
    ticks(from + startMs(), to + startMs(), width < 400 ? 4 : 6).forEach(time =>
      pen.fillText(number(time), at(time - startMs()), top + plotHeight + 15));
    pen.textAlign = "right";
    (y.labels ?? y.ticks.map(tick => [(tick - .5) / y.ticks.at(-1), tick]))
      .forEach(([share, text]) => pen.fillText(text, left - 5, top + share * plotHeight + 4));
    pen.font = "13px system-ui";
    pen.textAlign = "center";
    pen.fillText(timeLabel(), left + plotWidth / 2, height - 6);
    pen.translate(13, top + plotHeight / 2);
    pen.rotate(-Math.PI / 2);
    pen.fillText(y.label, 0, 0);
    element.append(canvas);
  }, [drawn]);
  return html`<${Figure} title=${title} place=${place} />`;
};

/** From pale to dark, as in the figures of the program: they also differ in grey and for colour-blind readers. */
const HEAT = [0xFFFFE5, 0xFFF0AE, 0xFED976, 0xFDAE49, 0xF6792A, 0xDB4A1B, 0xA92A24, 0x6B1530, 0x2D0A2E]
  .map(rgb => [rgb >> 16, rgb >> 8 & 255, rgb & 255]);

/** The better readable text color on a color. */
const readable = ([red, green, blue]) => {
  const [r, g, b] = [red, green, blue].map(part => (part / 255) ** 2.2);
  return .2126 * r + .7152 * g + .0722 * b > .18 ? "#000" : "#fff";
};

/** The color of a share from 0 to 1, as red, green and blue. */
const heat = share => {
  const position = Math.min(1, Math.max(0, share)) * (HEAT.length - 1);
  const below = Math.min(Math.floor(position), HEAT.length - 2);
  return HEAT[below].map((part, index) => Math.round(part + (position - below) * (HEAT[below + 1][index] - part)));
};

/** The colors from 0 to 1, with what they mean. */
const HeatScale = ({ low, high }) => html`<p class="scale soft"><span>${low}</span>
  ${HEAT.map(([red, green, blue]) => html`<i style=${{ background: `rgb(${red}, ${green}, ${blue})` }}></i>`)}<span>${high}</span></p>`;
