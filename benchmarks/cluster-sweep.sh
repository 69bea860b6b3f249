#!/usr/bin/env bash
# How much faster is a submitted sweep or cross-validation on two nodes than on one?
#
#   benchmarks/cluster-sweep.sh [NETWORKS [LOOPS [PAIRS]]]        default: 8 400 3
#
# Trains networks of 1000 neurons that differ in their seeds on a new cluster of one node, then on one of two nodes, PAIRS times. Each node
# has one core. Prints the seconds from the start of "sweep --submit" to the end of its run.
# With RECORDING=FILE, it cross-validates this converted recording with two seeds instead.
# The nodes listen on loopback, on six ports from FIRST_PORT (default: 26520). Needs Linux.
set -euo pipefail

networks=${1:-8} loops=${2:-400} pairs=${3:-3} port=${FIRST_PORT:-26520}
entrain=${ENTRAIN:-$(cd "$(dirname "$0")/.." && pwd)/entrain}
work=$(mktemp -d)
processes=()
trap 'stop_nodes; rm -rf "$work"' EXIT
export ENTRAIN_ADDRESS=http://127.0.0.1:$((port + 2)) ENTRAIN_TOKEN=$work/token

stop_nodes() {
  if [ ${#processes[@]} -gt 0 ]; then
    kill "${processes[@]}" 2>/dev/null || true
    wait "${processes[@]}" || true
    processes=()
  fi
}

# Waits until a command succeeds, as long as the nodes live.
await() {
  until "$@"; do
    kill -0 "${processes[@]}" || { cat "$work"/node*.out >&2; exit 1; }
    sleep 0.2
  done
}

are_up() {
  [ "$("$entrain" nodes 2>/dev/null | grep -c '^node[0-9]* *up ')" = "$1" ]
}

# Counts the runs below a root whose last state matches. It reads their files, because a client would take processor time from the nodes.
ended() {
  find "$1" \( -name 'fold*' -o -name sweep \) -prune -o -name events.jsonl -exec tail -qn 1 {} + | grep '"kind":"ended"' | grep -c "\"state\":\"$2" || true
}

have_ended() {
  [ "$(ended "$1" '')" = 1 ]
}

# Trains the sweep on a new cluster of so many nodes, and sets "seconds".
measure() {
  local nodes=$1 root=$work/root node begin
  mkdir -p "$root/swept"
  printf 'Ncells = 1000\npree = 0.2\n' >"$root/swept/entrain.conf"
  for node in $(seq "$nodes"); do
    taskset -c $((node - 1)) "$entrain" node --name "node$node" --root "$root" --token "$ENTRAIN_TOKEN" --threads 1 \
      --join "127.0.0.1:$port" --port $((port + node - 1)) --api-port $((port + node + 1)) --data-port $((port + node + 3)) \
      >"$work/node$node.out" 2>&1 &
    processes+=($!)
    await are_up "$node"
  done
  begin=$SECONDS
  local job=(sweep "$root/swept" --seeds "$networks" -n "$loops")
  [ -z "${RECORDING:-}" ] || job=(cross-validate benchmark-study "$RECORDING" --seeds 2)
  "$entrain" "${job[@]}" --submit >"$work/sweep.out" 2>&1 || { cat "$work/sweep.out" >&2; exit 1; }
  await have_ended "$root"
  seconds=$((SECONDS - begin))
  [ "$(ended "$root" completed)" = 1 ] || { "$entrain" list >&2; exit 1; }
  stop_nodes
  rm -rf "$root"
}

"$entrain" --version >/dev/null # builds on first use
for _ in $(seq "$pairs"); do
  measure 1
  one=$seconds
  measure 2
  awk -v one="$one" -v two="$seconds" 'BEGIN { printf "one node %d s  two nodes %d s  ratio %.2f\n", one, two, two / one }'
done
