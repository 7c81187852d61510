"""Finds the files that a push or a branch changes."""

import os
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]


def git(*arguments: str) -> list[str] | None:
    """Returns the lines that git prints, or None if git fails or is not installed."""
    try:
        done = subprocess.run(["git", "-C", ROOT, *arguments], capture_output=True, text=True)
    except FileNotFoundError:
        return None
    return done.stdout.splitlines() if done.returncode == 0 else None


def base() -> str | None:
    """Returns KAFKASIM_BASE, or else the merge base with the main branch, the newest tag or the previous commit."""
    if git("rev-parse", "--show-toplevel") != [str(ROOT)]:
        return None
    if given := git("rev-parse", "--verify", os.environ.get("KAFKASIM_BASE", "") + "^{commit}"):
        return given[0]
    head = git("rev-parse", "HEAD")
    for main in ("origin/HEAD", "origin/main", "main"):
        merge_base = git("merge-base", "HEAD", main)
        if merge_base and merge_base != head:
            return merge_base[0]
    earlier = git("describe", "--tags", "--abbrev=0", "HEAD^") or git("rev-parse", "--verify", "HEAD^")
    return earlier[0] if earlier else None


def changed_since(revision: str) -> set[str]:
    changed, untracked = git("diff", "--name-only", revision), git("ls-files", "--others", "--exclude-standard")
    if changed is None or untracked is None:
        sys.exit(f"error: git knows no commit '{revision}'")
    return {*changed, *untracked}
