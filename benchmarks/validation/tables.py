"""Scores predicted effects against true ones, and writes the tables, the figure and the CSV file of the page."""

import csv
import math
import re
from dataclasses import asdict, dataclass, field, replace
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
    light: str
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
    inputs: str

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
    return table(["question", "wrong among supported", "among doubted", "among unchecked", "among all", "GLM"], (
        [
            kind,
            *(fraction(not each.is_right() for each in own if each.verdict == name) for name in ("supported", "doubted", "unchecked")),
            fraction(not each.is_right() for each in own),
            "" if any(math.isnan(each.glm) for each in own) else fraction(not each.is_right(of_glm=True) for each in own),
        ] for kind, own in kinds.items()))


def with_silenced_trials(effects: list[Effect]) -> str:
    of_a = [each for each in effects if each.question == "silence area == 'A'"]
    without = {(each.teacher, each.seed, each.inputs): each.predicted for each in of_a if each.light == "none"}
    return table(["teacher", "seed", "inputs", "true", "without these trials", "with them", "verdict"], (
        [
            each.teacher, str(each.seed), each.inputs,
            *(f"{hz:+.2f}" for hz in (each.true, without[each.teacher, each.seed, each.inputs], each.predicted)), each.verdict,
        ] for each in of_a if each.light != "none"))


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
    plain = [each for each in effects if (each.light, each.inputs) == ("none", "tiled")]
    kinds = {effect.kind: [each for each in plain if each.kind == effect.kind] for effect in plain} | {
        "all of these": plain,
        "all, with pulses (`attractor`)": [each for each in effects if (each.light, each.inputs) == ("none", "pulses")],
        "all, after learning a silencing of A": [each for each in effects if each.light != "none"]}
    covered = [each.low <= each.true <= each.high for each in plain if each.verdict == "supported"]
    tables = {
        "summary": by_kind(kinds), "silenced-trials": with_silenced_trials(effects),
        "together": table(["teacher", "inputs", "network", "common factor"], (each.together for each in results if each.together)),
        "memory": table(
            ["seed", "silencing learned", "A silenced: teacher", "network", "B silenced: teacher", "network"],
            (each.memory for each in results if each.memory)),
        "intervals": table(["supported effects", "those whose interval contains the truth"], [[str(len(covered)), str(sum(covered))]]),
    }
    text = page.read_text(encoding="utf-8")
    for name, rows in tables.items():
        text = re.sub(rf"(<!-- {name} -->\n)(\|.*\n)*", lambda match: match[1] + re.sub(r"-(?=\d)", "−", rows), text)
    page.write_text(text, encoding="utf-8")
    with Path(__file__).with_name("results.csv").open("w", newline="", encoding="utf-8") as file:
        writer = csv.DictWriter(file, [*asdict(effects[0]), "right"], lineterminator="\n")
        writer.writeheader()
        writer.writerows(asdict(each) | {"right": int(each.is_right())} for each in effects)
    draw(plain, page.parent.parent / "figures/validation.png")
    print(tables["summary"])
