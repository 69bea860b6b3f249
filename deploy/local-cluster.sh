#!/usr/bin/env bash
# Runs a cluster on this machine: nodes on loopback, restarted automatically after a failure.
#
#   deploy/local-cluster.sh start  [--nodes N] [--dir DIR] [--root ROOT]     default: 3 nodes, DIR ./local-cluster, ROOT DIR/runs
#   deploy/local-cluster.sh status [--dir DIR]
#   deploy/local-cluster.sh stop   [--dir DIR]                               saves and ends all nodes
#   deploy/local-cluster.sh kill NODE [--dir DIR]                            ends a node with SIGKILL; it is then restarted
#   deploy/local-cluster.sh restart NODE [--dir DIR]                         saves and ends one node; it is then restarted
#
# Ports of node1: 25520 for messages, 25580 for the HTTP API, 25530 for spikes; each further node uses the next ports.
# Logs: DIR/log/nodeI.log.
# ENTRAIN_JAVA_OPTS applies to every node, for example "-Xmx2g".
set -euo pipefail

usage() {
  sed -n '2,12p' "$0" | sed 's/^# \{0,1\}//' >&2
  exit 2
}

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
if [ -x "$here/../bin/entrain" ]; then
  entrain=$here/../bin/entrain
else
  entrain=$here/../entrain
fi

[ $# -ge 1 ] || usage
action=$1
shift
node=
case $action in
  kill | restart)
    [ $# -ge 1 ] || usage
    node=$1
    shift
    ;;
  start | status | stop) ;;
  *) usage ;;
esac
nodes=3 dir=local-cluster root=
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || usage
  case $1 in
    --nodes) nodes=$2 ;;
    --dir) dir=$2 ;;
    --root) root=$2 ;;
    *) usage ;;
  esac
  shift 2
done
mkdir -p "$dir/log" "$dir/run"
dir=$(cd "$dir" && pwd)
if [ -z "$root" ]; then
  root=$dir/runs
fi

alive() {
  [ -f "$1" ] && kill -0 "$(cat "$1" 2>/dev/null)" 2>/dev/null
}

addresses() {
  local list=() pid
  for pid in "$dir"/run/node*.keeper; do
    [ -e "$pid" ] || continue
    local name=${pid##*/node}
    list+=("http://127.0.0.1:$((25580 + ${name%.keeper} - 1))")
  done
  (IFS=, && echo "${list[*]:-}")
}

# The leading node sees a new node slightly later than the new node reports that it is up.
await_known() {
  local known
  for _ in $(seq 30); do
    known=$("$entrain" nodes --address "$(addresses)" 2>/dev/null | grep -c '^node[0-9]* *up ' || true)
    [ "$known" -lt "$nodes" ] || return 0
  done
  return 1
}

start() {
  local i join= running=
  mkdir -p "$root"
  root=$(cd "$root" && pwd)
  "$entrain" --version >/dev/null # builds on first use, once
  # The nodes and their jobs share the memory of this machine.
  local heap=$((nodes < 75 ? 75 / nodes : 1)) budget=$((nodes < 80 ? 80 / nodes : 1))
  export ENTRAIN_JAVA_OPTS="-XX:MaxRAMPercentage=$heap -Dentrain.node.heap-budget-percent=$budget ${ENTRAIN_JAVA_OPTS:-}"
  for i in $(seq "$nodes"); do
    join=$join${join:+,}127.0.0.1:$((25520 + i - 1))
  done
  for i in $(seq "$nodes"); do
    if alive "$dir/run/node$i.keeper"; then
      echo "node$i is already running"
      running=1
      continue
    fi
    : >"$dir/log/node$i.out"
    "$here/keep-node.sh" start "$dir/run/node$i" "$dir/log/node$i.out" \
      "$entrain" node --name "node$i" --root "$root" --port $((25520 + i - 1)) --api-port $((25580 + i - 1)) \
      --data-port $((25530 + i - 1)) --join "$join" --threads 1 --log "$dir/log/node$i.log"
  done
  for i in $(seq "$nodes"); do
    if ! "$here/keep-node.sh" await "$dir/run/node$i" "$dir/log/node$i.out"; then
      echo "the log of node$i is $dir/log/node$i.log" >&2
      [ -n "$running" ] || stop >&2
      exit 1
    fi
  done
  await_known || echo "not all nodes have joined yet; see: entrain nodes" >&2
  echo "$([ "$nodes" = 1 ] && echo "1 node is" || echo "$nodes nodes are") up; runs are in $root"
  echo "export ENTRAIN_ADDRESS=$(addresses)"
}

status() {
  local keeper i state
  for keeper in "$dir"/run/node*.keeper; do
    [ -e "$keeper" ] || continue
    i=${keeper##*/node}
    i=${i%.keeper}
    state="down, will be restarted"
    if "$here/keep-node.sh" joined "$dir/run/node$i" "$dir/log/node$i.out"; then
      state="up, process $(cat "$dir/run/node$i.pid")"
    elif alive "$dir/run/node$i.pid"; then
      state="starting, process $(cat "$dir/run/node$i.pid")"
    fi
    echo "node$i: $state"
  done
}

stop() {
  local keeper states=()
  for keeper in "$dir"/run/node*.keeper; do
    [ ! -e "$keeper" ] || states+=("${keeper%.keeper}")
  done
  [ ${#states[@]} = 0 ] || "$here/keep-node.sh" stop "${states[@]}"
  echo "all nodes have ended"
}

case $action in
  start) start ;;
  status) status ;;
  stop) stop ;;
  kill)
    alive "$dir/run/$node.pid" || { echo "$node is not running" >&2; exit 1; }
    kill -KILL "$(cat "$dir/run/$node.pid")"
    echo "$node was killed"
    ;;
  restart)
    alive "$dir/run/$node.pid" || { echo "$node is not running" >&2; exit 1; }
    touch "$dir/run/$node.again"
    kill -TERM "$(cat "$dir/run/$node.pid")"
    echo "$node saves, ends and restarts"
    ;;
esac
