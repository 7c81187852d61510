"""One Chromium for all pages."""
from __future__ import annotations

import importlib.util
import os
import pathlib
import shutil
import sys
import time
from typing import Any

CHROMIUM, DRIVER = shutil.which("chromium"), shutil.which("chromedriver")
if not (CHROMIUM and DRIVER and importlib.util.find_spec("selenium")):
    print("Skipped: this test needs chromium, chromedriver and Selenium.")
    sys.exit(77)
else:
    from selenium import webdriver
    from selenium.webdriver.chrome.service import Service
    from selenium.webdriver.common.action_chains import ActionChains

FLAGS = ("--headless=new", "--disable-gpu", "--hide-scrollbars", "--disable-dev-shm-usage", "--disable-quic",
         "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync")


class Browser:
    def __init__(self) -> None:
        options = webdriver.ChromeOptions()
        for flag in FLAGS:
            options.add_argument(flag)
        if os.geteuid() == 0:  # Chromium's sandbox refuses to run as root
            options.add_argument("--no-sandbox")
        options.binary_location = CHROMIUM
        options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
        self.driver = webdriver.Chrome(service=Service(DRIVER), options=options)
        self.driver.set_page_load_timeout(60)

    def __enter__(self) -> Browser:
        return self

    def __exit__(self, *_: object) -> None:
        self.driver.quit()

    def size(self, width: int, height: int = 800, dark: bool = False, scale: float = 1) -> None:
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": width, "height": height, "deviceScaleFactor": scale, "mobile": width < 600})
        self.driver.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": [
            {"name": "prefers-color-scheme", "value": "dark" if dark else "light"}]})

    def open(self, page: pathlib.Path, place: str = "", bets: bool = False) -> float:
        """Opens a page and returns the seconds until it is ready.

        `place` is the URL fragment. With `bets`, the page's opening question is not skipped.
        """
        self.driver.get("about:blank")  # or another place in the same page would not load it again
        self.driver.get_log("browser")
        began = time.monotonic()
        self.driver.get(page.as_uri() + (f"#{place}" if place else ""))
        for _ in range(200):
            if self.run("return document.body.dataset.ready === 'yes'"):
                break
            time.sleep(0.02)
        took = time.monotonic() - began
        if not bets:
            self.run("const skip = document.querySelector('.betting .skip'); if (skip) skip.click()")
        return took

    def run(self, script: str, *arguments: Any) -> Any:
        return self.driver.execute_script(script, *arguments)

    def find(self, selector: str) -> Any:
        return self.driver.find_element("css selector", selector)

    def text(self, selector: str) -> str:
        return self.run("const n = document.querySelector(arguments[0]); return n ? n.textContent : ''", selector)

    def keys(self, *keys: str) -> None:
        ActionChains(self.driver).send_keys(*keys).perform()

    def complaints(self) -> list[str]:
        return [entry["message"][:300] for entry in self.driver.get_log("browser")]

    def save(self, picture: pathlib.Path, whole: bool = False, width: int = 1280) -> None:
        if whole:
            self.size(width, int(self.run("return document.documentElement.scrollHeight")))
            time.sleep(0.4)
        self.driver.save_screenshot(str(picture))
