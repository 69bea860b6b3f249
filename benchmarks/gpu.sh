#!/bin/sh
# Checks the GPUs of this machine and measures their speed, in three parts of at most nine minutes each:
#   benchmarks/gpu.sh all       all parts
#   benchmarks/gpu.sh speed     compares GPUs with processors, and prints the table for benchmarks/README.md, line by line
#   benchmarks/gpu.sh results   all known results, ten loops of training on one and on all GPUs, and compute-sanitizer, if it is installed
#   benchmarks/gpu.sh fit       a fit and a perturbation on processors and on a GPU, with their times and digests. RECORDING=FILE names a
#                               converted recording; the default is that of the quickstart, which is too small to gain from a GPU
#   benchmarks/gpu.sh --try     tries the script itself: all parts with small networks, on processors
# It runs in the source tree, in an unpacked release, and in the archive that gpu-bundle.sh makes. A step that fails does not stop the
# others; the exit code is then 1.
recording=${RECORDING:+$(realpath -e "$RECORDING")} || exit 2
cd "$(dirname "$0")/.." || exit 1
part=${1:-}
data=$(mktemp -d)
trap 'rm -rf "$data"' EXIT
end=$(($(date +%s) + 540))
backend=gpu one=--gpu=1 loops=10 cases=engine/src/test/resources/golden/*.h5 small=
short='train_duration = 50 ms, stim_on = 20 ms, stim_off = 30 ms, learn_every = 10 ms, u0_skip_time = 50 ms, L = 4, K = 8'
case $part in
  all) end=$((end + 1080)) ;;
  speed | results | fit) ;;
  --try)
    backend=cpu one=--gpu loops=2 cases=engine/src/test/resources/golden/ricciardi.h5
    small=$short
    ;;
  *)
    sed -n '2,/^cd /{/^#/s/^# \{0,1\}//p;}' "$0" >&2
    exit 2
    ;;
esac
entrain=./entrain
[ -x bin/entrain ] && entrain=bin/entrain
# Containers often have the driver in a folder where the JVM does not look.
for folder in /usr/local/nvidia/lib64 /usr/local/nvidia/lib; do
  if [ -e "$folder/libcuda.so.1" ]; then
    export LD_LIBRARY_PATH="$folder${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
  fi
done
# A kernel that hangs must be reported before its step runs out of time.
export ENTRAIN_JAVA_OPTS="-Dentrain.gpu.timeout=30 ${ENTRAIN_JAVA_OPTS:-}"
failed=

# Adds a line to the list of what has failed.
fail() {
  failed="$failed$1
"
}

# Runs a step: its name, the most seconds that it may take, and the command.
step() {
  name=$1
  left=$((end - $(date +%s)))
  limit=$((left < $2 ? left : $2))
  [ -z "$small" ] || limit=600 # the time on a GPU is limited; a trial may run on a slow and busy machine
  shift 2
  printf '\n== %s\n' "$name" >&2
  if [ "$limit" -le 0 ]; then
    code=124
  else
    timeout "$limit" "$@"
    code=$?
  fi
  case $code in
    0) ;;
    124) fail "$name: no time left" ;;
    *) fail "$name: exit code $code" ;;
  esac
  return $code
}

# Fails if the lines of the file of digests differ. $1 says what they belong to.
compare_digests() {
  if [ "$(sort -u "$data/digests" | wc -l)" -gt 1 ]; then
    fail "$1: the digests differ"
  fi
}

# Measures a network: its description, the aim in s per loop, the number of neurons, other parameters, the most seconds that it may take on
# each device, and the devices. Each has its line as soon as it is measured, so a device that hangs does not hide the others. All must have
# the same digest.
measure() {
  description=$1 aim=$2 neurons=$3 parameters=$4 limit=$5
  shift 5
  if [ -n "$small" ]; then
    neurons=256 parameters="$parameters, $small"
  fi
  : >"$data/digests"
  for device in "$@"; do
    step "speed: $description, $device" "$limit" \
      $entrain devices --measure --backend "$device" --neurons "$neurons" --parameters "$parameters" >"$data/speed"
    cat "$data/speed" >&2
    awk -F '   +' -v network="$description" -v aim="$aim" \
      'NR > 1 { printf "| %s | %s | %s | %s | %s | %s | %s | %s |\n", network, $1, $7, aim, $6, $3, $5, $2 }' "$data/speed"
    awk -F '   +' 'NR > 1 { print $8 }' "$data/speed" >>"$data/digests"
  done
  compare_digests "$description"
}

# Without a GPU, nothing that follows is worth the time. Some drivers cannot be called by JCuda, but directly.
require_gpu() {
  grep MemTotal /proc/meminfo >&2
  for direct in false true; do
    export ENTRAIN_JAVA_OPTS="$ENTRAIN_JAVA_OPTS -Dentrain.gpu.direct=$direct"
    step 'devices' 60 $entrain devices >"$data/devices"
    cat "$data/devices" >&2
    if grep -q '^gpu [0-9]' "$data/devices"; then
      return
    fi
  done
  echo 'no GPU can be used' >&2
  exit 1
}

speed() {
  printf '%s, %s\n\n' "$(date +%Y-%m-%d)" "$(nvidia-smi --query-gpu=name,driver_version --format=csv,noheader 2>/dev/null | sort | uniq -c)"
  echo '| network | device | s per loop | aim | s per trial without learning | µs per step | P, GB/s (share of copying) | copying, GB/s |'
  echo '| --- | --- | --- | --- | --- | --- | --- | --- |'
  # The network of Arthur, Kim, Chen, Preibisch and Darshan (2023).
  published='K = 0, L = 64, sig = 0.65, stim_on = 800 ms, stim_off = 1 s, train_duration = 3 s, learn_every = 20 ms'
  groups='plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args.group = 32 }'
  measure 'default' 0.10 4096 '' 60 $backend cpu
  measure '20 000 neurons, 40 inputs, K = 100' - 20000 'K = 100, L = 20' 60 $backend cpu
  shared='K = 0, L = 485, LX = 64, sig = 0.65, penmu = 0, dt = 0.5 ms, refrac = 0.5 ms'
  measure '970 neurons with one P' - 970 "$shared, $groups, plastic_wiring.args.group = 970" 60 $backend cpu
  measure '66 002 neurons, 128 inputs, 40 000 steps, 150 updates' 0.30 66002 "$published" 90 $backend
  measure 'the same in groups of 32' - 66002 "$published, $groups" 60 $backend
  measure '1 000 000 neurons, 100 inputs, K = 500' 1.6 1000000 'K = 500, L = 50' 300 $backend
}

# Trains a copy of the network: the name of the copy, then options.
train() {
  cp -r "$data/network" "$data/$1"
  copy=$1
  shift
  step "$loops loops, $copy" 60 $entrain train "$data/$copy" -n "$loops" "$@" 2>"$data/messages"
  cat "$data/messages" >&2
  # If a GPU fails, training goes on with processors, and ends well.
  if grep -q 'has failed' "$data/messages"; then
    fail "$loops loops, $copy: $(grep -m 1 'has failed' "$data/messages")"
  fi
}

results() {
  for precision in float32 float64; do
    # shellcheck disable=SC2086 # several files
    step "known results, $precision" 120 $entrain verify --backend $backend --precision $precision $cases
  done
  mkdir "$data/network"
  printf 'seed = 1\n%s\n' "${small:+Ncells = 256, $small}" >"$data/network/entrain.conf"
  step 'default network' 60 $entrain init "$data/network"
  train processors
  train gpu $one
  step 'comparison of the checkpoints' 30 $entrain verify "$data/processors@$loops" "$data/gpu@$loops"
  gpus=$(nvidia-smi --list-gpus 2>/dev/null | wc -l)
  if [ $backend = gpu ] && [ "$gpus" -gt 1 ]; then
    train gpus "--gpu=$gpus"
    step 'comparison of the checkpoints' 30 $entrain verify "$data/processors@$loops" "$data/gpus@$loops"
  fi
  if command -v compute-sanitizer >/dev/null; then
    for tool in memcheck racecheck synccheck; do
      # The networks of the known results fit into one warp. With 600 neurons, several blocks with several warps wait for each other.
      step "$tool" 120 compute-sanitizer --tool $tool --target-processes all --error-exitcode 9 \
        $entrain devices --measure --backend $backend --neurons 600 --parameters "$short"
    done
  else
    echo 'compute-sanitizer is not installed' >&2
  fi
}

# Runs a command on the network of some hardware: its name, then the command and its arguments. Sets "seconds".
timed() {
  hardware=$1 job=$2 began=$(date +%s)
  shift 2
  [ "$hardware" = processors ] || set -- "$@" $one
  step "$job, $hardware" 300 $entrain "$job" "$data/fit-$hardware" "$@" >"$data/messages" 2>&1
  seconds=$(($(date +%s) - began))
  cat "$data/messages" >&2
  if [ $backend = gpu ] && grep -q 'processors are used' "$data/messages"; then
    fail "$job, $hardware: $(grep -m 1 'processors are used' "$data/messages")"
  fi
  return "$code"
}

fit() {
  if [ -z "$recording" ]; then
    step 'example recording' 120 $entrain quickstart --recording -n 1 "$data/example" >&2 || return
    recording=$data/example/session.h5
  fi
  printf '\n| hardware | fit, s | digest of the weights | perturbation, s | digest of its results |\n| --- | --- | --- | --- | --- |\n'
  : >"$data/digests"
  for hardware in processors gpu; do
    timed "$hardware" fit "$recording" --seed 1 ${small:+-n 2} || continue
    fit_seconds=$seconds
    weights=$(awk -F , 'NR == 1 { for (i = 1; i <= NF; i++) if ($i == "digest") column = i } { last = $column } END { print last }' \
      "$data/fit-$hardware/learning-curve.csv")
    effects=-
    if timed "$hardware" perturb --silence 10% --no-plot ${small:+-n 2}; then
      effects=$(cat "$data/fit-$hardware"/perturbations/*.h5 | sha256sum | cut -c 1-16)
    fi
    echo "| $hardware | $fit_seconds | $weights | $seconds | $effects |"
    echo "$weights $effects" >>"$data/digests"
  done
  compare_digests 'fit and perturbation'
}

[ $backend = cpu ] || require_gpu
case $part in
  speed | results | fit) $part ;;
  *)
    fit
    speed
    results
    ;;
esac
if [ -n "$failed" ]; then
  printf '\nFailed:\n%s' "$failed"
  exit 1
fi
