import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies the jars of a class path to a folder, without compression. The archive with all of them then gets a third smaller, because it is
 * compressed as a whole. The entries keep their contents, order and times, but native libraries for systems that Entrain does not support
 * are left out. The file {@code entrain.digest} identifies the contents, for the caches of the script {@code entrain}. Runs on the JDK of
 * Maven, which may be JDK 17. Arguments: the folder and the class path.
 */
final class StoreLibraries {
  /** Native libraries for AIX, Solaris, Android, mainframes, MIPS, big-endian PowerPC, and x86 with 32 bits. */
  private static final Pattern UNSUPPORTED =
      Pattern.compile("(?i).*/(aix|sunos|android|([^/]*-)?(s390x|mips64(el)?|ppc(64)?|x86|i386)/).*\\.(so|a|dll)");

  private StoreLibraries() {}

  public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
    Path folder = Files.createDirectories(Path.of(args[0]));
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    for (String element : args[1].split(File.pathSeparator)) {
      Path jar = Path.of(element);
      if (Files.isRegularFile(jar)) {
        Path copy = folder.resolve(jar.getFileName());
        store(jar, copy);
        digest.update(Files.readAllBytes(copy));
      }
    }
    Files.writeString(folder.resolve("entrain.digest"), HexFormat.of().formatHex(digest.digest()) + "\n");
  }

  private static void store(Path jar, Path copy) throws IOException {
    try (ZipFile from = new ZipFile(jar.toFile());
        ZipOutputStream to = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
      for (ZipEntry entry : Collections.list(from.entries())) {
        if (UNSUPPORTED.matcher(entry.getName()).matches()) {
          continue;
        }
        ZipEntry stored = new ZipEntry(entry);
        stored.setMethod(ZipEntry.STORED);
        stored.setCompressedSize(entry.getSize());
        to.putNextEntry(stored);
        try (InputStream content = from.getInputStream(entry)) {
          content.transferTo(to);
        }
        to.closeEntry();
      }
    }
  }
}
