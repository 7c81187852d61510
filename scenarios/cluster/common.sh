# shellcheck shell=bash
# The parts that sweep-ssh and sweep-slurm share. Each of them defines usage() and own_option(), and sources this file.
#
# The shards of a sweep are in DIR.shards/ID/, where ID is a checksum of the sweep's definition and of the build. A
# script keeps no other state: it runs the shards that are not complete in that folder.

program=kafkasim out="" shards=64 file="" options=()

say() { printf '%s: %s\n' "${0##*/}" "$*" >&2; }
fail() { say "error: $*" && exit 2; }
require() { command -v -- "$1" >/dev/null || fail "cannot find the program '$1'; $2"; }
require_value() { [ -n "$2" ] || fail "$1 needs a value; see --help"; }

# Prints each argument as one word of a POSIX shell, with a space before it.
quoted() {
  local word quote="'\\''"
  for word in "$@"; do printf " '%s'" "${word//\'/$quote}"; done
}

absolute() { case $1 in /*) printf '%s' "$1" ;; *) printf '%s' "$PWD/$1" ;; esac }

# Calls `own_option NAME VALUE` for the options of the script. That function sets $used to 1 if it takes no value.
read_arguments() {
  local used option
  while [[ ${1:-} == -* ]]; do
    [[ $1 != --*=* ]] || set -- "${1%%=*}" "${1#*=}" "${@:2}"
    used=2
    case $1 in
      -h | --help) usage && exit 0 ;;
      --out) out=${2:-} ;;
      --shards) shards=${2:-} ;;
      --program) program=${2:-} ;;
      *) own_option "$1" "${2:-}" || fail "unknown option '$1'; the options of kafkasim sweep go after FILE" ;;
    esac
    [ "$used" -eq 1 ] || require_value "$1" "${2:-}"
    shift "$used"
  done
  [ -n "${1:-}" ] || fail "the scenario FILE is missing; see --help"
  file=$1 options=("${@:2}")
  for option in "${@:2}"; do
    case ${option%%=*} in
      -h | --help) usage && exit 0 ;;
      --shard | --dry-run | --csv | --json) fail "${option%%=*} does not work with this script; remove it" ;;
      --out | --shards | --program | --host | --hosts | --send | --ssh | --remote-program | --sbatch | --wait)
        fail "${option%%=*} must be before FILE" ;;
    esac
  done
  [ -n "$out" ] || fail "--out DIR is missing; see --help"
  [[ $shards =~ ^[1-9][0-9]{0,3}$ ]] || fail "--shards must be a whole number from 1 to 9999"
}

# Prints the arguments of kafkasim for the sweep, quoted. They are valid in the folder of the scenario.
sweep_arguments() { quoted sweep "$file" ${options[@]+"${options[@]}"}; }

# Usage: definition_in FOLDER   Prints the header of a shard that has almost no runs. It identifies the sweep.
definition_in() {
  (cd "$1" && "$program" sweep "$file" ${options[@]+"${options[@]}"} --shard 0/100000 2>/dev/null | sed -n 1p)
}

# Checks the sweep and the output directory on this machine. Sets $folder (of the scenario), $definition and $parts.
prepare_sweep() {
  require "$program" "install kafkasim, or give its path with --program"
  program=$(absolute "$(command -v -- "$program")") out=$(absolute "$out") folder=$PWD
  "$program" sweep "$file" ${options[@]+"${options[@]}"} --out "$out" --dry-run >/dev/null || exit
  if [ -e "$file" ]; then # otherwise it is the name of a lesson
    [ -f "$file" ] || fail "$file is not a regular file; save the scenario in one"
    folder=$(dirname "$(absolute "$file")") file=./${file##*/}
  fi
  definition=$(definition_in "$folder") || fail "kafkasim sweep --shard failed on this machine"
  mkdir -p "$out" || exit 2
  out=$(cd "$out" && pwd)
  parts=$out.shards/$(printf '%s\n' "$shards $definition" | cksum | cut -d ' ' -f 1)
  mkdir -p "$parts" || exit 2
  chmod 700 "$parts" # the job scripts contain the --set options, which may have passwords
}

# Prints the number of each shard that is missing, incomplete or from another sweep.
missing_shards() {
  local shard header before=${definition%%\"shard\":*} after=${definition#*\"shards\":100000}
  for ((shard = 0; shard < shards; shard++)); do
    [ -f "$parts/$shard.out" ] && IFS= read -r header <"$parts/$shard.out" &&
      [ "$header" = "$before\"shard\":$shard,\"shards\":$shards$after" ] &&
      [[ $(tail -n 1 "$parts/$shard.out" && echo .) == '{"end":true,'*$'}\n.' ]] || echo "$shard"
  done
}

# Turns a sorted list of numbers, one on each line, into a text such as 0-3,7.
ranges() {
  awk 'NR > 1 && $1 == last + 1 { last = $1; next }
       { if (last != first) printf "-%d", last; printf "%s%d", (NR > 1 ? "," : ""), $1; first = last = $1 }
       END { if (last != first) printf "-%d", last }'
}

require_all_shards() {
  local missing
  missing=$(missing_shards | ranges)
  [ -z "$missing" ] || fail "these shards failed: $missing. The logs are in $parts. Repeat the command to resume"
}

# Prints a script that merges the shards.
merge_script() {
  printf '#!/bin/sh\ncd%s && exec%s ./*.out\n' "$(quoted "$parts")" "$(quoted "$program" merge --out "$out")"
}
