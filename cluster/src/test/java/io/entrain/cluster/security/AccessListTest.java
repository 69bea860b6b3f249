package io.entrain.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AccessListTest {
  @TempDir
  private Path folder;

  private Path tokenFile;
  private AccessToken token;
  private AccessList access;

  @BeforeEach
  void create() {
    tokenFile = folder.resolve("token");
    token = AccessToken.readOrCreate(tokenFile);
    access = AccessList.beside(tokenFile, token);
  }

  private AccessToken admit(String name, Level level) {
    AccessToken created = AccessToken.random();
    AccessList.admitTo(AccessList.fileBeside(tokenFile), name, level, created);
    return created;
  }

  @Test
  void shouldFindPeopleByTheirTokens() {
    AccessToken anna = admit("anna", Level.READ);
    AccessToken ben = admit("ben", Level.COMMAND);
    assertThat(access.find(anna.reveal())).get().extracting(Caller::name, Caller::level).containsExactly("anna", Level.READ);
    assertThat(access.find(ben.reveal())).get().extracting(Caller::name, Caller::level).containsExactly("ben", Level.COMMAND);
    assertThat(access.find(token.reveal())).get().extracting(Caller::name, Caller::level).containsExactly("", Level.COMMAND);
    assertThat(access.find(AccessToken.random().reveal())).isEmpty();
  }

  @Test
  void shouldForgetADismissedPersonAndAnEarlierToken() {
    AccessToken first = admit("anna", Level.COMMAND);
    Caller withFirst = access.find(first.reveal()).orElseThrow();
    AccessToken second = admit("anna", Level.COMMAND);
    assertThat(access.find(first.reveal())).isEmpty();
    assertThat(access.includes(withFirst)).isFalse();
    Caller withSecond = access.find(second.reveal()).orElseThrow();
    assertThat(access.includes(withSecond)).isTrue();
    assertThat(AccessList.dismissFrom(folder.resolve("people"), "anna")).isTrue();
    assertThat(access.find(second.reveal())).isEmpty();
    assertThat(access.includes(withSecond)).isFalse();
    assertThat(AccessList.dismissFrom(folder.resolve("people"), "anna")).isFalse();
  }

  @Test
  void shouldNotStoreTokens() throws IOException {
    AccessToken anna = admit("anna", Level.READ);
    assertThat(Files.readString(folder.resolve("people"))).startsWith("anna read ").doesNotContain(anna.reveal());
  }

  @Test
  void shouldNameTheLineThatIsWrong() throws IOException {
    admit("anna", Level.READ);
    Files.writeString(folder.resolve("people"), "ben everything\n", StandardOpenOption.APPEND);
    assertThatThrownBy(() -> access.find("x")).hasMessageContaining("people: line 2: must be a name");
    assertThatThrownBy(() -> admit("a b", Level.READ)).hasMessageContaining("name = a b: must have");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldFollowTheUpdatesOfAMountedSecret() throws IOException {
    AccessList mounted = AccessList.in(Files.createSymbolicLink(folder.resolve("people"), Path.of("..data/people")), token);
    assertThat(mounted.find("x")).isEmpty();
    String anna = mount("anna", "rw-r--r--");
    assertThat(mounted.find(anna)).get().extracting(Caller::name, Caller::level).containsExactly("anna", Level.OWN);
    assertThatThrownBy(() -> access.find(anna)).hasMessageContaining("is a symbolic link");
    assertThat(mounted.find(mount("ben", "rw-r--r--"))).get().extracting(Caller::name, Caller::level).containsExactly("ben", Level.OWN);
    assertThat(mounted.find(anna)).isEmpty();
    String carl = mount("carl", "rw-rw-r--");
    assertThatThrownBy(() -> mounted.find(carl)).hasMessageContaining("has permission 0664");
  }

  /** Replaces the list as Kubernetes does. Returns the token of its only person. */
  private String mount(String name, String permissions) throws IOException {
    AccessToken created = AccessToken.random();
    Path version = Files.createDirectory(folder.resolve(name));
    AccessList.admitTo(version.resolve("people"), name, Level.OWN, created);
    Files.setPosixFilePermissions(version.resolve("people"), PosixFilePermissions.fromString(permissions));
    Files.deleteIfExists(folder.resolve("..data"));
    Files.createSymbolicLink(folder.resolve("..data"), version);
    return created.reveal();
  }
}
