#!/usr/bin/python3
"""Builds and breaks clusters with the mouse and the keyboard, as a user of the playground does.

Usage: clicks.py PROGRAM server|wasm     exits with 77 (skipped) without that engine
"""
from __future__ import annotations

import base64
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import time
import zlib
from typing import Any

from browser import Browser
from playgrounds import (
    WAIT_SECONDS,
    Keys,
    apply_action,
    change_settings,
    compared,
    open_menu,
    playground,
    shown_fingerprints,
    visit,
    wait,
)

LESSON = "acks-and-a-leader-crash"
CHANGED = "#screen .click-tools:not([hidden])"


class Session:
    def __init__(self, browser: Browser, program: str, address: str, folder: pathlib.Path) -> None:
        self.browser = browser
        self.program = program
        self.address = address
        self.folder = folder
        browser.driver.execute_cdp_cmd("Browser.setDownloadBehavior",
                                       {"behavior": "allow", "downloadPath": str(folder)})

    def press(self, name: str, root: str = "#screen") -> None:
        self.browser.find(f"{root} [data-do={name}]").click()

    def saved_result(self) -> Any:
        """Saves the scenario and runs the file. The run must pass, with a fingerprint that the page shows."""
        file = self.folder / "my-scenario.yaml"
        file.unlink(missing_ok=True)
        self.press("save")
        deadline = time.monotonic() + WAIT_SECONDS
        while not (file.exists() and file.stat().st_size) and time.monotonic() < deadline:
            time.sleep(0.05)
        result = json.loads(subprocess.check_output([self.program, "run", str(file), "--json"]))
        assert result["fingerprint"][:8] in shown_fingerprints(self.browser), file.read_text()
        return result

    def follow_link(self) -> None:
        self.browser.run("navigator.clipboard.writeText = async text => { window.copied = text; }")
        self.press("link")
        visit(self.browser, self.browser.run("return window.copied"), CHANGED)

    def start(self, cluster: str) -> None:
        visit(self.browser, self.address)
        self.press(cluster, "#start")
        assert wait(self.browser, "!document.body.classList.contains('empty')")

    def scenario(self) -> str:
        return self.browser.run("return document.querySelector('#draft textarea').value")


def lost(result: Any) -> int:
    return result["records"]["checkout"]["lost"]


def check_loss_and_fix(session: Session) -> None:
    browser = session.browser
    visit(browser, session.address)
    assert browser.run("return document.querySelector('#screen').getBoundingClientRect().bottom <= innerHeight + 1")
    healthy = shown_fingerprints(browser)
    apply_action(browser, "broker 1", "isolate-servers")
    assert browser.text("#screen [data-do=play]") == "Pause", "the replay does not continue"
    broken = shown_fingerprints(browser)
    count = lost(session.saved_result())
    assert count > 0 and f"{count:,}" in browser.text(".task")
    change_settings(browser, "checkout", "acks-all")
    assert lost(session.saved_result()) == 0 and "isolate" in session.scenario()
    assert compared(browser)["acknowledged, then lost"] == (f"{count:,}", "0")
    repaired = shown_fingerprints(browser)
    for view in ("course", "exercises", "search", "lessons"):
        session.press(view, "#start")
        assert not browser.find("#screen").is_displayed()
    browser.find(f"[data-file='{LESSON}.yaml']").click()
    assert wait(browser, "document.querySelectorAll('#screen [data-do=variant]').length === 3")
    session.press("cluster", "#start")
    assert shown_fingerprints(browser) == repaired, "a lesson has discarded the scenario"
    for earlier in (broken, healthy):
        session.press("undo")
        assert shown_fingerprints(browser) == earlier


def check_late_click_and_seed(session: Session) -> None:
    browser = session.browser
    visit(browser, session.address)
    browser.keys(Keys.END)
    apply_action(browser, "broker 1", "isolate-servers")
    first = session.saved_result()
    assert lost(first) > 0, "the run ends before the fault has an effect"
    change_settings(browser, "cluster", "seed-7")
    apply_action(browser, "shipping/1", "join")
    second = session.saved_result()
    assert second["seed"] != first["seed"]
    session.follow_link()
    assert shown_fingerprints(browser) == [second["fingerprint"][:8]]


def check_lag(session: Session) -> None:
    """More members remove the lag only with more partitions."""
    browser = session.browser
    session.start("lag")
    change_settings(browser, "shipping", "members-4")
    before, after = (int(figure.replace(",", "")) for figure in compared(browser)["lag, peak"])
    assert before > 2900 and after > 2900 and "partitions" in browser.text(".task")
    change_settings(browser, "orders", "partitions-4")
    assert int(compared(browser)["lag, peak"][1]) < 100


def check_protocols(session: Session) -> None:
    """An eager rebalance pauses all four partitions, and the other protocols only the one that moves."""
    session.start("rebalances")
    apply_action(session.browser, "shipping", "join")
    for protocol, paused in (("cooperative", 1), ("consumer", 1), ("eager", 4)):
        change_settings(session.browser, "shipping", f"protocol-{protocol}")
        pauses = session.saved_result()["groups"]["shipping"]["pauses"]
        assert len({pause["partition"] for pause in pauses}) == paused, protocol


def check_order(session: Session) -> None:
    session.start("order")
    change_settings(session.browser, "checkout", "partitioner-round-robin")
    kept, broken = compared(session.browser)["processed out of key order"]
    change_settings(session.browser, "checkout", "partitioner-by-key")
    assert kept == "0" != broken and compared(session.browser)["processed out of key order"] == (broken, "0")


def check_minimum_isr(session: Session) -> None:
    """The setting outlasts the next click, and both runs of the comparison have the longer traffic."""
    browser = session.browser
    visit(browser, session.address)
    change_settings(browser, "checkout", "acks-all")
    change_settings(browser, "orders", "min-isr-3")
    browser.keys(Keys.END)
    apply_action(browser, "broker 2", "crash")
    assert compared(browser)["records acknowledged"][0] == "11,500"
    assert float(compared(browser)["write outage, longest"][1].removesuffix(" s")) > 55


def check_split_and_new_parts(session: Session) -> None:
    browser = session.browser
    visit(browser, session.address)
    change_settings(browser, "cluster", "brokers-5", "add-group", "add-producer", "add-topic")
    apply_action(browser, "cluster", "split")
    assert "partition: [[broker 1, broker 2], [broker 3, broker 4, broker 5, controller 101]]" in session.scenario()
    result = session.saved_result()
    assert lost(result) > 0 and set(result["delivery"]) == {"shipping", "billing"} and "web" in result["records"]
    apply_action(browser, "cluster", "repair")
    assert "heal: partition-1" in session.scenario()


def check_redeliveries(session: Session) -> None:
    session.start("order")
    session.browser.keys(Keys.END)
    apply_action(session.browser, "shipping/1", "crash")
    assert compared(session.browser)["redeliveries"][1] != "0"


def check_record(session: Session) -> None:
    browser = session.browser
    session.start("order")
    open_menu(browser, "checkout")
    browser.find(".menu-form input").send_keys('<b>", ]', Keys.ENTER)
    assert wait(browser, "!document.querySelector('.fault-menu')"), browser.text(".menu-status")
    assert 'alice<b>", ]' in browser.text("#screen") and browser.text("#screen [data-do=play]") == "Play"


def check_rejected_change(session: Session) -> None:
    browser = session.browser
    visit(browser, session.address)
    apply_action(browser, "broker 3", "crash")
    text = session.scenario()
    open_menu(browser, "cluster")
    session.press("brokers-2", ".fault-menu")
    assert wait(browser, "document.querySelector('.menu-status').textContent.includes('unchanged')")
    assert session.scenario() == text


def check_lesson(session: Session) -> None:
    """A click runs one variant, and removes the statements of the lesson."""
    browser = session.browser
    visit(browser, f"{session.address}#2@3~{LESSON}")
    title, original = browser.text("#name"), shown_fingerprints(browser)
    apply_action(browser, "broker 1", "shutdown")
    changed = shown_fingerprints(browser)
    assert len(changed) == 1 and changed[0] not in original
    assert "{ at: 3s, shutdown: broker 1 }" in session.scenario()
    assert browser.text("#name") != title and not browser.text("#about")
    assert "between 3900 and 4300" not in browser.text("#expected")
    assert session.saved_result()["fingerprint"].startswith(changed[0])
    session.follow_link()
    assert shown_fingerprints(browser) == changed
    session.press("undo")
    assert (browser.text("#name"), shown_fingerprints(browser)) == (title, original)


def check_earlier_link(session: Session) -> None:
    """A link of an earlier release has its settings beside the text. The next click writes them into it."""
    spec = {"file": "playground.yaml", "sets": [["producers.checkout.config.acks", "all"]], "seed": "7", "variant": ""}
    compressor = zlib.compressobj(wbits=-15)
    encoded = base64.urlsafe_b64encode(compressor.compress(json.dumps(spec).encode()) + compressor.flush())
    visit(session.browser, f"{session.address}#1@5~.{encoded.decode().rstrip('=')}", CHANGED)
    apply_action(session.browser, "broker 1", "isolate-servers")
    assert "acks: all" in session.scenario() and "seed: 7" in session.scenario()
    assert lost(session.saved_result()) == 0


def check_short_variant(session: Session) -> None:
    """The new duration must not end another variant before its last entry."""
    visit(session.browser, f"{session.address}#1@7~migrate-to-the-consumer-protocol")
    session.browser.find("#screen [data-pick][data-name='broker 3']").send_keys(Keys.ENTER)
    session.press("freeze", ".fault-menu")
    assert wait(session.browser, f"document.querySelector('{CHANGED}')"), session.browser.text(".fault-menu")


def check_keyboard(session: Session) -> None:
    browser = session.browser
    has_focus = "document.activeElement.dataset.name === 'broker 2' && !document.querySelector('.fault-menu')"
    visit(browser, session.address)
    browser.run("document.querySelector('#screen [data-pick][data-name=\"broker 2\"]').focus()")
    browser.keys(Keys.ENTER, Keys.ESCAPE)
    assert wait(browser, has_focus) and "broker 2" not in session.scenario()
    browser.keys(Keys.ENTER, Keys.DOWN, Keys.DOWN, Keys.ENTER)
    assert wait(browser, has_focus) and "freeze: broker 2" in session.scenario()
    browser.keys(Keys.ENTER, Keys.ENTER)
    assert wait(browser, has_focus) and "thaw: broker 2" in session.scenario()


def check_link(session: Session) -> None:
    """The first action of a link cuts it, and then repairs it."""
    browser = session.browser
    visit(browser, session.address)
    browser.run("document.querySelector('#screen [data-name=\"checkout to broker 1\"]').focus()")
    for entry in ("cut: checkout, from: broker 1", "heal: cut-1"):
        browser.keys(Keys.ENTER, Keys.ENTER)
        assert wait(browser, "!document.querySelector('.fault-menu')") and entry in session.scenario(), entry


def check_phone(session: Session) -> None:
    browser = session.browser
    browser.size(360, 640, dark=True)
    visit(browser, session.address)
    apply_action(browser, "broker 1", "crash")
    open_menu(browser, "checkout")
    box = browser.run("return document.querySelector('.fault-menu').getBoundingClientRect().toJSON()")
    assert box["left"] >= 0 and box["top"] >= 0 and box["right"] <= 360 and box["bottom"] <= 640, box
    assert browser.run("return document.documentElement.scrollWidth") <= 360


def check_saved_report(session: Session) -> None:
    browser = session.browser
    report = session.folder / "report.html"
    subprocess.run([session.program, "report", LESSON, "-o", str(report)], check=True, capture_output=True)
    visit(browser, f"{report.as_uri()}#1@3")
    open_menu(browser, "broker 2")
    session.press("crash", ".fault-menu")
    assert browser.text(".menu-entry") == "- { at: 3s, crash: broker 2 }"
    assert re.fullmatch(rf"kafkasim playground \S*{LESSON}.*", browser.text(".menu-command"))


CHECKS = [check_loss_and_fix, check_late_click_and_seed, check_lesson, check_short_variant, check_keyboard,
          check_link, check_phone, check_saved_report, check_lag, check_protocols, check_order, check_minimum_isr,
          check_split_and_new_parts, check_redeliveries, check_record, check_rejected_change, check_earlier_link]


def main() -> None:
    program, engine = sys.argv[1:]
    with playground(program, engine) as address, tempfile.TemporaryDirectory() as folder, Browser() as browser:
        session = Session(browser, program, address, pathlib.Path(folder))
        for check in CHECKS:
            browser.size(1366, 768, reduced_motion=True)  # the animation would take most of the CPU time
            check(session)
            assert not (messages := browser.console_messages()), messages
    print(f"{len(CHECKS)} checks of clicks passed")


if __name__ == "__main__":
    main()
