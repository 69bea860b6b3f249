#!/bin/sh
# Makes one archive with everything that gpu.sh needs, for a machine that has a GPU and its driver, but neither Java nor a network:
#   benchmarks/gpu-bundle.sh entrain-gpu.tar.xz      here, in the source tree or in an unpacked release; 63 MB
#   tar -xJf entrain-gpu.tar.xz                      there
#   entrain-gpu/benchmarks/gpu.sh all
# Java, the libraries and the known results take minutes to compress. They are kept in the cache of Entrain, so that the next archive takes
# seconds. Both machines must have the same kind of processor.
set -e
archive=$(realpath -m "${1:?the name of the archive is missing}")
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
bundle=$work/entrain-gpu
golden=engine/src/test/resources/golden

if [ -f lib/compute.options ]; then
  entrain=bin/entrain lib=lib program='' options=lib/compute.options digest=lib/entrain.digest
else
  entrain=./entrain lib=cli/target/quick/lib program=cli/target/quick/entrain.jar options=cli/compute.options
  digest=cli/target/quick/entrain.digest
fi
# Says which JVM it uses, after it has built the program if necessary.
jdk=$(ENTRAIN_JAVA_OPTS='-XX:AOTMode=off -XshowSettings:properties' $entrain --version 2>&1 | sed -n 's/^ *java.home = //p')
[ -n "$jdk" ] || exec $entrain --version
libraries=$(find "$lib" -name '*.jar' ! -name 'entrain*' | sort)

# Copies a library without compression, which makes the archive much smaller, and without machine code for other systems.
add_library() {
  mkdir "$work/content"
  (
    jar=$(realpath "$1")
    cd "$work/content"
    "$jdk/bin/jar" -xf "$jar"
    find . -type f \( -name '*.dll' -o -name '*lib' -o -name '*.a' -o -name '*.so' \) \
      ! -exec cmp -s -i 18 -n 2 {} "$jdk/bin/java" \; -delete # bytes 18 and 19 of a program for Linux name its processor
    "$jdk/bin/jar" -cM0f "$bundle/lib/${1##*/}" .
  )
  rm -r "$work/content"
}

# Prints the lasting part of the archive. It lacks the two blocks that end an archive, so that the other part can follow.
lasting_part() {
  mkdir -p "$bundle/lib" "$bundle/$golden"
  cp "$golden"/*.h5 "$bundle/$golden"
  for library in $libraries; do
    add_library "$library"
  done
  "$jdk/bin/jlink" --output "$bundle/runtime" --strip-debug --no-header-files --no-man-pages --add-modules \
    java.desktop,java.naming,java.net.http,java.sql,jdk.compiler,jdk.httpserver,jdk.incubator.vector,jdk.jfr,jdk.management \
    --add-modules jdk.security.auth,jdk.unsupported,jdk.zipfs >&2
  rm "$bundle/runtime/lib/ct.sym" # to compile for earlier versions of Java
  tar -b 1 -cf "$work/lasting.tar" -C "$work" entrain-gpu
  rm -r "$bundle"
  head -c -1024 "$work/lasting.tar" | xz --x86 --lzma2=preset=9,lc=4,pb=0
}

caches=${XDG_CACHE_HOME:-$HOME/.cache}/entrain/gpu-bundle
# shellcheck disable=SC2086 # several files
lasting=$caches/$(cat benchmarks/gpu-bundle.sh "$jdk/release" $libraries "$golden"/*.h5 | sha256sum | cut -c 1-16).xz
if [ ! -f "$lasting" ]; then
  lasting_part >"$work/lasting.xz"
  mkdir -p "$caches"
  rm -f "$caches"/*.xz
  mv "$work/lasting.xz" "$lasting.$$"
  mv "$lasting.$$" "$lasting"
fi

mkdir -p "$bundle/bin" "$bundle/lib" "$bundle/benchmarks"
cp entrain "$bundle/bin"
cp $program "$lib"/entrain*.jar "$options" "${options%/*}/toolchain.sh" "$digest" "$bundle/lib"
cp -r benchmarks/gpu.sh benchmarks/gpu "$bundle/benchmarks"
for parameters in examples/*/entrain.conf; do
  cp -r --parents "${parameters%/*}" "$bundle"
done
tar -cf "$work/program.tar" -C "$work" entrain-gpu
xz -0 -T 0 <"$work/program.tar" | cat "$lasting" - >"$archive"
printf '%s: %d MB\n' "$archive" "$(($(wc -c <"$archive") / 1000000))"
