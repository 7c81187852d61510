# shellcheck shell=sh
# Estimates the time of a build, and shows its progress. .ci/prepare reads this file.
# The seconds are from the Xeon that docs/contributing/performance.md describes.

# The number of cores that the build can use. check_versions reports a missing CMake.
cores() { cmake -P sim/cmake/jobs.cmake 2>/dev/null || echo 1; }

cores_text() {
  if [ "$(cores)" -eq 1 ]; then echo "one core"; else echo "$(cores) cores"; fi
}

# Succeeds if the build uses clang, or will use it after the installation.
uses_clang() {
  case ${CXX:-} in
    *clang*) return 0 ;;
    ?*) return 1 ;;
  esac
  command -v clang++-22 >/dev/null || { may_use_apt && { ! has_package_lists || is_offered clang-22; }; }
}

# Usage: expected_seconds program|tests|test_run
expected_seconds() {
  # `serial` is the longest chain of steps, which more cores do not shorten.
  case $1 in
    program) cpu=500 serial=115 ;;
    tests) cpu=240 serial=90 ;;
    test_run) cpu=550 serial=90 ;;
  esac
  if [ "$1" != test_run ] && ! uses_clang; then cpu=$((cpu * 3 / 2)) serial=$((serial * 3 / 2)); fi
  shared=$((cpu * 21 / 20 / $(cores)))
  echo $((shared > serial ? shared : serial))
}

minutes() {
  if [ "$1" -lt 90 ]; then echo "a minute"; else echo "$((($1 + 30) / 60)) minutes"; fi
}

clock() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# Usage: progress_line LOG ELAPSED   It has no estimate, because the notice before the build has given one.
progress_line() {
  steps=$(sed -n 's/^\[step\] \([0-9]*\) \([0-9]*\) .*/, \1 of \2 steps done/p' "$1" | tail -n 1)
  echo "Building: $(clock "$2")$steps"
}

# Usage: show_progress LOG &
# One step can take minutes, so the line shows the time. A terminal gets one line that changes each second, and other
# output gets a line every 15 seconds. The function ends on SIGTERM, and when its script has ended.
show_progress() {
  start=$(date +%s) interval=15 shown=false pause=""
  [ ! -t 1 ] || interval=1
  trap '[ -z "$pause" ] || kill "$pause" 2>/dev/null || :; ! $shown || echo; exit 0' TERM
  while kill -0 $$ 2>/dev/null; do
    sleep "$interval" >/dev/null 2>&1 &
    pause=$!
    wait "$pause"
    line=$(progress_line "$1" $(($(date +%s) - start)))
    if [ -t 1 ]; then
      printf '\r%-72s' "$line"
      shown=true
    else
      echo "$line"
    fi
  done
}
