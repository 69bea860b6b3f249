package io.entrain.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/** JSON files with a format version and a checksum, by which damage is detected. */
public final class ChecksummedJson {
  private static final int FORMAT_VERSION = 1;
  private static final int MAX_BYTES = 1 << 20;
  private static final String VERSION = "format_version";
  private static final String CHECKSUM = "checksum";

  private ChecksummedJson() {}

  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  public static String render(ObjectNode content) {
    ObjectNode stamped = object().put(VERSION, FORMAT_VERSION);
    stamped.setAll(content);
    stamped.put(CHECKSUM, checksum(stamped));
    return Json.pretty(stamped) + "\n";
  }

  /**
   * Reads a file; empty if it does not exist.
   *
   * @throws DamagedFileException if it is damaged
   * @throws DataFileException if it was written by another release, or cannot be read
   */
  public static Optional<JsonFields> read(Path file) {
    String json;
    try (var stream = Files.newInputStream(file)) {
      json = new String(stream.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
    JsonFields fields = JsonFields.parse(file, json);
    requireVersion(file, fields);
    requireChecksum(fields);
    return Optional.of(fields);
  }

  private static void requireVersion(Path file, JsonFields fields) {
    JsonNode version = fields.node().path(VERSION);
    if (!version.isInt()) {
      throw fields.damage("it has no format version");
    }
    if (version.intValue() != FORMAT_VERSION) {
      throw new DataFileException(file, "has format version " + version, "this release reads " + FORMAT_VERSION + " only");
    }
  }

  private static void requireChecksum(JsonFields fields) {
    JsonNode stated = fields.node().remove(CHECKSUM);
    if (stated == null || !checksum(fields.node()).equals(stated.textValue())) {
      throw fields.damage("its checksum is wrong: the file was damaged or edited by hand");
    }
  }

  /** Checksum of the fields in their order. Spaces and line breaks do not count. */
  private static String checksum(ObjectNode content) {
    CRC32C crc = new CRC32C();
    crc.update(content.toString().getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
