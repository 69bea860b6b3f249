#!/usr/bin/env bash
# Builds the image from the archive in deploy/target, and runs a node and a submitted fit in it. It needs Buildah, but no container engine.
#
#   ./mvnw package -DskipTests -pl deploy -am
#   tests/container/check-image.sh [BASE]
#
# BASE replaces the base image of deploy/Containerfile. It must be Debian or Ubuntu, with JDK 25 on its PATH.
# Inside another container, set BUILDAH_ISOLATION=chroot and STORAGE_DRIVER=vfs.
set -euo pipefail
cd "$(dirname "$0")/../.."

# Runs in the container, as the user of the image.
fit_on_a_node() {
  set -euo pipefail
  cd "$(mktemp -d)"
  entrain quickstart --recording -n 1 example >/dev/null
  entrain certs certs --node 127.0.0.1

  mkfifo output
  entrain node --root /runs --tls certs/127.0.0.1 --token token --people /people/people --port 0 --api-port 0 --data-port 0 >output &
  node=$!
  trap 'kill "$node"' EXIT
  exec 3<output
  ENTRAIN_ADDRESS=$(grep --max-count 1 --only-matching 'https://[^,]*' <&3)
  export ENTRAIN_ADDRESS

  entrain access anna --people /people/people --save anna.token
  local client=(--ca certs/ca/ca.pem --token anna.token)
  curl --silent --show-error --fail --cacert certs/ca/ca.pem "$ENTRAIN_ADDRESS/health/ready"
  entrain fit fitted example/session.h5 -n 1 --seed 1 --submit --wait "${client[@]}"
  entrain fetch fitted "${client[@]}"
  entrain fit local example/session.h5 -n 1 --seed 1 >/dev/null
  cmp local/comparison.csv fitted/comparison.csv

  trap - EXIT
  kill "$node"
  wait "$node"
}

archives=(deploy/target/entrain-*.tar.gz)
if [[ ${#archives[@]} != 1 || ! -f ${archives[0]} ]]; then
  echo "deploy/target must contain one archive entrain-VERSION.tar.gz; run: ./mvnw package -DskipTests -pl deploy -am" >&2
  exit 2
fi

image=localhost/entrain-check-$$
buildah build ${1:+--from "$1"} --file deploy/Containerfile --tag "$image" .
trap 'buildah rmi --force "$image" >/dev/null' EXIT
container=$(buildah from --pull-never "$image")
buildah run "$container" -- timeout 20m bash -c "$(declare -f fit_on_a_node); fit_on_a_node"
echo "The image works: a submitted fit gave the scores of a local one, and SIGTERM ended the node with 0."
