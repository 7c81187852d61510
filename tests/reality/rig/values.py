"""Parses the value formats of a scenario. `kafkasim check` has accepted the file, so only the form can be unknown."""
import math
import random
import re
import statistics

SECONDS = {"": 1, "ns": 1e-9, "us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600, "d": 86400}
BYTES = {"": 1, "B": 1, "KB": 10**3, "MB": 10**6, "KiB": 2**10, "MiB": 2**20}
ASSIGNORS = {"range": "RangeAssignor", "roundrobin": "RoundRobinAssignor", "sticky": "StickyAssignor",
             "cooperative-sticky": "CooperativeStickyAssignor"}
QUANTILES = [(step + 0.5) / 1000 for step in range(1000)]


class Unsupported(Exception):
    """The value has a form that the recorder cannot run."""


def quantity(text: object, units: dict) -> float:
    found = re.fullmatch(r"\+?([\d._]+) ?(\w*)", str(text).strip())
    if not found or found[2] not in units:
        raise Unsupported
    return float(found[1]) * units[found[2]]


def seconds(text: object) -> float:
    return quantity(text, SECONDS)


def moment(text: object) -> float:
    """A duration, or a random one from a range."""
    low, _, high = str(text).partition("..")
    return random.uniform(seconds(low), seconds(high or low))


def share(text: object) -> float:
    part, _, whole = str(text).partition("/")
    return quantity(part.replace("%", "percent"), {"": 1, "percent": 0.01}) / float(whole or 1)


def call(text: object) -> tuple[str, list[str]]:
    """Splits `name(a, b)`. A plain value has no name."""
    found = re.fullmatch(r"(\w+)\((.*)\)", str(text))
    return (found[1], [part.strip() for part in found[2].split(",")]) if found else ("", [str(text)])


def samples(text: object, units: dict = SECONDS) -> list[float]:
    """A distribution as equally likely values."""
    match call(text):
        case "", [value]:
            return [quantity(value, units)]
        case "uniform", [low, high]:
            return [(1 - at) * quantity(low, units) + at * quantity(high, units) for at in QUANTILES]
        case "exp", [mean]:
            return [-quantity(mean, units) * math.log(1 - at) for at in QUANTILES]
        case "lognormal", [median, tail]:
            percentile, value = tail.split(maxsplit=1)
            middle, normal = quantity(median, units), statistics.NormalDist()
            level = 0.999 if percentile == "p999" else float(percentile[1:]) / 100
            sigma = math.log(quantity(value, units) / middle) / normal.inv_cdf(level)
            return [middle * math.exp(sigma * normal.inv_cdf(at)) for at in QUANTILES]
    raise Unsupported


def rate(text: object) -> dict:
    form, (value, *_) = call(text)
    count, slash, unit = value.partition("/")
    if form not in ("", "poisson") or not slash or unit not in SECONDS:
        raise Unsupported
    return {"interval": SECONDS[unit] / quantity(count, {"": 1}), "poisson": form == "poisson"}


def keys(text: object) -> dict:
    """The names of the keys, and their weights unless they are used in turn."""
    weights: list[float]
    match call(text):
        case "", ["none"]:
            return {"names": []}
        case "constant", [name]:
            return {"names": [name]}
        case "sequence", [count]:
            return {"names": [f"k{index}" for index in range(int(count))]}
        case "uniform", [count]:
            weights = [1] * int(count)
        case "zipf", [count, exponent]:
            weights = [(index + 1) ** -float(exponent) for index in range(int(count))]
        case "hot", [part, count]:
            weights = [share(part)] + [(1 - share(part)) / (int(count) - 1) for _ in range(int(count) - 1)]
        case _:
            raise Unsupported
    return {"names": [f"k{index}" for index in range(len(weights))], "weights": weights}


def names(value: object) -> list[str]:
    return [str(item) for item in value] if isinstance(value, list) else [str(value)]


def settings(config: object) -> dict[str, str]:
    """Kafka settings as Kafka reads them."""
    if not isinstance(config, dict):
        raise Unsupported
    plain = {}
    for name, value in config.items():
        items = [item.strip() for item in ",".join(names(value)).split(",")]
        if items == ["null"]:
            continue
        if (unit := {"ms": 0.001, "seconds": 1}.get(name.rpartition(".")[2])) and items[0][-1:].isalpha():
            items = [str(round(seconds(value) / unit))]
        if name == "partition.assignment.strategy":
            classes = [ASSIGNORS.get(item, item) for item in items]
            items = [item if "." in item else f"org.apache.kafka.clients.consumer.{item}" for item in classes]
        plain[name] = ",".join(item.lower() if item.lower() in ("true", "false") else item for item in items)
    return plain
