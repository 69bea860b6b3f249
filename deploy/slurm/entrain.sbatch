#!/bin/bash
# Trains on the hosts of a Slurm job: starts one node on each host and submits the run from the first.
#
#   sbatch --nodes=4 deploy/slurm/entrain.sbatch DIR LOOPS       DIR: initialised data directory on a shared file system
#
# With GPUs, for example two on each host: add --gpus-per-node=2 or --gres=gpu:2. The job fails if they do not work.
#
# Five minutes before the time limit, Slurm sends SIGUSR1. All nodes then save and end, and the job is queued again. It continues from its
# checkpoint, with the same result as without interruption. After scancel and on preemption, Slurm sends SIGTERM, and the nodes save and end
# if KillWait or GraceTime allows it. Slurm itself queues a preempted job again.
#SBATCH --job-name=entrain
#SBATCH --ntasks-per-node=1
#SBATCH --exclusive
#SBATCH --requeue
#SBATCH --open-mode=append
#SBATCH --signal=B:USR1@300
set -euo pipefail

if [ $# -ne 2 ]; then
  sed -n '2,9p' "$0" >&2
  exit 2
fi
directory=$(cd "$1" && pwd)
loops=$2
entrain=${ENTRAIN:-entrain}

# Each job uses different ports, so that jobs can share a host.
base=$((20000 + SLURM_JOB_ID % 10000 * 3))
mapfile -t hosts < <(scontrol show hostnames "$SLURM_JOB_NODELIST")
join=$(printf ",%s:$base" "${hosts[@]}")
join=${join:1}

# The job's cluster keeps its queue in the data directory, apart from other jobs. The queue of an earlier job there is removed.
root=$(dirname "$directory")
owner=$directory/.entrain/slurm-job
earlier=$(cat "$owner" 2>/dev/null || true)
if [ -n "$earlier" ] && [ "$earlier" != "$SLURM_JOB_ID" ]; then
  if [ -n "$(squeue --noheader --jobs "$earlier" 2>/dev/null)" ]; then
    echo "$directory: job $earlier trains this directory; wait for it, or end it with scancel $earlier" >&2
    exit 2
  fi
  rm -rf "$directory/.entrain/runs"
fi
mkdir -p "$directory/.entrain"
echo "$SLURM_JOB_ID" >"$owner"

# Token and certificates, readable only by their owner. They are made at each start, because a requeued job may get other hosts.
credentials=$root/.entrain-job-$SLURM_JOB_ID
rm -rf "$credentials"
mkdir -m 0700 "$credentials"
trap 'rm -rf "$credentials"' EXIT
(umask 077 && head -c 32 /dev/urandom | base64 | tr '+/' '-_' | tr -d '=' >"$credentials/token")
names=()
for host in "${hosts[@]}"; do
  names+=(--node "$host")
done
"$entrain" certs "$credentials/certs" "${names[@]}"

# --exclusive gives a job all GPUs of its hosts, so only those count that it has asked for: a number for each host, or any by other options.
asked=$(scontrol show job "$SLURM_JOB_ID" | grep -E '^ *TresPer[A-Za-z]+=.*gres[:/]gpu\b' || true)
if [[ $asked =~ TresPer(Node|Task)=[^[:space:]]*gres[:/]gpu(:[^:=,[:space:]]*[a-zA-Z][^:=,[:space:]]*)?([:=]([0-9]+))? ]]; then
  export ENTRAIN_GPUS=${BASH_REMATCH[4]:-1}
elif [ -n "$asked" ]; then
  unset ENTRAIN_GPUS
else
  export ENTRAIN_GPUS=0
fi

# One node on each host, with three quarters of the job's memory there.
if [ -n "${SLURM_MEM_PER_NODE:-}" ]; then
  export ENTRAIN_JAVA_OPTS="${ENTRAIN_JAVA_OPTS:-} -Xmx$((SLURM_MEM_PER_NODE * 3 / 4))m"
fi
# shellcheck disable=SC2016
srun --kill-on-bad-exit=0 bash -c 'exec "$0" node --name "$SLURMD_NODENAME" --host "$SLURMD_NODENAME" --gpus "${ENTRAIN_GPUS:-${SLURM_GPUS_ON_NODE:-0}}" "$@" --tls "'"$credentials"'/certs/$SLURMD_NODENAME"' \
  "$entrain" --root "$root" --queue "$directory" --token "$credentials/token" --join "$join" --min-nodes "${#hosts[@]}" \
  --port "$base" --api-port $((base + 1)) --data-port $((base + 2)) --grace 240s ${asked:+--gpus-required} &
nodes=$!

# Signal the nodes directly: srun would kill them if it received the signal.
stop_nodes() {
  scancel --signal=TERM "$SLURM_JOB_ID.0" 2>/dev/null || true
}

ending=
trap 'ending=${ending:-requeue}; stop_nodes' USR1 USR2 XCPU
trap 'ending=cancel; stop_nodes' TERM HUP

# Repeated, because a signal interrupts 'wait'.
await_nodes() {
  while kill -0 "$nodes" 2>/dev/null; do
    wait "$nodes" || true
  done
}

addresses=$(printf ",https://%s:$((base + 1))" "${hosts[@]}")
client=(--address "${addresses:1}" --token "$credentials/token" --ca "$credentials/certs/ca/ca.pem")
until "$entrain" nodes "${client[@]}" >/dev/null 2>&1 || [ -n "$ending" ] || ! kill -0 "$nodes" 2>/dev/null; do
  sleep 2 || true
done

# A restarted job uses the same key, so the run continues.
status=0
if [ -z "$ending" ]; then
  "$entrain" submit "$(basename "$directory")" -n "$loops" --key "slurm-$SLURM_JOB_ID" --wait "${client[@]}" &
  submit=$!
  wait "$submit" || status=$?
  kill "$submit" 2>/dev/null || true
fi
stop_nodes
await_nodes
case $ending in
  requeue) scontrol requeue "$SLURM_JOB_ID" ;;
  cancel) exit 143 ;;
  *) exit "$status" ;;
esac
