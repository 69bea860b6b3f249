# shellcheck shell=sh
# Finds a JDK and Maven, downloads them if they are missing, and builds Entrain. The scripts "entrain" and "mvnw" read this file. They set
# "sources" to the source tree, or to nothing in a distribution, which needs no Maven.
#   JAVA_HOME             the JDK to try first
#   ENTRAIN_NO_DOWNLOAD   if not empty, neither a JDK nor Maven is downloaded
# Functions set variables instead of printing their results, because a subshell takes as long as the rest of a search.

least_java=25
temurin_version=25.0.5.1_2
maven_version=3.10.3

caches=${XDG_CACHE_HOME:-${HOME:-/dev/null}/.cache}/entrain
[ "$caches" != "${caches#/}" ] || caches=$PWD/$caches
toolchain=$caches/toolchain

say() {
  printf 'entrain: %s\n' "$*" >&2
}

# Creates the folder $1 in the caches. They hold code, so only the user may enter them.
make_private() {
  (umask 077 && mkdir -p "$1" && chmod go-rwx "$caches") 2>/dev/null
}

# Succeeds if the folder $1 exists, and only the user or root can change it.
is_private() {
  [ -d "$1" ] && [ -n "$(find -H "$1" -prune \( -user 0 -o -user "$(id -u)" \) ! -perm -020 ! -perm -002 2>/dev/null)" ]
}

# --- Finding ---

# Sets "release" to the feature release of the JDK in directory $1: 25 for 25.0.3, 8 for 1.8.0. Sets it to nothing if there is no JDK.
feature_release() {
  release=
  [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 0
  while IFS='"' read -r name version _; do
    if [ "$name" = JAVA_VERSION= ]; then
      version=${version#1.}
      release=${version%%[!0-9]*}
      return
    fi
  done <"$1/release"
}

# Sets "jdk" to the first of some directories with a JDK that is new enough.
choose_jdk() {
  for jdk in "$@"; do
    if [ -n "$jdk" ]; then
      # A directory without the file "release" only forwards to a JDK, as /usr does on macOS. Given to Maven as JAVA_HOME, it would forward
      # to itself for ever.
      if [ -x "$jdk/bin/javac" ] && [ ! -r "$jdk/release" ]; then
        jdk=$(unset JAVA_HOME && "$jdk/bin/java" -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p')
      fi
      feature_release "$jdk"
      [ "${release:-0}" -lt "$least_java" ] || return 0
    fi
  done
  return 1
}

# The same for the java on the PATH.
choose_jdk_on_path() {
  java=$(command -v java) || return 1
  java=$(readlink -f "$java" 2>/dev/null || printf %s "$java")
  choose_jdk "${java%/bin/*}"
}

choose_installed_jdk() {
  choose_jdk "${JAVA_HOME:-}" || choose_jdk_on_path || choose_jdk \
    /usr/lib/jvm/* /usr/lib64/jvm/* /opt/java/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
    "$HOME"/Library/Java/JavaVirtualMachines/*/Contents/Home /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    "${SDKMAN_DIR:-$HOME/.sdkman}"/candidates/java/* "$HOME"/.jdks/* "$HOME"/.jdks/*/Contents/Home
}

# Sets "jdk" to the directory of a JDK, or ends the script.
require_jdk() {
  choose_installed_jdk && return
  platform=$(uname -s)-$(uname -m) # machines of several kinds can share a home directory
  jdk=$toolchain/jdk-$least_java-$platform-$temurin_version
  provide "$jdk" javac && return
  say "needs a JDK of release $least_java or newer. To get one: $(install_command)"
  exit 1
}

# Sets "mvn" to the command of Maven, or ends the script. Needs "jdk".
require_maven() {
  if mvn=$(command -v mvn); then
    case $(JAVA_HOME=$jdk "$mvn" -B --version 2>/dev/null </dev/null) in
      *'Apache Maven '[12].* | *'Apache Maven 3.'[0-9].*) ;;
      *) return ;;
    esac
  fi
  mvn=$toolchain/maven-$maven_version/bin/mvn
  provide "$toolchain/maven-$maven_version" mvn && return
  say "needs Apache Maven 3.10 or newer to build itself. Get it from https://maven.apache.org/download.cgi, and put it on the PATH"
  exit 1
}

# Prints the command that installs a JDK on this system.
install_command() {
  if [ "$(uname -s)" = Darwin ] && command -v brew >/dev/null; then
    echo "brew install openjdk@$least_java"
  elif apt-cache show "openjdk-$least_java-jdk-headless" >/dev/null 2>&1; then
    echo "sudo apt install openjdk-$least_java-jdk-headless"
  elif command -v dnf >/dev/null; then
    echo "sudo dnf install java-$least_java-openjdk-devel"
  elif command -v zypper >/dev/null; then
    echo "sudo zypper install java-$least_java-openjdk-devel"
  elif command -v pacman >/dev/null; then
    echo "sudo pacman -S jdk-openjdk"
  elif find_conda; then
    echo "${conda##*/} create -n entrain -c conda-forge openjdk=$least_java && ${conda##*/} activate entrain"
  else
    echo "curl -s https://get.sdkman.io | bash && . ~/.sdkman/bin/sdkman-init.sh && sdk install java"
  fi
}

# Sets "conda" to micromamba, mamba or conda. In a user's shell they are often functions, whose programs only variables name.
find_conda() {
  for conda in micromamba mamba "${MAMBA_EXE:-}" conda "${CONDA_EXE:-}"; do
    [ -n "$conda" ] && command -v "$conda" >/dev/null && return
  done
  return 1
}

# --- Downloading ---

# Whether the link $1 leads to a downloaded tool, now or after a download. $2: its program.
provide() {
  [ -x "$1/bin/$2" ] && is_private "$toolchain" && return
  [ -z "${ENTRAIN_NO_DOWNLOAD:-}" ] && (download "$1" "$2") </dev/null >&2
}

# Sets "tool" to the name of the tool with the program $1, and "url" and "sha256" to the archive of its makers. "url" is empty if no
# archive is known for this platform.
describe() {
  if [ "$1" = mvn ]; then
    tool="Maven $maven_version" size='10 MB'
    url=https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$maven_version/apache-maven-$maven_version-bin.tar.gz
    sha256=b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1
    return
  fi
  tool="JDK $least_java" size='about 150 MB' url=
  case $platform in
    Linux-x86_64) archive=x64_linux sha256=760f91b22c3efc9bd1b64ff950598231be82928cc807e30691a0e7a2995a62c0 ;;
    Linux-aarch64) archive=aarch64_linux sha256=c37879e0d08eeb1baa69fcbb7758cd455b7b1c0ceab1e2a136ccb1713c530984 ;;
    Darwin-x86_64) archive=x64_mac sha256=b4b96fb7b9babd1b4faab1238e1835d0d7dd77b0690d220643c749a9ac00db36 ;;
    Darwin-arm64) archive=aarch64_mac sha256=248353ea41be39d5d2c1c67c7ce0ae4d1668966aacd0c5308464bc1be42f677b ;;
    *) return ;;
  esac
  url=https://github.com/adoptium/temurin$least_java-binaries/releases/download/jdk-${temurin_version%_*}%2B${temurin_version#*_}
  url=$url/OpenJDK${least_java}U-jdk_${archive}_hotspot_$temurin_version.tar.gz
}

# Downloads the tool with the program $2 into a new folder, and makes the link $1 to it when it is complete. So neither an interruption nor
# a second process at the same time leaves a part of a tool in use. An environment of conda could not be moved. The link ends with a
# hyphen and the pinned version; other versions are removed. Must run in a subshell.
download() {
  describe "$2"
  if ! { make_private "$toolchain" && is_private "$toolchain" && new=$(mktemp -d "$1.XXXXXX") && touch "$new/incomplete"; }; then
    say "cannot download $tool: $toolchain must be a folder to which only you can write; XDG_CACHE_HOME moves it"
    return 1
  fi
  trap 'rm -rf "$new"' EXIT
  trap 'exit 1' HUP INT PIPE TERM
  for marker in "$toolchain"/*/incomplete; do # left by processes that were killed
    [ -L "${marker%/*}" ] || [ -z "$(find "$marker" -mtime +0 2>/dev/null)" ] || rm -rf "${marker%/*}"
  done
  [ ! -L "$1" ] || [ -x "$1/bin/$2" ] || rm -f "$1" # somebody has deleted the tool
  umask 022
  say "no suitable ${tool%% *} was found; downloading $tool ($size) to $toolchain (ENTRAIN_NO_DOWNLOAD=1 prevents this)"
  # The makers come first, because conda-forge gets their security fixes late. Its Maven is too old.
  { download_archive && find_home "$2"; } || { [ "$2" = javac ] && download_with_conda && find_home "$2"; } || return 1
  [ "$2" != javac ] || trust_system_certificates
  rm "$new/incomplete"
  ln -sn "${home#"$toolchain"/}" "$1" 2>/dev/null && trap - EXIT # fails if another process was faster
  [ -x "$1/bin/$2" ] || return 1
  for other in "${1%-*}"*; do # the link and the folder of another pin
    case $other in
      "$1" | "$1".*) ;;
      *) rm -rf "$other" ;;
    esac
  done
}

download_with_conda() {
  find_conda || return 1
  say "  from conda-forge, with ${conda##*/}"
  rm -rf "$new/files" "$new/archive"
  "$conda" create --yes --prefix "$new/files" --override-channels --channel conda-forge "openjdk=$least_java" \
    >"$toolchain/conda.log" 2>&1 && return
  say "  ${conda##*/} failed; its log is $toolchain/conda.log"
  return 1
}

download_archive() {
  if [ -z "$url" ]; then
    say "  no archive is known for $platform"
    return 1
  fi
  say "  from $url"
  if command -v curl >/dev/null; then
    progress=--silent
    [ ! -t 2 ] || progress=--progress-bar
    curl --fail --location $progress --show-error --connect-timeout 20 --speed-time 60 --output "$new/archive" "$url"
  elif command -v wget >/dev/null; then
    wget -q -T 60 -t 1 -O "$new/archive" "$url"
  else
    say "  neither curl nor wget is installed"
    false
  fi || {
    say "  the download failed"
    return 1
  }
  sum=$({ sha256sum || shasum -a 256; } <"$new/archive" 2>/dev/null)
  if [ "${sum%% *}" != "$sha256" ]; then
    say "  the download is not used: its SHA-256 checksum is '${sum%% *}', and must be $sha256"
    return 1
  fi
  rm -rf "$new/files" && mkdir "$new/files" && tar -xzof "$new/archive" -C "$new/files" --strip-components=1 && rm "$new/archive"
}

# Sets "home" to the directory of the downloaded tool, if its program $1 runs on this machine.
find_home() {
  for home in "$new/files/lib/jvm" "$new/files/Contents/Home" "$new/files"; do
    JAVA_HOME=$jdk "$home/bin/$1" -version >/dev/null 2>&1 && return
  done
  say "  the downloaded $1 does not run on this machine"
  return 1
}

# Lets the JDK in "home" trust the certificate authorities that this machine trusts, as a JDK of the system does. Otherwise Maven could not
# download anything in an institute whose proxy has its own authority.
trust_system_certificates() {
  for bundle in "${SSL_CERT_FILE:-}" /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/ca-bundle.pem ''; do
    [ ! -s "$bundle" ] || break
  done
  [ -n "$bundle" ] || return
  cat >"$new/Trust.java" <<'END'
void main(String[] paths) throws Exception {
  char[] password = "changeit".toCharArray();
  KeyStore store = KeyStore.getInstance(new File(paths[0]), password);
  for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(new FileInputStream(paths[1]))) {
    store.setCertificateEntry("system-" + store.size(), certificate);
  }
  try (OutputStream output = new FileOutputStream(paths[2])) {
    store.store(output, password);
  }
}
END
  # The new store replaces the file, which can be a hard link into the packages of conda. It must be readable without a password.
  store=$home/lib/security/cacerts
  { "$home/bin/java" -Dkeystore.pkcs12.certProtectionAlgorithm=NONE -Dkeystore.pkcs12.macAlgorithm=NONE "$new/Trust.java" "$store" \
    "$bundle" "$new/cacerts" && mv -f "$new/cacerts" "$store"; } >/dev/null 2>&1 || say "  the JDK could not take over $bundle"
}

# --- Building ---

# Sets "jar" to the program in the source tree, and builds it if a source file has changed. Needs "jdk".
require_build() {
  jar=$sources/cli/target/quick/entrain.jar
  log=$sources/target/quick/build.log
  lock=$sources/target/quick/building
  up_to_date || { require_maven && build; }
}

up_to_date() {
  built=${jar%/*}/entrain.digest # is written last
  [ -f "$jar" ] && [ -f "$built" ] || return 1
  set -- "$sources/pom.xml"
  for module in config hdf5 engine recordings training perturbation comparison fit analysis request result job gpu-worker cluster cli; do
    set -- "$@" "$sources/$module/pom.xml" "$sources/$module/src/main"
  done
  [ -z "$(find "$@" -newer "$built" 2>/dev/null)" ]
}

# Runs one build at a time, so that jobs that start together in a shared source tree do not overwrite each other's files.
build() {
  mkdir -p "$sources/target/quick" || exit 1
  if mkdir "$lock" 2>/dev/null; then
    trap 'rmdir "$lock"' EXIT
    trap 'exit 129' HUP
    trap 'exit 130' INT
    trap 'exit 141' PIPE # of "entrain --help 2>&1 | head"
    trap 'exit 143' TERM
    run_maven
    rmdir "$lock"
    trap - EXIT HUP INT PIPE TERM
  elif [ -d "$lock" ]; then
    say "waiting for the build in another process (if there is none, remove $lock)"
    while [ -d "$lock" ]; do
      sleep 1
    done
    up_to_date || build
  else
    exit 1
  fi
}

# Copies the output of Maven to the log, and shows the name of each module.
log_build() {
  while IFS= read -r line; do
    printf '%s\n' "$line" >&3
    case $line in
      '[INFO] Building Entrain '[!0-9]*)
        module=${line#*Entrain }
        say "  ${module%% *} [${line##*[}"
        ;;
    esac
  done
}

# Maven runs on the JDK that was found, and compiles in its own process; on an older one it would start a compiler for each module.
run_maven() {
  if [ -f "$jar" ]; then
    say "the sources have changed, building; this takes about half a minute (log: $log)"
  else
    say "first use, building; this takes about half a minute, and the time for Maven to download libraries (log: $log)"
  fi
  # A program that runs keeps the files that it has opened if they are deleted, but would fail if they changed.
  rm -f "$jar" "${jar%/*}"/lib/entrain-*.jar
  (cd "$sources" && JAVA_HOME=$jdk "$mvn" -B -Dquick package && printf '\nbuilt\n') 2>&1 </dev/null | log_build 3>"$log"
  if [ "$(tail -n 1 "$log")" != built ]; then
    grep '^\[ERROR\]' "$log" | head -n 2 | cut -c 1-500 >&2
    say "the build failed; its log is $log"
    exit 1
  fi
}
