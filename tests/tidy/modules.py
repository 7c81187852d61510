"""The modules of core/ and sim/, as their CMakeLists.txt files declare them. A module is named by its folder."""

import functools
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
DECLARATION = re.compile(r"kafkasim_module\((\w+)[^)]*\)")
DEPENDENCIES = re.compile(r"DEPENDS((?:\s+[a-z]\w*)+)")


def declared_modules() -> dict[pathlib.Path, set[pathlib.Path]]:
    """Maps the folder of each module to the folders of its direct dependencies."""
    folders, dependencies = {}, {}
    for path in [*ROOT.glob("core/**/CMakeLists.txt"), *ROOT.glob("sim/**/CMakeLists.txt")]:
        if declaration := DECLARATION.search(path.read_text()):
            folders[declaration[1]] = path.parent
            dependencies[path.parent] = "".join(DEPENDENCIES.findall(declaration[0])).split()
    return {folder: {folders[name] for name in names} for folder, names in dependencies.items()}


MODULES = declared_modules()


@functools.cache
def visible_modules(module: pathlib.Path) -> frozenset[pathlib.Path]:
    return frozenset({module}).union(*map(visible_modules, MODULES[module]))


def module_of(path: pathlib.Path) -> pathlib.Path | None:
    return next((folder for folder in path.parents if folder in MODULES), None)


def sources(*suffixes: str) -> list[pathlib.Path]:
    return [path for top in ("core", "sim") for path in sorted((ROOT / top).rglob("*")) if path.suffix in suffixes]
