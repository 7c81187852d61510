"""Checks the rules that keep `kafkasim review` from a false pass and from a false alarm."""
import json
import shlex

import pytest
import yaml
from test_review import SAFE, Folder, failed_goals, figure, options, rows

SAFE_TOPIC = "{ config: { min.insync.replicas: 2 } }"
ZONES = "cluster.racks=[a, b, c]"
RETRIES = "consumers.billing.on.failure={ fail: %s, fail.times: 1, retry_topics: [{ topic: retry, delay: %s }] }"
PIPELINE = "pipelines.copy={ from: orders, to: out, process: 5ms, config: { session.timeout.ms: 10000 } }"


@pytest.fixture
def folder(tmp_path):
    return Folder(tmp_path)


def with_goals(goals):
    return f"{SAFE}review:\n  goals: {goals}\n"


def goal_verdicts(review):
    return {goal["name"]: goal["verdict"] for goal in review["designs"][0]["goals"]}


def steps(*pairs):
    return "[" + ", ".join(f"{{ for: {length}, rate: {rate} }}" for length, rate in pairs) + "]"


# --- A pass needs a test


def test_a_goal_that_no_row_checks_is_not_tested(folder):
    review = folder.review(text=with_goals('{ Zone: { zone: "outage(shop) < 1ms" } }'), only=["zone"])
    assert (review["verdict"], goal_verdicts(review)["Zone"]) == ("not_tested", "not_tested")


@pytest.mark.parametrize(("goals", "is_judged"), [
    ("{ Kept: in_log(shop) >= acked(shop) }", True),
    ("{ Kept: 0 == lost(shop) }", True),
    ("{ Kept: acked(shop) - in_log(shop) <= 0 }", True),
    ("{ Kept: [{ any: [lost(shop) == 0, acked(shop) == 0] }] }", True),
    ("{ Kept: lost(shop) < peak_lag(billing) - 100000 }", False),
    ("{ Kept: 1ms > outage(shop) }", False),
    ("{ missing: outage(shop) < 1ms }", True),
])
@pytest.mark.sampled(3)
def test_a_double_fault_gets_the_conditions_on_records(folder, goals, is_judged):
    review = folder.review("orders.min.insync.replicas=1", text=with_goals(goals), only=["last-copy"],
                           more=["--seeds", "1"])
    assert (next(iter(yaml.safe_load(goals))) in failed_goals(rows(review)["last-copy"])) == is_judged


def test_a_warning_about_a_goal_is_printed_once(folder):
    text = with_goals("{ Writes: gap(shop) < 15s }") + "  faults: { slow-member: null, slow-then-crash: null }\n"
    done = folder.run("review", "s.yaml", "--seeds", "1", "--set", "consumers=null", text=text)
    assert done.stderr.count("partition_gap(shop) < 15s") == 1
    assert "s.yaml:7" in done.stderr


def test_a_topic_that_no_run_affects_is_named(folder):
    sets = ["cluster.brokers=6", "topics.orders={ partitions: null, assignment: [[1, 2, 3]] }",
            "topics.audit={ assignment: [[4, 5, 6]] }", "producers.log={ topic: audit, rate: 1/s }"]
    row = rows(folder.review(*sets, only=["last-copy"], more=["--seeds", "1"]))["last-copy"]
    assert (row["verdict"], "audit" in row["reason"]) == ("not_tested", True)


def test_the_last_of_many_topics_is_affected(folder):
    sets = [f"topics.t{i}={SAFE_TOPIC}" for i in range(14)] + ["topics.weak={}", "consumers=null"]
    sets += [f"producers.more={{ topics: [{', '.join(f't{i}' for i in range(14))}], rate: 28/s }}",
             "producers.rare={ topic: weak, rate: 1/s }"]
    assert "missing" in failed_goals(rows(folder.review(*sets, only=["last-copy"]))["last-copy"])


@pytest.mark.parametrize(("sets", "verdict"), [
    (["topics.idle={}"], "not_tested"),
    (["topics.idle={ preload: { records: 10 } }"], "pass"),
    (["topics.idle={}", "consumers.billing.on.failure={ fail: 0%, then: dead_letter(idle) }"], "pass"),
])
def test_a_topic_without_records_is_not_tested_unless_nothing_is_meant_for_it(folder, sets, verdict):
    assert folder.review(*sets, only=["broker-freeze"], more=["--seeds", "1"])["verdict"] == verdict


@pytest.mark.parametrize("sets", [
    ["consumers.billing.on.failure={ fail: 10%, then: dead_letter(out) }"],
    [PIPELINE],
    ["topics.mid=" + SAFE_TOPIC, PIPELINE.replace("to: out", "to: mid"),
     "pipelines.last={ from: mid, to: out, process: 5ms }"],
])
@pytest.mark.sampled(3)
def test_a_weak_topic_behind_a_safe_one_loses_records(folder, sets):
    assert "missing" in failed_goals(rows(folder.review("topics.out={}", *sets, only=["last-copy"]))["last-copy"])
    repaired = folder.review("topics.out=" + SAFE_TOPIC, *sets, only=["last-copy"])
    assert "missing" not in failed_goals(rows(repaired)["last-copy"])


def test_a_rare_failure_of_a_record_is_found(folder):
    row = rows(folder.review("consumers.billing.on.failure={ fail: 0.2%, then: skip }", only=[]))["none"]
    assert all(figure(run, "given_up", "billing") > 0 for run in row["runs"])


# --- What the design leaves open goes badly


@pytest.mark.parametrize(("sets", "rates", "has_burst"), [
    (["shop.rate=" + steps(("22h", "2/s"), ("2h", "20/s"))], {"shop": "20/s"}, False),
    (["shop.rate=" + steps(("1h", "60/min"), ("5min", "600/min"), ("1h", "60/min"))], {"shop": "600/min"}, False),
    (["shop.rate=" + steps(("1h", "5/s"), ("20s", "50/s"), ("1h", "5/s"))], {"shop": "5/s"}, True),
    (["shop.rate=" + steps(("1h", "1/s..25/s"), ("1h", "25/s..1/s"))], {"shop": "24/s"}, False),
    (["shop.rate=" + steps(("1h", "10/s"), ("1h", "6/s")),
      "producers.till={ topic: orders, rate: " + steps(("1h", "1/s"), ("1h", "8/s")) + " }"],
     {"shop": "6/s", "till": "8/s"}, False),
    (["shop.rate=" + steps(("1h", "10/s")),
      "producers.till={ topic: orders, rate: " + steps(("2h", "1/s"), ("10s", "40/s")) + " }"],
     {"shop": "10/s", "till": "1/s"}, True),
    (["shop.rate=on_off(12/s, 2h, 22h)"], {"shop": "12/s"}, False),
])
@pytest.mark.sampled(3)
def test_steps_are_reviewed_at_the_highest_load_that_lasts(folder, sets, rates, has_burst):
    review = folder.review(*sets, only=[], more=["--seeds", "1"])
    assumptions = review["designs"][0]["assumptions"]
    assert all(any(name in line and f" {rate}" in line for line in assumptions) for name, rate in rates.items())
    assert ("burst" in rows(review)) == has_burst


@pytest.mark.parametrize(("peak", "verdict"), [("100/s", "pass"), ("600/s", "fail")])
def test_a_burst_is_replayed(folder, peak, verdict):
    rate = steps(("12h", "10/s"), ("30s", peak), ("12h", "10/s"))
    assert rows(folder.review("shop.rate=" + rate, only=[], more=["--seeds", "1"]))["burst"]["verdict"] == verdict


def test_the_peak_of_one_group_is_replayed_if_the_sum_peaks_at_another_time(folder):
    sets = ["shop.rate=" + steps(("10min", "4/s"), ("10min", "1/s")), "topics.night=" + SAFE_TOPIC,
            "producers.job={ topic: night, rate: " + steps(("10min", "1/min"), ("6min", "2/s")) + " }",
            "consumers.billing.topics=[orders, night]", "consumers.batch={ topics: [night], process: 1s }"]
    assert failed_goals(rows(folder.review(*sets, only=[], more=["--seeds", "1"]))["burst"]) == {"recovery"}


@pytest.mark.parametrize("racks", ["[a, a, b]", "[b, b, a]"])
def test_the_zone_with_the_majority_fails_without_a_leader(folder, racks):
    sets = [ZONES, "controllers=3", f"cluster.controllers.rack={racks}", "partitions=1", "consumers=null"]
    for run in rows(folder.review(*sets, only=["zone"]))["zone"]["runs"]:
        assert {"controller 101", "controller 102"} <= set(yaml.safe_load(run["timeline"])[0]["power_loss"])


@pytest.mark.parametrize(("sets", "verdict", "is_assumed"), [
    ([ZONES], "fail", True),
    ([ZONES, "controllers=3"], "pass", True),
    ([ZONES, "controllers=3", "cluster.controllers.rack=[a, b, c]"], "pass", False),
    ([ZONES, "controllers=3", "cluster.controllers.rack=[c, b, c]"], "fail", False),
    (["cluster.racks=[a, b]", "brokers=4", "replication.factor=4", "controllers=3"], "fail", True),
    ([ZONES, "kafka=3.9", "cluster.zookeeper=1"], "fail", True),
    ([ZONES, "kafka=3.9", "cluster.zookeeper=3"], "pass", True),
])
@pytest.mark.sampled(3)
def test_each_run_of_the_zone_takes_the_most_controllers(folder, sets, verdict, is_assumed):
    row = rows(folder.review(*sets, "consumers=null", "shop.request.timeout.ms=10000", only=["zone"]))["zone"]
    assert [bool(run["failures"]) for run in row["runs"]] == [verdict == "fail"] * 3
    assert bool(row["assumption"]) == is_assumed


@pytest.mark.parametrize(("sets", "key"), [
    ([ZONES], "controllers"),
    (["cluster.racks=[a, b]", "brokers=4", "replication.factor=4", "controllers=3"], "controllers.rack"),
])
@pytest.mark.sampled(3)
def test_the_fix_of_a_lost_majority_is_a_quorum_in_three_zones(folder, sets, key):
    fix = folder.review(*sets, "consumers=null", "shop.request.timeout.ms=10000", only=["zone"], more=["--fix"])["fix"]
    assert fix["verdict"] == "pass"
    assert [change["set"].split("=")[0].removeprefix("cluster.") for change in fix["changes"]] == [key]


@pytest.mark.parametrize(("written", "is_named"), [([], True), (["consumers.billing.on.commit.error=continue"], False)])
def test_a_pass_that_needs_a_caught_exception_names_the_key(folder, written, is_named):
    sets = ["partitions=6", "rate=20/s", "process=50ms", "commit=sync", "session.timeout.ms=45000",
            "partition.assignment.strategy=cooperative-sticky", *written]
    row = rows(folder.review(*sets, only=["deploy"]))["deploy"]
    assert row["verdict"] == "pass"
    assert ("consumers.billing.on.commit.error" in (row["assumption"] or "")) == is_named


# --- A crash tries each step

STEPS = [
    (["commit=sync"], "processed_again"),
    (["commit=async"], "processed_again"),
    (["commit=sync.record"], "processed_again"),
    (["commit=sync", "process=0s"], "processed_again"),
    (["commit=sync", "consumers.billing.on.failure={ fail: 0%, then: skip }"], "processed_again"),
    (["commit=before", "process=0s"], "never_processed"),
    (["consumers.billing.client=librdkafka", "process=1ms"], "never_processed"),
    (["consumers.billing.workers={ threads: 2 }", "process=1ms"], "never_processed"),
]


@pytest.mark.parametrize(("sets", "harm"), STEPS)
@pytest.mark.sampled(3)
def test_each_run_of_a_member_crash_finds_the_harmful_step(folder, sets, harm):
    text = with_goals(f"{{ Once: {{ member-crash: {harm}(billing) == 0 }} }}")
    row = rows(folder.review(*sets, text=text, only=["member-crash"], more=["--seeds", "4..6"]))["member-crash"]
    assert all("Once" in {failure["goal"] for failure in run["failures"]} for run in row["runs"])
    replay = folder.run("run", "s.yaml", *options(sets), "--fault", "member-crash", "--seed", "5", "--quiet", text=text)
    assert replay.returncode == 1


@pytest.mark.parametrize(("sets", "harm"), STEPS)
@pytest.mark.sampled(3)
def test_explore_finds_the_harmful_step_and_its_file_repeats_it(folder, sets, harm):
    short = options([*sets, "start=warm", "duration=3s"])
    done = folder.run("explore", "s.yaml", "--crash", "billing", "--json", *short)
    points = json.loads(done.stdout)["explorations"][0]["points"]
    point = next(one for one in points if any(found["metric"] == harm for found in one["harms"]))
    assert folder.run("run", "s.yaml", "--quiet", text=point["file"]).returncode == 0


def test_a_stored_offset_after_the_processing_loses_no_record(folder):
    sets = ["consumers.billing.client=librdkafka", "consumers.billing.config.enable.auto.offset.store=false"]
    assert folder.review(*sets, only=["member-crash"])["verdict"] == "pass"


def test_each_group_has_its_own_step(folder):
    text = with_goals("{ Once: processed_again(mail) == 0 }")
    sets = ["consumers.billing.commit=before", "consumers.mail={ topics: [orders], process: 1ms, commit: sync }"]
    row = rows(folder.review(*sets, text=text, only=["member-crash"], more=["--seeds", "1"]))["member-crash"]
    assert failed_goals(row) == {"missing", "Once"}


def test_each_application_of_a_group_has_its_own_step(folder):
    sets = ["topics.rare=" + SAFE_TOPIC, "producers.log={ topic: rare, rate: 1/s }", "consumers.billing.group=shared",
            "consumers.mail={ group: shared, topics: [rare], process: 1ms, commit: before }"]
    row = rows(folder.review(*sets, only=["member-crash"], more=["--seeds", "1"]))["member-crash"]
    assert "missing" in failed_goals(row)


# --- The system runs already


def test_a_running_share_group_keeps_its_reset_policy(folder):
    text = """\
name: A partition is added
start: running
duration: 20s
topics: { jobs: { preload: { records: 100 } } }
producers: { app: { topic: jobs, rate: 20/s, key: uniform(100), config: { metadata.max.age.ms: 1000 } } }
consumers: { pool: { topics: [jobs], share: true, process: 1ms, config: { share.auto.offset.reset: earliest } } }
timeline: [{ at: 3s, add_partitions: jobs, to: 4 }]
expect: [processed(pool) == acked(app)]
"""
    done = folder.run("run", "s.yaml", "--quiet", text=text)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("sets", [
    ["topics.orders.preload={ records: 100000 }"],
    ["topics.orders.preload={ records: 100000 }", "auto.offset.reset=earliest"],
    ["auto.offset.reset=none"],
    ["consumers.billing.start=20s", "producers.shop.start=1s"],
    ["consumers.billing.stop=10s"],
    ["topics.out=" + SAFE_TOPIC, "topics.copy-changelog={ partitions: 3, preload: { records: 100000, batch: 1000 } }",
     PIPELINE, "pipelines.copy.state.store={ persistent: false, restore.process: 500us }"],
    ["cluster.network.clients=+10ms", "rate=100/s", "process=1ms", "producers.shop.transaction={ every: 100ms }",
     "producers.shop.config.transactional.id=tx", "isolation.level=read_committed"],
])
@pytest.mark.sampled(4)
def test_the_start_and_the_end_cause_no_harm(folder, sets):
    found = rows(folder.review(*sets, only=["broker-freeze"]))
    assert [(found[name]["verdict"], found[name]["columns"]["harm"]) for name in ("none", "broker-freeze")] == [
        ("pass", "none")] * 2


def test_each_partition_knows_its_producer(folder):
    text = SAFE + "review:\n  faults: { Early: [{ freeze: broker 1, for: 15s }] }\n"
    sets = ["partitions=12", "rate=100/s", "key=null", "consumers=null"]
    for seed in "123":
        done = folder.run("run", "s.yaml", *options(sets), "--fault", "early", "--seed", seed, "--json", text=text)
        assert {one["metric"]: one["value"] for one in json.loads(done.stdout)["measurements"]}["failed(shop)"] == 0


def test_a_cold_start_is_no_harm_of_the_own_timeline(folder):
    text = SAFE + "timeline: [{ at: 15s, crash: broker 1, for: 2s }]\nexpect: [lost(shop) == 0]\n"
    row = rows(folder.review(text=text, only=[], more=["--seeds", "1"]))["timeline"]
    assert figure(row["runs"][0], "before_start", "billing") > 0
    assert row["verdict"] == "pass"


def test_a_group_that_cannot_form_leads_to_a_run(folder):
    sets = ["brokers=1", "orders.min.insync.replicas=1", "cluster.config.offsets.topic.replication.factor=3"]
    done = folder.run("review", "s.yaml", *options(sets))
    assert done.returncode == 2
    command = shlex.split(done.stderr.splitlines()[-1])
    assert (command[:2], folder.run(*command[1:]).returncode) == (["kafkasim", "run"], 0)


# --- A row shows what its fault adds


def test_a_retry_topic_fails_the_order_only_without_a_fault(folder):
    sets = ["topics.retry=" + SAFE_TOPIC, RETRIES % ("5%", "5s"), "key=uniform(20)"]
    found = rows(folder.review(*sets, only=["member-crash"]))
    assert [failed_goals(found[name]) for name in ("none", "member-crash")] == [{"order"}, set()]
    accepted = folder.review(*sets, text=with_goals("{ order: null }"), only=["member-crash"])
    assert accepted["verdict"] == "pass"
    assert "processed again" in rows(accepted)["member-crash"]["columns"]["harm"]


def test_a_long_retry_delay_hides_no_outage(folder):
    sets = ["topics.retry=" + SAFE_TOPIC, RETRIES % ("5%", "2min"), "key=null", "session.timeout.ms=120000"]
    found = rows(folder.review(*sets, only=["member-crash", "broker-freeze"], more=["--seeds", "1"]))
    assert [failed_goals(found[name]) for name in ("none", "broker-freeze", "member-crash")] == [
        set(), set(), {"recovery"}]


@pytest.mark.parametrize(("sets", "goals", "failed"), [
    ([], "{}", {"duplicates"}),
    ([], "{ order: null }", {"duplicates"}),
    ([], "{ duplicates: null }", set()),
    (["consumers.billing.deduplicate=id"], "{}", set()),
    (["consumers.billing.deduplicate=offset"], "{}", {"duplicates"}),
    (["consumers.billing.deduplicate=id", "consumers.mail={ topics: [orders] }"], "{}", {"duplicates"}),
    (["consumers=null"], "{}", {"duplicates"}),
    (["consumers.billing={ topics: [out], deduplicate: id }", "topics.out=" + SAFE_TOPIC, PIPELINE], "{}", set()),
])
@pytest.mark.sampled(3)
def test_duplicates_fail_unless_each_reader_skips_them(folder, sets, goals, failed):
    review = folder.review("shop.enable.idempotence=false", "shop.max.in.flight.requests.per.connection=1", *sets,
                           text=with_goals(goals), only=["dropped-acks"], more=["--seeds", "1"])
    assert failed_goals(rows(review)["dropped-acks"]) == failed
    assert figure(rows(review)["dropped-acks"]["runs"][0], "duplicated", "shop") > 0


@pytest.mark.parametrize("goal", ["recovery(billing) < 2min", "2min > recovery(billing)",
                                  '{ twice: "2min > recovery(billing)" }'])
@pytest.mark.sampled(3)
def test_an_own_recovery_goal_is_judged_per_step(folder, goal):
    text = with_goals(f"{{ recovery: {goal} }}")
    text += "  faults: { Twice: [{ freeze: billing, for: 5s }, { at: 150s, freeze: billing, for: 5s }] }\n"
    review = folder.review(text=text, more=["--seeds", "1"])
    assert figure(rows(review)["twice"]["runs"][0], "recovery", "billing") > 120
    assert review["verdict"] == "pass"
