"""A real cluster for one run of a scenario."""
import asyncio
import dataclasses
import pathlib
import re
import time

from rig.install import Jars
from rig.machines import Application, Machine, Process, Server, Tail
from rig.network import Network
from rig.scenario import Scenario

CONTROLLER, OBSERVER = "controller 101", "the observer"
CLUSTER_ID = "a2Fma2FzaW0tcmVjb3JkZQ"
INTERNAL_TOPICS = {"__consumer_offsets": "offsets.topic.num.partitions",
                   "__transaction_state": "transaction.state.log.num.partitions"}
NEW_PARTITION = re.compile(r"(\d+) .*Replayed PartitionRecord for new partition (\S+) .*?\(replicas=\[(.*?)\]"
                           r".*? isr=\[(.*?)\].*? leader=(-?\d+)")
CHANGE = re.compile(r"(\d+) .* partition change for (\S+) with topic ID \S+: (.*)")


@dataclasses.dataclass
class Partition:
    """The state of a partition at the controller."""
    replicas: list[str]
    isr: list[str]
    leaders: list[tuple[float, str]]  # each leader since its election; "broker -1" stands for none
    isr_changed: float = 0


def brokers_in(ids: str) -> list[str]:
    return [f"broker {number}" for number in re.findall(r"\d+", ids)]


class Cluster:
    def __init__(self, scenario: Scenario, jars: Jars, folder: pathlib.Path) -> None:
        self.scenario, self.jars = scenario, jars
        self.brokers = [f"broker {number + 1}" for number in range(scenario.brokers)]
        clients = [client.name for client in scenario.clients]
        self.network = Network([*self.brokers, CONTROLLER, OBSERVER, *clients])
        bootstrap = ",".join(f"{self.network.address[name]}:9092" for name in self.brokers)
        self.servers = {name: Server(name, self.network, folder, jars) for name in [*self.brokers, CONTROLLER]}
        self.clients = {name: Application(name, self.network, folder, jars, bootstrap) for name in clients}
        self.observer = Application(OBSERVER, self.network, folder, jars, bootstrap)
        self.folder = folder
        self.machines: dict[str, Machine] = {**self.servers, **self.clients}
        self.known: dict[str, Partition] = {}
        self.servers[CONTROLLER].folder.mkdir(parents=True)
        self.controller_log = Tail(self.servers[CONTROLLER].folder / "kafka.log")

    def configure(self, server: Server) -> None:
        role, number = server.name.split()
        listener = "PLAINTEXT://{}:9092" if role == "broker" else "CONTROLLER://{}:9093"
        replicas = min(3, len(self.brokers))
        settings = {"node.id": number, "process.roles": role, "log.dirs": server.folder / "data",
                    "listeners": listener.format(self.network.address[server.name]),
                    "controller.listener.names": "CONTROLLER",
                    "controller.quorum.voters": f"101@{self.network.address[CONTROLLER]}:9093",
                    "default.replication.factor": replicas, "offsets.topic.replication.factor": replicas,
                    "transaction.state.log.replication.factor": replicas,
                    "transaction.state.log.min.isr": min(2, replicas), **self.scenario.config}
        for topic, setting in INTERNAL_TOPICS.items():
            if keys := self.scenario.topics.get(topic):
                settings[setting] = len(keys["assignment"] or []) or keys["partitions"] or 1
        (server.folder / "data").mkdir(parents=True)
        (server.folder / "server.properties").write_text("".join(f"{key}={text}\n" for key, text in settings.items()))
        if role == "broker":  # the storage tool writes no more than this for a broker
            identity = f"version=1\ncluster.id={CLUSTER_ID}\nnode.id={number}\n"
            (server.folder / "data/meta.properties").write_text(identity)

    async def set_up(self, starts: dict[str, int], leader_changes: int) -> None:
        """Starts the cluster, creates the topics, and prepares one process for each start of a client."""
        self.network.create()
        for server in self.servers.values():
            self.configure(server)
        folder = self.servers[CONTROLLER].folder
        tool = Process(CONTROLLER, self.network, folder / "format", self.jars.kafka,
                       ["kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", f"{folder}/server.properties"])
        self.servers[CONTROLLER].processes.append(tool)
        await tool.reaches(lambda: tool.child.poll() == 0)
        for server in self.servers.values():
            await server.start()
        await asyncio.gather(*(server.started() for server in self.servers.values()))
        commands = [client.command for client in self.scenario.clients]
        self.observer.command = {"do": "observe", "topics": self.scenario.topics, "leader_changes": leader_changes,
                                 "groups": sorted({command["config"]["group.id"] for command in commands
                                                   if command["do"] == "consume"}),
                                 "transactions": any("transaction" in command for command in commands)}
        await self.observer.start()
        await self.observer.processes[0].reports("ready")
        prepared = []
        for client in self.scenario.clients:
            self.clients[client.name].command = client.command
            for _ in range(starts[client.name]):
                prepared.append(self.clients[client.name].prepare())
                prepared[-1].tell(client.command | {"do": "warm-up-" + client.command["do"]})
        await asyncio.gather(*(process.reports("ready") for process in prepared))

    def partitions(self) -> dict[str, Partition]:
        """Reads the controller's log, which is true also while the brokers do not answer."""
        to_monotonic = time.monotonic() - time.time()
        for line in self.controller_log.lines():
            if new := NEW_PARTITION.match(line):
                leader = (int(new[1]) / 1000 + to_monotonic, f"broker {new[5]}")
                self.known.setdefault(new[2], Partition(brokers_in(new[3]), brokers_in(new[4]), [leader]))
            elif change := CHANGE.match(line):
                partition, at = self.known[change[2]], int(change[1]) / 1000 + to_monotonic
                if replicas := re.search(r"\breplicas: \[.*?\] -> \[(.*?)\]", change[3]):
                    partition.replicas = brokers_in(replicas[1])
                if isr := re.search(r"\bisr: \[.*?\] -> \[(.*?)\]", change[3]):
                    partition.isr, partition.isr_changed = brokers_in(isr[1]), at
                if elected := re.search(r"\bleader: \S+ -> (-?\d+)", change[3]):
                    partition.leaders.append((at, f"broker {elected[1]}"))
                elif "leaderEpoch:" in change[3]:
                    partition.leaders.append((at, partition.leaders[-1][1]))
        return self.known

    def partitions_of(self, name: str) -> list[Partition]:
        """A partition, or all partitions of a topic."""
        return [state for partition, state in self.partitions().items()
                if name in (partition, partition.rpartition("-")[0])]

    def remove(self) -> None:
        for machine in [*self.machines.values(), self.observer]:
            for process in machine.processes:
                process.kill()
        self.network.remove()
