# shellcheck shell=sh
# Finds and installs the missing packages of .packages. .ci/prepare reads this file and calls set_up.

uses_apt() {
  [ -z "${CONDA_PREFIX:-}" ] && command -v dpkg-query >/dev/null && command -v apt-get >/dev/null
}

may_install() { [ "${KAFKASIM_NO_INSTALL:-0}" = 0 ]; }

may_use_apt() { uses_apt && may_install; }

# Usage: has_group NAME GROUP...
has_group() {
  name=$1
  shift
  case " $* " in *" $name "*) ;; *) return 1 ;; esac
}

is_installed() {
  # shellcheck disable=SC2016  # dpkg-query expands the field
  dpkg-query -W -f '${Status}\n' "$1" 2>/dev/null | grep -q 'ok installed$'
}

is_offered() { apt-cache madison "$1" 2>/dev/null | grep -q ' Packages$'; }

# A fresh system has no package lists yet.
has_package_lists() { is_offered dpkg; }

# Removes the packages that apt does not offer from $missing. Ubuntu has no chromium package, for example.
skip_unavailable() {
  available=""
  for package in $missing; do
    if is_offered "$package"; then
      available="$available $package"
    else
      echo "Skipping the package $package: apt does not offer it."
    fi
  done
  missing=$available
}

# Usage: find_missing_packages GROUP...   Sets $missing.
find_missing_packages() {
  for group in "$@"; do
    packages=$(sed -n "/^# --- $group:/,/^# ---/s/^[a-z]/&/p" .packages)
    for package in $packages; do
      is_installed "$package" || missing="$missing $package"
    done
  done
  # An unavailable package must not cause a sudo call on every run.
  if [ -n "$missing" ] && has_package_lists; then skip_unavailable; fi
}

find_d3() {
  for prefix in "${CONDA_PREFIX:-/usr}" /usr /usr/local /opt/homebrew; do
    [ -d "$prefix/share/nodejs/d3" ] || [ -d "$prefix/lib/node_modules/d3" ] && return 0
  done
  return 1
}

# Usage: find_missing_tools GROUP...   Sets $missing without a package manager. CMake may still find a listed library.
find_missing_tools() {
  compiler=${CXX:-c++}
  tools="" headers=""
  for group in "$@"; do
    case $group in
      program)
        tools="$tools ${compiler%% *} ninja pkg-config gnuplot"
        headers="$headers Boost:boost/version.hpp spdlog:spdlog/spdlog.h fmt:fmt/format.h yaml-cpp:yaml-cpp/yaml.h
          CLI11:CLI/CLI.hpp nlohmann_json:nlohmann/json.hpp pcre2:pcre2.h xxhash:xxhash.h zstd:zstd.h
          zlib:zlib.h lz4:lz4frame.h snappy:snappy-c.h OpenSSL:openssl/ssl.h cpp-httplib:httplib.h" ;;
      tests) tools="$tools git chromium chromedriver prometheus promtool kcat" ;;
      lint) tools="$tools shellcheck" ;;
      cluster) tools="$tools parallel rsync sshd munged sbatch slurmctld slurmd" ;;
    esac
  done
  if has_group program "$@"; then find_d3 || missing="$missing d3"; fi
  for tool in $tools; do
    command -v "$tool" >/dev/null || missing="$missing $tool"
  done
  command -v "${compiler%% *}" >/dev/null || return 0
  for header in $headers; do
    printf '#if !__has_include(<%s>)\n#error\n#endif\n' "${header#*:}" |
      $compiler -E -x c++ -I "${CONDA_PREFIX:-${HOMEBREW_PREFIX:-/usr/local}}/include" - >/dev/null 2>&1 ||
      missing="$missing ${header%:*}"
  done
}

# It waits for up to an hour while another process has a lock of apt. The option DPkg::Lock::Timeout covers neither
# `apt-get update` nor the downloads.
apt_get() {
  waits=0
  until $sudo env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get -y -q "$@" >"$log" 2>&1 </dev/null; do
    if [ "$waits" -eq 1800 ] || ! grep -q '^E: Could not get lock' "$log"; then return 1; fi
    if [ "$waits" -eq 0 ]; then
      holder=$(sed -n 's/^E: Could not get lock.* held by \(process .*\)/\1/p' "$log" | head -n 1)
      echo "Waiting for ${holder:-another process}, which has the package lock. It may install automatic updates."
    fi
    waits=$((waits + 1))
    sleep 2
  done
}

# Usage: apt_failed COMMAND
apt_failed() {
  tail -n 20 "$log"
  echo "error: apt-get $1 failed. The full log is $log. Use --no-install to build without installing."
  exit 2
}

# One broken source makes apt-get fail, but it still updates the lists of the other sources.
update_package_lists() {
  updated=true
  apt_get update || updated=false
  has_package_lists || apt_failed update
  ! $updated || return 0
  grep '^E: ' "$log" || tail -n 5 "$log"
  echo "warning: apt-get update failed. The installation continues with the package lists that apt has."
}

# The tests start their own servers. A server that this script installs must not run as a service of the system, now or
# after a reboot. Servers that were installed before stay as they are.
install_without_services() {
  services="" policy=/usr/sbin/policy-rc.d
  for package in "$@"; do
    case $package in
      openssh-server) services="$services ssh" ;;
      munge | prometheus | slurmctld | slurmd) services="$services $package" ;;
    esac
  done
  (
    own_policy=false
    trap 'disable_services; ! $own_policy || $sudo rm -f "$policy"' EXIT
    trap 'exit 2' HUP INT TERM
    if [ -n "$services" ] && [ ! -e "$policy" ]; then
      own_policy=true
      printf '#!/bin/sh\nexit 101\n' | $sudo tee "$policy" >/dev/null
      $sudo chmod 755 "$policy"
    fi
    apt_get install --no-install-recommends "$@" || apt_failed install
  )
}

# Each command fails if its init system does not have the service.
disable_services() {
  for service in $services; do
    $sudo update-rc.d "$service" disable || true
    for unit in "$service.service" "$service.socket"; do $sudo systemctl disable --now "$unit" || true; done
  done >/dev/null 2>&1
}

# Usage: install_missing GROUP...
install_missing() {
  sudo=""
  [ "$(id -u)" -eq 0 ] || sudo=sudo
  if [ -n "$sudo" ] && ! command -v sudo >/dev/null; then
    echo "error: installing packages needs root or sudo. Use --no-install to build without installing."
    exit 2
  fi
  log=$(mktemp)
  update_package_lists
  check_versions "$@"
  skip_unavailable
  # shellcheck disable=SC2086  # a list of package names
  [ -z "$missing" ] || install_without_services $missing
  rm -f "$log"
}

# Usage: set_up NOTICE GROUP...   Prints the plan, with NOTICE as its last line, before it installs anything.
set_up() {
  notice=$1 missing="" install=false
  shift
  check_versions "$@"
  if uses_apt; then
    find_missing_packages "$@"
  else
    find_missing_tools "$@"
  fi
  if [ -z "$missing" ]; then
    :
  elif ! uses_apt; then
    echo "Not found:$missing"
    echo "This script installs system packages only with apt, and not in a conda environment. See docs/install.md."
  elif ! may_install; then
    echo "These packages are missing and will not be installed:$missing"
  else
    echo "Installing these packages with apt-get (--no-install prevents this):$missing"
    install=true
  fi
  [ -z "$notice" ] || echo "$notice"
  if $install; then install_missing "$@"; fi
  set_up_tools "$@"
}
