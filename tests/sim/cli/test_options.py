"""Checks `--vary`, the short keys, the errors of the command line and the shell completions."""
import json
import pathlib
import re
import shutil
import subprocess

import pytest

COMPLETION = pathlib.Path(__file__).resolve().parents[3] / "sim/cli/completion"
SCENARIO = """name: n
start: warm
duration: 14s
topics: { orders: { config: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: 20/s } }
consumers: { billing: { topics: [orders] }, mail: { topics: [orders] } }
timeline:
  - { at: 1s, freeze: followers of orders-0, for: 2s }
  - { id: kill, at: 2s, crash: leader of orders-0, for: 11s }
"""
VARIANTS = "variants: { a: {}, b: { producers.shop.rate: 5/s } }\nexpect: [{ b: sent(shop) < 100 }]\n"


@pytest.fixture
def kafkasim(tmp_path):
    (tmp_path / "s.yaml").write_text(SCENARIO)
    (tmp_path / "v.yaml").write_text(SCENARIO + VARIANTS)
    return lambda *words, **options: subprocess.run(["kafkasim", *words], capture_output=True, text=True,
                                                    cwd=tmp_path, check=False, **options)


def fingerprints(done):
    assert done.returncode == 0, done.stderr
    runs = json.loads(done.stdout)
    return {run.get("variant"): run["fingerprint"] for run in (runs if isinstance(runs, list) else [runs])}


def fingerprint(kafkasim, *words):
    (value,) = fingerprints(kafkasim("run", *words, "--json")).values()
    return value


@pytest.mark.parametrize(("short", "path", "value"), [
    ("acks", "producers.shop.config.acks", "1"),
    ("shop.linger.ms", "producers.shop.config.linger.ms", "200"),
    ("rate", "producers.shop.rate", "7/s"),
    ("partitions", "topics.orders.partitions", "2"),
    ("min.insync.replicas", "topics.orders.config.min.insync.replicas", "3"),  # only the topic writes it
    ("mail.members", "consumers.mail.members", "2"),
    ("mail.max.poll.records", "consumers.mail.config.max.poll.records", "1"),
    ("brokers", "cluster.brokers", "4"),
    ("network.latency", "cluster.network.latency", "5ms"),
    ("broker.session.timeout.ms", "cluster.config.broker.session.timeout.ms", "4000"),
    ("kill.for", "timeline.kill.for", "1s"),
])
@pytest.mark.sampled(4)
def test_a_short_key_gives_the_run_of_its_path(kafkasim, short, path, value):
    assert (fingerprint(kafkasim, "s.yaml", "--set", f"{short}={value}")
            == fingerprint(kafkasim, "s.yaml", "--set", f"{path}={value}") != fingerprint(kafkasim, "s.yaml"))


@pytest.mark.parametrize("command", [["run", "--set"], ["run", "--vary"], ["sweep", "--vary"]])
def test_a_key_with_several_meanings_lists_them(kafkasim, command):
    done = kafkasim(command[0], "s.yaml", command[1], "members=2")
    assert done.returncode == 2
    assert "billing.members, mail.members" in done.stderr


def test_each_varied_value_gives_the_run_of_its_set(kafkasim):
    varied = fingerprints(kafkasim("run", "s.yaml", "--vary", "acks=0,all", "--vary", "mail.members=1..2", "--json"))
    assert varied == {
        f"acks={acks},mail.members={members}":
        fingerprint(kafkasim, "s.yaml", "--set", f"acks={acks}", "--set", f"mail.members={members}")
        for acks in ("0", "all") for members in (1, 2)}


def test_varied_values_combine_with_the_variants_of_the_file(kafkasim):
    done = kafkasim("run", "v.yaml", "--vary", "acks=1,all", "--json")
    assert [(run["variant"], len(run["expectations"])) for run in json.loads(done.stdout)] == [
        ("a,acks=1", 0), ("a,acks=all", 0), ("b,acks=1", 1), ("b,acks=all", 1)]
    selected = kafkasim("run", "v.yaml", "--vary", "acks=1,all", "--variant", "b", "--json")
    assert list(fingerprints(selected)) == ["b,acks=1", "b,acks=all"]


@pytest.mark.parametrize("file", ["s.yaml", "v.yaml"])
@pytest.mark.sampled(2)
def test_a_result_directory_keeps_the_varied_values(kafkasim, tmp_path, file):
    first = fingerprints(kafkasim("run", file, "--vary", "rate=5/s,6/s", "--out", "out", "--json"))
    assert fingerprints(kafkasim("run", "out", "--json")) == first
    assert all((tmp_path / "out" / name.replace("/", "_") / "result.json").exists() for name in first)
    variant = next(iter(first))
    for words in ("state out --at 3s", "explore out --crash mail", "why out --seeds 0"):
        assert kafkasim(*words.split(), "--variant", variant).returncode in (0, 1)


def test_plot_draws_a_column_for_each_value(kafkasim, tmp_path):
    assert kafkasim("plot", "s.yaml", "--vary", "acks=0,1,all", "-o", "p.svg").returncode == 0
    assert all(f"acks={value}" in (tmp_path / "p.svg").read_text() for value in ("0", "1", "all"))


def test_the_suggested_why_has_a_fix_with_a_short_key(kafkasim):
    suggested = re.search(r"next: kafkasim (why .*?)   ", kafkasim("run", "s.yaml", "--vary", "acks=1,all").stdout)
    assert re.search(r"^ +acks=all$", kafkasim(*suggested[1].split(), "--seeds", "0").stdout, re.MULTILINE)


def test_a_short_key_replaces_the_axis_of_the_file(kafkasim, tmp_path):
    (tmp_path / "w.yaml").write_text(SCENARIO + "sweep: { vary: { producers.shop.config.acks: [0, 1, all] } }\n")
    rows = kafkasim("sweep", "w.yaml", "--vary", "acks=1,all", "--seeds", "1", "--csv").stdout.splitlines()
    assert rows[0].split(",")[:2] == ["producers.shop.config.acks", "seed"]
    assert {row.split(",")[0] for row in rows[1:]} == {"1", "all"}


def test_run_reads_standard_input(kafkasim):
    piped = fingerprints(kafkasim("run", "-", "--json", input=SCENARIO))
    assert piped == fingerprints(kafkasim("run", "s.yaml", "--json"))
    assert "acks=all" in kafkasim("why", "-", "--set", "acks=1", "--seeds", "0", input=SCENARIO).stdout


def test_the_short_form_of_version(kafkasim):
    assert kafkasim("-V").stdout == kafkasim("--version").stdout != ""


@pytest.mark.parametrize(("words", "part"), [
    ("run s.yaml --sed 2", "'--seed'"),
    ("run --sed", "'--seed'"),
    ("run s.yaml --sed=2", "'--seed'"),
    ("state s.yaml --at 1s --seeds 3", "run"),
    ("--verison", "'--version'"),
    ("--json run s.yaml", "after the command"),
    ("compare a b c", "'c'"),
    ("run s.yaml --jobs x", "--jobs"),
    ("run s.yaml --vary acks", "PATH=VALUES"),
    ("run s.yaml --vary acks=1,1", "twice"),
    ("run s.yaml --vary acks=0 --vary acks=1", "same path"),
])
def test_an_error_in_the_options_has_the_usual_form(kafkasim, words, part):
    done = kafkasim(*words.split())
    assert (done.returncode, done.stdout) == (2, "")
    assert done.stderr.startswith("kafkasim: error: ")
    assert part in done.stderr


def completed(shell, line, folder):
    """The words that the shell offers at the end of the line."""
    if shutil.which(shell) is None:
        pytest.skip(f"{shell} is not installed")
    if shell == "fish":
        script = "source $argv[1]; complete -C $argv[2]"
        command = ["fish", "--no-config", "-c", script, COMPLETION / "kafkasim.fish", line]
    else:
        script = '. "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _kafkasim; printf "%s\\n" "${COMPREPLY[@]}"'
        command = ["bash", "-c", script, COMPLETION / "kafkasim.bash", *line.split(" ")]
    output = subprocess.run(command, capture_output=True, text=True, cwd=folder, check=True).stdout
    return {row.split("\t")[0] for row in output.splitlines() if row}


@pytest.mark.parametrize("shell", ["bash", "fish"])
@pytest.mark.parametrize(("line", "word"), [
    ("kafkasim run which-al", "which-alert-fires"),
    ("kafkasim run --seed 1 s.", "s.yaml"),
    ("kafkasim plot s.yaml --plot own", "ownership"),
    ("kafkasim plot s.yaml --metric rebalance_p", "rebalance_pause"),
    ("kafkasim why s.yaml outa", "outage"),
    ("kafkasim explain redeliv", "redelivered"),
    ("kafkasim why s.yaml peak_l", "peak_lag"),
    ("kafkasim explain median_end", "median_end_to_end"),
    ("kafkasim run s.yaml --log tr", "trace"),
    ("kafkasim rules 4.4", "4.4"),
    ("kafkasim playg", "playground"),
])
def test_a_shell_completes_names(kafkasim, tmp_path, shell, line, word):
    assert kafkasim("--version").returncode == 0
    assert word in completed(shell, line, tmp_path)


@pytest.mark.parametrize("shell", ["bash", "fish"])
def test_a_shell_completes_exactly_the_options_of_the_help(kafkasim, tmp_path, shell):
    commands = completed(shell, "kafkasim ", tmp_path) - {"--help", "--version", "playground"}
    assert len(commands) > 20
    for command in commands:
        options = set(re.findall(r"^  (--[a-z-]+)", kafkasim(command, "--help").stdout, re.MULTILINE))
        assert completed(shell, f"kafkasim {command} --", tmp_path) == options | {"--help"}, command


def test_a_setting_of_consumers_is_no_path_below_a_key_of_producers(kafkasim):
    one_group = ("s.yaml", "--set", "consumers.mail=null", "--set")
    assert (fingerprint(kafkasim, *one_group, "partition.assignment.strategy=cooperative-sticky")
            == fingerprint(kafkasim, *one_group, "billing.partition.assignment.strategy=cooperative-sticky"))
