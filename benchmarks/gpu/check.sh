#!/bin/sh
# Runs one check of gpu.sh, and prints its line: the most seconds that it may take, a function of the files beside this one, and its
# arguments. The function gets a new folder, ends at its first failing command, and prints what it has found by "say".
# shellcheck disable=SC2154 # gpu.sh exports the settings
limit=$1
shift
name=$(echo "$*" | tr ' ' -)
log=$data/$name.txt
began=$(date +%s)
left=$((end - began))
[ "$limit" -le $left ] && [ "$backend" = gpu ] || limit=$left # a trial of the script may run on a slow and busy machine
if [ "$limit" -le 0 ]; then
  printf '%-8s %s: no time left\n' 'not run' "$*"
  echo "$*: no time left; run its part alone" >>"$data/failed.txt"
  exit
fi
export folder="$data/$name"
mkdir "$folder"
: >"$folder/said"
# shellcheck disable=SC2016
timeout -k 5 "$limit" sh -ec 'for file in commands results faults speed; do . benchmarks/gpu/$file.sh; done; "$@"' sh "$@" >"$log" 2>&1 &
trap 'kill $!; exit 255' INT TERM
wait $!
case $? in
  0) verdict=ok ;;
  77) verdict=skipped ;;
  124 | 137) verdict=FAILED reason="not done after $limit s" ;;
  *) verdict=FAILED reason=$(grep . "$log" | tail -n 1) ;;
esac
printf '%-8s %s (%d s): %s\n' $verdict "$*" $(($(date +%s) - began)) "$(paste -s -d ' ' "$folder/said")${reason:+ $reason}"
if [ $verdict = FAILED ]; then
  echo "$*: $reason; see $log" >>"$data/failed.txt"
else
  rm -rf "$folder"
fi
