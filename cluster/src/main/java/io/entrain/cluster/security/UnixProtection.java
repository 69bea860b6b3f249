package io.entrain.cluster.security;

import com.sun.security.auth.module.UnixSystem;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;

/** Protects files by Unix permissions. */
final class UnixProtection implements FileProtection {
  private static final int ROOT = 0;
  private static final int PERMISSION_BITS = 0b111_111_111_111;

  @Override
  public FileAttribute<?> privateFile() {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
  }

  @Override
  public FileAttribute<?> privateFolder() {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
  }

  @Override
  public void check(Path file, PrivateFile.Rule rule) throws IOException {
    Map<String, Object> found = Files.readAttributes(file, "unix:mode,uid,owner", LinkOption.NOFOLLOW_LINKS);
    int uid = (int) Objects.requireNonNull(found.get("uid"));
    long self = new UnixSystem().getUid();
    if (uid != self && !(rule == PrivateFile.Rule.TRUSTED && uid == ROOT)) {
      throw new ConfigException(
          file + ": belongs to " + found.get("owner") + " (uid " + uid + "): must belong to uid " + self
              + ", the user of this process; use your own file, or run: chown " + self + " " + SafeText.shellWord(file));
    }
    int permissions = (int) Objects.requireNonNull(found.get("mode")) & PERMISSION_BITS;
    int widest = rule == PrivateFile.Rule.SECRET ? 0600 : 0644;
    if ((permissions & ~widest) != 0) {
      throw new ConfigException(
          "%s: has permission %04o: must be %04o or stricter: %s; run: chmod %04o %s"
              .formatted(file, permissions, widest, rule.reason(), widest, SafeText.shellWord(file)));
    }
  }
}
