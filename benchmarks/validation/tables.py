"""Scores predicted effects against true ones, and writes the tables, the figure and the CSV file of the page."""

import csv
import math
import re
import statistics
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Iterable, Sequence

from matplotlib.figure import Figure

MAX_FACTOR = 2
NEGLIGIBLE = 0.03
COLOURS = {"doubted": "#E69F00", "unchecked": "#999999", "supported": "#0072B2"}
LABELS = {"doubted": "doubted", "unchecked": "not checked", "supported": "consistent with the recording"}


@dataclass(frozen=True)
class Effect:
    """The rate of a group of neurons in the teacher, its true change, and the predictions, Hz."""

    teacher: str
    seed: int
    silenced_trials: int
    kind: str
    question: str
    group: str
    rate: float
    true: float
    glm: float
    predicted: float
    low: float
    high: float
    verdict: str
    reason: str
    variability: int

    def is_right(self, of_glm: bool = False) -> bool:
        prediction = self.glm if of_glm else self.predicted
        low, high = sorted((self.true / MAX_FACTOR, self.true * MAX_FACTOR))
        agrees = prediction * self.true > 0 if self.question.startswith("drive") else low <= prediction <= high
        return agrees or abs(prediction - self.true) <= NEGLIGIBLE * self.rate


@dataclass(frozen=True)
class Result:
    """explained and psth: the held-out scores of the network and of its baseline."""

    explained: float
    psth: float
    effects: list[Effect]

    @staticmethod
    def of(fields: dict[str, Any]) -> "Result":
        return Result(fields["explained"], fields["psth"], [Effect(**each) for each in fields["effects"]])


def table(header: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    return "".join(f"| {' | '.join(map(str, row))} |\n" for row in [header, ["---"] * len(header), *rows])


def fraction(values: Iterable[bool]) -> str:
    outcomes = list(values)
    return f"{sum(outcomes)} of {len(outcomes)}" if outcomes else "none"


def by_kind(effects: list[Effect]) -> str:
    kinds = {effect.kind: [each for each in effects if each.kind == effect.kind] for effect in effects} | {"all": effects}
    return table(["question", "wrong among supported", "among doubted", "among unchecked", "among all", "GLM"], (
        [
            kind,
            *(fraction(not each.is_right() for each in own if each.verdict == name) for name in ("supported", "doubted", "unchecked")),
            fraction(not each.is_right() for each in own),
            "" if any(math.isnan(each.glm) for each in own) else fraction(not each.is_right(of_glm=True) for each in own),
        ] for kind, own in kinds.items()))


def by_variability(effects: list[Effect]) -> str:
    """The error is relative to the rate of the group, and leaves out driving, whose strength is arbitrary."""
    def row(name: str, own: list[Effect]) -> list[str]:
        errors = [abs(each.predicted - each.true) / each.rate for each in own if not each.question.startswith("drive")]
        return [
            name, fraction(not each.is_right() for each in own if each.verdict == "supported"),
            fraction(not each.is_right() for each in own), f"{100 * statistics.median(errors):.1f} %"]

    return table(["fit", "wrong among supported", "among all", "median error, of the rate"], (
        row(name, [each for each in effects if each.variability == varies])
        for varies, name in enumerate(["without trial currents", "with trial currents"])))


def with_silenced_trials(effects: list[Effect]) -> str:
    without = {(each.teacher, each.seed, each.question, each.group): each for each in effects if not each.silenced_trials}
    rows = ((each, without[each.teacher, each.seed, each.question, each.group]) for each in effects if each.silenced_trials)
    return table(["teacher", "true", "without these trials", "with them", "reason"], (
        [each.teacher, *(f"{hz:+.2f}".replace("-", "−") for hz in (each.true, plain.predicted, each.predicted)), f"`{each.reason}`"]
        for each, plain in rows))


def draw(effects: list[Effect], file: Path) -> None:
    figure = Figure(figsize=(5.2, 4.6), layout="constrained")
    axes = figure.subplots()
    shown = [each for each in effects if not each.question.startswith("drive")]
    limit = 1.2 * max(max(abs(each.true), abs(each.predicted)) for each in shown)
    for sign in (-1, 1):
        axes.fill([0, sign * limit, sign * limit], [0, sign * limit / MAX_FACTOR, sign * limit * MAX_FACTOR], color="#EEEEEE", linewidth=0)
    for verdict, colour in COLOURS.items():
        own = [each for each in shown if each.verdict == verdict]
        axes.scatter([each.true for each in own], [each.predicted for each in own], s=16, color=colour, label=LABELS[verdict])
    axes.set(xlim=(-8, 8), ylim=(-8, 8), xlabel="true change of the rate (Hz)", ylabel="predicted change (Hz)")
    axes.spines[["top", "right"]].set_visible(False)
    axes.legend(frameon=False, loc="upper left")
    figure.savefig(file, dpi=150)


def write_page(results: list[Result], page: Path) -> None:
    """Replaces the table that follows each line such as <!-- summary -->, and the files that the page links to."""
    effects = [effect for result in results for effect in result.effects]
    of_default = [effect for effect in effects if effect.variability]
    plain = [effect for effect in of_default if not effect.silenced_trials]
    shortfalls = sorted(100 * (result.psth - result.explained) for result in results if result.effects[0].variability)
    tables = {
        "summary": by_kind(plain), "silenced-trials": with_silenced_trials(of_default),
        "variability": by_variability([effect for effect in effects if not effect.silenced_trials]),
        "intervals": table(["", "result"], [
            ["supported effects whose interval of sampling noise contains the truth",
             fraction(each.low <= each.true <= each.high for each in plain if each.verdict == "supported")],
            ["held-out score of the network less that of the PSTH, in points: median, and worst",
             f"{-shortfalls[len(shortfalls) // 2]:+.0f}, {-shortfalls[-1]:+.0f}".replace("-", "−")],
        ]),
    }
    text = page.read_text(encoding="utf-8")
    for name, rows in tables.items():
        text = re.sub(rf"(<!-- {name} -->\n)(\|.*\n)*", lambda match: match[1] + rows, text)
    page.write_text(text, encoding="utf-8")
    with Path(__file__).with_name("results.csv").open("w", newline="", encoding="utf-8") as file:
        writer = csv.DictWriter(file, [*asdict(effects[0]), "right"], lineterminator="\n")
        writer.writeheader()
        writer.writerows(asdict(each) | {"right": int(each.is_right())} for each in effects)
    draw(plain, page.parent.parent / "figures/validation.png")
    print(tables["summary"])
