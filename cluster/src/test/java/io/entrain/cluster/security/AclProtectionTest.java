package io.entrain.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.entrain.files.Directories;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AclProtectionTest {
  private static final String USER = System.getProperty("user.name");

  @AutoClose
  private final FileSystem windows = Jimfs.newFileSystem(
      Configuration.windows().toBuilder().setAttributeViews("basic", "owner", "dos", "acl").setDefaultAttributeValue("owner:owner", USER)
          .build());
  private final Path file = windows.getPath("C:\\my files\\token");
  private final AccessToken token = AccessToken.random();

  /** Jimfs takes a list only after a file was created. */
  @BeforeEach
  void writeToken() throws IOException {
    FileProtection protection = FileProtection.of(file);
    Files.setAttribute(Files.createDirectory(Directories.of(file)), protection.privateFolder().name(), protection.privateFolder().value());
    Files.setAttribute(Files.writeString(file, token.reveal()), protection.privateFile().name(), protection.privateFile().value());
  }

  private static AclFileAttributeView view(Path path) {
    return Files.getFileAttributeView(path, AclFileAttributeView.class);
  }

  private UserPrincipal account(String name) throws IOException {
    return windows.getUserPrincipalLookupService().lookupPrincipalByName(name);
  }

  private void allow(String name, AclEntryPermission permission) throws IOException {
    List<AclEntry> acl = new ArrayList<>(view(file).getAcl());
    acl.add(AclEntry.newBuilder().setType(AclEntryType.ALLOW).setPrincipal(account(name)).setPermissions(permission).build());
    view(file).setAcl(acl);
  }

  @Test
  void shouldGiveFilesAndFoldersToTheUserAlone() throws IOException {
    for (Path path : List.of(file, Directories.of(file))) {
      assertThat(view(path).getAcl()).extracting(AclEntry::principal).containsExactly(account(USER));
    }
    assertThat(AccessToken.read(file)).isEqualTo(token);
  }

  @Test
  void shouldLetOthersReadTrustedFilesButNotSecrets() throws IOException {
    allow("Lab Users", AclEntryPermission.READ_DATA);
    assertThat(PrivateFile.read(file, PrivateFile.Rule.TRUSTED)).isNotEmpty();
    assertThatThrownBy(() -> AccessToken.read(file)).hasMessageNotContaining(token.reveal())
        .hasMessageContainingAll("gives access to Lab Users", "icacls", "/remove:g \"Lab Users\"");
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE_DATA", "APPEND_DATA", "DELETE", "WRITE_ACL", "WRITE_OWNER"})
  void shouldRefuseATrustedFileThatOthersCanChange(AclEntryPermission permission) throws IOException {
    allow("Everyone", permission);
    assertThatThrownBy(() -> PrivateFile.read(file, PrivateFile.Rule.TRUSTED)).hasMessageContaining("must not write it");
  }

  @Test
  void shouldRefuseAFileWithoutAList() throws IOException {
    view(file).setAcl(List.of());
    assertThatThrownBy(() -> AccessToken.read(file)).hasMessageContaining("gives access to everyone");
  }

  @Test
  void shouldAcceptAnotherOwnerOnlyIfItIsPrivileged() throws IOException {
    view(file).setOwner(account("Admins"));
    allow("Admins", AclEntryPermission.WRITE_DATA);
    new AclProtection(account(USER), Set.of("Admins")).check(file, PrivateFile.Rule.SECRET);
    assertThatThrownBy(() -> AccessToken.read(file)).hasMessageContainingAll("belongs to Admins", "takeown");
  }

  @Test
  void shouldRefuseASymbolicLink() throws IOException {
    Path link = Files.createSymbolicLink(file.resolveSibling("link"), file);
    assertThatThrownBy(() -> AccessToken.read(link)).hasMessageContaining("is a symbolic link");
  }

  @Test
  void shouldWriteNoSecretToADriveWithoutPermissions() throws IOException {
    try (FileSystem fat = Jimfs.newFileSystem(Configuration.windows())) {
      Path other = fat.getPath("C:\\work\\token");
      assertThatThrownBy(() -> AccessToken.readOrCreate(other)).hasMessageContaining("has no permissions");
      assertThat(other).doesNotExist();
    }
  }
}
