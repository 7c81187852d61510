"""The server's access checks and limits, and its behaviour when a request fails."""

import contextlib
import os
import pathlib
import resource
import signal
import socket
import sys

import pytest
from served_report import SCENARIO, Server, kafkasim, read_answer, run_request, wait_until

LONG_RUN = run_request(SCENARIO.replace("8s", "20h").replace("20/s", "1000/s"))
MIB = 1 << 20
needs_proc = pytest.mark.skipif(sys.platform != "linux", reason="the test reads /proc")


def workers(server):
    found = []
    for file in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            if int(file.read_text().rpartition(")")[2].split()[1]) == server.process.pid:
                found.append(int(file.parent.name))
    return found


def start_long_run(server):
    """Returns the response after its first progress line, and the worker's process id."""
    response = server.post(LONG_RUN)
    assert next(line for line in response if line.strip()).strip().isdigit()
    (worker,) = workers(server)
    return response, worker


@needs_proc
def test_listens_only_on_loopback(server):
    tables = pathlib.Path("/proc/net").glob("tcp*")
    addresses = {line.split()[1] for table in tables for line in table.read_text().splitlines()}
    port = f":{server.url.port:04X}"
    assert {address for address in addresses if address.endswith(port)} == {"0100007F" + port}


def test_needs_its_own_token(server):
    with Server() as other:
        assert len(other.url.path.strip("/")) == 32
        for root in ("/", other.url.path, server.url.path[:-2] + "/", server.url.path[:-1] + "0/"):
            assert server.send("GET", root).status == 403
            assert server.send("POST", root + "engine", "").status == 403


@pytest.mark.parametrize(
    ("host", "status"),
    [("localhost:8000", 200), ("127.0.0.1", 200), ("a.invalid", 403), ("localhost.invalid:80", 403), ("", 403)],
)
def test_checks_the_host_header(server, host, status):
    assert server.send("GET", server.url.path, Host=host).status == status
    assert server.post("", Host=host).status == status


def test_the_playground_command_has_the_same_page_and_guards(server):
    with Server("--port", 0, name="playground") as playground:
        assert playground.page_data() == server.page_data()
        assert playground.send("GET", "/").status == 403
        assert playground.send("GET", playground.url.path, Host="a.invalid").status == 403
    assert kafkasim("playground", "-o", "report.html").returncode == 2


def test_limits_the_size(server):
    assert read_answer(server.post(run_request().ljust(8 * MIB)))["status"] == 0
    assert server.post(run_request().ljust(8 * MIB + 1)).status == 413
    assert server.post("", **{"Content-Encoding": "gzip"}).status == 400
    assert server.post("", **{"Transfer-Encoding": "chunked"}).status == 400
    assert server.ask(SCENARIO + "#" * MIB)["status"] == 2


@pytest.mark.parametrize("body", ["", "{", "[]", "{}", '{"query": "a"}', '{"text": 1}', run_request(seed="-1")])
def test_rejects_a_malformed_request(server, body):
    assert read_answer(server.post(body))["status"] == 2


@pytest.mark.parametrize(
    ("more", "setting", "content"),
    [
        ("cluster: { config: FILE }", "", "num.partitions=2"),
        ("cluster: { config: [{}, FILE] }", "", "num.partitions=2"),
        ("variants: { v: { topics.orders.config: FILE } }", "", "min.insync.replicas=2"),
        ("variants: { v: { producers.checkout.value.size: empirical(FILE) } }", "", "100B"),
        ("", "producers.checkout.config=FILE", "acks=1"),
        ("", "consumers.billing={ config: FILE }", "max.poll.records=7"),
        ("", "producers.checkout.value.size=empirical(FILE)", "100B"),
    ],
)
def test_reads_only_the_files_in_the_request(tmp_path, more, setting, content):
    file = tmp_path / "private"
    file.write_text(content)
    with Server(cwd=tmp_path) as server:
        for name in ("private", str(file), f"../{tmp_path.name}/private"):
            text = SCENARIO + more.replace("FILE", name)
            sets = [setting.replace("FILE", name)] if setting else []
            assert server.ask(text, sets=sets, run=False)["status"] == 2
            assert server.ask(text, sets=sets, run=False, data=[{"file": name, "text": content}])["status"] == 0
            assert server.send("GET", server.url.path + name).status == 404


def test_file_names_are_only_labels(tmp_path):
    file = tmp_path / "a.yaml"
    file.write_text("secret\n" * 9)
    with Server(cwd=tmp_path) as server:
        assert server.ask(file=str(file), data=[{"file": "new/b", "text": ""}])["status"] == 0
        assert "secret" not in str(server.ask(SCENARIO + "expect: [unknown > 1]", file=str(file)))
    assert list(tmp_path.iterdir()) == [file]
    assert file.read_text() == "secret\n" * 9


@pytest.mark.parametrize("limit", [("--timeout", "2s"), ("--max-events", "1000")])
def test_limits_each_run(limit):
    with Server(*limit) as server:
        assert read_answer(server.post(LONG_RUN))["status"] == 4
        assert server.ask(run=False)["status"] == 0


@needs_proc
@pytest.mark.skipif("KAFKASIM_SANITIZED" in os.environ, reason="a sanitizer cannot work under these limits")
def test_limits_memory_and_open_files(server):
    response, worker = start_long_run(server)
    assert resource.prlimit(worker, resource.RLIMIT_NOFILE) == (0, 0)
    assert 0 < resource.prlimit(worker, resource.RLIMIT_AS)[1] <= 2048 * MIB
    resource.prlimit(worker, resource.RLIMIT_AS, (MIB, MIB))  # the run would take long to reach the real limit
    answer = read_answer(response)
    assert answer["status"] == 2
    assert "memory" in answer["diagnostics"]["text"]
    assert server.ask()["status"] == 0


@needs_proc
def test_survives_a_crashed_worker(server):
    response, worker = start_long_run(server)
    os.kill(worker, signal.SIGABRT)
    assert read_answer(response)["status"] == 3
    assert server.ask()["status"] == 0


@needs_proc
def test_limits_the_workers_and_ends_them_on_disconnect(server):
    responses = [server.post(LONG_RUN) for _ in range(6)]
    for response in responses:
        response.readline()
    wait_until(lambda: len(workers(server)) >= 4)
    assert len(workers(server)) == 4
    for response in responses:
        response.close()
    wait_until(lambda: not workers(server))
    assert server.ask()["status"] == 0


@needs_proc
def test_ctrl_c_ends_the_server_and_its_workers():
    with Server() as server, socket.create_connection((server.url.hostname, server.url.port)):
        response, worker = start_long_run(server)
        server.process.send_signal(signal.SIGINT)
        assert read_answer(response)["status"] == 130
        assert server.process.wait(20) == 0
        assert not pathlib.Path(f"/proc/{worker}").exists()
    with Server("--port", server.url.port) as again:
        assert again.url.port == server.url.port


def test_usage_errors(server):
    assert kafkasim("report").returncode == 2
    for arguments in (["--port", server.url.port], ["--live"], ["-o", "a.html"], ["--seed", 1], ["missing.yaml"]):
        assert kafkasim("report", "--serve", *arguments).returncode == 2
