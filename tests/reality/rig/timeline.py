"""Runs the traffic, the timeline and the settle phase of a scenario on a real cluster."""
import asyncio
import collections
import contextlib
import itertools
import math
import signal
import struct
import time
from collections.abc import Coroutine

from rig import values
from rig.cluster import CONTROLLER, Cluster
from rig.machines import Event
from rig.scenario import Client, Scenario

LONGEST_START_S = 60  # of a broker in a cluster without faults
WARM_START_S = 20  # in this time, the groups of a warm start form
QUIET_S = 2  # a group without committed offsets has caught up if it gets no record for this long


def starts_of(scenario: Scenario) -> dict[str, int]:
    """How many processes each client needs. If a target hides another start, that process starts unprepared."""
    def restarts(entry: dict, client: Client) -> bool:
        verb = entry["verb"]
        again = verb in ("start", "restart") or (verb in ("crash", "shutdown") and "for" in entry)
        return again and not {client.name, client.owner, "clients"}.isdisjoint(values.names(entry[verb]))

    return {client.name: 1 + sum(restarts(entry, client) for entry in scenario.timeline) for client in scenario.clients}


def coordinator_partition(name: str, partitions: int) -> int:
    """Kafka's choice of the partition of an internal topic, from Java's String.hashCode()."""
    code = 0
    for character in name:
        code = (31 * code + ord(character)) % 2**32
    return abs(struct.unpack("i", struct.pack("I", code))[0]) % 2**31 % partitions


class Timeline:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.scenario = cluster, cluster.scenario
        self.tasks: list[asyncio.Task] = []
        self.has_run: dict[str, asyncio.Event] = collections.defaultdict(asyncio.Event)
        self.acted_on: dict[str, list[str]] = {}
        self.entries: list[Event] = []  # those with an id
        self.cuts: list[tuple[str, set[tuple[str, str]]]] = []  # the id of the entry and its links

    def coordinator_of(self, name: str) -> list[str]:
        config = next(one.command["config"] for one in self.scenario.clients if name in (one.name, one.owner))
        topic = "__consumer_offsets" if "group.id" in config else "__transaction_state"
        key = config.get("group.id") or config["transactional.id"]
        return self.resolve(f"leader of {topic}-{coordinator_partition(key, len(self.cluster.partitions_of(topic)))}")

    def resolve(self, targets: object) -> list[str]:
        found: list[str] = []
        for target in values.names(targets):
            role, of, name = target.partition(" of ")
            if role == "coordinator" and of:
                found += self.coordinator_of(name)
            elif of:
                for partition in self.cluster.partitions_of(name):
                    leader = partition.leaders[-1][1]
                    followers = [broker for broker in partition.replicas if broker != leader]
                    numbered = {f"follower {number}": [broker] for number, broker in enumerate(followers, 1)}
                    found += {"leader": [leader], "followers": followers, "replicas": partition.replicas,
                              **numbered}.get(role, [])
            else:
                named = {"all brokers": self.cluster.brokers, "controller": [CONTROLLER],
                         "clients": list(self.cluster.clients), **self.acted_on}
                owned = [client.name for client in self.scenario.clients if client.owner == target]
                found += named.get(target) or owned or [target]
        return [name for name in dict.fromkeys(found) if name in self.cluster.machines]

    def links_of(self, entry: dict) -> set[tuple[str, str]]:
        """The (sender, receiver) pairs that a network fault drops."""
        verb = entry["verb"]
        written = entry["partition"] if verb == "partition" else [entry[verb], entry.get("from", "others")]
        sides = [self.resolve(side) for side in written]
        spared = set(itertools.chain(*sides, self.cluster.clients if "except" in entry else []))
        for side, text in zip(sides, written, strict=True):
            side += [name for name in self.cluster.machines if name not in spared and "others" in values.names(text)]
        direction = entry.get("direction", "both")
        pairs = {"both": list(itertools.permutations(sides, 2)), "out": [sides], "in": [sides[::-1]]}[direction]
        return {(sender, receiver) for senders, receivers in pairs for sender in senders for receiver in receivers
                if not any(sender in side and receiver in side for side in sides)}

    def heal(self, cuts: list[tuple[str, set[tuple[str, str]]]]) -> None:
        for cut in [cut for cut in cuts if cut in self.cuts]:
            self.cuts.remove(cut)
            self.cluster.network.change(cut[1], -1)

    def later(self, delay: float, action: Coroutine) -> None:
        async def delayed() -> None:
            with contextlib.closing(action):
                await asyncio.sleep(delay)
                await action

        self.tasks.append(asyncio.create_task(delayed()))

    async def act(self, verb: str, entry: dict, name: str) -> None:
        """Applies a verb to one machine, and plans the end of the fault."""
        machine, began = self.cluster.machines[name], time.monotonic()
        end: tuple[str, dict] = ("start", {})
        match verb:
            case "crash":
                await machine.crash()
            case "shutdown":
                await machine.shutdown()
            case "leave":
                self.later(0, machine.shutdown())
            case "start" | "join":
                await machine.start()
            case "restart":
                await machine.shutdown()
                await asyncio.sleep(values.moment(entry.get("down", "0")))
                await machine.start()
            case "freeze":
                machine.signal(signal.SIGSTOP, "frozen")
                end = ("thaw", {})
            case "thaw":
                machine.signal(signal.SIGCONT, "resumed")
            case "sleep":
                self.cluster.clients[name].tell({"do": "sleep", "for": values.moment(entry["for"])})
                return
            case "rate" | "slow":
                key, client = "rate" if verb == "rate" else "process", self.cluster.clients[name]
                changed = {"rate": values.rate(entry["to"])} if "to" in entry else {}
                changed |= {"process": values.samples(entry["process"])} if "process" in entry else {}
                end = (verb, {"previous": client.current.get(key, client.command[key])})
                client.current[key] = changed.get(key, entry.get("previous"))
                client.tell({"do": verb, key: client.current[key]})
        if "for" in entry:
            self.later(began + values.moment(entry["for"]) - time.monotonic(), self.act(*end, name))

    async def run_entry(self, entry: dict) -> None:
        verb = entry["verb"]
        if verb == "wait":
            await asyncio.sleep(values.moment(entry["wait"]))
        has_targets = verb not in ("wait", "expect", "note", "heal", "partition")
        names = self.resolve(entry.get("added", entry[verb])) if has_targets else []
        if "id" in entry:
            self.acted_on[entry["id"]] = names
            self.has_run[entry["id"]].set()
            self.entries.append(Event(time.monotonic(), "timeline", "entry", [entry["id"]]))
        if verb == "heal":
            self.heal([cut for cut in self.cuts if entry["heal"] in ("all", cut[0])])
        elif verb in ("elect", "reassign"):
            named = set(values.names(entry[verb]))
            partitions = [name for name in self.cluster.partitions() if named & {name, name.rpartition("-")[0]}]
            self.cluster.observer.tell({"do": verb, "partitions": partitions, "to": entry.get("to")})
        elif verb in ("isolate", "cut", "partition"):
            cut = (entry.get("id", str(id(entry))), self.links_of(entry))
            self.cuts.append(cut)
            self.cluster.network.change(cut[1], 1)
            if "for" in entry:
                asyncio.get_running_loop().call_later(values.moment(entry["for"]), self.heal, [cut])
        elif entry.get("one_by_one", "").lower() == "true":
            for number, name in enumerate(names):
                await asyncio.sleep(values.moment(entry.get("between", "0")) if number else 0)
                await self.act(verb, entry, name)
                if name in self.cluster.servers:
                    await self.cluster.servers[name].started()
        else:
            await asyncio.gather(*(self.act(verb, entry, name) for name in names))

    async def run_script(self, entries: list[dict]) -> None:
        """Runs a scheduled entry and those below it that have no time of their own."""
        if "after" in entries[0]:
            await self.has_run[entries[0]["after"]].wait()
        await asyncio.sleep(values.moment(entries[0].get("at", entries[0].get("delay", "0"))))
        for entry in entries:
            await self.run_entry(entry)

    def has_caught_up(self, client: Client) -> bool:
        process = self.cluster.clients[client.name].process
        if process is None or not process.runs():
            return True
        if client.command["do"] == "produce":
            return any(event.kind == "finished" for event in reversed(process.read()))
        if client.command["commit"] == "none":
            return all(event.at < time.monotonic() - QUIET_S for event in process.read()[-1:])
        lags = (event for event in reversed(self.cluster.observer.processes[0].read()) if event.kind == "lag")
        return next((event.fields[1:] for event in lags if event.fields[0] == client.owner), None) == ["0", "all"]

    async def settle(self) -> None:
        self.heal(self.cuts)
        for machine in self.cluster.machines.values():
            machine.signal(signal.SIGCONT, "resumed")
        for server in self.cluster.servers.values():
            await server.start()
        last_busy = begin = time.monotonic()
        # The consumer lag is a sample, which may be older than the last record.
        while time.monotonic() < min(last_busy + 0.5, begin + self.scenario.settle):
            await self.pass_time(0.05)
            if any(len(partition.isr) < len(partition.replicas) for partition in self.cluster.partitions().values()) \
                    or not all(self.has_caught_up(client) for client in self.scenario.clients):
                last_busy = time.monotonic()
        if time.monotonic() > begin + LONGEST_START_S:
            for server in self.cluster.servers.values():
                server.check_started()

    async def pass_time(self, duration: float) -> None:
        end = time.monotonic() + duration
        while (left := end - time.monotonic()) > 0:
            await asyncio.sleep(min(left, 1))
            for machine in self.cluster.machines.values():
                machine.check()

    async def start_warm_members(self) -> None:
        members = [client for client in self.scenario.clients
                   if self.scenario.is_warm and client.command["do"] == "consume" and not client.has_own_start]
        for member in members:
            self.later(member.start or 0, self.cluster.clients[member.name].start())
            member.start = None
        await self.pass_time(WARM_START_S if members else 0)

    async def run(self) -> None:
        begin = time.monotonic()
        self.cluster.observer.tell({"do": "sample"})
        for client in self.scenario.clients:
            application = self.cluster.clients[client.name]
            if client.command["do"] == "produce":
                until_s = begin + min(self.scenario.duration, math.inf if client.stop is None else client.stop)
                application.command = client.command | {"until": round(until_s * 1e9)}
            elif client.stop is not None:
                self.later(client.stop, application.shutdown())
            if client.start is not None:
                self.later(client.start, application.start())
        scripts: list[list[dict]] = []
        for entry in self.scenario.timeline:
            if not scripts or "at" in entry or "after" in entry:
                scripts.append([])
            scripts[-1].append(entry)
        running = [asyncio.create_task(self.run_script(script)) for script in scripts]
        await self.pass_time(self.scenario.duration)
        end_tasks(running)
        if self.scenario.settle > 0:
            await self.settle()
        end_tasks(self.tasks)


def end_tasks(tasks: list[asyncio.Task]) -> None:
    """Cancels the tasks that still run, and raises the error of one that has failed."""
    for task in tasks:
        if not task.cancel():
            task.result()
