package io.entrain.failure;

import io.entrain.result.provenance.Release;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** An archive with the package that knows the version of Entrain, as another release has it. */
final class OtherBuild {
  private OtherBuild() {}

  static Path create(Path archive, String release) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, release);
    try (OutputStream out = Files.newOutputStream(archive); JarOutputStream jar = new JarOutputStream(out, manifest)) {
      Path origin = Path.of(Release.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      if (Files.isDirectory(origin)) {
        copy(origin, jar);
      } else {
        try (FileSystem old = FileSystems.newFileSystem(URI.create("jar:" + origin.toUri()), Map.of())) {
          copy(old.getPath("/"), jar);
        }
      }
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
    return archive;
  }

  private static void copy(Path root, JarOutputStream jar) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(root.resolve("io/entrain/result/provenance"))) {
      files = all.filter(Files::isRegularFile).toList();
    }
    for (Path file : files) {
      jar.putNextEntry(new JarEntry(root.relativize(file).toString()));
      Files.copy(file, jar);
      jar.closeEntry();
    }
  }
}
