"""Decides which check runs next, and with which seed."""

import fcntl
import json
import pathlib
import secrets

# A check multiplies its seed by the number of its scenarios. The product must be exact in JSON.
LAST_SEED = 10**12


class InUse(Exception):
    pass


class Saved:
    """The check that finished longest ago runs next.

    The first seed of a check is random, so two checkouts try different inputs. Each run then adds one, so successive
    runs take successive parts of a list, and no seed comes twice. The file holds the next seed of each check, in the
    order of the rotation. An interrupted run changes nothing, and is the first run of the next call.
    """

    def __init__(self, file: pathlib.Path) -> None:
        file.parent.mkdir(parents=True, exist_ok=True)
        self.file, self.lock = file, file.with_suffix(".lock").open("w")
        try:
            fcntl.flock(self.lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            self.lock.close()
            raise InUse from None
        try:
            self.seeds = {name: int(seed) for name, seed in json.loads(file.read_text()).items()}
        except (FileNotFoundError, ValueError, TypeError, AttributeError):
            self.seeds = {}

    def next(self, names: list[str]) -> tuple[str, int]:
        for name in names:
            if name not in self.seeds:
                return name, 1 + secrets.randbelow(10**9)
        return next((name, seed) for name, seed in self.seeds.items() if name in names)

    def finished(self, name: str, seed: int) -> None:
        self.seeds.pop(name, None)
        self.seeds[name] = seed + 1
        temporary = self.file.with_suffix(".new")
        temporary.write_text(json.dumps(self.seeds, indent=2) + "\n")
        temporary.replace(self.file)


class Fixed:
    """Repeats runs with a given seed."""

    def __init__(self, seed: int) -> None:
        self.seed = seed

    def next(self, names: list[str]) -> tuple[str, int]:
        return names[0], self.seed

    def finished(self, name: str, seed: int) -> None:
        pass
