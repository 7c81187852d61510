"""Says in the README and in docs/accuracy.md how often the two tables of recordings agree with the simulator."""
import dataclasses
import pathlib
import re
import sys
import textwrap

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from long import known  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
OLDER, QUIET = (ROOT / "scenarios" / "reality" / name for name in ("README.md", "lessons.md"))
# The brokers' logs show this time on the recording machine, where all processes are new and share two cores.
HOST = "cluster.host.replica.first=5ms..15ms"
WARM = "tests/reality/warm/"  # these scenarios are recorded on warm JVMs, and simulated with the defaults
PARAGRAPH = re.compile(r"(?<=<!-- tests/reality/agreement.py -->\n).*?(?=<!-- end -->\n)", re.DOTALL)


@dataclasses.dataclass
class Row:
    experiment: str
    metric: str
    real: str
    simulated: str
    median: str
    differs: bool

    @property
    def name(self) -> str:
        return f"{self.experiment}, {self.metric}"

    def compares_zeros(self) -> bool:
        """Such a row says little, because most harms do not occur in most scenarios."""
        return not re.search("[1-9a-z]", (self.real.split(" (")[0] + self.simulated).replace(" to ", ""))

    def is_outcome(self):
        return self.metric.startswith(("lost(", "duplicated(", "reordered(", "generation("))

    def is_too_rare(self) -> bool:
        """Every real run on warm JVMs had this harm, and most seeds do not."""
        return self.experiment.startswith(WARM) and float(self.real.split()[0]) > 0 and float(self.median) < 1

    def has_other_outcome(self):
        """No seed has the number of rebalances of a real run, or agrees with it on whether any record was affected."""
        real, simulated = ([float(end) for end in cell.split(" (")[0].split(" to ")]
                           for cell in (self.real, self.simulated))
        if not self.metric.startswith("generation("):
            real, simulated = ([min(value, 1) for value in ends] for ends in (real, simulated))
        return real[0] < simulated[0] or real[-1] > simulated[-1]


def rows_of(page):
    cells = [[cell.strip() for cell in line.split("|")[1:-1]] for line in page.read_text().splitlines()]
    return [Row(*row[:5], row[5] == "differs") for row in cells if len(row) == 6 and row[2].endswith(")")][1:]


def problems(rewrite):
    """Compares the rows that differ with the known failures, and with the sentences of the pages."""
    older, quiet = ([row for row in rows_of(page) if not row.compares_zeros()] for page in (OLDER, QUIET))
    outcomes = [row for row in quiet if row.is_outcome()]
    missed = [row.name for row in outcomes if row.has_other_outcome()]
    wrong = [*known.compare("recordings/older", (row.name for row in older if row.differs)),
             *known.compare("recordings/quiet", (row.name for row in quiet if row.differs)),
             *known.compare("recordings/outcomes", missed),
             *known.compare("recordings/rare", (row.name for row in outcomes if row.is_too_rare()))]
    text = (f"In recordings of {len({row.experiment for row in quiet})} scenarios and variants, most of them on a "
            f"quiet machine, {len(outcomes) - len(missed)} of {len(outcomes)} outcomes (whether "
            f"records were lost, duplicated or reordered, and the number of rebalances) occur with at least one of 20 "
            f"seeds, and {sum(not row.differs for row in quiet)} of {len(quiet)} times and counts agree. "
            f"The {len({row.experiment for row in quiet if row.experiment.startswith(WARM)})} on warm JVMs are "
            f"compared with the defaults, and the others with the speed of new JVMs, `{HOST}`. "
            f"In older recordings of {len({row.experiment for row in older})} experiments on a busy machine, "
            f"{sum(not row.differs for row in older)} of {len(older)} times and counts agree. Rows that compare 0 with "
            f"0 do not count. Some times of the model were fitted to these recordings, so new ones can agree less.")
    rows = older + quiet
    headline = (f"We ran the same faults on real Kafka clusters: in {len(outcomes) - len(missed)} of {len(outcomes)} "
                f"comparisons, kafkasim shows the real outcome (such as lost records, or none) with at least one of 20 "
                f"random seeds. Times and counts match less often, in {sum(not row.differs for row in rows)} of "
                f"{len(rows)} comparisons, so treat them as [estimates](docs/accuracy.md).")
    for page, sentences in ((ROOT / "README.md", headline), (ROOT / "docs" / "accuracy.md", text)):
        text = textwrap.fill(sentences, 120) + "\n"
        if rewrite:
            page.write_text(PARAGRAPH.sub(text, page.read_text()))
        if PARAGRAPH.findall(page.read_text()) != [text]:
            wrong.append(f"{page.name} must say once: {text}")
    return wrong
