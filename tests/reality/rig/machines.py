"""The Java processes of a real run: brokers, the controller and the applications."""
import asyncio
import json
import pathlib
import re
import signal
import subprocess
import time
from collections.abc import Callable
from typing import NamedTuple

from rig.install import Jars, RigError
from rig.network import Network

# Many processes share few cores, so each one starts as cheaply as it can.
JAVA = ["java", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
        "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"]
# Without its shutdown hook, log4j goes on writing during a controlled shutdown.
LOGGING = """shutdownHook=disable
appender.file.type=File
appender.file.name=file
appender.file.fileName={file}
appender.file.layout.type=PatternLayout
appender.file.layout.pattern=%d{{UNIX_MILLIS}} %p %c{{1}} %m%n
rootLogger.level=INFO
rootLogger.appenderRef.file.ref=file
logger.partitions.name=org.apache.kafka.controller.ReplicationControlManager
logger.partitions.level=DEBUG
"""
LOGGED = {"retried": re.compile(r"(\d+) .*Got error produce response .* Error: (\w+)"),
          "epoch": re.compile(r"(\d+) .*ProducerId set to \d+ with epoch (\d+)")}


class Event(NamedTuple):
    at: float  # time.monotonic(), which is the clock of System.nanoTime()
    machine: str
    kind: str
    fields: list[str]


class Tail:
    """Returns the lines that were added to a file since the last call."""

    def __init__(self, path: pathlib.Path) -> None:
        self.path, self.position = path, 0
        path.touch()

    def lines(self) -> list[str]:
        with self.path.open("rb") as file:
            file.seek(self.position)
            text = file.read()
        text = text[: text.rfind(b"\n") + 1]
        self.position += len(text)
        return text.decode(errors="replace").splitlines()


async def until(condition: Callable[[], object], what: str, patience: float = 300) -> None:
    deadline = time.monotonic() + patience
    while not condition():
        if time.monotonic() > deadline:
            raise RigError(f"{what} took more than {patience:g} s")
        await asyncio.sleep(0.05)


class Process:
    def __init__(self, machine: str, network: Network, folder: pathlib.Path, classes: str, main: list[str]) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        self.machine, self.folder = machine, folder
        self.log, self.output = Tail(folder / "kafka.log"), Tail(folder / "output")
        self.log.lines()
        self.events: list[Event] = []
        self.was_stopped = False  # by the recorder
        (folder / "log4j2.properties").write_text(LOGGING.format(file=self.log.path))
        command = ["ip", "netns", "exec", network.namespace[machine], "setpriv", "--pdeathsig", "KILL", *JAVA,
                   f"-Dlog4j2.configurationFile={folder}/log4j2.properties", "-cp", classes, *main]
        with self.output.path.open("ab") as output, (folder / "errors").open("ab") as errors:
            self.child = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, stderr=errors, bufsize=0,
                                          start_new_session=True)

    def runs(self) -> bool:
        return self.child.poll() is None

    def failure(self) -> RigError:
        return RigError(f"{self.machine} has ended with status {self.child.returncode}:\n"
                        f"{(self.folder / 'errors').read_text()[:1500]}{self.log.path.read_text()[-1000:]}")

    def kill(self) -> None:
        self.child.kill()
        self.child.wait()

    def tell(self, command: dict) -> None:
        if self.runs() and self.child.stdin:
            self.child.stdin.write(json.dumps(command).encode() + b"\n")

    def read(self) -> list[Event]:
        """All events of an application so far."""
        for line in self.output.lines():
            at, kind, *fields = line.split()
            self.events.append(Event(int(at) / 1e9, self.machine, kind, fields))
        return self.events

    def logged(self) -> list[Event]:
        """The events of a producer that only its log shows."""
        to_monotonic = time.monotonic() - time.time()
        return [Event(int(found[1]) / 1000 + to_monotonic, self.machine, kind, [found[2]])
                for line in self.log.lines() for kind, pattern in LOGGED.items() if (found := pattern.match(line))]

    async def reaches(self, condition: Callable[[], object]) -> None:
        await until(lambda: not self.runs() or condition(), f"a step of {self.machine}")
        if not self.runs() and not condition():
            raise self.failure()

    async def reports(self, kind: str) -> None:
        await self.reaches(lambda: any(event.kind == kind for event in self.read()))


class Machine:
    """Runs one process at a time, and notes when it is out of service."""

    def __init__(self, name: str, network: Network, folder: pathlib.Path, jars: Jars) -> None:
        self.name, self.network, self.jars = name, network, jars
        self.folder = folder / name.replace(" ", "-").replace("/", ".")
        self.processes: list[Process] = []
        self.process: Process | None = None
        self.notes: list[Event] = []

    def runs(self) -> bool:
        return self.process is not None and self.process.runs()

    def note(self, kind: str) -> None:
        self.notes.append(Event(time.monotonic(), self.name, kind, []))

    def signal(self, number: signal.Signals, kind: str) -> None:
        if self.process and self.runs():
            self.process.child.send_signal(number)
            self.process.was_stopped |= number in (signal.SIGKILL, signal.SIGTERM)
            self.note(kind)

    async def crash(self) -> None:
        self.signal(signal.SIGKILL, "down")
        await self.exit()

    async def exit(self) -> None:
        await until(lambda: not self.runs(), f"the exit of {self.name}")

    async def start(self) -> None:
        """As in the simulator, a machine that is shutting down starts when its process has ended."""
        if self.process and self.process.was_stopped:
            await self.exit()
        if not self.runs():
            self.process = self.launch()
            self.note("up")

    def launch(self) -> Process:
        raise NotImplementedError

    def check(self) -> None:
        """Raises RigError if a process has not come up, because the run then shows another scenario."""
        raise NotImplementedError

    async def shutdown(self) -> None:
        raise NotImplementedError


class Server(Machine):
    is_up = False

    def launch(self) -> Process:
        self.is_up = False
        self.processes.append(Process(self.name, self.network, self.folder, self.jars.kafka,
                                      ["kafka.Kafka", f"{self.folder}/server.properties"]))
        return self.processes[-1]

    def check(self) -> None:
        for process in self.processes:
            if not process.was_stopped and process.child.poll() not in (None, 0):
                raise process.failure()

    async def started(self) -> None:
        await self.processes[-1].reaches(self.has_started)

    def has_started(self) -> bool:
        self.is_up |= any("Kafka Server started" in line for line in self.processes[-1].log.lines())
        return self.is_up

    def check_started(self) -> None:
        if not self.has_started():
            raise RigError(f"{self.name} has not come up:\n{self.processes[-1].log.path.read_text()[-1000:]}")

    async def shutdown(self) -> None:
        self.signal(signal.SIGTERM, "stopping")
        await self.exit()
        self.note("down")


class Application(Machine):
    """Its processes load their classes before the run, because a simulated client starts at once."""

    def __init__(self, name: str, network: Network, folder: pathlib.Path, jars: Jars, bootstrap: str) -> None:
        super().__init__(name, network, folder, jars)
        self.bootstrap = bootstrap
        self.command: dict = {}
        self.current: dict = {}  # the command, with the changes that the running process was told
        self.prepared: list[Process] = []

    def prepare(self) -> Process:
        process = Process(self.name, self.network, self.folder / str(len(self.processes)), self.jars.application,
                          ["Application", self.bootstrap])
        self.processes.append(process)
        self.prepared.append(process)
        return process

    def launch(self) -> Process:
        if not self.prepared:
            self.prepare()
        # A `slow` entry stays in effect after a restart, and a `rate` entry does not.
        slowed = {"process": self.current["process"]} if "process" in self.current else {}
        process, self.current = self.prepared.pop(0), self.command | slowed
        process.tell(self.current | {"process.id": process.child.pid})
        return process

    def check(self) -> None:
        """A client that has come up may end by itself, as a fenced producer does."""
        for process in self.processes:
            if not process.runs() and not process.was_stopped and all(event.kind != "open" for event in process.read()):
                raise process.failure()

    def tell(self, command: dict) -> None:
        if self.process:
            self.process.tell(command)

    async def shutdown(self) -> None:
        self.tell({"do": "close"})
        if self.process:
            self.process.was_stopped = True
        await self.exit()
        self.note("down")
