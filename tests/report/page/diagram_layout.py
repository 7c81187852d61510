#!/usr/bin/env python3
"""Checks the cluster diagram at every step and on a phone: no text is covered, and the drawing matches its frame."""

import argparse
import os
import pathlib
import random
import subprocess
import sys
import tempfile
from collections.abc import Iterator

from browser import Browser

HERE = pathlib.Path(__file__).resolve().parent
SAMPLE_SIZE = 2 if os.environ.get("KAFKASIM_QUICK") else 12
WIDTH, STAGE_WIDTH, PHONE_WIDTH = 1366, 830, 360
STAGE_HEIGHT = 380
OTHER_FOLDERS = ("reality", "studies", "exercises")
ENTER = "\ue007"
MAIN = "const in_main = (() => {"
# The test draws its own diagrams, so the report's entry point only exports the class.
TEST_MAIN = MAIN + 'Object.assign(window, in_cluster_view); document.body.dataset.ready = "yes"; return;'
# The other fonts of the page have the widths of Helvetica, for which the sizes in this test hold.
FONT_WITH_OWN_WIDTHS = '"Helvetica Neue", '

CROWDED = """
name: long names, many clients, and a network partition whose sides are not adjacent
duration: 40s
cluster: { brokers: 5, controllers: 3, racks: { eu-central-1a: [1, 4], eu-central-1b: [2, 5], eu-central-1c: [3] } }
topics: { orders-of-all-european-customers: { partitions: 8 } }
producers:
  checkout-service-of-the-web-shop: { topic: orders-of-all-european-customers, rate: 80/s, key: uniform(99) }
  app: { topic: orders-of-all-european-customers, rate: 80/s, key: uniform(99), config: { acks: 1 } }
  import: { topic: orders-of-all-european-customers, rate: 20/s, config: { acks: 0 } }
  support: { topic: orders-of-all-european-customers, rate: 5/s }
consumers:
  billing-and-accounting-department: { topics: [orders-of-all-european-customers], members: 6 }
  search: { topics: [orders-of-all-european-customers], members: 2 }
  audit: { topics: [orders-of-all-european-customers] }
  mail: { topics: [orders-of-all-european-customers] }
  fraud: { topics: [orders-of-all-european-customers] }
timeline:
  - { at: 10s, isolate: [broker 2, broker 4], except: clients, for: 20s }
  - { at: 12s, cut: broker 1, from: app, direction: out, for: 15s }
  - { at: 14s, freeze: search/2, for: 15s }
  - { at: 15s, crash: billing-and-accounting-department/3 }
variants:
  five-brokers: {}
  one-partition: { topics.orders-of-all-european-customers.partitions: 1 }
  shared-lanes: { topics.orders-of-all-european-customers.partitions: 40 }
"""
LARGE = """
name: more brokers than columns
duration: 35s
cluster: { brokers: 20 }
topics: { orders: { partitions: 100 } }
producers: { shop: { topic: orders, rate: 500/s, key: uniform(5000) } }
consumers: { billing: { topics: [orders], members: 12 } }
timeline:
  - { at: 12s, crash: broker 17, for: 15s }
"""
# These clusters must fit into a stage. SMALL_FAULTS checks all their frames.
SMALL = """
name: three brokers, a producer and a group
start: warm
duration: 20s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { checkout: { topic: orders, rate: 50/s, burst: 10, key: uniform(10), config: { acks: 1 } } }
consumers: { shipping: { topics: [orders], process: 5ms } }
variants:
  split:
    timeline: [{ at: 5s, partition: [[broker 1, broker 2], [broker 3, controller 101]] }]
  round-robin:
    topics.orders.assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]
    producers.checkout.partition: round_robin
    consumers.shipping.members: 2
  few-records:
    topics.orders.assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]
    producers.checkout: { rate: 2/s, burst: 1, count: 24, key: sequence(4), partition: round_robin }
    consumers.shipping.members: 3
    timeline: [{ at: 3.9s, slow: shipping/1, process: 3s }]
"""
SMALL_FAULTS = """
return testRuns.flatMap(({ label, run }) => {
  const stage = document.body.firstChild;
  stage.replaceChildren();
  const view = new ClusterView(stage, run, run.diagram, { onPick() {} });
  return run.diagram.frames.flatMap(frame => {
    view.show(frame);
    return smallClusterFaults(view, frame).map(fault => `${label} at ${frame.t} s: ${fault}`);
  });
});
"""

# Draws each step of each run, also with an opened partition. The first argument multiplies all counts, and the
# second is the width of a phone.
CHECK_STEPS = """
const counts = /^(sent|acked|failed|waiting|lost|start|end|only_here|diverged|watermark|unstable|unread|redelivered)$/;
const scaled = value => Array.isArray(value) ? value.map(scaled) : value && value * arguments[0];
window.testRuns = window.testRuns || JSON.parse(document.getElementById("data").textContent).runs;
window.picks = [];
return testRuns.flatMap(({ label, run }) => {
  const diagram = JSON.parse(JSON.stringify(run.diagram), (key, value) => counts.test(key) ? scaled(value) : value);
  document.body.replaceChildren(document.createElement("div"));
  document.body.className = arguments[1] ? "" : "screen";
  document.body.firstChild.className = "screen-diagram";
  const options = { onPick: target => picks.push(target), stackWidth: arguments[1] };
  window.view = new ClusterView(document.body.firstChild, run, diagram, options);
  const check = mode => diagram.steps.flatMap((step, i) => {
    view.show(diagram.frames[step.frame]);
    return diagramFaults(view, diagram.frames[step.frame], run.scenario.startsWith("long names"))
      .map(fault => `${label}${mode}, step ${i + 1}: ${fault}`);
  });
  const toggle = () => view.svg.querySelector("[data-open]")?.dispatchEvent(new Event("click", { bubbles: true }));
  const faults = check("");
  if (toggle()) faults.push(...check(" (opened)"));
  toggle();
  return faults;
});
"""


def open_report(browser: Browser, program: str, scenario: pathlib.Path, folder: pathlib.Path) -> None:
    page = folder / f"{scenario.stem}.html"
    result = subprocess.run([program, "report", scenario, "-o", page], capture_output=True, text=True, check=False)
    if not page.exists():
        sys.exit(f"{scenario}: {result.stderr}")
    page.write_text(page.read_text().replace(MAIN, TEST_MAIN).replace(FONT_WITH_OWN_WIDTHS, ""))
    browser.open(page)
    browser.run((HERE / "diagram_checks.js").read_text())
    page.unlink()


def keyboard_faults(browser: Browser) -> Iterator[str]:
    """Operates the first variant of CROWDED."""
    def press(selector: str) -> None:
        browser.run("view.svg.querySelector(arguments[0]).focus()", selector)
        browser.keys(ENTER)

    browser.run("testRuns.length = 1;" + CHECK_STEPS, 1)
    press('[data-pick=broker][data-name="broker 2"]')
    browser.run("for (const frame of view.plan.diagram.frames) view.show(frame)")
    if browser.run("return document.activeElement.dataset.name") != "broker 2":
        yield "a new frame moves the focus"
    group = browser.find("[data-swap]").get_attribute("data-swap")
    press("[data-swap]")
    press('[data-open="3"]')
    if browser.run("return [view.plan.mainGroup, view.plan.lanes]") != [group, [3]]:
        yield "Enter does not choose the group and the partition"
    browser.keys(ENTER)
    if browser.run("return document.activeElement.dataset.open") != "3":
        yield "the focus does not return to the partition"
    if browser.run("return picks") != [{"kind": "broker", "name": "broker 2"}]:
        yield "onPick does not get exactly the broker"


def chosen_lessons(options: argparse.Namespace) -> list[pathlib.Path]:
    lessons = sorted(file for file in options.scenarios.glob("*/*.yaml") if file.parent.name not in OTHER_FOLDERS)
    if options.words:
        return [file for file in lessons if any(word in str(file) for word in options.words)]
    return lessons if options.all else random.Random(options.seed).sample(lessons, SAMPLE_SIZE)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("scenarios", type=pathlib.Path)
    parser.add_argument("words", nargs="*", help="check the lessons with one of these words in their path")
    parser.add_argument("--all", action="store_true", help="check all lessons")
    parser.add_argument("--seed", type=int, default=1, help="the seed of the sample")
    options = parser.parse_args()
    failed = 0
    with tempfile.TemporaryDirectory() as name, Browser() as browser:
        folder = pathlib.Path(name)
        crowded, large, small = (folder / f"{stem}.yaml" for stem in ("crowded", "large", "small"))
        small.write_text(SMALL)
        crowded.write_text(CROWDED)
        large.write_text(LARGE)
        scenarios = [crowded, large, small, *chosen_lessons(options)]
        browser.driver.set_script_timeout(300)
        for scenario in scenarios:
            open_report(browser, options.program, scenario, folder)
            browser.size(PHONE_WIDTH, reduced_motion=True)
            faults = [f"on a phone, {fault}" for fault in browser.run(CHECK_STEPS, 1, PHONE_WIDTH)]
            browser.size(STAGE_WIDTH, STAGE_HEIGHT, reduced_motion=True)
            faults += [f"in a stage, {fault}" for fault in browser.run(CHECK_STEPS, 1)]
            if scenario == small:
                faults += browser.run(SMALL_FAULTS)
            browser.size(WIDTH, 768, reduced_motion=True)
            faults += browser.run(CHECK_STEPS, 1)
            if scenario == crowded:
                faults += browser.run(CHECK_STEPS, 7_654_321)
                faults += keyboard_faults(browser)
            faults += browser.console_messages()
            failed += bool(faults)
            for fault in faults:
                print(f"{scenario.stem}: {fault}", flush=True)
    print(f"{len(scenarios)} scenarios, {failed} with faults")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
