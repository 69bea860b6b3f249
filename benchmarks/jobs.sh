#!/usr/bin/env bash
# How long do whole jobs take, from the start of the program to its end?
#
#   benchmarks/jobs.sh JOB [PAIRS [OTHER]]        default: 3 pairs
#
# JOB is "default" (init, 20 loops and 2 test trials of the default network), a converted recording to be fitted, or a number of units of
# a synthetic recording to be fitted, which needs NumPy. OTHER is the command "entrain" of another release; both then run in alternation.
# Prints the seconds, the processor seconds and the peak memory of each run. Needs GNU time. Run both programs once before, so that they
# have their caches for faster starts.
set -euo pipefail

job=${1:?default, a converted recording, or a number of units} pairs=${2:-3}
here=$(cd "$(dirname "$0")" && pwd)
programs=("${ENTRAIN:-$here/../entrain}" ${3:+"$3"})
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

if [[ $job =~ ^[0-9]+$ ]]; then
  "${PYTHON:-python3}" "$here/synthetic_session.py" "$work" "$job"
  job=$work/session.h5
  "${programs[0]}" convert "$work/spikes.npz" "$job" --trials "$work/trials.csv" --align cue --window -0.3s:1.2s --by side --folds 5 \
    >"$work/log" 2>&1 || { cat "$work/log" >&2 && exit 1; }
fi

# Runs a command, and appends its seconds, processor seconds and kilobytes to a file.
measured() {
  /usr/bin/time -a -o "$work/times" -f '%e %U %S %M' "$@" >"$work/log" 2>&1 || { cat "$work/log" >&2 && exit 1; }
}

for _ in $(seq "$pairs"); do
  for entrain in "${programs[@]}"; do
    rm -rf "$work/network" "$work/times"
    if [ "$job" = default ]; then
      measured "$entrain" init "$work/network" --set seed=1
      measured "$entrain" train "$work/network" -n 20 -c 10
      measured "$entrain" test "$work/network" -n 2 --no-plot
    else
      measured "$entrain" fit "$work/network" "$job" --set seed=1
    fi
    awk -v name="$entrain" '
      { seconds += $1; processor += $2 + $3; if ($4 > peak) peak = $4; parts = parts " " $1 }
      END { printf "%6.1f s  processor %6.1f s  %5.2f GB  %s (commands:%s)\n", seconds, processor, peak / 1e6, name, parts }' "$work/times"
  done
done
