package io.entrain.attributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.DataFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class BinaryTableTest {
  private static final Path FILE = Path.of("spikes.parquet");

  /** A table that fails after some rows. */
  private static BinaryTable failingAfter(int rows) {
    return new BinaryTable(FILE, "a Parquet file", "read_parquet", () -> new TypedRows() {
      private int row;

      @Override
      public List<Object> next() {
        if (row == rows) {
          throw new IllegalStateException("damaged page");
        }
        return List.of("a, b", 0.5 * row++);
      }

      @Override
      public long count() {
        return 0;
      }

      @Override
      public void close() {}
    });
  }

  @Test
  void shouldReadNoMoreRowsThanAreAskedFor() throws IOException {
    try (BinaryTable table = failingAfter(3)) {
      assertThat(table.peek(2)).containsExactly(List.of("a, b", "0"), List.of("a, b", "0.5"));
      assertThat(table.next().orElseThrow().values().get(1)).isEqualTo(0.0);
      assertThat(table.text().lines().limit(2)).containsExactly("\"a, b\",0.5", "\"a, b\",1");
      assertThatThrownBy(table::next).isInstanceOf(DataFileException.class).hasMessageContainingAll("damaged page", "read_parquet");
    }
  }

  @Test
  void shouldRefuseATableBeyondTheHeapAndNameOneThatSuffices() {
    TableLimits.require(FILE, 20_000_000, "spikes", 40, 1L << 30);
    assertThatThrownBy(() -> TableLimits.require(FILE, 100_000_000, "spikes", 40, 1L << 30))
        .hasMessageContainingAll("at least 100000000 spikes", "1024 MiB holds 26843545", "-Xmx8g");
  }
}
