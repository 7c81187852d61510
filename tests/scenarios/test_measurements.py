"""The section Measurements with variants, many clients and --seeds. The program must be on the PATH."""

import contextlib
import os
import re
import subprocess
import termios
from pathlib import Path

import pytest
from printed_table import measurements

STEADY = """name: measurements
duration: 30s
topics: { t: { partitions: 8 } }
producers: { p: { topic: t, rate: 50/s, key: uniform(200) } }
consumers: { g: { topics: [t], members: 3, process: 15ms, config: { auto.offset.reset: earliest } } }
"""
FIXED = ["acknowledged", "failed", "lost", "duplicated", "reordered", "longest write outage", "produce latency p50",
         "produce latency p99", "produce latency max", "delivered", "redelivered", "rebalances",
         "longest partition pause", "max consumer lag", "lag at end of load", "end-to-end latency p50",
         "end-to-end latency p99", "end-to-end latency max"]


@pytest.fixture(autouse=True)
def own_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def run(scenario: str, *words: str) -> str:
    """Returns the output on a terminal with 80 columns."""
    Path("s.yaml").write_text(scenario)
    screen, terminal = os.openpty()
    termios.tcsetwinsize(terminal, (24, 80))
    with subprocess.Popen(["kafkasim", "run", "s.yaml", *words], env=os.environ | {"NO_COLOR": "1"},
                          stdout=terminal) as process:
        os.close(terminal)
        output = b""
        with contextlib.suppress(OSError):  # Linux reports the end of the output as an error
            while chunk := os.read(screen, 4096):
                output += chunk
    os.close(screen)
    assert process.returncode == 0
    return output.decode().replace("\r", "")


def fixed_rows(text: str, column: str) -> list[str]:
    return [label for name, label in measurements(text) if name == column and label in FIXED]


@pytest.mark.parametrize("count", [2, 3, 5, 8])
def test_each_variant_has_the_fixed_rows_in_80_columns(count: int) -> None:
    text = run(STEADY + "variants:\n" + "".join(f"  linger{i}: {{ producers.p.config.linger.ms: {i} }}\n"
                                               for i in range(count)))
    assert max(map(len, text.splitlines())) <= 80
    for i in range(count):
        assert fixed_rows(text, f"linger{i}") == FIXED


def test_each_variant_leaves_out_its_own_start_up() -> None:
    cells = measurements(run(STEADY + """variants:
  separate: { consumers.g.config.group.protocol: consumer }
  mixed: { consumers.g.process: 100ms }
""", "--metrics", "all"))
    assert cells["separate", "longest partition pause"] == "0 s"
    assert cells["separate", "longest partition pause with start-up"] != "0 s"


def test_many_clients_fold_into_the_total_and_the_worst() -> None:
    scenario = "name: many\nduration: 2s\ntopics: { t: {} }\nproducers:\n" + "".join(
        f"  p{i}: {{ topic: t, rate: 10/s, config: {{ linger.ms: {900 if i == 4 else 0} }} }}\n" for i in range(9))
    folded, cells = run(scenario), measurements(run(scenario, "--metrics", "all"))
    assert int(measurements(folded)["total", "acknowledged"]) == sum(int(cells[f"p{i}", "acknowledged"])
                                                                     for i in range(9))
    assert re.search(rf"produce latency max +{cells['p4', 'produce latency max']} +p4\n", folded)


def test_seeds_have_the_rows_of_their_runs() -> None:
    scenario = STEADY.replace("process:", "commit: before, process:") + "timeline: [{ at: 8s, crash: g/1 }]\n"
    runs = [measurements(run(scenario, "--seed", str(seed))) for seed in range(1, 10)]
    text = run(scenario, "--seeds", "1..9")
    assert fixed_rows(text, "median") == FIXED
    pauses = sorted((cells["g", "longest partition pause"] for cells in runs), key=lambda pause: float(pause[:-2]))
    assert [measurements(text)[column, "longest partition pause"] for column in ("min", "median", "max")] == pauses[::4]
    most = max(int(cells.get(("g", "never processed"), "0")) for cells in runs)
    assert measurements(text)["max", "never processed"] == str(most)
