#!/bin/sh
# store.sh ENTRAIN RELEASE: trains small networks with the program ENTRAIN of a release, and stores each as RELEASE-NAME.zip: the data
# directory after three loops, and in expected.csv the next three loops. clusters/RELEASE.zip is the root of a cluster that was killed while
# it trained, with the last loop of each run in expected.csv; output has what commands printed. Run it for a new release, in its sources; never replace files of earlier ones.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

run() {
  "$entrain" "$@" > "$work/log" 2>&1 || {
    cat "$work/log" >&2
    exit 1
  }
}

# parameters NAME SETTINGS: begins a data directory
parameters() {
  mkdir "$work/$1"
  cat > "$work/$1/entrain.conf" <<END
seed = 1, Ncells = 24, K = 4, L = 3, X_bale = 1.2, X_bali = 1.2
dt = 0.5 ms, refrac = 0.5 ms, stim_on = 10 ms, stim_off = 20 ms, u0_skip_time = 10 ms
$2
END
}

# trained NAME OPTIONS: trains an initialised directory with these options, and stores it
trained() {
  dir=$work/$1
  shift
  run train "$dir" -n 3 -t 1 "$@"
  cp -r "$dir" "$work/next"
  run train "$work/next" -n 3 -t 1 -r latest
  tail -n 3 "$work/next/learning-curve.csv" | tr -d '\r' | cut -d, -f1,2,7 > "$dir/expected.csv"
  rm -r "$work/next"
  rm -f "$dir"/*.lock
  archive=$here/$release-${dir##*/}.zip
  (cd "$dir" && rm -f "$archive" && zip -q -X -9 "$archive" -- *)
}

# store NAME TASKS SETTINGS
store() {
  parameters "$1" "$3"
  run init "$work/$1" --tasks "$2"
  trained "$1"
}

# What releases after 787d59b added: validation, shared inputs, P that is not stored, plugins, own synapses, recordings.
store_more() {
  store noise 1 "train_duration = 100 ms, sig = 0.65, tau_plas { distribution = normal, mean = 150 ms, sd = 20 ms, min = 50 ms }"
  store cells 2 "train_duration = 100 ms, cell_model = glif5, LX = 3, wpX = 0.1, choose_task = random, PPrecision = int16, PScale = 1024"
  store shared 1 "train_duration = 100 ms, L = 6, plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args { group = 8 } }"
  store small 1 "train_duration = 100 ms, PCompute = small, PHistory = 50 ms"

  parameters validated "train_duration = 100 ms, K = 0, sig = 0.65"
  run init "$work/validated" --tasks 2
  trained validated --validate-every 1 --validate-trials 2 -s

  cp -r "$here/../../../../../examples/plugins" "$work/plugins"
  sed -i -e 's/^Ncells = .*/seed = 1, Ncells = 40, dt = 0.5 ms, refrac = 0.5 ms/' -e 's/^train_duration = .*/train_duration = 100 ms/' \
    "$work/plugins/entrain.conf"
  run init "$work/plugins"
  trained plugins
}

# A plugin that changes the built-in wiring.
store_halved() {
  parameters halved "train_duration = 100 ms, plastic_wiring { plugin = HalfWeights.java, args { Lexc = 3, Linh = 3, frac = 1,
    wpee = 1 ms, wpie = 1 ms, wpei = -1 ms, wpii = -1 ms } }"
  cat > "$work/halved/HalfWeights.java" <<END
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.network.InitialActivity;
import io.entrain.network.MostActivePlasticWiring;
import io.entrain.network.PlasticWiring;
import io.entrain.network.SynapseRow;

public final class HalfWeights implements PlasticWiring {
  private final MostActivePlasticWiring builtIn;

  public HalfWeights(ExperimentConfig experiment, PluginConfig args, InitialActivity activity) {
    builtIn = new MostActivePlasticWiring(experiment, args, activity);
  }

  @Override
  public void synapsesOnto(int neuron, SynapseRow row) {
    SynapseRow given = new SynapseRow();
    builtIn.synapsesOnto(neuron, given);
    for (int i = 0; i < given.size(); i++) {
      row.add(given.partner(i), given.weight(i) / 2);
    }
  }
}
END
  run init "$work/halved"
  trained halved
}

# What releases after 8d5e3e20 added.
store_most() {
  store signs 1 "train_duration = 100 ms, sig = 0.3, plastic_wiring.sign = dale, weight_bound = 20 ms, sweep_parts = 4"
  store guided 1 "train_duration = 100 ms, weight_bound = 8 ms, guided_loops = 5, guidance = 0.4, learning = original"

  parameters wired "train_duration = 100 ms, Ne = 12"
  awk 'BEGIN { print "neuron,type"; for (i = 1; i <= 24; i++) print i "," (i % 2 ? "int" : "pyr") }' > "$work/wired/neurons.csv"
  awk 'BEGIN { print "from,to,weight"; for (i = 1; i <= 24; i++) for (j = 1; j <= 4; j++) print (i + 5 * j) % 24 + 1 "," i "," j / 4 }' \
    > "$work/synapses.csv"
  run init "$work/wired" --wiring "$work/synapses.csv" --excitatory 'type == "pyr"' --set 'sig = 0.2'
  trained wired

  awk 'BEGIN {
    print "spike_time,unit,area"
    for (trial = 0; trial < 8; trial++)
      for (unit = 0; unit < 12; unit++)
        for (spike = 0; spike < 6; spike++)
          printf "%.4f,%d,%s\n", trial / 2 + (unit * 31 + spike * spike * 11 + trial * 7) % 400 / 1000, unit, unit % 2 ? "M1" : "ALM"
  }' > "$work/spikes.csv"
  awk 'BEGIN { print "start_time,stop_time,side"; for (i = 0; i < 8; i++) print i / 2 "," i / 2 + 0.4 "," (i % 2 ? "left" : "right") }' \
    > "$work/trials.csv"
  run convert "$work/spikes.csv" "$work/recording.h5" --trials "$work/trials.csv" --window 0s:400ms --by side --folds 2
  run init "$work/recorded" --rates "$work/recording.h5" --fold 1 --set 'seed = 1' --set 'LX = 10' --set 'dt = 0.5 ms' --set 'refrac = 0.5 ms'
  cp "$work/recording.h5" "$work/recorded"
  trained recorded
}

# What "train" and "test" print for the validated network, as JSON.
store_output() {
  mkdir -p "$here/output"
  mkdir "$work/printed"
  (cd "$work/printed" && unzip -q "$here/$release-validated.zip")
  "$entrain" train "$work/printed" -n 2 -t 1 -r latest --validate-every 1 --validate-trials 3 --output json > "$here/output/$release-train.json"
  "$entrain" test "$work/printed" -n 4 -t 1 --no-plot --output json > "$here/output/$release-test.json"
}

# submitted NAME LOOPS SETTINGS: submits a run that the cluster initialises, and writes down its last loop, trained without a cluster
submitted() {
  parameters "$1" "$3"
  cp -r "$work/$1" "$work/next"
  run init "$work/next"
  run train "$work/next" -n "$2" -t 1
  echo "$1,$(tail -n 1 "$work/next/learning-curve.csv" | tr -d '\r' | cut -d, -f1,2,7)" >> "$work/root/expected.csv"
  rm -r "$work/next"
  mv "$work/$1" "$work/root/$1"
  run submit "$1" -n "$2" --init -s --checkpoint-loops 5 --address "$api" --token "$work/token"
}

loops_of() {
  cat "$work/root/$1/learning-curve.csv" 2> /dev/null | wc -l
}

# One run has ended, one is half way.
store_cluster() {
  mkdir -p "$work/root" "$here/clusters"
  "$entrain" node --root "$work/root" --port 0 --api-port 0 --data-port 0 --token "$work/token" -t 1 > "$work/node" 2>&1 &
  node=$!
  api=
  while [ -z "$api" ]; do
    kill -0 "$node"
    sleep 1
    api=$(sed -n 's/^node .* is up: .* api \([^,]*\),.*/\1/p' "$work/node")
  done
  submitted ended 4 "train_duration = 100 ms"
  while [ "$(loops_of ended)" -lt 5 ]; do sleep 1; done
  submitted half 400 "train_duration = 500 ms"
  while [ "$(loops_of half)" -lt 8 ]; do sleep 0.01; done
  kill -STOP "$node"
  kill -KILL "$node"
  wait "$node" || true
  [ "$(loops_of half)" -lt 400 ]
  rm -rf "$work/root/.entrain/members" "$work"/root/*/run.lock
  archive=$here/clusters/$release.zip
  (cd "$work/root" && rm -f "$archive" && zip -q -X -9 -r "$archive" .)
}

entrain=$1
release=$2
store_cluster
store default 1 ""
store short 1 "train_duration = 50 ms"
store tasks 2 "K = 0, train_duration = 100 ms, FloatPrecision = float64"
case $release in
  787d59b) # its initialisation accepted more than that of later ones, and its noise was another one
    store narrow 1 "train_duration = 50 ms, wid = 1 ms"
    store row 1 "train_duration = 10 ms"
    ;;
  8d5e3e20)
    store_more
    store_halved # 9c1aea20 does not compile it
    ;;
  *)
    store_more
    store_most
    [ "$release" = 9c1aea20 ] || store_halved
    store_output
    ;;
esac
