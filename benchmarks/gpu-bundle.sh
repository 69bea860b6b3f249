#!/bin/sh
# Makes one archive with everything that gpu.sh needs, for a machine that has a GPU and its driver, but neither Java nor a network:
#   benchmarks/gpu-bundle.sh entrain-gpu.tar.xz      here, in the source tree or in an unpacked release; 45 MB
#   tar -xJf entrain-gpu.tar.xz                      there
#   entrain-gpu/benchmarks/gpu.sh all
set -e
archive=$(realpath -m "${1:?the name of the archive is missing}")
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
bundle=$work/entrain-gpu

if [ -f lib/compute.options ]; then
  entrain=bin/entrain lib=lib options=lib/compute.options digest=lib/entrain.digest
else
  entrain=./entrain lib=cli/target/quick/lib options=cli/compute.options digest=cli/target/quick/entrain.digest
fi
# Says which JVM it uses, after it has built the program if necessary.
jdk=$(ENTRAIN_JAVA_OPTS='-XX:AOTMode=off -XshowSettings:properties' $entrain --version 2>&1 | sed -n 's/^ *java.home = //p')

mkdir -p "$bundle/bin" "$bundle/lib" "$bundle/benchmarks" "$bundle/engine/src/test/resources/golden"
cp entrain "$bundle/bin" 2>/dev/null || cp bin/entrain "$bundle/bin"
cp "$options" "${options%/*}/toolchain.sh" "$digest" "$bundle/lib"
cp benchmarks/gpu.sh "$bundle/benchmarks"
cp engine/src/test/resources/golden/*.h5 "$bundle/engine/src/test/resources/golden"

# The libraries from which a trial of gpu.sh loads classes, and those for GPUs, which need a driver.
ENTRAIN_JAVA_OPTS="-XX:AOTMode=off -Xlog:class+load:file=$work/classes-%p" benchmarks/gpu.sh --try >"$work/log" 2>&1 || {
  cat "$work/log" >&2
  exit 1
}
cat "$work"/classes-* | sed -n 's/.* source: \(jar:\)\{0,1\}file:\([^!]*\.jar\).*/\2/p' | sort -u >"$work/jars"
for jar in $(cat "$work/jars") "$PWD/$lib"/jcuda-*.jar "$PWD/$lib"/entrain-gpu-worker-*.jar; do
  # Not compressed, because the archive as a whole is then a third smaller.
  mkdir "$work/content"
  (cd "$work/content" && "$jdk/bin/jar" -xf "$jar" && "$jdk/bin/jar" -cM0f "$bundle/lib/${jar##*/}" .)
  rm -r "$work/content"
done

"$jdk/bin/jlink" --output "$bundle/runtime" --strip-debug --no-header-files --no-man-pages --add-modules \
  java.desktop,java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,jdk.incubator.vector,jdk.management,jdk.unsupported
tar -caf "$archive" -C "$work" entrain-gpu
printf '%s: %d MB\n' "$archive" "$(($(wc -c <"$archive") / 1000000))"
