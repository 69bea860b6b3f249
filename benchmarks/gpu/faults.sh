# The checks of gpu.sh in which a GPU is lost or lacks memory.
# shellcheck shell=sh disable=SC2154 # gpu.sh, check.sh and commands.sh have the settings

# Starts a node in the background: its number, then options.
start_node() {
  own=$((port + 3 * $1)) name=node$1
  shift
  "$entrain" node --name "$name" --root "$folder" --token "$folder/token" --join "127.0.0.1:$port" --port $own --api-port $((own + 1)) \
    --data-port $((own + 2)) --threads 1 "$@" >>"$data/$name.txt" 2>&1 &
  nodes="${nodes:-} $!"
}

# Two nodes divide a network, both on the first GPU. One is killed after some loops, and started again.
killed_node() {
  port=$((20000 + $$ % 1000 * 9)) loops=60
  worker='--role worker'
  [ "$backend" = cpu ] || worker="$worker --gpus 1 --gpus-required"
  # shellcheck disable=SC2086 # several processes
  trap 'kill -KILL $nodes 2>/dev/null || true' EXIT
  start_node 0 --role controller
  init_both "seed = 1, Ncells = 2048, sig = 0.65, synaptic_delay = 0.5 ms, $short"
  # shellcheck disable=SC2086 # several options
  start_node 1 $worker && start_node 2 $worker
  victim=$!
  run train "$folder/processors" -n $loops
  set -- --address "http://127.0.0.1:$((port + 1))" --token "$folder/token"
  until [ "$("$entrain" nodes "$@" 2>&1 | grep -c '^node[0-9] *up ')" = 3 ]; do
    sleep 0.2
  done
  "$entrain" submit gpu -n $loops --nodes 2 --checkpoint-loops 2 --wait "$@" &
  submitted=$!
  until [ "$(grep -cs . "$folder/gpu/learning-curve.csv")" -gt 5 ] 2>/dev/null; do
    kill -0 $submitted
    sleep 0.02
  done
  kill -KILL $victim
  reached=$(($(wc -l <"$folder/gpu/learning-curve.csv") - 1))
  [ $reached -lt $loops ] || fail 'the run ended before its node was killed'
  wait $victim || true
  # shellcheck disable=SC2086 # several options
  start_node 2 $worker
  wait $submitted
  compare_checkpoints
  say "killed after loop $reached; the checkpoint of processors after $loops loops"
}

# While another process has nearly all memory of the GPU, --gpu=1 must be refused, and plain --gpu must go on with processors.
lack_of_memory() {
  [ "$backend" = gpu ] || skip 'it needs a GPU'
  init_both "seed = 1, Ncells = 20000, K = 0, L = 64, sig = 0.65, $short"
  run train "$folder/processors" -n 3
  run_on_gpu train "$folder/gpu" -n 1 --gpu=1
  jdk=$(ENTRAIN_JAVA_OPTS='-XX:AOTMode=off -XshowSettings:properties' "$entrain" --version 2>&1 | sed -n 's/^ *java.home = //p')
  "$jdk/bin/java" --enable-native-access=ALL-UNNAMED -cp 'lib/*:cli/target/quick/lib/*' benchmarks/gpu/TakeMemory.java 600 \
    >"$folder/taken" &
  taker=$!
  trap 'kill $taker 2>/dev/null || true' EXIT
  until [ -s "$folder/taken" ]; do
    kill -0 $taker
    sleep 0.1
  done
  ! run train "$folder/gpu" --until 2 --gpu=1 || fail '--gpu=1 was not refused'
  grep -E 'memory|free' "$folder/output"
  run train "$folder/gpu" --until 2 --gpu --threads 1
  grep -E 'processors are used.*(memory|free)' "$folder/output"
  kill $taker
  wait $taker || true
  run_on_gpu train "$folder/gpu" --until 3 --gpu=1
  compare_checkpoints
  say 'refused, then continued on processors and again on the GPU, with the checkpoint of processors'
}
