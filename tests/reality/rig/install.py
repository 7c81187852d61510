"""Gets the jars of a Kafka release from Maven Central, and compiles the applications against them."""
import dataclasses
import hashlib
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

SOURCES = sorted(pathlib.Path(__file__).parent.glob("*.java"))
CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "kafkasim" / "kafka"
PROGRAMS = {"javac": "default-jdk-headless", "mvn": "maven", "ip": "iproute2", "iptables": "iptables",
            "setpriv": "util-linux"}
LOGGING = ("org.apache.logging.log4j", "log4j-slf4j-impl", "2.25.4")


class RigError(Exception):
    """The real cluster could not be set up or run."""


@dataclasses.dataclass
class Jars:
    kafka: str        # the class path of a broker
    application: str  # that of a client


def run(*command: object, stdin: str = "") -> str:
    done = subprocess.run([str(part) for part in command], input=stdin, capture_output=True, text=True)
    if done.returncode != 0:
        raise RigError(f"{' '.join(map(str, command))[:200]} failed:\n{(done.stdout + done.stderr)[-2000:]}")
    return done.stdout


def check_machine() -> None:
    if missing := [package for program, package in PROGRAMS.items() if not shutil.which(program)]:
        raise RigError(f"programs are missing. Install the Debian packages {' '.join(missing)}.")
    if os.geteuid() != 0:
        raise RigError("network namespaces need root. Run the command with sudo.")


def download(release: str, folder: pathlib.Path) -> None:
    print(f"Getting Kafka {release} from Maven Central into {folder}", file=sys.stderr)
    dependencies = "".join(
        f"<dependency><groupId>{group}</groupId><artifactId>{name}</artifactId><version>{version}</version>"
        "</dependency>" for group, name, version in [("org.apache.kafka", "kafka_2.13", release), LOGGING])
    with tempfile.TemporaryDirectory(dir=CACHE) as work:
        pom = pathlib.Path(work, "pom.xml")
        pom.write_text("<project><modelVersion>4.0.0</modelVersion><groupId>kafkasim</groupId><artifactId>rig"
                       f"</artifactId><version>1</version><dependencies>{dependencies}</dependencies></project>")
        run("mvn", "-q", "-B", "-f", pom, "dependency:copy-dependencies", f"-DoutputDirectory={work}/jars")
        pathlib.Path(work, "jars").rename(folder)


def install(release: str) -> Jars:
    CACHE.mkdir(parents=True, exist_ok=True)
    folder = CACHE / release
    if not folder.exists():
        download(release, folder)
    kafka = ":".join(str(jar) for jar in sorted(folder.glob("*.jar")))
    classes = folder / hashlib.sha256(b"".join(source.read_bytes() for source in SOURCES)).hexdigest()[:16]
    if not classes.exists():
        with tempfile.TemporaryDirectory(dir=CACHE) as work:
            run("javac", "-proc:none", "-cp", kafka, "-d", f"{work}/classes", *SOURCES)
            pathlib.Path(work, "classes").rename(classes)
    return Jars(kafka, f"{classes}:{kafka}")
