#!/usr/bin/env python3
"""Tests the rules by which recordings are scored and their differences are listed."""
import pathlib
import re
import tempfile
import unittest

import agreement
import compare
import lessons
import outcomes
import overlap
import pages
import tolerances
from tolerances import Difference

OWN, EXPERIMENT = "tests/x.tolerances.toml", "scenarios/reality/a.01.tolerances.toml"


def row(metric: str, real: str, seeds: list[float | None], experiment: str = "x") -> pages.Row:
    figure = lessons.figure(experiment, metric, real)
    figure.values = seeds
    return pages.Row(*(cell.strip() for cell in figure.row().split("|")[1:-1]))


def read(files: dict[str, str]) -> list[tolerances.Tolerance]:
    """Reads a tree that has these files, and the scenarios tests/x.yaml and scenarios/reality/a.01.yaml."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in {"tests/x.yaml": "", "scenarios/reality/a.01.yaml": "", **files}.items():
            file = pathlib.Path(folder, name)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        return tolerances.read(pathlib.Path(folder))


def table(metric: str, *lines: str, check: str = "quiet") -> str:
    return "\n".join([f"[[{check}]]", f'metric = "{metric}"', *lines, 'reason = "reason"', ""])


def problems(listed: str, *differences: tuple[str, float, str]) -> list[str]:
    rows = [Difference(f"tests/x.yaml, {metric}", distance, unit) for metric, distance, unit in differences]
    return tolerances.problems("quiet", rows, read({OWN: listed}))


class Scoring(unittest.TestCase):
    def test_the_numbers_of_seeds_with_a_loss_that_agree(self) -> None:
        for real, expected in [("0 0", range(10)), ("5 9", range(11, 21)), ("0 0 5", range(1, 14)),
                               ("0 5", range(4, 17)), ("0 5 5", range(7, 20))]:
            found = [n for n in range(21) if outcomes.agrees(row("lost(p)", real, [3] * n + [0] * (20 - n)))]
            self.assertEqual(found, list(expected), real)

    def test_only_the_median_number_of_rebalances_agrees(self) -> None:
        for seeds, expected in [([1, 2, 3], "2"), ([1, 1, 3], "1"), ([1, 2], ""), ([1, 3], ""), ([None], "")]:
            self.assertEqual("".join(n for n in "123" if outcomes.agrees(row("generation(g)", n, seeds))), expected)

    def test_a_time_is_off_by_over_a_second_and_a_fifth(self) -> None:
        for real, seeds, expected in [("0.1", [1.1], ""), ("0.1", [1.2], "range"), ("20", [16], ""),
                                      ("20", [15.9], "range"), ("20", [9, 9, 17], "median"), ("0.5", [None], "range")]:
            self.assertEqual(overlap.difference(row("gap(p)", real, seeds)), expected, seeds)
        self.assertEqual(overlap.difference(row("acked(p)", "20", [90])), "")

    def test_each_set_has_its_own_score(self) -> None:
        used, held = overlap.SETS
        rows = [row("lost(p)", "1", [0], used), row("gap(p)", "9", [1, 1, 9], used), row("lost(p)", "1", [2], held)]
        self.assertEqual(re.findall(r"\d of \d", overlap.score(rows)),
                         ["0 of 1", "1 of 1", "0 of 1", "1 of 1", "0 of 0", "0 of 0"])

    def test_a_longer_failover_is_no_stall(self) -> None:
        rows = [row("gap(p)", "0.3", [0.01]), row("gap(q)", "9.5", [9]), row("gap(p)", "0.3", [0.01], agreement.WARM)]
        found = agreement.differences([], rows, [])
        self.assertEqual(([one.name for one in found["stalls"]], len(found["quiet"])), (["x, gap(p)"], 2))

    def test_filling_an_empty_part_keeps_the_rest_of_the_page(self) -> None:
        text = "<!-- tests/reality/a -->\n{}<!-- end -->\nprose\n<!-- tests/reality/b -->\n<!-- end -->\n"
        with tempfile.TemporaryDirectory() as folder:
            page = pathlib.Path(folder, "page")
            page.write_text(text.format(""))
            self.assertEqual([len(pages.fill(page, "a", "x\n", rewrite)) for rewrite in (False, True)], [1, 0])
            self.assertEqual(page.read_text(), text.format("x\n"))


class Listing(unittest.TestCase):
    def test_the_distance_is_that_of_the_farthest_real_value(self) -> None:
        self.assertEqual([row("acked(p)", real, [10, 20]).distance for real in ("15", "3 21", "9 28")], [0, 7, 8])

    def test_a_listed_row_must_occur_within_its_ceiling(self) -> None:
        listed = table("a", "max_seconds = 0.3")
        self.assertFalse(problems(listed, ("a", 0.1 + 0.2, "s")))
        self.assertTrue(problems(listed, ("a", 0.301, "s")))
        self.assertTrue(problems(listed, ("a", 0.1, "")))
        self.assertTrue(problems(listed))
        self.assertTrue(problems("", ("a", 0.1, "s")))

    def test_a_tolerance_covers_only_its_scenario_variant_and_check(self) -> None:
        listed = read({OWN: table("*", 'variant = "v"', "max_count = 1")})
        for check, experiment, count in [("quiet", "tests/x.yaml v", 0), ("quiet", "tests/x.yaml", 2),
                                         ("quiet", "tests/y.yaml v", 2), ("outcomes", "tests/x.yaml v", 1)]:
            self.assertEqual(len(tolerances.problems(check, [Difference(f"{experiment}, a", 1, "")], listed)), count)

    def test_a_pattern_covers_an_exact_number_of_rows(self) -> None:
        listed = table("a*", "rows = 2", "max_count = 50", "max_seconds = 1") + table("a1", "max_seconds = 9")
        rows = [("a1", 9, "s"), ("a2", 50, ""), ("a3", 1, "s"), ("a4", 1, "s")]
        self.assertEqual([len(problems(listed, *rows[:count])) for count in (2, 3, 4)], [1, 0, 1])
        self.assertTrue(problems(listed, *rows[:2], ("a3", 2, "s")))

    def test_a_failed_expectation_is_listed_with_its_seed_and_value(self) -> None:
        failure = "a, seed 10: expected x < 1, got 2"
        cases = [([failure], ["a"], 20, 0), ([], ["a"], 20, 1), ([], ["a"], 2, 0), ([], ["b"], 20, 0),
                 (["a, seed 10: expected x < 1, got 3"], ["a"], 20, 2),
                 ([failure, "a, seed 11: expected x < 1, got 2"], ["a"], 20, 1),
                 ([failure, "a: kafkasim exited with status 2"], ["a"], 20, 1)]
        for failures, experiments, last_seed, count in cases:
            self.assertEqual(len(compare.unlisted(failures, {failure}, experiments, last_seed)), count, failures)

    def test_the_printed_tables_are_accepted_in_the_printed_files(self) -> None:
        own = "tests/x.yaml v, "
        rows = [Difference(own + "a", 1201, ""), Difference(own + "b1", 0.0511, "s", own + "b*"),
                Difference(own + "b2", 100, "%", own + "b*")]
        found = {"quiet": rows, "older": [Difference("a.01, acks=1, 5 s: lost", 2, "")],
                 "stalls": [Difference(own + "gap(p)", 0.3, "s", "*")]}
        failure = "a.01, seed 10: expected gap(p) < 1s, got 2 s"
        printed = [problem for check, rows in found.items() for problem in tolerances.problems(check, rows, [])]
        files: dict[str, str] = {}
        for problem in printed + compare.unlisted([failure], set(), ["a.01"], 20):
            file, text = problem.removeprefix("not in ").split(":\n")
            files[file] = files.get(file, "") + text
        listed = read(files)
        self.assertEqual([dict(one.ceilings) for one in listed if one.check == "quiet"],
                         [{"": 1300}, {"%": 100, "s": 0.052}])
        self.assertEqual([one.name for one in listed if one.check == "expectations"], [failure])
        self.assertFalse([problem for check in found for problem in tolerances.problems(check, found[check], listed)])

    def test_a_long_reason_is_wrapped_without_a_change(self) -> None:
        tolerance = tolerances.Tolerance("quiet", "tests/x.yaml, a", 'A "long" reason.' * 30, 1, (("s", 1),))
        text = tolerances.toml(tolerance)
        self.assertLessEqual(max(map(len, text.splitlines())), 120)
        self.assertEqual(read({OWN: text}), [tolerance])

    def test_a_malformed_file_is_rejected_with_its_name(self) -> None:
        valid = table("a", "max_count = 1")
        failure = '[[expectations]]\nseed = {}\nexpected = "x < 1"\ngot = "2"\nreason = "reason"'
        cases = [(OWN, text) for text in (
            "[[quiet", "quiet = 1", "quiet = [1]", valid + valid, valid + "max = 1", valid + "rows = 0", table("a"),
            table("a", 'max_seconds = "1s"'), table("a", "max_count = nan"), table("a", "max_count = inf"),
            valid.replace('"reason"', '""'), failure.format(1),
            *(table("a", "max_count = 1", check=check) for check in ("other", "older", "stalls")))]
        cases += [("tests/y.tolerances.toml", valid), (str(tolerances.STALLS), valid), (EXPERIMENT, failure.format(21))]
        for file, text in cases:
            with self.subTest(text), self.assertRaisesRegex(ValueError, f"^{file}: "):
                read({file: text})


if __name__ == "__main__":
    unittest.main()
