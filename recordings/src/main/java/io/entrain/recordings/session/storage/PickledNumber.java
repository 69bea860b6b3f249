package io.entrain.recordings.session.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a number in a pickled dictionary by the bytes around it. The pickle is not loaded, because that could run code. */
public final class PickledNumber {
  private static final int MAX_BYTES = 1 << 24;
  /** The opcodes BINUNICODE or SHORT_BINUNICODE with the length and the text of the key; then perhaps BINPUT, LONG_BINPUT or MEMOIZE. */
  private static final String KEY = "(?s)(?:X\\x%1$02x\\x00{3}|\\x8c\\x%1$02x)%2$s(?:q.|r.{4}|\\x94)?+";
  /** BINFLOAT, BININT1 or BININT2; or the function of NumPy for scalars, whose last argument has the bytes of the value. */
  private static final String VALUE =
      "(?:G(?<real>.{8})|(?<whole>K.|M..)|(?:[hj]|c|\\x8c.numpy)(?:(?!C\\x04).){1,160}?C\\x08(?<scalar>.{8}))";

  private PickledNumber() {}

  /** Returns the value of a key; empty if the file does not exist, or has no such number near its beginning. */
  public static Optional<Double> find(Path file, String key) throws IOException {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    Matcher found;
    try (InputStream in = Files.newInputStream(file)) {
      found = Pattern.compile(KEY.formatted(key.length(), Pattern.quote(key)) + VALUE)
          .matcher(new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1));
    }
    if (!found.find()) {
      return Optional.empty();
    } else if (found.group("real") != null) {
      return Optional.of(bytes(found.group("real")).getDouble());
    }
    String digits = found.group("whole") == null ? found.group("scalar") : found.group("whole").substring(1);
    long bits = bytes(digits).order(ByteOrder.LITTLE_ENDIAN).getLong();
    return Optional.of(bits == (int) bits ? (double) bits : Double.longBitsToDouble(bits));
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(Arrays.copyOf(text.getBytes(StandardCharsets.ISO_8859_1), Long.BYTES));
  }
}
