"""The checks of tests/soak. A check with a seed should take about half a minute, so that a short call reaches many."""

import dataclasses
import glob
import pathlib
import re
import zlib
from collections.abc import Callable

from .known import Entry

PYTHON = "build/python/bin/python3"
PYTEST = [PYTHON, "-B", "-m", "pytest", "-q", "-p", "no:cacheprovider"]


@dataclasses.dataclass(frozen=True)
class Check:
    name: str
    about: str
    command: Callable[[int], list[str]]  # the seed decides the inputs
    needs: tuple[str, ...] = ("release",)  # keys of builds.STEPS; the first one names the build directory
    statuses: tuple[int, ...] = (0,)
    timeout: float = 900
    # The command that runs only the input of a known failure, or None if its name has no input.
    alone: Callable[[Entry], list[str] | None] = lambda entry: None
    repeats: tuple[Entry, ...] = ()  # the known failures, if this check is a result of repetitions()

    @property
    def folder(self) -> str:
        return f"build/{self.needs[0]}/bin"

    def covers(self, entry: Entry, seed: int) -> bool:
        """Whether a run with this seed must show a known failure of this check."""
        if self.repeats:
            return entry in self.repeats
        return entry.seed == seed or self.name.startswith(("all/", "fixed/", "release/"))

    def repetitions(self, entries: list[Entry]) -> list[Check]:
        """Returns the shortest runs that show the known failures of this check."""
        runs: dict[tuple[str, ...], list[Entry]] = {}
        for entry in (entry for entry in entries if entry.check == self.name):
            if command := self.alone(entry) or (entry.seed is not None and self.command(entry.seed)):
                runs.setdefault(tuple(command), []).append(entry)
        return [dataclasses.replace(self, command=lambda seed, words=words: list(words), repeats=tuple(shown))
                for words, shown in runs.items()]


def runs_for(items: list[str], size: int) -> int:
    return -(-len(items) // size)


def part(items: list[str], size: int, seed: int) -> list[str]:
    """Returns at most `size` items. Successive seeds take each item once."""
    runs = runs_for(items, size)
    return items[seed % runs :: runs]


def seeds(count: int, seed: int) -> list[str]:
    return ["--seeds", f"{seed * count + 1}..{seed * count + count}"]


def seeded(seed: int, *command: str) -> list[str]:
    return ["env", f"KAFKASIM_SEED={seed}", *command]


def files(pattern: str) -> list[str]:
    return sorted(glob.glob(pattern, recursive=True))


def stems(pattern: str) -> list[str]:
    return sorted({pathlib.Path(file).stem for file in files(pattern)})


def lessons() -> list[str]:
    others = ("reality", "studies", "exercises")
    return [file for file in files("scenarios/*/*.yaml") if file.split("/")[1] not in others]


def recorded_lessons() -> list[str]:
    rows = pathlib.Path("tests/reality/lessons.csv").read_text().splitlines()[1:]
    return sorted({row.split(";")[0].split()[0] for row in rows})


def unit_tests(size: int, seed: int, containing: str = "") -> list[str]:
    """Runs the files that match a regular expression. KAFKASIM_SEED rises once for each pass over them."""
    paths = [pathlib.Path(file) for file in files("tests/**/*_test.cpp")]
    names = sorted({path.stem for path in paths if re.search(containing, path.read_text())})
    # With -#, Catch2 gives each test the name of its file as a tag.
    selection = ",".join(f"[#{name}]~[.]" for name in part(names, size, seed))
    return seeded(1 + seed // runs_for(names, size), "KAFKASIM_QUICK=1", "kafkasim_tests", "-#", selection)


def chaos(*options: str) -> list[str]:
    return ["kafkasim_chaos", "--jobs", "1", *options]


def scenario_alone(*options: str) -> Callable[[Entry], list[str] | None]:
    """kafkasim_chaos names a failure `seed N PROPERTY` or `FILE PROPERTY`."""

    def command(entry: Entry) -> list[str] | None:
        if found := re.match(r"seed (\d+) |(\S+\.yaml) ", entry.name):
            return chaos(*options, *(["--seeds", f"{found[1]}..{found[1]}"] if found[1] else [found[2]]))
        return None

    return command


def verdicts_alone(entry: Entry) -> list[str] | None:
    file = entry.name.split()[0]
    return script("tests/sim/advice/why/check", file) if file.endswith(".yaml") else None


EXPLAIN = ("--explanations", "--sample")


def random_scenarios(name: str, about: str, count: int, *options: str) -> Check:
    return Check(name, about, lambda seed: chaos(*options, *seeds(count, seed)), alone=scenario_alone(*options))


def requests(count: int, seed: int) -> list[str]:
    return ["kafkasim_requests", str(seed * count + 1), str(seed * count + count)]


def lesson_runs(size: int, seed: int) -> list[str]:
    return ["kafkasim", "run", "--quiet", "--jobs", "1", "--seed", str(seed), *part(lessons(), size, seed)]


def script(path: str, *arguments: str) -> list[str]:
    return [PYTHON, "-B", path, *arguments]


def lesson_expectations(seed: int, *only: str) -> list[str]:
    """Seven successive seeds run all lessons with one random seed, from 2 on. A new lesson moves no other one."""
    passes, number = divmod(seed, 7)
    selected = only or [file for file in lessons() if zlib.crc32(file.encode()) % 7 == number]
    return script("tests/long/lessons.py", "--seeds", f"{passes + 2}..{passes + 2}", *selected)


PROGRAM, SANITIZED = "build/release/bin/kafkasim", "build/fuzz/bin/kafkasim"
IMPORT_RUNS = "tests/sim/import/test_runs.py"
# The scripts of tests/run that also run under the sanitizers.
SCRIPTS = ["chaos_found", "course", "exercise_command", "file_names", "file_protection", "monitoring", "pytest_example"]


def variations() -> list[list[str]]:
    """The scripts of which tests/run takes only a sample."""
    tables = [file for file in files("tests/**/test_*.py")
              if file != IMPORT_RUNS and re.search(r"mark\.(sampled|soak)", pathlib.Path(file).read_text())]
    return [
        *([*PYTEST, *part(tables, 4, number)] for number in range(runs_for(tables, 4))),
        script("tests/report/page/playground.py", PROGRAM, "server"),
        script("tests/report/page/diagram_layout.py", PROGRAM, "scenarios"),
        ["node", "tests/report/page/menu_actions.js", PROGRAM],
        script("tests/commands/search/check", PROGRAM),
        script("tests/sim/advice/why/check", *files("tests/sim/advice/why/cases/*.yaml")),
    ]


def sanitized(name: str, about: str, command: Callable[[int], list[str]], statuses: tuple[int, ...] = (0,)) -> Check:
    return Check(f"asan/{name}", about, command, ("fuzz",), statuses, timeout=1800)


def fuzzer(target: str) -> Check:
    options = ["20", "--no-build", "--target", target]
    return Check(f"fuzz/{target}", "libFuzzer for 20 seconds",
                 lambda seed: script("tests/fuzz/run", *options, "--seed", str(seed)), ("fuzz",), timeout=1800)


# A new checkout starts in this order, so a short first call reaches each kind of check.
ROTATION = [
    random_scenarios("chaos", "random scenarios keep the invariants and settle", 40, "--lag"),
    random_scenarios("deliveries", "the figures of consumers equal those of plain lists", 100, "--deliveries"),
    Check("figures", "each figure has the same label and value in every command",
          lambda seed: script("tests/commands/figures/check", "kafkasim", *seeds(5, seed))),
    Check("recount", "a script counts the same processed, missing and repeated records from the event trace",
          lambda seed: script("tests/commands/recount/check", "kafkasim", *seeds(20, seed))),
    random_scenarios("explanations", "the findings of random scenarios with one feature", 16, *EXPLAIN),
    sanitized("chaos", "random scenarios", lambda seed: chaos(*seeds(4, seed))),
    Check("lessons", "the expectations of lessons hold for any seed", lesson_expectations,
          alone=lambda entry: None if entry.seed is None else lesson_expectations(entry.seed, entry.name.split()[0])),
    Check("released", "the files of released versions",
          lambda seed: seeded(seed, "kafkasim_tests", "[released]")),
    Check("kills", "a killed command leaves whole files",
          lambda seed: script("tests/commands/files/kills", PROGRAM, "--every", "24", "--seed", str(seed))),
    Check("variations", "all rows of a script of which tests/run takes a sample",
          lambda seed: seeded(seed, *variations()[seed % len(variations())]), statuses=(0, 77)),
    fuzzer("scenario"),
    Check("unit", "the unit tests that draw seeds or samples",
          lambda seed: unit_tests(4, seed, r"testing::(seeds|in_sample|further_seed)\(")),
    sanitized("unit", "the unit tests", lambda seed: unit_tests(6, seed)),
    Check("commands", "all commands on random scenarios",
          lambda seed: script("tests/chaos/commands", PROGRAM, "--jobs", "1", *seeds(5, seed))),
    random_scenarios("explanations/overlapping", "the findings of random scenarios with overlapping faults", 20,
                     *EXPLAIN, "--overlapping"),
    Check("focus", "focused runs against the full runs of random scenarios",
          lambda seed: script("tests/commands/focus/compare", PROGRAM, "--random", seeds(12, seed)[1])),
    Check("scale", "the review of a random design on its scale model and at full size",
          lambda seed: script("tests/sim/advice/review/compare_scales", PROGRAM, "--jobs", "1", "--random", str(seed))),
    Check("requests", "random requests of real clients", lambda seed: requests(20, seed)),
    fuzzer("requests"),
    Check("answers", "a lesson's question has one right answer for seeds 2 to 20",
          lambda seed: seeded(seed, "kafkasim_tests", "[answers-of-further-seeds]")),
    sanitized("lessons", "lessons", lambda seed: lesson_runs(4, seed), statuses=(0, 1)),
    Check("determinism", "the fingerprints under other conditions",
          lambda seed: seeded(seed, *script("tests/determinism", "release", "--no-build"))),
    Check("mutations", "damaged copies of scenarios",
          lambda seed: ["kafkasim_mutations", "--jobs", "1", "--most", "1000", "--seed", str(seed), "scenarios",
                        "tests/fuzz/corpus"]),
    fuzzer("import"),
    Check("same-numbers", "the summary, the files and the report of a lesson agree",
          lambda seed: script("tests/scenarios/same_numbers.py", PROGRAM, *part(lessons(), 10, seed))),
    Check("diagram", "the steps of the cluster diagram agree with `state`, for lessons and random scenarios",
          lambda seed: script("tests/report/page/diagram_state.py", PROGRAM,
                              *part(lessons(), 6, seed), *seeds(6, seed))),
    Check("drawn-numbers", "the pictures of random scenarios have the peaks and totals of their summaries",
          lambda seed: ["sh", "-c",
                        " ".join([*chaos("--print", *seeds(20, seed)), "| kafkasim_tests [drawn-numbers]"])]),
    Check("lesson-commands", "why, state, explore, report and drill on lessons",
          lambda seed: script("tests/chaos/lessons", PROGRAM, "--lessons", *part(lessons(), 5, seed))),
    sanitized("commands", "all commands on random scenarios",
              lambda seed: script("tests/chaos/commands", SANITIZED, "--jobs", "1", "--sanitized", "--seconds", "300",
                                  *seeds(1, seed))),
    Check("reality", "recorded experiments",
          lambda seed: script("tests/reality/compare.py", "--check", "--jobs", "1",
                              *part(stems("scenarios/reality/*.yaml"), 20, seed))),
    Check("reality/lessons", "recorded lessons",
          lambda seed: script("tests/reality/lessons.py", "--check", *part(recorded_lessons(), 4, seed))),
    fuzzer("journal"),
    fuzzer("connection"),
    Check("explanations/lessons", "the findings of lessons",
          lambda seed: chaos(*EXPLAIN, *part(lessons(), 8, seed)), alone=scenario_alone(*EXPLAIN)),
    Check("verdicts", "each verdict of `why` for lessons and random scenarios, repeated with `run --set`",
          lambda seed: script("tests/sim/advice/why/check", "--random", seeds(3, seed)[1], *part(lessons(), 3, seed)),
          alone=verdicts_alone),
    random_scenarios("explanations/claims", "the findings of random scenarios in the whole language", 30,
                     *EXPLAIN, "--no-reruns"),
    Check("docs", "the examples in the manual",
          lambda seed: script("tests/docs/refresh", "--check", "--program", PROGRAM, "--only-examples-of",
                              *(f"{stem}.md" for stem in part(stems("docs/*.md") + stems("docs/*/*.md"), 6, seed)))),
    Check("help", "the examples in the help",
          lambda seed: script("tests/docs/refresh", "--check", "--program", PROGRAM, "--only-examples-of",
                              "command-line.md")),
    Check("pages", "reports in a browser",
          lambda seed: script("tests/report/page/pages.py", PROGRAM, "scenarios",
                              *part([*lessons(), "hour"], 6, seed))),
    sanitized("requests", "random requests of real clients", lambda seed: requests(2, seed)),
    Check("applications", "kafkasim test finds the bugs of real applications",
          lambda seed: seeded(seed, *PYTEST, "tests/serve/test_bugs.py", "tests/serve/test_services.py")),
    Check("clients", "real clients against kafkasim serve",
          lambda seed: seeded(seed, *PYTEST, "tests/serve/test_clients.py", "tests/serve/test_security.py",
                              "tests/serve/test_permissions.py", "tests/serve/test_passwords.py")),
    fuzzer("shards"),
    sanitized("clients", "real clients against kafkasim serve",
              lambda seed: [*PYTEST, "tests/serve/test_clients.py", "tests/serve/test_security.py",
                            "tests/serve/test_permissions.py", "tests/serve/test_passwords.py", "-k", "not memory"]),
    Check("parsers", "random expressions and subscription patterns",
          lambda seed: ["kafkasim_mutations", "--jobs", "1", "--parsers", "--most", "1000", "--seed", str(seed)]),
    # Kafka 2.0 shows its harm with about 1 seed in 70, so fewer seeds can miss it by chance.
    Check("truncation", "fast leader changes lose records only in old releases",
          lambda seed: chaos("--truncation", *seeds(900, seed))),
    Check("studies", "the statements of docs/reference/studies.md",
          lambda seed: script("tests/docs/studies.py", PROGRAM, "--study",
                              *part(stems("scenarios/studies/*.yaml"), 1, seed)), timeout=3600),
    fuzzer("results"),
    sanitized("scripts", "the other tests of tests/run",
              lambda seed: ["ctest", "--test-dir", "build/fuzz", "--output-on-failure", "--no-tests=error", "-R",
                            f"^{part(SCRIPTS, 1, seed)[0]}$"]),
    Check("fixed/fingerprints", "the expectations and fingerprints of all shipped scenarios",
          lambda seed: ["kafkasim_tests", "[scenarios][determinism]"]),
    Check("fixed/causes", "all rows of the tables of causes and of answers",
          lambda seed: ["kafkasim_tests", "[table][why]"]),
    Check("fixed/tables", "all rows of the other unit tests with the tag [table]",
          lambda seed: ["kafkasim_tests", "[table]~[why]"]),
    Check("fixed/unit", "the unit tests with the tag [soak]",
          lambda seed: ["kafkasim_tests", "[soak]~[answers-of-further-seeds]~[many-seeds]"]),
    Check("fixed/length", "the usual summary and the first lesson fit one screen",
          lambda seed: script("tests/long/summary_length.py")),
    Check("fixed/golden", "the recorded answers of Kafka's own classes", lambda seed: ["kafkasim_golden"]),
    Check("fixed/schema", "the JSON Schema accepts the shipped scenarios",
          lambda seed: script("tests/schema_check.py", PROGRAM, "scenarios")),
    Check("fixed/pages", "the texts and controls of reports in a browser",
          lambda seed: script("tests/report/page/pages.py", PROGRAM, "scenarios", "--some")),
    Check("fixed/install", "cmake --install", lambda seed: ["tests/packages/check", "build/release", "--install-only"]),
    Check("fixed/libraries", "a module calls only its dependencies",
          lambda seed: script("tests/tidy/libraries", "build/release/objects.txt")),
    Check("fixed/vocabulary", "messages and comments use Kafka's terms", lambda seed: script("tests/tidy/vocabulary")),
    Check("fixed/verdicts", "each property of the check `verdicts` detects a planted fault",
          lambda seed: [*PYTEST, "tests/sim/advice/why/test_faults.py"]),
    Check("fixed/imports", "each sample of `import` runs, also with a broker crash",
          lambda seed: [*PYTEST, IMPORT_RUNS]),
    Check("intervals", "95 % of the confidence intervals of a sweep contain the true value",
          lambda seed: ["kafkasim_tests", "[many-seeds]"]),
    Check("mutants", "the determinism check detects deliberate bugs",
          lambda seed: script("tests/determinism", "mutants", "--no-build")),
    Check("gcc", "the quick tests, built with g++", lambda seed: ["ctest", "--preset", "gcc"], ("gcc",), timeout=3600),
    Check("tsan", "the commands with threads, under the thread sanitizer",
          lambda seed: ["tests/threads", "build/tsan/bin/kafkasim"], ("tsan",), timeout=1800),
]


def fixed(name: str, about: str, command: list[str], *needs: str, hours: int = 1) -> Check:
    return Check(name, about, lambda seed: command, ("release", *needs), timeout=3600 * hours)


RELEASE = [
    fixed("release/ssh", "a sweep over ssh", script("tests/many_machines/over_ssh.py", PROGRAM), "cluster"),
    fixed("release/slurm", "a sweep on Slurm", script("tests/many_machines/on_slurm.py", PROGRAM), "cluster"),
    fixed("release/packages", "the Debian package and the tarball", ["tests/packages/check", "build/release"]),
    fixed("release/git", "an installation from a git URL", ["tests/packages/from_git"]),
    fixed("release/clients", "clients from package registries", [*PYTEST, "tests/serve/test_registries.py"]),
    fixed("release/known", "only the known failures in the suite of kafka-python",
          [*PYTEST, "tests/serve/test_registries.py", "-k", "known_failures"]),
    fixed("release/cures", "the cures of `test` with each library", [*PYTEST, "tests/serve/test_cures.py"]),
]

BY_NAME = [
    fixed("all/compilers", "the fingerprints with other compilers and libraries", ["tests/determinism"], "compilers",
          hours=5),
    fixed("all/focus", "focused runs against the full runs of 21 scenarios",
          script("tests/commands/focus/compare", PROGRAM)),
    fixed("all/tidy", "clang-tidy on all files", ["tests/tidy/run"], "tidy", hours=5),
    Check("all/overlapping", "the exact share of unknown causes in 1,000 random scenarios",
          lambda seed: ["kafkasim_chaos", "--explanations", "--overlapping", "--seeds", "21..1020"], timeout=3 * 3600,
          alone=scenario_alone(*EXPLAIN, "--overlapping")),
    Check("all/verdicts", "each verdict of `why` for all lessons and 100 random scenarios",
          lambda seed: script("tests/sim/advice/why/check", "--random", "1..100", *lessons()), timeout=3 * 3600),
    Check("all/lessons", "the exact share of unknown causes in all lessons",
          lambda seed: ["kafkasim_chaos", "--explanations", *lessons()], timeout=3 * 3600,
          alone=scenario_alone(*EXPLAIN)),
]

GROUPS = {"The rotation": ROTATION, "With --release": RELEASE, "Only with --only, because they take hours": BY_NAME}
ALL = ROTATION + RELEASE + BY_NAME
