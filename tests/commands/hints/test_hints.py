"""A newcomer's guess gets a hint, and the scenario is valid after that correction. The program must be on the PATH."""

import pathlib
import re
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCENARIO = """
name: t
duration: 20s
cluster: {{ {cluster} }}
topics: {{ t: {{ {topic} }} }}
producers: {{ p: {{ topic: t, rate: 10/s, {producer} }} }}
consumers: {{ g: {{ topics: [t], {group} }} }}
timeline: [{{ at: 5s, {entry} }}]
{top}
"""
PLAIN = {"cluster": "", "topic": "", "producer": "", "group": "", "entry": "note: nothing", "top": ""}

# The place, the text with the guess in <>, and the name that the hint must give.
OTHER_WORDS = [
    ("top", "<assertions>: [lost() == 0]", "expect"),
    ("top", "expect: [<data_loss>() == 0]", "lost"),
    ("top", "expect: [<write_outage>(p) == 0s]", "partition_gap"),
    ("top", "variants: { fast: { <acks>: 1 } }", "producers.p.config.acks"),
    ("top", "variants: { fast: { <producers.p.linger_ms>: 1 } }", "producers.p.config.linger.ms"),
    ("top", "variants: { safe: { <min.insync.replicas>: 2 } }", "topics.t.config.min.insync.replicas"),
    ("top", "variants: { more: { <members>: 2 } }", "consumers.g.members"),
    ("cluster", "<nodes>: 5", "brokers"),
    ("topic", "<replicas>: 2", "replication.factor"),
    ("topic", "<replicationFactor>: 2", "replication.factor"),
    ("topic", "config: { <min_isr>: 2 }", "min.insync.replicas"),
    ("producer", "config: { <compression>: snappy }", "compression.type"),
    ("producer", "config: { <linger>: 5 }", "linger.ms"),
    ("producer", "<message_size>: 1KB", "value.size"),
    ("group", "<instances>: 3", "members"),
    ("group", "<processing_time>: 5ms", "process"),
    ("entry", "<slow>: broker 1, latency: 200ms", "degrade"),
    ("entry", "<slow>: broker 1, by: 10x", "slow_disk"),
    ("entry", "<pause>: leader of t-0, for: 3s", "freeze"),
    ("entry", "<partition>: broker 1", "isolate"),
    ("entry", "<add_consumer>: g", "join"),
    ("entry", "<kill_broker>: broker 1", "crash"),
    ("entry", "crash: broker 1, <duration>: 5s", "for"),
    ("entry", "slow: g, <processingTime>: 1s", "process"),
]

# The place, the guess, a part of the hint, and the correction.
OTHER_FORMS = [
    ("top", "expect: { lost: 0 }", "[lost() == 0]", "expect: [lost() == 0]"),
    ("top", "expect: { duplicates: 3 }", "[duplicated() == 3]", "expect: [duplicated() == 3]"),
    ("top", "expect: { out_of_order: 0 }", "[reordered() == 0]", "expect: [reordered() == 0]"),
    ("top", "acks: 1", "producers: { NAME: { config: { acks:", ""),
    ("producer", "idempotent: true", "config: { enable.idempotence:", "config: { enable.idempotence: true }"),
    ("entry", "degrade: g, process: 1s", "'slow'", "slow: g, process: 1s"),
    ("entry", "isolate: broker 1, from: controller", "'cut'", "cut: broker 1, from: controller"),
    ("entry", "action: kill, target: broker 1", "crash: TARGET", "crash: broker 1"),
]


def run(folder, place, text, *command):
    (folder / "s.yaml").write_text(SCENARIO.format(**{**PLAIN, place: text}))
    words = ["kafkasim", *(command or ["check"]), "s.yaml"]
    return subprocess.run(words, cwd=folder, capture_output=True, text=True, check=False)


def check_hint(folder, place, guess, hint, correction):
    rejected = run(folder, place, guess)
    assert rejected.returncode == 2
    assert hint in rejected.stderr
    assert run(folder, place, correction).returncode == 0


@pytest.mark.parametrize(("place", "text", "name"), OTHER_WORDS)
def test_another_word(tmp_path, place, text, name):
    check_hint(tmp_path, place, re.sub("[<>]", "", text), f"'{name}'?", re.sub("<.*>", name, text))


@pytest.mark.parametrize(("place", "guess", "hint", "correction"), OTHER_FORMS)
def test_another_form(tmp_path, place, guess, hint, correction):
    check_hint(tmp_path, place, guess, hint, correction)


def test_each_name_of_the_table_is_in_the_manual():
    manual = "".join(page.read_text() for page in (ROOT / "docs").rglob("*.md"))
    names = re.findall(r'^    \{"([^"]+)",', (ROOT / "sim/scenario/literals/other_words.cpp").read_text(), re.MULTILINE)
    assert names
    assert [name for name in names if not re.search(rf"(`|### ){re.escape(name)}[`(:\n]", manual)] == []


def test_the_function_that_plot_advises_exists(tmp_path):
    rejected = run(tmp_path, "top", "", "plot", "--metric", "isr(t-0)", "-o", "p.svg")
    (function,) = re.findall(r"(\w+)\(\)", rejected.stderr)
    assert run(tmp_path, "top", "", "plot", "--metric", f"{function}(isr(t-0))", "-o", "p.svg").returncode == 0
