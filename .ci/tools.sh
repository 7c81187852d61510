# shellcheck shell=sh
# Installs the tools of the tests and of the playground that do not come from apt, below build/.
# .ci/prepare reads this file.

python_version=$(cat .python-version)

# Prints the name of the interpreter that has the version of .python-version, or fails.
find_python() {
  for interpreter in python3 "python$python_version"; do
    case $("$interpreter" --version 2>/dev/null) in "Python $python_version."*) echo "$interpreter" && return ;; esac
  done
  return 1
}

# Usage: quietly PROBLEM COMMAND...   Shows the output only if the command fails, and then exits with 2.
quietly() {
  problem=$1
  shift
  output=$("$@" 2>&1) && return
  printf '%s\n' "$output" | tail -n 20
  echo "error: $problem."
  exit 2
}

# Makes the virtual environment build/python, unless it is up to date. Its scripts contain its path, so a checkout
# that has moved needs a new one. With --no-install, a new one is empty and uses the packages of the interpreter.
set_up_python() {
  wanted=$(echo "$PWD" && cat .python-version tests/requirements.txt)
  if [ -x build/python/bin/python3 ] && [ "$(cat build/python/installed 2>/dev/null)" = "$wanted" ]; then return; fi
  # The old environment may be first on the PATH, so this asks for the interpreter outside it.
  interpreter=$("$(find_python)" -c 'import sys; print(sys._base_executable)')
  problem="Python could not create the virtual environment build/python"
  if ! may_install; then
    echo "The Python packages of tests/requirements.txt will not be installed."
    [ -x build/python/bin/python3 ] ||
      quietly "$problem" "$interpreter" -m venv --clear --without-pip --system-site-packages build/python
    return
  fi
  echo "Installing the Python packages of tests/requirements.txt into build/python (--no-install prevents this)."
  quietly "$problem" "$interpreter" -m venv --clear build/python
  quietly "pip could not install the packages. Use --no-install to run the tests without them" \
    build/python/bin/python3 -m pip install --only-binary :all: --requirement tests/requirements.txt
  printf '%s\n' "$wanted" >build/python/installed
}

# Installs eslint and tsc into build/node, unless they are up to date.
set_up_node() {
  if [ "$(cat build/node/installed 2>/dev/null)" = "$(cat tests/tidy/package.json)" ]; then return; fi
  if ! may_install; then
    echo "The npm packages of tests/tidy/package.json will not be installed."
    return
  fi
  echo "Installing the npm packages of tests/tidy/package.json into build/node (--no-install prevents this)."
  rm -rf build/node
  mkdir -p build/node
  cp tests/tidy/package.json build/node/
  quietly "npm could not install the packages" npm install --prefix build/node --include=dev --ignore-scripts --no-audit
  cp tests/tidy/package.json build/node/installed
}

# Installs Emscripten into build/emscripten, unless it is up to date. Its files contain its path. The preset `web` finds
# it through the link `root`, whose name has no version.
set_up_emscripten() {
  prefix=$PWD/build/emscripten release=4.0.9
  if [ "$(readlink "$prefix/root")" = "$prefix/lib/emscripten-$release" ]; then return; fi
  if ! may_install; then
    echo "Emscripten $release will not be installed."
    return
  elif ! command -v micromamba >/dev/null; then
    echo "error: the playground needs Emscripten of conda-forge. Put micromamba on the PATH. See docs/install.md."
    exit 2
  fi
  echo "Installing Emscripten $release of conda-forge into build/emscripten (--no-install prevents this)."
  rm -rf "$prefix" build/web/CMakeCache.txt build/web/CMakeFiles build/web/build.ninja
  quietly "micromamba could not install Emscripten" \
    micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "emscripten=$release"
  ln -s "$prefix/lib/emscripten-$release" "$prefix/root"
}

needs_python() { has_group tests "$@" || has_group lint "$@" || has_group python "$@"; }

# Usage: set_up_tools GROUP...
set_up_tools() {
  if needs_python "$@"; then set_up_python; fi
  if has_group javascript "$@"; then set_up_node; fi
  if has_group playground "$@"; then set_up_emscripten; fi
}
