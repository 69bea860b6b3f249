"""Scores predicted effects against true ones, and writes the tables of the page."""

import re
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Iterable, Sequence

MAX_FACTOR = 2
NEGLIGIBLE = 0.03
# Trials with and without a perturbation have the same noise, so an area that it cannot reach does not change at all.
UNREACHED_HZ = 1e-4
# The groups by which each perturbation is scored.
SCORED = {"silence-A": ("B",), "silence-B": ("A",), "drive": ("driven", "A")}


@dataclass(frozen=True)
class Effect:
    """The rate of a group of neurons in the teacher, its true change, and the predictions, Hz."""

    rate: float
    true: float
    glm: float
    predicted: float
    low: float
    high: float
    verdict: str
    reason: str

    def is_right(self, prediction: float, sign_only: bool) -> bool:
        if sign_only:
            return prediction * self.true > 0
        low, high = sorted((self.true / MAX_FACTOR, self.true * MAX_FACTOR))
        return low <= prediction <= high or abs(prediction - self.true) <= NEGLIGIBLE * self.rate


@dataclass(frozen=True)
class Result:
    """explained and psth: held-out scores; effects: by perturbation and group."""

    teacher: str
    seed: int
    silenced_trials: int
    explained: float
    psth: float
    effects: dict[str, dict[str, Effect]]

    @staticmethod
    def of(fields: dict[str, Any]) -> "Result":
        effects = {name: {group: Effect(**each) for group, each in groups.items()} for name, groups in fields["effects"].items()}
        return replace(Result(**fields), effects=effects)

    def scored(self, perturbation: str) -> list[Effect]:
        return [self.effects[perturbation][group] for group in SCORED[perturbation]]

    def is_right(self, perturbation: str, of_glm: bool = False) -> bool:
        return all(each.is_right(each.glm if of_glm else each.predicted, perturbation == "drive") for each in self.scored(perturbation))

    def is_doubted(self, perturbation: str) -> bool:
        return any(each.verdict == "doubted" for each in self.scored(perturbation))

    def cells(self, perturbation: str) -> list[str]:
        """True change, those of Entrain and of the GLM, and the verdict. Wrong predictions are bold."""
        effects = self.scored(perturbation)
        true, predicted, glm = (", ".join(hz(getattr(each, name)) for each in effects) for name in ("true", "predicted", "glm"))
        right = self.is_right(perturbation)
        reason = next((each.reason for each in effects if each.verdict == "doubted"), "").replace("_", " ")
        verdict = f"doubted: {reason}" if reason else bold("supported", not right)
        return [true, bold(predicted, not right), bold(glm, not self.is_right(perturbation, True)), verdict]


def hz(value: float) -> str:
    return "0" if abs(value) < UNREACHED_HZ else f"{value:+.2f}".replace("-", "−")


def bold(text: str, wanted: bool) -> str:
    return f"**{text}**" if wanted else text


def table(header: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    return "".join(f"| {' | '.join(map(str, row))} |\n" for row in [header, ["---"] * len(header), *rows])


def fraction(values: Iterable[bool]) -> str:
    outcomes = list(values)
    return f"{sum(outcomes)} of {len(outcomes)}"


def summary(results: list[Result]) -> str:
    answers = [(result, name) for result in results for name in SCORED]
    supported = [result.scored(name)[0] for result, name in answers if name != "drive" and not result.is_doubted(name)]
    unreached = [each for result, name in answers for each in result.effects[name].values() if abs(each.true) < UNREACHED_HZ]
    return table(["", "effects"], [
        ["wrong predictions of Entrain", fraction(not result.is_right(name) for result, name in answers)],
        ["wrong predictions of the GLM", fraction(not result.is_right(name, True) for result, name in answers)],
        ["wrong predictions that Entrain doubts",
         fraction(result.is_doubted(name) for result, name in answers if not result.is_right(name))],
        ["right predictions that it doubts", fraction(result.is_doubted(name) for result, name in answers if result.is_right(name))],
        ["supported influences on an area that cannot be reached",
         fraction(each.verdict == "supported" and each.reason != "no_influence" for each in unreached)],
        ["supported effects of silencing whose interval contains the truth",
         fraction(each.low <= each.true <= each.high for each in supported)],
    ])


def write_tables(results: list[Result], page: Path) -> None:
    """Replaces the table that follows each line such as <!-- summary -->."""
    plain = [result for result in results if not result.silenced_trials]
    columns = ["teacher, seed", "true", "Entrain", "GLM", "verdict"]
    tables = {name: table(columns, ([f"{result.teacher} {result.seed}", *result.cells(name)] for result in plain)) for name in SCORED}
    tables["summary"] = summary(plain)
    teachers = {result.teacher: [each for each in plain if each.teacher == result.teacher] for result in plain}
    tables["responses"] = table(
        ["teacher", "network / PSTH for each seed, %"],
        ([name, ", ".join(f"{100 * each.explained:.0f} / {100 * each.psth:.0f}" for each in own)] for name, own in teachers.items()))
    without = {(result.teacher, result.seed): result.cells("silence-A") for result in plain}
    tables["silenced-trials"] = table(
        ["teacher, seed", "true", "without these trials", "with them", "verdict"],
        ([f"{result.teacher} {result.seed}", *without[result.teacher, result.seed][:2], *result.cells("silence-A")[1::2]]
         for result in results if result.silenced_trials))
    text = page.read_text(encoding="utf-8")
    for name, rows in tables.items():
        text = re.sub(rf"(<!-- {name} -->\n)(\|.*\n)*", lambda match: match[1] + rows, text)
    page.write_text(text, encoding="utf-8")
    print(tables["summary"])
