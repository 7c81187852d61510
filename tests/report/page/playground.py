#!/usr/bin/env python3
"""Runs the browser tests of the playground with one browser and one server.

Usage: playground.py PROGRAM server|wasm [SUITE...]     exits with 77 (skipped) without the wasm engine

With KAFKASIM_QUICK, each suite runs a sample of its checks.
"""
import pathlib
import sys

import challenges
import clicks
import exercises
import live
import sequences
import work
from browser import Browser
from playgrounds import playground, visit

SUITES = {suite.__name__: suite for suite in (challenges, exercises, clicks, live, work, sequences)}


def main(program, engine, *names):
    program = str(pathlib.Path(program).absolute())
    with playground(program, engine) as address, Browser() as browser:
        for name in names or SUITES:
            visit(browser, address, "body")
            browser.run("localStorage.clear()")
            SUITES[name].check_all(browser, program, engine, address)
            assert not (messages := browser.console_messages()), messages
            print(f"The suite {name} has passed.", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
