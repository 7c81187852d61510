"""One network namespace for each machine, joined by a bridge. Nothing connects them to the host's own network."""
import collections
import itertools
import os
import pathlib
import subprocess
from collections.abc import Iterable

from rig.install import run

PREFIX = "kafkasim-record"
NUMBERS = itertools.count(1)


def remove_stale_namespaces() -> None:
    """Removes those of a recorder that was killed. Its processes ended with it."""
    for path in pathlib.Path("/run/netns").glob(f"{PREFIX}-*"):
        if not pathlib.Path("/proc", path.name.split("-")[2]).exists():
            run("ip", "netns", "delete", path.name)


class Network:
    def __init__(self, machines: list[str]) -> None:
        self.hub = f"{PREFIX}-{os.getpid()}-{next(NUMBERS)}"
        self.namespace = {name: f"{self.hub}-{number}" for number, name in enumerate(machines, 1)}
        self.address = {name: f"10.77.{number // 250}.{number % 250 + 1}" for number, name in enumerate(machines)}
        self.cuts: collections.Counter[tuple[str, str]] = collections.Counter()

    def create(self) -> None:
        run("ip", "-batch", "-", stdin="".join(f"netns add {name}\n" for name in [self.hub, *self.namespace.values()]))
        links = [f"link add v{number} up master bridge0 type veth peer name eth0 netns {namespace}\n"
                 for number, namespace in enumerate(self.namespace.values())]
        run("ip", "-netns", self.hub, "-batch", "-", stdin="".join(["link add bridge0 up type bridge\n", *links]))
        for name, namespace in self.namespace.items():
            run("ip", "-netns", namespace, "-batch", "-",
                stdin=f"link set lo up\naddress add {self.address[name]}/16 dev eth0\nlink set eth0 up\n")

    def remove(self) -> None:
        for namespace in [*self.namespace.values(), self.hub]:
            subprocess.run(["ip", "netns", "delete", namespace], capture_output=True)

    def change(self, links: Iterable[tuple[str, str]], by: int) -> None:
        """Adds 1 or -1 to the number of faults of each (sender, receiver). A link with a fault drops its packets."""
        links = list(links)
        for link in links:
            self.cuts[link] += by
        for receiver in dict.fromkeys(receiver for _, receiver in links):
            rules = [f"-A INPUT -s {self.address[sender]} -j DROP\n" for sender, to in +self.cuts if to == receiver]
            run("ip", "netns", "exec", self.namespace[receiver], "iptables-restore", "--wait",
                stdin="".join(["*filter\n", *rules, "COMMIT\n"]))
