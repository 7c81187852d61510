#!/usr/bin/python3
"""Pictures of pages, one a line on standard input: PAGE.html[#PLACE] OUT.png WIDTH HEIGHT [dark] [whole] [SELECTOR]

PLACE is 2@13.6 (run 2 at 13.6 s), all@13, poster or card. `whole` captures the full height of the page.
SELECTOR captures only that element, at twice the resolution.
"""
from __future__ import annotations

import pathlib
import sys
import time

from browser import Browser


def main() -> None:
    with Browser() as browser:
        for line in sys.stdin:
            where, out, width, height, *how = line.split()
            page, _, place = where.partition("#")
            selector = " ".join(word for word in how if word not in ("dark", "whole"))
            browser.size(int(width), int(height), "dark" in how, 2 if selector else 1)
            browser.open(pathlib.Path(page).absolute(), place)
            time.sleep(0.2)
            if selector:
                browser.find(selector).screenshot(out)
            else:
                browser.save(pathlib.Path(out), "whole" in how, int(width))
            wide = browser.run("return document.documentElement.scrollWidth")
            for complaint in [*browser.complaints()[:5], *([f"{wide} px wide"] if wide > int(width) else [])]:
                print(f"{where}: {complaint}")


if __name__ == "__main__":
    main()
