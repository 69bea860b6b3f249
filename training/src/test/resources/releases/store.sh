#!/bin/sh
# store.sh ENTRAIN RELEASE: trains small networks with the program ENTRAIN of a release, and stores each as RELEASE-NAME.zip: the data
# directory after three loops, and in expected.csv the next three loops. clusters/RELEASE.zip is the root of a cluster that was killed while
# it trained, with the last loop of each run in expected.csv. Run it once for a new release; never replace the files of earlier ones.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

run() {
  "$entrain" "$@" > "$work/log" 2>&1 || {
    cat "$work/log" >&2
    exit 1
  }
}

# parameters NAME SETTINGS: begins a data directory
parameters() {
  mkdir "$work/$1"
  cat > "$work/$1/entrain.conf" <<END
seed = 1, Ncells = 24, K = 4, L = 3, X_bale = 1.2, X_bali = 1.2
dt = 0.5 ms, refrac = 0.5 ms, stim_on = 10 ms, stim_off = 20 ms, u0_skip_time = 10 ms
$2
END
}

# trained NAME OPTIONS: trains an initialised directory with these options, and stores it
trained() {
  dir=$work/$1
  shift
  run train "$dir" -n 3 -t 1 "$@"
  cp -r "$dir" "$work/next"
  run train "$work/next" -n 3 -t 1 -r latest
  tail -n 3 "$work/next/learning-curve.csv" | tr -d '\r' | cut -d, -f1,2,7 > "$dir/expected.csv"
  rm -r "$work/next"
  rm -f "$dir"/*.lock
  archive=$here/$release-${dir##*/}.zip
  (cd "$dir" && rm -f "$archive" && zip -q -X -9 "$archive" -- *)
}

store_networks() {
  parameters default ""
  run init "$work/default"
  trained default

  parameters validated "train_duration = 100 ms, K = 0, sig = 0.65"
  run init "$work/validated" --tasks 2
  trained validated --validate-every 1 --validate-trials 2 -s

  cp -r "$here/../../../../../examples/plugins" "$work/plugins"
  sed -i -e 's/^Ncells = .*/seed = 1, Ncells = 40, dt = 0.5 ms, refrac = 0.5 ms/' -e 's/^train_duration = .*/train_duration = 100 ms/' \
    "$work/plugins/entrain.conf"
  run init "$work/plugins"
  trained plugins
}

# submitted NAME LOOPS SETTINGS: submits a run that the cluster initialises, and writes down its last loop, trained without a cluster
submitted() {
  parameters "$1" "$3"
  cp -r "$work/$1" "$work/next"
  run init "$work/next"
  run train "$work/next" -n "$2" -t 1
  echo "$1,$(tail -n 1 "$work/next/learning-curve.csv" | tr -d '\r' | cut -d, -f1,2,7)" >> "$work/root/expected.csv"
  rm -r "$work/next"
  mv "$work/$1" "$work/root/$1"
  run submit "$1" -n "$2" --init -s --checkpoint-loops 5 --address "$api" --token "$work/token"
}

loops_of() {
  cat "$work/root/$1/learning-curve.csv" 2> /dev/null | wc -l
}

# One run has ended, one is half way.
store_cluster() {
  mkdir -p "$work/root" "$here/clusters"
  "$entrain" node --root "$work/root" --port 0 --api-port 0 --data-port 0 --token "$work/token" -t 1 > "$work/node" 2>&1 &
  node=$!
  api=
  while [ -z "$api" ]; do
    kill -0 "$node"
    sleep 1
    api=$(sed -n 's/^node .* is up: .* api \([^,]*\),.*/\1/p' "$work/node")
  done
  submitted ended 4 "train_duration = 100 ms"
  while [ "$(loops_of ended)" -lt 5 ]; do sleep 1; done
  submitted half 400 "train_duration = 500 ms"
  while [ "$(loops_of half)" -lt 8 ]; do sleep 0.01; done
  kill -STOP "$node"
  kill -KILL "$node"
  wait "$node" || true
  [ "$(loops_of half)" -lt 400 ]
  rm -rf "$work/root/.entrain/members" "$work"/root/*/run.lock
  archive=$here/clusters/$release.zip
  (cd "$work/root" && rm -f "$archive" && zip -q -X -9 -r "$archive" .)
}

entrain=$1
release=$2
store_cluster
store_networks
