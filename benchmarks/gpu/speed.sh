# The measurements of gpu.sh.
# shellcheck shell=sh disable=SC2154 # gpu.sh, check.sh and commands.sh have the settings

# Measures the loops of a network: its name, then the kinds of devices. All measurements of a network must have the same digest.
loop() {
  network=$1
  shift
  case $network in
    default) neurons=4096 parameters= ;;
    # That of Arthur, Kim, Chen, Preibisch and Darshan (2023).
    published)
      neurons=66002
      parameters='K = 0, L = 64, sig = 0.65, stim_on = 800 ms, stim_off = 1 s, train_duration = 3 s, learn_every = 20 ms'
      ;;
    # Like that of a fit, with one P for all neurons.
    fitted)
      neurons=970
      parameters='K = 0, L = 485, LX = 64, sig = 0.65, penmu = 0, dt = 0.5 ms, refrac = 0.5 ms, noise_generator = table
        plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args.group = 970 }'
      ;;
    million) neurons=1000000 parameters='K = 500, L = 50' ;;
  esac
  for device in $(printf '%s\n' "$@" | uniq); do
    run devices --measure --backend "$device" --neurons "$neurons" --parameters "$(printf '%s\n' "$parameters" "$small")" --evidence "$folder"
    grep -E '^(cpu|gpu)[ 0-9-]*   ' "$folder/output" >"$folder/rows"
    say "$(awk -F '   +' '{ printf "[%s: loop %s s, trial %s s, step %s us, update %s us, P %s GB/s, copying %s GB/s]", $1, $7, $6, $3, $4, $5, $2 }' \
      "$folder/rows")"
    awk -F '   +' '{ print $8 }' "$folder/rows" >>"$data/digests-$network.txt"
  done
  [ "$(sort -u "$data/digests-$network.txt" | wc -l)" = 1 ] || fail "the digests differ, see $data/digests-$network.txt"
  say "digest $(head -n 1 "$data/digests-$network.txt")"
}

# The whole command for one default network and for 64, on a GPU and on processors.
sweep_times() {
  many=64
  [ -z "$small" ] || many=2
  for seeds in 1 $many; do
    mkdir "$folder/gpu-$seeds" "$folder/processors-$seeds"
    echo "$small" | tee "$folder/processors-$seeds/entrain.conf" >"$folder/gpu-$seeds/entrain.conf"
    timed run_on_gpu sweep "$folder/gpu-$seeds" --seeds "$seeds" -n 20 --ntrials 8 --gpu
    say "[--seeds $seeds: gpu $seconds s,"
    timed run sweep "$folder/processors-$seeds" --seeds "$seeds" -n 20 --ntrials 8
    say "cpu $seconds s]"
  done
}

# Fits a network on processors, and then asks it the same questions on a GPU and on all processors.
trial_rates() {
  run fit "$folder/processors" "${recording:-$data/session.h5}" --seed 1 ${small:+-n 2}
  conditions=$(sed -n 's/^[0-9 ]* units.*, \([0-9]*\) conditions\{0,1\},.*/\1/p' "$folder/output" | head -n 1)
  [ -n "$conditions" ] || fail 'the fit has not named its conditions'
  cp -r "$folder/processors" "$folder/gpu"
  # Processors then need about the same time on every machine.
  many=$((500 * $(nproc) / conditions + 20))
  [ -z "$small" ] || many=40
  # For each perturbed trial, two unperturbed trials are simulated, too.
  trials_a_second $many $((3 * conditions)) perturb --silence 'neuron <= 10'
  compare_results 'perturbations/*.h5'
  trials_a_second $((4 * many)) "$conditions" test
  compare_results test.h5
  run_both perturb --silence 'neuron > 0' --each ${small:+-n 2}
  compare_results 'screens/*.h5'
  say "[screen of all units: gpu $((gpu_ms / 1000)) s, cpu $((cpu_ms / 1000)) s]"
  say "the same results, digest $(cd "$folder/gpu" && cat perturbations/*.h5 test.h5 screens/*.h5 | cksum | cut -d ' ' -f 1)"
}

# The speed of a command with its analysis, but without its start, which is the time with -n 10. The arguments are the value of -n, the
# trials for each unit of it, and the command with its options.
trials_a_second() {
  count=$1 trials=$((($1 - 10) * $2))
  shift 2
  run_both "$@" -n 10
  gpu_start_ms=$gpu_ms cpu_start_ms=$cpu_ms
  run_both "$@" -n "$count"
  say "$(awk -v name="$1" -v trials=$trials -v gpu=$((gpu_ms - gpu_start_ms)) -v cpu=$((cpu_ms - cpu_start_ms)) '
    function rate(ms) { return ms < 100 ? "too fast to measure" : sprintf("%d trials/s in %.1f s", 1000 * trials / ms, ms / 1000) }
    BEGIN { printf "[%s: gpu %s, cpu %s]", name, rate(gpu), rate(cpu) }')"
}

# Runs a command with its options for both folders, and sets "gpu_ms" and "cpu_ms" to the durations.
run_both() {
  command=$1
  shift
  timed run_on_gpu "$command" "$folder/gpu" "$@" --no-plot "$gpu"
  gpu_ms=$milliseconds
  timed run "$command" "$folder/processors" "$@" --no-plot
  cpu_ms=$milliseconds
}
