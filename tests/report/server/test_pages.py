"""The served pages, and the requests that run, search and save."""

import json
import runpy

import pytest
import yaml
from served_report import ROOT, SCENARIO, Server, fingerprints, kafkasim, read_answer


def test_both_playgrounds_have_the_same_data(server):
    pack = runpy.run_path(str(ROOT / "sim/web/wasm/pack.py"))
    served, packed = server.page_data(), pack["playground_data"](ROOT / "scenarios")
    assert [key for key in served | packed if served.get(key) != packed.get(key)] == []


def test_search(server):
    data = server.page_data()
    found = read_answer(server.post(json.dumps({**data, "query": "acks-and-a-leader-crash"})))["diagnostics"]
    assert [data["lessons"][hit]["file"] for hit in found["hits"]] == ["acks-and-a-leader-crash.yaml"]
    found = read_answer(server.post(json.dumps({**data, "query": data["answers"][3]["question"]})))["diagnostics"]
    assert found["answers"][0] == 3


@pytest.mark.parametrize("from_result", [False, True])
def test_a_report_repeats_its_run_with_its_files(tmp_path, from_result):
    (tmp_path / "sizes").write_text("100B\n900B\n")
    (tmp_path / "p.properties").write_text("acks=1\n")
    text = SCENARIO.replace("20/s", "20/s, value.size: empirical(sizes), config: p.properties")
    (tmp_path / "a.yaml").write_text(text)
    arguments = [tmp_path / "a.yaml", "--seed", 7, "--set", "duration=5s"]
    if from_result:
        assert kafkasim("run", *arguments, "--out", tmp_path / "result").returncode == 0
        arguments = [tmp_path / "result"]
    with Server(*arguments) as server:
        page = server.page_data()
        assert fingerprints(server.ask(**page["sources"][0], **page["live"], seed="7")) == fingerprints({"page": page})


def test_a_saved_scenario_repeats_the_run_without_its_checks(server):
    lesson = """\
timeline:
  - { at: 2s, expect: sent < 0 }
  - freeze: broker 2
  - expect: sent < 0
variants: { a: {}, b: { consumers.billing.config: { group.protocol: consumer } } }
expect: [sent < 0]
"""
    sets = ["duration=9s", "consumers.billing.config.session.timeout.ms=10000"]
    add = ["{ at: 4s, crash: broker 1 }"]
    original = server.ask(SCENARIO + lesson, variant="b", seed="7", sets=sets, add=add, save="mine: 1")
    assert original["status"] == 1
    text = original["diagnostics"]["scenario"]
    assert yaml.safe_load(text)["name"] == "mine: 1"
    saved = server.ask(text)
    assert saved["status"] == 0
    assert fingerprints(saved) == fingerprints(original)
