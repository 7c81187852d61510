#!/usr/bin/env python3
"""Writes the outputs of the preset `web`: the engine for `kafkasim report --live`, and the playground.

Usage: pack.py MODULE.js VERSION TEMPLATE.html SCENARIOS OUT-DIRECTORY     (the .wasm file is next to the module)
"""

import base64
import gzip
import json
import pathlib
import re
import sys

TITLE = "kafkasim: what does a Kafka cluster do when things break?"


def compressed(file: pathlib.Path) -> str:
    return base64.b64encode(gzip.compress(file.read_bytes(), 9, mtime=0)).decode()


def lessons(root: pathlib.Path) -> list[dict[str, str]]:
    """The lessons in the order of chapters.txt."""
    found, level = [], "basic"
    for folder, topic, names in re.findall(
        r"^\[(\w+)\] (.+)\n([^[]*)", (root / "chapters.txt").read_text(), re.MULTILINE
    ):
        for new_level, name in re.findall(r"^(?:level: (\w+)\n)?(\S+)$", names, re.MULTILINE):
            level = new_level or level
            text = (root / folder / f"{name}.yaml").read_text()
            question = text.split("\n", 1)[0].lstrip("# ")
            found.append({"topic": topic, "folder": folder, "level": level, "file": f"{name}.yaml",
                          "question": question, "text": text})
    return found


def course(root: pathlib.Path) -> list[dict[str, object]]:
    """The steps in the order of course.txt."""
    steps: list[dict[str, object]] = []
    chapters = re.findall(r"^\[(.+)\](.*)\n([^[]*)", (root / "course.txt").read_text(), re.MULTILINE)
    for chapter, (heading, lessons, lines) in enumerate(chapters, 1):
        for step, line in enumerate(lines.strip().splitlines(), 1):
            name, _, terms = line.partition(": ")
            text = (root / "course" / f"{name}.yaml").read_text()
            title = text.split("\nname: ")[1].split("\n")[0].strip('"')
            steps.append({"number": f"{chapter}.{step}", "chapter": heading, "title": title, "file": f"{name}.yaml",
                          "text": text, "terms": terms.split(", ") if terms else [], "practice": []})
        steps[-1]["practice"] = lessons.split()
    return steps


def answers(root: pathlib.Path) -> list[dict[str, object]]:
    """The entries of answers.txt. One without a text has the interview text of its step."""
    entries: list[dict[str, object]] = []
    for question, body in re.findall(r"^\[(.+)\]\n((?:.+\n)+)", (root / "answers.txt").read_text(), re.MULTILINE):
        fields = re.findall(r"^(?:(step|near|lessons|also|points|essential): )?(.+)$", body, re.MULTILINE)
        step, named, also, text = (
            [value for key, value in fields if key == wanted] for wanted in ("step", "lessons", "also", "")
        )
        file = f"{step[0]}.yaml" if step else ""
        if not text:
            of_step = (root / "course" / file).read_text()
            text = re.findall(r"^  interview: >-\n((?:    .+\n)+)", of_step, re.MULTILINE)[0].split()
        entries.append({"question": question, "text": " ".join(text), "step": file,
                        "lessons": [f"{name}.yaml" for name in " ".join(named).split()],
                        "wordings": [wording.strip() for wording in "|".join(also).split("|") if wording.strip()]})
    return entries


def exercises(root: pathlib.Path) -> list[dict[str, str]]:
    """The exercises in the order of their numbers."""
    found = []
    for file in sorted((root / "exercises").glob("*.yaml")):
        text = file.read_text()
        title, chapter = (re.findall(rf"^{key}: (.+)$", text, re.MULTILINE)[0] for key in ("name", "  chapter"))
        found.append({"key": file.stem.partition("-")[2], "file": file.name, "title": title, "chapter": chapter,
                      "text": text})
    return found


def playground_data(scenarios: pathlib.Path) -> dict[str, object]:
    """The same data as sim/cli/learn/playground.cpp writes. tests/report/server compares the two."""
    return {
        "format": 1,
        "command": "",
        "sources": [],
        "live": {"sets": [], "data": []},
        "runs": [],
        "challenges": [{"file": file.name, "text": file.read_text()}
                       for file in sorted((scenarios / "challenges").glob("*.yaml"))],
        "lessons": lessons(scenarios),
        "course": course(scenarios),
        "answers": answers(scenarios),
        "synonyms": (scenarios / "synonyms.txt").read_text(),
        "playground": {"file": "playground.yaml", "text": (scenarios / "playground.txt").read_text()},
        "exercises": exercises(scenarios),
    }


def script_json(document: object) -> str:
    """Serializes to JSON for a <script> element. "<" is escaped, so that no text can close the element."""
    return json.dumps(document, ensure_ascii=False, separators=(",", ":")).replace("<", "\\u003c")


def main() -> None:
    module, version, template, scenarios, out = sys.argv[1], sys.argv[2], *map(pathlib.Path, sys.argv[3:])
    script = pathlib.Path(module)
    wasm = script.with_suffix(".wasm")
    engine = script_json({"version": version, "script": compressed(script), "wasm": compressed(wasm)})
    placeholders = {
        "TITLE": TITLE,
        "DATA": script_json(playground_data(scenarios)),
        "ENGINE": f'<script type="application/json" id="engine">{engine}</script>',
    }
    page = re.sub(r"\{\{(TITLE|DATA|ENGINE)\}\}", lambda match: placeholders[match[1]], template.read_text())
    out.mkdir(exist_ok=True)
    (out / "kafkasim-engine.json").write_text(engine)
    (out / "kafkasim-playground.html").write_text(page)


if __name__ == "__main__":
    main()
