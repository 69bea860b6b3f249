"""Figures of arrays. Needs Matplotlib."""

from typing import Any, Collection, Dict, Optional, Sequence, Tuple

import numpy as np

from .record import Record

try:
    import matplotlib.pyplot as plt
    from matplotlib.figure import Figure
except ImportError as missing:
    raise ImportError("figures need Matplotlib: pip install matplotlib") from missing

_MAX_NAMED_GROUPS = 20
RANGE_STYLE: Dict[str, Any] = {"color": "C2", "alpha": 0.3, "linewidth": 8}


def _axes(given: Any, rows: int, columns: int, size: Tuple[float, float]) -> Tuple[Figure, np.ndarray]:
    """The given axes in rows and columns, or those of a new figure."""
    if given is None:
        return plt.subplots(rows, columns, figsize=size, sharex=True, sharey="row", squeeze=False, layout="constrained")
    axes = np.asarray(given, dtype=object)
    if axes.size != rows * columns:
        raise ValueError(f"ax: has {axes.size} axes: must have {rows * columns}, as from plt.subplots({rows}, {columns})")
    return axes.flat[0].figure, axes.reshape(rows, columns)


def of_document(data: Record, ax: Any) -> Figure:
    """A figure that a result has as data. The panels of all its pages follow each other."""
    grids = [grid for page in data.pages for grid in page]
    panels = [panel for grid in grids for panel in grid.panels]
    given = ax
    if ax is None:
        columns = grids[0].columns
        rows = -(-len(panels) // columns)
        places = plt.subplots(rows, columns, figsize=(1.5 + 3.8 * columns, 0.6 + 3 * rows), squeeze=False, layout="constrained")[1].ravel()
        for unused in places[len(panels) :]:
            unused.remove()
        given = places[: len(panels)]
    figure, (axes,) = _axes(given, 1, len(panels), (0, 0))
    keys = {}
    for axis, panel in zip(axes, panels):
        keys.update({_literal(series.label): _series(axis, series, panel) for series in panel.series})
        axis.set_title(_literal(panel.title), fontsize="medium")
        axis.set(xlabel=_literal(panel.x.label), ylabel=_literal(panel.y.label), xlim=(panel.x.lower, panel.x.upper))
        axis.set_ylim(sorted([panel.y.lower, panel.y.upper], reverse=panel.y.inverted))
        for side, scale in ((axis.xaxis, panel.x), (axis.yaxis, panel.y)):
            if scale.names:
                side.set_ticks(range(len(scale.names)), list(map(_literal, scale.names)))
            elif scale.whole:
                side.set_major_locator(plt.MaxNLocator(integer=True))
    keys.pop("", None)
    if keys:
        axes[0].legend(keys.values(), keys, fontsize="small")
    if ax is None:
        figure.suptitle(_literal("\n".join([*data.captions, *grids[0].remarks])), fontsize="medium")
    return figure


def _series(axis: Any, series: Record, panel: Record) -> Any:
    """Draws a series, and returns what stands for it in a legend."""
    x, y, lower, upper = (np.array(series[name], dtype=float) for name in ("x", "y", "lower", "upper"))
    style = {"color": series.colour, "linewidth": 1.5 * series.width_pt}
    if series.kind in ("heat_map", "signed_map"):
        extent = (panel.x.lower, panel.x.upper, *sorted([panel.y.lower, panel.y.upper], reverse=panel.y.inverted))
        lowest, colors = (0, "YlOrRd") if series.kind == "heat_map" else (-1, "coolwarm")
        axis.imshow(np.array(series.cells, dtype=float), aspect="auto", extent=extent, vmin=lowest, vmax=1, cmap=colors)
        return plt.Line2D([], [], color="tab:red", linewidth=6)
    if series.kind == "span":
        return axis.axvspan(*x, color=series.colour, zorder=0)
    if series.kind == "marks":
        return axis.vlines(x, panel.y.lower, panel.y.upper, linestyle="--", **style)
    if series.kind == "band":
        return axis.fill_between(x, lower, upper, color=series.colour, linewidth=0)
    if len(lower):
        axis.fill_between(x, lower, upper, color=series.colour, alpha=0.22, linewidth=0)
    return axis.plot(x, y, {"line": "-", "dashed_line": "--", "line_with_points": ".-", "points": "."}[series.kind], **style)[0]


def screen(change_hz: np.ndarray, perturbed_ids: np.ndarray, unit_ids: np.ndarray, title: str, ax: Any) -> Figure:
    """The matrix (perturbed neurons, units) of a screen, in which NaN stays white. The colors cover 95 % of its other values."""
    figure, ((axis,),) = _axes(ax, 1, 1, (8, 6))
    sizes_hz = np.abs(change_hz[np.isfinite(change_hz) & (change_hz != 0)])
    limit_hz = np.quantile(sizes_hz, 0.95) if len(sizes_hz) else 1
    image = axis.imshow(change_hz, aspect="auto", interpolation="none", cmap="coolwarm", vmin=-limit_hz, vmax=limit_hz)
    figure.colorbar(image, ax=axis, label="change in the network (Hz)", extend="both")
    for side, ids in ((axis.xaxis, unit_ids), (axis.yaxis, perturbed_ids)):
        places = range(0, len(ids), -(-len(ids) // _MAX_NAMED_GROUPS))
        side.set_ticks(places, [_literal(str(ids[place])) for place in places])
    axis.tick_params(axis="x", labelrotation=90)
    axis.set(xlabel="affected unit", ylabel="perturbed unit")
    axis.set_title(_literal(title), fontsize="medium")
    return figure


def neurons(
    chosen: Collection[object], times: np.ndarray, currents: np.ndarray, targets: np.ndarray, model_hz: np.ndarray, target_hz: np.ndarray,
    label: str, event: str, ax: Any, condition: str = "",
) -> Figure:
    """Currents and rates of neurons beside their targets. ``currents`` is (trials, time, neurons), the others are (time, neurons)."""
    figure, axes = _axes(ax, 2, len(chosen), (2.8 * len(chosen), 4.6))
    for m, (neuron, current, rate) in enumerate(zip(chosen, *axes)):
        trials = currents[:, :, m]
        mean, spread = trials.mean(axis=0), trials.std(axis=0)
        current.fill_between(times, mean - spread, mean + spread, color="tab:blue", alpha=0.3, linewidth=0)
        current.plot(times, mean, color="tab:blue", label="model, mean ± s.d.")
        current.plot(times, targets[:, m], color="black", linewidth=1, label="target")
        current.set_title(_literal(f"unit {neuron}"))
        rate.plot(times, model_hz[:, m], color="tab:blue", label="model")
        rate.plot(times, target_hz[:, m], color="black", linewidth=1, label=label)
        rate.set_xlabel(_time_label(event))
    axes[0, 0].set_ylabel("synaptic current (threshold)")
    axes[1, 0].set_ylabel("firing rate (Hz)")
    axes[0, 0].legend(fontsize="small", title=None if ax is None else _literal(condition))
    if ax is None and condition:
        figure.suptitle(_literal(condition), fontsize="medium")
    axes[1, 0].legend(fontsize="small")
    return figure


def raster(spikes: Sequence[np.ndarray], event: str, ax: Any) -> Figure:
    """Spikes of all tested neurons in one trial."""
    figure, ((axes,),) = _axes(ax, 1, 1, (7, 4))
    axes.eventplot(spikes, lineoffsets=np.arange(len(spikes)), linelengths=0.8, color="black")
    axes.axvline(0, color="tab:red", linewidth=1, label="time 0")
    axes.set_xlabel(_time_label(event))
    axes.set_ylabel("tested neuron")
    axes.legend(loc="upper left", fontsize="small")
    return figure


def population_raster(
    times_s: np.ndarray, neuron: np.ndarray, groups: np.ndarray, window_s: Tuple[float, float], during_s: Optional[Tuple[float, float]],
    event: str, title: str, ax: Any,
) -> Figure:
    """The spikes of one trial, with a row for each neuron. Neurons are sorted and coloured by their ``groups``."""
    figure, ((axis,),) = _axes(ax, 1, 1, (7, 4))
    names, group, sizes = np.unique(groups, return_inverse=True, return_counts=True)
    row = np.argsort(np.argsort(group, kind="stable"))[neuron]
    named = 1 < len(names) <= _MAX_NAMED_GROUPS
    colors = [f"C{number}" for number in group[neuron]] if named else "black"
    axis.vlines(times_s, row - 0.5, row + 0.5, colors=colors, linewidth=0.8)
    if during_s is not None:
        axis.axvspan(*during_s, color="0.9", zorder=0)
    if named:
        axis.set_yticks(np.cumsum(sizes) - (sizes + 1) / 2, [_literal(str(name)) for name in names])
    axis.set(xlim=window_s, ylim=(len(groups) - 0.5, -0.5), xlabel=_time_label(event), ylabel=f"{len(groups)} neurons")
    axis.set_title(_literal(title), fontsize="medium")
    return figure


def held_out_trial(
    signals: Dict[str, Tuple[Record, np.ndarray]], times_s: np.ndarray, rates_hz: Dict[str, np.ndarray], ids: np.ndarray, title: str,
    event: str, ax: Any,
) -> Figure:
    """Each signal with its values (time, channels), and below them the rates (time, neurons) of each neuron. The first are recorded."""
    rows = len(signals) + len(ids)
    figure, axes = _axes(ax, rows, 1, (7, 0.8 + 1.4 * rows))
    for (name, (signal, values)), axis in zip(signals.items(), axes[:, 0]):
        channels = list(map(_literal, signal.channels))
        if signal.events:
            axis.eventplot([signal.times_s[column != 0] for column in values.T], lineoffsets=range(len(channels)), color="black")
            axis.set_yticks(range(len(channels)), channels)
        else:
            lines = axis.plot(signal.times_s, values)
            if 1 < len(channels) <= _MAX_NAMED_GROUPS:
                axis.legend(lines, channels, fontsize="small")
        axis.set_ylabel(_literal(name))
    for column, (unit, axis) in enumerate(zip(ids, axes[len(signals):, 0])):
        (label, recorded_hz), *predicted = rates_hz.items()
        axis.fill_between(times_s, recorded_hz[:, column], step="mid", color="0.85", linewidth=0, label=label)
        for (label, table), color in zip(predicted, ("0.4", "tab:orange", "tab:blue")):
            axis.plot(times_s, table[:, column], color=color, label=label)
        axis.set_ylabel(_literal(f"unit {unit} (Hz)"))
    axes[0, 0].set_title(_literal(title), fontsize="medium")
    axes[-1, 0].set_xlabel(_time_label(event))
    axes[-1, 0].legend(fontsize="small", ncol=len(rates_hz))
    return figure


def recorded_rates(tasks: np.ndarray, times_s: np.ndarray, names: Sequence[str], ax: Any, event: str = "the event") -> Figure:
    """A heat map for each condition, with the neurons sorted by the time of their peak in the first one."""
    order = np.argsort(tasks[0].argmax(axis=0), kind="stable")
    width = times_s[1] - times_s[0] if len(times_s) > 1 else 1
    extent = (times_s[0], times_s[-1] + width, len(order), 0)
    figure, axes = _axes(ax, 1, len(tasks), (1 + 3.5 * len(tasks), 3.5))
    for axis, rates, name in zip(axes[0], tasks, names):
        image = axis.imshow(rates[:, order].T, aspect="auto", extent=extent, vmin=0, vmax=np.percentile(tasks, 99), cmap="magma")
        axis.set(title=_literal(name), xlabel=_time_label(event))
    axes[0, 0].set_ylabel("neuron")
    figure.colorbar(image, ax=axes, label="firing rate (Hz)")
    return figure


def effect(
    times_s: np.ndarray, rates_hz: np.ndarray, changes_hz: np.ndarray, errors_hz: np.ndarray, names: Sequence[str], which: str, event: str,
    during_s: Optional[Tuple[float, float]], title: str, ax: Any, recovery: Optional[Tuple[np.ndarray, np.ndarray]] = None,
) -> Figure:
    """The mean rate of the neurons that ``which`` names, with and without the perturbation, for each condition.

    ``recovery``: its course and standard error, for a further panel.
    """
    panels = _effect_panels(recovery, ax, len(names))
    size = (max(7.5, 1 + 3.5 * panels), 3.2 + 0.2 * len(title.splitlines()))
    figure, axes = _axes(_with_shared_rates(len(names), size) if ax is None and recovery is not None else ax, 1, panels, size)
    if recovery is not None and panels > len(names):
        _recovery_course(axes[0, -1], times_s, *recovery, during_s, event)
    if ax is None:
        figure.suptitle(_literal(title), fontsize="medium")
    else:  # the figure may have other panels
        axes[0, 0].text(0.01, 0.01, _literal(title), transform=axes[0, 0].transAxes, fontsize="x-small")
    for axis, name, rate, change, error in zip(axes[0], names, rates_hz, changes_hz, errors_hz):
        axis.plot(times_s, rate, color="black", label="without")
        axis.plot(times_s, rate + change, color="tab:red", label="with the perturbation")
        axis.fill_between(times_s, rate + change - error, rate + change + error, color="tab:red", alpha=0.3, linewidth=0)
        if during_s is not None:
            axis.axvspan(*during_s, color="0.9", zorder=0, label="perturbation")
        axis.set(title=_literal(name), xlabel=_time_label(event))
    axes[0, 0].set_ylabel(f"mean rate of {which} (Hz)")
    axes[0, 0].legend(fontsize="small")
    return figure


def _with_shared_rates(tasks: int, size: Tuple[float, float]) -> np.ndarray:
    """New axes for the rates in each condition, and one with another scale."""
    axes: np.ndarray = plt.subplots(1, tasks + 1, figsize=size, sharex=True, layout="constrained")[1]
    for axis in axes[1:-1]:
        axis.sharey(axes[0])
        axis.tick_params(labelleft=False)
    return axes


def _recovery_course(
    axis: Any, times_s: np.ndarray, course: np.ndarray, error: np.ndarray, during_s: Optional[Tuple[float, float]], event: str
) -> None:
    axis.axhline(100, color="black")
    axis.axhline(0, color="black", linewidth=0.5)
    axis.plot(times_s, 100 * course, color="tab:red")
    axis.fill_between(times_s, 100 * (course - error), 100 * (course + error), color="tab:red", alpha=0.3, linewidth=0)
    if during_s is not None:
        axis.axvspan(*during_s, color="0.9", zorder=0)
    axis.set(title="recovery", xlabel=_time_label(event), ylabel="difference between conditions (%)")


def trajectories(
    times_s: np.ndarray, model: np.ndarray, recorded: np.ndarray, variance: np.ndarray, names: Sequence[str], label: str, ax: Any,
    event: str = "the event",
) -> Figure:
    """Two principal components against each other and over time. ``model`` and ``recorded`` are (conditions, time, components)."""
    figure, ((plane, *courses),) = _axes(plt.subplots(1, 3, figsize=(12, 3.8), layout="constrained")[1] if ax is None else ax, 1, 3, (0, 0))
    components = [f"PC {number} ({share:.0%} of the variance), Hz" for number, share in enumerate(variance, 1)]
    for task, name in enumerate(names):
        for paths, style in ((model, {"label": _literal(name)}), (recorded, {"linestyle": "--", "linewidth": 1})):
            plane.plot(*paths[task].T, color=f"C{task}", **style)
            for axis, course in zip(courses, paths[task].T):
                axis.plot(times_s, course, color=f"C{task}", **style)
    plane.set(xlabel=components[0], ylabel=components[1], title=f"network (solid) and {label} (dashed)")
    for axis, component in zip(courses, components):
        axis.set(xlabel=_time_label(event), ylabel=component)
    courses[-1].legend(fontsize="small")
    return figure


def folds(scores: Record, effects: Optional[Record], ax: Any, recovery: Optional[Record] = None) -> Figure:
    """The scores of a cross-validation, and perhaps the effects of a perturbation and its recovery. The tables have rows for each fit."""
    panels = 1 if effects is None else _effect_panels(recovery, ax, 2)
    height = 4 if effects is None else max(4, 0.5 * len(set(effects.group)))
    given = plt.subplots(1, panels, figsize=(5.5 * panels, height), layout="constrained")[1] if ax is None else ax
    figure, ((axis, *others),) = _axes(given, 1, panels, (0, 0))
    (_bits_of_folds if "network_bits" in scores else _shares_of_folds)(axis, scores)
    axis.set(xlabel="held-out fold", xticks=np.unique(scores.fold))
    _legend_below(axis)
    if effects is not None:
        fold_effects(effects, recovery, others)
    return figure


def _bits_of_folds(axis: Any, scores: Record) -> None:
    x = _beside_folds(scores)
    axis.plot(x, scores.psth_bits, "_", color="black", markersize=16, label="PSTH")
    axis.plot(x, scores.glm_bits, "_", color="C1", markersize=16, label="GLM")
    axis.plot(x, scores.network_bits, "o", color="C0", label="network")
    axis.set_ylabel("bits per spike")


def _shares_of_folds(axis: Any, scores: Record) -> None:
    x = _beside_folds(scores)
    denoised = np.isfinite(scores.denoised_baseline).any()
    baseline, name = (scores.denoised_baseline, "denoised baseline") if denoised else (scores.psth_baseline, "PSTH baseline")
    axis.plot(x, 100 * baseline, "_", color="black", markersize=16, label=name)
    passed, checked = scores.determined, scores.checked
    for chosen, face, result in ((passed, "C0", "passed"), (checked & ~passed, "white", "not passed"), (~checked, "0.8", "not possible")):
        if chosen.any():
            axis.errorbar(
                x[chosen], 100 * scores.explained[chosen], 100 * scores.error[chosen], fmt="o", color="C0", markerfacecolor=face,
                label=f"network ± s.e., connectivity check {result} ({chosen.sum()} of {len(x)})")
    axis.set_ylabel("noise-corrected R² (%)")


def fold_effects(effects: Record, recovery: Optional[Record], ax: Any) -> Figure:
    """The effects of a perturbation in the fits of a cross-validation, and their recovery if there is one."""
    panels = _effect_panels(recovery, ax, 1)
    size = (5.5 * panels, max(4, 0.5 * len(set(effects.group))))
    given = plt.subplots(1, panels, figsize=size, layout="constrained")[1] if ax is None else ax
    figure, ((axis, *others),) = _axes(given, 1, panels, size)
    _effects_of_folds(axis, effects)
    _legend_below(axis)
    if recovery is not None and others:
        _recovery_of_folds(others[0], recovery)
    return figure


def _effect_panels(recovery: object, ax: Any, without: int) -> int:
    """The number of panels. Among axes that are given, one for the recovery is optional."""
    return without + (recovery is not None if ax is None else np.size(ax) == without + 1)


def _legend_below(axis: Any) -> None:
    axis.legend(fontsize="small", loc="upper center", bbox_to_anchor=(0.5, -0.18), frameon=False)


def _recovery_of_folds(axis: Any, recovery: Record) -> None:
    for name in dict.fromkeys(recovery.perturbation):
        rows = recovery.perturbation == name
        label = _literal(f"{name} ± s.e.")
        axis.errorbar(_beside_folds(recovery)[rows], 100 * recovery.recovery[rows], 100 * recovery.error[rows], fmt="o", label=label)
    for level in (0, 100):
        axis.axhline(level, color="black", linewidth=0.8)
    axis.set(xlabel="held-out fold", ylabel="recovery (%)", xticks=np.unique(recovery.fold))
    axis.set_title("recovery in the networks", fontsize="medium")
    _legend_below(axis)


def _beside_folds(fits: Record) -> np.ndarray:
    """The position of each fit: its fold, with the seeds side by side."""
    seeds = np.unique(fits.seed, return_inverse=True)[1]
    return np.asarray(fits.fold + 0.5 * (seeds - seeds.mean()) / (seeds.max() + 1))


def _effects_of_folds(axis: Any, effects: Record) -> None:
    names, group = np.unique(effects.group, return_inverse=True)
    y = group + 0.6 * (effects.fold - effects.fold.mean()) / effects.fold.max()
    for text, verdict in dict(zip(effects.verdict_text, effects.verdict)).items():
        rows = effects.verdict_text == text
        style = {"supported": "C2o", "doubted": "C3X"}.get(verdict, "C7s")
        axis.errorbar(effects.change_hz[rows], y[rows], xerr=(effects.high_hz - effects.change_hz)[rows], fmt=style, label=text)
    if (ranged := np.isfinite(effects.range_low_hz)).any():
        axis.hlines(y[ranged], effects.range_low_hz[ranged], effects.range_high_hz[ranged], label="range in the brain", **RANGE_STYLE)
    axis.axvline(0, color="black", linewidth=0.8)
    axis.set_yticks(range(len(names)), [_literal(str(name)) for name in names])
    axis.set(xlabel="change in each fit (Hz), with its 95 % interval of sampling noise", ylim=(len(names) - 0.5, -0.5))
    axis.set_title(_literal("; ".join(dict.fromkeys(effects.perturbation))), fontsize="medium")


def _time_label(event: str) -> str:
    return _literal(f"time after {event} (s)")


def _literal(text: str) -> str:
    """Matplotlib would take the text between two dollar signs for a formula."""
    return text.replace("$", r"\$")
