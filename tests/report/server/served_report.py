"""Starts `kafkasim report --serve`, and sends requests to it. The program must be on the PATH."""

import http.client
import json
import pathlib
import re
import subprocess
import time
import urllib.parse
from collections.abc import Callable
from typing import Any

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCENARIO = """\
name: test
duration: 8s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { checkout: { topic: orders, rate: 20/s } }
consumers: { billing: { topics: [orders] }, audit: { topics: [orders] } }
"""


def run_request(text: str = SCENARIO, **fields: Any) -> str:
    return json.dumps({"file": "a.yaml", "text": text, **fields})


def kafkasim(*arguments: object) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["kafkasim", *map(str, arguments)], capture_output=True, text=True, timeout=60)


def read_answer(response: http.client.HTTPResponse) -> Any:
    assert response.status == 200
    return json.loads(response.read().lstrip(b"0123456789\n"))


def fingerprints(answer: Any) -> list[str]:
    assert answer["page"], answer["diagnostics"]["text"]
    return [run["run"]["fingerprint"] for run in answer["page"]["runs"]]


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 20
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


class Server:
    def __init__(self, *arguments: object, cwd: pathlib.Path | None = None, name: str = "report --serve") -> None:
        command = ["kafkasim", *name.split(), *map(str, arguments)]
        self.process = subprocess.Popen(command, cwd=cwd, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.url = urllib.parse.urlsplit(self.process.stdout.readline().strip())
        if not self.url.port:
            pytest.fail(self.process.communicate()[1])

    def __enter__(self) -> Server:
        return self

    def __exit__(self, *_: object) -> None:
        self.process.terminate()
        self.process.communicate(timeout=20)

    def send(self, method: str, path: str, body: str | None = None, **headers: str) -> http.client.HTTPResponse:
        connection = http.client.HTTPConnection(self.url.netloc, timeout=60)
        connection.request(method, path, body and body.encode(), headers)
        return connection.getresponse()

    def post(self, body: str, **headers: str) -> http.client.HTTPResponse:
        return self.send("POST", self.url.path + "engine", body, **headers)

    def ask(self, text: str = SCENARIO, **fields: Any) -> Any:
        return read_answer(self.post(run_request(text, **fields)))

    def page_data(self) -> Any:
        html = self.send("GET", self.url.path).read().decode()
        return json.loads(re.search(r'id="data">(.*?)</script>', html, re.DOTALL)[1])
