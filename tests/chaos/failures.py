"""Reports the failures of a script by name, in the same form as kafkasim_chaos."""


class FailureReport:
    """Decides the exit status. test_planted_faults.py requires a planted fault for each of the properties."""

    def __init__(self, properties: tuple[str, ...]) -> None:
        self.properties = properties
        self.count = 0

    def add(self, subject: str, name: str, detail: str) -> None:
        """The subject is "seed N", a file, or empty for a property of all scenarios together."""
        if name not in self.properties:
            raise ValueError(f"{name} is not a declared property")
        self.count += 1
        print(detail, "failure: " + f"{subject} {name}".lstrip(), sep="\n", flush=True)

    def exit_status(self) -> int:
        return 1 if self.count else 0
