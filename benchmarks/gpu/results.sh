# The checks of gpu.sh that compare the results of a GPU with known ones, and with those of processors.
# shellcheck shell=sh disable=SC2154 # gpu.sh, check.sh and commands.sh have the settings

cases='engine/src/test/resources/golden/*.h5'
[ -z "$small" ] || cases=engine/src/test/resources/golden/ricciardi.h5

# $1: the precision.
known_results() {
  # shellcheck disable=SC2086 # several files
  run verify --backend "$backend" --precision "$1" $cases
  say "$(grep -c ^PASS "$folder/output") cases pass"
}

# Trains and tests the network in the folder $1 of the examples. Cells that need processors must be refused.
example() {
  cp -r "examples/$1" "$folder/processors"
  case $1 in
    connectome) init_both '' --wiring "$folder/processors/synapses.csv" --excitatory "type == 'pyramidal'" ;;
    two-tasks) init_both '' --tasks 2 ;;
    *) init_both '' ;;
  esac
  if ! run train "$folder/gpu" -n 4 "$gpu"; then
    grep -q 'A GPU cannot simulate cells that are written in Java' "$folder/output"
    skip 'its cells need processors'
  fi
  [ "$backend" = cpu ] || ! grep 'has failed' "$folder/output" || exit 1
  run train "$folder/processors" -n 4 --threads 2
  compare_checkpoints
  run_on_gpu test "$folder/gpu" -n 2 --spikes all --no-plot "$gpu"
  run test "$folder/processors" -n 2 --spikes all --no-plot --threads 2
  compare_files spikes.h5
  say 'the same checkpoint after 4 loops, and the same spikes in a test'
}

several_gpus() {
  count=$(grep -cs '^gpu [0-9]* ' "$data/devices.txt" || true)
  [ "${count:-0}" -gt 1 ] || skip 'this machine has no second GPU'
  init_both 'seed = 1'
  run_on_gpu train "$folder/gpu" -n 4 --gpu="$count"
  run train "$folder/processors" -n 4 --threads 2
  compare_checkpoints
  say "the same checkpoint after 4 loops on $count GPUs"
}

# The networks share the GPU, each in its own stream.
sweep() {
  mkdir "$folder/processors" "$folder/gpu"
  echo "$small" | tee "$folder/processors/entrain.conf" >"$folder/gpu/entrain.conf"
  run_on_gpu sweep "$folder/gpu" --seeds 4 -n 4 --ntrials 4 --threads 4 "$gpu"
  run sweep "$folder/processors" --seeds 4 -n 4 --ntrials 4 --threads 2
  for seed in 1 2 3 4; do
    compare_checkpoints "sweep/seed=$seed"
  done
  say 'the same checkpoints of 4 networks'
}

# $1: a tool of compute-sanitizer. The known results have all kinds of built-in cells and of P, but fit into one warp. With 600 neurons and
# a long delay, several blocks wait for each other; that command also trains a network like that of a fit, with one block and a large P.
sanitizer() {
  command -v compute-sanitizer || skip 'compute-sanitizer is not installed'
  set -- compute-sanitizer --tool "$1" --target-processes all --error-exitcode 9 "$entrain"
  "$@" devices --measure --backend "$backend" --neurons 600 --parameters "L = 4, K = 8, synaptic_delay = 3 ms, $short" --evidence "$folder"
  # shellcheck disable=SC2086 # several files
  "$@" verify --backend "$backend" --precision float32 $cases
  say 'no errors'
}

# Makes a recording with so many units that a GPU divides them among several blocks. Each unit responds at another time and on one side,
# excites the next one, and follows a gain that differs between trials. So a fit has couplings and trial currents.
synthetic_recording() {
  units=600
  [ -z "$small" ] || units=20
  LC_ALL=C awk -v units="$units" -v trials="$folder/trials.csv" '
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
    }' >"$folder/spikes.csv"
  run convert "$folder/spikes.csv" "$data/session.h5" --trials "$folder/trials.csv" --window 0s:0.5s --by side --folds 4
  say "$units units"
}

# Fits and perturbs on a GPU and on processors. $1: the kind of inputs.
fit() {
  set -- "${recording:-$data/session.h5}" --inputs "$1" --seed 1 ${small:+-n 2}
  run fit "$folder/processors" "$@"
  run_on_gpu fit "$folder/gpu" "$@" "$gpu"
  compare_checkpoints
  run_on_gpu perturb "$folder/gpu" --silence 10% --no-plot ${small:+-n 2} "$gpu"
  run perturb "$folder/processors" --silence 10% --no-plot ${small:+-n 2}
  compare_results 'perturbations/*.h5'
  say 'the same checkpoint, and the same effects of a perturbation'
}
