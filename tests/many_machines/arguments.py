"""Checks that the scripts of scenarios/cluster refuse bad arguments before any job. Usage: arguments.py PROGRAM"""

import os
import pathlib
import sys
import tempfile

import harness
from harness import ERROR, SCRIPTS, run

# The arguments, and a part of the error message.
BOTH = [
    ("--out out", "FILE"),
    ("s.yaml", "--out"),
    ("--out", "needs a value"),
    ("--out out --seeds 3 s.yaml", "after FILE"),
    ("s.yaml --out out", "before FILE"),
    ("--out out s.yaml --shard=0/2", "--shard "),
    ("--out=out --shards=0 s.yaml", "--shards"),
    ("--out out --shards 1+1 s.yaml", "--shards"),
    ("--out out --program ./missing s.yaml", "./missing"),
    ("--out out missing.yaml", "missing.yaml"),
    ("--out out s.yaml --vary topics.t.partitons=1,2", "partitions"),
    ("--out own s.yaml", "runs.csv"),
]
SSH = [
    ("--out out s.yaml", "no host"),
    ("--hosts comments --out out s.yaml", "no host"),
    ("--hosts missing --out out s.yaml", "missing"),
    ("--host a,b --out out s.yaml", "not a host"),
    ("--send ../a.properties --out out s.yaml", "inside"),
]
SLURM = [
    ("--sbatch time=30 --out out s.yaml", "--sbatch"),
    ("--wait --out out s.yaml --jobs 2", "--cpus-per-task"),
    ("--out 100% s.yaml", "%"),
]


def check(program: str, root: pathlib.Path) -> None:
    # These programs replace the real ones, so that the test needs no packages and cannot start a job.
    for name in ("parallel", "rsync", "ssh", "sbatch", "squeue"):
        harness.write_script(root / name, f'[ "$1" = --version ] && echo GNU parallel || touch "{root}/called"')
    (root / "kafkasim").symlink_to(program)
    os.environ["PATH"] = f"{root}:{os.environ['PATH']}"
    (root / "s.yaml").write_text("name: s\nduration: 1s\ntopics: { t: {} }\n")
    (root / "comments").write_text("# no host\n\n")
    (root / "own").mkdir()
    (root / "own" / "runs.csv").write_text("the user's file\n")
    before = sorted(root.rglob("*"))
    tables = {"sweep-ssh": SSH + [(f"--host one {words}", part) for words, part in BOTH], "sweep-slurm": SLURM + BOTH}
    for script, table in tables.items():
        assert run(SCRIPTS / script, "--help").startswith(f"Usage: {script}")
        for words, part in table:
            message = run(SCRIPTS / script, *words.split(), status=ERROR)
            assert part in message, f"{script} {words}: {message}"
            assert sorted(root.rglob("*")) == before, f"{script} {words} has started a job or written a file"


if __name__ == "__main__":
    kafkasim = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        check(kafkasim, pathlib.Path(directory))
