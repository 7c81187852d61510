"""Provides the playgrounds and live reports of both engines, and helpers that operate them."""

import contextlib
import os
import pathlib
import re
import resource
import subprocess
import sys
import time
from collections.abc import Iterator

from browser import WAIT_SECONDS, Browser, webdriver

Keys = webdriver.Keys  # browser.py skips the test if Selenium is missing
SKIPPED = 77
PHONE = (360, 640)
WEB_PLAYGROUND = pathlib.Path(__file__).resolve().parents[3] / "build" / "web" / "live" / "kafkasim-playground.html"


def sample(rows: list, one_in: int) -> list:
    """All rows, or with KAFKASIM_QUICK a part of them."""
    return rows[:: one_in if os.environ.get("KAFKASIM_QUICK") else 1]


def skip(reason: str) -> None:
    print(f"left out: {reason}")
    sys.exit(SKIPPED)


@contextlib.contextmanager
def served(program: str, *source: str) -> Iterator[str]:
    """Runs `report --serve` and yields its address."""
    with subprocess.Popen([program, "report", *source, "--serve"], stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                          text=True) as server:
        assert server.stdout and server.stderr
        try:
            address = server.stdout.readline().strip()
            error = "" if address else server.stderr.read()
            assert address, error
            yield address
        finally:
            server.terminate()


@contextlib.contextmanager
def playground(program: str, engine: str) -> Iterator[str]:
    """Yields the address of the playground with the engine "server" or "wasm". Skips the test if it cannot run."""
    if resource.getrlimit(resource.RLIMIT_AS)[0] != resource.RLIM_INFINITY:
        skip("Chromium does not start where address space is limited (ulimit -v)")
    if engine == "server":
        with served(program) as address:
            yield address
    elif WEB_PLAYGROUND.is_file():
        yield WEB_PLAYGROUND.as_uri()
    else:
        skip("the WebAssembly playground is not built. tests/report/web/run builds and tests it.")


def wait(browser: Browser, condition: str) -> bool:
    deadline = time.monotonic() + WAIT_SECONDS
    while not browser.run(f"return !!({condition})"):
        if time.monotonic() > deadline:
            return False
        time.sleep(0.05)
    return True


def visit(browser: Browser, address: str, ready: str = "#screen [data-pick]") -> None:
    """Loads a page, and waits for an element that matches the selector `ready`."""
    browser.driver.get("about:blank")  # a change of only the fragment would not reload the page
    browser.driver.get(address)
    assert wait(browser, f"document.querySelector({ready!r})"), (address, ready, browser.console_messages())


def wait_for_page(browser: Browser) -> None:
    """Waits until the page shows its state."""
    busy = "[data-drawing], [data-waiting], [data-filling], .dock[aria-busy], .run-status:not([hidden])"
    assert wait(browser, f"document.body.dataset.ready && !document.querySelector({busy!r})")


def written_address(browser: Browser) -> str:
    """The address, once the page has written its state into it."""
    wait_for_page(browser)
    assert wait(browser, "!document.body.dataset.address")
    return browser.driver.current_url


def shown_fingerprints(browser: Browser) -> list[str]:
    wait_for_page(browser)
    return re.findall(r"\b[0-9a-f]{8}\b", browser.text("#small"))


def select_part(browser: Browser, name: str, root: str = "#workspace") -> None:
    """Clicks a part of the diagram with the mouse."""
    if browser.text(f"{root} [data-do=play]") == "Pause":
        browser.find(f"{root} [data-do=play]").click()
    card = browser.find(f"{root} [data-pick][data-name='{name}']")
    browser.run("arguments[0].scrollIntoView({ block: innerWidth > 900 ? 'nearest' : 'center' })", card)
    card.click()


def press_in_dock(browser: Browser, name: str, root: str = "#workspace") -> None:
    """Presses a button of the dock, and waits for the end of its run."""
    button = browser.find(f"{root} .dock [data-do={name}]")
    browser.run("arguments[0].scrollIntoView({ block: 'nearest' })", button)
    button.click()
    assert wait(browser, "!document.querySelector('.dock[aria-busy]')")


def is_offered(browser: Browser, name: str, root: str = "#workspace") -> bool:
    return browser.run("return !!document.querySelector(arguments[0])", f"{root} .dock [data-do={name}]")


def apply_action(browser: Browser, name: str, action: str, root: str = "#workspace") -> None:
    select_part(browser, name, root)
    if not is_offered(browser, action, root):
        press_in_dock(browser, "more-faults", root)
    press_in_dock(browser, action, root)
    assert not (error := browser.text(f"{root} .dock-status")), error


def change_settings(browser: Browser, name: str, *choices: str) -> None:
    """Presses buttons among the settings of one part."""
    select_part(browser, name)
    for choice in choices:
        press_in_dock(browser, choice)
        assert not (error := browser.text("#dock .dock-status")), error


def heading(browser: Browser) -> str:
    return browser.text("#headline .screen-sentence b").replace("\u00a0", " ")


def compared(browser: Browser) -> dict[str, tuple[str, str]]:
    """The figures before and after the last change, by label."""
    press_in_dock(browser, "figures")
    rows = browser.run("return [...document.querySelectorAll('#dock .change-table tr:has(td + td)')]"
                       ".map(row => [...row.cells].map(cell => cell.textContent.replaceAll('\\u00a0', ' ')))")
    press_in_dock(browser, "back")
    return {label: (before, after) for label, before, after in rows}
