"""Runs the examples of a Markdown page and puts their output into it.

- A code block that starts with `# NAME.yaml` is written to that file and checked with `kafkasim check`. Blocks named
  `.yml`, `.properties`, `.csv` or `.txt` are only written.
- In a `console` block, `sh` runs each line that starts with `$`. Write only these lines.
- `<!-- status: 1 -->` before the block sets the last command's expected exit status. The default is 0.
- `<!-- show: /FIRST/../LAST/; /LINE/ -->` keeps only these ranges and lines of the last command's output. The patterns
  are regular expressions. `/LINE/+` also keeps the lines that are indented below that line.
- `<!-- show: none -->` hides that output, and `<!-- output: hidden -->` that of all commands.
- `<!-- screenshot: REPORT.html#RUN@TIME NAME.png WIDTH HEIGHT -->` takes a picture of a report that an example has
  written. The page `.` is the playground. It needs Chromium, and `--check` skips it.
- A link to a file in `docs/pictures` shows the picture of that name that an example on the page has drawn.
"""

import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

BLOCK = re.compile(r"^((?:<!-- (?:status|show|output):[^\n]*-->\n+)*)```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
DIRECTIVE = re.compile(r"<!-- (status|show|output): (.*?) -->")
FILE_NAME = re.compile(r"# ([\w.-]+\.(?:yaml|yml|properties|csv|txt))\n")
PICTURE = re.compile(r"\]\((?:docs/|\.\./)?pictures/([\w.-]+)\)")
SCREENSHOT = re.compile(r"^<!-- screenshot: (.*) -->$", re.MULTILINE)
RANGE = re.compile(r"/(.*?)/(?:\.\./(.*?)/|(\+))?(?:; |$)")


class ExampleError(Exception):
    pass


def excerpt(lines, ranges):
    """The lines that `show:` selects. Each range starts after the previous one."""
    kept, position = [], 0
    for first, last, with_details in RANGE.findall(ranges):
        start = next((i for i in range(position, len(lines)) if re.search(first, lines[i])), None)
        if start is None:
            raise ExampleError(f"no line matches /{first}/ in:\n" + "\n".join(lines))
        end = start + 1
        if last:
            end = next((i + 1 for i in range(start + 1, len(lines)) if re.search(last, lines[i])), len(lines))
        elif with_details:
            deeper = " " * (len(lines[start]) - len(lines[start].lstrip()) + 2)
            while end < len(lines) and lines[end].startswith(deeper):
                end += 1
        skipped = lines[position:start]
        kept += ["..."] if any(skipped) else skipped
        position = end if lines[end - 1] else end - 1
        kept += lines[start:position]
    return kept + (["..."] if kept and any(lines[position:]) else [])


class Shell:
    """Runs commands in a scratch directory, with the program and this Python on the PATH."""

    def __init__(self, program, root):
        self.scratch = tempfile.TemporaryDirectory()
        self.folder = pathlib.Path(self.scratch.name).resolve()
        self.root = root
        path = f"{program.parent}:{os.path.dirname(sys.executable)}:{os.environ['PATH']}"
        self.environment = {**os.environ, "PATH": path, "LC_ALL": "C.UTF-8"}
        self.environment["XDG_STATE_HOME"] = str(self.folder / ".state")  # `exercise` saves a student's progress

    def run(self, command, statuses=(0,)):
        done = subprocess.run(
            ["sh", "-c", command],
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=120,
            check=False,
        )
        if done.returncode not in statuses:
            raise ExampleError(f"`{command}` ended with status {done.returncode}:\n{done.stdout}")
        output = done.stdout.replace(f"{self.folder}/", "").replace(f"{self.root}/", "")
        return [line.rstrip() for line in output.rstrip().splitlines()]

    def write(self, name, text):
        (self.folder / name).write_text(text)


def session(shell, text, directives):
    commands = [line[2:] for line in text.splitlines() if line.startswith("$ ")]
    lines = []
    for number, command in enumerate(commands, 1):
        last = number == len(commands)
        output = shell.run(command, (int(directives.get("status", 0)) if last else 0,))
        if directives.get("output") == "hidden":
            output = []
        lines += [f"$ {command}", *(excerpt(output, directives["show"]) if last and "show" in directives else output)]
    return "".join(f"{line}\n" for line in lines)


def take_screenshots(page: str, shell: Shell, with_browser: bool) -> None:
    """Takes the screenshots that the page asks for. Without a browser, their files are empty."""
    for request in SCREENSHOT.findall(page):
        address, picture, *_ = request.split()
        if not (shell.folder / address.partition("#")[0]).exists():
            raise ExampleError(f"no example writes the report {address}")
        shell.write(picture, "")
        script = shlex.quote(str(shell.root / "tests/report/page/screenshots.py"))
        if with_browser and (errors := shell.run(f"echo {shlex.quote(request)} | python3 -B {script}")):
            raise ExampleError("\n".join(errors))


def pictures(page, shell):
    """The content of each file in docs/pictures that the page shows. One of its examples must have drawn the file."""
    for name in PICTURE.findall(page):
        files = list(shell.folder.rglob(name))
        if len(files) != 1:
            raise ExampleError(f"the examples draw {len(files)} files with the name {name}, and not one")
        yield name, files[0].read_bytes()


def refreshed(page, shell, untested_commands=None):
    """The page with the current output. If `untested_commands` is a set, any other code that is not run is an error."""

    def replace(block):
        comments, language, text = block.groups()
        if language == "console":
            text = session(shell, text, dict(DIRECTIVE.findall(comments)))
        elif name := FILE_NAME.match(text):
            shell.write(name[1], text)
            # A console block may show the errors of a file that is wrong on purpose.
            if name[1].endswith(".yaml") and not re.search(
                rf"status: 2 -->\s+(<!--.*\s+)?```console\n.*{name[1]}", page
            ):
                shell.run(f"kafkasim check {name[1]}")
        elif untested_commands is not None:
            for line in text.splitlines():
                if line.split("#")[0].strip() not in untested_commands:
                    raise ExampleError(f"no test runs this line: {line}")
        return f"{comments}```{language}\n{text}```"

    return BLOCK.sub(replace, page)
