"""Keys, clicks and links on the flagship's page: each row does something and says what must be seen then."""
from __future__ import annotations

import pathlib
import re
import time
from collections.abc import Callable

from selenium.webdriver.common.keys import Keys

from browser import Browser

CHOSEN = "#verdict .variant[aria-pressed=true]"
NOW = "#player output"
LOSS = "#story li.election + li:has(.ask)"


def press(browser: Browser, selector: str) -> None:
    browser.run("document.querySelector(arguments[0]).scrollIntoView({block: 'center'})", selector)
    browser.find(selector).click()


CAUSE = r"3,993 acknowledged records.*Broker 1 acknowledged the records.*Events that led to it.*broker 1 crashes"


def steps(browser: Browser) -> list[tuple[str, Callable[[], object], str, str]]:
    """What is done, how, where to look, what must stand there (a pattern)."""

    def click(selector: str) -> Callable[[], None]:
        return lambda: press(browser, selector)

    def ask(question: str) -> Callable[[], None]:
        def act() -> None:
            field = browser.find("#question")
            field.clear()
            field.send_keys(question + Keys.ENTER)
        return act

    return [
        ("it opens on the run that lost most, while nobody has noticed", lambda: None, CHOSEN, "acks-1"),
        ("the instant between blow and answer", lambda: None, ".caption",
         "Broker 1 has crashed but is still the leader"),
        ("two events on", lambda: browser.keys(Keys.ARROW_RIGHT * 2), "#story [aria-current] .what",
         "3,99. acknowledged records"),
        ("a reader is told", lambda: None, "#spoken",
         r"19\.\d s\. .*acknowledged records.*are lost"),
        ("the one before", lambda: browser.keys(Keys.ARROW_LEFT), "#story [aria-current] .what", "fences broker 1"),
        ("to the beginning", lambda: browser.keys(Keys.HOME), NOW, r"0\.000 s"),
        ("a click on a line of the story", click("#story li:nth-child(4) button"), NOW, r"10\.\d+ s"),
        ("all runs", lambda: browser.keys("c"), "#runs", "acks-0.*acks-1.*acks-all"),
        ("a run by its number", lambda: browser.keys("1"), CHOSEN, "acks-0"),
        ("a red figure goes where it happened", click("#verdict td.bad:nth-child(3) .figure"), NOW, r"19\.\d+ s"),
        ("... in its run", lambda: None, ".caption",
         r"3,99\d acknowledged records from producer checkout are lost"),
        ("... shows the finding", lambda: None, ".finding", "3,993 acknowledged records.*acks=1"),
        ("... lists it at that time", lambda: None, "#findings [data-cause=acked-by-leader-alone]", r"^19\.1 s"),
        ("... and tells why", lambda: None, "#why", CAUSE),
        ("... with the run that was spared, and the command that tries more", lambda: None, "#why",
         r"acks-all.*checkout acks 1 → all.*"
         r"kafkasim why acks-and-a-leader-crash\.yaml --seed 1 lost --of checkout --variant acks-1"),
        ("a step of the way there", click("#why li:first-child button"), NOW, r"8\.000 s"),
        ("another harm of the run", click("#why .other"), "#why h2", "out of order|no acknowledgement"),
        ("away with it", lambda: browser.keys(Keys.ESCAPE), "body:not(.asking) #story", "why[?]"),
        ("a loss in the story, by key", lambda: browser.find(f"{LOSS} button").send_keys(Keys.ENTER),
         "#why", CAUSE),
        ("... the key leads back", lambda: browser.keys(Keys.ESCAPE), f"{LOSS} button:focus", "lost"),
        ("a loss on the log", click(".lostarea"), "#why", CAUSE),
        ("... by key", lambda: (browser.keys(Keys.ESCAPE), browser.run("document.querySelector('g.asks').focus()"),
                                browser.keys(Keys.ENTER)), "#why", CAUSE),
        ("what would have saved them", click(".saved button"), CHOSEN, "acks-all"),
        ("... nothing to ask there", lambda: None, "body:not(.asking) #story", "Story|crashes"),
        ("a record that was lost", lambda: (browser.keys("2"), ask("where did checkout#17000 end?")()),
         "#found", "acknowledged and then lost"),
        ("a partition at an instant", ask("who led orders-0 at 12 s?"),
         "#found", "leader broker 1 is unavailable"),
        ("... moves the time", lambda: None, NOW, r"12\.000 s"),
        ("a word of the story", ask("truncates"), "#found", "broker 1 truncates"),
        ("an instant in the proof", click("#lost tr:nth-child(4) .time"), NOW, r"8\.\d+ s"),
        ("the legend", click("[data-do=explain]"), "#legend", "High watermark"),
        ("... and away", click("[data-do=explain]"), "#numbers", "^$"),
        ("for a projector", lambda: browser.run("document.activeElement.blur()") or browser.keys("p"),
         "html.present .outcome", "lost"),
        ("... and back", lambda: browser.keys("p"), "html:not(.present) .outcome", "lost"),
        ("the card", click("#to-card"), "#card",
         r"3,993 of 60,000.*acks=1 → acks=all.*reproduce.*kafkasim run acks-and-a-leader-crash\.yaml"),
        ("... closes", lambda: browser.keys(Keys.ESCAPE), "body:not(:has(dialog[open])) #name", "acks"),
        ("the poster", click("#to-poster"), "#poster svg", "none lost.*leader 2"),
        ("... closes", lambda: browser.keys(Keys.ESCAPE), "body:not(:has(dialog[open])) #name", "acks"),
        ("the scenario", click("#scenario summary"), "#scenario .source", "yaml-language-server.*acks-all"),
    ]


# Everything that can be pressed, drawn or jumped to has a name.
NAMELESS = """
const roles = "button, input, select, a[href], svg[role=img], nav, [role=search]";
return [...document.querySelectorAll(roles)]
  .filter(n => n.getClientRects().length
    && !(n.getAttribute("aria-label") || n.textContent.trim() || n.title || (n.labels && n.labels.length)))
  .map(n => n.outerHTML.slice(0, 80));
"""


COVERED = """
return ['#verdict', '#answer', '#player', '.tracks', '#slow']
  .filter(where => document.querySelector(where).getClientRects().length)
"""


def bet(browser: Browser, page: pathlib.Path) -> list[str]:
    """A question stands before figures and story; an answer uncovers them."""
    browser.open(page, bets=True)
    wrong = [f"before the bet {where} can be seen" for where in browser.run(COVERED)]
    if "acks=1" not in browser.text("#bet") or "are lost" in browser.find("#story").text:
        wrong.append(f"it asks {browser.text('#bet')!r}, and tells {browser.find('#story').text!r}")
    browser.run("[...document.querySelectorAll('.offer')]"
                ".find(offer => offer.textContent.startsWith('none of')).click()")
    told = browser.text("#bet")
    wanted = r"Incorrect.*last 2 s.*3993.*Only the leader.*acks=all"
    if not re.search(wanted, told) or len(browser.run(COVERED)) < 5:
        wrong.append(f"after the bet it says {told!r}, and one sees {browser.run(COVERED)}")
    return wrong


def try_out(browser: Browser, page: pathlib.Path) -> list[str]:
    browser.size(1280)
    wrong = bet(browser, page)
    browser.open(page)
    for name, act, where, wanted in steps(browser):
        act()
        seen = browser.text(where)
        if not re.search(wanted, " ".join(seen.split())):
            wrong.append(f"{name}: {where} says {seen[:120]!r}, not {wanted!r}")
    browser.find("#verdict .variant").send_keys(Keys.ENTER)
    if browser.run("return document.activeElement.textContent") != "acks-0":
        wrong.append("the focus is lost when a run is chosen by key")
    wrong += [f"without a name: {what}" for what in browser.run(NAMELESS)]
    time.sleep(0.5)
    place = browser.run("return location.hash").lstrip("#")
    browser.open(page, "3@20.5")
    if not re.fullmatch(r"1@[\d.]+", place) or browser.text(NOW) != "20.500 s" or browser.text(CHOSEN) != "acks-all":
        wrong.append(f"links: {place} was the place, 3@20.5 leads to {browser.text(CHOSEN)} at {browser.text(NOW)}")
    press(browser, "#keys")
    browser.keys("1")
    if browser.text(CHOSEN) != "acks-all":
        wrong.append("single keys work though they are switched off")
    return wrong + on_a_phone(browser, page) + browser.complaints()


def on_a_phone(browser: Browser, page: pathlib.Path) -> list[str]:
    """Why records were lost, with the instant above it."""
    browser.size(400)
    browser.open(page, "2@13.6")
    press(browser, "#verdict td.bad:nth-child(3) .figure")
    box = browser.run("const b = document.querySelector('#why').getBoundingClientRect(); "
                      "return [b.left, b.top, b.right, b.bottom]")
    caption = browser.run("return document.querySelector('.caption').getBoundingClientRect().bottom")
    if box[0] < 0 or box[2] > 400 or box[3] > 800 or not 0 < caption < box[1]:
        return [f"400 px: why it happened stands at {box}, the instant ends at {caption}"]
    return []
