package io.entrain.cli;

import io.entrain.files.AtomicFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Copies the Vector API of this JDK to an archive for the boot class path, and writes the options that replace its module. With an
 * incubator module, the JVM prints a warning at every start, and uses neither the linked classes nor the method profiles of an AOT cache.
 * The script {@code entrain} runs this once for each JDK. Arguments: the file {@code compute.options}, the archive, and the new options.
 */
final class VectorArchive {
  private static final String MODULE = "jdk.incubator.vector";
  private static final String ADD_MODULE = "--add-modules=" + MODULE;

  /** Marks the options that replace the module. They are in the file of options, because its checksum is in the name of the copy. */
  private static final String WITHOUT_MODULE = "#without-module: ";

  /** Those options are internal to the JVM, and were checked with this release only. Others keep the module. */
  private static final int CHECKED_RELEASE = 25;

  private VectorArchive() {}

  /** Leaves the new options empty if the module must be used. They are written last, so that they exist only with the whole archive. */
  public static void main(String[] args) throws IOException {
    boolean possible = isChecked(Runtime.version().feature(), System.getProperty("java.vm.name"), System.getProperty("java.vm.version"));
    Path archive = Path.of(args[1]);
    if (possible && (!Files.exists(archive) || Files.size(archive) == 0)) {
      ByteBuffer content = ByteBuffer.wrap(archive());
      AtomicFile.write(archive, channel -> AtomicFile.writeFully(channel, content));
    }
    AtomicFile.writeText(Path.of(args[2]), possible ? String.join("\n", options(Files.readAllLines(Path.of(args[0])))) + "\n" : "");
  }

  /** Whether this is HotSpot with its own optimising compiler. That of GraalVM looks for the module. */
  static boolean isChecked(int release, String name, String version) {
    return release == CHECKED_RELEASE && name.endsWith("64-Bit Server VM") && !version.contains("jvmci");
  }

  private static byte[] archive() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ModuleReader module = ModuleFinder.ofSystem().find(MODULE).orElseThrow().open();
        ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.setLevel(Deflater.BEST_SPEED);
      for (String name : module.list().filter(name -> name.endsWith(".class") && !name.equals("module-info.class")).toList()) {
        zip.putNextEntry(new ZipEntry(name));
        try (InputStream content = module.open(name).orElseThrow()) {
          content.transferTo(zip);
        }
      }
    }
    return bytes.toByteArray();
  }

  /** The options without the module. Its classes get the internal packages that the JDK exports to it. */
  private static List<String> options(List<String> withModule) {
    List<String> options = new ArrayList<>(withModule);
    options.remove(ADD_MODULE);
    options.replaceAll(line -> line.replace(WITHOUT_MODULE, ""));
    Object.class.getModule().getDescriptor().exports().stream().filter(export -> export.targets().contains(MODULE))
        .map(ModuleDescriptor.Exports::source).sorted().forEach(name -> options.add("--add-exports=java.base/" + name + "=ALL-UNNAMED"));
    return options;
  }
}
