"""The table that ends the summary, with variants, many clients and --seeds. The program must be on the PATH."""

import contextlib
import json
import os
import re
import subprocess
import termios
from pathlib import Path

import pytest
from printed_table import cells, number, printed_value, table_lines

STEADY = """name: measurements
duration: 30s
topics: { t: { partitions: 8 } }
producers: { p: { topic: t, rate: 50/s, key: uniform(200) } }
consumers: { g: { topics: [t], members: 3, process: 15ms, config: { auto.offset.reset: earliest } } }
"""
FIXED = ["records acknowledged", "acknowledged, then lost", "sends that failed", "written out of order",
         "duplicates in the log", "redeliveries", "write outage, longest", "rebalances", "lag, peak",
         "committed lag, peak", "send to ack, median", "send to delivery, median", "send to delivery, p99",
         "send to delivery, max"]
SECTIONS = ["Durability", "Order", "Pauses", "Lag", "Latency"]
IN_ORDER = "out of order, duplicated, repeated"
WARM = "name: faults\nstart: warm\nduration: 30s\n"
CLIENTS = WARM + """topics: { t: { assignment: [[1, 2, 3]] } }
producers:
  fast: { topic: t, rate: 20/s, config: { acks: 1 } }
  safe: { topic: t, rate: 20/s }
  plain: { topic: t, rate: 20/s, config: { enable.idempotence: false } }
consumers: { early: { topics: [t] }, late: { topics: [t], start: 25s, config: { auto.offset.reset: earliest } } }
"""
LEADER_CRASH = "timeline: [{ at: 8s, freeze: followers of t-0, for: 3s }, { at: 10s, crash: leader of t-0 }]\n"


@pytest.fixture(autouse=True)
def own_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def run(scenario: str, *words: str, status: int = 0) -> str:
    """Returns the output on a terminal with 80 columns. `scenario` is a text or the name of a lesson."""
    if "\n" in scenario:
        Path("s.yaml").write_text(scenario)
        scenario = "s.yaml"
    screen, terminal = os.openpty()
    termios.tcsetwinsize(terminal, (24, 80))
    with subprocess.Popen(["kafkasim", "run", scenario, *words], env=os.environ | {"NO_COLOR": "1"},
                          stdout=terminal) as process:
        os.close(terminal)
        output = b""
        with contextlib.suppress(OSError):  # Linux reports the end of the output as an error
            while chunk := os.read(screen, 4096):
                output += chunk
    os.close(screen)
    assert process.returncode == status
    return output.decode().replace("\r", "")


def fixed_rows(text: str, column: str) -> list[str]:
    return [cell.label for cell in cells(text) if cell.column == column and cell.label in FIXED]


def last_screen(text: str) -> str:
    return "\n".join(text.splitlines()[-24:])


@pytest.mark.parametrize("count", [2, 3, 5, 8])
def test_each_variant_has_each_section_in_one_table_of_80_columns(count: int) -> None:
    text = run(STEADY + "variants:\n" + "".join(f"  ms-{i}: {{ producers.p.config.linger.ms: {i} }}\n"
                                               for i in range(count)))
    assert max(map(len, text.splitlines())) <= 80
    assert count == 8 or text.count("Measurements") == 1
    for i in range(count):
        assert list(dict.fromkeys(cell.section for cell in cells(text) if cell.column == f"ms-{i}")) == SECTIONS


def test_the_first_lesson_ends_with_its_answer_and_the_table_on_one_screen() -> None:
    screen = last_screen(run("acks-and-a-leader-crash"))
    assert "Answer: " in screen
    table = cells(screen)
    assert [cell.label for cell in table if cell.column == "acks-1"] == [
        "acknowledged, then lost", "written out of order", "write outage, longest", "lag, peak", "committed lag, peak",
        "recovery time", "send to ack, median before the fault", "send to processed, max"]
    assert re.search(rf"\b{printed_value(table, 'written out of order', column='acks-1')}\b",
                     screen[screen.index("Answer: "):screen.index("Measurements")])
    assert number(printed_value(table, "send to ack, median before the fault", column="acks-all"))[0] < 0.01
    assert screen.splitlines()[-2] == table_lines(screen)[-1]
    assert screen.splitlines()[-1].startswith("  next: kafkasim ")


@pytest.mark.parametrize(("lesson", "label"), [
    ("a-member-joins", "partition pauses, sum"), ("who-does-what", "acknowledged, then lost"),
    ("order-is-per-partition", "processed out of key order")])
def test_a_lesson_has_one_table(lesson: str, label: str) -> None:
    text = run(lesson)
    assert len(re.findall("^Measure", text, re.MULTILINE)) == 1
    assert label in last_screen(text)


def test_the_median_before_the_fault_is_that_of_the_time_until_then() -> None:
    show = "show: [median_latency_before_fault(safe), { same: 'latency(safe, p50) from 0s to 8s' }]\n"
    lines = json.loads(run(CLIENTS + LEADER_CRASH + show, "--json"))["shown_values"]
    shown = {label: line["value"] for label, line in lines.items()}
    assert shown["median_latency_before_fault(safe)"] == shown["same"]
    assert printed_value(cells(run(CLIENTS)), "send to ack, median before the fault", "safe") is None


def test_a_zero_of_lost_records_follows_the_records_that_never_reached_the_log() -> None:
    table = cells(run(WARM + """topics: { t: { assignment: [[1]] } }
producers: { p: { topic: t, rate: 10/s, config: { request.timeout.ms: 1000, delivery.timeout.ms: 2000 } } }
timeline: [{ at: 1s, crash: broker 1 }]
"""))
    rows = [cell for cell in table if cell.section == "Durability"]
    assert rows[0].label == "sends that failed"
    assert (rows[-1].label, rows[-1].text) == ("acknowledged, then lost", "0")
    assert int(rows[-1].acknowledged) < int(rows[0].text)


@pytest.mark.parametrize(("scenario", "label", "count"), [
    (STEADY + "show: [p99_end_to_end(g)]\n", "p99", 1),
    (STEADY + "show: [lost(p)]\n", "lost", 1),
    (STEADY + "show: [{ orders lost: lost(p) }]\n", "lost", 2),
    ("R09-last-replica-standing", "lost", 1),
])
def test_show_repeats_a_row_only_under_a_label_of_the_user(scenario: str, label: str, count: int) -> None:
    assert sum(label in text for text in {cell.label for cell in cells(run(scenario))}) == count


@pytest.mark.parametrize("words", [[], ["--seeds", "1..2"]])
def test_a_failed_expectation_and_a_warning_are_named_below_the_table(words: list[str]) -> None:
    text = run(STEADY + "expect: [acked(p) == 0]\ntimeline: [{ at: 1s, start: broker 1 }]\n", *words, status=1)
    below = " ".join(text.split(table_lines(text)[-1])[1].split())
    assert re.search("failed.*1 warning", below)
    assert words or "acked(p) == 0" in below


@pytest.mark.parametrize(("scenario", "words"), [
    (CLIENTS + LEADER_CRASH, []),
    (CLIENTS + LEADER_CRASH, ["--metrics", "all"]),
    (CLIENTS + "timeline: [{ at: 8s, freeze: followers of t-0, for: 3s }]\nshow: [acked(fast)]\n", []),
    (STEADY + "timeline: [{ at: 12s, crash: g/1 }]\nvariants: { a: {}, b: { consumers.g.commit: before } }\n", []),
    ("one-crash-three-promises", []),
    ("kafka-as-a-queue", []),
    ("the-power-fails", []),
])
@pytest.mark.sampled(3)
def test_each_printed_row_is_in_the_json(scenario: str, words: list[str]) -> None:
    results = json.loads(run(scenario, "--json"))
    runs = {result["variant"]: result for result in results} if isinstance(results, list) else {"": results}
    table = cells(run(scenario, *words))
    assert table
    for cell in table:
        if cell.label == IN_ORDER:
            assert not any(row["value"] for row in runs[cell.column]["measurements"]
                           if row["section"] == "order" and row["harm"])
            continue
        is_worst = cell.clients.startswith("worst of ")
        rows = [row for row in runs[cell.column]["measurements"] if (is_worst or cell.is_of(row["client"])) and
                (row["section"], row["label"]) == (cell.section.lower(), cell.label) and row["value"] is not None]
        if cell.text == "-" or cell.section == "Scenario":
            assert bool(rows) == (cell.text != "-"), cell
            continue
        if cell.text == "not recovered":
            assert cell.text in [row["value"] for row in rows], cell
            continue
        if is_worst:
            rows = [max(rows, key=lambda row: row["value"])]
        printed, unit = number(cell.text)
        tolerance = unit + (printed / 10 if cell.text.startswith("~") else 0)
        assert rows, cell
        assert all(abs(row["value"] - printed) <= tolerance for row in rows), (cell, rows)


def test_the_records_at_risk_are_printed_only_without_a_loss_and_are_always_in_the_json() -> None:
    scenario = CLIENTS + LEADER_CRASH + "show: [at_risk(fast)]\n"
    result = json.loads(run(scenario, "--json"))
    values = {(row["name"], row["client"]): row["value"] for row in result["measurements"]}
    assert values["at_risk", "fast"] == result["shown_values"]["at_risk(fast)"]["value"] > 0
    assert printed_value(cells(run(CLIENTS + LEADER_CRASH)), "at risk, peak", "fast") is None
    spared = CLIENTS + "timeline: [{ at: 8s, freeze: followers of t-0, for: 3s }]\n"
    assert int(printed_value(cells(run(spared)), "at risk, peak", "fast") or 0) >= 3 * 20 - 1


@pytest.mark.parametrize("resend", ["ignore", "resend"])
def test_delivered_and_lost_counts_the_lost_records_that_each_group_had_received(resend: str) -> None:
    scenario = CLIENTS.replace("rate: 20/s", f"rate: 20/s, on.failure: {resend}")
    result = json.loads(run(scenario + "timeline: [{ at: 10s, power_loss: all brokers, for: 5s }]\n", "--json"))
    early, total = result["delivery"]["early"], result["records"]["total"]
    assert 0 < early["delivered_and_lost"] <= total["lost"]
    assert early["delivered_and_lost"] == result["latency"]["first_delivery"]["early"]["count"] + early["skipped"] - (
        total["in_log"])
    assert result["delivery"]["late"]["delivered_and_lost"] == 0
    unreplicated = json.loads(run(scenario + LEADER_CRASH, "--json"))
    assert unreplicated["records"]["total"]["lost"] > 0 == unreplicated["delivery"]["early"]["delivered_and_lost"]


def test_only_clients_that_differ_get_their_own_rows() -> None:
    table = cells(run(CLIENTS + LEADER_CRASH))
    clients = {label: [cell.clients for cell in table if cell.label == label] for label in FIXED}
    assert clients["acknowledged, then lost"] == ["fast", "safe, plain"]
    assert [cell.acknowledged for cell in table if cell.acknowledged] == ["600", "1,200"]
    assert clients["sends that failed"] == []


def test_the_heading_has_the_idempotence_that_a_producer_uses() -> None:
    used = dict(re.findall(r"^  (\w+) +acks=\w+, enable.idempotence=(\w+)", run(CLIENTS, "--all"), re.MULTILINE))
    assert used == {"fast": "false", "safe": "true", "plain": "false"}


def test_owners_that_wait_for_the_high_watermark_have_no_pause() -> None:
    result = json.loads(run(WARM + """topics: { t: { assignment: [[2, 3, 1]] } }
producers: { app: { topic: t, rate: 20/s } }
consumers: { push: { topics: [t] }, notify: { topics: [t] } }
timeline: [{ at: 5s, isolate: broker 1, for: 4s }]
""", "--json"))
    assert [row["value"] for row in result["measurements"] if row["name"] == "pause"] == [0, 0]


def test_each_variant_leaves_out_its_own_start_up() -> None:
    table = cells(run(STEADY + """variants:
  separate: { consumers.g.config.group.protocol: consumer }
  mixed: { consumers.g.process: 100ms }
""", "--metrics", "all"))
    assert printed_value(table, "partition pause, longest", column="separate") in ("0 s", None)
    assert printed_value(table, "partition pause, longest, with start-up", column="separate") not in ("0 s", None)


def test_many_clients_fold_into_the_total_and_the_worst() -> None:
    scenario = "name: many\nduration: 2s\ntopics: { t: {} }\nproducers:\n" + "".join(
        f"  p{i}: {{ topic: t, rate: 10/s, config: {{ linger.ms: {900 if i == 4 else 0} }} }}\n" for i in range(9))
    folded = {cell.label: cell for cell in cells(run(scenario))}
    table = cells(run(scenario, "--metrics", "all"))
    assert int(folded["acknowledged, then lost"].acknowledged) == sum(
        int(printed_value(table, "records acknowledged", f"p{i}") or 0) for i in range(9))
    assert folded["send to ack, max"].text == printed_value(table, "send to ack, max", "p4")
    assert folded["send to ack, max"].clients.endswith("p4")


def test_seeds_have_the_rows_of_their_runs() -> None:
    scenario = STEADY.replace("process:", "commit: before, process:") + "timeline: [{ at: 8s, crash: g/1 }]\n"
    runs = [cells(run(scenario, "--seed", str(seed))) for seed in range(1, 10)]
    text = run(scenario, "--seeds", "1..9")
    assert fixed_rows(text, "median") == FIXED
    label = "partition pause, longest"
    pauses = sorted((printed_value(table, label) or "" for table in runs), key=number)
    assert [printed_value(cells(text), label, column=column) for column in ("min", "median", "max")] == pauses[::4]
    most = max(int(printed_value(table, "never processed") or 0) for table in runs)
    assert printed_value(cells(text), "never processed", column="max") == str(most)


def test_the_seeds_of_all_variants_end_with_one_table_of_ranges() -> None:
    scenario = STEADY + "variants: { a: {}, b: { consumers.g.members: 4 } }\n"
    label = "committed lag, peak"
    lags = sorted(int(printed_value(cells(run(scenario, "--seed", str(seed))), label, column="b") or 0)
                  for seed in (1, 2, 3))
    table = cells(last_screen(run(scenario, "--seeds", "1..3")))
    assert printed_value(table, label, column="b") == f"{lags[0]} to {lags[2]}"


def test_pipelines_with_one_group_count_each_input_once() -> None:
    scenario = WARM + """topics: { in: { partitions: 2 }, out: {} }
producers: { shop: { topic: in, rate: 20/s, partition: round_robin } }
pipelines: { a: { from: [in], to: out, group: g }, b: { from: [in], to: out, group: g } }
"""
    table = cells(run(scenario))
    assert [(cell.clients, cell.text) for cell in table if cell.label == "inputs with one output"] == [("", "600")]
    replay = scenario + "timeline: [{ at: 10s, seek: g, to: beginning }]\n"
    problems = json.loads(run(replay, "--json"))["problems"]
    assert len([problem for problem in problems if problem["metric"] == "twice"]) == 1


def test_before_its_release_zstd_is_ignored_in_each_place() -> None:
    scenario = """name: before Kafka 2.1, zstd is ignored in each place
kafka: "2.0"
duration: 20s
topics: { t: {} }
producers: { p: { topic: t, rate: 5/s } }
variants:
  of-the-brokers: { cluster.config.compression.type: zstd }
  of-the-topic: { topics.t.config.compression.type: zstd }
  altered: { timeline: [{ at: 1s, alter_config: t, set: { compression.type: zstd } }] }
  restarted: { timeline: [{ at: 1s, restart: all brokers, config: { compression.type: zstd } }] }
  rejected: { timeline: [{ at: 1s, create_topic: u, config: { compression.type: zstd }, gets: INVALID_CONFIG }] }
expect:
  - recompressed() == 0
"""
    runs = json.loads(run(scenario, "--json"))
    assert [all(line["holds"] for line in variant["expectations"]) for variant in runs] == [True] * 5
