"""Reads the printed tables of a summary, or of a run with --seeds."""
import re


def measurements(text: str) -> dict[tuple[str, str], str]:
    """{(column, label): value}. A table with a single column has the name of its client as that column."""
    cells: dict[tuple[str, str], str] = {}
    columns: list[str] = []
    for line in text.split("\nMeasurements\n")[-1].split("\nResult\n")[0].splitlines():
        first, *values = re.split(r"  +", line.strip())
        if re.match(r"  \S", line):
            columns = values or [first.split()[-1]]
        elif re.match(r"    \S", line):
            labels = first.split(" / ")
            if labels[0].endswith("p50"):
                labels[1:] = [labels[0].removesuffix("p50") + statistic for statistic in labels[1:]]
            for column, value in zip(columns, values, strict=False):
                cells |= {(column, label): part for label, part in zip(labels, value.split(" / "), strict=False)}
    return cells
