"""The Java processes of a real run: brokers, the controller and the applications."""
import asyncio
import json
import pathlib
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
LOGGING = """appender.file.type=File
appender.file.name=file
appender.file.fileName={file}
appender.file.layout.type=PatternLayout
appender.file.layout.pattern=%d{{UNIX_MILLIS}} %p %c{{1}} %m%n
rootLogger.level=INFO
rootLogger.appenderRef.file.ref=file
logger.partitions.name=org.apache.kafka.controller.ReplicationControlManager
logger.partitions.level=DEBUG
"""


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
        (folder / "log4j2.properties").write_text(LOGGING.format(file=self.log.path))
        command = ["ip", "netns", "exec", network.namespace[machine], "setpriv", "--pdeathsig", "KILL", *JAVA,
                   f"-Dlog4j2.configurationFile={folder}/log4j2.properties", "-cp", classes, *main]
        with self.output.path.open("ab") as output, (folder / "errors").open("ab") as errors:
            self.child = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, stderr=errors, bufsize=0,
                                          start_new_session=True)

    def runs(self) -> bool:
        return self.child.poll() is None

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

    async def reaches(self, condition: Callable[[], object]) -> None:
        await until(lambda: not self.runs() or condition(), f"a step of {self.machine}")
        if not self.runs() and not condition():
            raise RigError(f"{self.machine} has ended:\n{(self.folder / 'errors').read_text()[:1500]}"
                           f"{self.log.path.read_text()[-1000:]}")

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
            self.note(kind)

    async def crash(self) -> None:
        self.signal(signal.SIGKILL, "down")
        await self.exit()

    async def exit(self) -> None:
        await until(lambda: not self.runs(), f"the exit of {self.name}")

    async def start(self) -> None:
        raise NotImplementedError

    async def shutdown(self) -> None:
        raise NotImplementedError


class Server(Machine):
    async def start(self) -> None:
        if not self.runs():
            self.process = Process(self.name, self.network, self.folder, self.jars.kafka,
                                   ["kafka.Kafka", f"{self.folder}/server.properties"])
            self.processes.append(self.process)
            self.note("up")

    async def started(self) -> None:
        process = self.processes[-1]
        await process.reaches(lambda: any("Kafka Server started" in line for line in process.log.lines()))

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

    async def start(self) -> None:
        if not self.runs():
            if not self.prepared:
                self.prepare()
            self.process, self.current = self.prepared.pop(0), dict(self.command)
            self.process.tell(self.command | {"process.id": self.process.child.pid})
            self.note("up")

    def tell(self, command: dict) -> None:
        if self.process:
            self.process.tell(command)

    async def shutdown(self) -> None:
        self.tell({"do": "close"})
        await self.exit()
        self.note("down")
