"""Scores predicted effects against true ones, and writes the tables, the figure and the CSV file of the page."""

import csv
import math
import re
import statistics
from collections import Counter
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Any, ClassVar, Iterable, Optional, Sequence

from matplotlib.figure import Figure

MAX_FACTOR = 2
NEGLIGIBLE = 0.03
RECORDED, ESTIMATED = "recorded", "estimated"
COLOURS = {RECORDED: "#0072B2", ESTIMATED: "#E69F00"}


@dataclass(frozen=True)
class Effect:
    """The rate of a group of neurons in the teacher, its true change, the predictions, and the range that Entrain gives, Hz."""

    FIELDS: ClassVar[tuple[str, ...]] = ("change_hz", "range_low_hz", "range_high_hz")

    teacher: str
    seed: int
    light: str
    inputs: str
    kind: str
    question: str
    from_ms: float
    to_ms: float
    group: str
    rate: float
    true: float
    glm: float
    predicted: float
    range_low: float
    range_high: float
    verdict: str
    reason: str

    @property
    def range_kind(self) -> Optional[str]:
        return None if math.isnan(self.range_low) else ESTIMATED if self.reason == "similar_trials" else RECORDED

    def direction(self, change: float) -> str:
        return "stays" if abs(change) <= NEGLIGIBLE * self.rate else "falls" if change < 0 else "rises"

    def is_right(self, of_glm: bool = False) -> bool:
        prediction = self.glm if of_glm else self.predicted
        low, high = sorted((self.true / MAX_FACTOR, self.true * MAX_FACTOR))
        agrees = prediction * self.true > 0 if self.question.startswith("drive") else low <= prediction <= high
        return agrees or abs(prediction - self.true) <= NEGLIGIBLE * self.rate


@dataclass(frozen=True)
class Result:
    """memory and together: rows of those tables."""

    effects: list[Effect] = field(default_factory=list)
    memory: list[str] = field(default_factory=list)
    together: list[str] = field(default_factory=list)

    @staticmethod
    def of(fields: dict[str, Any]) -> "Result":
        return replace(Result(**fields), effects=[Effect(**each) for each in fields["effects"]])


def table(header: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    return "".join(f"| {' | '.join(map(str, row))} |\n" for row in [header, ["---"] * len(header), *rows])


def fraction(values: Iterable[bool]) -> str:
    outcomes = list(values)
    return f"{sum(outcomes)} of {len(outcomes)}" if outcomes else "none"


def by_kind(kinds: dict[str, list[Effect]]) -> str:
    return table(["question", "wrong in the network", "wrong in the GLM"], (
        [
            kind, fraction(not each.is_right() for each in own),
            "" if any(math.isnan(each.glm) for each in own) else fraction(not each.is_right(of_glm=True) for each in own),
        ] for kind, own in kinds.items()))


def signs(effects: list[Effect]) -> str:
    directions = ("falls", "stays", "rises")
    counts = Counter((each.direction(each.true), each.direction(each.predicted)) for each in effects)
    return table(["the true rate", *(f"{word} in the network" for word in directions)], (
        [true, *(counts[true, predicted] for predicted in directions)] for true in directions))


def ranges(effects: list[Effect]) -> str:
    estimated = [each for each in effects if each.range_kind == ESTIMATED]
    kinds = {
        "recorded": [each for each in effects if each.range_kind == RECORDED],
        "estimated, for another time": [each for each in estimated if each.light == "silencing" and each.question.startswith("silence")],
        "estimated, for a cut": [each for each in estimated if each.light == "silencing" and each.question.startswith("cut")],
        "estimated, from weaker light": [each for each in estimated if each.light == "dimming"],
    }
    return table(["range", "contains the truth", "excludes 0", "median width, as a fraction of the rate"], (
        [
            kind, fraction(each.range_low <= each.true <= each.range_high for each in own),
            fraction(each.range_low * each.range_high > 0 for each in own),
            f"{statistics.median((each.range_high - each.range_low) / each.rate for each in own):.2f}",
        ] for kind, own in kinds.items() if own))


def draw(without_trials: list[Effect], with_range: list[Effect], file: Path) -> None:
    figure = Figure(figsize=(9, 4.4), layout="constrained")
    left, right = figure.subplots(1, 2, sharex=True, sharey=True)
    left.scatter([each.true for each in without_trials], [each.predicted for each in without_trials], s=16, color="#666666")
    left.set(title="without perturbation trials", ylabel="change in the network (Hz)", xlim=(-8, 8), ylim=(-8, 8))
    for kind, colour in reversed(COLOURS.items()):
        own = [each for each in with_range if each.range_kind == kind]
        ends = [each.range_low for each in own], [each.range_high for each in own]
        right.vlines([each.true for each in own], *ends, color=colour, label=kind)
    right.set(title="with such trials", ylabel="range (Hz)")
    right.legend(frameon=False, loc="upper left")
    for axes in (left, right):
        axes.axline((0, 0), slope=1, color="black", linewidth=0.6)
        axes.set_xlabel("true change of the rate (Hz)")
        axes.spines[["top", "right"]].set_visible(False)
    figure.savefig(file, dpi=150)


def write_page(results: list[Result], page: Path) -> None:
    """Replaces the table that follows each line such as <!-- summary -->, and the files that the page links to."""
    effects = [effect for result in results for effect in result.effects]
    plain = [each for each in effects if (each.light, each.inputs) == ("none", "tiled")]
    if claims := [each for each in effects if each.light == "none" and (each.range_kind or each.verdict == "supported")]:
        raise ValueError(f"an effect without perturbation trials has a range, or is supported: {claims[0]}")
    kinds = {effect.kind: [each for each in plain if each.kind == effect.kind] for effect in plain} | {
        "all, with pulses (`attractor`)": [each for each in effects if (each.light, each.inputs) == ("none", "pulses")]}
    tables = {
        "ranges": ranges(effects), "summary": by_kind(kinds),
        "signs": signs([each for each in plain if (each.teacher, each.kind) == ("mixed", "silence an area")]),
        "together": table(["teacher", "inputs", "network", "common factor"], (each.together for each in results if each.together)),
        "memory": table(
            ["seed", "silencing learned", "A silenced: teacher", "network", "B silenced: teacher", "network"],
            (each.memory for each in results if each.memory)),
    }
    text = page.read_text(encoding="utf-8")
    for name, rows in tables.items():
        text = re.sub(rf"(<!-- {name} -->\n)(\|.*\n)*", lambda match: match[1] + re.sub(r"-(?=\d)", "−", rows), text)
    page.write_text(text, encoding="utf-8")
    with Path(__file__).with_name("results.csv").open("w", newline="", encoding="utf-8") as file:
        writer = csv.DictWriter(file, [*asdict(effects[0])], lineterminator="\n")
        writer.writeheader()
        writer.writerows(map(asdict, effects))
    draw([each for each in plain if not each.question.startswith("drive")], effects, page.parent.parent / "figures/validation.png")
    print(tables["ranges"], tables["signs"], sep="\n")
