"""Runs sweep-ssh with two sshd processes on 127.0.0.1, and stops one during a shard. Usage: over_ssh.py PROGRAM"""

import concurrent.futures
import contextlib
import os
import pathlib
import shlex
import shutil
import sys

import harness
from harness import ERROR, FAILED_EXPECTATION, NAME, OPTIONS, SCRIPTS, run, wait_until

HOSTS = ["one", "two"]


def start_hosts(root: pathlib.Path) -> dict[str, int]:
    """Writes the client's file ssh.config, and returns the process id of each server."""
    for key in ("host-key", "user-key"):
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key)
    (root / "known-hosts").write_text("test " + (root / "host-key.pub").read_text())
    servers, client = {}, ""
    for host, port in zip(HOSTS, harness.free_ports(len(HOSTS)), strict=True):
        (root / host).mkdir()
        # Each host has its own home directory, without the scenario.
        (root / f"{host}.config").write_text(f"""
            ListenAddress 127.0.0.1:{port}
            HostKey {root}/host-key
            AuthorizedKeysFile {root}/user-key.pub
            AuthenticationMethods publickey
            PidFile none
            StrictModes no
            PermitUserRC no
            SetEnv HOME={root}/{host} TEST_HOST={host}
            ForceCommand cd {root}/{host} && eval "$SSH_ORIGINAL_COMMAND"
            """)
        log = root / f"{host}.log"
        command = [shutil.which("sshd"), "-D", "-e", "-f", root / f"{host}.config"]
        servers[host] = harness.start_server(str(log), *command).pid
        wait_until(lambda log=log: "listening" in log.read_text(), "sshd listens")
        client += f"Host {host}\nPort {port}\n"
    (root / "ssh.config").write_text(f"""{client}Host *
        HostName 127.0.0.1
        HostKeyAlias test
        UserKnownHostsFile {root}/known-hosts
        IdentityFile {root}/user-key
        IdentitiesOnly yes
        IdentityAgent none
        """)
    return servers


def check(program: str, root: pathlib.Path) -> None:
    os.environ["PARALLEL_HOME"] = str(root)
    scenario = harness.write_scenario()
    expected = harness.local_sweep(program, scenario)
    servers = start_hosts(root)
    # Host two finishes one shard and never ends its second one. Host one waits until host two is stopped.
    remote = harness.write_script(
        root / "remote kafkasim",
        f"""for shard; do :; done
        if [ "$1" = sweep ]; then
          echo "$TEST_HOST ${{shard%/*}}" >>{root}/started.log
          if [ "$TEST_HOST" = one ] || [ "$(grep -c two {root}/started.log)" -gt 1 ]; then
            until [ -e {root}/stopped ]; do sleep 0.1; done
          fi
        fi
        exec {shlex.quote(program)} "$@" """,
    )
    log = root / "started.log"
    log.touch()

    def started(host: str) -> list[int]:
        return [int(line.split()[1]) for line in log.read_text().splitlines() if line.startswith(host)]

    out = f"out {NAME}"
    (root / "hosts").write_text("# the second host\ntwo\n")
    base = [SCRIPTS / "sweep-ssh", "--program", program, "--remote-program", remote, "--ssh", "ssh -F ssh.config"]
    base += ["--shards", 5, "--out", out, "--hosts", "hosts"]
    sweep = ["--send", "my client.properties", scenario, *OPTIONS]
    assert "--send" in run(*base, scenario, *OPTIONS, status=ERROR)

    background = concurrent.futures.ThreadPoolExecutor()
    first = background.submit(run, *base, "--host", "one", *sweep, status=FAILED_EXPECTATION)
    wait_until(lambda: len(started("two")) == 2 or first.done(), "host two runs its second shard")
    assert not first.done(), first.result()
    assert "another sweep-ssh" in run(*base, *sweep, status=ERROR)
    harness.kill([servers["two"], *harness.descendants(servers["two"])])
    (root / "stopped").touch()
    first.result()
    finished, interrupted = started("two")
    assert sorted(started("one")) == [shard for shard in range(5) if shard != finished], log.read_text()
    assert interrupted in started("one")
    assert harness.contents(out) == expected
    assert not harness.contents("one"), "the script leaves files on a host"

    # The same command runs only a missing and an incomplete shard. The stopped host alone cannot run them.
    shutil.rmtree(out)
    harness.shard_file(out, 1).unlink()
    torn = harness.shard_file(out, 3)
    torn.write_bytes(torn.read_bytes()[:-1])
    log.write_text("")
    assert "failed: 1,3" in run(*base, *sweep, status=ERROR)
    assert not harness.contents(out)
    run(*base, "--host", "one", *sweep, status=FAILED_EXPECTATION)
    assert sorted(started("one")) == [1, 3]
    assert harness.contents(out) == expected


def main() -> None:
    harness.require_programs("parallel", "rsync", "ssh", "sshd", "ssh-keygen")
    program = os.path.abspath(sys.argv[1])
    with contextlib.ExitStack() as stack:
        # As root, sshd needs this empty directory. The system's service would create it.
        if os.geteuid() == 0 and not os.path.exists("/run/sshd"):
            os.mkdir("/run/sshd", 0o755)
            stack.callback(os.rmdir, "/run/sshd")
        check(program, stack.enter_context(harness.workspace()))


if __name__ == "__main__":
    main()
