"""Turns the program's tables (the output of kafkasim_tables) into the generated blocks of the manual."""

import collections
import re
import textwrap

WIDTH = 120
BLOCK = re.compile(r"^<!-- generated: ([\w-]+) ?([^\n]*?) -->\n.*?^<!-- end generated -->$", re.MULTILINE | re.DOTALL)
NO_LIMIT = 2**63 - 1
ENTRY = "timeline/*/"


def wrap(text, first="", rest=""):
    """Markdown lines of at most WIDTH characters. A code span is split only if it is too long for a line."""
    glued = re.sub(r"`[^`]{1,100}`", lambda span: span[0].replace(" ", "\0"), text)
    glued = re.sub(r" (?=[-+*>#=]+ |\d+\. )", "\0", glued)  # at the start of a line these would be markup
    lines = textwrap.wrap(
        glued, WIDTH, initial_indent=first, subsequent_indent=rest, break_long_words=False, break_on_hyphens=False
    )
    return "".join(line.replace("\0", " ") + "\n" for line in lines)


def item(head, *sentences):
    return wrap(head + "\\", "- ", "  ") + wrap(" ".join(filter(None, sentences)), "  ", "  ")


def value_or_prose(text):
    return text if re.search(r"[a-z]{2,},? [a-z]{1,}\b", text) and text[0] not in "[{" else f"`{text}`"


def key_item(option, name):
    facts = [
        " | ".join(f"`{word}`" for word in option["words"].split()) if option["type"] == "words" else option["type"]
    ]
    if option["type"] == "integer" and option["high"] != NO_LIMIT:
        low, high = option["low"], option["high"]
        facts.append(f"only {low}" if low == high else f"{low:,} to {high:,}")
    if option["default"]:
        facts.append(f"default {value_or_prose(option['default'])}")
    key = option["path"].rsplit("/", 1)[-1]
    example = f"Example: `{key}: {option['example']}`" if option["example"] else ""
    return item(f"**`{name}`** ({', '.join(facts)})", option["doc"], example)


class References:
    def __init__(self, tables):
        self.tables = tables
        self.options = [option for option in tables["options"] if option["modelled"] and option["path"][-1] != "*"]
        self.shown = collections.Counter()

    def take(self, wanted):
        taken = [option for option in self.options if wanted(option)]
        self.shown.update(option["path"] for option in taken)
        return taken

    def problems(self):
        """Each key, verb and lesson must be in the manual exactly once."""
        names = [option["path"] for option in self.options] + [lesson["name"] for lesson in self.tables["lessons"]]
        return [
            f"{name} is in {self.shown[name]} generated blocks, not in one" for name in names if self.shown[name] != 1
        ]

    def fill(self, page):
        def replace(block):
            arguments = [page] if block[1] == "verb-index" else block[2].split()
            text = getattr(self, block[1].replace("-", "_"))(*arguments)
            return f"<!-- generated: {(block[1] + ' ' + block[2]).strip()} -->\n\n{text}\n<!-- end generated -->"

        return BLOCK.sub(replace, page)

    def keys(self, *sections):
        options = self.take(lambda option: option["path"].split("/")[0] in sections and ENTRY not in option["path"])
        return "".join(key_item(option, dotted(option["path"])) for option in options)

    def entry_keys(self):
        options = self.take(lambda option: option["path"].startswith(ENTRY) and option["words"] == "common")
        return "".join(key_item(option, option["path"].removeprefix(ENTRY)) for option in options)

    def verbs(self, *names):
        sections = []
        for name in names:
            path = ENTRY + name
            verb, *parameters = self.take(lambda option, path=path: f"{option['path']}/".startswith(f"{path}/"))
            entries = verb["example"] if verb["example"].startswith("[") else f"[{verb['example']}]"
            example = "".join(wrap(entry, "- ", "    ") for entry in flow_items(entries))
            items = "".join(key_item(option, dotted(option["path"].removeprefix(f"{path}/"))) for option in parameters)
            sections.append(f"### {name}\n\n{wrap(verb['doc'])}\n```yaml\n{example}```\n" + (items and f"\n{items}"))
        return "\n".join(sections)

    def verb_index(self, page):
        """Links to the verbs of a page, by the section that describes them."""
        items = []
        for block in BLOCK.finditer(page):
            if block[1] == "verbs":
                section = re.findall(r"^## (.*)$", page[: block.start()], re.MULTILINE)[-1]
                links = ", ".join(f"[`{verb}`](#{verb})" for verb in block[2].split())
                items.append(wrap(f"{section}: {links}", "- ", "  "))
        return "".join(items)

    def targets(self):
        return "".join(
            item(
                f"**`{target['form']}`**",
                target["doc"],
                f"Example: `{target['example']}`" if target["example"] != target["form"] else "",
            )
            for target in self.tables["targets"]
        )

    def limits(self, scope):
        rows = [
            f"| {row['description']} | {row['max']:,} |\n" for row in self.tables["limits"] if row["scope"] == scope
        ]
        return "| Item | Limit |\n|---|--:|\n" + "".join(rows)

    def key_limits(self, *paths):
        highest = {option["path"]: option["high"] for option in self.options}
        return wrap(
            "These keys have a largest value: " + ", ".join(f"`{dotted(p)}` {highest[p]:,}" for p in paths) + "."
        )

    def memory_estimate(self):
        rows = [f"| {row['description']} | {row['bytes']:,} |\n" for row in self.tables["limits"] if row["bytes"]]
        return "| Item | Bytes each |\n|---|--:|\n" + "".join(rows)

    def unmodelled(self):
        names = [dotted(option["path"]) for option in self.tables["options"] if not option["modelled"]]
        return wrap(", ".join(f"`{name}`" for name in names))

    def metrics(self):
        sections = collections.defaultdict(str)
        for metric in self.tables["metrics"]:
            calls = ", ".join(f"**`{call}`**" for call in metric["calls"])
            sections[metric["subject"]] += item(f"{calls} ({metric['kind']}, {metric['value']})", metric["doc"])
        return "\n".join(f"### {subject}\n\n{items}" for subject, items in sections.items())

    def figures(self):
        sections = collections.defaultdict(str)
        for row in self.tables["figures"]:
            if not row["is_detail"]:
                remarks = filter(None, [row["call"] and f"`{row['call']}`", row["harm"].replace("_", " ")])
                head = f"**{row['label']}** ({', '.join(remarks) or 'no metric'})"
                sections[row["section"]] += item(head, row["doc"])
        lists = "\n".join(f"{section.capitalize()}:\n\n{items}" for section, items in sections.items())
        return lists + "\n`kafkasim metrics figures` also lists the figures that need `--metrics all`.\n"

    def settings(self, *section):
        rows = [row for row in self.tables["settings"] if row["section"] == " ".join(section) and row["modelled"]]

        def names(row):
            aliases = [other["name"] for other in rows if other["alias_of"] == row["name"]]
            return " or ".join(f"**`{name}`**" for name in [row["name"], *aliases])

        return "".join(
            item(f"{names(row)} (default `{row['default'] or 'none'}`)", row["doc"])
            for row in rows
            if not row["alias_of"]
        )

    def ignored_settings(self):
        sections = collections.defaultdict(list)
        for setting in self.tables["settings"]:
            if not setting["modelled"]:
                sections[setting["section"]].append(f"`{setting['name']}`")
        return "\n".join(
            f"### Ignored {section} settings\n\n{wrap(', '.join(names))}" for section, names in sections.items()
        )

    def lessons(self, folder):
        lessons = [lesson for lesson in self.tables["lessons"] if lesson["folder"] == folder]
        self.shown.update(lesson["name"] for lesson in lessons)
        return "".join(wrap(lesson["question"] + "\\", "- ", "  ") + f"  `{lesson['name']}`\n" for lesson in lessons)

    def commands(self):
        sections = []
        for command in self.tables["commands"]:
            paragraphs = "".join(f"{wrap(paragraph)}\n" for paragraph in command["description"].split("\n\n"))
            options = "".join(item(f"**`{option['names']}`**", option["text"]) for option in command["options"])
            examples = "".join(f"# {example['comment']}\n{example['command']}\n" for example in command["examples"])
            sections.append(
                f"## {command['name']}\n\n`{command['usage']}`\n\n{paragraphs}{options}{options and chr(10)}"
                f"```sh\n{examples}```\n\n{wrap('Exit status: ' + command['statuses'])}"
            )
        return "\n".join(sections)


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
