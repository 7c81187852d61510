"""Runs sweep-slurm on a Slurm cluster of one node on 127.0.0.1, with a failing task. Usage: on_slurm.py PROGRAM"""

import getpass
import os
import pathlib
import shlex
import socket
import subprocess
import sys

import harness
from harness import ERROR, FAILED_EXPECTATION, NAME, OPTIONS, SCRIPTS, run, wait_until


def require_loopback_name() -> None:
    """Slurm's daemons listen on the address of the host name. The test may get its own host name for that."""
    if os.environ.get("KAFKASIM_OWN_HOST_NAME"):
        socket.sethostname("localhost")
        return
    unshare = ["unshare", "--uts"] + (["--map-root-user"] if os.geteuid() != 0 else [])
    try:
        if socket.gethostbyname(socket.gethostname()).startswith("127."):
            return
    except OSError:
        pass
    if subprocess.run([*unshare, "true"], check=False).returncode != 0:
        harness.skip("the host name has no loopback address, and the test cannot get its own host name")
    os.execvpe("unshare", [*unshare, sys.executable, *sys.argv], {**os.environ, "KAFKASIM_OWN_HOST_NAME": "1"})


def start_cluster(root: pathlib.Path) -> None:
    (root / "munge.key").write_bytes(os.urandom(128))
    (root / "munge.key").chmod(0o600)
    files = [f"--{kind}-file={root}/munge.{kind}" for kind in ("key", "pid", "seed")]
    harness.start_server("munged.log", "munged", "--foreground", "--force", f"--socket={root}/munge.socket", *files)
    wait_until((root / "munge.socket").exists, "munged listens")
    controller_port, node_port = harness.free_ports(2)
    user = getpass.getuser()
    settings = f"""ClusterName=test
        SlurmctldHost={socket.gethostname().split(".")[0]}(127.0.0.1)
        SlurmctldPort={controller_port}
        SlurmdPort={node_port}
        CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
        SlurmUser={user}
        SlurmdUser={user}
        AuthType=auth/munge
        AuthInfo=socket={root}/munge.socket
        StateSaveLocation={root}/state
        SlurmdSpoolDir={root}/spool
        SlurmctldPidFile={root}/slurmctld.pid
        SlurmdPidFile={root}/slurmd.pid
        MailProg=/bin/true
        MpiDefault=none
        ProctrackType=proctrack/linuxproc
        TaskPlugin=task/none
        SelectType=select/cons_tres
        SelectTypeParameters=CR_CPU
        SchedulerParameters=batch_sched_delay=0,sched_interval=1
        SlurmdParameters=config_overrides
        NodeName=node NodeAddr=127.0.0.1 CPUs=2
        PartitionName=test Nodes=node Default=YES State=UP
        """
    (root / "slurm.conf").write_text("\n".join(line.strip() for line in settings.splitlines()))
    # The plugin for cgroup v2 would ask systemd for a scope. Only later versions can disable the plugin.
    version = int(run("slurmd", "-V").split()[1].split(".")[0])
    (root / "cgroup.conf").write_text(f"CgroupPlugin={'disabled' if version >= 24 else 'cgroup/v1'}\n")
    for name in [name for name in os.environ if name.startswith(("SLURM_", "SBATCH_", "SQUEUE_"))]:
        del os.environ[name]
    os.environ["SLURM_CONF"] = str(root / "slurm.conf")
    for folder in ("state", "spool"):
        (root / folder).mkdir()
    harness.start_server("slurmctld.log", "slurmctld", "-D")
    harness.start_server("slurmd.log", "slurmd", "-D", "-N", "node")
    wait_until(lambda: "idle" in run("sinfo", "--noheader"), "the node is idle")
    sockets = pathlib.Path("/proc/net/tcp").read_text()
    for port in (controller_port, node_port):
        assert f" 00000000:{port:04X} " not in sockets, "Slurm listens on all addresses"


def check(program: str, root: pathlib.Path) -> None:
    scenario = harness.write_scenario()
    expected = harness.local_sweep(program, scenario)
    start_cluster(root)
    # The tasks wait for the file `released`. Task 2 fails until the file `repaired` exists.
    wrapper = harness.write_script(
        root / "our kafkasim",
        f"""if [ -n "$SLURM_ARRAY_TASK_ID" ]; then
          echo "$SLURM_ARRAY_TASK_ID" >>{root}/started.log
          until [ -e {root}/released ]; do sleep 0.1; done
          [ "$SLURM_ARRAY_TASK_ID" != 2 ] || [ -e {root}/repaired ] || exit 1
        fi
        exec {shlex.quote(program)} "$@" """,
    )
    log = root / "started.log"
    out = f"out {NAME}"
    base = [SCRIPTS / "sweep-slurm", "--program", wrapper, "--shards", 4, "--out", out, "--sbatch", "--partition=test"]

    run(*base, scenario, *OPTIONS)
    assert "scancel" in run(*base, scenario, *OPTIONS, status=ERROR)
    (root / "released").touch()
    wait_until(lambda: not run("squeue", "--noheader"), "both jobs have ended")
    assert sorted(log.read_text().split()) == ["0", "1", "2", "3"]
    assert "missing shards: 2/4" in harness.shard_file(out, 0).with_name("merge.log").read_text()
    assert not harness.contents(out)

    (root / "repaired").touch()
    log.write_text("")
    assert "12 runs" in run(*base, "--wait", scenario, *OPTIONS, status=FAILED_EXPECTATION)
    assert harness.contents(out) == expected
    wait_until(lambda: not run("squeue", "--noheader"), "both jobs have ended")
    assert "12 runs" in run(*base, scenario, *OPTIONS, status=FAILED_EXPECTATION)
    assert log.read_text().split() == ["2"]


def main() -> None:
    harness.require_programs("munged", "slurmctld", "slurmd", "sbatch", "squeue", "sinfo", "unshare")
    require_loopback_name()
    program = os.path.abspath(sys.argv[1])
    with harness.workspace() as root:
        check(program, root)


if __name__ == "__main__":
    main()
