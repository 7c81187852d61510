"""Says in the README and in docs/accuracy.md how often the two tables of recordings agree with the simulator."""
import dataclasses
import pathlib
import re
import textwrap

ROOT = pathlib.Path(__file__).resolve().parents[2]
OLDER, QUIET = (ROOT / "scenarios" / "reality" / name for name in ("README.md", "lessons.md"))
PAGES = (ROOT / "README.md", ROOT / "docs" / "accuracy.md")
PARAGRAPH = re.compile(r"(?<=<!-- tests/reality/agreement.py -->\n).*?(?=<!-- end -->\n)", re.DOTALL)
MOST_OLDER_DEVIATING = 88  # lower it when the model improves, and never raise it
MOST_OTHER_OUTCOMES = 2  # likewise, except for a new recording; scenarios/reality/lessons.md names them
MOST_QUIET_PERCENT = 10


@dataclasses.dataclass
class Row:
    experiment: str
    metric: str
    real: str
    simulated: str
    differs: bool

    def is_outcome(self):
        return self.metric.startswith(("lost(", "duplicated(", "reordered(", "generation("))

    def has_other_outcome(self):
        """No seed has the number of rebalances of a real run, or agrees with it on whether any record was affected."""
        real, simulated = ([float(end) for end in cell.split(" (")[0].split(" to ")]
                           for cell in (self.real, self.simulated))
        if not self.metric.startswith("generation("):
            real, simulated = ([min(value, 1) for value in ends] for ends in (real, simulated))
        return real[0] < simulated[0] or real[-1] > simulated[-1]


def rows_of(page):
    cells = [[cell.strip() for cell in line.split("|")[1:-1]] for line in page.read_text().splitlines()]
    return [Row(*row[:4], row[5] == "differs") for row in cells if len(row) == 6 and row[2].endswith(")")][1:]


def problems(rewrite):
    """Compares the rows that differ with their limits, and with the sentences of the pages."""
    older, quiet = rows_of(OLDER), rows_of(QUIET)
    outcomes = [row for row in quiet if row.is_outcome()]
    missed = [f"{row.experiment}, {row.metric}: another outcome" for row in outcomes if row.has_other_outcome()]
    wrong = missed.copy() if len(missed) > MOST_OTHER_OUTCOMES else []
    text = (f"In recordings of {len({row.experiment for row in quiet})} scenarios and variants on a quiet machine, "
            f"simulated at that machine's speed, {len(outcomes) - len(missed)} of {len(outcomes)} outcomes (whether "
            f"records were lost, duplicated or reordered, and the number of rebalances) occur with at least one of 20 "
            f"seeds, and {sum(not row.differs for row in quiet)} of {len(quiet)} times and counts agree. "
            f"In older recordings of {len({row.experiment for row in older})} experiments on a busy machine, "
            f"{sum(not row.differs for row in older)} of {len(older)} times and counts agree.")
    text = textwrap.fill(text, 120) + "\n"
    if (count := sum(row.differs for row in older)) > MOST_OLDER_DEVIATING:
        wrong.append(f"{count} metrics of the older recordings differ, but at most {MOST_OLDER_DEVIATING} may")
    if 100 * (count := sum(row.differs for row in quiet)) > MOST_QUIET_PERCENT * len(quiet):
        wrong.append(f"{count} of {len(quiet)} metrics of the quiet recordings differ: over {MOST_QUIET_PERCENT} %")
    for page in PAGES:
        if rewrite:
            page.write_text(PARAGRAPH.sub(text, page.read_text()))
        if PARAGRAPH.findall(page.read_text()) != [text]:
            wrong.append(f"{page.name} must say once: {text}")
    return wrong
