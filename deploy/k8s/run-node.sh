#!/usr/bin/env bash
# Runs a node in a pod. Kubernetes restarts every container of a StatefulSet that ends, also a node that was drained. So this script does
# not end with such a node: it creates the file MARK, which the probes look for, and waits until the pod is deleted.
# The recipe for Compose uses it for the same reason.
#
#   run-node.sh MARK COMMAND...
set -uo pipefail
mark=$1
shift
child='' told=''
trap 'told=1; kill -TERM "$child" 2>/dev/null' TERM

# Runs a command, passes SIGTERM on to it, and returns its exit code.
run() {
  "$@" &
  child=$!
  [ -z "$told" ] || kill -TERM "$child"
  # The signal interrupts 'wait'.
  while kill -0 "$child" 2>/dev/null; do
    wait "$child"
  done
  wait "$child"
}

if [ ! -e "$mark" ]; then
  run "$@"
  code=$?
  [[ $code = 0 && -z $told ]] || exit "$code"
  touch "$mark"
fi
echo "this node is drained; delete its pod to use it again, or restart its service in Compose"
run sleep 2147483647
exit 0
