"""What the tests of scenarios/cluster share: a sweep with difficult names, servers on 127.0.0.1, and their cleanup."""

import contextlib
import ctypes
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator

SCRIPTS = pathlib.Path(__file__).resolve().parents[2] / "scenarios" / "cluster"
SCENARIO = """name: study
duration: 500ms
topics: { t: {} }
producers: { p: { topic: t, rate: poisson(200/s), config: my client.properties } }
expect: ["latency(p, p50) < 20ms"]
"""
# A shell or GNU parallel would change these texts if a script did not quote them.
NAME = "it's a $HOME {} `x`; &"
OPTIONS = ["--vary", "producers.p.config={},{linger.ms: 100}", "--seeds", "6", "--set", f"name={NAME}"]
FAILED_EXPECTATION, ERROR, SKIPPED = 1, 2, 77


def skip(reason: str) -> None:
    print(f"skipped: {reason}")
    sys.exit(SKIPPED)


def require_programs(*names: str) -> None:
    os.environ["PATH"] += ":/usr/sbin"
    if sys.platform != "linux":
        skip("the test needs Linux")
    if missing := [name for name in names if not shutil.which(name)]:
        skip(f"these programs are missing: {', '.join(missing)}")


def run(*command: object, status: int = 0) -> str:
    """Returns the standard output and the standard error."""
    words = [str(word) for word in command]
    done = subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == status, f"{words} ended with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done.stdout + done.stderr


def wait_until(condition: Callable[[], object], what: str) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, f"timeout while waiting until {what}"
        time.sleep(0.1)


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


def start_server(log: str, *command: object) -> subprocess.Popen[bytes]:
    with open(log, "wb") as out:
        return subprocess.Popen([str(word) for word in command], stdin=subprocess.DEVNULL, stdout=out, stderr=out)


def descendants(ancestor: int) -> list[int]:
    parents = {}
    for stat in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            state, parent = stat.read_text(errors="replace").rpartition(")")[2].split()[:2]
            if state != "Z":
                parents[int(stat.parent.name)] = int(parent)
    found = [ancestor]
    for process in found:
        found += [child for child, parent in parents.items() if parent == process]
    return found[1:]


def kill(processes: list[int]) -> None:
    for process in processes:
        with contextlib.suppress(ProcessLookupError):
            os.kill(process, signal.SIGKILL)


@contextlib.contextmanager
def workspace() -> Iterator[pathlib.Path]:
    """Enters a temporary directory. At the end it kills every process that the test has started."""
    set_child_subreaper = 36  # a daemon whose parent ends then remains a descendant of the test
    ctypes.CDLL(None).prctl(set_child_subreaper, 1, 0, 0, 0)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        try:
            yield pathlib.Path(directory)
        except AssertionError:
            for log in sorted(pathlib.Path(directory).glob("*.log")):
                print(f"--- {log.name}", *log.read_text(errors="replace").splitlines()[-15:], sep="\n")
            raise
        finally:
            while processes := descendants(os.getpid()):
                kill(processes)


def write_script(path: pathlib.Path, body: str) -> pathlib.Path:
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)
    return path


def write_scenario() -> pathlib.Path:
    folder = pathlib.Path(f"in {NAME}")
    folder.mkdir()
    (folder / "my client.properties").write_text("batch.size=20000\n")
    (folder / f"{NAME}.yaml").write_text(SCENARIO)
    return folder / f"{NAME}.yaml"


def contents(directory: str) -> dict[pathlib.Path, bytes]:
    files = [path for path in pathlib.Path(directory).rglob("*") if path.is_file()]
    return {path.relative_to(directory): path.read_bytes() for path in files}


def local_sweep(program: str, scenario: pathlib.Path) -> dict[pathlib.Path, bytes]:
    run(program, "sweep", scenario, *OPTIONS, "--out", "local", status=FAILED_EXPECTATION)
    assert pathlib.Path("summary.csv") in contents("local")
    return contents("local")


def shard_file(out: str, shard: int) -> pathlib.Path:
    (file,) = pathlib.Path(f"{out}.shards").glob(f"*/{shard}.out")
    return file
