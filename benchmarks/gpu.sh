#!/bin/sh
# Checks the GPUs of this machine and measures their speed. It prints a line for each check as soon as that has ended, the most important
# ones first, and ends after at most eight minutes:
#   benchmarks/gpu.sh all       all parts
#   benchmarks/gpu.sh speed     the times of loops and of a sweep, on a GPU and on processors
#   benchmarks/gpu.sh results   the known results, the examples and a sweep, which must have the bits of processors; and compute-sanitizer,
#                               if it is installed
#   benchmarks/gpu.sh fit       a default fit and a fit with pulses, each with a perturbation. RECORDING=FILE names a converted recording;
#                               the default is a synthetic one of 600 units
#   benchmarks/gpu.sh trials    the trials a second of a large perturbation and a large test of that fit, and the time of a screen, on a
#                               GPU and on all processors, whose results must have the same bits
#   benchmarks/gpu.sh faults    a run on two nodes, one of which is killed; and a GPU whose memory is taken, for some seconds
#   benchmarks/gpu.sh --try     tries the script itself: all parts with small networks, on processors
# It runs in the source tree, in an unpacked release, and in the archive that gpu-bundle.sh makes. A check that fails does not stop the
# others; the exit code is then 1, and the networks and the output are kept in a new folder in $TMPDIR or /tmp.
recording=${RECORDING:+$(realpath -e "$RECORDING")} || exit 2
cd "$(dirname "$0")/.." || exit 1
part=${1:-}
case $part in
  all | speed | results | fit | trials | faults) backend=gpu gpu=--gpu=1 end=$(($(date +%s) + 470)) ;;
  --try) backend=cpu gpu=--gpu end=$(($(date +%s) + 7200)) ;;
  *)
    sed -n '2,/^recording=/{/^#/s/^# \{0,1\}//p;}' "$0" >&2
    exit 2
    ;;
esac
data=$(mktemp -d -t entrain-gpu-XXXXXX) || exit 1
trap '[ -e "$data/failed.txt" ] || rm -rf "$data"' EXIT
trap 'exit 130' INT
entrain=$PWD/entrain
[ ! -x bin/entrain ] || entrain=$PWD/bin/entrain
# Containers often have the driver in a folder where the JVM does not look.
for folder in /usr/local/nvidia/lib64 /usr/local/nvidia/lib; do
  if [ -e "$folder/libcuda.so.1" ]; then
    export LD_LIBRARY_PATH="$folder${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
  fi
done
# A kernel that hangs must be reported before its check runs out of time.
export ENTRAIN_JAVA_OPTS="-Dentrain.gpu.timeout=30 ${ENTRAIN_JAVA_OPTS:-}"
export recording backend gpu end data entrain

# Runs a check that has the machine to itself: the part to which it belongs, then the arguments of check.sh.
alone() {
  if wanted "$1"; then
    shift
    sh benchmarks/gpu/check.sh "$@"
  fi
}

# Lists a check for "together", with the same arguments.
list() {
  if wanted "$1"; then
    shift
    echo "$@"
  fi
}

# Runs the checks that are listed on standard input, several at a time.
together() {
  xargs -r -L 1 -P $((($(nproc) + 1) / 2)) sh benchmarks/gpu/check.sh
}

wanted() {
  [ "$part" = "$1" ] || [ "$part" = all ] || [ "$part" = --try ]
}

# Without a GPU, nothing that follows is worth the time. Some drivers cannot be called by JCuda, but directly.
require_gpu() {
  for direct in false true; do
    ENTRAIN_JAVA_OPTS="$ENTRAIN_JAVA_OPTS -Dentrain.gpu.direct=$direct"
    timeout 60 "$entrain" devices >"$data/devices.txt" 2>&1
    if grep -q '^gpu [0-9]' "$data/devices.txt"; then
      break
    fi
  done
  cat "$data/devices.txt"
  grep -q '^gpu [0-9]' "$data/devices.txt" || ! echo "no GPU can be used; '$entrain' devices says why" >>"$data/failed.txt"
}

check() {
  "$entrain" --version
  date +%Y-%m-%d
  nvidia-smi --query-gpu=name,driver_version --format=csv,noheader 2>/dev/null
  echo "$(nproc) cores,$(sed -n '/^model name/{s/.*://p;q;}' /proc/cpuinfo)"
  [ $backend = cpu ] || require_gpu || return
  { list results 60 known_results float32 && list results 60 known_results float64; } | together
  alone speed 90 loop published $backend
  alone speed 60 loop default $backend cpu
  if [ -z "$recording" ] && { wanted fit || wanted trials; }; then
    sh benchmarks/gpu/check.sh 60 synthetic_recording
  fi
  alone trials 240 trial_rates
  {
    list fit 180 fit tiled
    list fit 180 fit pulses
    for tool in memcheck racecheck synccheck initcheck; do
      list results 150 sanitizer $tool
    done
    list results 120 sweep
    list results 120 several_gpus
    for parameters in examples/*/entrain.conf; do
      list results 120 example "$(basename "${parameters%/*}")"
    done
  } | together
  alone faults 120 killed_node
  alone faults 60 lack_of_memory
  alone speed 120 loop published cpu
  alone speed 60 loop fitted $backend cpu
  alone speed 120 sweep_times
  alone speed 300 loop million $backend
}

{ check; : >"$data/ended"; } 2>&1 | tee "$data/results.txt"
[ -e "$data/ended" ] || echo 'the check ended early' >>"$data/failed.txt"
if [ -e "$data/failed.txt" ]; then
  nvidia-smi >"$data/nvidia-smi.txt" 2>&1
  printf '\nFailed:\n'
  cat "$data/failed.txt"
  printf '\nThe networks and the output of each check are kept in %s.\n' "$data"
  echo 'If digests or checkpoints differ, do not use this GPU with Entrain until the cause is known.'
  echo 'Report a failure to the developers of Entrain, with the *.txt files of that folder.'
  exit 1
fi
