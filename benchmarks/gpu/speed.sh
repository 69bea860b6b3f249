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
