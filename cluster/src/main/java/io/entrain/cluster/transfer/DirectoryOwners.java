package io.entrain.cluster.transfer;

import io.entrain.cluster.security.AccessList;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.PathRefusedException;
import io.entrain.cluster.security.PrivateFile;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.PortablePaths;
import io.entrain.files.SafeText;
import io.entrain.result.provenance.Ownership;
import io.entrain.result.provenance.SentDirectory;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who may use the directories of the root, by their {@link Ownership}, and which one a name means. People need not write the folder
 * {@code @NAME} for their own directories, and reach those of the cluster's token as {@code @/DIRECTORY}. Does blocking I/O. Thread-safe.
 */
public record DirectoryOwners(ConfinedRoots roots) {
  private static final String PERSONAL = SentDirectory.PERSONAL;
  private static final String IN_ROOT = PERSONAL + "/";

  /**
   * A directory that was sent, that a job has created, or that is shared.
   *
   * @param name as the caller names it
   * @param owner a person; empty: the cluster's token; null: nobody
   * @param sharedWith the other people who may use it
   */
  public record Listed(String name, @Nullable String owner, long bytes, List<String> sharedWith) {}

  private Path root() {
    return roots.roots().getFirst();
  }

  /** The path below the root that a caller means by the name of a directory or a file. It need not exist, and is not checked. */
  public String resolve(String name, Caller caller) {
    if (name.startsWith(IN_ROOT)) {
      return name.substring(IN_ROOT.length());
    }
    String plain = name.replaceFirst("^(\\./+)+", "");
    String first = plain.split("/", 2)[0];
    if (caller.name().isEmpty() || first.startsWith(PERSONAL) || !FileTree.isName(first)) {
      return name;
    }
    boolean common = Files.exists(root().resolve(first)) && owner(root().resolve(first)).isEmpty();
    return common && !Files.exists(root().resolve(ofCaller(first, caller))) ? name : ofCaller(plain, caller);
  }

  /** As {@link #resolve}, followed by {@link #requireAdmitted}. */
  public String resolveAdmitted(String name, Caller caller) {
    String resolved = resolve(name, caller);
    requireAdmitted(resolved, caller);
    return resolved;
  }

  /** The path of a new directory of a caller. */
  public static String ofCaller(String name, Caller caller) {
    return caller.name().isEmpty() ? name : PERSONAL + caller.name() + "/" + name;
  }

  /** The inverse of {@link #resolve}: how a caller names a directory. {@code directory}: relative to the root. */
  public String nameOf(String directory, Caller caller) {
    String own = ofCaller("", caller);
    if (!own.isEmpty() && directory.startsWith(own)) {
      return directory.substring(own.length());
    }
    return resolve(directory, caller).equals(directory) ? directory : IN_ROOT + directory;
  }

  /** The directory that was sent or created, and that is or contains this one. */
  private Path top(String directory) {
    return Ownership.of(root(), roots.resolve(directory)).top();
  }

  private Optional<String> owner(Path top) {
    return new Ownership(root(), top).owner();
  }

  /** Whether a caller may read a directory or a file, and change it if the token may change anything. {@code name}: any text. */
  public boolean admits(String name, Caller caller) {
    return closed(name, caller).isEmpty();
  }

  /**
   * Checks what {@link #admits} does.
   *
   * @throws TransferException if the files belong neither to the caller, nor are shared with them
   */
  public void requireAdmitted(String name, Caller caller) {
    closed(name, caller).ifPresent(files -> {
      String advice = Files.isDirectory(files.top()) || files.owner().isPresent()
          ? "who can let %s use it with 'entrain share'"
          : "as does all that lies in the root itself; %s can use only folders that are shared";
      throw new TransferException(
          TransferException.Reason.FORBIDDEN,
          ("%s belongs to %s, " + advice).formatted(
              SafeText.printable(nameOf(files.name(), caller)),
              SafeText.printable(files.owner().filter(owner -> !owner.isEmpty()).orElse("the holder of the cluster's token")),
              caller.name()));
    });
  }

  private Optional<Ownership> closed(String name, Caller caller) {
    return caller.level() == Level.COMMAND
        ? Optional.empty()
        : located(name).map(path -> Ownership.of(root(), path)).filter(files -> !files.admits(caller.name()));
  }

  /** Where a name leads, after all links. Empty if that is not below the root, where no request can read anything. */
  private Optional<Path> located(String name) {
    try {
      return new RootFiles(roots).file(name).or(() -> Optional.of(directoryOrLiteral(name))).filter(path -> path.startsWith(root()));
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  private Path directoryOrLiteral(String name) {
    try {
      return roots.resolve(name);
    } catch (PathRefusedException _) {
      return root().resolve(name).normalize();
    }
  }

  /** Creates the directory of a job as a private one, if it is new. Outside of the folders of people, the cluster's token owns it. */
  public void createForJob(String directory) {
    Path top = top(directory);
    if (!Files.exists(top)) {
      PrivateFile.createFolders(top);
      if (owner(top).isEmpty()) {
        markForCluster(top);
      }
    }
  }

  static void markForCluster(Path directory) {
    AtomicFile.writeText(directory.resolve(Ownership.CLUSTER_MARK), "");
  }

  /**
   * Checks that a caller may remove a directory.
   *
   * @throws TransferException if it is not one that was sent or created, or belongs to somebody else
   */
  public void requireRemovable(String directory, Caller caller) {
    if (!wasSentOrCreated(requireOwn(directory, caller))) {
      throw new TransferException(
          TransferException.Reason.NOT_FOUND,
          SafeText.quoted(nameOf(directory, caller)) + ": was neither sent nor created by a job, so it can be deleted only in the root");
    }
  }

  /** Returns the path of a directory, if the caller owns it, and if it is no part of another one. */
  private Path requireOwn(String directory, Caller caller) {
    Path top = top(directory);
    if (!top.equals(roots.resolve(directory)) || tops().noneMatch(top::equals)) {
      throw new TransferException(
          TransferException.Reason.NOT_FOUND,
          SafeText.quoted(nameOf(directory, caller)) + ": is not one of those that 'entrain directories' lists, nor a folder of the root");
    }
    if (caller.level() != Level.COMMAND && !owner(top).equals(Optional.of(caller.name()))) {
      throw new TransferException(TransferException.Reason.FORBIDDEN, nameOf(directory, caller) + ": does not belong to " + caller.name());
    }
    return top;
  }

  /** Lets a person use a directory of the caller, or no longer. Tokens that control all runs also share those without an owner. */
  public Listed share(String directory, Caller caller, String person, boolean allowed) {
    Path top = requireOwn(directory, caller);
    AccessList.requireName(person);
    Ownership files = new Ownership(root(), top);
    Path writers = files.shares();
    if (allowed) {
      Directories.create(writers);
      AtomicFile.writeText(writers.resolve(person), files.name());
    } else {
      Directories.remove(writers.resolve(person));
    }
    return describe(top, caller);
  }

  /** The directories that a caller owns, or those of everybody. One that was copied into the root is listed only while it is shared. */
  public List<Listed> list(Caller caller, boolean all) {
    return tops().filter(top -> wasSentOrCreated(top) || !sharedWith(top).isEmpty())
        .filter(top -> all || owner(top).orElse("").equals(caller.name())).map(top -> describe(top, caller)).toList();
  }

  private Stream<Path> tops() {
    return folders(root())
        .flatMap(folder -> String.valueOf(folder.getFileName()).startsWith(PERSONAL) ? folders(folder) : Stream.of(folder));
  }

  private boolean wasSentOrCreated(Path top) {
    return Uploads.wasSent(top) || owner(top).isPresent();
  }

  /** The root can have folders that the nodes may not read, such as {@code lost+found}. */
  private List<String> sharedWith(Path top) {
    Ownership files = new Ownership(root(), top);
    return Files.isDirectory(files.shares())
        ? Directories.names(files.shares()).stream().filter(FileTree::isName).filter(files::isSharedWith).toList()
        : List.of();
  }

  private static Stream<Path> folders(Path parent) {
    return Directories.names(parent).stream().filter(FileTree::isName).sorted().map(parent::resolve)
        .filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS));
  }

  private Listed describe(Path top, Caller caller) {
    return new Listed(
        nameOf(PortablePaths.text(root().relativize(top)), caller), owner(top).orElse(null), FileTree.of(top).bytes(), sharedWith(top));
  }
}
