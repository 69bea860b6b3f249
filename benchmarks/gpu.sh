#!/bin/sh
# Checks the GPUs of this machine and measures their speed, in three parts of at most nine minutes each:
#   benchmarks/gpu.sh all       all parts
#   benchmarks/gpu.sh speed     compares GPUs with processors, and prints the table for benchmarks/README.md, line by line
#   benchmarks/gpu.sh results   all known results, ten loops of training on one and on all GPUs, a sweep whose networks share a GPU, and
#                               compute-sanitizer, if it is installed
#   benchmarks/gpu.sh fit       a default fit and a fit with pulses, each with a perturbation, on processors and on a GPU, with their times
#                               and digests. RECORDING=FILE names a converted recording; the default is a synthetic one of 600 units
#   benchmarks/gpu.sh --try     tries the script itself: all parts with small networks, on processors
# It runs in the source tree, in an unpacked release, and in the archive that gpu-bundle.sh makes. A step that fails does not stop the
# others; the exit code is then 1, and the networks and the output are kept in a new folder in $TMPDIR or /tmp.
recording=${RECORDING:+$(realpath -e "$RECORDING")} || exit 2
cd "$(dirname "$0")/.." || exit 1
part=${1:-}
data=$(mktemp -d -t entrain-gpu-XXXXXX) || exit 1
trap '[ -e "$data/failed.txt" ] || rm -rf "$data"' EXIT
end=$(($(date +%s) + 540))
backend=gpu one=--gpu=1 loops=10 units=600 cases='engine/src/test/resources/golden/*.h5' small=
short='train_duration = 50 ms, stim_on = 20 ms, stim_off = 30 ms, learn_every = 10 ms, u0_skip_time = 50 ms, L = 4, K = 8'
case $part in
  all) end=$((end + 1080)) ;;
  speed | results | fit) ;;
  --try)
    backend=cpu one=--gpu loops=2 units=20 cases=engine/src/test/resources/golden/ricciardi.h5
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

# Adds a line to the list of what has failed. $2, if it is given, has the arguments of a command of Entrain that tells more.
fail() {
  printf '%s\n' "$1" ${2:+"  '$PWD/${entrain#./}' $2"} >>"$data/failed.txt"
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

# Runs a step on some hardware, whose name comes first. If a GPU fails, a command may go on with processors and end well.
step_on() {
  hardware=$1 title="$2, $1"
  shift 2
  step "$title" "$@" >"$data/messages" 2>&1
  cat "$data/messages" >&2
  if [ $backend = gpu ] && reason=$(grep -m 1 -E 'GPU [0-9].* has failed|processors are used' "$data/messages"); then
    fail "$title: $reason"
  fi
  return "$code"
}

# Fails if the lines of the file of digests differ. $1 says what they belong to, and $2 is as for fail.
compare_digests() {
  if [ "$(sort -u "$data/digests" | wc -l)" -gt 1 ]; then
    fail "$1: the digests differ" "$2"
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
      $entrain devices --measure --backend "$device" --neurons "$neurons" --parameters "$parameters" --evidence "$data" >"$data/speed"
    cat "$data/speed" >&2
    awk -F '   +' -v network="$description" -v aim="$aim" \
      'NR > 1 { printf "| %s | %s | %s | %s | %s | %s | %s | %s |\n", network, $1, $7, aim, $6, $3, $5, $2 }' "$data/speed"
    awk -F '   +' 'NR > 1 { print $8 }' "$data/speed" >>"$data/digests"
  done
  compare_digests "$description" "devices --measure --neurons $neurons --parameters '$parameters' --evidence '$data'"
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
  fail 'no GPU can be used' devices
  return 1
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

# Compares two checkpoints in the folder of data: that of processors, and that of GPUs.
compare_checkpoints() {
  step 'comparison of the checkpoints' 30 $entrain verify "$data/$1" "$data/$2" ||
    fail "$2: the checkpoint differs from that of processors, or could not be compared" "verify '$data/$1' '$data/$2'"
}

# Only --gpu without a number lets networks share a GPU. With more than two of them, it would estimate that processors are faster.
sweep() {
  for hardware in processors gpu; do
    mkdir "$data/sweep-$hardware"
    cp "$data/network/entrain.conf" "$data/sweep-$hardware"
    set -- --seeds 4 -n 4 --ntrials 4 --threads 2
    [ $hardware = processors ] || set -- "$@" --gpu
    step_on $hardware sweep 120 $entrain sweep "$data/sweep-$hardware" "$@" || return
  done
  for seed in 1 2 3 4; do
    compare_checkpoints "sweep-processors/sweep/seed=$seed" "sweep-gpu/sweep/seed=$seed"
  done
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
  compare_checkpoints "processors@$loops" "gpu@$loops"
  gpus=$(nvidia-smi --list-gpus 2>/dev/null | wc -l)
  if [ $backend = gpu ] && [ "$gpus" -gt 1 ]; then
    train gpus "--gpu=$gpus"
    compare_checkpoints "processors@$loops" "gpus@$loops"
  fi
  sweep
  if command -v compute-sanitizer >/dev/null; then
    for tool in memcheck racecheck synccheck; do
      # The networks of the known results fit into one warp. With 600 neurons, several blocks with several warps wait for each other.
      # The command also trains a network like that of a fit, which uses the kernels for large covariances.
      step "$tool" 120 compute-sanitizer --tool $tool --target-processes all --error-exitcode 9 \
        $entrain devices --measure --backend $backend --neurons 600 --parameters "$short" --evidence "$data"
    done
  else
    echo 'compute-sanitizer is not installed' >&2
  fi
}

# Runs a command on the fitted network of some hardware: its name, then the command and its arguments. Sets "seconds".
timed() {
  hardware=$1 job=$2 began=$(date +%s)
  shift 2
  [ "$hardware" = processors ] || set -- "$@" $one
  step_on "$hardware" "$job$variant" 300 $entrain "$job" "$data/$inputs-$hardware" "$@"
  seconds=$(($(date +%s) - began))
  return "$code"
}

# Makes a recording with so many units that a GPU divides them among several blocks. Each unit responds at another time and on one side,
# excites the next one, and follows a gain that differs between trials. So a fit has couplings and trial currents.
synthetic_recording() {
  LC_ALL=C awk -v units="$units" -v trials="$data/trials.csv" '
    function uniform() { return (state = state * 16807 % 2147483647) / 2147483647 }
    BEGIN {
      state = 1
      print "unit,time"
      print "start_time,stop_time,side" >trials
      for (trial = 0; trial < 200; trial++) {
        print trial "," (trial + 0.5) "," trial % 2 >trials
        gain = 0.6 + 0.8 * uniform()
        for (bin = 0; bin < 50; bin++) {
          for (unit = units - 1; unit >= 0; unit--) {
            responds = unit % 2 == trial % 2 && (bin - 5 - unit % 40) ^ 2 < 25
            fired[unit] = uniform() < gain * (responds ? 0.3 : 0.06) + (bin > 0 && fired[unit - 1] ? 0.3 : 0)
            if (fired[unit]) printf "%d,%.4f\n", unit, trial + (bin + 0.05 + 0.9 * uniform()) / 100
          }
        }
      }
    }' >"$data/spikes.csv"
  recording=$data/session.h5
  step 'synthetic recording' 120 \
    $entrain convert "$data/spikes.csv" "$recording" --trials "$data/trials.csv" --window 0s:0.5s --by side --folds 4 >&2
}

# Fits and perturbs on processors and on a GPU: the kind of inputs, and what the names of its rows and steps end with.
fit_with() {
  inputs=$1 variant=$2
  : >"$data/digests"
  for hardware in processors gpu; do
    timed "$hardware" fit "$recording" --inputs "$inputs" --seed 1 ${small:+-n 2} || continue
    fit_seconds=$seconds
    weights=$(tr -d '\r' <"$data/$inputs-$hardware/learning-curve.csv" |
      awk -F , 'NR == 1 { for (i = 1; i <= NF; i++) if ($i == "digest") column = i } { last = $column } END { print last }')
    effects=-
    if timed "$hardware" perturb --silence 10% --no-plot ${small:+-n 2}; then
      effects=$(cat "$data/$inputs-$hardware"/perturbations/*.h5 | sha256sum | cut -c 1-16)
    fi
    echo "| $hardware$variant | $fit_seconds | $weights | $seconds | $effects |"
    echo "$weights $effects" >>"$data/digests"
  done
  compare_digests "fit and perturbation$variant" "verify '$data/$inputs-processors' '$data/$inputs-gpu'"
}

fit() {
  [ -n "$recording" ] || synthetic_recording || return
  printf '\n| hardware | fit, s | digest of the weights | perturbation, s | digest of its results |\n| --- | --- | --- | --- | --- |\n'
  fit_with tiled ''
  fit_with pulses ' with pulses'
}

check() {
  $entrain --version >&2
  [ $backend = cpu ] || require_gpu || return
  case $part in
    speed | results | fit) $part ;;
    *)
      fit
      speed
      results
      ;;
  esac
}

{ { check; : >"$data/ended"; } 2>&1 >&3 3>&- | tee "$data/messages.txt" >&2; } 3>&1 | tee "$data/results.txt"
[ -e "$data/ended" ] || fail 'the check ended early'
if [ -e "$data/failed.txt" ]; then
  nvidia-smi >"$data/nvidia-smi.txt" 2>&1
  printf '\nFailed:\n'
  cat "$data/failed.txt"
  printf '\nThe networks and the output are kept in %s. A command below a failure tells more.\n' "$data"
  echo 'If digests or checkpoints differ, do not use this GPU with Entrain until the cause is known.'
  echo 'Report a failure to the developers of Entrain, with the *.txt files of that folder and the output of these commands.'
  exit 1
fi
