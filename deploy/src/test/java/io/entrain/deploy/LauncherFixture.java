package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Installs the script {@code entrain}. A script in place of {@code java} prints its options, and another one replaces {@code locale}. */
abstract class LauncherFixture {
  static final Path TOOLCHAIN = Path.of("../cli/toolchain.sh");

  @TempDir
  Path folder;

  @BeforeEach
  void install() throws IOException {
    script("bin/entrain", Files.readString(Path.of("../entrain")));
    script("lib/toolchain.sh", Files.readString(TOOLCHAIN));
    script("sources/tree/entrain", Files.readString(Path.of("../entrain")));
    script("sources/tree/cli/toolchain.sh", Files.readString(TOOLCHAIN));
    Files.writeString(folder.resolve("lib/entrain.jar"), "");
    Files.writeString(folder.resolve("lib/entrain.digest"), "0123abcd\n");
    Files.writeString(folder.resolve("lib/compute.options"), "");
    script("jdk/bin/javac", "");
    script(
        "jdk/bin/java",
        """
        #!/bin/sh
        for argument in "$@"; do
          case $argument in -XX:AOTCacheOutput=*) printf %s "${CACHED-classes}" >"${argument#*=}" ;; esac
        done
        case " $* " in *" io.entrain.cli.VectorArchive "*)
          shift $(($# - 2))
          echo classes >"$1"
          printf %s "${VECTOR_OPTIONS-options}" >"$2"
        esac
        printf '%s\\n' "LC_ALL=$LC_ALL" "$@"
        """);
    Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    locales("C.UTF-8 de_DE.UTF-8", "de_DE@euro");
  }

  void script(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  /** Sets the installed locales. */
  void locales(String withUtf8, String withLatin9) throws IOException {
    script(
        "tools/locale",
        """
        #!/bin/sh
        [ "$1" = charmap ] || { printf '%%s\\n' C %1$s %2$s; exit; }
        case " %1$s " in *" $LC_ALL "*) echo UTF-8; exit ;; esac
        case " %2$s " in *" $LC_ALL "*) echo ISO-8859-15; exit ;; esac
        echo ANSI_X3.4-1968
        """.formatted(withUtf8, withLatin9));
  }

  /** Runs the script and returns the lines printed by the replacement of {@code java}. */
  List<String> start(Map<String, String> variables, String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(folder.resolve("bin/entrain").toString()).redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    Map<String, String> environment = builder.environment();
    environment.keySet().removeAll(List.of("LC_ALL", "LC_CTYPE", "LANG", "ENTRAIN_JAVA_OPTS"));
    environment.keySet().removeAll(List.of("SLURM_JOB_ID", "LSB_JOBID", "PBS_JOBID", "SGE_TASK_ID"));
    environment.put("JAVA_HOME", folder.resolve("jdk").toString());
    environment.put("XDG_CACHE_HOME", "/dev/null");
    environment.merge("PATH", folder.resolve("tools").toString(), (path, tools) -> tools + ":" + path);
    environment.putAll(variables);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.lines().toList();
  }
}
