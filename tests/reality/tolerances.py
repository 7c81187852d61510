"""Reads the accepted differences between recordings and the simulator, and compares them with those that occur.

The tolerances of NAME.yaml are in NAME.tolerances.toml beside it. scenarios/reality/recording.md describes that file.
"""
import decimal
import fnmatch
import json
import math
import pathlib
import textwrap
import tomllib
from typing import Any, NamedTuple

from pages import ROOT

SUFFIX = ".tolerances.toml"
EXPERIMENTS = pathlib.Path("scenarios/reality")
# One number bounds the stalls of all recordings in lessons.csv, so that tolerance is beside lessons.csv.
STALLS = pathlib.Path("tests/reality/lessons" + SUFFIX)
CEILINGS = {"": "max_count", "%": "max_percent", "s": "max_seconds"}  # the key for each unit
SEEDS = range(1, 21)  # compare.py checks the expectations with these seeds
# These checks name an experiment as recorded.csv does, without its folder and suffix. The others follow lessons.csv.
OF_EXPERIMENTS = ("older", "short", "expectations")
ROW_KEYS = {"metric", "rows", "reason", *CEILINGS.values()}
KEYS = {"older": ROW_KEYS, "short": ROW_KEYS, "stalls": ROW_KEYS, "expectations": {"seed", "expected", "got", "reason"},
        **dict.fromkeys(("quiet", "outcomes", "overlapping"), ROW_KEYS | {"variant"})}


class Tolerance(NamedTuple):
    check: str
    name: str  # "EXPERIMENT, METRIC", or a failure as compare.run() returns it
    reason: str
    rows: int = 1
    ceilings: tuple[tuple[str, float], ...] = ()  # the unit and the largest accepted distance


class Difference(NamedTuple):
    name: str
    distance: float
    unit: str        # "s" for a time, "%" for the frequency of an outcome, and "" for a count
    group: str = ""  # the pattern that a new tolerance gets instead of the name


def file_of(check: str, name: str) -> pathlib.Path:
    """The file for this tolerance, relative to the root."""
    if check == "stalls":
        return STALLS
    experiment = name.partition(", ")[0]
    if check in OF_EXPERIMENTS:
        return EXPERIMENTS / (experiment + SUFFIX)
    return pathlib.Path(experiment.partition(" ")[0]).with_suffix(SUFFIX)


def prefix_of(check: str, file: pathlib.Path, variant: str, root: pathlib.Path) -> str:
    """The start of the names of a file's tolerances."""
    if (check == "stalls") != (file == STALLS):
        raise ValueError(f"[[stalls]] belongs in {STALLS}, and no other table does")
    if check == "stalls":
        return ""
    stem = file.name.removesuffix(SUFFIX)
    candidates = (file.with_name(stem + suffix) for suffix in (".yaml", ".yml", ".md"))
    if (scenario := next((path for path in candidates if (root / path).is_file()), None)) is None:
        raise ValueError(f"the scenario {stem}.yaml does not exist")
    if check not in OF_EXPERIMENTS:
        return f"{scenario} {variant}".strip() + ", "
    if file.parent != EXPERIMENTS:
        raise ValueError(f"only the scenarios in {EXPERIMENTS} have [[{check}]]")
    return f"{stem}, "


def text_of(table: dict[str, Any], key: str) -> str:
    if not isinstance(value := table.get(key), str) or not value.strip():
        raise ValueError(f"each table needs a text for {key}")
    return value


def parse(check: str, table: dict[str, Any], file: pathlib.Path, root: pathlib.Path) -> Tolerance:
    if unknown := table.keys() - KEYS[check]:
        raise ValueError(f"unknown key {min(unknown)} in [[{check}]]")
    prefix = prefix_of(check, file, text_of(table, "variant") if "variant" in table else "", root)
    reason = text_of(table, "reason")
    if check == "expectations":
        if type(seed := table.get("seed")) is not int or seed not in SEEDS:
            raise ValueError(f"seed must be between {SEEDS[0]} and {SEEDS[-1]}")
        failure = f"seed {seed}: expected {text_of(table, 'expected')}, got {text_of(table, 'got')}"
        return Tolerance(check, prefix + failure, reason)
    ceilings = tuple((unit, table[key]) for unit, key in CEILINGS.items() if key in table)
    if not ceilings or not all(type(value) in (int, float) and 0 <= value < math.inf for _, value in ceilings):
        raise ValueError(f"[[{check}]] needs a finite number of at least 0 for {' or '.join(CEILINGS.values())}")
    if type(rows := table.get("rows", 1)) is not int or rows < 1:
        raise ValueError("rows must be a positive integer")
    return Tolerance(check, prefix + text_of(table, "metric"), reason, rows, ceilings)


def read(root: pathlib.Path = ROOT) -> list[Tolerance]:
    """Reads all files. Raises ValueError for a malformed or repeated tolerance."""
    found: dict[tuple[str, str], Tolerance] = {}
    folders = ("", "docs/**/", "scenarios/**/", "tests/**/")
    for path in sorted(path for folder in folders for path in root.glob(f"{folder}*{SUFFIX}")):
        file = path.relative_to(root)
        try:
            for check, tables in tomllib.loads(path.read_text()).items():
                if check not in KEYS or not isinstance(tables, list) or any(type(one) is not dict for one in tables):
                    raise ValueError(f"expected one of {', '.join(f'[[{name}]]' for name in KEYS)}, but found {check}")
                for table in tables:
                    tolerance = parse(check, table, file, root)
                    if (check, tolerance.name) in found:
                        raise ValueError(f"[[{check}]] has this tolerance twice: {tolerance.name}")
                    found[check, tolerance.name] = tolerance
        except ValueError as error:
            raise ValueError(f"{file}: {error}") from None
    return list(found.values())


def names(check: str) -> set[str]:
    return {tolerance.name for tolerance in read() if tolerance.check == check}


def toml(tolerance: Tolerance) -> str:
    """The table of a tolerance, as its file has it."""
    experiment, _, rest = ("", "", tolerance.name) if tolerance.check == "stalls" else tolerance.name.partition(", ")
    values: dict[str, str | float | None]
    if tolerance.check == "expectations":
        seed, _, failure = rest.removeprefix("seed ").partition(": expected ")
        expected, _, got = failure.rpartition(", got ")
        values = {"seed": int(seed), "expected": expected, "got": got}
    else:
        values = {"variant": experiment.partition(" ")[2] or None, "metric": rest,
                  "rows": tolerance.rows if tolerance.rows > 1 else None,
                  **{CEILINGS[unit]: int(value) if value.is_integer() else value for unit, value in tolerance.ceilings}}
    lines = [f"{key} = {json.dumps(value, ensure_ascii=False)}" for key, value in values.items() if value is not None]
    reason = json.dumps(tolerance.reason, ensure_ascii=False)
    if len(f"reason = {reason}") > 120:
        parts = textwrap.wrap(reason[1:-1], 115, break_long_words=False, break_on_hyphens=False)
        reason = '"""\\\n  ' + " \\\n  ".join(parts) + '"""'
    return "\n".join([f"[[{tolerance.check}]]", *lines, f"reason = {reason}", ""])


def missing(tolerance: Tolerance) -> str:
    return f"not in {file_of(tolerance.check, tolerance.name)}:\n{toml(tolerance)}"


def unused(check: str, name: str) -> str:
    return f"in {file_of(check, name)}, but did not occur: [[{check}]] {name}"


def largest(rows: list[Difference]) -> dict[str, float]:
    return {unit: round(max(row.distance for row in rows if row.unit == unit), 6)
            for unit in sorted({row.unit for row in rows})}


def covering(check: str, name: str, rows: list[Difference], reason: str) -> Tolerance:
    """The tolerance for these rows. Its ceilings are rounded up to two significant digits."""
    rounding = decimal.Context(prec=2, rounding=decimal.ROUND_CEILING)
    ceilings = tuple((unit, float(rounding.create_decimal(str(distance)))) for unit, distance in largest(rows).items())
    return Tolerance(check, name, reason, len(rows), ceilings)


def problems(check: str, differences: list[Difference], tolerances: list[Tolerance]) -> list[str]:
    """A row belongs to the tolerance with its name, or else to the first one whose pattern matches."""
    listed = {tolerance.name: tolerance for tolerance in tolerances if tolerance.check == check}
    covered: dict[str, list[Difference]] = {name: [] for name in listed}
    for row in differences:
        matches = [row.name] if row.name in listed else [name for name in listed if fnmatch.fnmatchcase(row.name, name)]
        covered.setdefault(matches[0] if matches else row.group or row.name, []).append(row)
    wrong = []
    for name, rows in covered.items():
        if (tolerance := listed.get(name)) is None:
            wrong.append(missing(covering(check, name, rows, "Cause unknown.")))
            continue
        file, needed = file_of(check, name), toml(covering(check, name, rows, tolerance.reason))
        if not rows:
            wrong.append(unused(check, name))
        elif any(distance > dict(tolerance.ceilings).get(unit, -1) for unit, distance in largest(rows).items()):
            was = ", ".join(f"{CEILINGS[unit]} = {ceiling:g}" for unit, ceiling in tolerance.ceilings)
            wrong.append(f"above its ceiling ({was}) in {file}:\n{needed}")
        elif len(rows) != tolerance.rows:
            wrong.append(f"listed with rows = {tolerance.rows} in {file}:\n{needed}")
    return wrong
