#!/usr/bin/env python3
"""Compares the tables of recordings with their tolerances, and writes their scores into the docs."""
import csv
import pathlib
import sys
import textwrap

import outcomes
import overlap
import pages
import tolerances
from pages import Row, ends
from tolerances import Difference

# The brokers' logs show this time on the recording machine, where all processes are new and share two cores.
HOST = "cluster.host.replica.first=5ms..15ms"
WARM = "tests/reality/warm/"  # these scenarios are recorded on warm JVMs, and simulated with the defaults
MORE_SEEDS = pathlib.Path(__file__).with_name("more-seeds.txt").read_text().splitlines()


def seeds_of(experiment: str) -> str:
    """The seeds of an experiment's rows in the tables."""
    return "1..200" if experiment in MORE_SEEDS else "1..20"


def is_stall(row: Row) -> bool:
    """A producer on new JVMs waited for an acknowledgement, and the median seed has no write outage."""
    return row.metric.startswith("gap(") and not row.experiment.startswith(WARM) and ends(row.median)[0] < 0.1


def differences(older: list[Row], quiet: list[Row], generated: list[Row]) -> dict[str, list[Difference]]:
    """The rows that need a tolerance, for each check."""
    lines = csv.DictReader(pathlib.Path(__file__).with_name("recorded.csv").read_text().splitlines(), delimiter=";")
    measures = {f"{line['experiment']}, {line['figure']}": line["measure"] for line in lines}

    def of_value(row: Row) -> Difference:
        return Difference(row.name, row.distance, "s" if pages.TIME.search(measures.get(row.name, row.metric)) else "")

    def of_outcome(row: Row) -> Difference:
        return Difference(row.name, float(100 * outcomes.distance(row)), "%")

    named = tolerances.names("quiet")
    stalls = [row for row in quiet if row.differs and is_stall(row) and row.name not in named]
    kinds = {"outcome": of_outcome, "range": of_value}
    return {
        "older": [of_value(row) for row in older if row.differs],
        "short": [Difference(row.name, ends(row.real)[0] - float(row.median), "s") for row in older
                  if of_value(row).unit == "s" and row.median != "never"
                  and float(row.median) + pages.PRECISION_S < ends(row.real)[0] / 2],
        "quiet": [of_value(row) for row in quiet if row.differs and row not in stalls],
        "stalls": [of_value(row)._replace(group="*") for row in stalls],
        "outcomes": [of_outcome(row) for row in quiet if outcomes.is_outcome(row.metric) and not outcomes.agrees(row)],
        "overlapping": [kinds[kind](row)._replace(group=f"{row.experiment}, *") for row in generated
                        if (kind := overlap.difference(row)) in kinds]}


def problems(rewrite: bool) -> list[str]:
    """Compares the rows that differ with their tolerances, and with the sentences of the pages."""
    older, quiet, generated = ([row for row in pages.rows_of(page) if not row.compares_zeros()]
                               for page in (pages.OLDER, pages.QUIET, overlap.VALUES))
    found = differences(older, quiet, generated)
    listed = tolerances.read()
    wrong = [problem for check, rows in found.items() for problem in tolerances.problems(check, rows, listed)]
    judged = [outcomes.agrees(row) for row in quiet if outcomes.is_outcome(row.metric)]
    text = (f"In recordings of {len({row.experiment for row in quiet})} scenarios and variants, most of them on a "
            f"quiet machine, {sum(judged)} of {len(judged)} outcomes and {sum(not row.differs for row in quiet)} of "
            f"{len(quiet)} times and counts agree. Stalls of the recording machine cause {len(found['stalls'])} of the "
            f"differences. The {len({row.experiment for row in quiet if row.experiment.startswith(WARM)})} recordings "
            f"on warm JVMs are compared with the defaults, and the others with the speed of new JVMs, `{HOST}`. "
            f"In older recordings of {len({row.experiment for row in older})} experiments on a busy machine, "
            f"{sum(not row.differs for row in older)} of {len(older)} times and counts agree. Rows that compare 0 with "
            f"0 do not count. Some times of the model were fitted to these recordings, so new ones can agree less.")
    rows = older + quiet
    headline = (f"- Under the same faults as real clusters, kafkasim has the real outcome (such as a loss, or none) in "
                f"{sum(judged)} of {len(judged)} comparisons, and [comes close](docs/accuracy.md) to the real times "
                f"and counts in {sum(not row.differs for row in rows)} of {len(rows)}.")
    for page, sentences, indent in ((pages.ROOT / "README.md", headline, "  "), (pages.ACCURACY, text, "")):
        lines = textwrap.fill(sentences, 120, subsequent_indent=indent)
        wrong += pages.fill(page, "agreement.py", lines + "\n", rewrite)
    return wrong + overlap.fill_pages(generated, rewrite)


if __name__ == "__main__":
    sys.exit("\n".join(problems(rewrite=True)) or 0)
