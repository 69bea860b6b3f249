# What the checks of gpu.sh share.
# shellcheck shell=sh disable=SC2154 # gpu.sh and check.sh export the settings

# Parameters of a short trial, and those that make a network small if the script is only tried.
short='train_duration = 50 ms, stim_on = 20 ms, stim_off = 30 ms, learn_every = 10 ms, u0_skip_time = 50 ms'
# shellcheck disable=SC2034 # for the other files
small=$([ "$backend" = gpu ] || echo "Ncells = 256, L = 4, K = 8, $short")

# Adds words to the line of the check.
say() {
  echo "$*" >>"$folder/said"
}

fail() {
  echo "$*"
  exit 1
}

skip() {
  say "$*"
  exit 77
}

# Runs a command of Entrain. Its output is also in the file $folder/output.
run() {
  echo "+ '$entrain' $*"
  code=0
  "$entrain" "$@" >"$folder/output" 2>&1 || code=$?
  cat "$folder/output"
  return $code
}

# Runs a command that must use a GPU to its end. If a GPU fails, a command may go on with processors, and end well.
run_on_gpu() {
  run "$@"
  [ "$backend" = cpu ] || ! grep -E 'GPU [0-9].* has failed|processors are used' "$folder/output" || exit 1
}

# Initialises a network in the folder "processors", and copies it to the folder "gpu": its parameters, then options of init.
init_both() {
  mkdir -p "$folder/processors"
  printf '%s\n' "$1" >>"$folder/processors/entrain.conf"
  shift
  run init "$folder/processors" "$@"
  cp -r "$folder/processors" "$folder/gpu"
}

# Compares the latest checkpoints of the two folders, or of the folders $1 in them.
compare_checkpoints() {
  run verify "$folder/processors${1:+/$1}" "$folder/gpu${1:+/$1}"
}

# Compares the file $1 of the two folders.
compare_files() {
  cmp "$folder/processors/$1" "$folder/gpu/$1"
}

# Compares all files of the two folders that match the pattern $1.
compare_results() {
  for result in "$folder/processors/"$1; do
    compare_files "${result#"$folder/processors/"}"
  done
}

# Runs a command, and sets "seconds" and "milliseconds" to its duration.
timed() {
  began=$(date +%s%N)
  "$@"
  milliseconds=$((($(date +%s%N) - began) / 1000000))
  tenths=$((milliseconds / 100))
  # shellcheck disable=SC2034 # for the caller
  seconds=$((tenths / 10)).$((tenths % 10))
}
