"""The figure of a scan. Needs Matplotlib."""

import itertools
from typing import Any, Sequence

import numpy as np

from .errors import EntrainError
from .figures import RANGE_STYLE, Figure, _axes, _effect_panels, _literal, plt
from .record import Record

_PANELS_IN_A_ROW = 4
_MAX_SERIES_IN_LEGEND = 10
# A supported effect has one of several texts.
_MARKERS = {"supported": "oph", "doubted": "X", "unchecked": "s"}


def draw(table: Record, x: str, series: Sequence[str], groups: Sequence[str], event: str, title: str, over_folds: bool, ax: Any) -> Figure:
    """A panel for each group, and one for the recovery. Rows that agree in the columns ``series`` are joined by a line.

    ``over_folds``: whether that line goes through their means over folds.
    """
    recovers = np.isfinite(table.recovery)
    if over_folds:  # a mean of only those fits that have a recovery would be biased
        recovers = ~np.isin(table.name, table.name[~recovers])
    figure, axes = _panels(_effect_panels(True if recovers.any() else None, ax, len(groups)), ax)
    numeric = table[x].dtype.kind in "iuf"
    categories = list(dict.fromkeys(table[x].tolist()))
    positions = table[x] if numeric else np.array([categories.index(value) for value in table[x].tolist()])
    labels = np.array([", ".join(_label(name, table[name][row]) for name in series) for row in range(len(positions))])
    colors = {label: f"C{number}" for number, label in enumerate(dict.fromkeys(labels))}

    def lines(axis: Any, rows: np.ndarray, y: np.ndarray, error: np.ndarray, marker: str) -> None:
        for label, color in colors.items():
            own = np.flatnonzero(rows & (labels == label))
            own = own[np.argsort(positions[own], kind="stable")]
            points = _means_over_folds(positions[own], y[own], table.fold[own]) if over_folds else (positions[own], y[own], error[own])
            axis.errorbar(*points, color=color, linestyle="-" if numeric else "", linewidth=1, marker="D" if over_folds else marker)
        axis.axhline(0, color="black", linewidth=0.8)
        axis.set_xlabel(_literal(_axis_label(x, event)))
        if not numeric:
            axis.set_xticks(range(len(categories)), [_literal(str(each)) for each in categories], rotation=30, ha="right")
            axis.set_xlim(-0.5, len(categories) - 0.5)

    unused = {verdict: itertools.cycle(shapes) for verdict, shapes in _MARKERS.items()}
    markers = {text: next(unused[verdict]) for text, verdict in dict(zip(table.verdict_text, table.verdict)).items()}
    for axis, group in zip(axes, groups):
        lines(axis, table.group == group, table.change_hz, table.high_hz - table.change_hz, "")
        for text, marker in markers.items():
            rows = (table.group == group) & (table.verdict_text == text)
            style = dict(alpha=0.35, s=18, zorder=1) if over_folds else dict(zorder=3)
            axis.scatter(positions[rows], table.change_hz[rows], c=[colors[label] for label in labels[rows]], marker=marker, **style)
        ranged = (table.group == group) & np.isfinite(table.range_low_hz)
        axis.vlines(positions[ranged], table.range_low_hz[ranged], table.range_high_hz[ranged], **RANGE_STYLE)
        axis.set(title=_literal(f"effect on {group}"), ylabel="change in the network (Hz)")
    if len(axes) > len(groups):
        lines(axes[-1], recovers, 100 * table.recovery, 100 * table.recovery_error, ".")
        axes[-1].axhline(100, color="black", linewidth=0.8)
        axes[-1].set(title="recovery", ylabel="recovery ± s.e. (%)")
    keys = [plt.Line2D([], [], color="0.3", linestyle="", marker=marker, label=text) for text, marker in markers.items()]
    if over_folds:
        keys.insert(0, plt.Line2D([], [], color="0.3", marker="D", label="mean ± s.e. over folds"))
    if np.isfinite(table.range_low_hz).any():
        keys.append(plt.Line2D([], [], label="range in the brain", **RANGE_STYLE))
    if series and len(colors) <= _MAX_SERIES_IN_LEGEND:
        keys += [plt.Line2D([], [], color=color, label=_literal(label)) for label, color in colors.items()]
    if ax is None:
        figure.suptitle(_literal(title), fontsize="medium")
        axes[min(len(axes), _PANELS_IN_A_ROW) - 1].legend(handles=keys, fontsize="small", loc="upper left", bbox_to_anchor=(1, 1))
    else:  # the figure may have other panels
        axes[0].legend(handles=keys, fontsize="small", title=_literal(title), title_fontsize="x-small")
    return figure


def _means_over_folds(positions: np.ndarray, values: np.ndarray, folds: np.ndarray) -> np.ndarray:
    """Each position, with the mean and its standard error. The seeds of a fold are no independent samples, so they are averaged first."""
    points = []
    for position in np.unique(positions):
        here = positions == position
        means = [values[here & (folds == fold)].mean() for fold in np.unique(folds[here])]
        points.append((position, np.mean(means), np.std(means, ddof=1) / np.sqrt(len(means)) if len(means) > 1 else np.nan))
    return np.reshape(points, (-1, 3)).T


def draw_readout(table: Record, x: str, series: Sequence[str], title: str, ax: Any) -> Figure:
    """The change of the first measure of a task, beside that from deleting the spikes. A change that is 0 by construction has no point."""
    if x not in table:
        raise EntrainError(f"x = {x!r}: must be a column that describes the perturbations")
    figure, (axis,) = _panels(1, ax)
    shown = (table.measure == table.measure[0]) & (table.of == table.of[0]) & (table.status == "measured")
    labels = np.array([", ".join(_label(name, table[name][row]) for name in series) for row in range(len(shown))])
    numeric = table[x].dtype.kind in "iuf"
    for number, label in enumerate(dict.fromkeys(labels)):
        for route, style, remark in ("perturbed", "-", "perturbed"), ("deleted", ":", "spikes only deleted"):
            own = np.flatnonzero(shown & (labels == label) & (table.route == route))
            own = own[np.argsort(table[x][own], kind="stable")] if numeric else own
            if len(own):
                positions = table[x][own] if numeric else [_literal(str(each)) for each in table[x][own]]
                axis.errorbar(
                    positions, table.change[own], table.change_error[own], color=f"C{number}", linestyle=style if numeric else "",
                    marker="o" if route == "perturbed" else "x", linewidth=1, label=_literal(", ".join(filter(None, [label, remark]))))
    axis.axhline(0, color="black", linewidth=0.8)
    measure = f"{table.measure[0]} {table.of[0]}".strip()
    axis.set(title=_literal(title), xlabel=_literal(_axis_label(x, "")), ylabel=_literal(f"change of {measure} ± s.e."))
    if shown.any():
        axis.legend(fontsize="small")
    return figure


def _panels(count: int, ax: Any) -> "tuple[Figure, np.ndarray]":
    """The given axes, or new ones in as many rows as they need."""
    if ax is None:
        rows, columns = -(-count // _PANELS_IN_A_ROW), min(count, _PANELS_IN_A_ROW)
        size = (max(8, 2.5 + 3.5 * columns), 0.5 + 3.4 * rows)
        grid = plt.subplots(rows, columns, figsize=size, sharex=True, squeeze=False, layout="constrained")[1].ravel()
        for unused in grid[count:]:
            unused.remove()
        ax = grid[:count]
        for axis in ax:
            axis.tick_params(labelbottom=True)
    figure, (axes,) = _axes(ax, 1, count, (0, 0))
    return figure, axes


def _label(column: str, value: Any) -> str:
    return str(value) if column in ("target", "kind") else f"{column} = {value:g}"


def _axis_label(column: str, event: str) -> str:
    unit = f"s after {event}" if event else "s"
    return {
        "from_s": f"beginning ({unit})", "to_s": f"end ({unit})", "current": "current (threshold)",
        "shift_ms": "shift (ms)", "target": "",
    }.get(column, column)
