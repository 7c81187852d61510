"""Checks the scale model of `kafkasim review` through its outputs. compare_scales compares it with the full size."""
import csv
import io

import pytest
from test_review import STANDARD, Folder, failed_goals, figure, rows

LARGE = """\
name: Orders
cluster: { config: { offsets.topic.num.partitions: 1 } }
topics: { orders: { partitions: 6, config: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: poisson(400/s), key: uniform(1000) } }
consumers: { billing: { topics: [orders], members: 3, process: 2ms, config: { session.timeout.ms: 10000 } } }
"""


@pytest.fixture
def folder(tmp_path):
    return Folder(tmp_path)


def with_faults(*faults, goals="{}"):
    removed = ", ".join(f"{name}: null" for name in STANDARD if name not in faults)
    return f"{LARGE}review:\n  goals: {goals}\n  faults: {{ {removed} }}\n"


def only_run(folder, fault, *sets, goals="{}", more=()):
    review = folder.review(*sets, text=with_faults(fault, goals=goals), more=["--seeds", "1", *more])
    return rows(review)[fault]["runs"][0]


def test_the_model_estimates_the_full_size(folder):
    model, full = (only_run(folder, "broker-freeze", more=more) for more in ([], ["--scale", "1"]))
    assert (model["scale"], full["scale"]) == (10, 1)
    assert all(one["estimate"] for one in model["figures"] if one["client"])
    assert not any(one["estimate"] for one in full["figures"])
    # The broker is frozen for 15 s, so each recovery is a little longer than that.
    assert figure(model, "recovery", "billing") == pytest.approx(figure(full, "recovery", "billing"), abs=2)
    assert figure(model, "acked", "shop") == pytest.approx(figure(full, "acked", "shop"), rel=0.1)


def test_a_small_design_keeps_its_full_size(folder):
    assert only_run(folder, "dropped-acks", "rate=50/s")["scale"] == 1


def test_a_topic_with_few_records_keeps_its_full_size(folder):
    sets = ["topics.audit={ config: { min.insync.replicas: 2 } }", "producers.log={ topic: audit, rate: 1/s }"]
    run = only_run(folder, "dropped-acks", *sets)
    assert {one["client"]: one["estimate"] for one in run["figures"] if one["name"] == "acked"} == {
        "shop": True, "log": False}


def test_a_value_near_its_goal_is_decided_at_full_size(folder):
    outage = figure(only_run(folder, "broker-freeze"), "outage", "shop")
    scales = [only_run(folder, "broker-freeze", goals=f"{{ Writes: outage(shop) < {bound:.1f}s }}")["scale"]
              for bound in (outage * 1.1, outage * 2)]
    assert scales == [1, 10]


def test_a_harm_that_the_model_can_miss_is_tested_at_full_size(folder):
    assert only_run(folder, "broker-restarts", "enable.idempotence=false", goals="{ duplicates: null }")["scale"] == 1


def test_threads_that_can_reorder_keys_are_tested_at_full_size(folder):
    sets = ["key=uniform(20000)", "process=exp(10ms)", "consumers.billing.workers={ threads: 8, order: none }"]
    assert only_run(folder, "none", *sets)["scale"] == 1


def test_a_slowed_model_record_is_no_reason_for_a_failure(folder):
    assert only_run(folder, "slow-then-crash", "consumers.billing.client=librdkafka")["scale"] == 1


def test_the_row_without_a_fault_has_the_latency_of_the_full_size(folder):
    run = only_run(folder, "none")
    [latency] = [one for one in run["figures"] if one["name"] == "p99_time_to_processed"]
    assert (run["scale"], latency["estimate"]) == (10, False)
    assert latency["value"] < 0.02  # a model record alone takes that long


def test_a_design_that_cannot_be_scaled_names_the_key(folder):
    done = folder.run("review", "s.yaml", "--set", "commit=sync.record", "--set", "process=0s", "--seeds", "1",
                      text=with_faults())
    assert "commit" in done.stderr and "billing" in done.stderr and "CPU" in done.stderr
    assert "1:" not in done.stdout


def test_an_alert_on_a_lag_fires_at_the_time_of_the_full_size(folder):
    alerts = "monitoring={ every: 1s, alerts: { Late: { when: lag(billing) > 1000 } } }"
    model, full = (only_run(folder, "slow-then-crash", alerts, more=more) for more in ([], ["--scale", "1"]))
    assert model["scale"] == 10
    assert model["alert"]["delay"] == pytest.approx(full["alert"]["delay"], abs=2)


def test_a_model_must_need_the_real_time_for_a_backlog(folder):
    # Each poll takes 200 ms and gets one small fetch. Batch headers fill most of a real fetch, but not that of a model.
    sets = ["value.size=20B", "linger.ms=0", "process=0s", "process.poll=200ms", "max.partition.fetch.bytes=2048"]
    assert only_run(folder, "none", *sets)["scale"] < 5
    assert only_run(folder, "none", *sets, "max.partition.fetch.bytes=1048576")["scale"] == 10


def test_a_buffer_that_may_be_full_is_tested_at_full_size(folder):
    # Twice the records of a 9 s outage take 0.86 MB, and the open batches of six partitions 0.59 MB.
    sets = ["max.block.ms=100", "buffer.memory=1200000"]
    assert only_run(folder, "broker-crash", *sets)["scale"] == 1


@pytest.mark.parametrize(("retention", "scale"), [(30_000, 1), (3_600_000, 10)])
def test_small_segments_keep_the_full_size_if_they_are_deleted_soon(folder, retention, scale):
    sets = [f"orders.retention.ms={retention}", "orders.segment.bytes=1048576"]
    assert only_run(folder, "none", *sets)["scale"] == scale


def test_a_recovery_that_holds_only_per_step_is_decided_at_full_size(folder):
    # Each step takes about 9 s, and the whole recovery about 24 s.
    steps = "[{ freeze: broker 1, for: 8s }, { at: 20s, freeze: broker 1, for: 8s }]"
    text = with_faults(goals="{ recovery: recovery(billing) < 15s }")
    text = text.replace("faults: { ", f"faults: {{ Twice: {steps}, ")
    [run] = rows(folder.review(text=text, more=["--seeds", "1"]))["twice"]["runs"]
    assert (run["scale"], run["failures"]) == (1, [])


def test_short_transactions_keep_the_full_size(folder):
    sets = ["producers.shop.transaction={ every: 20 records }", "producers.shop.config.transactional.id=tx"]
    assert only_run(folder, "none", *sets)["scale"] == 1


def test_each_output_marks_the_estimates(folder):
    text = with_faults("last-copy")
    arguments = ["review", "s.yaml", "--set", "orders.min.insync.replicas=1", "--seeds", "1", "--scale", "5"]
    terminal = folder.run(*arguments, "--table", "page.md", "-o", "table.svg", text=text).stdout
    for output in (terminal, (folder.path / "page.md").read_text(), (folder.path / "table.svg").read_text()):
        assert "1:5" in output and "~" in output
    table = csv.DictReader(io.StringIO(folder.run(*arguments, "--table", "csv", text=text).stdout))
    scales = {line["fault"]: line["value"] for line in table if line["kind"] == "scale"}
    assert scales == {"none": "5", "last-copy": "5"}


@pytest.mark.soak
def test_a_fix_has_the_values_of_the_full_size(folder):
    text = with_faults("member-crash", goals="{ recovery: recovery(billing) < 25s }")
    review = folder.review("session.timeout.ms=45000", text=text, more=["--fix"])
    assert failed_goals(rows(review)["member-crash"]) == {"recovery"}
    assert review["fix"]["verdict"] == "pass"
    changes = [change["set"] for change in review["fix"]["changes"]]
    assert folder.review("session.timeout.ms=45000", *changes, text=text, more=["--scale", "1"])["verdict"] == "pass"
