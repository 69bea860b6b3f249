#!/bin/sh
# Runs Maven with a JDK that can build Entrain, and downloads either if it is missing, as the script "entrain" does.
#   ./mvnw test
sources=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P) || exit 1
# shellcheck source=cli/toolchain.sh
. "$sources/cli/toolchain.sh"
require_jdk
require_maven
export JAVA_HOME="$jdk"
exec "$mvn" "$@"
