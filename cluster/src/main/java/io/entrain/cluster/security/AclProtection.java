package io.entrain.cluster.security;

import com.sun.jna.platform.win32.Advapi32Util;
import com.sun.jna.platform.win32.Win32Exception;
import com.sun.security.auth.module.NTSystem;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Protects files by access control lists (ACL), as Windows has them.
 *
 * @param user the user of this process
 * @param privileged accounts that may have access besides, because they can take any file, like root on Unix
 */
record AclProtection(UserPrincipal user, Set<String> privileged) implements FileProtection {
  /** SYSTEM, the administrators, and the placeholder for the owner. Their names depend on the language of Windows. */
  private static final List<String> PRIVILEGED_SIDS = List.of("S-1-5-18", "S-1-5-32-544", "S-1-3-4");

  private static final Set<AclEntryPermission> READ_METADATA =
      Set.of(AclEntryPermission.READ_ATTRIBUTES, AclEntryPermission.READ_ACL, AclEntryPermission.SYNCHRONIZE);
  private static final Set<AclEntryPermission> READ_CONTENT =
      Set.of(AclEntryPermission.READ_DATA, AclEntryPermission.READ_NAMED_ATTRS, AclEntryPermission.EXECUTE);

  private record InitialAcl(String name, List<AclEntry> value) implements FileAttribute<List<AclEntry>> {}

  /** A drive with FAT accepts an ACL without storing it, so the drive itself is asked. */
  static AclProtection of(Path path) throws IOException {
    Path existing = Stream.iterate(path.toAbsolutePath(), Objects::nonNull, Path::getParent).filter(Files::isDirectory).findFirst()
        .orElse(path);
    if (!Files.getFileStore(existing).supportsFileAttributeView(AclFileAttributeView.class)) {
      throw new UnsupportedOperationException(existing + " has no access control lists");
    }
    UserPrincipalLookupService accounts = path.getFileSystem().getUserPrincipalLookupService();
    String login = System.getProperty("user.name");
    if (!path.getFileSystem().equals(FileSystems.getDefault())) {
      return new AclProtection(accounts.lookupPrincipalByName(login), Set.of());
    }
    return new AclProtection(
        accounts.lookupPrincipalByName(accountName(new NTSystem().getUserSID()).orElse(login)),
        PRIVILEGED_SIDS.stream().map(sid -> accountName(sid).orElse(sid)).collect(Collectors.toUnmodifiableSet()));
  }

  /** The name as Java spells it, with the domain. */
  private static Optional<String> accountName(String sid) {
    try {
      Advapi32Util.Account account = Advapi32Util.getAccountBySid(sid);
      return Optional.of(Objects.requireNonNullElse(account.domain, "") + "\\" + account.name);
    } catch (Win32Exception _) {
      return Optional.empty();
    }
  }

  @Override
  public FileAttribute<?> privateFile() {
    return onlyForUser();
  }

  @Override
  public FileAttribute<?> privateFolder() {
    return onlyForUser(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
  }

  private InitialAcl onlyForUser(AclEntryFlag... flags) {
    AclEntry.Builder entry = AclEntry.newBuilder().setType(AclEntryType.ALLOW).setPrincipal(user).setFlags(flags);
    return new InitialAcl("acl:acl", List.of(entry.setPermissions(AclEntryPermission.values()).build()));
  }

  @Override
  public void check(Path file, PrivateFile.Rule rule) throws IOException {
    AclFileAttributeView view = Files.getFileAttributeView(file, AclFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    UserPrincipal owner = view.getOwner();
    if (isOther(owner)) {
      throw new ConfigException(
          "%s: belongs to %s: must belong to %s, the user of this process; use your own file, or run: takeown /f %s"
              .formatted(file, name(owner), name(user), SafeText.shellWord(file)));
    }
    List<AclEntry> acl = view.getAcl();
    List<String> others = acl.stream().filter(entry -> violates(entry, rule)).map(entry -> name(entry.principal())).distinct().toList();
    if (acl.isEmpty() || !others.isEmpty()) { // Java shows a missing list, which allows everything, as an empty one
      String removal = others.stream().map(other -> " /remove:g " + SafeText.shellWord(other)).collect(Collectors.joining());
      throw new ConfigException(
          "%s: gives access to %s: %s; run: icacls %s /inheritance:r /grant:r %s%s".formatted(
              file, acl.isEmpty() ? "everyone" : String.join(", ", others), rule.reason(), SafeText.shellWord(file),
              SafeText.shellWord(name(user) + ":F"), removal));
    }
  }

  private boolean violates(AclEntry entry, PrivateFile.Rule rule) {
    return entry.type() == AclEntryType.ALLOW && !entry.flags().contains(AclEntryFlag.INHERIT_ONLY) && isOther(entry.principal())
        && !entry.permissions().stream()
            .allMatch(right -> READ_METADATA.contains(right) || (rule == PrivateFile.Rule.TRUSTED && READ_CONTENT.contains(right)));
  }

  private boolean isOther(UserPrincipal account) {
    return !account.equals(user) && !privileged.contains(account.getName());
  }

  private static String name(UserPrincipal account) {
    return account.getName().replaceFirst("^\\\\", "");
  }
}
