"""Checks `kafkasim review`: its verdicts on unsafe designs and their repairs, `--fault`, own goals, and its outputs."""
import csv
import io
import json
import pathlib
import signal
import subprocess
import time

import pytest
import yaml

ROOT = pathlib.Path(__file__).resolve().parents[4]
STANDARD = list(yaml.safe_load((ROOT / "scenarios/standard-faults.yml").read_text()))
SAFE = """\
name: Orders
cluster: { config: { offsets.topic.num.partitions: 1 } }
topics: { orders: { partitions: 3, config: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: 10/s, key: uniform(100) } }
consumers: { billing: { topics: [orders], members: 3, process: 20ms, config: { session.timeout.ms: 10000 } } }
"""
PIPELINE = "pipelines.copy={ from: orders, to: out, process: 200ms, instances: 3, delivery: %s }"
FAST_PIPELINE = "pipelines.copy={ from: orders, to: out, process: 5ms, delivery: at_least_once, config: { acks: %s } }"
WORKERS = "consumers.billing.workers={ threads: 2 }"


class Folder:
    def __init__(self, path):
        self.path = path

    def run(self, *arguments, text=SAFE):
        (self.path / "s.yaml").write_text(text)
        return subprocess.run(["kafkasim", *arguments], cwd=self.path, input=text, capture_output=True, text=True,
                              check=False)

    def review(self, *sets, only=None, text=SAFE, more=()):
        """Returns the JSON. `only` removes all other standard faults, which saves time."""
        if only is not None:
            removed = ", ".join(f"{name}: null" for name in STANDARD if name not in only)
            text += ("" if "review:" in text else "review:\n") + f"  faults: {{ {removed} }}\n"
        done = self.run("review", "s.yaml", "--json", *options(sets), *more, text=text)
        assert done.returncode in (0, 1, 4), done.stderr
        review = json.loads(done.stdout)
        assert done.returncode == {"pass": 0, "fail": 1, "not_tested": 4}[review["verdict"]]
        return review


def options(sets):
    return [word for one in sets for word in ("--set", one)]


def rows(review, design=0):
    return {row["fault"]: row for row in review["designs"][design]["rows"]}


def failed_goals(row):
    return {failure["goal"] for run in row["runs"] for failure in run["failures"]}


def figure(run, name, client):
    return next(one["value"] for one in run["figures"] if (one["name"], one["client"]) == (name, client))


@pytest.fixture
def folder(tmp_path):
    return Folder(tmp_path)


def test_a_safe_design_passes_each_standard_fault(folder):
    review = folder.review("cluster.racks=[a, b, c]", "cluster.controllers=3", "consumers.billing.rack=[a, b, c]")
    assert {name: row["verdict"] for name, row in rows(review).items()} == dict.fromkeys(["none", *STANDARD], "pass")


@pytest.mark.parametrize(("fault", "goal", "unsafe", "repair"), [
    ("power-loss", "missing", ["replication.factor=1", "orders.min.insync.replicas=1"], []),
    ("last-copy", "missing", ["replication.factor=2", "orders.min.insync.replicas=1"], []),
    ("last-copy", "missing", ["orders.min.insync.replicas=1"], []),
    ("broker-gone", "missing", ["orders.min.insync.replicas=3"], []),
    ("slow-then-crash", "missing", [WORKERS], [WORKERS, "consumers.billing.commit=sync"]),
    ("slow-then-crash", "missing", ["consumers.billing.commit=before"], ["consumers.billing.commit=sync"]),
    ("clients-only", "missing", ["acks=1"], []),
    ("dropped-acks", "duplicates", ["enable.idempotence=false"], []),
    ("slow-then-crash", "missing", ["topics.out={}", PIPELINE % "at_most_once"],
     ["topics.out={}", PIPELINE % "transactional"]),
    ("clients-only", "missing", ["topics.out={}", FAST_PIPELINE % "1"], ["topics.out={}", FAST_PIPELINE % "all"]),
    ("broker-gone", "recovery", ["cluster.config.offsets.topic.replication.factor=1"], []),
    ("zone", "recovery", ["cluster.racks=[a]", "controllers=3"], ["cluster.racks=[a, b, c]", "controllers=3"]),
    # The weak topic has few records, and the second group has the weak commit.
    ("last-copy", "missing", ["cluster.brokers=6", "topics.audit={}", "producers.log={ topic: audit, rate: 1/s }"], []),
    ("slow-then-crash", "missing", ["consumers.mail={ topics: [orders], process: 1ms, commit: before }"], []),
])
@pytest.mark.sampled(2)
def test_an_unsafe_design_fails_its_row_and_its_repair_passes(folder, fault, goal, unsafe, repair):
    assert goal in failed_goals(rows(folder.review(*unsafe, only=[fault]))[fault])
    assert rows(folder.review(*repair, only=[fault]))[fault]["verdict"] == "pass"


@pytest.mark.parametrize("traffic", ["rate=2/min", "burst=200", "rate=on_off(10/s, 1s, 25s)", "count=5"])
def test_a_fault_meets_a_record_of_rare_traffic(folder, traffic):
    review = folder.review("producers.shop." + traffic, "orders.min.insync.replicas=1",
                           "consumers.billing.commit=before", only=["last-copy", "slow-then-crash"])
    assert [failed_goals(rows(review)[name]) for name in ("last-copy", "slow-then-crash")] == [{"missing"}] * 2


@pytest.mark.parametrize(("fault", "change"), [
    ("slow-member", "consumers.billing.process=null"),
    ("double-load", "producers.shop.rate=1/min"),
    ("member-crash", "consumers.billing.start=manual"),
])
def test_a_row_without_a_test_is_no_pass(folder, fault, change):
    review = folder.review(change, only=[fault])
    assert rows(review)[fault]["verdict"] == "not_tested"
    assert review["verdict"] != "pass"
    assert rows(review)[fault]["reason"]


def test_a_long_rolling_deployment_is_judged_by_its_steps(folder):
    row = rows(folder.review("members=20", "partitions=20", only=["deploy"]))["deploy"]
    assert row["verdict"] == "pass"
    assert max(figure(run, "recovery", "billing") for run in row["runs"]) > 60


def test_only_retry_topics_make_the_order_between_topics_a_harm(folder):
    two_topics = ["topics.more={ partitions: 3 }", "producers.shop={ topic: null, topics: [orders, more] }",
                  "consumers.billing.topics=[orders, more]", "key=uniform(2)", "process=120ms"]
    row = rows(folder.review(*two_topics, only=["broker-freeze"]))["broker-freeze"]
    assert "order" not in failed_goals(row)
    assert any(figure(run, "out_of_key_order", "billing") > 0 for run in row["runs"])
    retries = "consumers.billing.on.failure={ fail: 10%, fail.times: 1, retry_topics: [{ topic: more, delay: 5s }] }"
    assert "order" in failed_goals(rows(folder.review("topics.more={}", retries, "key=uniform(2)", only=[]))["none"])


@pytest.mark.soak
def test_why_confirms_a_repair_that_shortens_the_run(folder):
    done = folder.run("why", "s.yaml", "failed", "--set", "orders.min.insync.replicas=3", "--fault", "broker-gone",
                      "--seeds", "1", "--json")
    outcomes = {change["set"]: change["outcome"] for change in json.loads(done.stdout)["changes"]}
    assert outcomes["topics.orders.config.min.insync.replicas=2"] == "saves"


def test_a_group_that_falls_behind_fails_without_a_fault(folder):
    review = folder.review("consumers.billing.process=600ms", only=["broker-freeze"])
    assert [failed_goals(rows(review)[name]) for name in ("none", "broker-freeze")] == [{"recovery"}] * 2


def test_a_long_tail_of_processing_times_is_no_failure(folder):
    sets = ["rate=poisson(8/s)", "process=lognormal(30ms, p99 600ms)", "consumers.billing.commit=sync"]
    assert folder.review(*sets, only=["slow-broker", "dropped-acks"], more=["--seeds", "6"])["verdict"] == "pass"


def test_a_transactional_pipeline_is_judged_by_its_output(folder):
    pipeline = ("pipelines.copy={ from: orders, to: out, process: 5ms, instances: 2, delivery: exactly_once_v2, "
                "transaction: { every: 100ms }, config: { transaction.timeout.ms: 10000 } }")
    sets = ["topics.out={ config: { min.insync.replicas: 2 } }", pipeline]
    review = folder.review(*sets, only=["broker-restarts", "broker-freeze", "deploy"])
    assert review["verdict"] == "pass"
    # The offsets that a moving coordinator has not loaded yet are still committed.
    assert max(figure(run, "peak_age", "copy") for run in rows(review)["broker-restarts"]["runs"]) < 5


def test_records_that_the_application_aborts_are_not_missing(folder):
    sets = ["producers.shop.transaction={ every: 5 records, abort: 50% }", "producers.shop.config.transactional.id=tx",
            "linger.ms=1000", "isolation.level=read_committed"]
    row = rows(folder.review(*sets, only=[]))["none"]
    assert all(figure(run, "failed", "shop") > 0 for run in row["runs"])
    assert row["verdict"] == "pass"


@pytest.mark.parametrize("fault", ["member-crash", "zone"])
def test_each_run_has_another_target_and_time(folder, fault):
    runs = rows(folder.review("cluster.racks=[a, b, c]", only=[fault]))[fault]["runs"]
    entries = [yaml.safe_load(run["timeline"])[0] for run in runs]
    assert len({entry["at"] for entry in entries}) == 3
    assert len({str(entry.get("crash") or entry["power_loss"]) for entry in entries}) == 3


def test_the_busiest_member_comes_first(folder):
    run = rows(folder.review("producers.shop.key=hot(90%, 100)", only=["member-crash"]))["member-crash"]["runs"]
    peaks = [figure(one, "peak_lag", "billing") for one in run]
    assert peaks[0] > 3 * max(peaks[1:])


@pytest.mark.sampled(6)
@pytest.mark.parametrize("fault", ["none", *(name for name in STANDARD if name not in ("zone", "controller-crash"))])
def test_run_with_a_fault_has_the_figures_of_the_row(folder, fault):
    row = rows(folder.review("acks=1", only=[fault]))[fault]
    for run in row["runs"]:
        seed = [] if run["seed"] == row["worst_seed"] else ["--seed", str(run["seed"])]
        result = json.loads(folder.run("run", "s.yaml", "--set", "acks=1", "--fault", fault, "--json", *seed).stdout)
        assert result["seed"] == run["seed"]
        measured = {one["metric"]: one["value"] for one in result["measurements"]}
        reviewed = {f"{one['name']}({one['client']})": one["value"] for one in run["figures"]}
        shared = measured.keys() & reviewed.keys()
        assert {"lost(shop)", "outage(shop)", "peak_lag(billing)"} <= shared
        assert {name: reviewed[name] for name in shared} == {name: measured[name] for name in shared}


def test_each_command_takes_a_fault(folder):
    fault = ["--fault", "dropped-acks", "--set", "acks=1"]
    for command in (["why"], ["state", "--at", "6s"], ["plot", "-o", "p.svg"], ["report", "-o", "r.html"],
                    ["run", "--out", "kept"]):
        assert folder.run(command[0], "s.yaml", *command[1:], *fault).returncode == 0, command
    again = json.loads(folder.run("run", "kept", "--json").stdout)
    assert again["fingerprint"] == json.loads((folder.path / "kept/result.json").read_text())["fingerprint"]
    assert again["timeline"][0]["verb"] == "drop"


def test_own_goals_and_faults(folder):
    text = SAFE + """\
review:
  goals:
    order: null
    recovery: recovery(billing) < 5s
    Fast without a fault: { none: "time_to_processed(billing, p99) < 1ms" }
  faults:
    The database stalls: [{ slow: billing, process: 1s, for: 10s }]
    Nothing to thaw: [{ thaw: broker 1 }]
""" + "".join(f"    {name}: null\n" for name in STANDARD if name != "last-copy")
    review = folder.review(text=text)
    assert {goal["name"]: goal["failed"] for goal in review["designs"][0]["goals"]} == {
        "missing": [], "duplicates": [], "recovery": ["the-database-stalls"], "Fast without a fault": ["none"],
        "expect": []}
    assert rows(review)["nothing-to-thaw"]["verdict"] == "not_tested"
    assert folder.run("run", "s.yaml", "--fault", "The database stalls", text=text).returncode == 1


def test_the_own_timeline_is_one_row_with_its_expectations(folder):
    text = SAFE + "duration: 20s\ntimeline: [{ at: 1s, crash: broker 1, for: 2s }]\nexpect: [sent(shop) < 10]\n"
    review = folder.review(text=text, only=["broker-freeze"])
    assert "expect" in failed_goals(rows(review)["timeline"])
    assert rows(review)["broker-freeze"]["verdict"] == "pass"


def test_the_own_timeline_gets_traffic_until_the_clients_have_recovered(folder):
    text = SAFE + "duration: 4s\ntimeline: [{ at: 1s, crash: leader of orders-0, for: 2s }]\n"
    text += "expect: [sent(shop) == 40]\n"
    row = rows(folder.review("start=warm", text=text, only=[]))["timeline"]
    assert row["verdict"] == "pass"
    assert all(figure(run, "recovery", "billing") > 4 for run in row["runs"])


@pytest.mark.parametrize(("section", "line"), [
    ("goals: { fast: lost(shp) == 0 }", 7),
    ("goals: { fast: { broker-crsh: lost() == 0 } }", 7),
    ("goals: { recovry: null }", 7),
    ("goals: [lost() == 0]", 7),
    ("faults: { broker-crsh: null }", 7),
    ("faults:\n    Down: [{ crash: broker 9 }]", 8),
    ("faults:\n    Down: crash", 8),
    ("fault: {}", 7),
])
def test_an_error_under_review_has_its_line(folder, section, line):
    for command in ("review", "check"):
        done = folder.run(command, "s.yaml", text=f"{SAFE}review:\n  {section}\n")
        assert (done.returncode, f"s.yaml:{line}:" in done.stderr) == (2, True), done.stderr


@pytest.mark.parametrize("arguments", [
    ["review", "s.yaml", "--set", "producers.shop.rate=null"],
    ["review", "s.yaml", "-o", "table.gif"],
    ["review", "s.yaml", "--seeds", "0..2"],
    ["run", "s.yaml", "--fault", "earthquake"],
    ["run", "s.yaml", "--fault", "zone"],
    ["run", "s.yaml", "--fault", "isolated", "--seeds", "3"],
])
def test_bad_arguments_have_status_2(folder, arguments):
    done = folder.run(*arguments)
    assert (done.returncode, done.stdout) == (2, "")


def test_all_outputs_have_the_same_cells(folder):
    text = SAFE.replace("Orders", "'=<b>Orders</b> | *1*'") + "review:\n  faults: { " + ", ".join(
        f"{name}: null" for name in STANDARD if name not in ("clients-only", "dropped-acks")) + " }\n"
    vary = ["--vary", "acks=0,all"]
    review = folder.review(text=text, more=[*vary, "--jobs", "1"])
    terminal = folder.run("review", "-", *vary, "--table", "page.md", "-o", "table.svg", text=text).stdout
    page, picture = ((folder.path / name).read_text() for name in ("page.md", "table.svg"))
    for design in range(2):
        for name in ("clients-only", "dropped-acks"):
            assert all(rows(review, design)[name]["cell"]["text"] in output for output in (terminal, page, picture))
    assert rows(review)["dropped-acks"]["verdict"] == "not_applicable"
    assert "<b>" not in page + picture and "(table.svg)" in page
    table = list(csv.DictReader(io.StringIO(folder.run("review", "s.yaml", *vary, "--table", "csv", text=text).stdout)))
    figures = [one for design in review["designs"] for row in design["rows"] for run in row["runs"]
               for one in run["figures"]]
    assert [float(line["value"]) for line in table if line["kind"] == "figure"] == [one["value"] for one in figures]


@pytest.mark.soak
def test_an_interrupt_prints_the_finished_rows(folder):
    (folder.path / "s.yaml").write_text(SAFE + "review:\n  faults:\n    Endless: [{ crash: broker 1, for: 1000h }]\n")
    with subprocess.Popen(["kafkasim", "review", "s.yaml", "--json"], cwd=folder.path, stdout=subprocess.PIPE) as child:
        time.sleep(3)
        child.send_signal(signal.SIGINT)
        verdicts = {name: row["verdict"] for name, row in rows(json.loads(child.communicate()[0])).items()}
    assert (child.returncode, verdicts["none"], verdicts["endless"]) == (130, "pass", "pending")


@pytest.mark.parametrize(("goal", "verdict"), [
    ("recovery(billing) < 10s", "pass"),
    ("recovery(billing) < 500ms", "fail"),
    ('{ deploy: "recovery(billing) < 10s" }', "fail"),
])
def test_a_rolling_restart_meets_a_recovery_goal_per_step(folder, goal, verdict):
    text = SAFE + f"review:\n  goals: {{ recovery: {goal} }}\n"
    row = rows(folder.review("members=6", "partitions=6", only=["deploy"], text=text))["deploy"]
    assert max(figure(run, "recovery", "billing") for run in row["runs"]) > 10
    assert 0.5 < max(figure(run, "step_recovery", "billing") for run in row["runs"]) < 10
    assert row["verdict"] == verdict


def test_the_table_is_printed_before_the_search_for_changes(folder):
    (folder.path / "s.yaml").write_text(SAFE.replace("min.insync.replicas: 2", "min.insync.replicas: 1"))
    with subprocess.Popen(["kafkasim", "review", "s.yaml", "--fix", "--jobs", "1"], cwd=folder.path, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as child:
        next(line for line in child.stdout if line.startswith("FAIL"))
        child.send_signal(signal.SIGINT)
        rest = child.stdout.read()
    assert (child.returncode, "min.insync.replicas=2" in rest) == (130, False)


def test_the_page_has_the_conditions_of_a_goal_and_the_changed_settings(folder):
    removed = ", ".join(f"{name}: null" for name in STANDARD)
    text = SAFE + f'review:\n  faults: {{ {removed} }}\n  goals: {{ Fast: {{ none: "outage(shop) <= 250ms" }} }}\n'
    page = folder.run("review", "s.yaml", "--table", "md", "--set", "shop.linger.ms=7", text=text).stdout
    lines = page.splitlines()
    assert any("Fast" in line and "250ms" in line and "none" in line for line in lines)
    assert "- shop.linger.ms=7" in lines
