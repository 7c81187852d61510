"""Turns the program's tables (the output of kafkasim_tables) into the generated blocks of the manual."""

import collections
import itertools
import re
import textwrap
from collections.abc import Iterable
from typing import Any

WIDTH = 120
BLOCK = re.compile(r"^<!-- generated: ([\w-]+) ?([^\n]*?) -->\n.*?^<!-- end generated -->$", re.MULTILINE | re.DOTALL)
NO_LIMIT = 2**63 - 1
ENTRY = "timeline/*/"
# The name of any other type says how to write a value, so its example would add nothing.
TYPES_WITH_EXAMPLE = {"condition or list", "key model", "map by name"}
REQUIRED = re.compile(r"(?:^| )(?:It|This key) is required\.")
OVERRIDE = re.compile(r"Overrides the group's `\S+` (for [\w ]+)\.")
USUAL_STATUSES = re.compile(r"0( if [^,]*| if all expectations hold( in all runs)?, 1 if one fails)?\.")

# The program prints each description on request. The manual has those of the common keys, verbs and metrics, without
# the parts that the tables below select. `References.problems` reports an entry that no longer selects anything.

# The keys that begin like this have only their name, their choices and their default. `kafkasim explain` does not
# describe the keys of a list's items, such as `ask[].until`, so these cannot be here.
SPECIAL_KEYS = """
    cluster.disk. cluster.features. cluster.first.broker cluster.host. topics.NAME.preload.

    producers.NAME.burst producers.NAME.headers producers.NAME.key.size producers.NAME.on.queue.full
    producers.NAME.on.refused producers.NAME.queue producers.NAME.resend.after producers.NAME.schema
    producers.NAME.timestamps producers.NAME.transaction.

    consumers.NAME.acknowledge consumers.NAME.claim consumers.NAME.confirm consumers.NAME.consume consumers.NAME.from
    consumers.NAME.heartbeats consumers.NAME.prefetch consumers.NAME.queue consumers.NAME.schema
    consumers.NAME.slow.records. consumers.NAME.on.commit.error.restart consumers.NAME.on.failure.backoff
    consumers.NAME.on.failure.dead_letter consumers.NAME.on.failure.fail. consumers.NAME.on.failure.keep.polling
    consumers.NAME.on.failure.restart

    pipelines.NAME.consumer.config pipelines.NAME.headers pipelines.NAME.producer.config pipelines.NAME.slow.records.
    pipelines.NAME.state.store.

    challenge. direct. exercise. mirror. monitoring. outside. queues. registry. step. sweep.

    abort_transaction. acknowledge. acl.allow add_broker. add_partitions. clock. commit. damage. lose_data. poll. quota.
    reject. resend. reset_offsets. seek. send. send_offsets. slow.per slow_disk. start.schema start.version
""".split()  # noqa: SIM905

# These metrics of simulated Kafka clients have their definition. They measure durability, order, pauses and lag.
MAIN_METRICS = """
    sent acked failed lost duplicated reordered delivered processed redelivered skipped never_processed processed_again
    out_of_key_order latency end_to_end time_to_processed rebalances rebalance_pause unread lag committed_lag
""".split()  # noqa: SIM905
SUBJECTS_OF_OTHER_CLIENTS = {"Share groups", "Queues", "Real applications"}
# These figures have their definition, because the list of metrics does not have them.
MAIN_FIGURES = {"at_risk", "outage", "pause", "pause_sum", "peak_lag", "peak_committed_lag"}

# The first sentence of these keys only repeats their name.
OBVIOUS = """
    ask[].question cluster cluster.disk cluster.host cluster.network consumers consumers.NAME.config
    consumers.NAME.workers.threads monitoring pipelines.NAME.process producers producers.NAME.bootstrap
    producers.NAME.config producers.NAME.topic producers.NAME.value.size seed timeline topics.NAME.config
    topics.NAME.partitions topics.NAME.replication.factor

    join.members pause.partitions rate.to resume.partitions slow.process subscribe.to
""".split()  # noqa: SIM905

# Text that the manual has in the place that the comment names.
STATED_ELSEWHERE = [
    # faults-and-actions.md, "How a timeline works"
    r"^(Resumes|Restores|Releases|Stops|Corrects|Deletes) [\w ]+ after this time\.( Without .* until a `\w+`\.)?$",
    r"(A timestamp|TIME) with a sign is relative to now\. \1 without a sign is counted from the start of the run\.",
    # faults-and-actions.md, the introduction of each section
    r"The default is all partitions that are assigned to the member\.",
    r"The value is a partition, a topic, or a list of them\.",
    r"The broker must be down, or the run fails\.",
    # faults-and-actions.md, `start`
    r"A broker or the controller then needs the time `cluster.host.start` to come up\.",
    # operations.md, "Differences from Kafka"
    r"It only decides what `finalize` and a start with `version` may do\. The behaviour is always that of `kafka`\.",
    # scenario-reference.md, "The settle phase"
    r", so that the cluster can recover and consumers can catch up",
    # scenario-reference.md, "How a run starts"
    r", and a group needs some seconds to form",
    # measurements.md, "Recovery"
    r" until the timeline has been over for 10 s and each client has been below its limit for 30 s, but(?= at most)",
    # scenario-reference.md, "Variants, expectations and questions"
    r"(It does|They do) not change the run\.",
    # scenario-reference.md, "Value formats"
    r"A plain duration means a uniform distribution from 0 to that duration\.",
    r": a constant rate, `poisson.* or a list of steps",
    # kafka-settings.md, "Group settings"
    r"Write the group settings \(`share\.\*`\) in its `config`\.",
    # results.md, "Parts of a produce latency"
    r": client_queue, retries, [\w, ]+\. The last two parts are `none` if the producer never had them",
]

# These keys mean the same as those of the same name in the place before them.
SAME_AS = {
    "`producers.NAME`": """
        consumers.NAME.principal consumers.NAME.bootstrap pipelines.NAME.client pipelines.NAME.payload
        pipelines.NAME.principal pipelines.NAME.rack pipelines.NAME.transaction.every""",
    "`consumers.NAME`": "pipelines.NAME.start",
    "a [declared topic](scenario-reference.md#topics)": """
        create_topic.partitions create_topic.replication.factor create_topic.assignment create_topic.config""",
    "[one member](scenario-reference.md#consumers)": "join.topics join.pattern join.config",
}
ORIGINALS = {name: origin for origin, names in SAME_AS.items() for name in names.split()}

# The example of these verbs shows nothing beyond their description and their keys.
PLAIN_VERBS = """
    abort abort_transaction acknowledge add_broker add_partitions commit create_topic delete_group delete_records
    delete_topic expire fail_disk fence flush leave note pause release remove_broker remove_members resend resume
    send_offsets sleep start subscribe terminate_worker thaw undo unsubscribe
""".split()  # noqa: SIM905
# A whole scenario in the manual, or a section of "Value formats", has an example of these keys.
KEYS_WITH_OTHER_EXAMPLE = ["consumers.NAME.members.N.pattern", "expect", "producers.NAME.key"]
# With this many ignored settings and no modelled one, a prefix stands for its settings.
SETTINGS_OF_A_PREFIX = 5

Row = dict[str, Any]


def wrap(text, first="", rest=""):
    """Markdown lines of at most WIDTH characters. A code span is split only if it is too long for a line."""
    glued = re.sub(r"`[^`]{1,100}`", lambda span: span[0].replace(" ", "\0"), text)
    glued = re.sub(r" (?=[-+*>#=]+ |\d+\. )", "\0", glued)  # at the start of a line these would be markup
    lines = textwrap.wrap(
        glued, WIDTH, initial_indent=first, subsequent_indent=rest, break_long_words=False, break_on_hyphens=False
    )
    return "".join(line.replace("\0", " ") + "\n" for line in lines)


def item(head, *sentences):
    text = " ".join(filter(None, sentences))
    return wrap(head + ("\\" if text else ""), "- ", "  ") + wrap(text, "  ", "  ")


def value_or_prose(text):
    return text if re.search(r"[a-z]{2,},? [a-z]{1,}\b", text) and text[0] not in "[{" else f"`{text}`"


def codes(names: Iterable[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)


def bold(names: Iterable[str]) -> str:
    return ", ".join(f"**`{name}`**" for name in names)


def series(words: list[str], conjunction: str) -> str:
    return f" {conjunction} ".join(filter(None, [", ".join(words[:-1]), words[-1]]))


def paragraphs(*parts: str) -> str:
    return "\n".join(filter(None, parts))


def grouped(pairs: Iterable[tuple[Any, Any]]) -> dict[Any, list[Any]]:
    """The values of each key, in the order of their first appearance."""
    groups = collections.defaultdict(list)
    for key, value in pairs:
        groups[key].append(value)
    return groups


def key_name(option: Row) -> str:
    """The path of a key with dots. That of a verb's key starts with the verb."""
    return dotted(option["path"].removeprefix(ENTRY))


def metric_name(metric: Row) -> str:
    return metric["calls"][0].partition("(")[0]


def is_special(option: Row) -> bool:
    return key_name(option).startswith(tuple(SPECIAL_KEYS))


def has_text(option: Row) -> bool:
    return bool(option["doc"]) and not is_special(option)


def special_item(options: dict[str, Row]) -> str:
    """One item for all these keys, each with its choices and its default."""
    names = []
    for name, option in options.items():
        choices = option["words"].split() if option["type"] == "words" else []
        facts = [series([f"`{word}`" for word in choices], "or")] if choices else []
        facts += [("default " if choices else "") + value_or_prose(option["default"])] if option["default"] else []
        facts += ["required"] if REQUIRED.search(option["doc"]) else []
        names.append(f"`{name}` ({'; '.join(facts)})" if facts else f"`{name}`")
    return wrap(", ".join(names), "- ", "  ")


def key_description(option: Row) -> tuple[str, str]:
    """The type, range and default of a key, and its meaning."""
    example = f"`{option['path'].rsplit('/', 1)[-1]}: {option['example']}`"
    if option["type"] == "words":
        facts = [series([f"`{word}`" for word in option["words"].split()], "or")]
    else:
        facts = [f"as in {example}" if option["type"] == "see the example" else option["type"]]
    if option["type"] == "integer" and option["high"] != NO_LIMIT:
        low, high = option["low"], option["high"]
        facts.append(f"only {low}" if low == high else f"{low:,} to {high:,}")
    if option["default"]:
        facts.append(f"default {value_or_prose(option['default'])}")
    doc, is_required = REQUIRED.subn("", option["doc"])
    if is_required:
        facts.append("required")
    # Quotes, a member, a pattern and an interval are more than the type says.
    has_syntax = option["type"] in ("text", "duration or range") and re.search(r'["/*]|\.\.', option["example"])
    needs_example = option["type"] in TYPES_WITH_EXAMPLE or (has_syntax and not option["default"])
    if option["example"] and needs_example and key_name(option) not in KEYS_WITH_OTHER_EXAMPLE:
        doc += f" Example: {example}"
    return "; ".join(facts), doc.strip()


def key_items(options: dict[str, Row]) -> str:
    """An item for each key. Adjacent special keys share one, and so do the keys that only override the group's."""
    overrides = {name: OVERRIDE.fullmatch(option["doc"]) for name, option in options.items()}
    own = [(name, option) for name, option in options.items() if not overrides[name]]
    items = ""
    for are_special, keys in itertools.groupby(own, lambda key: is_special(key[1])):
        if are_special:
            items += special_item(dict(keys))
            continue
        for name, option in keys:
            facts, doc = key_description(option)
            items += item(f"**`{name}`** ({facts})", doc)
    for scope, names in grouped((match[1], name) for name, match in overrides.items() if match).items():
        items += item(bold(names), f"Each overrides the group's key of the same name {scope}, and has its type.")
    return items


def figure_items(rows: list[Row]) -> str:
    """An item for each figure. Only a main figure has its definition."""
    items = ""
    for row in rows:
        remarks = filter(None, [row["call"] and f"`{row['call']}`", row["harm"].replace("_", " ")])
        doc = row["doc"] if row["call"].partition("(")[0] in MAIN_FIGURES else ""
        items += item(f"**{row['label']}** ({', '.join(remarks) or 'no metric'})", doc)
    return items


def repeats(names_by_origin: dict[str, list[str]]) -> str:
    """Items that refer to the earlier descriptions of these names."""
    return "".join(wrap(f"As for {origin}: {bold(names)}", "- ", "  ") for origin, names in names_by_origin.items())


def link(heading: str) -> str:
    return f"[`{heading}`](#{heading})"


class References:
    def __init__(self, tables):
        self.unused = {*OBVIOUS, *STATED_ELSEWHERE, *ORIGINALS, *PLAIN_VERBS, *KEYS_WITH_OTHER_EXAMPLE}
        self.unused |= {*SPECIAL_KEYS, *MAIN_METRICS}
        self.tables = tables | {
            "options": [self.shortened(row, key_name(row)) for row in tables["options"]],
            "metrics": [self.shortened(row, metric_name(row)) for row in tables["metrics"]],
        }
        self.options = [row for row in self.tables["options"] if row["modelled"] and row["path"][-1] != "*"]
        self.shown = collections.Counter()
        self.origins: dict[tuple[object, ...], str] = {}

    def shortened(self, row: Row, name: str) -> Row:
        """The row without the parts of its description that the manual does not need."""
        self.unused.discard(name)
        doc = re.sub(r"^.*?\.( |$)", "", row["doc"]) if name in OBVIOUS else row["doc"]
        for pattern in STATED_ELSEWHERE:
            doc, count = re.subn(pattern, "", doc)
            if count:
                self.unused.discard(pattern)
        self.unused -= {prefix for prefix in SPECIAL_KEYS if name.startswith(prefix)}
        return row | {"doc": " ".join(doc.split())}

    def earlier(self, place: str, *description: object) -> str | None:
        """The other place in the manual that has this description already, if there is one."""
        origin = self.origins.setdefault(description, place)
        return origin if origin != place else None

    def take(self, wanted):
        taken = [option for option in self.options if wanted(option)]
        self.shown.update(option["path"] for option in taken)
        return taken

    def problems(self):
        """Each key, verb and lesson must be in the manual exactly once. Only the program lists the museum."""
        lessons = [lesson["name"] for lesson in self.tables["lessons"] if lesson["folder"] != "museum"]
        names = [option["path"] for option in self.options] + lessons
        return [
            f"{name} is in {self.shown[name]} generated blocks, not in one" for name in names if self.shown[name] != 1
        ] + [f"references.py has the entry {entry}, which selects nothing" for entry in sorted(self.unused)]

    def fill(self, page):
        def replace(block):
            arguments = [page] if block[1] == "verb-index" else block[2].split()
            text = getattr(self, block[1].replace("-", "_"))(*arguments)
            return f"<!-- generated: {(block[1] + ' ' + block[2]).strip()} -->\n\n{text}\n<!-- end generated -->"

        return BLOCK.sub(replace, page)

    def keys(self, *sections):
        options = self.take(lambda option: option["path"].split("/")[0] in sections and ENTRY not in option["path"])
        own, repeated = {}, []
        for option in options:
            name, key = dotted(option["path"]), option["path"].rsplit("/", 1)[-1]
            parent = name.removesuffix(f".{key}")
            if name in ORIGINALS:
                repeated.append((ORIGINALS[name], name))
            elif has_text(option) and (origin := self.earlier(parent, "key", key, key_description(option))):
                repeated.append((f"`{origin}`", name))
            else:
                own[name] = option
        return key_items(own) + repeats(grouped(repeated))

    def entry_keys(self):
        options = self.take(lambda option: option["path"].startswith(ENTRY) and option["words"] == "common")
        checks = self.take(is_result_check)
        verbs = grouped((option["doc"], option["path"].split("/")[2]) for option in checks)
        return key_items({option["path"].removeprefix(ENTRY): option for option in options}) + "".join(
            item("**`gets`** (text)", doc, f"Verbs: {codes(names)}") for doc, names in verbs.items()
        )

    def verbs(self, *names):
        return "\n".join(self.verb(name) for name in names)

    def verb(self, name: str) -> str:
        path = f"{ENTRY}{name}/"
        verb, *parameters = self.take(lambda row: f"{row['path']}/".startswith(path) and not is_result_check(row))
        entries = verb["example"] if verb["example"].startswith("[") else f"[{verb['example']}]"
        example = "".join(wrap(entry, "- ", "    ") for entry in flow_items(entries))
        own, repeated = {}, []
        for option in parameters:
            key = dotted(option["path"].removeprefix(path))
            meaning = [option[field] for field in ("doc", "type", "words", "default", "low", "high")]
            if key_name(option) in ORIGINALS:
                repeated.append((ORIGINALS[key_name(option)], key))
            elif option["doc"] and (origin := self.earlier(name, "parameter", key, *meaning)):
                repeated.append((link(origin), key))
            else:
                own[key] = option
        items = key_items(own) + repeats(grouped(repeated))
        code = "" if name in PLAIN_VERBS else f"```yaml\n{example}```\n"
        return paragraphs(f"### {name}\n", wrap(verb["doc"]), code, items)

    def verb_index(self, page):
        """Links to the verbs of a page, by the section that describes them."""
        items = []
        for block in BLOCK.finditer(page):
            if block[1] == "verbs":
                section = re.findall(r"^## (.*)$", page[: block.start()], re.MULTILINE)[-1]
                links = ", ".join(link(verb) for verb in block[2].split())
                items.append(wrap(f"{section}: {links}", "- ", "  "))
        return "".join(items)

    def targets(self):
        return "".join(item(bold([target["form"]]), target["doc"]) for target in self.tables["targets"])

    def limits(self, scope):
        rows = [row for row in self.tables["limits"] if row["scope"] == scope]
        if not any(row["bytes"] for row in rows):
            return "| Item | Limit |\n|---|--:|\n" + "".join(f"| {r['description']} | {r['max']:,} |\n" for r in rows)
        table = "| Item | Limit | Bytes each |\n|---|--:|--:|\n"
        for row in rows:
            memory = f"{row['bytes']:,} " if row["bytes"] else ""
            table += f"| {row['description']} | {row['max']:,} | {memory}|\n"
        return table

    def memory_estimate(self):
        """The items of the estimate that have no limit, and so are in no other table."""
        items = [row for row in self.tables["limits"] if row["bytes"] and row["scope"] != "variant"]
        rows = [f"| {row['description']} | {row['bytes']:,} |\n" for row in items]
        return "| Item | Bytes each |\n|---|--:|\n" + "".join(rows)

    def unmodelled(self):
        names = [dotted(option["path"]) for option in self.tables["options"] if not option["modelled"]]
        return wrap(", ".join(f"`{name}`" for name in names))

    def metrics(self):
        subjects = grouped((row["subject"], row) for row in self.tables["metrics"])
        return "\n".join(f"### {subject}\n\n{self.metric_items(rows)}" for subject, rows in subjects.items())

    def metric_items(self, rows: list[Row]) -> str:
        """An item for each main metric, and one for the other metrics of each kind."""
        items, others = "", []
        for metric in rows:
            if metric_name(metric) not in MAIN_METRICS or metric["subject"] in SUBJECTS_OF_OTHER_CLIENTS:
                others += [(metric["kind"], call) for call in metric["calls"]]
                continue
            value = "" if metric["value"] == "a count" else f", {metric['value'][2:]}"
            items += item(f"{bold(metric['calls'])} ({metric['kind']}{value})", metric["doc"])
        kinds = grouped(others)
        return items + "".join(wrap(f"{kind.capitalize()}: {codes(kinds[kind])}", "- ", "  ") for kind in kinds)

    def figures(self):
        rows = grouped((row["section"], row) for row in self.tables["figures"] if not row["is_detail"])
        return "\n".join(f"{section.capitalize()}:\n\n{figure_items(rows[section])}" for section in rows)

    def settings(self, *words):
        rows = [row for row in self.tables["settings"] if row["section"] == " ".join(words) and row["modelled"]]
        names = grouped((row["alias_of"] or row["name"], f"`{row['name']}`") for row in rows)
        rows = sorted((row for row in rows if not row["alias_of"]), key=lambda row: row["name"])
        items = [f"{' or '.join(names[row['name']])} ({row['default'] or 'none'})" for row in rows]
        # wrap() prints \0 as a space at which no line ends.
        return wrap(", ".join(text.replace(" (", "\0(") if len(text) < WIDTH else text for text in items))

    def ignored_settings(self):
        """Names each setting once, by its prefix or under the list of all levels that ignore it."""
        rows = self.tables["settings"]
        levels = grouped((row["name"], row["section"]) for row in rows if not row["modelled"])
        counts = collections.Counter(name[: dot.end()] for name in levels for dot in re.finditer(r"\.", name))
        prefixes: tuple[str, ...] = ()
        for prefix, count in sorted(counts.items()):
            has_modelled = any(row["modelled"] and row["name"].startswith(prefix) for row in rows)
            is_longest = all(counts[other] < count for other in counts if other != prefix and other.startswith(prefix))
            if count >= SETTINGS_OF_A_PREFIX and is_longest and not has_modelled and not prefix.startswith(prefixes):
                prefixes += (prefix,)
        names = grouped((tuple(sections), name) for name, sections in levels.items() if not name.startswith(prefixes))
        families = wrap(f"**At each level that has them, the settings that begin with:** {codes(prefixes)}")
        return f"{families}\n" + "\n".join(
            wrap(f"**For a {series(list(sections), 'or')}:** {codes(names[sections])}")
            for sections in sorted(names, key=len)
        )

    def lessons(self, folder):
        lessons = [lesson for lesson in self.tables["lessons"] if lesson["folder"] == folder]
        self.shown.update(lesson["name"] for lesson in lessons)
        return wrap(f"`kafkasim list {folder}`: {codes(lesson['name'] for lesson in lessons)}")

    def commands(self):
        return "\n".join(self.command(command) for command in self.tables["commands"])

    def command(self, command: Row) -> str:
        options = [option["names"] for option in command["options"] if option["names"].startswith("-")]
        has_own_status = not USUAL_STATUSES.fullmatch(command["statuses"])
        return paragraphs(
            f"## {command['name']}\n",
            wrap(f"{command['summary']}: `{command['usage']}`"),
            wrap(f"Options: {codes(options)}") if options else "",
            wrap(f"Exit status: {command['statuses']}") if has_own_status else "",
        )


def is_result_check(option: Row) -> bool:
    return option["path"].startswith(ENTRY) and option["path"].endswith("/gets")


def dotted(path):
    path = re.sub(r"\b(ask|rate|retry_topics)/\*", r"\1[]", path.replace(ENTRY, "timeline: "))
    return re.sub(r"(members|brokers.config)/\*", r"\1/N", path).replace("*", "NAME").replace("/", ".")


def flow_items(text):
    """The maps of a YAML flow list, as they are written."""
    depth = start = 0
    for position, character in enumerate(text):
        depth += (character in "[{") - (character in "]}")
        if character == "{" and depth == 2:
            start = position
        elif character == "}" and depth == 1:
            yield text[start : position + 1]
