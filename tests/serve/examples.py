"""Runs `kafkasim test` on the examples of docs/examples/bugs."""

import concurrent.futures
import json
import shlex

from served import EXAMPLES, kafkasim

CLUSTER = EXAMPLES / "bugs" / "cluster.yaml"
# Each example, the bug that its faulty version has, and the schedule that shows it.
BUGS = {
    "weak_acks": ("lost", "lagging-followers"),
    "no_idempotence": ("duplicated", "lost-produce-response"),
    "ignored_errors": ("ignored-error", "rejected-records"),
    "no_flush": ("unfinished-send", "long-outage"),
    "resend": ("resent", "late-produce-response"),
    "early_commit": ("unprocessed", "kill-after-commit"),
    "slow_handler": ("poll-timeout", "baseline"),
    "read_uncommitted": ("aborted-read", "baseline"),
    "relay": ("redelivered", "kill-before-commit"),
}


def run_example(folder, program, name, version, *options):
    """Returns the report. `program` has the words that start the examples of one client library."""
    command = [*program, name, version]
    if name in ("early_commit", "relay"):
        words = ["--worker", shlex.join(command), "--feed", "orders"]
    else:
        words = ["--", *command]
    done = kafkasim("test", CLUSTER, "--json", "--out", folder, *options, *words, status=None, timeout=600)
    report = json.loads(done.stdout)
    assert report["exit_status"] == done.returncode
    return report


def problem_of(report, name, version):
    """Returns "" if the faulty version has its bug in its schedule, or if the correct one has not even a warning."""
    bug, schedule = BUGS[name]
    statuses = {one["name"]: one["status"] for one in report["schedules"]}
    found = {(one["name"], its["id"], its["proven"]) for one in report["schedules"] for its in one["bugs"]}
    if version == "faulty":
        holds = report["exit_status"] == 1 and (schedule, bug, True) in found
    else:
        holds = report["exit_status"] == 0 and not found and statuses[schedule] in ("ok", "reported")
    return "" if holds else f"{name} {version}: {statuses} {found}"


def check_examples(folder, program, cases, at_once):
    """Each case is an example, a version, and whether it runs all schedules instead of its own."""

    def check(number):
        name, version, whole = cases[number]
        options = () if whole else ("--only", BUGS[name][1], "--outage", "3s")
        return problem_of(run_example(folder / str(number), program, name, version, *options), name, version)

    with concurrent.futures.ThreadPoolExecutor(at_once) as pool:
        assert [problem for problem in pool.map(check, range(len(cases))) if problem] == []
