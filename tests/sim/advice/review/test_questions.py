"""Checks the questions that `kafkasim review` answers: `--boundary`, `load`, two files, one fault, and the alerts."""
import csv
import json

import pytest
from test_review import STANDARD, Folder, figure, rows

# Each member can process 10 records a second, so 25 records a second need three members, and 3 members allow 30.
DESIGN = """\
name: Orders
cluster: { config: { offsets.topic.num.partitions: 1 } }
topics: { orders: { partitions: 6, config: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: 25/s, partition: round_robin } }
consumers: { billing: { topics: [orders], members: 3, process: 100ms, config: { session.timeout.ms: 10000 } } }
"""
LIGHT = DESIGN.replace("25/s", "5/s")
ALERTS = """\
monitoring:
  every: 1s
  alerts:
    Replicas: { when: under_replicated() > 0, for: 5s }
    Always: { when: members(billing) > 1, for: 1min }
    Count: { when: sent(shop) > 250 }
"""


@pytest.fixture
def folder(tmp_path):
    return Folder(tmp_path)


def ranges(review):
    return [(one["from"], one["to"], one["verdict"]) for one in review["boundary"]["ranges"]]


def search(folder, boundary, *sets, only=()):
    return folder.review(*sets, only=only, text=DESIGN, more=["--boundary", boundary, "--seeds", "1"])


def test_the_search_finds_the_fewest_members(folder):
    review = search(folder, "members=1..6")
    assert (ranges(review), review["boundary"]["answer"]) == ([("1", "2", "fail"), ("3", "6", "pass")], "3")
    assert [design["name"] for design in review["designs"]] == ["members=2", "members=3", "members=6"]


@pytest.mark.parametrize(("members", "highest_load"), [(3, "1"), (6, "2")])
def test_the_search_finds_the_highest_load(folder, members, highest_load):
    more = ["--boundary", "load=1..3", "--precision", "0.5", "--seeds", "1"]
    assert folder.review(f"members={members}", only=[], text=DESIGN, more=more)["boundary"]["answer"] == highest_load


def test_the_search_goes_down_if_the_own_load_fails(folder):
    # One member allows 0.4 times the load. A slight overload needs a longer run to show.
    assert search(folder, "load=1..2", "members=1")["boundary"]["answer"] in ("0.3", "0.4")


def test_the_search_shows_a_window(folder):
    # With 4 partitions, one of the 3 members has half of the records.
    assert ranges(search(folder, "partitions=2..6")) == [
        ("2", "2", "fail"), ("3", "3", "pass"), ("4", "4", "fail"), ("5", "6", "pass")]


def test_no_range_holds_by_its_probes_alone(folder):
    # The faults with the longest recovery hold with any value, so only a whole review finds the lost records.
    sets = ["rate=5/s", "shop.acks=1", "retries=0"]
    review = search(folder, "members=2..4", *sets, only=["member-crash", "deploy", "dropped-acks", "broker-freeze"])
    assert (ranges(review), review["boundary"]["answer"], review["verdict"]) == ([("2", "4", "fail")], None, "fail")


# Each rate sends 100 records in 10 s.
@pytest.mark.parametrize("rate", [
    "10/s",
    "600/min",
    '"on_off(20/s, 1s, 1s)"',
    "[{ for: 5s, rate: 4/s }, { for: 5s, rate: 8/s..24/s }]",
])
def test_load_multiplies_each_form_of_a_rate(folder, rate):
    text = DESIGN.replace("25/s", rate) + "duration: 10s\nexpect: [sent(shop) between 145 and 155]\n"
    assert folder.run("run", "s.yaml", "--set", "load=1.5", text=text).returncode == 0


@pytest.mark.parametrize(("arguments", "named"), [
    (["review", "s.yaml", "--boundary", "members"], "LOW..HIGH"),
    (["review", "s.yaml", "--boundary", "members=8..2"], "LOW below HIGH"),
    (["review", "s.yaml", "--boundary", "membres=1..8"], "membres"),
    (["review", "s.yaml", "--boundary", "replication.factor=2..9"], "replication.factor=9"),
    (["review", "s.yaml", "--fault", "zoen"], "zone"),
    (["review", "s.yaml", "s.yaml", "--vary", "acks=1,all"], "--vary"),
    (["review", "s.yaml", "--table", "missing/review.md"], "missing"),
    (["run", "s.yaml", "--set", "load=much"], "load"),
    (["run", "s.yaml", "--vary", "load=1,2", "--set", "rate=3/s"], "--vary load"),
])
def test_a_wrong_question_names_its_cause(folder, arguments, named):
    done = folder.run(*arguments, text=DESIGN)
    assert (done.returncode, done.stdout, named in done.stderr) == (2, "", True)


def compare(folder, old, new, *more):
    removed = ", ".join(f"{name}: null" for name in STANDARD if name not in ("last-copy", "member-crash", "deploy"))
    for name, text in (("old.yaml", old), ("new.yaml", new)):
        (folder.path / name).write_text(f"{text}review: {{ faults: {{ {removed} }} }}\n")
    return folder.run("review", "old.yaml", "new.yaml", "--seeds", "2", *more)


def test_two_files_differ_in_their_settings_and_rows(folder):
    old = LIGHT.replace(", config: { min.insync.replicas: 2 }", "")
    done = compare(folder, old, LIGHT.replace("10000", "20000"), "--json", "--table", "page.md")
    review = json.loads(done.stdout)
    settings = review["comparison"]["settings"]
    assert [(one["before"], one["after"]) for one in settings] == [("1", "2"), ("10000", "20000")]
    changes = {(row["fault"], row["change"]) for row in review["comparison"]["rows"]}
    assert {("last-copy", "better"), ("member-crash", "worse")} <= changes
    assert not {fault for fault, _ in changes} & {"none", "deploy"}
    assert ([design["verdict"] for design in review["designs"]], done.returncode) == (["fail", "pass"], 0)
    assert "10000" in (folder.path / "page.md").read_text()


def test_another_name_is_no_difference(folder):
    review = json.loads(compare(folder, LIGHT, LIGHT.replace("Orders", "Other"), "--json").stdout)
    assert review["comparison"] == {"settings": [], "rows": []}


def test_one_fault_has_the_runs_of_the_whole_review(folder):
    alone = folder.review(text=LIGHT, more=["--fault", "broker-freeze"])
    among_others = folder.review(text=LIGHT, only=["broker-freeze", "deploy"])
    assert (list(rows(alone)), alone["verdict"]) == (["none", "broker-freeze"], "pass")
    assert rows(alone)["broker-freeze"] == rows(among_others)["broker-freeze"]


@pytest.mark.parametrize("more", [[], ["--boundary", "members=2..3"], ["s.yaml"]])
def test_a_fault_that_does_not_apply_is_no_pass(folder, more):
    assert folder.run("review", "s.yaml", "--fault", "zone", "--seeds", "1", *more, text=LIGHT).returncode == 4


def test_one_fault_leaves_out_the_goals_of_other_rows(folder):
    text = LIGHT + 'review: { goals: { Writes: { broker-crash: "outage(shop) < 1s" } } }\n'
    assert folder.review(text=text, more=["--fault", "dropped-acks", "--seeds", "1"])["verdict"] == "pass"


def test_a_removed_alert_makes_a_row_worse(folder):
    alert = "monitoring: { every: 1s, alerts: { Late: { when: lag(billing) > 10 } } }\n"
    review = json.loads(compare(folder, LIGHT + alert, LIGHT, "--fault", "member-crash", "--json").stdout)
    assert [(row["fault"], row["change"]) for row in review["comparison"]["rows"]] == [("member-crash", "worse")]


def test_a_row_has_its_first_alert(folder):
    found = rows(folder.review(text=LIGHT + ALERTS, only=["broker-gone", "member-crash"], more=["--seeds", "1"]))
    [run] = found["broker-gone"]["runs"]
    # The controller fences the broker after 7 to 9 s, and the write outage ends then.
    assert run["alert"]["name"] == "Replicas"
    assert run["alert"]["delay"] == pytest.approx(figure(run, "outage", "shop") + 5, abs=2.5)
    # An alert that fires without a fault is no alert of a fault.
    assert "Always" in found["none"]["columns"]["alert"]
    assert "alert" not in found["member-crash"]["runs"][0]
    assert found["member-crash"]["columns"]["alert"] == "no alert"


def test_a_review_that_reaches_a_limit_writes_the_finished_rows(folder):
    text = LIGHT + "review:\n  faults:\n    Endless: [{ crash: broker 1, for: 1000h }]\n"
    done = folder.run("review", "s.yaml", "--fault", "endless", "--max-events", "200000", "--table", "t.csv", text=text)
    with (folder.path / "t.csv").open() as file:
        verdicts = {line["fault"]: line["verdict"] for line in csv.DictReader(file)}
    assert (done.returncode, verdicts) == (4, {"none": "pass", "endless": "pending"})
